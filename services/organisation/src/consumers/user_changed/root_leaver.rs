//! A root's own directory has deactivated a person whose account it has not bound. That counts only in its root.

use bus::Message;
use kernel::{AuditAction, AuditReason, Uuid};
use sea_orm::{
    ColumnTrait as _, EntityTrait as _, ExprTrait as _, QueryFilter as _, QueryOrder as _,
};

use super::QUEUE;
use crate::{
    Organisations,
    directory_groups::groups::ownerless_root_alert::check_owner,
    domain::role::BuiltIn,
    entity::{access_request, ancestor, directory, invitation, membership},
    error::Error,
    foundation::grants::{Member, withdrawal},
    shared_rules::consequences::{self, Cause, endings, requests, settlement},
};

/// Suspends the person's memberships in the root, and ends their invitations and requests there. Later ones stay.
///
/// The memberships of an unused account end instead. Otherwise they would pass to the next person who enrols at its
/// address, and show that person to the root.
pub(super) async fn stop(
    service: &Organisations,
    event: &Message,
    directory: Uuid,
    person: Uuid,
    is_unused: bool,
) -> Result<(), Error> {
    // The event of the directory's activation may still be on its way.
    let root = directory::root_of(service.database.read(), directory).await?;
    let root = root.ok_or_else(|| Error::Internal("the directory is not known yet".to_owned()))?;
    let mut change = service.begin_as_usher(AuditAction::MembersSuspend).await?;
    if !db::inbox::claim(&change, QUEUE.name, event.id, change.now).await? {
        return Ok(());
    }
    settlement::lock_offered_below(&change, person, root).await?;
    let offers = invitation::Entity::find()
        .filter(invitation::Column::InviteeId.eq(person))
        .filter(invitation::Column::CreatedAt.lte(event.time))
        .filter(ancestor::is_within(invitation::Column::OrganisationId, root));
    let offers = offers.all(change.connection()).await?;
    change.act_as(directory, AuditAction::InvitationsRevoke);
    settlement::revoke_each(&change, offers, AuditReason::MembershipEnded).await?;
    let waiting =
        requests::is_below((person, root)).and(access_request::Column::CreatedAt.lte(event.time));
    requests::withdraw(&change, waiting, AuditReason::MembershipEnded).await?;

    let memberships = membership::Entity::find()
        .filter(membership::Column::SubjectId.eq(person))
        .filter(membership::Column::CreatedAt.lte(event.time))
        .filter(ancestor::is_within(membership::Column::OrganisationId, root))
        .order_by_asc(membership::Column::OrganisationId);
    for found in memberships.all(change.connection()).await? {
        let Some(member) = Member::lock(&change, person, found.organisation_id).await? else {
            continue;
        };
        let holding = member.holding();
        // A membership that only groups give ends by itself, and must not return suspended.
        if holding.is_suspended || holding.role_ids().is_subset(&holding.from_groups) {
            continue;
        }
        if is_unused {
            change.act_as(directory, AuditAction::MembersRemove);
            endings::end(&change, member.row(), Cause::Removal(&holding.roles)).await?;
        } else {
            change.act_as(directory, AuditAction::MembersSuspend);
            let difference = withdrawal::suspend(&change, member.row(), change.now).await?;
            consequences::apply(&change, difference, Cause::Suspension).await?;
        }
        if holding.roles.contains(BuiltIn::Owner.id()) {
            check_owner(&mut change, directory, found.organisation_id).await?;
        }
    }
    Ok(change.commit_as_usher().await?)
}
