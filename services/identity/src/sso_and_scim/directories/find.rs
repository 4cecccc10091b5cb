use api::identity::v1::{FindDirectoryRequest, FindDirectoryResponse};
use kernel::EmailAddress;
use sea_orm::EntityTrait;

use crate::{
    Identity,
    entity::{directory, directory_domain},
    error::Error,
};

/// Finds the directory for the domain of an address. Anybody may ask, so the answer does not depend on accounts.
pub(crate) async fn find(
    identity: &Identity,
    request: FindDirectoryRequest,
) -> Result<FindDirectoryResponse, Error> {
    let FindDirectoryRequest { email } = request;
    let database = identity.database.read();
    if let Ok(email) = EmailAddress::parse(&email)
        && let Some(found) = directory::of_address(database, &email).await?
    {
        return Ok(FindDirectoryResponse {
            display_name: found.display_name,
            has_directories: true,
        });
    }
    let has_directories = directory_domain::Entity::find().one(database).await?.is_some();
    Ok(FindDirectoryResponse { display_name: String::new(), has_directories })
}
