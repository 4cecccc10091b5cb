use api::identity::v1::{FindDirectoryRequest, FindDirectoryResponse, SocialProviderChoice};
use kernel::{EmailAddress, Uuid};
use sea_orm::{ConnectionTrait as _, Statement};

use crate::{Identity, entity::directory, error::Error};

/// Selects the active social providers, and a row of nulls if any domain has a directory. Each sign-in page asks both.
const OFFERS: &str = "SELECT id, display_name, preset FROM social_providers WHERE NOT is_draft \
    UNION ALL SELECT NULL, NULL, NULL WHERE EXISTS (SELECT 1 FROM directory_domains) ORDER BY 1";

/// Finds the directory for the domain of an address, and the social providers unless that is the platform's.
///
/// Anybody may ask, so the answer does not depend on accounts.
pub(crate) async fn find(
    identity: &Identity,
    request: FindDirectoryRequest,
) -> Result<FindDirectoryResponse, Error> {
    let FindDirectoryRequest { email } = request;
    let database = identity.database.read();
    let mut found = FindDirectoryResponse::default();
    if let Ok(email) = EmailAddress::parse(&email)
        && let Some(row) = directory::of_address(database, &email).await?
    {
        found.display_name = row.display_name;
        found.has_directories = true;
        found.root_id = api::optional_id(row.root_id);
        if row.root_id.is_none() {
            return Ok(found);
        }
    }
    let offers = Statement::from_string(database.get_database_backend(), OFFERS);
    for row in database.query_all_raw(offers).await? {
        match row.try_get_by_index::<Option<Uuid>>(0)? {
            Some(id) => found.social_providers.push(SocialProviderChoice {
                id: id.to_string(),
                display_name: row.try_get_by_index(1)?,
                preset: row.try_get_by_index(2)?,
            }),
            None => found.has_directories = true,
        }
    }
    Ok(found)
}
