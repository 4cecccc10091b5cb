use api::identity::v1::{AccountMail, RequestPasswordResetRequest, RequestPasswordResetResponse};
use kernel::{EmailAddress, Fields, Locale};

use crate::{
    Identity,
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

/// Emails a password reset link to an address, if an account that can sign in has it.
///
/// The answer does not reveal whether there is such an account. So the work is the same in both cases: one ticket and
/// one event. The mailer learns from [`crate::accounts::users::get_mail`] that an unknown address gets no email. An
/// account of a directory gets none either. A person who has not enrolled gets the link of their pending invitation
/// instead. The email to a work domain may have no link ([`crate::foundation::links::work_mailboxes`]).
///
/// If the address must wait for its next email ([`admit`]), the answer is the same, too. The last link still works in
/// that time, so nobody is locked out. The recovery address of an account gets the link as well.
///
/// Event: `identity.account.mail.v1`.
pub(crate) async fn request(
    identity: &Identity,
    device: Device,
    request: RequestPasswordResetRequest,
) -> Result<RequestPasswordResetResponse, Error> {
    let RequestPasswordResetRequest { email, locale, return_path, device: _ } = request;
    let mut fields = Fields::default();
    let email = fields.read("email", EmailAddress::parse(&email));
    let locale = fields.read("locale", Locale::parse(&locale));
    let return_path = fields.read("return_path", parse_return_path(return_path));
    let (Some(email), Some(locale), Some(return_path)) = (email, locale, return_path) else {
        return Err(Error::Invalid(fields));
    };
    let by = device.from.to_string();
    match admit(identity, Purpose::Password, email.as_str(), &by).await {
        Ok(wait) if wait.is_zero() => {}
        waiting @ (Ok(_) | Err(Error::TooManyAttempts { .. })) => {
            identity.log_reset_request(None, "rate_limited", &device);
            return waiting.map(|_| RequestPasswordResetResponse {});
        }
        Err(error) => return Err(error),
    }

    let holders = user::of_any_email(&email).all(identity.database.read()).await?;
    let can_sign_in = |user: &&user::Model| {
        user.status == user::Status::Active && !user.is_disputed() && !user.needs_directory()
    };
    let active = || holders.iter().filter(can_sign_in);
    let invited = holders.iter().find(|user| user.status == user::Status::Invited);
    let user = active().find(|user| user.email == email.as_str()).or(active().next()).or(invited);
    let holder = user.or(holders.first()).map(|user| user.id);
    let (id, now) = (identity.clock.new_id(), identity.clock.now());
    // Without an account, nobody needs to know the address later.
    let address = user.map(|_| email.to_string()).unwrap_or_default();
    let link = ticket::Model {
        user_id: user.map(|user| user.id),
        locale: locale.into(),
        return_to: return_path,
        ..ticket::Model::new(id, Purpose::Password, address, now)
    };
    let tx = identity.database.begin().await?;
    send(identity, &tx, link, AccountMail::PasswordReset).await?;
    tx.commit().await?;
    let outcome = match (user, holder) {
        (Some(_), _) => "succeeded",
        (None, Some(_)) => "refused",
        (None, None) => "unknown_account",
    };
    identity.log_reset_request(holder, outcome, &device);
    Ok(RequestPasswordResetResponse {})
}
