use api::identity::v1::{CreateDirectoryRequest, CreateDirectoryResponse};
use kernel::{Fields, Mask, parse_key};
use sea_orm::{
    ColumnTrait, EntityTrait, IntoActiveModel, PaginatorTrait, QueryFilter, QuerySelect,
    sea_query::{LockType, OnConflict},
};
use service::Caller;

use super::{
    MAX_DIRECTORIES, describe, publish_change,
    settings::{CHANGEABLE, Settings, parse_issuer},
};
use crate::{
    Identity,
    entity::{directory, resource_key, user},
    error::Error,
    idempotency::request_key,
    permissions::require_operator,
};

/// Creates a directory. Only the operator may do this, because it can sign in to every account at its domains.
///
/// The directory is not called: it may learn of Usher only afterwards. Event: `identity.directory.changed.v1`.
pub(crate) async fn create(
    identity: &Identity,
    caller: &Caller,
    request: CreateDirectoryRequest,
) -> Result<CreateDirectoryResponse, Error> {
    let mut fields = Fields::default();
    let key = request_key(identity, caller, &request, &request.request_id, &mut fields);
    let CreateDirectoryRequest { directory, request_id: _, resource_key, as_draft } = request;
    let resource_key = fields.read_optional("resource_key", &resource_key, parse_key).flatten();
    let wanted = directory.unwrap_or_default();
    require_operator(identity, caller).await?;
    let row = directory::Model {
        id: identity.clock.new_id(),
        version: if as_draft { -1 } else { 1 },
        issuer: fields
            .read("directory.issuer", parse_issuer(identity, wanted.issuer.trim()))
            .unwrap_or_default(),
        created_at: identity.clock.now(),
        ..Default::default()
    };
    let mut settings = Settings { row, domains: Vec::new() };
    settings.apply(identity, &wanted, &Mask::of(&CHANGEABLE), &mut fields)?;
    if !fields.violations().is_empty() {
        return Err(Error::Invalid(fields));
    }
    if as_draft {
        settings.row.draft_domains = settings.domains.join(" ");
    }

    let tx = identity.database.begin().await?;
    if let Some(first) = key.claim(&tx, identity.clock.now()).await? {
        return Ok(first);
    }
    // There is one owner, so this lock lets one call count at a time.
    let owner = user::Entity::find().filter(user::Column::IsPlatformOwner.eq(true));
    owner.lock(LockType::Update).one(&*tx).await?;
    let id = settings.row.id;
    resource_key::claim(&tx, resource_key::DIRECTORY, resource_key.as_deref(), id).await?;
    if directory::Entity::find().count(&*tx).await? >= MAX_DIRECTORIES {
        return Err(Error::TooManyDirectories);
    }
    let taken = OnConflict::column(directory::Column::Issuer).do_nothing().to_owned();
    let insert =
        directory::Entity::insert(settings.row.clone().into_active_model()).on_conflict(taken);
    if insert.exec_without_returning(&*tx).await? == 0 {
        let has_issuer = directory::Column::Issuer.eq(&settings.row.issuer);
        let existing = directory::Entity::find().filter(has_issuer).one(&*tx).await?;
        return Err(Error::DirectoryExists(existing.map(|it| it.id)));
    }
    settings.save_domains(&tx).await?;
    publish_change(identity, &tx, caller, &settings.row, &settings.domains, Vec::new()).await?;
    let directory = Some(describe(identity, settings.row, settings.domains));
    Ok(key.commit(tx, CreateDirectoryResponse { directory }).await?)
}
