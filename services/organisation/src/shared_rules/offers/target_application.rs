//! The application to which an accepted invitation or an approved request has led.

use kernel::Time;
use sea_orm::entity::prelude::*;

use crate::entity::{application, application_access, applies_below, invitation, membership};

/// Returns the application of an accepted invitation, if the person is an active member and can enter it.
pub(crate) async fn find_target_application(
    connection: &db::Connection,
    accepted: &invitation::Model,
    now: Time,
) -> Result<Option<application::Model>, DbErr> {
    let Some(id) = accepted.application_id else { return Ok(None) };
    find_enterable(connection, id, accepted.invitee_id, accepted.organisation_id, now).await
}

/// Returns an application if the person is an active member of the organisation, and can enter it from there.
pub(crate) async fn find_enterable(
    connection: &db::Connection,
    id: Uuid,
    person: Uuid,
    organisation: Uuid,
    now: Time,
) -> Result<Option<application::Model>, DbErr> {
    let member = membership::Entity::find_by_id((person, organisation));
    if member.filter(membership::is_active(now)).one(connection).await?.is_none() {
        return Ok(None);
    }
    let usable = application::find_usable(connection, id, organisation).await?;
    let held =
        applies_below::roles_at(connection, organisation, application_access::is_of(person, id))
            .filter(application_access::is_active(now));
    let has_access = held.one(connection).await?.is_some();
    Ok(usable.map(|it| it.application).filter(|it| it.is_open || has_access))
}
