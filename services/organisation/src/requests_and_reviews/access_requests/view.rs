use std::collections::HashMap;

use api::organisation::v1 as proto;
use kernel::{Time, Uuid};
use sea_orm::{ColumnTrait as _, DbErr, EntityTrait as _, QueryFilter as _};

use crate::entity::{
    access_request::{Model, find_roles},
    application, invitation, organisation, person,
};

/// Converts requests to their API form, with the names of people, roles, organisations and applications. The
/// order stays the same.
///
/// It needs at most six queries for any number of requests.
pub(super) async fn build_protos(
    connection: &db::Connection,
    rows: Vec<Model>,
    now: Time,
) -> Result<Vec<proto::AccessRequest>, DbErr> {
    if rows.is_empty() {
        return Ok(Vec::new());
    }
    let invitations = find_invitations(connection, &rows).await?;
    let people = rows.iter().flat_map(|row| row.people().chain(row.decided_by));
    let people = people.chain(invitations.values().map(|offer| offer.inviter_id));
    let people = person::of(connection, &people.collect::<Vec<_>>()).await?;
    let organisations: Vec<_> = rows.iter().map(|row| row.organisation_id).collect();
    let organisations = organisation::names(connection, &organisations).await?;
    let applications: Vec<_> = rows.iter().filter_map(|row| row.application_id).collect();
    let applications = application::names(connection, &applications).await?;
    let roles = find_roles(connection, &rows).await?;
    let build = |row: Model| {
        let decided_by = row.decided_by.and_then(|id| people.get(&id));
        let organisation = organisations.get(&row.organisation_id).cloned();
        let application = row.application_id.and_then(|id| applications.get(&id).cloned());
        let offer = row.invitation_id.and_then(|id| invitations.get(&id));
        let inviter =
            row.invitation_id.map(|_| offer.and_then(|offer| people.get(&offer.inviter_id)));
        // A service account invites in the name of the organisation.
        let inviter =
            inviter.and_then(|it| it.map(|it| it.display_name.clone()).or(organisation.clone()));
        proto::AccessRequest {
            invited_by_display_name: inviter.unwrap_or_default(),
            join_link_id: api::optional_id(offer.and_then(|offer| offer.join_link_id)),
            organisation_display_name: organisation.unwrap_or_default(),
            application_display_name: application.unwrap_or_default(),
            decided_by_display_name: decided_by
                .map(|it| it.display_name.clone())
                .unwrap_or_default(),
            ..row.into_proto(&people, &roles, now)
        }
    };
    Ok(rows.into_iter().map(build).collect())
}

/// Converts one request to its API form, with all names.
pub(super) async fn build_proto(
    connection: &db::Connection,
    row: Model,
    now: Time,
) -> Result<proto::AccessRequest, DbErr> {
    Ok(build_protos(connection, vec![row], now).await?.pop().unwrap_or_default())
}

/// Returns the invitations that the requests belong to.
async fn find_invitations(
    connection: &db::Connection,
    rows: &[Model],
) -> Result<HashMap<Uuid, invitation::Model>, DbErr> {
    let ids: Vec<_> = rows.iter().filter_map(|row| row.invitation_id).collect();
    if ids.is_empty() {
        return Ok(HashMap::new());
    }
    let found = invitation::Entity::find()
        .filter(invitation::Column::Id.is_in(ids))
        .all(connection)
        .await?;
    Ok(found.into_iter().map(|offer| (offer.id, offer)).collect())
}
