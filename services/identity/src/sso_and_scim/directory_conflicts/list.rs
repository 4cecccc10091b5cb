use api::identity::v1::{
    DirectoryConflict, ListDirectoryConflictsRequest, ListDirectoryConflictsResponse,
};
use db::PageRequest;
use kernel::{Fields, parse_id};
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _};
use service::Caller;

use super::question::Question;
use crate::{
    Identity,
    entity::{
        directory,
        directory_conflict::{Column, Entity},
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
    let row = directory::by_id(directory).one(database).await?.ok_or(Error::DirectoryNotFound)?;
    let domains = row.domains(database).await?;
    let open = id.map_or_else(Entity::find, Entity::find_by_id);
    let open =
        open.filter(Column::DirectoryId.eq(directory)).filter(Column::IsSamePerson.is_null());
    let rows = page.apply(open, None::<Column>, Column::Id).all(database).await?;
    let page = page.cut(rows, |row| row.id);
    let mut conflicts = Vec::new();
    for row in page.rows {
        conflicts.extend(Question::read(database, &domains, row).await?.map(describe));
    }
    Ok(ListDirectoryConflictsResponse { conflicts, next_page_token: page.next_page_token })
}

fn describe(question: Question) -> DirectoryConflict {
    let can_be_same = question.can_be_same();
    let can_be_different = question.can_be_different();
    let Question { conflict, wanted, own, new_address, .. } = question;
    DirectoryConflict {
        id: conflict.id.to_string(),
        kind: conflict.kind().into(),
        is_sso: conflict.is_sso,
        can_be_same,
        can_be_different,
        is_inactive: !conflict.is_claimant_active,
        is_predecessor: conflict.is_predecessor(),
        attempted_at: Some(api::timestamp(conflict.attempted_at)),
        display_name: conflict.claimant_name,
        email: conflict.claimant_email,
        external_id: conflict.claimant_id,
        account: Some(wanted.account.into()),
        own_account: own.filter(|own| !own.is_stand_in()).map(|own| own.account.into()),
        recorded_email: new_address.map(String::from).unwrap_or_default(),
    }
}
