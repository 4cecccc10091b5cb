use api::organisation::v1::{GetJoinLinkRequest, GetJoinLinkResponse};
use kernel::{Fields, parse_id};

use super::{find_visible_to, view::build_protos};
use crate::{Organisations, error::Error, foundation::call::Call};

/// Returns a link. Needs `invitations.read` at its organisation, unless it is the caller's own.
pub(crate) async fn get(
    service: &Organisations,
    call: &Call,
    request: GetJoinLinkRequest,
) -> Result<GetJoinLinkResponse, Error> {
    let GetJoinLinkRequest { id } = request;
    let id = Fields::only("id", parse_id(&id))?;
    let database = service.database.read();
    let (link, rights) = find_visible_to(service, database, id, call).await?;
    let join_link = build_protos(service, database, vec![link], call, &rights).await?.pop();
    Ok(GetJoinLinkResponse { join_link })
}
