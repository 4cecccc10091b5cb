use api::notification::v1::{GetSenderRequest, GetSenderResponse, Origin};
use kernel::{Fields, parse_id};
use service::Caller;

use crate::{
    Notification, branding,
    domain::place::{PLATFORM, Place},
    entity::sender,
    error::Error,
    rights::{self, READ_TEMPLATES},
};

/// Returns the sender of an organisation's emails, and the organisation that has set it.
///
/// The sender of the nearest organisation applies, with all its fields. The caller learns which organisation
/// that is only if they may read the templates there, too. With `inherited`, the organisation's own sender is
/// left out.
///
/// Needs `templates.read` at the organisation, or the scope of that name.
pub(crate) async fn get_sender(
    notification: &Notification,
    caller: &Caller,
    request: GetSenderRequest,
) -> Result<GetSenderResponse, Error> {
    let GetSenderRequest { organisation_id, inherited } = request;
    let at = Fields::only("organisation_id", parse_id(&organisation_id))?;
    rights::require_read(notification, caller, at).await?;
    let path = rights::path(notification, at).await?;
    let place = Place::new(&path, None);
    let database = notification.database.read();
    let found = if inherited {
        sender::find_inherited(database, &place).await?
    } else {
        sender::find_applying(database, &place).await?
    };
    let Some(row) = found else {
        let branding = branding::read(&notification.peers, at).await;
        return Ok(GetSenderResponse {
            sender: Some(notification.sender(branding.default_sender())),
            origin: Origin::BuiltIn.into(),
            ..Default::default()
        });
    };
    let from = row.organisation_id;
    let is_visible = from != PLATFORM
        && (from == at
            || rights::has_permission(notification, caller, from, READ_TEMPLATES).await?);
    let origin = if from == PLATFORM { Origin::Platform } else { Origin::Organisation };
    Ok(GetSenderResponse {
        etag: if from == at { db::etag(row.version) } else { String::new() },
        origin: origin.into(),
        organisation_id: if is_visible { from.to_string() } else { String::new() },
        sender: Some(notification.sender(row.into())),
    })
}
