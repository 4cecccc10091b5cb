//! The rules for sign-in in the table of organisations.

use std::collections::HashMap;

use api::organisation::v1 as proto;
use kernel::{Time, Uuid};
use sea_orm::{
    ColumnTrait, ConnectionTrait, DbErr, EntityTrait, ExprTrait, JoinType, QueryFilter, QueryOrder,
    QuerySelect, QueryTrait, sea_query::Expr,
};

use super::{
    ancestor, membership,
    organisation::{self, Column},
};
use crate::domain::sign_in_policy::{INHERIT, Setting, Settings, SignInPolicy};

/// Returns the rules that apply at an organisation.
pub(crate) async fn at(connection: &impl ConnectionTrait, id: Uuid) -> Result<SignInPolicy, DbErr> {
    find_strictest(connection, ancestor::Column::OrganisationId.eq(id)).await
}

/// Returns the rules that an organisation inherits.
pub(crate) async fn above(
    connection: &impl ConnectionTrait,
    id: Uuid,
) -> Result<SignInPolicy, DbErr> {
    let is_above = ancestor::Column::OrganisationId.eq(id).and(ancestor::Column::Distance.gt(0));
    find_strictest(connection, is_above).await
}

/// Returns the strictest rules of the organisations in which a person is an active member.
pub(crate) async fn of_person(
    connection: &impl ConnectionTrait,
    user: Uuid,
    now: Time,
) -> Result<SignInPolicy, DbErr> {
    let own = membership::Entity::find()
        .select_only()
        .column(membership::Column::OrganisationId)
        .filter(membership::Column::SubjectId.eq(user))
        .filter(membership::is_active(now));
    find_strictest(connection, ancestor::Column::OrganisationId.in_subquery(own.into_query())).await
}

/// Reads the settings along the chosen rows of [`ancestor`], with one query.
async fn find_strictest(
    connection: &impl ConnectionTrait,
    rows: Expr,
) -> Result<SignInPolicy, DbErr> {
    let to_ancestor = organisation::Entity::belongs_to(ancestor::Entity)
        .from(Column::Id)
        .to(ancestor::Column::AncestorId);
    let found = organisation::Entity::find()
        .select_only()
        .column(ancestor::Column::OrganisationId)
        .columns([
            Column::SignInFactor,
            Column::IsFactorException,
            Column::PhoneNumber,
            Column::IsPhoneException,
            Column::PasswordAccounts,
            Column::IsPasswordException,
        ])
        .join(JoinType::InnerJoin, to_ancestor.into())
        .filter(rows)
        .filter(
            Column::SignInFactor
                .ne(INHERIT)
                .or(Column::PhoneNumber.ne(INHERIT))
                .or(Column::PasswordAccounts.ne(INHERIT)),
        )
        .order_by_desc(ancestor::Column::Distance);
    let found: Vec<(Uuid, i32, bool, i32, bool, i32, bool)> =
        found.into_tuple().all(connection).await?;

    let mut policies = HashMap::<_, SignInPolicy>::new();
    for (
        id,
        factor,
        is_factor_exception,
        phone,
        is_phone_exception,
        passwords,
        is_password_exception,
    ) in found
    {
        let policy = policies.entry(id).or_default();
        *policy = policy.below(Settings {
            factor: Setting { level: factor, is_exception: is_factor_exception },
            phone: Setting { level: phone, is_exception: is_phone_exception },
            passwords: Setting { level: passwords, is_exception: is_password_exception },
        });
    }
    Ok(policies.into_values().fold(SignInPolicy::default(), SignInPolicy::strictest))
}

/// Returns the settings of an organisation.
pub(crate) fn settings(of: &organisation::Model) -> Settings {
    Settings {
        factor: Setting { level: of.sign_in_factor, is_exception: of.is_factor_exception },
        phone: Setting { level: of.phone_number, is_exception: of.is_phone_exception },
        passwords: Setting { level: of.password_accounts, is_exception: of.is_password_exception },
    }
}

/// Returns the organisation's own rules for the API.
pub(super) fn own(of: &organisation::Model) -> proto::SignInPolicy {
    SignInPolicy {
        factor: of.sign_in_factor,
        phone: of.phone_number,
        passwords: of.password_accounts,
    }
    .into()
}

/// Returns the level of a value of the API. Its values follow `UNSPECIFIED` in the order of the levels.
pub(crate) fn level_of(value: i32) -> i32 {
    std::cmp::max(value - 1, INHERIT)
}

impl From<SignInPolicy> for proto::SignInPolicy {
    fn from(policy: SignInPolicy) -> Self {
        Self {
            sign_in_factor: policy.factor + 1,
            phone_number: policy.phone + 1,
            password_accounts: policy.passwords + 1,
        }
    }
}
