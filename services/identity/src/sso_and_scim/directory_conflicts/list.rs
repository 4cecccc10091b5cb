use api::identity::v1::{
    ConflictDecision, DirectoryConflict, DirectoryConflictKind as Kind,
    ListDirectoryConflictsRequest, ListDirectoryConflictsResponse,
};
use db::PageRequest;
use kernel::{Fields, parse_id};
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _};
use service::Caller;

use super::decisions;
use crate::{
    Identity,
    entity::{
        directory,
        directory_conflict::{Column, Entity},
        scim_user, user,
    },
    error::Error,
    foundation::permissions::require_owner,
};

/// Lists the open conflicts of a directory, the oldest first. Only the platform owner may do this.
pub(crate) async fn list(
    identity: &Identity,
    caller: &Caller,
    request: ListDirectoryConflictsRequest,
) -> Result<ListDirectoryConflictsResponse, Error> {
    let ListDirectoryConflictsRequest { directory_id, page_size, page_token, id } = request;
    let mut fields = Fields::default();
    let directory = fields.read("directory_id", parse_id(&directory_id));
    let id = fields.read_optional("id", &id, parse_id);
    let page = PageRequest::parse(&mut fields, page_size, &page_token);
    let (Some(directory), Some(id), Some(page)) = (directory, id, page) else {
        return Err(Error::Invalid(fields));
    };
    require_owner(identity, caller).await?;

    let database = identity.database.read();
    directory::by_id(directory).one(database).await?.ok_or(Error::DirectoryNotFound)?;
    let open = id.map_or_else(Entity::find, Entity::find_by_id);
    let open =
        open.filter(Column::DirectoryId.eq(directory)).filter(Column::IsSamePerson.is_null());
    let rows = page.apply(open, None::<Column>, Column::Id).all(database).await?;
    let page = page.cut(rows, |row| row.id);
    let ids = page.rows.iter().flat_map(|it| [Some(it.account_id), it.own_account_id]).flatten();
    let users = user::Entity::find().filter(user::Column::Id.is_in(ids)).all(database).await?;
    let user_of = |id| users.iter().find(|it| it.id == id);
    let mut conflicts = Vec::new();
    for row in page.rows {
        let Some(account) = user_of(row.account_id) else { continue };
        if !row.is_open(database, account).await? {
            continue;
        }
        let recorded = match row.kind() {
            Kind::FormerAddress | Kind::Renamed => {
                scim_user::new_address(database, account).await?
            }
            _ => None,
        };
        let offered = decisions::offered(database, &row, account).await?;
        conflicts.push(DirectoryConflict {
            id: row.id.to_string(),
            kind: row.kind,
            is_sso: row.is_sso,
            can_be_same: offered.contains(&ConflictDecision::SamePerson),
            can_be_different: offered.contains(&ConflictDecision::DifferentPerson),
            can_be_separate_identifiers: offered.contains(&ConflictDecision::SeparateIdentifiers),
            can_be_new_identifiers: offered.contains(&ConflictDecision::NewIdentifiers),
            is_inactive: !row.is_claimant_active,
            is_predecessor: row.is_predecessor(account),
            attempted_at: Some(api::timestamp(row.attempted_at)),
            display_name: row.claimant_name,
            email: row.claimant_email,
            external_id: row.claimant_id,
            account: Some(account.clone().into()),
            own_account: row.own_account_id.and_then(user_of).cloned().map(Into::into),
            recorded_email: recorded.map(String::from).unwrap_or_default(),
        });
    }
    Ok(ListDirectoryConflictsResponse { conflicts, next_page_token: page.next_page_token })
}
