use api::identity::v1::{AccountMail, CreateRegistrationRequest, CreateRegistrationResponse};
use kernel::{DisplayName, EmailAddress, Fields, Locale, parse_id};
use service::Caller;

use super::{Application, into_registration, require_scope};
use crate::{
    Identity,
    entity::ticket::{self, Purpose},
    error::Error,
    foundation::{idempotency::request_key, links},
};

/// Emails a link to a person who registers with an application, without a password or an account.
///
/// People can go back only to URLs that are registered for the application. Needs the scope
/// `verifications.create`. Event: `identity.account.mail.v1`.
pub(crate) async fn create_registration(
    identity: &Identity,
    caller: &Caller,
    request: CreateRegistrationRequest,
) -> Result<CreateRegistrationResponse, Error> {
    let mut fields = Fields::default();
    let key = request_key(identity, caller, &request, &request.request_id, &mut fields);
    let CreateRegistrationRequest {
        email,
        display_name,
        application_id,
        redirect_url,
        locale,
        request_id: _,
    } = request;
    let email = fields.read("email", EmailAddress::parse(&email));
    let name = fields.read("display_name", DisplayName::parse_optional(&display_name));
    let application = fields.read("application_id", parse_id(&application_id));
    let locale = fields.read("locale", Locale::parse(&locale));
    let (Some(email), Some(name), Some(application), Some(locale), []) =
        (email, name, application, locale, fields.violations())
    else {
        return Err(Error::Invalid(fields));
    };
    require_scope(caller)?;
    if let Some(first) = key.replay(&identity.database, identity.clock.now()).await? {
        return Ok(first);
    }
    let application = Application::read(identity, caller, application).await?;
    let mut registered = application.redirect_urls.iter();
    let return_to = registered.find(|url| redirect_url.is_empty() || **url == redirect_url);
    let return_to = return_to.cloned().ok_or(Error::RedirectNotRegistered)?;
    let by = caller.subject.to_string();
    let retry_after = links::admit(identity, Purpose::Registration, email.as_str(), &by).await?;
    if !retry_after.is_zero() {
        return Err(Error::TooManyAttempts { retry_after });
    }

    let (id, now) = (identity.clock.new_id(), identity.clock.now());
    let link = application.add_to(ticket::Model {
        requester_id: Some(caller.subject),
        display_name: name.map(String::from).unwrap_or_default(),
        locale: locale.into(),
        return_to,
        ..ticket::Model::new(id, Purpose::Registration, email.into(), now)
    });
    let registration = Some(into_registration(link.clone()));
    let tx = identity.database.begin().await?;
    if let Some(first) = key.claim(&tx, identity.clock.now()).await? {
        return Ok(first);
    }
    links::send(identity, &tx, link, AccountMail::Registration).await?;
    Ok(key.commit(tx, CreateRegistrationResponse { registration }).await?)
}
