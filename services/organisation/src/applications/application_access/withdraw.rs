use api::organisation::v1::{WithdrawApplicationAccessRequest, WithdrawApplicationAccessResponse};
use kernel::{Fields, parse_id};

use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{application, application_access},
    error::Error,
    foundation::{call::Call, grants::Member},
    members::memberships::departure,
    shared_rules::consequences::settlement,
};

/// Removes a member's access to an application. Removing it twice has the same effect as removing it once.
///
/// Their open invitations and requests for the application at this organisation end, too.
///
/// This also works if the organisation was moved and can no longer use the application.
///
/// Needs `applications.grant` at the organisation of the membership. Event:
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
    settlement::lock_offered(&change, subject, organisation).await?;
    let member = Member::lock(&change, subject, organisation).await?;
    let access = member.as_ref().and_then(|it| it.holding().access.get(&application));
    if !application_access::etag_matches(&etag, access.map(|access| &access.roles)) {
        return Err(Error::EtagMismatch);
    }
    if !departure::withdraw_access(&change, member.as_ref(), application).await? {
        let usable = application::find_usable(&change, application, organisation).await?;
        usable.ok_or(Error::ApplicationNotFound)?;
    }
    change.commit(WithdrawApplicationAccessResponse {}).await
}
