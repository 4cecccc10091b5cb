//! Events about directories.

use api::identity::v1::DirectoryChanged;
use db::{DbErr, Transaction};
use sea_orm::{ActiveModelTrait as _, IntoActiveModel as _};
use service::{Caller, Event};

use crate::{Identity, entity::directory};

/// Saves a locked directory with a new etag. `field` names the change. Event: `identity.directory.changed.v1`.
pub(crate) async fn save_change(
    identity: &Identity,
    tx: &Transaction,
    by: &Caller,
    mut row: directory::Model,
    field: &str,
) -> Result<(), DbErr> {
    row.version += 1;
    row.clone().into_active_model().reset_all().update(&**tx).await?;
    let domains = row.domains(tx).await?;
    publish_change(identity, tx, by, &row, &domains, vec![field.to_owned()]).await
}

/// Tells other services the name and the domains of a directory after a change. They know no draft.
///
/// Event: `identity.directory.changed.v1`.
pub(crate) async fn publish_change(
    identity: &Identity,
    tx: &Transaction,
    by: &Caller,
    row: &directory::Model,
    domains: &[String],
    fields: Vec<String>,
) -> Result<(), DbErr> {
    if row.is_draft() {
        return Ok(());
    }
    let event = DirectoryChanged {
        directory_id: row.id.to_string(),
        version: row.version,
        domains: domains.to_vec(),
        actor_id: by.subject.to_string(),
        fields,
        display_name: row.display_name.clone(),
        root_id: api::optional_id(row.root_id),
        is_off: row.is_off,
    };
    service::publish(
        tx,
        &identity.clock,
        [Event::required(api::events::DIRECTORY_CHANGED, row.id, &event)],
    )
    .await
}
