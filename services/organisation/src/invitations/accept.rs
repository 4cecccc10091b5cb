use api::organisation::v1::{AcceptInvitationRequest, AcceptInvitationResponse};
use kernel::{Fields, Strength, parse_id};
use sea_orm::{ExprTrait as _, entity::prelude::*, sea_query::Expr};
use service::CallerKind;

use super::{
    acceptance::{self, Acceptance, InviterRights, for_invitee},
    joining,
    settlement::publish_settled,
};
use crate::{
    Organisations,
    call::Call,
    change::Change,
    entity::{
        application,
        invitation::{self, Column, State},
        membership, organisation, person, sign_in_policy,
    },
    error::Error,
};

/// Accepts an invitation. The invitee is a member when this call returns.
///
/// If the organisation or one above it requires an approval, an access request is created instead. Accepting
/// twice has the same effect as accepting once.
///
/// Only the invitee can accept, signed in with the account that was invited. The offer is evaluated at this
/// moment ([`acceptance::evaluate`]): old invitations of an inviter who has left or lost the right let nobody
/// in. The session must have proved the second factor that the organisation wants.
///
/// Events: `organisation.invitation.settled.v1`, and those of joining.
pub(crate) async fn accept(
    service: &Organisations,
    call: &Call,
    request: AcceptInvitationRequest,
) -> Result<AcceptInvitationResponse, Error> {
    let AcceptInvitationRequest { id, request_id: _ } = request;
    let id = Fields::only("id", parse_id(&id))?;
    let CallerKind::Person { email, .. } = &call.kind else { return Err(Error::InviteeRequired) };

    let change = service.begin(call).await?;
    let offered = invitation::Entity::find_by_id(id).one(&*change).await?;
    let offered = offered.ok_or(Error::InvitationNotFound)?;
    organisation::lock_roles(&change, offered.organisation_id, false).await?;
    let Some(mut found) = set_accepted(&change, call.subject, id).await? else {
        let found = invitation::Entity::find_by_id(id).one(&*change).await?;
        let found = found.ok_or(Error::InvitationNotFound)?;
        joining::require_invitee(service, &change, call, &found).await?;
        let state = found.state_at(change.now);
        if state != State::Accepted {
            return Err(Error::NotPending(state));
        }
        return finish(service, change, found).await;
    };
    call.set_organisation(found.organisation_id);
    let Acceptance { grant, policy } = lock_inviter_and_evaluate(&change, &found).await?;
    // The person's address may have changed since the invitation.
    acceptance::require_domain(&policy, email.as_str())?;
    let wanted = sign_in_policy::at(&*change, found.organisation_id).await?.strength();
    if call.strength < wanted {
        return Err(Error::SecondFactorRequired {
            factor: if wanted == Strength::Strong { "strong" } else { "code" },
        });
    }
    person::remember_caller(&*change, call).await?;
    publish_settled(&change, &found, State::Accepted).await?;
    if policy.approval_required() {
        let roles = grant.roles.roles();
        found.access_request_id =
            joining::request_approval(service, &change, &found, roles).await?;
    }
    if found.access_request_id.is_none() {
        joining::fulfil(service, &change, &found, &grant).await?;
    }
    finish(service, change, found).await
}

/// Commits, and returns the invitation and the page of the application.
async fn finish(
    service: &Organisations,
    change: Change<'_>,
    found: invitation::Model,
) -> Result<AcceptInvitationResponse, Error> {
    let now = change.now;
    let begins_later = found.membership_valid_from.is_some_and(|from| from > now);
    let is_member = found.access_request_id.is_none() && !begins_later;
    let application = match found.application_id.filter(|_| is_member) {
        Some(id) => application::find_usable(&*change, id, found.organisation_id).await?,
        None => None,
    };
    let landing_url = application.and_then(|it| it.application.landing_url(&service.public_url));
    let organisation =
        organisation::Entity::find_by_id(found.organisation_id).one(&*change).await?;
    let answer = AcceptInvitationResponse {
        invitation: Some(for_invitee(found.into_proto(now))),
        redirect_url: landing_url.unwrap_or_default(),
        organisation_display_name: organisation.map(|it| it.display_name).unwrap_or_default(),
    };
    change.commit(answer).await
}

/// Accepts the invitation and returns it, if it is pending and belongs to the caller.
///
/// Only one of several simultaneous calls gets it: the update compares and sets.
async fn set_accepted(
    change: &Change<'_>,
    invitee: Uuid,
    id: Uuid,
) -> Result<Option<invitation::Model>, DbErr> {
    let mut accepted = invitation::Entity::update_many()
        .col_expr(Column::State, Expr::value(State::Accepted))
        .col_expr(Column::UpdatedAt, Expr::value(change.now))
        .col_expr(Column::Version, Expr::col(Column::Version).add(1))
        .filter(Column::Id.eq(id))
        .filter(Column::InviteeId.eq(invitee))
        .filter(Column::State.eq(State::Pending))
        .filter(Column::ExpiresAt.gt(change.now))
        .exec_with_returning(&**change)
        .await?;
    Ok(accepted.pop())
}

/// Locks the inviter's roles and evaluates the offer as if it were still pending.
///
/// A demotion of the inviter therefore happens before this transaction or after it.
async fn lock_inviter_and_evaluate(
    change: &Change<'_>,
    found: &invitation::Model,
) -> Result<Acceptance, Error> {
    let inviter = (found.inviter_id, found.organisation_id);
    let rights = membership::lock_rights(change, inviter.0, inviter.1, change.now).await?;
    let offered = [invitation::Model { state: State::Pending, ..found.clone() }];
    let inviters = InviterRights::from([(inviter, rights)]);
    let evaluated = acceptance::evaluate(&**change, &offered, &inviters, change.now).await?.pop();
    evaluated.unwrap_or(Err(Error::InvitationNotFound))
}

#[cfg(test)]
mod tests;
