use api::identity::v1::{AccountMail, RequestEmailChangeRequest, RequestEmailChangeResponse};
use kernel::{EmailAddress, Fields, Malformed};
use service::Caller;

use super::work_addresses::require_own_address;
use crate::{
    Identity,
    authentication::{
        passwords::reauthentication::{lock_own, parse_current},
        sign_in::recent_factor_step_up::require_recent_factor,
    },
    entity::ticket::{self, Purpose},
    error::Error,
    foundation::{
        device::network::ClientNetwork,
        links::{admit, revocation, send},
    },
};

/// Emails a link to a new address of the caller. The address counts only after [`super::confirm`].
///
/// The answer does not reveal whether another account has the address: the link tells that to the person who reads the
/// emails to it.
///
/// Event: `identity.account.mail.v1`.
pub(crate) async fn request(
    identity: &Identity,
    caller: &Caller,
    from: ClientNetwork,
    request: RequestEmailChangeRequest,
) -> Result<RequestEmailChangeResponse, Error> {
    let RequestEmailChangeRequest { email, password, is_recovery } = request;
    let mut fields = Fields::default();
    let email = fields.read("email", EmailAddress::parse(&email));
    if !identity.may_omit_password(caller, &password).await? {
        fields.read("password", parse_current(&password));
    }
    let (Some(email), []) = (email, fields.violations()) else {
        return Err(Error::Invalid(fields));
    };
    let verified = identity.require_presence(caller, from, &password).await?;
    // The mailbox gets the codes, so its change needs the present factor.
    require_recent_factor(identity, caller).await?;
    let purpose = if is_recovery { Purpose::RecoveryEmail } else { Purpose::Email };
    let by = caller.subject.to_string();
    let retry_after = admit(identity, purpose, email.as_str(), &by).await?;
    if !retry_after.is_zero() {
        return Err(Error::TooManyAttempts { retry_after });
    }

    let (id, now) = (identity.clock.new_id(), identity.clock.now());
    let link = ticket::Model {
        user_id: Some(caller.subject),
        ..ticket::Model::new(id, purpose, email.into(), now)
    };
    let tx = identity.database.begin().await?;
    let user = lock_own(&tx, caller, verified, now).await?;
    if !is_recovery {
        require_own_address(&tx, &user).await?;
    }
    if user.email == link.address {
        return Err(Fields::rejected("email", Malformed("another address than yours")).into());
    }
    let link = ticket::Model { locale: user.locale, ..link };
    // Only the newest new address can be confirmed.
    revocation::end_purpose(&tx, caller.subject, purpose, now).await?;
    send(identity, &tx, link, AccountMail::EmailConfirmation).await?;
    tx.commit().await?;
    Ok(RequestEmailChangeResponse {})
}
