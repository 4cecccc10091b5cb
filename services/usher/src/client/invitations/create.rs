use api::organisation::v1::{
    CreateInvitationRequest, Invitation, invitation_service_client::InvitationServiceClient,
};

use super::{
    super::{lookup, refusal::to_error, session::Session},
    Invitee,
};

/// Invites one person.
pub(super) async fn create(
    session: &mut Session,
    invitee: Invitee,
) -> anyhow::Result<Option<Invitation>> {
    let organisation_id = lookup::organisation(session, &invitee.organisation).await?;
    let application_id =
        lookup::application(session, &invitee.application, &organisation_id).await?;
    let request = CreateInvitationRequest {
        invitation: Some(Invitation {
            organisation_id,
            email: invitee.invitee,
            roles: invitee.role,
            first_name: invitee.first_name,
            last_name: invitee.last_name,
            institution: invitee.institution,
            attributes: invitee.attributes.into_map(),
            phone: invitee.phone,
            locale: invitee.locale,
            application_id,
            application_roles: invitee.application_role,
            skip_default_application: invitee.skip_default_application,
            personal_message: invitee.message,
            ..Default::default()
        }),
        ..Default::default()
    };
    let mut client = InvitationServiceClient::new(session.organisation().await?);
    let answer = client.create_invitation(request).await.map_err(|it| to_error(&it))?;
    Ok(answer.into_inner().invitation)
}
