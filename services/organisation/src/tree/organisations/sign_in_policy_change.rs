use api::organisation::v1::{
    self as proto, PasswordAccountPolicy, PhoneNumberPolicy, SignInFactor,
};
use kernel::{AuditDetail, Fields, Malformed, Mask};
use sea_orm::Value;

use crate::{
    domain::{
        rights::Rights,
        sign_in_policy::{INHERIT, Setting},
    },
    entity::{
        organisation::{self, Column},
        sign_in_policy::{self, level_of},
    },
    error::Error,
    foundation::call::Call,
};

/// The changes to an organisation's sign-in policies, as levels. A field is `None` if the request does not name it.
pub(super) struct SignInChange {
    factor: Option<i32>,
    phone: Option<i32>,
    passwords: Option<i32>,
}

impl SignInChange {
    /// Reads the fields that the mask names.
    pub(super) fn read(fields: &mut Fields, mask: &Mask, requested: proto::SignInPolicy) -> Self {
        Self::parse(requested, |field, value| {
            let path = format!("sign_in_policy.{field}");
            let is_named = mask.has("sign_in_policy") || mask.has(&path);
            is_named.then(|| fields.read(format!("organisation.{path}"), value))?.map(level_of)
        })
    }

    /// Reads the policy of a new organisation: the fields that are not inherited.
    pub(super) fn read_new(fields: &mut Fields, requested: proto::SignInPolicy) -> Self {
        Self::parse(requested, |field, value| {
            let level = fields.read(format!("sign_in_policy.{field}"), value).map(level_of);
            level.filter(|level| *level != INHERIT)
        })
    }

    fn parse(
        requested: proto::SignInPolicy,
        mut read: impl FnMut(&str, Result<i32, Malformed>) -> Option<i32>,
    ) -> Self {
        let proto::SignInPolicy { sign_in_factor, phone_number, password_accounts } = requested;
        let factor =
            SignInFactor::try_from(sign_in_factor).map_err(|_| Malformed("a SignInFactor"));
        let phone =
            PhoneNumberPolicy::try_from(phone_number).map_err(|_| Malformed("a PhoneNumberPolicy"));
        let passwords = PasswordAccountPolicy::try_from(password_accounts)
            .map_err(|_| Malformed("a PasswordAccountPolicy"));
        Self {
            factor: read("sign_in_factor", factor.map(i32::from)),
            phone: read("phone_number", phone.map(i32::from)),
            passwords: read("password_accounts", passwords.map(i32::from)),
        }
    }

    /// Returns the columns to write, and the old and new values for the audit log.
    ///
    /// Errors: [`Error::SignInPolicyLooser`] for a value that is looser than the inherited one, or than one that was
    /// set from above, unless the caller manages the organisation above. `SECOND_FACTOR_REQUIRED` if a person's
    /// session is weaker than the present policy.
    pub(super) async fn plan(
        self,
        connection: &db::Connection,
        call: &Call,
        before: &organisation::Model,
        rights: &Rights,
    ) -> Result<SignInPlan, Error> {
        let mut plan = SignInPlan::default();
        if self.factor.is_none() && self.phone.is_none() && self.passwords.is_none() {
            return Ok(plan);
        }
        let inherited = sign_in_policy::above(connection, before.id).await?;
        let present = sign_in_policy::settings(before);
        let changes = [
            (&FACTOR, self.factor, present.factor, inherited.factor),
            (&PHONE, self.phone, present.phone, inherited.phone),
            (&PASSWORDS, self.passwords, present.passwords, inherited.passwords),
        ];
        for (rule, requested, old, inherited) in changes {
            let Some(requested) = requested else { continue };
            let new = old.change(requested, inherited, rights.allow_to_loosen());
            plan.add(rule, old, new.ok_or(Error::SignInPolicyLooser { field: rule.field })?);
        }
        if !plan.columns.is_empty() {
            call.require_strength(inherited.below(present).strength())?;
        }
        Ok(plan)
    }
}

/// The effect of a [`SignInChange`].
#[derive(Default)]
pub(super) struct SignInPlan {
    pub columns: Vec<(Column, Value)>,
    /// The details for the audit log, such as `sign_in_factor_before=strong` and `sign_in_factor=none`.
    pub details: Vec<AuditDetail>,
}

impl SignInPlan {
    fn add(&mut self, rule: &Rule, old: Setting, new: Setting) {
        if new == old {
            return;
        }
        let [level, is_exception, minimum] = rule.columns;
        self.columns.extend([
            (level, new.level.into()),
            (is_exception, new.is_exception.into()),
            (minimum, new.minimum.into()),
        ]);
        let value = |level| usize::try_from(level).ok().and_then(|it| rule.values.get(it));
        for (detail, setting) in rule.details.into_iter().zip([old, new]) {
            let value = value(setting.level).unwrap_or(&"unknown");
            self.details.push(detail(value));
        }
    }
}

/// One setting of the policy: its name in the API, the names of its levels, and its columns.
struct Rule {
    field: &'static str,
    values: &'static [&'static str],
    columns: [Column; 3],
    /// The audit details of the old and the new level.
    details: [fn(&'static str) -> AuditDetail; 2],
}

const FACTOR: Rule = Rule {
    field: "sign_in_factor",
    values: &["inherit", "none", "code", "strong"],
    columns: [Column::SignInFactor, Column::IsFactorException, Column::MinimumFactor],
    details: [AuditDetail::SignInFactorBefore, AuditDetail::SignInFactor],
};

const PHONE: Rule = Rule {
    field: "phone_number",
    values: &["inherit", "optional", "required"],
    columns: [Column::PhoneNumber, Column::IsPhoneException, Column::MinimumPhone],
    details: [AuditDetail::PhoneNumberBefore, AuditDetail::PhoneNumber],
};

const PASSWORDS: Rule = Rule {
    field: "password_accounts",
    values: &["inherit", "allowed", "refused"],
    columns: [Column::PasswordAccounts, Column::IsPasswordException, Column::MinimumPasswords],
    details: [AuditDetail::PasswordAccountsBefore, AuditDetail::PasswordAccounts],
};
