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
        directory, former_mailbox,
        invitation::{self, State},
        membership, organisation, sign_in_policy,
    },
    error::Error,
    foundation::{call::Call, change::Change, grants::Grantor},
    members::memberships::{
        accounts::{Account, account_of_invitee},
        bound_accounts::require_bound_above,
    },
    shared_rules::{
        consequences::settlement::{self, Settlement, lock_offered},
        offers::{self, join_links, recipient::fulfil_invitation},
        people,
    },
};

/// Accepts an invitation. The invitee is a member when this call returns.
///
/// If the organisation, or one above it, requires an approval, an access request is created instead. Accepting twice
/// has the same effect as accepting once.
///
/// These rules apply:
///
/// - The caller must be signed in with the account that was invited.
/// - A caller who does not send the link's token must still own the invited address ([`require_mailbox`]).
/// - The offer must still be valid now ([`acceptance::evaluate`]). For example, the inviter must still be allowed to
///   grant its roles.
/// - If the organisation refuses password accounts, the invitee may have to use SSO first ([`needs_directory`]).
/// - If the organisation requires a second factor, the caller's session must have proved one.
///
/// Publishes `organisation.invitation.settled.v1`, and the events about the new membership or roles.
pub(crate) async fn accept(
    service: &Organisations,
    call: &Call,
    request: AcceptInvitationRequest,
) -> Result<AcceptInvitationResponse, Error> {
    let AcceptInvitationRequest { id, link_token, request_id: _ } = request;
    let id = Fields::only("id", parse_id(&id))?;
    let CallerKind::Person { email, .. } = &call.kind else { return Err(Error::InviteeRequired) };

    let database = service.database.read();
    // Read the invitation without a lock first, to find out what must be fetched and locked.
    let unlocked = invitation::Entity::find_by_id(id).one(database).await?;
    let unlocked = unlocked.ok_or(Error::InvitationNotFound)?;
    let sign_in_policy = sign_in_policy::at(database, unlocked.organisation_id).await?;
    let needs_account = sign_in_policy.refuses_password_accounts()
        || unlocked.organisation_id == organisation::PLATFORM
        || !is_link(service, &link_token, &unlocked);
    // The address in the access token may be out of date, so fetch the account from the identity service. Do that
    // before the transaction begins, so that no lock is held during a remote call.
    let account = match needs_account && unlocked.state == State::Pending {
        true => Some(account_of_invitee(service, call.subject).await?),
        false => None,
    };

    let _turn = service.join_link_turn(unlocked.join_link_id).await;
    let change = service.begin(call).await?;
    join_links::lock(&change, unlocked.join_link_id).await?;
    let open_invitations = lock_offered(&change, call.subject, unlocked.organisation_id).await?;
    // Mark the invitation as accepted first. If a check below fails, the transaction is rolled back.
    let accepted = settlement::end(&change, id, Settlement::AcceptedBy(call.subject)).await?;
    let Some(mut accepted) = accepted else {
        // The invitation is not pending, or is for somebody else. Succeed only if this caller has already accepted it.
        let current = invitation::Entity::find_by_id(id).one(change.connection()).await?;
        let current = current.ok_or(Error::InvitationNotFound)?;
        require_invitee(service, &change, call, &current).await?;
        let state = current.state_at(change.now);
        if state != State::Accepted {
            return Err(Error::NotPending(state));
        }
        return finish(service, change, current).await;
    };
    call.set_organisation(accepted.organisation_id);
    join_links::expire_if_full(&change, accepted.join_link_id).await?;
    require_mailbox(service, &accepted, &link_token, account.as_ref())?;
    if let Some(account) = &account {
        require_bound_above(&change, account, accepted.organisation_id).await?;
    }
    // Lock the inviter's rights, so that the inviter cannot be demoted between the check and the commit.
    let inviter =
        membership::lock_rights(&change, accepted.inviter_id, accepted.organisation_id, change.now)
            .await?;
    let Acceptance { offer, needs_approval, is_first_owner, inviter_kind } =
        evaluate(&change, &accepted, &inviter).await?;
    // A join link is a shared link with which people request their own invitation. It must not give back a membership
    // or role that the invitee has lost. That was checked when they used the link, but may have changed since.
    join_links::admit(&change, &mut accepted).await?;
    // The account's address may have changed since the invitation. The policy must allow the new address, too.
    let email = account.as_ref().map_or(email.as_str(), |account| &account.email);
    if email != accepted.email {
        let policy = organisation::invitation_policy(&change, accepted.organisation_id).await?;
        offers::require_address(&change, &policy, email).await?;
    }
    // The token's address may be out of date, too. So the mailbox of a link's invitation is remembered in any case.
    if email != accepted.email || accepted.join_link_id.is_some() {
        let place = [accepted.organisation_id];
        former_mailbox::remember(
            &change,
            &service.mailbox_key,
            &accepted.email,
            call.subject,
            place,
        )
        .await?;
    }
    if sign_in_policy.refuses_password_accounts()
        && let Some(account) = &account
        && needs_directory(&change, &accepted, account).await?
    {
        return Err(Error::DirectoryRequired);
    }
    call.require_strength(sign_in_policy.strength())?;
    people::remember_caller(&change, call).await?;
    if needs_approval {
        accepted.access_request_id =
            approval_required::request_approval(service, &change, &accepted, &offer.roles).await?;
    }
    if accepted.access_request_id.is_none() {
        let grantor = match is_first_owner {
            true => Grantor::of_first_owner(),
            false => grantor_of(&accepted, inviter_kind, &inviter),
        };
        fulfil_invitation(&change, &accepted, &grantor, offer, open_invitations).await?;
    }
    finish(service, change, accepted).await
}

