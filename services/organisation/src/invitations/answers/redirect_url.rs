//! An accepted invitation leads to its application, once the invitee is a member.

use db::DbErr;
use kernel::Time;

use crate::{
    Organisations,
    entity::{application, invitation},
};

/// Returns the URL of the application. Empty without one, and if the membership needs approval or begins later.
pub(crate) async fn find(
    service: &Organisations,
    connection: &db::Connection,
    accepted: &invitation::Model,
    now: Time,
) -> Result<String, DbErr> {
    let begins_later = accepted.membership_valid_from.is_some_and(|from| from > now);
    let is_member = accepted.access_request_id.is_none() && !begins_later;
    let usable = match accepted.application_id.filter(|_| is_member) {
        Some(id) => application::find_usable(connection, id, accepted.organisation_id).await?,
        None => None,
    };
    Ok(usable.and_then(|it| it.application.landing_url(&service.public_url)).unwrap_or_default())
}
