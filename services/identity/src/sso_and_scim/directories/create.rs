use api::identity::v1::{
    CreateDirectoryDraftRequest, CreateDirectoryDraftResponse, CreateDirectoryRequest,
    CreateDirectoryResponse, Directory, DirectoryProtocol,
};
use db::{
    Transaction,
    migration::{Feature, is_blocked},
};
use kernel::{Fields, Malformed, Mask, parse_key};
use sea_orm::{
    ColumnTrait, EntityTrait, IntoActiveModel, PaginatorTrait, QueryFilter, QuerySelect,
    sea_query::{LockType, OnConflict},
};
use service::Caller;

use super::{
    MAX_DIRECTORIES, describe, index, publish_change,
    saml_provider::metadata::Metadata,
    settings::{Settings, parse_issuer},
};
use crate::{
    Identity,
    entity::{directory, resource_key, user},
    error::Error,
    foundation::{
        idempotency::request_key,
        permissions::{require_operator, require_owner},
    },
};

/// Creates a directory. Only the operator may do this, because it can take the invitations at its domains.
///
/// Only a SAML provider's metadata is read: the provider may learn of Usher only afterwards. Event: `identity.directory.changed.v1`.
pub(crate) async fn create(
    identity: &Identity,
    caller: &Caller,
    request: CreateDirectoryRequest,
) -> Result<CreateDirectoryResponse, Error> {
    let mut fields = Fields::default();
    let key = request_key(identity, caller, &request, &request.request_id, &mut fields);
    let CreateDirectoryRequest { directory, request_id: _, resource_key } = request;
    let resource_key = fields.read_optional("resource_key", &resource_key, parse_key).flatten();
    require_operator(identity, caller).await?;
    let settings = parse(identity, &directory.unwrap_or_default(), fields).await?;
    if settings.row.lacks_metadata() {
        let expected = Malformed("a URL or saml_metadata, except in a draft");
        return Err(Fields::rejected("directory.saml_metadata_url", expected).into());
    }

    let tx = identity.database.begin().await?;
    if let Some(first) = key.claim(&tx, identity.clock.now()).await? {
        return Ok(first);
    }
    insert(&tx, &settings, resource_key.as_deref()).await?;
    publish_change(identity, &tx, caller, &settings.row, &settings.domains, Vec::new()).await?;
    let directory = Some(describe(identity, settings.row, settings.domains));
    Ok(key.commit(tx, CreateDirectoryResponse { directory }).await?)
}

/// Creates a draft. Only the platform owner may do this.
pub(crate) async fn create_draft(
    identity: &Identity,
    caller: &Caller,
    request: CreateDirectoryDraftRequest,
) -> Result<CreateDirectoryDraftResponse, Error> {
    let mut fields = Fields::default();
    let key = request_key(identity, caller, &request, &request.request_id, &mut fields);
    let CreateDirectoryDraftRequest { directory, request_id: _ } = request;
    require_owner(identity, caller).await?;
    let mut settings = parse(identity, &directory.unwrap_or_default(), fields).await?;
    settings.row.draft_domains = settings.domains.join(" ");

    let tx = identity.database.begin().await?;
    if let Some(first) = key.claim(&tx, identity.clock.now()).await? {
        return Ok(first);
    }
    insert(&tx, &settings, None).await?;
    let directory = Some(describe(identity, settings.row, settings.domains));
    Ok(key.commit(tx, CreateDirectoryDraftResponse { directory }).await?)
}

async fn parse(
    identity: &Identity,
    wanted: &Directory,
    mut fields: Fields,
) -> Result<Settings, Error> {
    let id = identity.clock.new_id();
    let issuer = match (wanted.is_saml(), wanted.issuer.trim()) {
        (false, issuer) => parse_issuer(identity, issuer),
        (true, "") => Ok(id.to_string()),
        (true, _) => Err(Malformed("no value, because SAML metadata names the issuer")),
    };
    if DirectoryProtocol::try_from(wanted.protocol).is_err() {
        fields.reject("directory.protocol", Malformed("openid_connect or saml"));
    }
    let row = directory::Model {
        id,
        version: 1,
        refuses_address_subjects: true,
        is_saml: wanted.is_saml(),
        issuer: fields.read("directory.issuer", issuer).unwrap_or_default(),
        created_at: identity.clock.now(),
        ..Default::default()
    };
    let mut settings = Settings { row, domains: Vec::new() };
    let mask = Mask::of(&Directory::CHANGEABLE);
    settings.apply(identity, wanted, &mask, &mut fields)?;
    if !fields.violations().is_empty() {
        return Err(Error::Invalid(fields));
    }
    if let Some(metadata) = Metadata::of_request(identity, &settings.row, wanted, &mask).await? {
        metadata.apply_to(&mut settings.row, identity.clock.now());
    }
    Ok(settings)
}

async fn insert(tx: &Transaction, settings: &Settings, key: Option<&str>) -> Result<(), Error> {
    if settings.row.is_saml && is_blocked(tx, Feature::Saml).await? {
        return Err(Error::UpgradeInProgress);
    }
    // There is one owner, so this lock lets one call count at a time.
    let owner = user::Entity::find().filter(user::Column::IsPlatformOwner.eq(true));
    owner.lock(LockType::Update).one(&**tx).await?;
    resource_key::claim(tx, resource_key::DIRECTORY, key, settings.row.id).await?;
    if directory::Entity::find().count(&**tx).await? >= MAX_DIRECTORIES {
        return Err(Error::TooManyDirectories);
    }
    let taken = OnConflict::column(directory::Column::Issuer).do_nothing().to_owned();
    let insert =
        directory::Entity::insert(settings.row.clone().into_active_model()).on_conflict(taken);
    if insert.exec_without_returning(&**tx).await? == 0 {
        let has_issuer = directory::Column::Issuer.eq(&settings.row.issuer);
        let existing = directory::Entity::find().filter(has_issuer).one(&**tx).await?;
        return Err(Error::DirectoryExists(existing.map(|it| it.id)));
    }
    index::store(tx, &settings.row, &settings.domains).await?;
    settings.save_domains(tx).await
}
