use api::organisation::v1::{Membership, MembershipState};
use gateway_web::{
    Form, days,
    http::timestamp::{moment, parse_stamp},
    translate, translate_with,
};

/// A member as the page has shown it. The forms send it back, so that the page can say what somebody else has
/// changed since.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct MemberSnapshot {
    pub etag: String,
    /// The keys of the roles, separated by spaces.
    pub roles: String,
    /// The end of the membership (RFC 3339). Empty without an end.
    pub until: String,
    pub is_suspended: bool,
}

impl MemberSnapshot {
    pub fn of(member: &Membership) -> Self {
        Self {
            etag: member.etag.clone(),
            roles: member.roles.join(" "),
            until: moment(member.expires_at).map(|at| api::stamp(&at)).unwrap_or_default(),
            is_suspended: member.state() == MembershipState::Suspended,
        }
    }

    pub fn read(form: &Form) -> Self {
        Self {
            etag: form.text("etag").to_owned(),
            roles: form.text("seen_roles").to_owned(),
            until: form.text("seen_until").to_owned(),
            is_suspended: form.text("seen_suspended") == "true",
        }
    }

    /// Returns true if the membership ends at any time of the day in a field for dates.
    pub fn ends_on(&self, day: &str) -> bool {
        parse_stamp(&self.until).is_ok_and(|end| days::field(Some(end)) == day)
    }

    /// Says what has changed since, as a list of phrases. Empty if nothing visible has changed.
    ///
    /// `name` returns the name of the role with a key.
    pub fn changes(&self, now: &Self, name: impl Fn(&str) -> String) -> String {
        let gone = |from: &Self, to: &Self| {
            let kept: Vec<_> = to.roles.split(' ').collect();
            let gone =
                from.roles.split(' ').filter(|role| !role.is_empty() && !kept.contains(role));
            gone.map(&name).collect::<Vec<_>>()
        };
        let given =
            gone(now, self).into_iter().map(|it| translate_with("change-role-given", "role", &it));
        let taken =
            gone(self, now).into_iter().map(|it| translate_with("change-role-taken", "role", &it));
        let mut changes: Vec<_> = given.chain(taken).collect();
        if self.until != now.until {
            let end = parse_stamp(&now.until).ok().map(|at| days::date(&Some(at), ""));
            changes.push(match end {
                Some(end) => translate_with("change-until", "date", &end),
                None => translate("change-no-end"),
            });
        }
        match (self.is_suspended, now.is_suspended) {
            (false, true) => changes.push(translate("change-suspended")),
            (true, false) => changes.push(translate("change-resumed")),
            _ => {}
        }
        changes.join(", ")
    }
}
