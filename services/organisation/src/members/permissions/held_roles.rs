//! The roles of a subject at an organisation and around it, even if they give no rights now.

use api::organisation::v1::{Grounds, MembershipState};
use db::DbErr;
use kernel::{Time, Uuid};
use sea_orm::{
    Condition, ExprTrait as _, FromQueryResult, JoinType, QueryOrder as _, QuerySelect as _,
    Select, entity::prelude::*,
};

use super::SCOPE;
use crate::{
    Organisations,
    domain::{
        permission::{Permission, Permissions},
        rights::{HeldRole, Rights},
        role::BuiltIn,
        validity::Validity,
    },
    entity::{
        ancestor,
        membership::{self, State},
        membership_role, organisation, role,
    },
    error::Error,
    foundation::call::Call,
};

/// Returns how many tiers above the organisation the caller may learn about a subject's roles.
///
/// A caller who asks about somebody else needs the scope `permissions.check`, or `members.read` at the
/// organisation. An application that asks about its person must see the organisation.
pub(super) async fn visible_tiers(
    service: &Organisations,
    call: &Call,
    subject: Uuid,
    organisation: Uuid,
) -> Result<i32, Error> {
    if call.is_about_caller(subject) || call.has_scope(SCOPE) {
        return Ok(i32::MAX);
    }
    let rights = service.rights(call, service.database.read(), organisation).await?;
    let needed = if subject == call.subject {
        Permission::OrganisationsRead
    } else {
        Permission::MembersRead
    };
    rights.require(needed).map_err(|denied| match call.is_person() || call.manages {
        true => Error::Denied(denied),
        false => Error::DeniedWithoutScope(denied, SCOPE),
    })?;
    Ok(rights.reads_members_up_to())
}

/// A role of a subject, even if its membership is not active.
#[derive(FromQueryResult)]
pub(super) struct Row {
    /// The number of tiers between the requested organisation and the one of the role.
    pub distance: i32,
    organisation_id: Uuid,
    role_id: Uuid,
    key: String,
    permissions: i64,
    state: State,
    is_account_suspended: bool,
    valid_from: Option<DateTimeUtc>,
    expires_at: Option<DateTimeUtc>,
    pub archived_by: Option<Uuid>,
    is_suspended: bool,
    depth: i32,
    /// The permissions of the own role `user` of the organisation's root.
    user_permissions: Option<i64>,
}

impl Row {
    pub fn permissions(&self) -> Permissions {
        effective_permissions(
            self.organisation_id,
            self.role_id,
            self.permissions,
            self.user_permissions,
        )
    }

    pub fn state_at(&self, now: Time) -> MembershipState {
        let validity = Validity { valid_from: self.valid_from, expires_at: self.expires_at };
        let state = if self.is_account_suspended { State::Suspended } else { self.state };
        state.at(now, validity)
    }

    pub fn grounds(&self) -> Grounds {
        Grounds {
            organisation_id: self.organisation_id.to_string(),
            distance: self.distance,
            role: self.key.clone(),
        }
    }
}

/// Returns the permissions that a role gives a holder at an organisation, from its bits and those of the root's `user`.
///
/// A customer's `owner` has the platform's permissions only for the grant ceiling, so they are left out.
pub(super) fn effective_permissions(
    held_at: Uuid,
    role: Uuid,
    bits: i64,
    user_bits: Option<i64>,
) -> Permissions {
    let own = role::permissions_of(role, bits);
    let of_user = Permissions::from_bits(user_bits.unwrap_or_default());
    let anywhere =
        BuiltIn::with_users(role, own, of_user).without(Permissions::of(Permission::AT_PLATFORM));
    if held_at == organisation::PLATFORM { anywhere.union(own) } else { anywhere }
}

/// Returns the subject's roles at an organisation and above it, the nearest first.
pub(super) async fn at_or_above(
    connection: &db::Connection,
    subject: Uuid,
    organisation: Uuid,
) -> Result<Vec<Row>, DbErr> {
    use membership_role::Column::{OrganisationId, SubjectId};
    let key = Condition::all()
        .add(SubjectId.eq(subject))
        .add(OrganisationId.into_expr().eq(ancestor::Column::AncestorId.into_expr()));
    let held = db::lateral_join(connection, ancestor::Entity::find(), membership_role::Entity, key);
    rows(connection, held)
        .filter(ancestor::Column::OrganisationId.eq(organisation))
        .order_by_asc(ancestor::Column::Distance)
        .order_by_asc(role::Column::FoldedKey)
        .into_model()
        .all(connection)
        .await
}

/// Returns the subject's roles below an organisation, the nearest first.
pub(super) async fn below(
    connection: &db::Connection,
    subject: Uuid,
    organisation: Uuid,
) -> Result<Vec<Row>, DbErr> {
    let given_at = membership_role::Entity::belongs_to(ancestor::Entity)
        .from(membership_role::Column::OrganisationId)
        .to(ancestor::Column::OrganisationId);
    let held = membership_role::Entity::find()
        .join(JoinType::InnerJoin, given_at.into())
        .filter(membership_role::Column::SubjectId.eq(subject));
    rows(connection, held)
        .filter(ancestor::Column::AncestorId.eq(organisation))
        .filter(ancestor::Column::Distance.gt(0))
        .order_by_asc(ancestor::Column::Distance)
        .order_by_asc(role::Column::FoldedKey)
        .into_model()
        .all(connection)
        .await
}

/// Selects a [`Row`] for each held role that is joined to a row of [`ancestor`].
fn rows<E: EntityTrait>(connection: &db::Connection, held: Select<E>) -> Select<E> {
    let held = held
        .select_only()
        .column(ancestor::Column::Distance)
        .column(membership_role::Column::OrganisationId)
        .column(membership_role::Column::RoleId)
        .column(role::Column::Key)
        .column(role::Column::Permissions)
        .column(membership::Column::State)
        .column(membership::Column::IsAccountSuspended)
        .column(membership::Column::ValidFrom)
        .column(membership::Column::ExpiresAt)
        .column(organisation::Column::ArchivedBy)
        .column(organisation::Column::IsSuspended)
        .column(organisation::Column::Depth)
        .expr_as(role::user_bits(), "user_permissions")
        .join(JoinType::InnerJoin, organisation::of_ancestor_row())
        .join(JoinType::InnerJoin, membership_role::Relation::Role.def());
    membership::join_membership(connection, held)
}

/// Returns the role that gives the permission, by the same rule as a check.
pub(super) fn deciding_role(rows: &[Row], permission: Permission, now: Time) -> Option<&Row> {
    let counts = |row: &&Row| row.state_at(now) == MembershipState::Active;
    let held = rows.iter().filter(counts).map(|row| HeldRole {
        distance: row.distance,
        role: row.role_id,
        permissions: row.permissions(),
        until: row.expires_at,
        // The origin matters only for granting.
        is_from_group: false,
    });
    let archived = rows.iter().any(|row| row.archived_by.is_some());
    let suspended = rows.iter().any(|row| row.is_suspended);
    let depth = rows.first().map_or(0, |row| row.depth);
    let rights = Rights { held: held.collect(), archived, suspended, depth, ..Rights::default() };
    let decisive = |row: &&Row| counts(row) && row.permissions().contains(permission);
    rights.pass_check(permission).then(|| rows.iter().find(decisive)).flatten()
}
