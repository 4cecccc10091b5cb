use api::identity::v1::ListDirectoriesResponse;
use sea_orm::{EntityTrait, QueryOrder};
use service::Caller;

use super::describe;
use crate::{
    Identity,
    entity::{directory, directory_domain},
    error::Error,
    permissions::require_owner,
};

/// Returns all directories to the platform owner. They are few, so the list has no pages.
pub(crate) async fn list(
    identity: &Identity,
    caller: &Caller,
) -> Result<ListDirectoriesResponse, Error> {
    require_owner(identity, caller).await?;
    let database = identity.database.read();
    let domains = directory_domain::Entity::find()
        .order_by_asc(directory_domain::Column::Domain)
        .all(database)
        .await?;
    let describe = |row: directory::Model| {
        let own = domains
            .iter()
            .filter(|it| it.directory_id == row.id)
            .map(|it| it.domain.clone())
            .collect();
        describe(identity, row, own)
    };
    Ok(ListDirectoriesResponse {
        directories: directory::all(database).await?.into_iter().map(describe).collect(),
    })
}
