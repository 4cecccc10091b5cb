use api::identity::v1::{AccountMail, SendVerificationCodeRequest, SendVerificationCodeResponse};
use kernel::{Fields, Locale, parse_id};
use service::Caller;

use super::{Application, pending_codes, read_address, require_guesses_left, require_scope};
use crate::{
    Identity,
    entity::ticket::{self, Purpose},
    error::Error,
    foundation::{
        idempotency::request_key,
        links::{self, codes::is_phone},
    },
};

/// Sends a code of six digits to an email address or a phone.
///
/// Earlier codes for the address go on working until they expire, because messages can arrive late. Needs the
/// scope `verifications.create`. Event: `identity.account.mail.v1`.
pub(crate) async fn send_code(
    identity: &Identity,
    caller: &Caller,
    request: SendVerificationCodeRequest,
) -> Result<SendVerificationCodeResponse, Error> {
    let mut fields = Fields::default();
    let key = request_key(identity, caller, &request, &request.request_id, &mut fields);
    let SendVerificationCodeRequest { email, phone, locale, application_id, request_id: _ } =
        request;
    let address = read_address(&mut fields, &email, &phone);
    let locale = fields.read("locale", Locale::parse(&locale));
    let application = fields.read_optional("application_id", &application_id, parse_id);
    let (Some(address), Some(locale), Some(application), []) =
        (address, locale, application, fields.violations())
    else {
        return Err(Error::Invalid(fields));
    };
    require_scope(caller)?;
    if let Some(first) = key.replay(&identity.database, identity.clock.now()).await? {
        return Ok(first);
    }
    if is_phone(&address) && !identity.can_send_sms {
        return Err(Error::PhonesUnsupported);
    }
    links::codes::require_allowed_country(identity, &address)?;
    let application = match application {
        Some(id) => Some(Application::read(identity, caller, id).await?),
        None => None,
    };
    let (id, now) = (identity.clock.new_id(), identity.clock.now());
    let sent = pending_codes(caller, &address, now).all(identity.database.read()).await?;
    // After too many wrong codes, another code would not help.
    require_guesses_left(&sent, now)?;
    let by = caller.subject.to_string();
    let retry_after = links::admit(identity, Purpose::Code, &address, &by).await?;
    if !retry_after.is_zero() {
        return Err(Error::TooManyAttempts { retry_after });
    }

    let code = ticket::Model {
        requester_id: Some(caller.subject),
        locale: locale.into(),
        ..ticket::Model::new(id, Purpose::Code, address, now)
    };
    let expires_at = Some(api::timestamp(code.expires_at));
    let code = match application {
        Some(application) => application.add_to(code),
        None => code,
    };
    let tx = identity.database.begin().await?;
    if let Some(first) = key.claim(&tx, identity.clock.now()).await? {
        return Ok(first);
    }
    links::send(identity, &tx, code, AccountMail::VerificationCode).await?;
    Ok(key.commit(tx, SendVerificationCodeResponse { expires_at }).await?)
}
