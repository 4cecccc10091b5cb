//! What a row would give that stores roles by their keys or identifiers.
//!
//! Deleted roles are left out. An application counts even while it is closed or not booked, since that can change.

use std::collections::BTreeSet;

use kernel::{Time, parse_id};
use sea_orm::entity::prelude::*;

use super::Holding;
use crate::{
    domain::{role::RoleKey, validity::Validity},
    entity::{access_request, application, invitation, lapsed_membership, removal, role},
};

impl Holding {
    pub(crate) async fn of_invitation(
        connection: &db::Connection,
        row: &invitation::Model,
    ) -> Result<Self, DbErr> {
        let organisation = row.organisation_id;
        let offer = Self::of_keys(connection, organisation, &row.roles, row.validity()).await?;
        let offer = Self { attributes: row.attributes(), ..offer };
        let Some(application) = row.application_id else { return Ok(offer) };
        offer
            .with_keys(connection, organisation, application, row.offered_application_roles())
            .await
    }

    pub(crate) async fn of_request(
        connection: &db::Connection,
        row: &access_request::Model,
    ) -> Result<Self, DbErr> {
        let organisation = row.organisation_id;
        if let Some(application) = row.requested_application() {
            return Self::default()
                .with_keys(connection, organisation, application, &row.roles)
                .await;
        }
        if let Some(id) = row.invitation_id
            && let Some(offer) = invitation::Entity::find_by_id(id).one(connection).await?
        {
            // The replacement of a role reaches the request, but not an accepted invitation.
            let offer = invitation::Model { roles: row.roles.clone(), ..offer };
            return Self::of_invitation(connection, &offer).await;
        }
        Self::of_keys(connection, organisation, &row.roles, Validity::default()).await
    }

    pub(crate) async fn of_removal(
        connection: &db::Connection,
        row: &removal::Model,
    ) -> Result<Self, DbErr> {
        let validity = Validity { valid_from: row.valid_from, expires_at: row.expires_at };
        let holding = Self::of_keys(connection, row.organisation_id, &row.roles, validity).await?;
        let ids = row.application_roles.split_whitespace().filter_map(|id| parse_id(id).ok());
        holding.with_ids(connection, row.organisation_id, ids.collect()).await
    }

    /// Returns what comes back at this time, besides the roles of groups.
    pub(crate) async fn of_lapsed(
        connection: &db::Connection,
        row: &lapsed_membership::Model,
        now: Time,
    ) -> Result<Self, DbErr> {
        let attributes = row.returning_attributes(now);
        let holding = Self { is_suspended: row.is_suspended, attributes, ..Self::default() };
        let ids = row.returning_roles(now).into_keys().collect();
        holding.with_ids(connection, row.organisation_id, ids).await
    }

    async fn of_keys(
        connection: &db::Connection,
        organisation: Uuid,
        keys: &str,
        validity: Validity,
    ) -> Result<Self, DbErr> {
        let among = role::assignable_at(organisation);
        let roles = role::find_known(connection, among, &RoleKey::parse_stored(keys)).await?;
        Ok(Self::new(roles, validity))
    }

    async fn with_keys(
        self,
        connection: &db::Connection,
        organisation: Uuid,
        application: Uuid,
        keys: &str,
    ) -> Result<Self, DbErr> {
        let found = application::find_at_or_above(connection, application, organisation).await?;
        let Some(found) = found else { return Ok(self) };
        let among = role::of_application(application);
        let roles = role::find_known(connection, among, &RoleKey::parse_stored(keys)).await?;
        Ok(self.with_access(&found, roles))
    }

    async fn with_ids(
        mut self,
        connection: &db::Connection,
        organisation: Uuid,
        ids: Vec<Uuid>,
    ) -> Result<Self, DbErr> {
        let roles =
            role::Entity::find().filter(role::Column::Id.is_in(ids)).all(connection).await?;
        for id in BTreeSet::from_iter(roles.iter().map(|role| role.owner_id)) {
            if let Some(found) = application::find_at_or_above(connection, id, organisation).await?
            {
                let own = roles.iter().filter(|role| role.owner_id == id);
                self = self.with_access(&found, own.map(role::Model::role).collect());
            }
        }
        Ok(self)
    }
}
