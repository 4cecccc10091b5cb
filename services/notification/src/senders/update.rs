use api::notification::v1::{Sender, UpdateSenderRequest, UpdateSenderResponse};
use kernel::{DisplayName, EmailAddress, Fields, parse_id};
use service::Caller;

use super::publish;
use crate::{
    Notification,
    domain::place::PLATFORM,
    entity::sender::{self, SenderSettings},
    error::Error,
    rights::{self, UPDATE_TEMPLATES},
};

/// Sets the sender of the emails of an organisation and of all organisations below it. All fields are replaced.
///
/// The domain of the address must be configured, because Usher may not send email for other domains. Only
/// platform operators know who owns which address. So only they can give an organisation a new address. The
/// organisation itself can keep or remove it.
///
/// Needs `templates.update` at the organisation, or the scope of that name. A new address needs it at the
/// platform, too. Event: `notification.sender.updated.v1`. The organisation service writes it to the audit log.
pub(crate) async fn update_sender(
    notification: &Notification,
    caller: &Caller,
    request: UpdateSenderRequest,
) -> Result<UpdateSenderResponse, Error> {
    let UpdateSenderRequest { organisation_id, sender, etag } = request;
    let Sender { display_name, reply_to, from_address } = sender.unwrap_or_default();
    let mut fields = Fields::default();
    let at = fields.read("organisation_id", parse_id(&organisation_id));
    let name = fields.read("sender.display_name", DisplayName::parse(&display_name));
    let reply_to =
        fields.read_optional("sender.reply_to", &reply_to, EmailAddress::parse).flatten();
    let from =
        fields.read_optional("sender.from_address", &from_address, EmailAddress::parse).flatten();
    if let Some(from) = &from
        && !notification.sender_domains.iter().any(|ours| ours.as_str() == from.domain())
    {
        let ours: Vec<_> = notification.sender_domains.iter().map(ToString::to_string).collect();
        let expected =
            format!("expected an address with one of these domains: {}", ours.join(", "));
        fields.reject("sender.from_address", expected);
    }
    let (Some(at), Some(name), true) = (at, name, fields.violations().is_empty()) else {
        return Err(Error::Invalid(fields));
    };
    rights::require_update(notification, caller, at).await?;
    let settings = SenderSettings {
        display_name: name.into(),
        reply_to: reply_to.map(String::from).unwrap_or_default(),
        from_address: from.map(String::from).unwrap_or_default(),
    };
    let may_set_address = settings.from_address.is_empty()
        || rights::has_permission(notification, caller, PLATFORM, UPDATE_TEMPLATES).await?;
    let now = notification.clock.now();

    let tx = notification.database.begin().await?;
    let before = sender::find(&tx, at).await?;
    if !db::etag_matches(&etag, before.as_ref().map_or(0, |row| row.version)) {
        return Err(Error::EtagMismatch);
    }
    let is_kept = before.as_ref().is_some_and(|row| row.from_address == settings.from_address);
    if !may_set_address && !is_kept {
        let refusal = Error::SenderAddressNotAllowed(UPDATE_TEMPLATES);
        return Err(refusal.naming_scope(caller, UPDATE_TEMPLATES));
    }
    let row = sender::save(&tx, at, before.as_ref(), settings, caller.subject, now).await?;
    let row = row.ok_or(Error::EtagMismatch)?;
    publish(&tx, notification, api::events::SENDER_UPDATED, &row, caller).await?;
    tx.commit().await?;
    Ok(UpdateSenderResponse {
        etag: db::etag(row.version),
        sender: Some(notification.sender(row.into())),
    })
}
