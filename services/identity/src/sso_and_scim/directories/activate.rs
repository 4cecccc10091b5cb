use api::identity::v1::{ActivateDirectoryRequest, ActivateDirectoryResponse};
use kernel::{Fields, parse_id};
use sea_orm::{ActiveModelTrait as _, IntoActiveModel as _};
use service::Caller;

use super::{describe, publish_change, settings::Settings};
use crate::{Identity, entity::directory, error::Error, foundation::permissions::require_owner};

/// Makes a draft the directory of its domains, once a trial sign-in has passed. Only the platform owner may do this.
///
/// The call is idempotent. Event: `identity.directory.changed.v1`.
pub(crate) async fn activate(
    identity: &Identity,
    caller: &Caller,
    request: ActivateDirectoryRequest,
) -> Result<ActivateDirectoryResponse, Error> {
    let ActivateDirectoryRequest { id } = request;
    let id = Fields::only("id", parse_id(&id))?;
    require_owner(identity, caller).await?;

    let tx = identity.database.begin().await?;
    let row = directory::lock(&tx, id).await?.ok_or(Error::DirectoryNotFound)?;
    let mut settings = Settings { domains: row.domains(&tx).await?, row };
    if settings.row.is_draft() {
        if !settings.row.has_passed_trial {
            return Err(Error::TrialRequired);
        }
        settings.row.draft_domains.clear();
        settings.row.version += 1;
        settings.row.clone().into_active_model().reset_all().update(&*tx).await?;
        settings.save_domains(&tx).await?;
        publish_change(identity, &tx, caller, &settings.row, &settings.domains, Vec::new()).await?;
    }
    tx.commit().await?;
    Ok(ActivateDirectoryResponse {
        directory: Some(describe(identity, settings.row, settings.domains)),
    })
}
