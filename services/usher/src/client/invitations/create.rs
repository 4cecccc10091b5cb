use api::organisation::v1::{
    CreateInvitationRequest, Invitation, invitation_service_client::InvitationServiceClient,
};

use super::{
    super::{connection::Connection, refusal::to_error},
    Invitee,
};

/// Invites one person.
pub(super) async fn create(
    mut client: InvitationServiceClient<Connection>,
    invitee: Invitee,
) -> anyhow::Result<Option<Invitation>> {
    let request = CreateInvitationRequest {
        invitation: Some(Invitation {
            organisation_id: invitee.organisation,
            email: invitee.invitee,
            roles: invitee.role,
            first_name: invitee.first_name,
            last_name: invitee.last_name,
            institution: invitee.institution,
            phone: invitee.phone,
            locale: invitee.locale,
            application_id: invitee.application,
            application_roles: invitee.application_role,
            personal_message: invitee.message,
            ..Default::default()
        }),
        ..Default::default()
    };
    let answer = client.create_invitation(request).await.map_err(|it| to_error(&it))?;
    Ok(answer.into_inner().invitation)
}
