use api::organisation::v1 as proto;
use kernel::{Time, Uuid};
use sea_orm::{
    Condition, ExprTrait as _, QuerySelect as _, entity::prelude::*, sea_query::LockType,
};

use crate::{
    domain::{
        role::{BuiltIn, Role, Roles},
        validity::Validity,
    },
    entity::{
        ancestor, fact, membership_role,
        organisation::{self, PLATFORM},
        role,
    },
};

mod account_managers;
mod batch;
mod inherited_permissions;
mod sign_in_visibility;

pub(crate) use account_managers::find_managers;
pub(crate) use batch::{
    lock_invitees_and_read_roles, read_rights_of_all, rights_of_all, roles_not_ended,
};
pub(crate) use inherited_permissions::{
    is_of_held_role, join_held_roles, join_membership, lock_rights, read_rights, rights,
    rights_and_chain,
};
pub(crate) use sign_in_visibility::{is_inactive, lacks_mfa};

/// The membership of a user or service account in an organisation.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "memberships")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub subject_id: Uuid,
    #[sea_orm(primary_key, auto_increment = false)]
    pub organisation_id: Uuid,
    /// A UUIDv7, so that identifiers are in the order of joining.
    pub id: Uuid,
    pub state: State,
    /// True if the person's account itself is suspended, so that no membership gives rights.
    pub is_account_suspended: bool,
    pub is_service_account: bool,
    /// True if the person was added without being asked, by a caller who managed none of their organisations. Then
    /// the organisation's sign-in policy does not reach beyond it ([`crate::entity::sign_in_policy::of_person`]).
    pub lacks_consent: bool,
    /// The text of [`kernel::Attributes::to_stored`].
    pub attributes: String,
    pub valid_from: Option<DateTimeUtc>,
    pub expires_at: Option<DateTimeUtc>,
    /// When the timer announces its beginning or end.
    pub next_change_at: Option<DateTimeUtc>,
    /// The [`kernel::sort_key`] of the person's name. Lists are ordered by it.
    pub search_name: Vec<u8>,
    /// The key of the order by last name; see [`crate::entity::last_name`].
    pub last_name_key: Vec<u8>,
    pub version: i32,
    pub created_at: DateTimeUtc,
    /// `None` until a release that knows this column has changed the row.
    pub updated_at: Option<DateTimeUtc>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter, DeriveActiveEnum)]
#[sea_orm(rs_type = "String", db_type = "String(StringLen::N(16))", rename_all = "snake_case")]
pub(crate) enum State {
    Active,
    Suspended,
}

impl State {
    /// The state that callers see at a given time, for a membership with this validity period.
    pub(crate) fn at(self, now: Time, validity: Validity) -> proto::MembershipState {
        use proto::MembershipState;
        if self == Self::Suspended {
            MembershipState::Suspended
        } else if validity.valid_from.is_some_and(|from| from > now) {
            MembershipState::NotYetValid
        } else if validity.expires_at.is_some_and(|until| until <= now) {
            MembershipState::Expired
        } else {
            MembershipState::Active
        }
    }
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    /// The state that callers see at a given time.
    pub(crate) fn state_at(&self, now: Time) -> proto::MembershipState {
        let validity = Validity { valid_from: self.valid_from, expires_at: self.expires_at };
        let state = if self.is_account_suspended { State::Suspended } else { self.state };
        state.at(now, validity)
    }

    /// Returns why the membership itself gives no rights, with its start or end. `Unspecified` if it is in force.
    pub(crate) fn diagnose(&self, now: Time) -> (proto::DiagnosisReason, Option<Time>) {
        use proto::{DiagnosisReason as Reason, MembershipState};
        let Self { valid_from, expires_at, .. } = *self;
        match self.state.at(now, Validity { valid_from, expires_at }) {
            MembershipState::Suspended => (Reason::MembershipSuspended, None),
            MembershipState::NotYetValid => (Reason::MembershipNotStarted, valid_from),
            MembershipState::Expired => (Reason::MembershipEnded, expires_at),
            _ => (Reason::Unspecified, None),
        }
    }
}

/// Returns the condition that a membership is that of a subject at an organisation.
pub(crate) fn has_key(subject: Uuid, organisation: Uuid) -> Expr {
    Column::SubjectId.eq(subject).and(Column::OrganisationId.eq(organisation))
}

