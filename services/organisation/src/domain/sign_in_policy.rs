//! The sign-in policies, and how organisations inherit them.

use kernel::Strength;

use super::{permission::Permission, rights::Rights};

/// The level of a setting that leaves the decision to the organisation above.
pub(crate) const INHERIT: i32 = 0;

/// The level that asks for nothing: no second factor, an optional phone number, or any account. Higher is stricter.
const LOOSEST: i32 = 1;

/// One sign-in policy, as one organisation has set it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Setting {
    pub level: i32,
    /// True if a manager of the organisation above has set it. Only then can it be looser than the inherited rule.
    ///
    /// Otherwise, an administrator could evade a future rule by setting a loose one first.
    pub is_exception: bool,
    /// The level that a manager of the organisation above has set. [`INHERIT`] if none is known to have done so.
    pub minimum: i32,
}

impl Setting {
    /// Returns the setting with another level. `None` if only a manager of the organisation above may choose it.
    ///
    /// An administrator who was given an exception can keep it or tighten it. Nobody below can go under the level that
    /// was set from above, also not by inheriting: the inherited level can fall later.
    pub(crate) fn change(self, level: i32, inherited: i32, may_loosen: bool) -> Option<Self> {
        if may_loosen {
            return Some(Self { level, is_exception: true, minimum: level });
        }
        let is_looser = level != INHERIT && level < inherited;
        let is_within_exception = self.is_exception && self.level != INHERIT && level >= self.level;
        let is_exception = is_within_exception && (is_looser || level == self.level);
        let is_allowed = (is_exception || !is_looser) && level.max(LOOSEST) >= self.minimum;
        is_allowed.then_some(Self { level, is_exception, minimum: self.minimum })
    }

    fn apply_to(self, inherited: i32) -> i32 {
        match self.level {
            INHERIT => inherited,
            level if self.is_exception => level,
            level => level.max(inherited),
        }
    }
}

/// The settings of one organisation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Settings {
    pub factor: Setting,
    pub phone: Setting,
    pub passwords: Setting,
}

impl Settings {
    /// Returns the levels that were set from above.
    pub(crate) fn minimum(self) -> SignInPolicy {
        SignInPolicy {
            factor: self.factor.minimum,
            phone: self.phone.minimum,
            passwords: self.passwords.minimum,
        }
    }
}

/// The levels of the rules that apply to an organisation or a person.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct SignInPolicy {
    pub factor: i32,
    pub phone: i32,
    pub passwords: i32,
}

impl Default for SignInPolicy {
    fn default() -> Self {
        Self { factor: LOOSEST, phone: LOOSEST, passwords: LOOSEST }
    }
}

impl SignInPolicy {
    /// Returns the rules of an organisation that inherits these and has its own settings.
    pub(crate) fn below(self, own: Settings) -> Self {
        Self {
            factor: own.factor.apply_to(self.factor),
            phone: own.phone.apply_to(self.phone),
            passwords: own.passwords.apply_to(self.passwords),
        }
    }

    /// Returns the rules of a person who belongs to both organisations.
    pub(crate) fn strictest(self, other: Self) -> Self {
        Self {
            factor: self.factor.max(other.factor),
            phone: self.phone.max(other.phone),
            passwords: self.passwords.max(other.passwords),
        }
    }

    /// Returns the looser of each rule.
    pub(crate) fn loosest(self, other: Self) -> Self {
        Self {
            factor: self.factor.min(other.factor),
            phone: self.phone.min(other.phone),
            passwords: self.passwords.min(other.passwords),
        }
    }

    /// Returns true if these rules ask a person for more at sign-in than the others do.
    pub(crate) fn demands_more_than(self, other: Self) -> bool {
        self.factor > other.factor || self.phone > other.phone
    }

    /// Returns true if only people of a directory can be invited or added.
    pub(crate) fn refuses_password_accounts(self) -> bool {
        self.passwords > LOOSEST
    }

    /// Returns the highest level of `factor` that a session of this strength meets.
    pub(crate) fn factor_met_by(strength: Strength) -> i32 {
        match strength {
            Strength::Password => LOOSEST,
            Strength::Code => 2,
            Strength::Strong => i32::MAX,
        }
    }

    /// Returns the strength that a session needs.
    pub(crate) fn strength(self) -> Strength {
        match self.factor {
            ..=LOOSEST => Strength::Password,
            2 => Strength::Code,
            _ => Strength::Strong,
        }
    }
}

impl Rights {
    /// Returns true if the subject may set a sign-in policy that is looser than the inherited one.
    pub(crate) fn allow_to_loosen(&self) -> bool {
        self.allow_from(1, Permission::OrganisationsUpdate)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the factor's level below these settings, the topmost first.
    fn level(settings: &[(i32, bool)]) -> i32 {
        let settings = settings.iter().map(|&(level, is_exception)| {
            let setting = Setting { level, is_exception, minimum: INHERIT };
            Settings { factor: setting, phone: setting, passwords: setting }
        });
        settings.fold(SignInPolicy::default(), SignInPolicy::below).factor
    }

    #[test]
    fn the_nearest_setting_decides_unless_it_evades_the_rule_above() {
        assert_eq!(level(&[]), LOOSEST);
        assert_eq!(level(&[(2, false), (INHERIT, true)]), 2);
        assert_eq!(level(&[(2, false), (3, false)]), 3);
        assert_eq!(level(&[(3, false), (1, true), (INHERIT, false)]), 1);
        assert_eq!(level(&[(3, false), (1, false)]), 3);
    }

    #[test]
    fn an_administrator_can_tighten_an_exception_but_not_widen_it() {
        let given = Setting { level: 1, is_exception: true, minimum: 1 };
        let tightened = given.change(2, 3, false).unwrap();
        assert_eq!(tightened.apply_to(3), 2);
        assert_eq!(tightened.change(1, 3, false), None);
    }
}
