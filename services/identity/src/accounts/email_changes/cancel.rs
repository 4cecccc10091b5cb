use api::identity::v1::{CancelEmailChangeRequest, CancelEmailChangeResponse, ChallengePurpose};
use kernel::{Fields, Malformed};
use service::Caller;

use crate::{
    Identity,
    entity::ticket,
    error::Error,
    foundation::{links::single_use, permissions::own_or_managed},
};

/// Ends a change of an address that waits, so that its link no longer works. For others it needs `users.manage` at
/// the platform.
pub(crate) async fn cancel(
    identity: &Identity,
    caller: &Caller,
    request: CancelEmailChangeRequest,
) -> Result<CancelEmailChangeResponse, Error> {
    use ChallengePurpose::{Email, RecoveryEmail, ReplaceEmail};
    let purpose = request.purpose();
    let CancelEmailChangeRequest { user_id, purpose: _ } = request;
    let user = own_or_managed(identity, caller, &user_id).await?;
    if ![Email, RecoveryEmail, ReplaceEmail].contains(&purpose) {
        return Err(Fields::rejected("purpose", Malformed("a change of an address")).into());
    }

    let now = identity.clock.now();
    let tx = identity.database.begin().await?;
    for waiting in ticket::email_changes(&tx, user, now).await? {
        if waiting.api_purpose() == purpose {
            single_use::use_one(&tx, waiting.id, now).await?;
        }
    }
    tx.commit().await?;
    Ok(CancelEmailChangeResponse {})
}
