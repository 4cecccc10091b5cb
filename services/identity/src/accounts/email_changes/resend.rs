use api::identity::v1::{AccountMail, ResendEmailChangeRequest, ResendEmailChangeResponse};
use kernel::{Fields, Malformed};
use service::Caller;

use crate::{Identity, entity::ticket, error::Error, foundation::links::admit};

/// Resends the link for a new address of the caller. The link and its expiry stay the same, so it needs no password. It
/// counts like the first email.
///
/// Event: `identity.account.mail.v1`.
pub(crate) async fn resend(
    identity: &Identity,
    caller: &Caller,
    request: ResendEmailChangeRequest,
) -> Result<ResendEmailChangeResponse, Error> {
    let waiting =
        ticket::email_changes(identity.database.read(), caller.subject, identity.clock.now());
    let mut links = waiting.await?.into_iter().filter(|it| it.replacement.is_empty());
    let link = links.find(|it| it.api_purpose() == request.purpose());
    let link = Fields::only("purpose", link.ok_or(Malformed("a change of an address that waits")))?;
    let retry_after =
        admit(identity, link.purpose, &link.address, &caller.subject.to_string()).await?;
    if !retry_after.is_zero() {
        return Err(Error::TooManyAttempts { retry_after });
    }

    let tx = identity.database.begin().await?;
    identity.publish_email(&tx, AccountMail::EmailConfirmation, link.id).await?;
    tx.commit().await?;
    Ok(ResendEmailChangeResponse {})
}
