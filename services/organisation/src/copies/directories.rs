//! Makes the copy of a directory follow its original.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use api::identity::v1::{ExportDirectoriesRequest, copy_service_client::CopyServiceClient};
use kernel::AuditAction;
use sea_orm::{QuerySelect as _, entity::prelude::*};
use service::batch;
use tokio::time::Instant;
use tonic::{Code, Status};

use super::{
    conflict_error, peer_error, repair_record, require_same_platform,
    users::{self, Trigger},
};
use crate::{
    Organisations,
    change::Change,
    entity::{
        directory::{self, Column, Entity, Model},
        person, sync_conflict,
    },
    groups::cleanup,
};

/// The time for reading the people of a deleted directory.
const PEOPLE_TIME: Duration = Duration::from_secs(10);

/// Stores the state of a directory. Returns false if the copy has that version or a later one.
pub(crate) async fn store(change: &Change<'_>, state: Model) -> Result<bool, DbErr> {
    let deleted = state.domains.is_empty().then_some(state.id);
    let is_stored = directory::remember(change, state).await?;
    if let Some(id) = deleted {
        cleanup::after_directory(change, id).await?;
    }
    Ok(is_stored)
}

/// Prepares for the event of a directory's deletion. Returns false if a restore has brought the directory back.
pub(crate) async fn confirm_deletion(service: &Organisations, id: Uuid) -> Result<bool, DbErr> {
    match read_originals(service).await {
        Ok(originals) if originals.contains_key(&id) => Ok(false),
        Ok(_) => follow_people(service, id, Trigger::Refresh).await.map(|()| true),
        // Releases up to 0.3.0 cannot tell.
        Err(status) if status.code() == Code::Unimplemented => Ok(true),
        Err(status) => Err(peer_error(status)),
    }
}

/// Applies the deactivations that a directory's deletion has overtaken, before the roles of its groups become direct.
///
/// The deletion must get through at any size. A leaver for whom no time is left keeps roles, but stays suspended.
async fn follow_people(
    service: &Organisations,
    id: Uuid,
    trigger: Trigger<'_>,
) -> Result<(), DbErr> {
    let active = person::Entity::find()
        .select_only()
        .column(person::Column::UserId)
        .filter(person::Column::ProvisionedBy.eq(id))
        .filter(person::Column::IsDeactivated.eq(false));
    let ids: Vec<Uuid> = active.into_tuple().all(service.database.read()).await?;
    let end = Instant::now() + PEOPLE_TIME;
    for part in ids.chunks(batch::MAX_REQUESTS) {
        if Instant::now() > end {
            break;
        }
        Box::pin(users::refresh(service, part, trigger)).await?;
    }
    Ok(())
}

/// Returns the directories that exist, by their identifiers.
pub(super) async fn read_originals(
    service: &Organisations,
) -> Result<BTreeMap<Uuid, Model>, Status> {
    let mut client = CopyServiceClient::new(service.peers.identity(service.peers.own().await?));
    let answer = client.export_directories(ExportDirectoriesRequest {}).await;
    let states = answer?.into_inner().directories;
    let mut originals = BTreeMap::new();
    for state in states.into_iter().filter(|it| !it.domains.is_empty()) {
        let original = Model {
            id: kernel::parse_id(&state.id).map_err(|_| Status::internal("a malformed ID"))?,
            version: state.version,
            domains: state.domains.join(" "),
            display_name: state.display_name,
            ..Model::default()
        };
        originals.insert(original.id, original);
    }
    Ok(originals)
}

/// A directory whose copy differs.
pub(super) struct StaleDirectory {
    /// The version of the copy, if there is one.
    copy_version: Option<i32>,
    pub state: Model,
}

/// Returns the directories whose copies differ.
pub(super) async fn compare(service: &Organisations) -> Result<Vec<StaleDirectory>, DbErr> {
    let copies = Entity::find().all(service.database.read()).await?;
    let mut originals = read_originals(service).await.map_err(peer_error)?;
    let mut stale = Vec::new();
    for copy in copies {
        let copy_version = Some(copy.version);
        let state = match originals.remove(&copy.id) {
            Some(original) if content(&original) != content(&copy) => original,
            // No late event can bring back a directory with the highest version.
            None if !copy.domains.is_empty() => {
                Model { version: i32::MAX, domains: String::new(), ..copy }
            }
            _ => continue,
        };
        stale.push(StaleDirectory { copy_version, state });
    }
    stale.extend(originals.into_values().map(|state| StaleDirectory { copy_version: None, state }));
    Ok(stale)
}

fn content(it: &Model) -> (i32, &str, BTreeSet<&str>) {
    (it.version, &it.display_name, it.domains.split(' ').collect())
}

impl StaleDirectory {
    /// Repairs the copy. Returns false if an event has done so meanwhile.
    pub(super) async fn repair(self, service: &Organisations) -> Result<bool, DbErr> {
        let Self { copy_version, state } = self;
        let action = match copy_version {
            None => AuditAction::DirectoriesCreate,
            Some(_) if state.domains.is_empty() => {
                require_same_platform(service).await?;
                if !sync_conflict::confirm(&service.database, state.id, service.clock.now()).await?
                {
                    return Err(conflict_error());
                }
                follow_people(service, state.id, Trigger::FullSync).await?;
                AuditAction::DirectoriesDelete
            }
            Some(_) => AuditAction::DirectoriesUpdate,
        };
        let change = service.begin_as_usher(action).await?;
        // After a restore of the identity service, the copy may have the higher version.
        let rewind = Entity::update_many()
            .col_expr(Column::Version, Expr::value(0))
            .filter(Column::Id.eq(state.id))
            .filter(Column::Version.eq(copy_version.unwrap_or_default()));
        rewind.exec(change.connection()).await?;
        let record = repair_record("directory", state.id);
        if !store(&change, state).await? {
            return Ok(false);
        }
        change.record(record).await?;
        change.commit_as_usher().await.map(|()| true)
    }
}
