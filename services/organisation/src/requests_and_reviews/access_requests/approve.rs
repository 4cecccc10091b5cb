use api::organisation::v1::{ApproveAccessRequestRequest, ApproveAccessRequestResponse};
use kernel::{Fields, parse_id};
use sea_orm::EntityTrait as _;

use super::{already_settled, reload, require_domain, require_pending, require_to_decide};
use crate::{
    Organisations,
    domain::{access_request::Reason, rights::Rights},
    entity::{
        access_request::{Model, State},
        application, invitation, membership, organisation, sign_in_policy,
    },
    error::Error,
    foundation::{call::Call, change::Change, grants::Holding},
    members::memberships::accounts::account_of,
    requests_and_reviews::access_requests,
    shared_rules::{
        approvals::lifecycle::{self, Decision},
        consequences::{Cause, requests, settlement},
        offers::{
            self, join_links,
            recipient::{Recipient, fulfil_invitation},
        },
    },
};

/// Approves an access request and grants what it asks for.
///
/// Needs `requests.decide` at the organisation and, at this moment, the right to grant everything that the request
/// asks for. Nobody decides on their own request, and no inviter decides on their invitation. Only the first
/// decision counts.
///
/// The requester must still be a member, unless the request comes from an accepted invitation.
///
/// Event: `organisation.access_request.approved.v1`, and the events of what is granted. The requester and the
/// other possible approvers get emails.
pub(crate) async fn approve(
    service: &Organisations,
    call: &Call,
    request: ApproveAccessRequestRequest,
) -> Result<ApproveAccessRequestResponse, Error> {
    let ApproveAccessRequestRequest { id, reason, request_id: _ } = request;
    let mut fields = Fields::default();
    let id = fields.read("id", parse_id(&id));
    let reason = fields.read("reason", Reason::parse(&reason));
    let (Some(id), Some(reason)) = (id, reason) else {
        return Err(Error::Invalid(fields));
    };

    let database = service.database.read();
    let visible = access_requests::find_visible_to(database, id, call, service.clock.now()).await?;
    let present_email = match &visible {
        Some(found) => fetch_email_for_sso(service, found).await?,
        None => None,
    };

    let change = service.begin(call).await?;
    let found = visible.ok_or(Error::AccessRequestNotFound)?;
    let offered =
        settlement::lock_offered(&change, found.requester_id, found.organisation_id).await?;
    let rights = lock_both(&change, call, &found).await?;
    let offer = authorise(&change, call, &found, &rights, present_email).await?;
    rights.require_active()?;
    let grantor = call.grantor(&rights, found.requester_id);
    let decision =
        Decision { by: Some(call.subject), reason: reason.as_str(), ..Default::default() };
    if !lifecycle::conclude(&change, &found, State::Approved, decision).await? {
        return Err(already_settled(&change, &found).await?);
    }
    if let Some(id) = found.invitation_id {
        let invitation = invitation::Entity::find_by_id(id).one(change.connection()).await?;
        let mut invitation = invitation.ok_or(Error::InvitationNotFound)?;
        join_links::admit(&change, &mut invitation).await?;
        fulfil_invitation(&change, &invitation, &grantor, offer, offered).await?;
    } else {
        let subject = found.requester_id;
        let requester =
            Recipient { subject, organisation: found.organisation_id, keeps_access: false };
        requester.give(&change, &grantor, offer, Cause::Approval(id, offered)).await?;
    }
    let access_request = Some(reload(&change, &found).await?);
    change.commit(ApproveAccessRequestResponse { access_request }).await
}

/// Asks the identity service for the address of an invitee who would join an organisation that requires SSO.
///
/// They are free to change it while they wait, and this service's copy may be late.
async fn fetch_email_for_sso(
    service: &Organisations,
    found: &Model,
) -> Result<Option<String>, Error> {
    let Model { requester_id, organisation_id, .. } = *found;
    let database = service.database.read();
    let now = service.clock.now();
    if found.invitation_id.is_none()
        || found.state_at(now) != State::Pending
        || !sign_in_policy::at(database, organisation_id).await?.refuses_password_accounts()
        || membership::find_not_ended(database, requester_id, organisation_id, now).await?.is_some()
    {
        return Ok(None);
    }
    Ok(Some(account_of(service, requester_id, false).await?.email))
}

/// Locks the memberships of the caller and the requester, and returns the caller's rights.
///
/// A demotion and the end of a membership therefore happen before or after this transaction.
async fn lock_both(change: &Change<'_>, call: &Call, found: &Model) -> Result<Rights, Error> {
    let Model { requester_id, organisation_id, .. } = *found;
    // The grant changes the requester's membership. If two people decide on each other's requests, both
    // transactions must lock the two memberships in the same order.
    if requester_id < call.subject {
        membership::lock_membership(change, requester_id, organisation_id).await?;
    }
    let rights = membership::lock_rights(change, call.subject, organisation_id, change.now).await?;
    membership::lock_membership(change, requester_id, organisation_id).await?;
    Ok(call.usable(change, rights, organisation_id).await?)
}

/// Checks that the caller may grant the request and the requester may have it. Returns what it asks for, as it is now.
///
/// A requested application cannot be removed before the transaction ends.
async fn authorise(
    change: &Change<'_>,
    call: &Call,
    found: &Model,
    rights: &Rights,
    present_email: Option<String>,
) -> Result<Holding, Error> {
    let Model { requester_id, organisation_id, .. } = *found;
    let offer = require_to_decide(change, call, found, rights, call.grantor_kind()).await?;
    require_pending(found, change.now)?;
    if let Some(application) = found.requested_application() {
        let usable = application::find_usable(change, application, organisation_id).await?;
        if usable.is_none() || !application::lock_against_removal(change, application).await? {
            return Err(Error::ApplicationNotFound);
        }
    } else if let Some(email) = present_email {
        let policy = organisation::invitation_policy(change, organisation_id).await?;
        offers::require_address(change, &policy, &email).await?;
    } else {
        require_domain(change, requester_id, organisation_id).await?;
    }
    let offer = offer.ok_or(Error::RoleNotFound)?;
    if found.invitation_id.is_none() && !requests::lock_requester(change, found).await? {
        return Err(Error::MemberRequired);
    }
    // A proposal is about one membership. The person has not asked for a new one.
    if found.proposed_by.is_some()
        && membership::find_not_ended(change, requester_id, organisation_id, change.now)
            .await?
            .is_none()
    {
        return Err(Error::MemberRequired);
    }
    Ok(offer)
}
