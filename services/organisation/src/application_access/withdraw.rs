use api::organisation::v1::{WithdrawApplicationAccessRequest, WithdrawApplicationAccessResponse};
use kernel::{Fields, parse_id};
use sea_orm::{ColumnTrait as _, ExprTrait as _};

use crate::{
    Organisations,
    call::Call,
    consequences::{self, Cause},
    domain::{permission::Permission, rights::Denied},
    entity::{
        application,
        application_access::{self, Column as Access},
        group_queue,
    },
    error::Error,
    grants::{Member, withdrawal},
};

/// Removes a member's access to an application. Removing it twice has the same effect as removing it once.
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
    let member = Member::lock(&change, subject, organisation).await?;
    let access = member.as_ref().and_then(|it| it.holding().access.get(&application));
    if !application_access::etag_matches(&etag, access.map(|access| &access.roles)) {
        return Err(Error::EtagMismatch);
    }
    if let Some((member, access)) = member.as_ref().zip(access)
        && access.roles.iter().any(|role| member.bound_roles().contains(&role.id))
    {
        return Err(Denied::FromGroup.into());
    }
    let held = Access::SubjectId
        .eq(subject)
        .and(Access::OrganisationId.eq(organisation))
        .and(Access::ApplicationId.eq(application));
    let difference = withdrawal::delete_access(&change, held).await?;
    if difference.0.is_empty() {
        let usable = application::find_usable(&change, application, organisation).await?;
        usable.ok_or(Error::ApplicationNotFound)?;
    } else {
        group_queue::add_if_provisioned(&change, subject, change.now).await?;
    }
    consequences::apply(&change, difference, Cause::Withdrawal).await?;
    change.commit(WithdrawApplicationAccessResponse {}).await
}
