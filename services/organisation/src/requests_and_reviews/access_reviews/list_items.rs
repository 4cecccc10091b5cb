use api::organisation::v1::{
    AccessReviewItem, ListAccessReviewItemsRequest, ListAccessReviewItemsResponse,
};
use db::PageRequest;
use kernel::{Fields, parse_id};
use sea_orm::{QuerySelect as _, entity::prelude::*};

use super::{current_rights, find_readable, view, who_may_review};
use crate::{
    Organisations,
    directory_groups::groups::origins,
    domain::{MAX_UNDO_TIME, permission::Permission},
    entity::{
        access_review::State,
        access_review_item::{self as item, Column, Decision},
        ancestor, membership, person,
    },
    error::Error,
    foundation::call::Call,
};

const PRIORITY: &str = "priority";

/// Lists all items of a review by organisation, or those that one organisation decides by priority.
pub(crate) async fn list_items(
    service: &Organisations,
    call: &Call,
    request: ListAccessReviewItemsRequest,
) -> Result<ListAccessReviewItemsResponse, Error> {
    let ListAccessReviewItemsRequest { id, page_size, page_token, .. } = request;
    let reviewer = request.reviewer_organisation_id;
    let mut fields = Fields::default();
    let id = fields.read("id", parse_id(&id));
    let order = if reviewer.is_empty() { "" } else { PRIORITY };
    let reviewer = fields.read_optional("reviewer_organisation_id", &reviewer, parse_id);
    let page = PageRequest::parse_ordered(&mut fields, page_size, &page_token, order, &[PRIORITY]);
    let ((id, reviewer), page) = id.zip(reviewer).zip(page).ok_or(fields)?;

    let review = find_readable(service, call, id, reviewer).await?;
    let database = service.database.read();
    let rows = item::assigned(id, reviewer);
    let rows = page.apply(rows, reviewer.and(Some(Column::Priority)), Column::Id);
    let page = page.cut_ordered(rows.all(database).await?, |it| (it.priority.clone(), it.id));
    let db::Page { rows, next_page_token } = page;
    let now = service.clock.now();
    let is_open = review.state == State::Open;
    let present = current_rights::Present::read(database, &review, &rows, now).await?;
    let top = review.organisation_id;
    let places = Vec::from_iter(rows.iter().map(|it| it.organisation_id).chain([top]));
    let rights = who_may_review::rights_at_each(database, call, &places, now).await?;
    let mut people = Vec::from_iter(rows.iter().map(|it| it.subject_id));
    people.extend(rows.iter().filter_map(|it| it.decider_id));
    let people = person::of(database, &people).await?;
    // After a move, the reader still knows the people who are members in the remaining tree.
    let known = membership::Entity::find().select_only().column(membership::Column::SubjectId);
    let known = known.filter(membership::Column::SubjectId.is_in(people.keys().copied()));
    let known = known.filter(ancestor::is_within(membership::Column::OrganisationId, top));
    let known: Vec<Uuid> = known.distinct().into_tuple().all(database).await?;
    let is_known = |id: Uuid| rights[&top].allow(Permission::MembersRead) && known.contains(&id);
    let members = Vec::from_iter(rows.iter().filter(|_| is_open).map(item::Model::member));
    let mut origins = origins::of_all(database, members).await?;
    let last_owners = present.find_last_owners(database, now).await?;
    let application = review.application_id.map(|id| id.to_string());

    let mut items = Vec::new();
    for mut row in rows {
        if is_open {
            present.compare(&mut row)?;
        }
        let rights = &rights[&row.organisation_id];
        let is_visible = rights.require(Permission::MembersRead).is_ok();
        let person = |id: Uuid| people.get(&id).filter(|_| is_visible || is_known(id));
        let decider = row.decider_id.and_then(person);
        let mut shown = row.to_proto()?;
        shown.decider_id = row.decider_id.map(|id| id.to_string()).unwrap_or_default();
        shown.decider_display_name = decider.map(view::name_of).unwrap_or_default();
        let is_undecided = row.decision == Decision::Undecided || row.is_outdated;
        shown.is_pending = is_open && is_undecided && !shown.is_not_renewable;
        let mut membership = row.recorded()?;
        let is_settled = !is_open || (row.decision == Decision::Suspend && !row.is_outdated);
        if let Some(held) = present.held(&row).filter(|_| is_visible && !is_settled) {
            membership.clone_from(&held.membership);
            let mut bound = origins.remove(&row.member()).unwrap_or_default();
            bound.retain(|it| application.as_ref().is_none_or(|id| *id == it.application_id));
            shown.may_keep = who_may_review::require(&review, call.subject, rights, held).is_ok();
            let is_last_owner = last_owners.contains(&row.member());
            // In an application's review, a removal leaves the membership.
            shown.may_remove =
                shown.may_keep && bound.is_empty() && (application.is_some() || !is_last_owner);
            shown.may_suspend = shown.may_keep
                && !bound.is_empty()
                && !is_last_owner
                && rights.allow(Permission::MembersSuspend)
                && rights.require_to_hold(&held.roles).is_ok();
            membership.role_origins = bound;
        } else if let Some(person) = person(row.subject_id) {
            let is_recent = row.decided_at.is_some_and(|at| now < at + MAX_UNDO_TIME);
            if is_recent || present.members.contains_key(&row.member()) {
                membership.email.clone_from(&person.email);
                membership.email_unverified = person.is_email_unverified;
                membership.display_name.clone_from(&person.display_name);
            } else {
                // Show no more about a former member than the audit log does.
                membership.display_name = view::name_of(person);
            }
        }
        shown.etag = current_rights::etag(&membership);
        items.push(AccessReviewItem { membership: Some(membership), ..shown });
    }
    Ok(ListAccessReviewItemsResponse { items, next_page_token })
}
