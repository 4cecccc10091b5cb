//! Deletes the rows of a locked organisation that has none below it. A function that returns true must be repeated.

use api::organisation::v1::{ApplicationChanged, OrganisationChanged};
use sea_orm::{QuerySelect as _, QueryTrait as _, entity::prelude::*};
use service::Event;

use crate::{
    entity::{
        access_request, access_review, access_review_item, access_review_omission, application,
        group_mapping, group_mapping_change, imported_membership, imported_role, invitation,
        invitation_import, invitation_import_row, lapsed_membership, logo, onboarding,
        organisation, ownerless_root, queued_mail, removal, role,
    },
    foundation::{audit::write::Record, change::Change, grants::withdrawal, writers},
    outbound::webhooks::failed_callback,
    shared_rules::consequences::{self, Cause},
};

/// The invitations or roles that one transaction deletes.
const BATCH: u64 = 200;

/// Deletes a batch of an organisation's members, invitations, requests and reviews, and of their related rows.
pub(super) async fn delete_people(change: &Change<'_>, id: Uuid) -> Result<bool, DbErr> {
    let imports =
        invitation_import::Entity::find().filter(invitation_import::Column::OrganisationId.eq(id));
    let import_ids = imports.clone().select_only().column(invitation_import::Column::Id);
    let import_rows = invitation_import_row::Entity::find()
        .filter(invitation_import_row::Column::ImportId.in_subquery(import_ids.into_query()));
    let reviews_of = |owner: Uuid| {
        access_review::Entity::find().filter(access_review::Column::OrganisationId.eq(owner))
    };
    let in_platform_reviews = access_review_item::of_all(reviews_of(organisation::PLATFORM))
        .filter(access_review_item::Column::OrganisationId.eq(id));
    let platform_reviews =
        reviews_of(organisation::PLATFORM).select_only().column(access_review::Column::Id);
    let platform_omissions = access_review_omission::Entity::find()
        .filter(access_review_omission::Column::ReviewId.in_subquery(platform_reviews.into_query()))
        .filter(access_review_omission::Column::OrganisationId.eq(id));
    Ok(db::prune_batch(change, import_rows).await?
        || db::prune_batch(change, imports).await?
        || db::prune_batch(change, access_review_item::of_all(reviews_of(id))).await?
        || db::prune_batch(change, reviews_of(id)).await?
        || db::prune_batch(change, in_platform_reviews).await?
        || db::prune_batch(change, platform_omissions).await?
        || delete_of::<group_mapping::Entity>(change, id).await?
        || delete_of::<group_mapping_change::Entity>(change, id).await?
        || delete_of::<onboarding::Entity>(change, id).await?
        || delete_invitations(change, id).await?
        || withdrawal::purge(change, id).await?
        || delete_of::<access_request::Entity>(change, id).await?
        || delete_of::<removal::Entity>(change, id).await?
        || delete_of::<lapsed_membership::Entity>(change, id).await?
        || delete_of::<imported_membership::Entity>(change, id).await?
        || delete_of::<ownerless_root::Entity>(change, id).await?)
}

async fn delete_of<E: EntityTrait>(tx: &db::Connection, organisation: Uuid) -> Result<bool, DbErr> {
    let is_there = sea_orm::ExprTrait::eq(Expr::col("organisation_id"), organisation);
    db::prune_batch(tx, E::find().filter(is_there)).await
}

async fn delete_invitations(change: &Change<'_>, organisation: Uuid) -> Result<bool, DbErr> {
    let batch = invitation::Entity::find()
        .filter(invitation::Column::OrganisationId.eq(organisation))
        .select_only()
        .column(invitation::Column::Id)
        .limit(BATCH);
    let ids: Vec<Uuid> = batch.into_tuple().all(change.connection()).await?;
    if ids.is_empty() {
        return Ok(false);
    }
    writers::invitations::delete(change, ids.clone()).await?;
    let mails = queued_mail::Column::InvitationId.is_in(ids.clone());
    queued_mail::Entity::delete_many().filter(mails).exec(change.connection()).await?;
    let callbacks = failed_callback::Column::InvitationId.is_in(ids);
    failed_callback::Entity::delete_many().filter(callbacks).exec(change.connection()).await?;
    Ok(true)
}

/// Deletes a batch of an application's failed webhooks, and with the last one the application. Its key stays.
pub(super) async fn delete_application(
    change: &Change<'_>,
    application: application::Model,
    root: Uuid,
) -> Result<(), DbErr> {
    let id = application.id;
    if !application::lock_for_removal(change, id).await? || delete_remains(change, &[id]).await? {
        return Ok(());
    }
    // An organisation that has moved to another root may still offer the application.
    let offers_it = invitation::offers_application(id);
    writers::invitations::remove_application(change, offers_it, change.now).await?;
    let event = ApplicationChanged {
        application_id: id.to_string(),
        organisation_id: application.organisation_id.to_string(),
    };
    // The last webhooks share the slots of the root, which a deleted organisation no longer leads to.
    let removed = application::Model { organisation_id: root, ..application };
    let difference = withdrawal::delete_all_access(change, id).await?;
    consequences::apply(change, difference, Cause::ApplicationRemoval(&removed)).await?;
    writers::applications::delete(change, id).await?;
    change.publish([Event::optional(api::events::APPLICATION_REMOVED, id, &event)]).await
}

/// Deletes a batch of an empty organisation's roles or, if it has none, the organisation. Its key stays.
pub(super) async fn delete_organisation(
    change: &Change<'_>,
    row: &organisation::Model,
) -> Result<(), DbErr> {
    let id = row.id;
    let roles = role::Entity::find().filter(role::Column::OwnerId.eq(id)).limit(BATCH);
    let roles = roles.all(change.connection()).await?;
    for role in &roles {
        consequences::notify(change, writers::roles::delete(change, role).await?).await?;
    }
    if !roles.is_empty() || delete_imported_roles(change, &[id]).await? {
        return Ok(());
    }
    if let Some(logo) = row.logo_id {
        logo::Entity::delete_by_id(logo).exec(change.connection()).await?;
    }
    consequences::notify(change, writers::organisations::delete(change, row).await?).await?;
    if id == row.root_id {
        let event = OrganisationChanged { organisation_id: id.to_string() };
        change.publish([Event::optional(api::events::ORGANISATION_DELETED, id, &event)]).await?;
        change.record(Record::of("organisation", id, id)).await?;
    }
    Ok(())
}

/// Deletes a batch of the rows that outlive the removal of applications.
pub(super) async fn delete_remains(
    tx: &db::Connection,
    applications: &[Uuid],
) -> Result<bool, DbErr> {
    let is_theirs = failed_callback::Column::ApplicationId.is_in(applications.to_vec());
    Ok(db::prune_batch(tx, failed_callback::Entity::find().filter(is_theirs)).await?
        || delete_imported_roles(tx, applications).await?)
}

async fn delete_imported_roles(tx: &db::Connection, owners: &[Uuid]) -> Result<bool, DbErr> {
    let is_theirs = imported_role::Column::OwnerId.is_in(owners.to_vec());
    db::prune_batch(tx, imported_role::Entity::find().filter(is_theirs)).await
}
