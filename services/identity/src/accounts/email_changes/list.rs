use api::identity::v1::{ListEmailChangesRequest, ListEmailChangesResponse};
use service::Caller;

use crate::{Identity, entity::ticket, error::Error, foundation::permissions::own_or_supported};

/// Returns the changes of an account's addresses that wait. Those of others need `users.support` or `users.manage`.
pub(crate) async fn list(
    identity: &Identity,
    caller: &Caller,
    request: ListEmailChangesRequest,
) -> Result<ListEmailChangesResponse, Error> {
    let ListEmailChangesRequest { user_id } = request;
    let user = own_or_supported(identity, caller, &user_id).await?;
    let now = identity.clock.now();
    let waiting = ticket::email_changes(identity.database.read(), user, now).await?;
    Ok(ListEmailChangesResponse {
        challenges: waiting.into_iter().map(|it| it.into_proto(now)).collect(),
    })
}
