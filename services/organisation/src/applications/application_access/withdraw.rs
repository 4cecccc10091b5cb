use api::organisation::v1::{WithdrawApplicationAccessRequest, WithdrawApplicationAccessResponse};
use kernel::{Fields, parse_id};

use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{application, application_access, onboarding},
    error::Error,
    foundation::{call::Call, grants::Member},
    members::memberships::departure,
    shared_rules::consequences::settlement,
};

/// Removes a person's access to an application. Removing it twice has the same effect as removing it once.
///
/// Nothing that waits for them brings it back, whether they are a member or not.
///
/// This also works if the organisation was moved and can no longer use the application.
///
/// Needs `applications.grant` at the organisation, and `invitations.revoke` for a person who is only invited. Event:
/// `organisation.application_access.withdrawn.v1`.
pub(crate) async fn withdraw(
    service: &Organisations,
    call: &Call,
    request: WithdrawApplicationAccessRequest,
) -> Result<WithdrawApplicationAccessResponse, Error> {
    let WithdrawApplicationAccessRequest {
        application_id,
        organisation_id,
        user_id,
        request_id: _,
        etag,
    } = request;
    let mut fields = Fields::default();
    let application = fields.read("application_id", parse_id(&application_id));
    let organisation = fields.read("organisation_id", parse_id(&organisation_id));
    let subject = fields.read("user_id", parse_id(&user_id));
    let (Some(application), Some(organisation), Some(subject)) =
        (application, organisation, subject)
    else {
        return Err(Error::Invalid(fields));
    };

    let change = service.begin(call).await?;
    let rights = service.rights(call, &change, organisation).await?;
    rights.require(Permission::ApplicationsGrant)?;
    call.require_no_other_application(Some(application))?;
    let offered = settlement::lock_offered_below(&change, subject, organisation).await?;
    let member = Member::lock(&change, subject, organisation).await?;
    let access = member.as_ref().and_then(|it| it.holding().access.get(&application));
    if !application_access::etag_matches(&etag, access.map(|access| &access.roles)) {
        return Err(Error::EtagMismatch);
    }
    // The invitation is all that an invitee has, so its end needs the right of a revocation.
    for offer in offered.for_application(application).filter(|_| member.is_none()) {
        rights.require(Permission::InvitationsRevoke)?;
        onboarding::note_revocation(&change, offer, call.subject).await?;
    }
    let key = (subject, organisation);
    let mut had_access =
        departure::withdraw_access(&change, key, member.as_ref(), application).await?;
    // Without a membership to lock, the withdrawal may have waited for an undo, an approval or a group that made one.
    if member.is_none()
        && let Some(new) = Member::lock(&change, subject, organisation).await?
    {
        had_access = departure::withdraw_access(&change, key, Some(&new), application).await?;
    }
    if !had_access {
        let usable = application::find_usable(&change, application, organisation).await?;
        usable.ok_or(Error::ApplicationNotFound)?;
    }
    change.commit(WithdrawApplicationAccessResponse {}).await
}
