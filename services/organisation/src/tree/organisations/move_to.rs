use api::organisation::v1::{
    MoveOrganisationRequest, MoveOrganisationResponse, OrganisationChanged, RoleChanged,
};
use kernel::{AuditDetail, Fields, parse_id};
use sea_orm::{
    ExprTrait as _, QuerySelect as _, QueryTrait as _, entity::prelude::*, sea_query::Expr,
};
use service::Event;

use super::{
    move_plan::{self, MovePlan},
    move_service_accounts::Bindings,
    view::find_proto,
};
use crate::{
    Organisations,
    directory_groups::group_mappings::moved_subtree,
    entity::{
        access_request, ancestor, application, application_access, join_link,
        organisation::{self, Column, PLATFORM},
        removal, role, sign_in_policy,
    },
    error::Error,
    foundation::{
        audit::write::Record,
        call::Call,
        change::Change,
        facts,
        grants::{Member, withdrawal},
        writers::{self, Outdated, Update},
    },
    shared_rules::{
        approvals::reassignment,
        consequences::{self, Cause, endings, inheritance, unbooked},
    },
};

/// Moves an organisation and all below it to a new parent. Without a new parent it becomes a root.
///
/// Needs `organisations.move` at the old and the new parent (at the platform for a root), and the etag of a
/// preview. If the tree has changed since the preview, the move is refused. [`move_plan::plan`] lists the
/// other refusals. A move that loosens the sign-in policy needs a session that satisfies it.
///
/// Members of organisations that are no longer above the moved one lose their
/// inherited rights, and members of organisations that are now above it gain them. The roles `user` and
/// `approver` of the moved organisations are those of the new root from then on. Access to applications of
/// organisations that are no longer above is withdrawn, and so are pending requests for it. A root that
/// becomes a sub-organisation loses its `platform.` attributes, and its custom roles, which nobody uses at that time.
///
/// Service accounts that are bound to an organisation that is no longer above lose their memberships. Under another
/// root, the group mappings are disabled, so that the former tenant's directory grants nothing there, and no
/// earlier removal can be undone.
/// Only the new root's bookings count, but the roles in other limited applications stay stored. Join links end, and
/// imports stop.
///
/// Events: `organisation.organisation.moved.v1`, `organisation.application_access.withdrawn.v1` for each
/// access, `organisation.access_request.withdrawn.v1` for each request, `organisation.membership.removed.v1` for
/// each membership, `organisation.role.deleted.v1` for each role, and `organisation.application.access_reduced.v1`.
pub(crate) async fn move_to(
    service: &Organisations,
    call: &Call,
    request: MoveOrganisationRequest,
) -> Result<MoveOrganisationResponse, Error> {
    let MoveOrganisationRequest { id, new_parent_id, etag, request_id: _ } = request;
    let mut fields = Fields::default();
    let id = fields.read("id", parse_id(&id));
    let new_parent = fields.read_optional("new_parent_id", &new_parent_id, parse_id);
    let (Some(id), Some(new_parent)) = (id, new_parent) else {
        return Err(Error::Invalid(fields));
    };

    let bindings = Bindings::read(service, call, id).await?;

    let change = service.begin(call).await?;
    move_plan::authorise(service, call, &change, id, new_parent).await?;
    moved_subtree::lock_directories(&change, id).await?;
    // A new root needs no lock: until the commit, others find the old one.
    let trees = [id, new_parent.unwrap_or(id)];
    organisation::lock_trees(&change, &trees).await?;
    for tree in trees {
        organisation::lock_roles(&change, tree, true).await?;
    }
    // If the organisation becomes a root, it needs an owner. This lock keeps the last one from leaving during
    // the move.
    organisation::lock_organisation(&change, id).await?;
    let plan = move_plan::plan(service, call, &change, id, new_parent, &bindings).await?;
    // An empty etag is refused, too: the caller must have seen a preview.
    if etag != plan.etag() {
        return Err(Error::EtagMismatch);
    }
    end_bound_memberships(&change, &plan).await?;
    let withdrawn = withdraw_access(&change, &plan).await?;
    let policy = sign_in_policy::at(&change, id).await?;
    rewrite_tree(&change, &plan).await?;
    join_link::revoke_below(&change, id, change.now).await?;
    facts::write(&change, &[facts::Kind::OrganisationMoved.about(id, change.now)]).await?;
    let new_policy = sign_in_policy::at(&change, id).await?;
    if new_policy.strictest(policy) != new_policy {
        call.require_strength(policy.strength())?;
    }
    for replacement in &plan.exchanged {
        let difference = replacement.write_below(&change, id, change.now).await?;
        consequences::apply(&change, difference, Cause::Redefinition).await?;
    }
    delete_roles(&change, &plan).await?;
    if plan.changes_reservation() {
        reassignment::queue_below(&change, id).await?;
    }
    // Also within a root, an application may be in reach again.
    moved_subtree::queue_members(&change, id).await?;
    if plan.root_left().is_some() {
        moved_subtree::disable(&change, id).await?;
        removal::delete_below(&change, id).await?;
        writers::bookings::delete_of_moved(&change, id).await?;
        unbooked::announce(&change, id, None).await?;
        // Claims name the root. This also covers the roles that are inherited from the new one.
        consequences::notify(&change, Outdated::UsedInSubtree(id)).await?;
    }
    let joined = if plan.root_left().is_some() { Vec::new() } else { plan.joined() };
    inheritance::announce_move(&change, plan.moved.root_id, &plan.left(), &joined).await?;
    let event = OrganisationChanged { organisation_id: id.to_string() };
    change.publish([Event::optional(api::events::ORGANISATION_MOVED, id, &event)]).await?;
    let record = Record::of("organisation", id, id)
        .detail(AuditDetail::From(plan.moved.parent_id.unwrap_or(PLATFORM)))
        .detail(AuditDetail::To(plan.to()))
        .detail(AuditDetail::Organisations(plan.nodes.len()))
        .detail(AuditDetail::ApplicationAccessWithdrawn(withdrawn));
    change.record(record).await?;
    let rights = service.rights(call, &change, id).await?;
    let answer = find_proto(&change, id, &rights).await?;
    change.commit(MoveOrganisationResponse { organisation: Some(answer) }).await
}

