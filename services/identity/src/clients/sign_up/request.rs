use api::identity::v1::{AccountMail, RequestSignUpRequest, RequestSignUpResponse};
use kernel::{EmailAddress, Fields, Locale, parse_id};

use crate::{
    Identity,
    clients::openid::client,
    entity::{
        ticket::{self, Purpose},
        user,
    },
    error::Error,
    foundation::{
        device::Device,
        links::{admit, parse_return_path, send},
    },
};

/// Emails a link with which a person creates their own account. No user exists before the link is used.
///
/// The answer does not reveal whether the address has an account. So the work is the same in both cases: one ticket and
/// one event. [`crate::accounts::users::get_mail`] chooses the email. If the address must wait for its next email
/// ([`admit`]), the answer is the same, too.
///
/// Event: `identity.account.mail.v1`.
pub(crate) async fn request(
    identity: &Identity,
    device: Device,
    request: RequestSignUpRequest,
) -> Result<RequestSignUpResponse, Error> {
    let RequestSignUpRequest { email, application_id, locale, return_path, device: _ } = request;
    let mut fields = Fields::default();
    let email = fields.read("email", EmailAddress::parse(&email));
    let application_id = fields.read("application_id", parse_id(&application_id));
    let locale = fields.read("locale", Locale::parse(&locale));
    let return_path = fields.read("return_path", parse_return_path(return_path));
    let (Some(email), Some(application_id), Some(locale), Some(return_path)) =
        (email, application_id, locale, return_path)
    else {
        return Err(Error::Invalid(fields));
    };
    let application = client::find_registering(identity, application_id).await?;
    let by = device.from.to_string();
    if !admit(identity, Purpose::SignUp, email.as_str(), &by).await?.is_zero() {
        return Ok(RequestSignUpResponse {});
    }
    let holder = user::of_email(&email).one(identity.database.read()).await?;
    let link = ticket::Model {
        // The ticket has the address, so it must be erased with the account.
        user_id: holder.filter(|it| it.status != user::Status::Invited).map(|it| it.id),
        locale: locale.into(),
        return_to: return_path,
        application_id: Some(application_id),
        application_name: application.display_name,
        organisation_id: parse_id(&application.organisation_id).ok(),
        ..ticket::Model::new(
            identity.clock.new_id(),
            Purpose::SignUp,
            email.into(),
            identity.clock.now(),
        )
    };
    let tx = identity.database.begin().await?;
    send(identity, &tx, link, AccountMail::SignUp).await?;
    tx.commit().await?;
    Ok(RequestSignUpResponse {})
}
