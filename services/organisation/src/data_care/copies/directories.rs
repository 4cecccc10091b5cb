//! Makes the copy of a directory follow its original.

use std::collections::{BTreeMap, BTreeSet};

use api::identity::v1::{ExportDirectoriesRequest, copy_service_client::CopyServiceClient};
use kernel::AuditAction;
use sea_orm::entity::prelude::*;
use tonic::Status;

use super::{conflict_error, peer_error, repair_record, require_same_platform};
use crate::{
    Organisations,
    entity::{
        directory::{self, Column, Entity, FOUND_MISSING, Model},
        repair::{self, Kind},
    },
    foundation::change::Change,
};

/// Returns true if the identity service has this directory.
pub(crate) async fn exists(service: &Organisations, id: Uuid) -> Result<bool, DbErr> {
    Ok(read_original(service, id).await.map_err(peer_error)?.is_some())
}

async fn read_original(service: &Organisations, id: Uuid) -> Result<Option<Model>, Status> {
    let request = ExportDirectoriesRequest { id: id.to_string(), ..Default::default() };
    Ok(export(service, request).await?.pop().filter(|it| !it.domains.is_empty()))
}

async fn export(
    service: &Organisations,
    request: ExportDirectoriesRequest,
) -> Result<Vec<Model>, Status> {
    let mut client = CopyServiceClient::new(service.peers.identity(service.peers.own().await?));
    let states = client.export_directories(request).await?.into_inner().directories;
    let originals = states.into_iter().map(|state| {
        Ok(Model {
            id: kernel::parse_id(&state.id).map_err(|_| Status::internal("a malformed ID"))?,
            version: state.version,
            domains: state.domains.join(" "),
            display_name: state.display_name,
            root_id: kernel::parse_id(&state.root_id).ok(),
            is_off: state.is_off,
            ..Model::default()
        })
    });
    originals.collect()
}

/// Returns the directories whose copies differ.
pub(super) async fn compare(service: &Organisations) -> Result<Vec<Uuid>, DbErr> {
    let copies = Entity::find().filter(Column::Domains.ne("")).all(service.database.read()).await?;
    let mut copies = BTreeMap::from_iter(copies.into_iter().map(|it| (it.id, it)));
    let mut stale = Vec::new();
    let mut request = ExportDirectoriesRequest::default();
    loop {
        let page = export(service, request.clone()).await.map_err(peer_error)?;
        let Some(last) = page.last() else { break };
        request.after_id = last.id.to_string();
        let differs = |original: &&Model| {
            copies.remove(&original.id).is_none_or(|copy| content(&copy) != content(original))
        };
        stale.extend(page.iter().filter(differs).map(|it| it.id));
    }
    stale.extend(copies.into_keys());
    Ok(stale)
}

fn content(it: &Model) -> (i32, Option<Uuid>, bool, &str, BTreeSet<&str>) {
    (it.version, it.root_id, it.is_off, &it.display_name, it.domains.split(' ').collect())
}

/// Repairs a copy. Returns false if it does not differ, or an event has changed it meanwhile.
pub(super) async fn repair(service: &Organisations, id: Uuid) -> Result<bool, DbErr> {
    let copy = Entity::find_by_id(id).one(service.database.read()).await?;
    let copy_version = copy.as_ref().map_or(0, |it| it.version);
    let (state, action) = match (read_original(service, id).await.map_err(peer_error)?, copy) {
        (Some(original), None) => (original, AuditAction::DirectoriesCreate),
        (Some(original), Some(copy)) if content(&original) != content(&copy) => {
            (original, AuditAction::DirectoriesUpdate)
        }
        (None, Some(copy)) if !copy.domains.is_empty() => {
            require_same_platform(service).await?;
            let now = service.clock.now();
            if !repair::confirm_conflict(&service.database, Kind::Directory, id, now).await? {
                return Err(conflict_error());
            }
            let deleted = Model { version: FOUND_MISSING, domains: String::new(), ..copy };
            (deleted.with_unchecked_people(), AuditAction::DirectoriesDelete)
        }
        _ => return Ok(false),
    };
    let change = service.begin_as_usher(action).await?;
    rewind(&change, id, copy_version).await?;
    if !directory::remember(&change, state).await? {
        return Ok(false);
    }
    change.record(repair_record("directory", id)).await?;
    change.commit_as_usher().await.map(|()| true)
}

/// Lets any state replace this version. After a restore of the identity service, the copy may have the higher one.
async fn rewind(change: &Change<'_>, id: Uuid, version: i32) -> Result<(), DbErr> {
    let update = Entity::update_many()
        .col_expr(Column::Version, Expr::value(0))
        .filter(Column::Id.eq(id))
        .filter(Column::Version.eq(version));
    update.exec(change.connection()).await.map(drop)
}
