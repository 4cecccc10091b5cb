use api::organisation::v1::{ListPermissionsRequest, ListPermissionsResponse, Permission};

use crate::{Organisations, error::Error, foundation::call::Call};

/// Lists the whole catalogue of permissions. Everybody can read it.
pub(crate) async fn list_permissions(
    _: &Organisations,
    _: &Call,
    request: ListPermissionsRequest,
) -> Result<ListPermissionsResponse, Error> {
    let ListPermissionsRequest {} = request;
    let permissions = kernel::Permission::CATALOGUE.iter().map(|(_, key, description)| {
        Permission { key: (*key).to_owned(), description: (*description).to_owned() }
    });
    Ok(ListPermissionsResponse { permissions: permissions.collect() })
}
