//! The sign-in policies in the table of organisations.

mod strictest_for_person;

use std::collections::HashMap;

use api::organisation::v1 as proto;
use kernel::{Strength, Uuid};
use sea_orm::{
    ColumnTrait, DbErr, EntityTrait, ExprTrait, FromQueryResult, JoinType, QueryFilter, QueryOrder,
    QuerySelect, Select,
    sea_query::{Expr, Query},
};

pub(crate) use self::strictest_for_person::{
    Demands, of_person, of_rows, select_demands, strictest_of,
};
use crate::{
    domain::sign_in_policy::{INHERIT, Setting, Settings, SignInPolicy},
    entity::{
        ancestor,
        organisation::{self, Column},
    },
};

/// Returns the policy that applies at an organisation.
pub(crate) async fn at(connection: &db::Connection, id: Uuid) -> Result<SignInPolicy, DbErr> {
    find(connection, ancestor::Column::OrganisationId.eq(id)).await
}

/// Returns the policies that apply at organisations, with at most one query. Those without a policy are left out.
async fn at_each(
    connection: &db::Connection,
    ids: Vec<Uuid>,
) -> Result<HashMap<Uuid, SignInPolicy>, DbErr> {
    #[derive(FromQueryResult)]
    struct Row {
        organisation_id: Uuid,
        #[sea_orm(nested)]
        above: SettingsRow,
    }
    let mut policies = HashMap::<_, SignInPolicy>::new();
    if ids.is_empty() {
        return Ok(policies);
    }
    let place = ancestor::Column::OrganisationId;
    let rows = db::by_keys::<ancestor::Entity, _>(connection, &[place], ids);
    let is_above = Column::Id.into_expr().eq(ancestor::Column::AncestorId.into_expr());
    let rows = db::lateral_join(connection, rows, organisation::Entity, is_above.into());
    let rows = select_settings(rows).column(place).filter(sets_anything());
    for row in rows.into_model::<Row>().all(connection).await? {
        let policy = policies.entry(row.organisation_id).or_default();
        *policy = policy.below(row.above.settings());
    }
    Ok(policies)
}

/// Returns the policy that an organisation inherits.
pub(crate) async fn above(connection: &db::Connection, id: Uuid) -> Result<SignInPolicy, DbErr> {
    find(connection, ancestor::Column::OrganisationId.eq(id).and(ancestor::Column::Distance.gt(0)))
        .await
}

/// Returns the condition that the organisation of a row of [`ancestor`] requires a stronger sign-in than this.
///
/// It is [`at`] for a list: an organisation at or above it requires that, and no nearer one is an exception.
pub(crate) fn needs_more_than(strength: Strength) -> Expr {
    use ancestor::Column::{AncestorId, Distance, OrganisationId};
    let at_or_above = |path: &'static str, node: &'static str| {
        let is_ancestor = Expr::col((node, Column::Id)).equals((path, AncestorId));
        Query::select()
            .column((node, Column::Id))
            .from_as(ancestor::Entity, path)
            .join_as(JoinType::InnerJoin, organisation::Entity, node, is_ancestor)
            .and_where(Expr::col((path, OrganisationId)).equals(OrganisationId.as_column_ref()))
            .take()
    };
    let exception = at_or_above("to_nearer", "nearer")
        .and_where(Expr::col(("to_nearer", Distance)).lt(Expr::col(("to_stricter", Distance))))
        .and_where(Expr::col(("nearer", Column::IsFactorException)))
        .and_where(Expr::col(("nearer", Column::SignInFactor)).ne(INHERIT))
        .take();
    let stricter = at_or_above("to_stricter", "stricter")
        .and_where(
            Expr::col(("stricter", Column::SignInFactor)).gt(SignInPolicy::factor_met_by(strength)),
        )
        .and_where(Expr::exists(exception).not())
        .take();
    Expr::exists(stricter)
}

async fn find(connection: &db::Connection, path: Expr) -> Result<SignInPolicy, DbErr> {
    let rows = settings_above()
        .filter(sets_anything())
        .filter(path)
        .into_model::<SettingsRow>()
        .all(connection)
        .await?;
    Ok(rows.iter().map(SettingsRow::settings).fold(SignInPolicy::default(), SignInPolicy::below))
}

/// The columns that decide which policy applies.
#[derive(FromQueryResult)]
struct SettingsRow {
    sign_in_factor: i32,
    is_factor_exception: bool,
    phone_number: i32,
    is_phone_exception: bool,
    password_accounts: i32,
    is_password_exception: bool,
}

impl SettingsRow {
    fn sets_anything(&self) -> bool {
        [self.sign_in_factor, self.phone_number, self.password_accounts] != [INHERIT; 3]
    }

    fn settings(&self) -> Settings {
        let setting = |level, is_exception| Setting { level, is_exception, minimum: INHERIT };
        Settings {
            factor: setting(self.sign_in_factor, self.is_factor_exception),
            phone: setting(self.phone_number, self.is_phone_exception),
            passwords: setting(self.password_accounts, self.is_password_exception),
        }
    }
}

/// Selects a [`SettingsRow`] for each row of [`ancestor`], the farthest first.
fn settings_above() -> Select<organisation::Entity> {
    let to_ancestor = organisation::Entity::belongs_to(ancestor::Entity)
        .from(Column::Id)
        .to(ancestor::Column::AncestorId);
    select_settings(organisation::Entity::find().join(JoinType::InnerJoin, to_ancestor.into()))
}

fn select_settings<E: EntityTrait>(ancestors: Select<E>) -> Select<E> {
    ancestors
        .select_only()
        .columns([
            Column::SignInFactor,
            Column::IsFactorException,
            Column::PhoneNumber,
            Column::IsPhoneException,
            Column::PasswordAccounts,
            Column::IsPasswordException,
        ])
        .order_by_desc(ancestor::Column::Distance)
}

/// Returns the condition that an organisation does not inherit all its settings.
fn sets_anything() -> Expr {
    exceeds(SignInPolicy { factor: INHERIT, phone: INHERIT, passwords: INHERIT })
}

/// Returns the condition that one of an organisation's own levels is higher than that of a policy.
fn exceeds(policy: SignInPolicy) -> Expr {
    Column::SignInFactor
        .gt(policy.factor)
        .or(Column::PhoneNumber.gt(policy.phone))
        .or(Column::PasswordAccounts.gt(policy.passwords))
}

/// Returns the settings of an organisation.
pub(crate) fn settings(of: &organisation::Model) -> Settings {
    // Usher 0.2.0 may have lowered a level without its minimum.
    let setting = |level: i32, is_exception, minimum: i32| Setting {
        level,
        is_exception,
        minimum: std::cmp::min(minimum, level),
    };
    Settings {
        factor: setting(of.sign_in_factor, of.is_factor_exception, of.minimum_factor),
        phone: setting(of.phone_number, of.is_phone_exception, of.minimum_phone),
        passwords: setting(of.password_accounts, of.is_password_exception, of.minimum_passwords),
    }
}

/// Returns the organisation's own rules for the API.
pub(crate) fn own(of: &organisation::Model) -> proto::SignInPolicy {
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
