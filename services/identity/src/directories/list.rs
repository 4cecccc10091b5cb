use api::identity::v1::{ListDirectoriesRequest, ListDirectoriesResponse};
use db::PageRequest;
use kernel::Fields;
use sea_orm::{EntityTrait, QueryOrder};
use service::Caller;

use super::{MAX_DIRECTORIES, describe};
use crate::{
    Identity,
    entity::{
        directory::{self, Column},
        directory_domain,
    },
    error::Error,
    permissions::require_operator,
};

/// Lists the directories for the platform owner. Without a page size, one page holds them all, as it was released.
pub(crate) async fn list(
    identity: &Identity,
    caller: &Caller,
    request: ListDirectoriesRequest,
) -> Result<ListDirectoriesResponse, Error> {
    let ListDirectoriesRequest { page_size, page_token } = request;
    let page_size = if page_size == 0 { MAX_DIRECTORIES as i32 } else { page_size };
    let mut fields = Fields::default();
    let page = PageRequest::parse(&mut fields, page_size, &page_token);
    let page = page.ok_or(Error::Invalid(fields))?;
    require_operator(identity, caller).await?;
    let database = identity.database.read();
    let rows = page.apply(directory::Entity::find(), None::<Column>, Column::Id);
    let page = page.cut(rows.all(database).await?, |row| row.id);
    let domains = directory_domain::Entity::find()
        .order_by_asc(directory_domain::Column::Domain)
        .all(database)
        .await?;
    let describe = |row: directory::Model| {
        let own = domains
            .iter()
            .filter(|it| it.directory_id == row.id)
            .map(|it| it.domain.clone())
            .chain(row.draft_domains.split_whitespace().map(str::to_owned))
            .collect();
        describe(identity, row, own)
    };
    Ok(ListDirectoriesResponse {
        directories: page.rows.into_iter().map(describe).collect(),
        next_page_token: page.next_page_token,
    })
}
