use api::organisation::v1::{GetRoleRequest, GetRoleResponse};
use kernel::{Fields, parse_id};

use crate::{Organisations, error::Error, foundation::call::Call, members::roles};

/// Returns one role.
///
/// Needs `organisations.read` at its root or its application's organisation, or below it. Everybody can read
/// built-in roles.
pub(crate) async fn get(
    service: &Organisations,
    call: &Call,
    request: GetRoleRequest,
) -> Result<GetRoleResponse, Error> {
    let GetRoleRequest { id } = request;
    let id = Fields::only("id", parse_id(&id))?;
    let (database, now) = (service.database.read(), service.clock.now());
    let found = roles::find_visible_to(database, id, call, now).await?;
    let found = found.ok_or(Error::RoleNotFound)?;
    Ok(GetRoleResponse { role: Some(found.into_proto()) })
}
