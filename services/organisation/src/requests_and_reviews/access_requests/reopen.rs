use api::organisation::v1::{
    AccessRequestMail, ReopenAccessRequestRequest, ReopenAccessRequestResponse,
};
use kernel::{Fields, parse_id};
use sea_orm::{IntoActiveModel as _, entity::prelude::*};

use super::{reload, require_to_decide};
use crate::{
    Organisations,
    domain::MAX_UNDO_TIME,
    entity::{
        access_request::{self, Column, Entity, Model, State},
        membership,
    },
    error::Error,
    foundation::{call::Call, facts},
    requests_and_reviews::access_requests,
    shared_rules::{
        approvals::{approver_search::find_approvers, lifecycle},
        consequences::requests,
    },
};

/// Undoes a rejection within a day. The request waits for a decision again, for at least another day.
///
/// Needs the same rights as rejecting. The requester must still be a member, unless the request comes from an
/// invitation. Event: `organisation.access_request.reopened.v1`. The requester and the other possible approvers
/// have heard of the rejection, so they get emails again.
pub(crate) async fn reopen(
    service: &Organisations,
    call: &Call,
    request: ReopenAccessRequestRequest,
) -> Result<ReopenAccessRequestResponse, Error> {
    let ReopenAccessRequestRequest { id, request_id: _ } = request;
    let id = Fields::only("id", parse_id(&id))?;

    let change = service.begin(call).await?;
    let now = change.now;
    let visible = access_requests::find_visible_to(&change, id, call, now).await?;
    let found = visible.ok_or(Error::AccessRequestNotFound)?;
    let rights = membership::lock_rights(&change, call.subject, found.organisation_id, now).await?;
    require_to_decide(&change, call, &found, &rights, call.grantor_kind()).await?;
    rights.require_active()?;
    if !found.can_be_reopened(now) {
        return Err(Error::NothingToUndo);
    }
    if found.invitation_id.is_none() {
        if !requests::lock_requester(&change, &found).await? {
            return Err(Error::MemberRequired);
        }
    } else if facts::has_changed_member(&change, found.requester_id, found.organisation_id, id)
        .await?
    {
        // Its approval makes a member, so it would undo a later removal or suspension.
        return Err(Error::NothingToUndo);
    }
    let pending = access_request::pending_of(&change, found.requester_id, found.organisation_id);
    if let Some(same) = pending.await?.iter().find(|it| it.target == found.target) {
        return Err(Error::AccessRequestPending { id: same.id });
    }

    let expires_at = found.expires_at.max(now + MAX_UNDO_TIME);
    let reopened = Model {
        state: State::Pending,
        decided_by: None,
        decision_reason: String::new(),
        decided_at: None,
        overdue: found.due_at <= now,
        expires_at,
        next_change_at: [found.remind_at, found.due_at, expires_at]
            .into_iter()
            .find(|at| *at > now),
        ..found
    };
    let update = Entity::update_many()
        .set(reopened.clone().into_active_model().reset_all())
        .filter(Column::Id.eq(id))
        .filter(Column::State.eq(State::Rejected));
    match update.exec(change.connection()).await {
        Ok(updated) if updated.rows_affected == 1 => {}
        Err(error) if !db::is_unique_violation(&error) => return Err(error.into()),
        // Another call has reopened it, or the requester has just asked again.
        _ => return Err(Error::NothingToUndo),
    }
    // The update has waited for a call that takes the requested right away.
    if is_overruled(&change, &reopened).await? {
        return Err(Error::NothingToUndo);
    }

    lifecycle::announce(&change, api::events::ACCESS_REQUEST_REOPENED, &reopened).await?;
    change.record(lifecycle::record_of(&reopened)).await?;
    let mut others = find_approvers(&change, &reopened, now).await?.people;
    others.retain(|other| *other != call.subject);
    let requester = [reopened.requester_id];
    lifecycle::publish_mails(&change, &reopened, &requester, AccessRequestMail::Received).await?;
    lifecycle::publish_mails(&change, &reopened, &others, AccessRequestMail::Asked).await?;
    let access_request = Some(reload(&change, &reopened).await?);
    change.commit(ReopenAccessRequestResponse { access_request }).await
}

/// Returns true if a requested right was taken away since. Release 0.5.0 notes only the withdrawal itself.
async fn is_overruled(connection: &db::Connection, found: &Model) -> Result<bool, DbErr> {
    let Model { id, requester_id, organisation_id, .. } = *found;
    if let Some(application) = requests::application_of(connection, found).await?
        && facts::has_withdrawn_access(connection, requester_id, organisation_id, application, id)
            .await?
    {
        return Ok(true);
    }
    facts::is_overruled(connection, id).await
}
