//! Carries out deletions, from the leaves to the root.
//!
//! The remaining rows are the only record of progress, so a crash loses nothing. An organisation or an application
//! stays until the other services have confirmed that its data is gone.

use std::time::Duration;

use api::operations::v1::{
    PurgeAccountRequest, PurgeOrganisationsRequest, purge_service_client::PurgeServiceClient,
};
use kernel::AuditAction;
use sea_orm::{Order, QueryOrder as _, entity::prelude::*, sea_query::NullOrdering};
use service::Timer;
use tonic::Status;

use super::{orphans, tables};
use crate::{
    Organisations,
    audit::write::Record,
    change::Change,
    entity::{
        application, organisation, orphaned_account, person,
        root_deletion::{Column, Entity},
    },
};

const POLL: Duration = Duration::from_secs(5);

pub(crate) fn timer(service: Organisations) -> Timer {
    Timer::polling("organisation.roots-delete", service, |it| Box::pin(run(it))).every(POLL)
}

/// Runs one batch of a due deletion. Deletions take turns, also if one fails. Returns true if there may be more.
pub(crate) async fn run(service: &Organisations) -> Result<bool, DbErr> {
    let database = &service.database;
    let now = service.clock.now();
    let due = Entity::find()
        .filter(Column::FinishedAt.is_null())
        .filter(Column::DueAt.lte(now))
        .order_by_with_nulls(Column::AttemptedAt, Order::Asc, NullOrdering::First);
    let Some(deletion) = due.one(database.read()).await? else { return Ok(false) };
    if db::migration::has_process_without_log(database).await? {
        return Ok(false);
    }
    let id = deletion.organisation_id;
    // Of this update and a cancellation, only the first succeeds.
    let start = Entity::update_many()
        .col_expr(Column::AttemptedAt, Expr::value(now))
        .filter(Column::OrganisationId.eq(id))
        .filter(Column::DueAt.lte(now));
    if start.exec(database.write()).await?.rows_affected == 0 {
        return Ok(true);
    }
    match organisation::Entity::find_by_id(id).one(database.read()).await? {
        Some(root) if root.version != deletion.root_version => abandon(service, id).await?,
        Some(root) => Box::pin(shrink(service, root)).await?,
        None => erase_next_or_finish(service, id).await?,
    }
    Ok(true)
}

/// Cancels the deletion of a root that release 0.3.0 has restored.
async fn abandon(service: &Organisations, root: Uuid) -> Result<(), DbErr> {
    let change = service.begin_as_usher(AuditAction::OrganisationsCancelDeletion).await?;
    if Entity::delete_by_id(root).exec(change.connection()).await?.rows_affected > 0 {
        change.record(Record::of("organisation", root, root)).await?;
    }
    change.commit_as_usher().await
}

/// Deletes a part of one leaf. Its people go first, so that they cause no further emails or sessions.
async fn shrink(service: &Organisations, root: organisation::Model) -> Result<(), DbErr> {
    let database = service.database.read();
    let below = |id: Uuid| {
        let children = organisation::Entity::find().filter(organisation::Column::ParentId.eq(id));
        children.order_by_asc(organisation::Column::Id)
    };
    let mut leaf = root;
    while let Some(child) = below(leaf.id).one(database).await? {
        leaf = child;
    }
    let Some(change) = begin(service, leaf.id).await? else { return Ok(()) };
    let has_more = tables::delete_people(&change, leaf.id).await?;
    change.commit_as_usher().await?;
    if has_more {
        return Ok(());
    }

    let owned = application::Entity::find().filter(application::Column::OrganisationId.eq(leaf.id));
    let application = owned.one(database).await?;
    let request = PurgeOrganisationsRequest {
        organisation_ids: vec![leaf.id.to_string()],
        application_ids: application.iter().map(|it| it.id.to_string()).collect(),
    };
    let auth = service.peers.own().await.map_err(peer_error)?;
    for peer in [service.peers.identity(auth.clone()), service.peers.notification(auth)] {
        let answer = PurgeServiceClient::new(peer).purge_organisations(request.clone()).await;
        if answer.map_err(peer_error)?.into_inner().has_more {
            return Ok(());
        }
    }

    let Some(change) = begin(service, leaf.id).await? else { return Ok(()) };
    match application {
        Some(application) => tables::delete_application(&change, application, leaf.root_id).await?,
        None => tables::delete_organisation(&change, &leaf).await?,
    }
    change.commit_as_usher().await
}

/// Begins a batch that locks only this organisation. `None` if another instance has deleted it, or 0.3.0 restored it.
async fn begin(service: &Organisations, id: Uuid) -> Result<Option<Change<'_>>, DbErr> {
    let change = service.begin_as_usher(AuditAction::OrganisationsDelete).await?;
    let locked = organisation::lock_organisation(&change, id).await?;
    Ok(locked.is_some_and(|it| it.archived_by.is_some()).then_some(change))
}

async fn erase_next_or_finish(service: &Organisations, root: Uuid) -> Result<(), DbErr> {
    let database = service.database.write();
    let waiting =
        orphaned_account::Entity::find().filter(orphaned_account::Column::OrganisationId.eq(root));
    let Some(next) = waiting.one(database).await? else {
        let finish =
            Entity::update_many().col_expr(Column::FinishedAt, Expr::value(service.clock.now()));
        return finish.filter(Column::OrganisationId.eq(root)).exec(database).await.map(drop);
    };
    let staying = person::Entity::find_by_id(next.user_id).filter(orphans::belongs_elsewhere(root));
    if staying.one(database).await?.is_none() {
        let auth = service.peers.own().await.map_err(peer_error)?;
        let mut identity = PurgeServiceClient::new(service.peers.identity(auth));
        let request = PurgeAccountRequest { user_id: next.user_id.to_string() };
        identity.purge_account(request).await.map_err(peer_error)?;
    }
    orphaned_account::Entity::delete_by_id((root, next.user_id)).exec(database).await.map(drop)
}

fn peer_error(status: Status) -> DbErr {
    DbErr::Custom(format!("another service could not purge its data: {:?}", status.code()))
}
