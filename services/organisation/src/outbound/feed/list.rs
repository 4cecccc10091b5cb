use api::organisation::v1::{ListChangesRequest, ListChangesResponse};
use kernel::{Fields, Malformed};

use super::follower::Follower;
use crate::{Organisations, error::Error, foundation::call::Call};

/// Changes in one page of the change feed.
const MAX_CHANGES: u64 = 1_000;

/// Lists the changes at an organisation and below it that follow a cursor, the oldest first.
///
/// Needs `organisations.read` there. Memberships and access also need `members.read`, and invitations
/// `invitations.read`.
pub(crate) async fn list(
    service: &Organisations,
    call: &Call,
    request: ListChangesRequest,
) -> Result<ListChangesResponse, Error> {
    let ListChangesRequest { organisation_id, after, page_size, kinds } = request;
    let mut fields = Fields::default();
    let follower =
        Follower::parse(&mut fields, &service.cursor_key, &organisation_id, &after, &kinds);
    let size = u64::try_from(page_size).ok().filter(|size| *size <= MAX_CHANGES);
    let size =
        fields.read("page_size", size.ok_or(Malformed("1 to 1000, or 0 for the default of 100")));
    let (Some(mut follower), Some(size)) = (follower, size) else {
        return Err(Error::Invalid(fields));
    };
    follower.next(service, call, if size == 0 { 100 } else { size }).await
}
