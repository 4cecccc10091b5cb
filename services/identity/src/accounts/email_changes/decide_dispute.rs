use api::identity::v1::{DecideEmailDisputeRequest, DecideEmailDisputeResponse};
use kernel::{EmailAddress, Fields, Malformed, parse_id};
use service::Caller;

use super::disputes::end;
use crate::{
    Identity,
    entity::user,
    error::Error,
    foundation::{links::send_vouched_link, permissions::require_manager},
};

/// Decides which of two addresses gets an account. It gets a password reset link.
///
/// Nobody decides about the platform owner like this: otherwise a manager who reads an old mailbox of the owner would
/// own the platform. The operator can do it with `usher accounts recover`.
///
/// Needs `users.manage` at the platform. Events: `identity.user.changed.v1`, `identity.account.mail.v1`.
pub(crate) async fn decide_dispute(
    identity: &Identity,
    caller: &Caller,
    request: DecideEmailDisputeRequest,
) -> Result<DecideEmailDisputeResponse, Error> {
    let DecideEmailDisputeRequest { id, email } = request;
    let mut fields = Fields::default();
    let id = fields.read("id", parse_id(&id));
    let email = fields.read("email", EmailAddress::parse(&email));
    let (Some(id), Some(email)) = (id, email) else { return Err(Error::Invalid(fields)) };
    require_manager(identity, caller).await?;

    let tx = identity.database.begin().await?;
    let user = user::lock(&tx, id).await?.ok_or(Error::UserNotFound)?;
    if user.is_platform_owner {
        return Err(Error::PlatformOwner);
    }
    if !user.is_disputed() && user.email == email.as_str() {
        return Ok(DecideEmailDisputeResponse { user: Some(user.into()) });
    }
    if !user.is_disputed() || ![&*user.email, &*user.former_email].contains(&email.as_str()) {
        let expected = Malformed("one of the two addresses that want the account");
        return Err(Fields::rejected("email", expected).into());
    }
    let user = end(identity, &tx, &user, &email, Some(caller)).await?;
    send_vouched_link(identity, &tx, &user).await?;
    tx.commit().await?;
    Ok(DecideEmailDisputeResponse { user: Some(user.into()) })
}
