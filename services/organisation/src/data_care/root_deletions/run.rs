//! Carries out deletions, from the leaves to the root.
//!
//! The remaining rows are the only record of progress, so a crash loses nothing. An organisation or an application
//! stays until the other services have confirmed that its data is gone.

use std::time::Duration;

use api::operations::v1::{
    PurgeAccountRequest, PurgeOrganisationsRequest, purge_service_client::PurgeServiceClient,
};
use kernel::{AuditAction, Time};
use sea_orm::{
    Order, QueryOrder as _,
    entity::prelude::*,
    sea_query::{Func, NullOrdering},
};
use service::Timer;
use tonic::Status;

use super::{orphans, tables};
use crate::{
    Organisations,
    entity::{
        application, organisation, orphaned_account,
        root_deletion::{Column, Entity, Model},
    },
    error::Error,
    foundation::{audit::write::Record, change::Change, facts},
    shared_rules::exclusive_accounts::{Ownership, fetch_exclusive},
};

const POLL: Duration = Duration::from_secs(5);
/// The most applications that `PurgeOrganisations` accepts.
const APPLICATIONS_PER_CALL: usize = 100;
/// The time in which the identity service may act on the decision to erase an account.
const ERASURE_WINDOW: Duration = Duration::from_secs(60);
/// How much longer the person stays marked, for the erasure's commit and for clocks that differ.
const ERASURE_MARGIN: Duration = Duration::from_secs(60);

pub(crate) fn timer(service: Organisations) -> Timer {
    Timer::polling("organisation.roots-delete", service, |it| Box::pin(run(it))).every(POLL)
}