async fn rewrite_tree(change: &Change<'_>, plan: &MovePlan) -> Result<(), DbErr> {
    let id = plan.moved.id;
    ancestor::move_subtree(change, id, plan.to()).await?;
    if let Some(root) = plan.root_left() {
        ancestor::renew_root(change, root).await?;
    }
    Update::keeping_etag(organisation::Entity, Column::Id.in_subquery(ancestor::subtree(id)))
        .set(Column::Depth, Expr::col(Column::Depth).add(plan.depth_change()))
        .set(Column::RootId, plan.new_root())
        .exec_unlisted(change, &plan.left())
        .await?;
    Update::new(organisation::Entity, Column::Id.eq(id), change.now)
        .set(Column::ParentId, plan.to())
        .set(Column::DelegatesExternalIds, false)
        .set(Column::MaxSignInHours, 0)
        .set(Column::ReservedRoles, "")
        .set(Column::Attributes, plan.moved.attributes().of_tenant().to_stored())
        .exec_without_feed(change)
        .await
        .map(|_| ())
}

/// Withdraws access to applications of organisations that are no longer above the moved one, and pending
/// requests for such access. Returns the number of withdrawn accesses.
async fn withdraw_access(change: &Change<'_>, plan: &MovePlan) -> Result<usize, DbErr> {
    use access_request::Column as Request;
    use application_access::Column as Access;
    let applications = application::Entity::find()
        .select_only()
        .column(application::Column::Id)
        .filter(application::Column::OrganisationId.is_in(plan.left()))
        .into_query();
    let inside = || ancestor::subtree(plan.moved.id);
    let is_lost = Access::ApplicationId
        .in_subquery(applications.clone())
        .and(Access::OrganisationId.in_subquery(inside()));
    let is_for_lost = Request::ApplicationId
        .in_subquery(applications.clone())
        .and(Request::OrganisationId.in_subquery(inside()));
    // Such a default would hide the one that the new parent passes down.
    Update::keeping_etag(organisation::Entity, Column::Id.in_subquery(inside()))
        .set(Column::DefaultApplicationId, None::<Uuid>)
        .filter(Column::DefaultApplicationId.in_subquery(applications))
        .exec_without_feed(change)
        .await?;
    let difference = withdrawal::delete_access(change, is_lost).await?;
    let withdrawn = difference.0.len();
    consequences::apply(change, difference, Cause::Move(is_for_lost)).await?;
    Ok(withdrawn)
}

/// Ends the memberships of the service accounts that are bound to an organisation that is left.
async fn end_bound_memberships(change: &Change<'_>, plan: &MovePlan) -> Result<(), DbErr> {
    for row in &plan.ending {
        if let Some(member) = Member::lock(change, row.subject_id, row.organisation_id).await? {
            endings::end(change, member.row(), Cause::BindingLeft(&member.holding().roles)).await?;
        }
    }
    Ok(())
}

/// Deletes the custom roles of a root that becomes a sub-organisation. The plan has checked that none is in
/// use.
async fn delete_roles(change: &Change<'_>, plan: &MovePlan) -> Result<(), DbErr> {
    let id = plan.moved.id;
    if plan.root_left() != Some(id) {
        return Ok(());
    }
    for role in role::of_root(id).all(change.connection()).await? {
        consequences::notify(change, writers::roles::delete(change, &role).await?).await?;
        let event = RoleChanged { role_id: role.id.to_string() };
        change.publish([Event::optional(api::events::ROLE_DELETED, role.id, &event)]).await?;
    }
    Ok(())
}