/// Commits. The response has the invitation, and the URL to which the invitee is sent next.
async fn finish(
    service: &Organisations,
    change: Change<'_>,
    accepted: invitation::Model,
) -> Result<AcceptInvitationResponse, Error> {
    let now = change.now;
    let redirect_url = redirect_url::find(service, &change, &accepted, now).await?;
    let organisation =
        organisation::Entity::find_by_id(accepted.organisation_id).one(change.connection()).await?;
    let answer = AcceptInvitationResponse {
        invitation: Some(for_invitee(accepted.into_proto(now))),
        redirect_url,
        organisation_display_name: organisation.map(|it| it.display_name).unwrap_or_default(),
    };
    change.commit(answer).await
}

/// Returns true if the invitee must sign in through their directory (SSO) before they can accept.
///
/// Call this only for an organisation that refuses password accounts.
async fn needs_directory(
    connection: &db::Connection,
    accepted: &invitation::Model,
    account: &Account,
) -> Result<bool, Error> {
    // The account already signs in through a directory.
    if account.is_linked {
        return Ok(false);
    }
    // A password from before the invitation is tolerated. A newer one is not. Otherwise the invitee could avoid SSO by
    // signing up, or by enrolling through another organisation's invitation.
    let has_new_password = account.password_since.is_some_and(|since| since >= accepted.created_at);
    if !has_new_password {
        return Ok(false);
    }
    // SSO is possible only if a directory serves the domain of the address.
    let domain = account.email.rsplit('@').next().unwrap_or_default();
    let root = organisation::root(connection, accepted.organisation_id).await?;
    Ok(directory::offers_sso(connection, root, domain).await?)
}

/// Runs [`acceptance::evaluate`] for one invitation. `inviter` holds the inviter's rights.
async fn evaluate(
    change: &Change<'_>,
    accepted: &invitation::Model,
    inviter: &Rights,
) -> Result<Acceptance, Error> {
    // This transaction has already marked the invitation as accepted, but only a pending one passes the evaluation.
    let offered = [invitation::Model { state: State::Pending, ..accepted.clone() }];
    let inviters =
        InviterRights::from([((accepted.inviter_id, accepted.organisation_id), inviter.clone())]);
    let evaluated = acceptance::evaluate(change, &offered, &inviters, change.now).await?.pop();
    evaluated.unwrap_or(Err(Error::InvitationNotFound))
}

#[cfg(test)]
mod tests;
