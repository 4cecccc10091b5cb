use api::organisation::v1::{AcceptInvitationRequest, AcceptInvitationResponse};
use kernel::{EmailAddress, Fields, Sealed, parse_id};
use sea_orm::entity::prelude::*;
use service::CallerKind;

use super::{
    acceptance::{self, Acceptance, InviterRights, for_invitee, inviter_recheck::grantor_of},
    approval_required,
    invitee_only::require_invitee,
    redirect_url,
};
use crate::{
    Organisations,
    domain::rights::Rights,
    entity::{
        directory,
        invitation::{self, State},
        membership, organisation, sign_in_policy,
    },
    error::Error,
    foundation::{call::Call, change::Change, grants::Grantor},
    members::memberships::accounts::account_of,
    shared_rules::{
        consequences::settlement::{self, Settlement, lock_offered},
        offers::{self, recipient::fulfil_invitation},
        people,
    },
};

/// Accepts an invitation. The invitee is a member when this call returns.
///
/// If the organisation or one above it requires an approval, an access request is created instead. Accepting
/// twice has the same effect as accepting once.
///
/// Only the invitee can accept, signed in with the account that was invited. The offer is evaluated at this
/// moment ([`acceptance::evaluate`]): old invitations of an inviter who has left or lost the right let nobody
/// in. The session must have proved the second factor that the organisation wants. If that refuses password accounts,
/// the account may have to be linked to a directory ([`needs_directory`]).
///
/// Events: `organisation.invitation.settled.v1`, and those of joining.
pub(crate) async fn accept(
    service: &Organisations,
    call: &Call,
    request: AcceptInvitationRequest,
) -> Result<AcceptInvitationResponse, Error> {
    let AcceptInvitationRequest { id, link_token, request_id: _ } = request;
    let id = Fields::only("id", parse_id(&id))?;
    let CallerKind::Person { email, .. } = &call.kind else { return Err(Error::InviteeRequired) };

    let database = service.database.read();
    let offered = invitation::Entity::find_by_id(id).one(database).await?;
    let offered = offered.ok_or(Error::InvitationNotFound)?;
    let sign_in = sign_in_policy::at(database, offered.organisation_id).await?;
    // This can call the identity service, so it comes before the transaction.
    let needs_directory = sign_in.refuses_password_accounts()
        && offered.invitee_id == call.subject
        && offered.state == State::Pending
        && needs_directory(service, &offered).await?;

    let change = service.begin(call).await?;
    let locked = lock_offered(&change, call.subject, offered.organisation_id).await?;
    // A refusal below rolls this back.
    let accepted = settlement::end(&change, id, Settlement::AcceptedBy(call.subject)).await?;
    let Some(mut found) = accepted else {
        let found = invitation::Entity::find_by_id(id).one(change.connection()).await?;
        let found = found.ok_or(Error::InvitationNotFound)?;
        require_invitee(service, &change, call, &found).await?;
        let state = found.state_at(change.now);
        if state != State::Accepted {
            return Err(Error::NotPending(state));
        }
        return finish(service, change, found).await;
    };
    call.set_organisation(found.organisation_id);
    let link = Sealed { id, generation: found.issue };
    if found.needs_link && service.link_key.open(&link_token) != Some(link) {
        return Err(Error::LinkRequired);
    }
    // A demotion of the inviter happens before this transaction or after it.
    let inviter =
        membership::lock_rights(&change, found.inviter_id, found.organisation_id, change.now)
            .await?;
    let Acceptance { offer, policy, is_first_owner, .. } =
        evaluate(&change, &found, &inviter).await?;
    // The person's address may have changed since the invitation.
    offers::require_domain(&policy, email.as_str())?;
    if needs_directory {
        return Err(Error::DirectoryRequired);
    }
    call.require_strength(sign_in.strength())?;
    people::remember_caller(&change, call).await?;
    if policy.approval_required() && !is_first_owner {
        found.access_request_id =
            approval_required::request_approval(service, &change, &found, &offer.roles).await?;
    }
    if found.access_request_id.is_none() {
        let grantor = match is_first_owner {
            true => Grantor::of_first_owner(),
            false => grantor_of(&found, &inviter),
        };
        fulfil_invitation(&change, &found, &grantor, offer, locked).await?;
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
    let redirect_url = redirect_url::find(service, &change, &found, now).await?;
    let organisation =
        organisation::Entity::find_by_id(found.organisation_id).one(change.connection()).await?;
    let answer = AcceptInvitationResponse {
        invitation: Some(for_invitee(found.into_proto(now))),
        redirect_url,
        organisation_display_name: organisation.map(|it| it.display_name).unwrap_or_default(),
    };
    change.commit(answer).await
}

/// Returns true if the invitee must first sign in at their directory, where password accounts are refused.
///
/// Only a password from before the invitation is enough. A later one may come from a sign-up, or from the invitation
/// of another organisation.
async fn needs_directory(
    service: &Organisations,
    offered: &invitation::Model,
) -> Result<bool, Error> {
    let account = account_of(service, offered.invitee_id, false).await?;
    if account.is_linked || account.password_since.is_none_or(|since| since < offered.created_at) {
        return Ok(false);
    }
    let addresses = [&offered.email, &account.email].map(|it| EmailAddress::parse(it).ok());
    for email in addresses.iter().flatten() {
        if directory::has_domain(service.database.read(), email.domain()).await? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Evaluates the offer as if it were still pending, for an inviter with these rights.
async fn evaluate(
    change: &Change<'_>,
    found: &invitation::Model,
    inviter: &Rights,
) -> Result<Acceptance, Error> {
    let offered = [invitation::Model { state: State::Pending, ..found.clone() }];
    let inviters =
        InviterRights::from([((found.inviter_id, found.organisation_id), inviter.clone())]);
    let evaluated = acceptance::evaluate(change, &offered, &inviters, change.now).await?.pop();
    evaluated.unwrap_or(Err(Error::InvitationNotFound))
}

#[cfg(test)]
mod tests;
