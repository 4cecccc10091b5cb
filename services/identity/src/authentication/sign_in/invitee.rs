use api::organisation::v1::{
    InspectInvitationLinkRequest, InvitationState, ReserveJoinLinkUseRequest,
    invitation_service_client::InvitationServiceClient,
    join_link_service_client::JoinLinkServiceClient,
};
use db::Transaction;
use kernel::{PersonName, Uuid, parse_id};
use service::Auth;
use tonic::Code;

use super::{Challenge, ChallengeProgress, Policy};
use crate::{
    Identity,
    entity::{directory, user},
    error::Error,
};

/// The person whom a pending invitation is for.
pub(crate) struct Invitee {
    pub id: Uuid,
    pub link_token: String,
    pub email: String,
    /// The name in this invitation. May be empty.
    pub name: PersonName,
    /// The number that the inviter has named. May be empty.
    pub phone: String,
    /// The policy of the invitation's organisation, and of those that the person is in.
    pub policy: Policy,
    /// True if the organisation refuses password accounts.
    pub wants_directory: bool,
    is_from_join_link: bool,
}

/// Returns the invitee of a link whose invitation is still pending.
pub(crate) async fn find(identity: &Identity, link_token: String) -> Result<Invitee, Error> {
    let mut client = InvitationServiceClient::new(identity.peers.organisation(Auth::Anonymous));
    let request = InspectInvitationLinkRequest { link_token: link_token.clone() };
    let answer = client.inspect_invitation_link(request).await;
    let answer = match answer {
        Ok(answer) => answer.into_inner(),
        Err(status) if status.code() == Code::NotFound => return Err(Error::LinkInvalid),
        Err(status) => return Err(Error::Peer(Box::new(status))),
    };
    let invitation = answer.invitation.ok_or(Error::LinkInvalid)?;
    if invitation.obstacle == api::Reason::JoinLinkFull.as_str() {
        return Err(Error::JoinLinkFull);
    }
    let is_paused = invitation.obstacle == api::Reason::OrganisationSuspended.as_str();
    match invitation.state() {
        InvitationState::Pending if is_paused => Err(Error::OrganisationSuspended),
        // The invitation cannot be accepted, so nobody should choose a password for it.
        InvitationState::Pending if !invitation.obstacle.is_empty() => Err(Error::LinkRevoked),
        InvitationState::Pending => {
            let id = parse_id(&invitation.invitee_id).map_err(|_| Error::LinkInvalid)?;
            let policy =
                Policy::fetch(identity, id, parse_id(&invitation.organisation_id).ok()).await?;
            // The address may be at the directory of another root, which does not count here.
            let wants_directory = Policy::require(answer.sign_in_policy)?
                .refuses_password_accounts()
                && policy.requires_sso;
            Ok(Invitee {
                id,
                link_token,
                email: invitation.email,
                name: PersonName {
                    display_name: invitation.display_name,
                    given_name: answer.given_name,
                    family_name: answer.family_name,
                },
                phone: invitation.phone,
                policy,
                wants_directory,
                is_from_join_link: !invitation.join_link_id.is_empty(),
            })
        }
        InvitationState::Expired => Err(Error::LinkExpired),
        InvitationState::Accepted => Err(Error::LinkUsed),
        InvitationState::Revoked | InvitationState::Declined => Err(Error::LinkRevoked),
        InvitationState::Unspecified => Err(Error::LinkInvalid),
    }
}

/// Returns the invitee as [`find`] does, or `None` if the link does not work.
///
/// A full join link stays an error. Otherwise an SSO sign-in would go on without the link, and activate the account.
pub(crate) async fn find_pending(
    identity: &Identity,
    link_token: String,
) -> Result<Option<Invitee>, Error> {
    match find(identity, link_token).await {
        Err(
            Error::LinkInvalid
            | Error::LinkExpired
            | Error::LinkRevoked
            | Error::LinkUsed
            | Error::OrganisationSuspended,
        ) => Ok(None),
        found => found.map(Some),
    }
}

impl Invitee {
    /// Reserves a use of the invitation's join link, if it has one, so that the new account can accept it.
    ///
    /// Call it just before each transaction that may activate the account. A refused password or an abandoned
    /// sign-in then takes no place from others.
    pub(crate) async fn reserve_use(&self, identity: &Identity) -> Result<(), Error> {
        if !self.is_from_join_link {
            return Ok(());
        }
        // Serves 0.6: without a token, it would refuse the caller before it says that it lacks the RPC.
        let auth = identity.own_auth("")?;
        let mut client = JoinLinkServiceClient::new(identity.peers.organisation(auth));
        let request = ReserveJoinLinkUseRequest { link_token: self.link_token.clone() };
        let Err(status) = client.reserve_join_link_use(request).await else { return Ok(()) };
        match status.code() {
            // Serves 0.6: it reserves nothing. It has just verified the link, and its acceptance keeps to the maximum.
            Code::Unimplemented => Ok(()),
            Code::FailedPrecondition | Code::NotFound => Err(Error::PeerRefusal(Box::new(status))),
            _ => Err(Error::Peer(Box::new(status))),
        }
    }

    /// Locks the user, and begins the challenge of their enrolment. `phone` is the number that they have entered.
    ///
    /// Errors: [`Error::AlreadyEnrolled`]. The link of an invitation proves nothing about an account that is in use.
    /// [`Error::DirectoryRequired`] if the organisation refuses password accounts, and the address has a directory.
    pub(crate) async fn lock(
        self,
        identity: &Identity,
        tx: &Transaction,
        phone: Option<String>,
    ) -> Result<Challenge, Error> {
        let user = user::lock(tx, self.id).await?.ok_or(Error::LinkInvalid)?;
        if user.status != user::Status::Invited {
            return Err(Error::AlreadyEnrolled);
        }
        if self.wants_directory && directory::is_on_at(tx, user.domain()).await? {
            return Err(Error::DirectoryRequired);
        }
        let progress =
            ChallengeProgress::of_link(self.policy, &user, &self.email, identity.clock.now());
        Ok(Challenge::new(
            identity,
            user,
            ChallengeProgress { phone, invited_phone: self.phone, ..progress },
        ))
    }
}
