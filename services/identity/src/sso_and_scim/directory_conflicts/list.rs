use api::identity::v1::{
    DirectoryConflict, ListDirectoryConflictsRequest, ListDirectoryConflictsResponse, User,
};
use db::PageRequest;
use kernel::{Fields, parse_id};
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _};
use service::Caller;

use super::question::Question;
use crate::{
    Identity,
    entity::directory_conflict::{Column, Entity},
    error::Error,
    foundation::{directory_managers::find_managed, standings::Standings},
};

/// Lists the open conflicts of a directory, the oldest first. Needs a manager.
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
    let (row, manager) = find_managed(identity, caller, directory).await?;

    let database = identity.database.read();
    let domains = row.domains(database).await?;
    let open = id.map_or_else(Entity::find, Entity::find_by_id);
    let open =
        open.filter(Column::DirectoryId.eq(directory)).filter(Column::IsSamePerson.is_null());
    let rows = page.apply(open, None::<Column>, Column::Id).all(database).await?;
    let page = page.cut(rows, |row| row.id);
    let accounts = Vec::from_iter(page.rows.iter().map(|row| row.account_id));
    let limits = Standings::limiting(identity, manager, &row, &accounts).await?;
    let mut conflicts = Vec::new();
    for row in page.rows {
        let Some(question) = Question::read(database, &domains, row).await? else { continue };
        let account = &question.wanted.account;
        let is_own = limits.as_ref().is_none_or(|limits| limits.is_own(directory, account));
        // The claimant's account may have been released since, and is then none of the root's business.
        let is_released =
            question.own.as_ref().is_some_and(|own| !own.account.is_bound_to(directory));
        let mut conflict =
            if is_own { describe(question) } else { describe_for_staff_only(question) };
        conflict.own_account.take_if(|_| limits.is_some() && is_released);
        conflicts.push(conflict);
    }
    Ok(ListDirectoryConflictsResponse { conflicts, next_page_token: page.next_page_token })
}

/// Tells a root only that an address at its domain is in use, as its mail would.
fn describe_for_staff_only(question: Question) -> DirectoryConflict {
    let account = User { email: question.conflict.account_email.clone(), ..Default::default() };
    DirectoryConflict {
        needs_staff: true,
        can_be_same: false,
        can_be_different: false,
        account: Some(account),
        own_account: None,
        ..describe(question)
    }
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
        needs_staff: false,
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
