use api::organisation::v1::{AcceptInvitationRequest, AcceptInvitationResponse};
use kernel::{Fields, parse_id};
use sea_orm::entity::prelude::*;
use service::CallerKind;

use super::{
    acceptance::{self, Acceptance, InviterRights, for_invitee, inviter_recheck::grantor_of},
    approval_required,
    invitee_only::{is_link, require_invitee, require_mailbox},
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
    members::memberships::accounts::{Account, account_of_invitee},
    shared_rules::{
        consequences::settlement::{self, Settlement, lock_offered},
        offers::{self, join_links, recipient::fulfil_invitation},
        people,
    },
};

/// Accepts an invitation. The invitee is a member when this call returns.
///
/// If the organisation or one above it requires an approval, an access request is created instead. Accepting
/// twice has the same effect as accepting once.
///
/// Only the invitee can accept, signed in with the account that was invited. The offer is evaluated at this moment
/// ([`acceptance::evaluate`]): old invitations of an inviter who has left or lost the right let nobody in. The session
/// must have proved the second factor that the organisation wants. If the organisation refuses password accounts, the
/// account may have to be linked to a directory ([`needs_directory`]).
///
/// A caller who does not send the link must still own the invited address ([`require_mailbox`]).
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
    let needs_account =
        sign_in.refuses_password_accounts() || !is_link(service, &link_token, &offered);
    // The address in the access token may be out of date, so the account is fetched from the identity service. This
    // remote call must come before the transaction begins.
    let account = match needs_account && offered.state == State::Pending {
        true => Some(account_of_invitee(service, call.subject).await?),
        false => None,
    };

    let change = service.begin(call).await?;
    join_links::lock(&change, offered.join_link_id).await?;
    let locked = lock_offered(&change, call.subject, offered.organisation_id).await?;
    // Mark the invitation as accepted first. If a check below fails, the transaction is rolled back.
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
    join_links::expire_if_full(&change, found.join_link_id).await?;
    require_mailbox(service, &change, &found, &link_token, account.as_ref()).await?;
    // Lock the inviter's rights, so that the inviter cannot be demoted between the check and the commit.
    let inviter =
        membership::lock_rights(&change, found.inviter_id, found.organisation_id, change.now)
            .await?;
    let Acceptance { offer, needs_approval, is_first_owner } =
        evaluate(&change, &found, &inviter).await?;
    // A join link must not restore a membership or role that the invitee has lost. This was checked when the link was
    // used, but the invitee or their rights may have changed since.
    join_links::require_no_return(&change, &found, change.now).await?;
    // The invited address was checked with the invitation, but the person may have another one by now.
    let email = account.as_ref().map_or(email.as_str(), |account| &account.email);
    if email != found.email {
        let policy = organisation::invitation_policy(&change, found.organisation_id).await?;
        offers::require_address(&change, &policy, email).await?;
    }
    if sign_in.refuses_password_accounts()
        && let Some(account) = &account
        && needs_directory(&change, &found, account).await?
    {
        return Err(Error::DirectoryRequired);
    }
    call.require_strength(sign_in.strength())?;
    people::remember_caller(&change, call).await?;
    if needs_approval {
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
/// That is the case if the account is not linked to a directory, its address's domain has a directory, and its password
/// is known to date from the time of the invitation or later. An older password is accepted. A newer password is not,
/// because the invitee could have bypassed the rule by signing up, or by enrolling through another organisation's
/// invitation.
async fn needs_directory(
    connection: &db::Connection,
    offered: &invitation::Model,
    account: &Account,
) -> Result<bool, Error> {
    if account.is_linked || account.password_since.is_none_or(|since| since < offered.created_at) {
        return Ok(false);
    }
    let domain = account.email.rsplit('@').next().unwrap_or_default();
    Ok(directory::has_domain(connection, domain).await?)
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
