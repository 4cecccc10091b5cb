use api::organisation::v1::{CreateRootDeletionRequest, CreateRootDeletionResponse};
use kernel::{AuditDetail, DisplayName, Fields, parse_id};
use sea_orm::IntoActiveModel as _;

use super::{find_archived_root, orphans};
use crate::{
    Organisations,
    entity::{
        organisation,
        root_deletion::{DELETED_ROOT_RETENTION, Model},
    },
    error::Error,
    foundation::{audit::write::Record, call::Call, resource_keys::require_operator},
};

/// Schedules the deletion of an archived root. Only the platform owner may do this, with its name and a preview's etag.
pub(crate) async fn create(
    service: &Organisations,
    call: &Call,
    request: CreateRootDeletionRequest,
) -> Result<CreateRootDeletionResponse, Error> {
    let CreateRootDeletionRequest {
        organisation_id,
        display_name,
        etag,
        erase_accounts,
        request_id: _,
    } = request;
    let id = Fields::only("organisation_id", parse_id(&organisation_id))?;

    require_operator(service.database.read(), call, service.clock.now()).await?;
    let accounts =
        if erase_accounts { Some(orphans::find_members(service, id).await?) } else { None };
    let change = service.begin(call).await?;
    require_operator(&change, call, change.now).await?;
    organisation::lock_trees(&change, &[id]).await?;
    let root = find_archived_root(&change, id).await?;
    if DisplayName::parse(&display_name).map_or(display_name, String::from) != root.display_name {
        return Err(Fields::rejected("display_name", "is not the name of the root").into());
    }
    if etag != db::etag(root.version) {
        return Err(Error::EtagMismatch);
    }
    let row = Model {
        organisation_id: id,
        root_version: root.version,
        erases_accounts: erase_accounts,
        created_at: change.now,
        due_at: change.now + DELETED_ROOT_RETENTION,
        check_attempted_at: None,
        last_checked_id: None,
        attempted_at: None,
        finished_at: None,
    };
    let answer = CreateRootDeletionResponse { root_deletion: Some(row.to_proto()) };
    if !db::insert_all(&change, vec![row.into_active_model()]).await? {
        return Err(Error::DeletionScheduled);
    }
    if let Some(accounts) = accounts {
        orphans::store(&change, id, accounts).await?;
    }
    let record = Record::of("organisation", id, id);
    change.record(record.detail(AuditDetail::EraseAccounts(erase_accounts))).await?;
    change.commit(answer).await
}
