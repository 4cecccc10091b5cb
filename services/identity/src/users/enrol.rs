use api::{
    identity::v1::{EnrolUserRequest, EnrolUserResponse},
    organisation::v1::{
        InspectInvitationLinkRequest, InvitationState,
        invitation_service_client::InvitationServiceClient,
    },
};

use kernel::{DisplayName, Fields, Locale, Uuid, parse_id};
use service::Auth;
use tonic::Code;

use super::activation::activate;
use crate::{
    Identity, challenges::parse_token, device::Device, domain::password::NewPassword, error::Error,
};

/// Gives an invited user a name and a password, and signs them in.
///
/// The link is the credential. The organisation service has sealed it, and says who the invitee is. One
/// compare-and-set changes the status from `invited` to `active`. So one link enrols one user, however often
/// it is submitted at once.
///
/// The enrolled user accepts the invitation afterwards. A crash in between loses nothing, because the link
/// then leads to sign-in.
pub(crate) async fn enrol(
    identity: &Identity,
    device: Device,
    request: EnrolUserRequest,
) -> Result<EnrolUserResponse, Error> {
    let EnrolUserRequest { link_token, display_name, password, device: _, locale } = request;
    let mut fields = Fields::default();
    let token = fields.read("link_token", parse_token(link_token));
    let name = fields.read("display_name", DisplayName::parse(&display_name));
    let chosen = fields.read("password", NewPassword::parse(&password));
    let locale = fields.read("locale", Locale::parse(&locale));
    let (Some(token), Some(name), Some(password), Some(locale)) = (token, name, chosen, locale)
    else {
        return Err(Error::Invalid(fields));
    };
    let (id, email) = invitee_of(identity, token).await?;
    let about = [email.as_str(), &display_name];
    let hash = identity.hashing.hash_new(device.from, password, &about, "password").await?;

    let tx = identity.database.begin().await?;
    let user = activate(identity, &tx, id, &name, hash, &locale).await?;
    let session = identity.begin_session(&tx, user.id, &device).await?;
    tx.commit().await?;
    let tokens = identity.tokens(&user, &session)?;
    let device_token = identity.new_device(user.id, device.is_browser);
    Ok(EnrolUserResponse { user: Some(user.into()), tokens: Some(tokens), device_token })
}

/// Returns the invitee and the invited address of a link whose invitation is still pending.
async fn invitee_of(identity: &Identity, link_token: String) -> Result<(Uuid, String), Error> {
    let mut client = InvitationServiceClient::new(identity.peers.organisation(Auth::Anonymous));
    let answer = client.inspect_invitation_link(InspectInvitationLinkRequest { link_token }).await;
    let invitation = match answer {
        Ok(answer) => answer.into_inner().invitation.ok_or(Error::LinkInvalid)?,
        Err(status) if status.code() == Code::NotFound => return Err(Error::LinkInvalid),
        Err(status) => return Err(Error::Peer(Box::new(status))),
    };
    match invitation.state() {
        // The invitation cannot be accepted, so nobody should choose a password for it.
        InvitationState::Pending if !invitation.obstacle.is_empty() => Err(Error::LinkRevoked),
        InvitationState::Pending => {
            let id = parse_id(&invitation.invitee_id).map_err(|_| Error::LinkInvalid)?;
            Ok((id, invitation.email))
        }
        InvitationState::Expired => Err(Error::LinkExpired),
        InvitationState::Accepted => Err(Error::LinkUsed),
        InvitationState::Revoked | InvitationState::Declined => Err(Error::LinkRevoked),
        InvitationState::Unspecified => Err(Error::LinkInvalid),
    }
}
