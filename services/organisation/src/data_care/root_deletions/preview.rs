use api::organisation::v1::{
    OrphanedAccount, PreviewRootDeletionRequest, PreviewRootDeletionResponse, ProvisioningDirectory,
};
use db::PageRequest;
use kernel::{Fields, parse_id};
use sea_orm::{
    QueryOrder as _, QuerySelect as _, QueryTrait as _, entity::prelude::*, sea_query::UnionType,
};

use super::{find_archived_root, orphans};
use crate::{
    Organisations,
    entity::{
        ancestor::{self, is_within},
        application, directory, group_mapping, invitation, membership, person,
    },
    error::Error,
    foundation::{
        call::Call,
        resource_keys::{protection, require_operator},
    },
};

/// Directories that the preview of a root's deletion names.
const MAX_PREVIEWED_DIRECTORIES: u64 = 100;

/// Returns what the deletion of an archived root would remove and leave. Only the platform owner may do this.
pub(crate) async fn preview(
    service: &Organisations,
    call: &Call,
    request: PreviewRootDeletionRequest,
) -> Result<PreviewRootDeletionResponse, Error> {
    let PreviewRootDeletionRequest { organisation_id, page_size, page_token } = request;
    let mut fields = Fields::default();
    let id = fields.read("organisation_id", parse_id(&organisation_id));
    let page = PageRequest::parse(&mut fields, page_size, &page_token);
    let (Some(id), Some(page)) = (id, page) else { return Err(Error::Invalid(fields)) };

    let database = service.database.read();
    require_operator(database, call, service.clock.now()).await?;
    let root = find_archived_root(database, id).await?;
    let accounts = orphans::find_members(service, id).await?;
    let invitee_count = orphans::count_invitees(service, id).await?;
    let people = page.apply(accounts.clone(), None::<person::Column>, person::Column::UserId);
    let people = page.cut(people.all(database).await?, |it| it.user_id);
    let account = |it: person::Model| OrphanedAccount {
        user_id: it.user_id.to_string(),
        email: it.email,
        display_name: it.display_name,
    };
    let organisations = ancestor::Entity::find().filter(ancestor::Column::AncestorId.eq(id));
    let invitations =
        invitation::Entity::find().filter(is_within(invitation::Column::OrganisationId, id));
    let applications =
        application::Entity::find().filter(is_within(application::Column::OrganisationId, id));
    let number = |count: u64| i32::try_from(count).unwrap_or(i32::MAX);
    Ok(PreviewRootDeletionResponse {
        display_name: root.display_name,
        etag: db::etag(root.version),
        organisation_count: number(organisations.count(database).await?),
        membership_count: number(orphans::members(id).count(database).await?),
        invitation_count: number(invitations.count(database).await?),
        application_count: number(applications.count(database).await?),
        directories: find_directories(database, id).await?,
        accounts: people.rows.into_iter().map(account).collect(),
        account_count: number(accounts.count(database).await?),
        invitee_count: number(invitee_count),
        next_page_token: people.next_page_token,
        protected: protection::in_subtree(id).one(database).await?.is_some(),
    })
}

async fn find_directories(
    connection: &db::Connection,
    root: Uuid,
) -> Result<Vec<ProvisioningDirectory>, DbErr> {
    let members = orphans::members(root).select_only().column(membership::Column::SubjectId);
    let mut ids = person::Entity::find()
        .filter(person::Column::UserId.in_subquery(members.into_query()))
        .select_only()
        .column(person::Column::ProvisionedBy)
        .into_query();
    let mapped =
        group_mapping::below(root).select_only().column(group_mapping::Column::DirectoryId);
    ids.union(UnionType::Distinct, mapped.into_query());
    let rows = directory::Entity::find()
        .filter(directory::Column::Id.in_subquery(ids))
        // The root's own directories go with it.
        .filter(directory::Column::RootId.is_null())
        .order_by_asc(directory::Column::Id)
        .limit(MAX_PREVIEWED_DIRECTORIES);
    let name = |it: directory::Model| ProvisioningDirectory {
        id: it.id.to_string(),
        display_name: it.display_name,
    };
    Ok(rows.all(connection).await?.into_iter().map(name).collect())
}
