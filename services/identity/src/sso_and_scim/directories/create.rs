use api::identity::v1::{
    CreateDirectoryDraftRequest, CreateDirectoryDraftResponse, CreateDirectoryRequest,
    CreateDirectoryResponse, Directory, DirectoryProtocol,
};
use db::{
    Transaction,
    migration::{Feature, is_blocked},
};
use kernel::{Fields, Malformed, Mask, Uuid, parse_id, parse_key};
use sea_orm::{
    ColumnTrait, EntityTrait, IntoActiveModel, PaginatorTrait, QueryFilter, QuerySelect,
    sea_query::{LockType, OnConflict},
};
use service::Caller;

use super::{
    MAX_DIRECTORIES, index, publish_change,
    saml_provider::metadata::Metadata,
    settings::{Settings, parse_own_issuer, reject_staff_fields},
    show,
};
use crate::{
    Identity,
    entity::{directory, resource_key, user},
    error::Error,
    foundation::{
        directory_managers::{Manager, may_manage_sso},
        idempotency::request_key,
    },
};

/// Directories and drafts that one root manages itself.
const MAX_DIRECTORIES_OF_ROOT: u64 = 5;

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
    let manager = Manager::or_provisioning(identity, caller, None).await?;
    let wanted = directory.unwrap_or_default();
    if !wanted.root_id.is_empty() {
        fields.reject("directory.root_id", "only a draft can have it");
    }
    let settings = parse(identity, manager, None, &wanted, fields).await?;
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
    let directory = Some(show(identity, &tx, settings.row).await?);
    Ok(key.commit(tx, CreateDirectoryResponse { directory }).await?)
}

/// Creates a draft, for the platform or for a root. Needs a manager.
pub(crate) async fn create_draft(
    identity: &Identity,
    caller: &Caller,
    request: CreateDirectoryDraftRequest,
) -> Result<CreateDirectoryDraftResponse, Error> {
    let mut fields = Fields::default();
    let key = request_key(identity, caller, &request, &request.request_id, &mut fields);
    let CreateDirectoryDraftRequest { directory, request_id: _ } = request;
    let wanted = directory.unwrap_or_default();
    let root = fields.read_optional("directory.root_id", &wanted.root_id, parse_id).flatten();
    let manager = Manager::of(identity, caller, root).await?;
    if let (Manager::Staff, Some(root)) = (manager, root)
        && !may_manage_sso(identity, caller, root).await?
    {
        fields.reject("directory.root_id", Malformed("a root with allows_own_sso"));
    }
    let mut settings = parse(identity, manager, root, &wanted, fields).await?;
    settings.row.draft_domains = settings.domains.join(" ");

    let tx = identity.database.begin().await?;
    if let Some(first) = key.claim(&tx, identity.clock.now()).await? {
        return Ok(first);
    }
    insert(&tx, &settings, None).await?;
    let directory = Some(show(identity, &tx, settings.row).await?);
    Ok(key.commit(tx, CreateDirectoryDraftResponse { directory }).await?)
}

async fn parse(
    identity: &Identity,
    manager: Manager,
    root_id: Option<Uuid>,
    wanted: &Directory,
    mut fields: Fields,
) -> Result<Settings, Error> {
    let mut row = directory::Model {
        id: identity.clock.new_id(),
        version: 1,
        root_id,
        refuses_address_subjects: true,
        is_saml: wanted.is_saml(),
        created_at: identity.clock.now(),
        ..Default::default()
    };
    manager.take_step(identity, &row).await?;
    let mut names = Directory::CHANGEABLE.to_vec();
    let issuer = match (wanted.is_saml(), wanted.issuer.trim()) {
        // A root proves its domains first, and its provider needs the draft's redirect URL.
        (false, "") if root_id.is_some() => {
            names.retain(|name| !["client_id", "client_secret"].contains(name));
            Ok(String::new())
        }
        (false, issuer) => parse_own_issuer(identity, &row, issuer),
        (true, "") => Ok(String::new()),
        (true, _) => Err(Malformed("no value, because SAML metadata names the issuer")),
    };
    if DirectoryProtocol::try_from(wanted.protocol).is_err() {
        fields.reject("directory.protocol", Malformed("openid_connect or saml"));
    }
    row.set_issuer(fields.read("directory.issuer", issuer).unwrap_or_default());
    let mut settings = Settings { row, domains: Vec::new() };
    let mask = Mask::of(&names);
    settings.apply(identity, wanted, &mask, &mut fields)?;
    if manager == Manager::Customer {
        reject_staff_fields(&directory::Model::default(), &settings.row, &mut fields);
    }
    if !fields.violations().is_empty() {
        return Err(Error::Invalid(fields));
    }
    if let Some(metadata) = Metadata::of_request(identity, &settings.row, wanted, &mask).await? {
        metadata.apply_to(&mut settings.row, identity.clock.now());
    }
    Ok(settings)
}

async fn insert(tx: &Transaction, settings: &Settings, key: Option<&str>) -> Result<(), Error> {
    if settings.row.is_saml && is_blocked(tx, Feature::Saml).await?
        || settings.row.root_id.is_some() && is_blocked(tx, Feature::CustomerSso).await?
    {
        return Err(Error::UpgradeInProgress);
    }
    // There is one first owner, so this lock lets one call count at a time.
    let owner = user::Entity::find().filter(user::Column::IsPlatformOwner.eq(true));
    owner.lock(LockType::Update).one(&**tx).await?;
    resource_key::claim(tx, resource_key::DIRECTORY, key, settings.row.id).await?;
    if directory::Entity::find().count(&**tx).await? >= MAX_DIRECTORIES {
        return Err(Error::TooManyDirectories);
    }
    if let Some(root) = settings.row.root_id
        && directory::of_root(root).count(&**tx).await? >= MAX_DIRECTORIES_OF_ROOT
    {
        return Err(Error::TooManyDirectories);
    }
    let taken = OnConflict::column(directory::Column::UniqueIssuer).do_nothing().to_owned();
    let insert =
        directory::Entity::insert(settings.row.clone().into_active_model()).on_conflict(taken);
    if insert.exec_without_returning(&**tx).await? == 0 {
        let has_issuer = directory::Column::UniqueIssuer.eq(settings.row.issuer());
        let existing = directory::Entity::find().filter(has_issuer).one(&**tx).await?;
        return Err(Error::DirectoryExists(existing.map(|it| it.id)));
    }
    index::store(tx, &settings.row, &settings.domains).await?;
    settings.save_domains(tx).await
}
