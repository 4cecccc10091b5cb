use std::collections::BTreeSet;

use kernel::{Attributes, Time, Uuid};
use sea_orm::{
    FromQueryResult, JoinType, QueryOrder as _, QuerySelect as _, entity::prelude::*,
    sea_query::LockType,
};

use super::{Holding, entitlements, holding::Access};
use crate::{
    domain::{role::Roles, validity::Validity},
    entity::{
        ancestor, application, application_access,
        membership::{self, Entity, Model, State},
        organisation, role,
    },
};

/// A membership as it is stored, with all that it gives.
#[derive(Clone, Debug)]
pub(crate) struct Member {
    row: Model,
    holding: Holding,
    /// The roles that the member's groups give here.
    due: BTreeSet<Uuid>,
}

/// The properties of a new membership, besides its [`Holding`].
#[derive(Clone, Copy, Debug)]
pub(crate) struct NewMember {
    pub subject: Uuid,
    pub organisation: Uuid,
    pub id: Uuid,
    pub is_service_account: bool,
    /// See [`Model::lacks_consent`].
    pub lacks_consent: bool,
    pub joined_at: Time,
}

#[derive(FromQueryResult)]
struct AccessRow {
    #[sea_orm(nested)]
    role: role::Model,
    distance: i32,
    ancestor_id: Uuid,
    default_role_id: Uuid,
    organisation_name: String,
    since: DateTimeUtc,
    is_from_group: bool,
}

impl Member {
    /// Reads a membership, to find out which changes would be allowed. `None` if the subject is no member.
    pub(crate) async fn read(
        connection: &db::Connection,
        subject: Uuid,
        organisation: Uuid,
    ) -> Result<Option<Self>, DbErr> {
        Self::find(connection, Entity::find_by_id((subject, organisation))).await
    }

    /// Reads a membership, and locks it until the transaction ends. `None` if the subject is no member.
    pub(crate) async fn lock(
        tx: &db::Transaction,
        subject: Uuid,
        organisation: Uuid,
    ) -> Result<Option<Self>, DbErr> {
        Self::find(tx, Entity::find_by_id((subject, organisation)).lock(LockType::NoKeyUpdate))
            .await
    }

    pub(crate) fn row(&self) -> &Model {
        &self.row
    }

    pub(crate) fn holding(&self) -> &Holding {
        &self.holding
    }

    pub(super) fn due(&self) -> &BTreeSet<Uuid> {
        &self.due
    }

    async fn find(
        connection: &db::Connection,
        query: Select<Entity>,
    ) -> Result<Option<Self>, DbErr> {
        let Some(row) = query.one(connection).await? else { return Ok(None) };
        let held = membership::held_roles(connection, row.subject_id, row.organisation_id).await?;
        let roles = held.iter().map(|(role, _)| role.clone()).collect();
        let validity = Validity { valid_from: row.valid_from, expires_at: row.expires_at };
        let mut holding = Holding::new(roles, validity);
        holding.is_suspended = row.state == State::Suspended;
        holding.attributes = Attributes::from_stored(&row.attributes);
        let from_groups = held.iter().filter(|(_, is_from_group)| *is_from_group);
        holding.from_groups = from_groups.map(|(role, _)| role.id).collect();
        for found in access_of(&row).into_model::<AccessRow>().all(connection).await? {
            holding.from_groups.extend(found.is_from_group.then_some(found.role.id));
            let access = holding.access.entry(found.role.owner_id).or_insert(Access {
                roles: Roles::default(),
                distance: found.distance,
                is_of_platform: found.ancestor_id == organisation::PLATFORM,
                default_role: found.default_role_id,
                organisation_name: found.organisation_name,
                since: Some(found.since),
            });
            access.roles = access.roles.iter().cloned().chain([found.role.role()]).collect();
        }
        let given =
            entitlements::of_member(connection, row.subject_id, row.organisation_id).await?;
        let due = given.iter().flat_map(|it| &it.holding.role_ids() - &it.reserved).collect();
        Ok(Some(Self { row, holding, due }))
    }
}

/// Selects a member's roles in applications, the oldest first.
///
/// An application that is closed to the organisations below counts too, because it can be opened again.
fn access_of(member: &Model) -> Select<role::Entity> {
    use application_access::Column as Access;
    let to_application = application_access::Entity::belongs_to(application::Entity)
        .from(Access::ApplicationId)
        .to(application::Column::Id);
    let to_ancestor = application::Entity::belongs_to(ancestor::Entity)
        .from(application::Column::OrganisationId)
        .to(ancestor::Column::AncestorId);
    role::Entity::find()
        .columns([ancestor::Column::Distance, ancestor::Column::AncestorId])
        .column(application::Column::DefaultRoleId)
        .column_as(organisation::Column::DisplayName, "organisation_name")
        .column_as(Access::CreatedAt, "since")
        .column(Access::IsFromGroup)
        .join_rev(JoinType::InnerJoin, application_access::Relation::Role.def())
        .join(JoinType::InnerJoin, to_application.into())
        .join(JoinType::InnerJoin, to_ancestor.into())
        .join(JoinType::InnerJoin, application::Relation::Organisation.def())
        .filter(Access::SubjectId.eq(member.subject_id))
        .filter(Access::OrganisationId.eq(member.organisation_id))
        .filter(ancestor::Column::OrganisationId.eq(member.organisation_id))
        .order_by_asc(Access::CreatedAt)
}
