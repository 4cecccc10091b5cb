//! What follows an SSO sign-in: the person joins the organisation that their directory names.
//!
//! The invitation is made before the challenge, so that the organisation's sign-in policy counts, unless the account's
//! holder must agree first. It is accepted in the person's name once they have a session. If that fails, it stays
//! pending, and their next sign-in tries again.

use api::{
    identity::v1::SessionTokens,
    organisation::v1::{
        AcceptInvitationRequest, OfferDirectoryJoiningRequest, OfferDirectoryJoiningResponse,
        invitation_service_client::InvitationServiceClient,
        join_link_service_client::JoinLinkServiceClient,
    },
};
use kernel::{EmailAddress, Uuid, parse_id};
use sea_orm::EntityTrait as _;
use service::Auth;
use tonic::Code;

use super::scim_provisioning::waiting_users;
use crate::{
    Identity,
    authentication::sign_in::sso::linking::FederatedLogin,
    entity::{directory, scim_user, user},
    error::Error,
};

/// Returns true if a root's own directory has deactivated the SCIM user of an account that it had not bound.
///
/// That suspends no account, so the sign-in must look for the user.
pub(crate) async fn is_deactivated(
    identity: &Identity,
    row: &directory::Model,
    subject: &str,
    verified: Option<&EmailAddress>,
) -> Result<bool, Error> {
    let database = identity.database.read();
    let Some(email) = verified.filter(|_| row.root_id.is_some()) else { return Ok(false) };
    let account = user::of_email(email).one(database).await?;
    let Some(account) = account.filter(|account| !account.is_bound_to(row.id)) else {
        return Ok(false);
    };
    let record = scim_user::Entity::find_by_id((account.id, row.id)).one(database).await?;
    Ok(record.is_some_and(|record| !record.is_active)
        && user::of_subject(row.id, subject).one(database).await?.is_none())
}

/// Has a person invited, if their directory's people join somewhere. Returns that organisation.
pub(crate) async fn offer(
    identity: &Identity,
    row: &directory::Model,
    subject: &str,
    verified: Option<&EmailAddress>,
    locale: &str,
) -> Result<Option<Uuid>, Error> {
    let linked = user::of_subject(row.id, subject).one(identity.database.read()).await?;
    let Some(email) = linked.map(|account| account.email).or(verified.map(ToString::to_string))
    else {
        return Ok(None);
    };
    Ok(parse_id(&ask(identity, row.id, email, locale).await?.organisation_id).ok())
}

/// Completes a sign-in that has got these tokens. A failure is only logged, because the person is signed in.
pub(crate) async fn complete(
    identity: &Identity,
    login: &FederatedLogin,
    tokens: Option<&SessionTokens>,
) {
    let Some(tokens) = tokens else { return };
    if let Err(error) = Box::pin(follow(identity, login, tokens)).await {
        let reason = tonic::Status::from(error);
        let directory = login.directory;
        tracing::warn!(%directory, code = ?reason.code(), "a person has signed in, but has not joined");
    }
}

async fn follow(
    identity: &Identity,
    login: &FederatedLogin,
    tokens: &SessionTokens,
) -> Result<(), Error> {
    if login.was_linked && !login.joins {
        return Ok(());
    }
    let database = identity.database.read();
    let account = user::of_subject(login.directory, &login.subject).one(database).await?;
    let row = directory::by_id(login.directory).one(database).await?;
    let Some((account, row)) = account.zip(row) else { return Ok(()) };
    // At a root's own directory, a SCIM user also waits for an unused account, and for its holder's consent.
    let email = login.vouched_email.as_deref();
    if row.root_id.is_some()
        && let Some(waiting) =
            waiting_users::find_for_holder(database, &row, &account, &login.subject, email).await?
    {
        waiting_users::bind_for_holder(identity, row.id, waiting, account.id).await;
    }
    if !login.joins {
        return Ok(());
    }
    let offered = ask(identity, row.id, account.email, &login.locale).await?;
    let OfferDirectoryJoiningResponse { invitation_id: id, link_token, .. } = offered;
    if !id.is_empty() {
        let peer = identity.peers.organisation(Auth::Bearer(tokens.access_token.as_str().into()));
        let request = AcceptInvitationRequest { id, link_token, ..Default::default() };
        let accepted = InvitationServiceClient::new(peer).accept_invitation(request).await;
        accepted.map_err(|status| Error::PeerRefusal(Box::new(status)))?;
    }
    Ok(())
}

async fn ask(
    identity: &Identity,
    directory: Uuid,
    email: String,
    locale: &str,
) -> Result<OfferDirectoryJoiningResponse, Error> {
    let peer = identity.peers.organisation(identity.own_auth("clients.read")?);
    let request = OfferDirectoryJoiningRequest {
        directory_id: directory.to_string(),
        email,
        locale: locale.to_owned(),
    };
    match JoinLinkServiceClient::new(peer).offer_directory_joining(request).await {
        // Serves 0.6: nobody joins by a directory there.
        Err(status) if status.code() == Code::Unimplemented => Ok(Default::default()),
        answer => Ok(answer.map_err(|status| Error::Peer(Box::new(status)))?.into_inner()),
    }
}