/// Returns the condition that a membership is active at a given time. Only active memberships give rights.
pub(crate) fn is_active(now: Time) -> Condition {
    let begun = Column::ValidFrom.is_null().or(Column::ValidFrom.lte(now));
    let goes_on = Column::ExpiresAt.is_null().or(Column::ExpiresAt.gt(now));
    Condition::all()
        .add(Column::State.eq(State::Active))
        .add(Column::IsAccountSuspended.eq(false))
        .add(begun)
        .add(goes_on)
}

/// Returns the roles of a subject's membership in exactly this organisation, even if it is not active.
pub(crate) async fn roles(
    connection: &db::Connection,
    subject: Uuid,
    organisation: Uuid,
) -> Result<Roles, DbErr> {
    Ok(held_roles(connection, subject, organisation).await?.into_iter().map(|it| it.0).collect())
}

/// Returns what [`roles`] does, and for each role whether a group has given it.
pub(crate) async fn held_roles(
    connection: &db::Connection,
    subject: Uuid,
    organisation: Uuid,
) -> Result<Vec<(Role, bool)>, DbErr> {
    let rows = membership_role::Entity::find()
        .find_also_related(role::Entity)
        .filter(membership_role::Column::SubjectId.eq(subject))
        .filter(membership_role::Column::OrganisationId.eq(organisation))
        .all(connection)
        .await?;
    Ok(rows.into_iter().filter_map(|(row, role)| Some((role?.role(), row.is_from_group))).collect())
}

/// Finds a subject's membership, unless it has ended. It may be suspended or begin later.
pub(crate) async fn find_not_ended(
    connection: &db::Connection,
    subject: Uuid,
    organisation: Uuid,
    now: Time,
) -> Result<Option<Model>, DbErr> {
    let found = Entity::find_by_id((subject, organisation)).one(connection).await?;
    Ok(found.filter(|it| it.expires_at.is_none_or(|end| end > now)))
}

/// Returns true if a subject is a member of any organisation under the same root. The platform does not
/// count.
pub(crate) async fn belongs_to_tree_of(
    connection: &db::Connection,
    subject: Uuid,
    organisation: Uuid,
    now: Time,
) -> Result<bool, DbErr> {
    let Some(root) = organisation::chain(connection, organisation).await?.pop() else {
        return Ok(false);
    };
    let member = Entity::find()
        .filter(Column::SubjectId.eq(subject))
        .filter(Column::OrganisationId.in_subquery(ancestor::subtree(root.id)))
        .filter(Column::ExpiresAt.is_null().or(Column::ExpiresAt.gt(now)));
    Ok(member.one(connection).await?.is_some())
}

/// Returns true if an organisation has a permanent owner: one whose membership is active and has no end.
///
/// A call that removes an owner must lock the organisation first ([`organisation::lock_organisation`]).
pub(crate) async fn has_permanent_owner(
    connection: &db::Connection,
    organisation: Uuid,
    now: Time,
) -> Result<bool, DbErr> {
    Ok(permanent_owners(connection, organisation, now).one(connection).await?.is_some())
}

/// Selects the active owners of an organisation whose membership does not end. An API credential never counts.
pub(crate) fn permanent_owners(
    connection: &db::Connection,
    organisation: Uuid,
    now: Time,
) -> Select<membership_role::Entity> {
    let owner = membership_role::Entity::find()
        .filter(membership_role::Column::RoleId.eq(BuiltIn::Owner.id()))
        .filter(membership_role::Column::OrganisationId.eq(organisation))
        .filter(fact::is_api_credential(membership_role::Column::SubjectId).not())
        .filter(is_active(now))
        .filter(Column::ExpiresAt.is_null());
    join_membership(connection, owner)
}

/// Returns true if an API credential has a role of a root.
pub(crate) async fn is_held_by_credential(
    connection: &db::Connection,
    role: Uuid,
) -> Result<bool, DbErr> {
    let held = membership_role::Entity::find()
        .filter(membership_role::Column::RoleId.eq(role))
        .filter(fact::is_api_credential(membership_role::Column::SubjectId));
    Ok(held.one(connection).await?.is_some())
}

/// Returns true if the platform has a permanent owner.
pub(crate) async fn platform_has_owner(
    connection: &db::Connection,
    now: Time,
) -> Result<bool, DbErr> {
    has_permanent_owner(connection, PLATFORM, now).await
}

/// Locks a membership until the transaction ends, so that nobody else changes or removes it.
///
/// Returns false if the subject is no member.
pub(crate) async fn lock_membership(
    tx: &db::Transaction,
    subject: Uuid,
    organisation: Uuid,
) -> Result<bool, DbErr> {
    let found = Entity::find_by_id((subject, organisation)).lock(LockType::NoKeyUpdate);
    Ok(found.one(&**tx).await?.is_some())
}