/// Runs one batch of a due deletion. Deletions take turns, also if one fails. Returns true if there may be more.
pub(crate) async fn run(service: &Organisations) -> Result<bool, DbErr> {
    let database = &service.database;
    let now = service.clock.now();
    let Some(deletion) = find_next(database.read(), now).await? else { return Ok(false) };
    let id = deletion.organisation_id;
    if deletion.erases_accounts && deletion.attempted_at.is_none() {
        let turn = Entity::update_many().col_expr(Column::CheckAttemptedAt, Expr::value(now));
        turn.filter(Column::OrganisationId.eq(id)).exec(database.write()).await?;
        if !orphans::check_batch(service, &deletion).await.map_err(usage_error)? {
            return Ok(true);
        }
    }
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

/// Returns the due deletion whose turn it is.
async fn find_next(connection: &db::Connection, now: Time) -> Result<Option<Model>, DbErr> {
    let last_turn = Func::coalesce([Column::AttemptedAt, Column::CheckAttemptedAt].map(Expr::col));
    let due = Entity::find()
        .filter(Column::FinishedAt.is_null())
        .filter(Column::DueAt.lte(now))
        .order_by_with_nulls(Expr::from(last_turn), Order::Asc, NullOrdering::First);
    due.one(connection).await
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
    let id = application.as_ref().map(|it| it.id);
    if purge_peers(service, leaf.id, id.as_slice()).await? {
        return Ok(());
    }
    if application.is_none() {
        let removed = facts::removed_applications(database, leaf.id).await?;
        for ids in removed.chunks(APPLICATIONS_PER_CALL) {
            if purge_peers(service, leaf.id, ids).await?
                || tables::delete_remains(service.database.write(), ids).await?
            {
                return Ok(());
            }
        }
    }

    let Some(change) = begin(service, leaf.id).await? else { return Ok(()) };
    match application {
        Some(application) => tables::delete_application(&change, application, leaf.root_id).await?,
        None => tables::delete_organisation(&change, &leaf).await?,
    }
    change.commit_as_usher().await
}

/// Lets the other services delete a batch. Returns true if there may be more.
async fn purge_peers(
    service: &Organisations,
    organisation: Uuid,
    applications: &[Uuid],
) -> Result<bool, DbErr> {
    let request = PurgeOrganisationsRequest {
        organisation_ids: vec![organisation.to_string()],
        application_ids: applications.iter().map(Uuid::to_string).collect(),
    };
    let auth = service.peers.own().await.map_err(peer_error)?;
    for peer in [service.peers.identity(auth.clone()), service.peers.notification(auth)] {
        let answer = PurgeServiceClient::new(peer).purge_organisations(request.clone()).await;
        if answer.map_err(peer_error)?.into_inner().has_more {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Begins a batch that locks only this organisation. `None` if another instance has deleted it, or 0.3.0 restored it.
async fn begin(service: &Organisations, id: Uuid) -> Result<Option<Change<'_>>, DbErr> {
    let change = service.begin_as_usher(AuditAction::OrganisationsDelete).await?;
    let locked = organisation::lock_organisation(&change, id).await?;
    Ok(locked.is_some_and(|it| it.archived_by.is_some()).then_some(change))
}

async fn erase_next_or_finish(service: &Organisations, root: Uuid) -> Result<(), DbErr> {
    let database = service.database.write();
    let is_of_root = orphaned_account::Column::OrganisationId.eq(root);
    let attempts = orphaned_account::Column::Attempts;
    let waiting =
        orphaned_account::Entity::find().filter(is_of_root.clone()).order_by_asc(attempts);
    let Some(next) = waiting.one(database).await? else {
        let finish =
            Entity::update_many().col_expr(Column::FinishedAt, Expr::value(service.clock.now()));
        return finish.filter(Column::OrganisationId.eq(root)).exec(database).await.map(drop);
    };
    orphaned_account::Entity::update_many()
        .col_expr(attempts, Expr::value(next.attempts + 1))
        .filter(is_of_root)
        .filter(orphaned_account::Column::UserId.eq(next.user_id))
        .exec(database)
        .await?;
    erase_unless_used(service, &next).await?;
    orphaned_account::Entity::delete_by_id((root, next.user_id)).exec(database).await.map(drop)
}

/// Erases an account, unless it belongs elsewhere by now.
async fn erase_unless_used(
    service: &Organisations,
    orphan: &orphaned_account::Model,
) -> Result<(), DbErr> {
    let id = orphan.user_id;
    let root = orphan.organisation_id;
    // The tree is gone, so only the stored row tells which directory has served it.
    let mapped = orphan.provisioned_by.filter(|_| orphan.has_mapped_directory);
    let ownership = Ownership { root, directories: Vec::from_iter(mapped) };
    let exclusive = fetch_exclusive(service, &ownership, &[id]).await;
    let Some(usage) = exclusive.map_err(usage_error)?.remove(&id) else { return Ok(()) };

    let mut request = PurgeAccountRequest {
        user_id: id.to_string(),
        is_invitee: orphan.is_invitee,
        ..Default::default()
    };
    // An invitee needs no mark: a new invitation or an enrolment reaches the identity service first.
    if !orphan.is_invitee {
        let tx = service.database.begin().await?;
        let expires_at = service.clock.now() + ERASURE_WINDOW;
        if !orphans::mark(&tx, root, id, expires_at + ERASURE_MARGIN).await? {
            return Ok(());
        }
        tx.commit().await?;
        request.expires_at = Some(api::timestamp(expires_at));
        request.updated_at = usage.updated_at;
        request.usage = Some(usage);
    }
    let auth = service.peers.own().await.map_err(peer_error)?;
    let mut identity = PurgeServiceClient::new(service.peers.identity(auth));
    identity.purge_account(request).await.map(drop).map_err(peer_error)
}

fn usage_error(error: Error) -> DbErr {
    match error {
        Error::Database(error) => error,
        Error::Peer(status) => peer_error(*status),
        error => DbErr::Custom(format!("{error:?}")),
    }
}

fn peer_error(status: Status) -> DbErr {
    DbErr::Custom(format!("another service could not purge its data: {:?}", status.code()))
}
