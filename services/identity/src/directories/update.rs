use api::identity::v1::{UpdateDirectoryRequest, UpdateDirectoryResponse};
use kernel::{Fields, Mask, parse_id};
use sea_orm::{ActiveModelTrait, IntoActiveModel};
use service::Caller;

use super::{
    describe, publish_change,
    settings::{CHANGEABLE, Settings},
};
use crate::{
    Identity,
    entity::{directory, directory_domain},
    error::Error,
    permissions::require_operator,
};

/// Changes the fields of a directory that the mask names. Only the operator may do this.
///
/// The issuer stays, because the subjects of the linked accounts belong to it. Event: `identity.directory.changed.v1`.
pub(crate) async fn update(
    identity: &Identity,
    caller: &Caller,
    request: UpdateDirectoryRequest,
) -> Result<UpdateDirectoryResponse, Error> {
    let UpdateDirectoryRequest { directory, update_mask, validate_only } = request;
    let wanted = directory.unwrap_or_default();
    let mut fields = Fields::default();
    let id = fields.read("directory.id", parse_id(&wanted.id));
    let mask = Mask::read(&mut fields, update_mask.unwrap_or_default().paths, &CHANGEABLE);
    let Some(id) = id else { return Err(Error::Invalid(fields)) };
    require_operator(identity, caller).await?;

    let tx = identity.database.begin().await?;
    let row = directory::lock(&tx, id).await?.ok_or(Error::DirectoryNotFound)?;
    if !db::etag_matches(&wanted.etag, row.version) {
        return Err(Error::EtagMismatch);
    }
    let mut settings = Settings { row, domains: directory_domain::of(&tx, id).await? };
    settings.apply(identity, &wanted, &mask, &mut fields)?;
    if !fields.violations().is_empty() {
        return Err(Error::Invalid(fields));
    }
    settings.row.version += 1;
    settings.row.clone().into_active_model().reset_all().update(&*tx).await?;
    settings.save_domains(&tx).await?;
    let named = CHANGEABLE.into_iter().filter(|name| mask.has(name)).map(str::to_owned).collect();
    publish_change(identity, &tx, caller, &settings.row, &settings.domains, named).await?;
    if !validate_only {
        tx.commit().await?;
    }
    Ok(UpdateDirectoryResponse {
        directory: Some(describe(identity, settings.row, settings.domains)),
    })
}
