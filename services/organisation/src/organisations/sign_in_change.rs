use api::organisation::v1::{
    self as proto, PasswordAccountPolicy, PhoneNumberPolicy, SignInFactor,
};
use kernel::{Fields, Malformed, Mask};
use sea_orm::{ConnectionTrait, Value};

use crate::{
    domain::rights::Rights,
    entity::{
        organisation::{self, Column},
        sign_in_policy::{self, level_of},
    },
    error::Error,
};

/// The changes to an organisation's rules for sign-in, as levels. A field is `None` if the request does not name it.
pub(super) struct SignInChange {
    factor: Option<i32>,
    phone: Option<i32>,
    passwords: Option<i32>,
}

impl SignInChange {
    /// Reads the fields that the mask names.
    pub(super) fn read(fields: &mut Fields, mask: &Mask, wanted: proto::SignInPolicy) -> Self {
        let proto::SignInPolicy { sign_in_factor, phone_number, password_accounts } = wanted;
        let mut read = |field: &str, value: Result<i32, Malformed>| {
            let path = format!("sign_in_policy.{field}");
            let is_named = mask.has("sign_in_policy") || mask.has(&path);
            is_named.then(|| fields.read(format!("organisation.{path}"), value))?.map(level_of)
        };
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

    /// Returns the columns to write, with their values.
    ///
    /// Errors: [`Error::SignInPolicyLooser`] for a new value that is looser than the inherited one, unless the caller
    /// manages the organisation above.
    pub(super) async fn columns(
        self,
        connection: &impl ConnectionTrait,
        before: &organisation::Model,
        rights: &Rights,
    ) -> Result<Vec<(Column, Value)>, Error> {
        let mut columns = Vec::new();
        if self.factor.is_none() && self.phone.is_none() && self.passwords.is_none() {
            return Ok(columns);
        }
        let may_loosen = rights.allow_to_loosen();
        let inherited = sign_in_policy::above(connection, before.id).await?;
        let present = sign_in_policy::settings(before);
        let rules = [
            (
                "sign_in_factor",
                self.factor,
                present.factor,
                inherited.factor,
                [Column::SignInFactor, Column::IsFactorException],
            ),
            (
                "phone_number",
                self.phone,
                present.phone,
                inherited.phone,
                [Column::PhoneNumber, Column::IsPhoneException],
            ),
            (
                "password_accounts",
                self.passwords,
                present.passwords,
                inherited.passwords,
                [Column::PasswordAccounts, Column::IsPasswordException],
            ),
        ];
        for (field, wanted, present, inherited, [level, is_exception]) in rules {
            let Some(wanted) = wanted else { continue };
            let after = present
                .change(wanted, inherited, may_loosen)
                .ok_or(Error::SignInPolicyLooser { field })?;
            columns
                .extend([(level, after.level.into()), (is_exception, after.is_exception.into())]);
        }
        Ok(columns)
    }
}
