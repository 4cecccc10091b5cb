use api::organisation::v1::{RemoveFromGroupsRequest, RemoveFromGroupsResponse};
use kernel::{AuditAction, Fields, parse_id};

use super::{begin, members};
use crate::{Organisations, error::Error, foundation::call::Call};

/// Removes a user whom a directory has deleted from all its groups. Needs the scope `groups.provision`.
pub(crate) async fn remove_member(
    service: &Organisations,
    call: &Call,
    request: RemoveFromGroupsRequest,
) -> Result<RemoveFromGroupsResponse, Error> {
    let RemoveFromGroupsRequest { directory_id, user_id } = request;
    let mut fields = Fields::default();
    let directory = fields.read("directory_id", parse_id(&directory_id));
    let user = fields.read("user_id", parse_id(&user_id));
    let (Some(directory), Some(user)) = (directory, user) else {
        return Err(Error::Invalid(fields));
    };

    let mut change = begin(service, call, directory).await?;
    change.act_as(directory, AuditAction::GroupsUpdate);
    members::remove_everywhere(&change, directory, user, None).await?;
    change.commit(RemoveFromGroupsResponse {}).await
}
