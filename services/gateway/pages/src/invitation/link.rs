use api::{
    Reason,
    identity::v1::{FindDirectoryRequest, GetUserRequest, SocialProviderChoice, User, UserStatus},
    organisation::v1::{
        InspectInvitationLinkRequest, Invitation, InvitationState, SignInFactor, SignInPolicy,
    },
};
use axum::{
    extract::{FromRequestParts, Path},
    http::{StatusCode, request::Parts},
};
use gateway_web::{
    http::{clients::Gateway, problem::Problem, visitor::Visitor},
    language, markup_with,
    offer::{access, managed_term, terms},
    openid::follow_appearance,
    page,
    request_context::{person, set_appearance, set_help, user},
};
use service::Auth;
use tonic::{Code, Status};
use tonic_types::StatusExt as _;

use super::{
    error::{DeadEnd, Expired, LinkError},
    steps::Steps,
};
use crate::{person_name::TypedName, rights::role_list, second_factor::ReturnTo};

/// The token at the end of an invitation's link, not yet checked.
pub(crate) struct LinkToken(pub String);

impl LinkToken {
    /// Returns the token of a link, if the page `next` accepts its invitation.
    pub fn in_path(next: &str) -> Option<Self> {
        Some(Self(next.strip_prefix("/invitations/")?.strip_suffix("/accept")?.to_owned()))
    }
}

impl<S: Send + Sync> FromRequestParts<S> for LinkToken {
    type Rejection = LinkError;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, LinkError> {
        match Path::<String>::from_request_parts(parts, state).await {
            Ok(Path(token)) => Ok(Self(token)),
            Err(_) => Err(DeadEnd::Invalid.into()),
        }
    }
}

/// A valid link, and what the pages show about its invitation.
#[derive(Clone)]
pub(crate) struct Link {
    pub token: String,
    pub invitation: Invitation,
    /// The name in the enrolment form. It is never the account's, which another tenant may have typed.
    pub name: TypedName,
    pub organisation: String,
    /// The names of the inviter and of the application. The latter is empty if the invitation offers none.
    pub inviter: String,
    pub application: String,
    /// Where a new member goes next: an `http` or `https` URL.
    pub redirect_url: Option<String>,
    /// The address with which the invitee signs in. It may have changed since the invitation, so no page
    /// shows it.
    pub account_email: String,
    /// The approval, the beginning and the end of the offered membership, each as a sentence.
    pub terms: Vec<String>,
    /// True if the invitee's account is in use.
    pub is_enrolled: bool,
    /// The name of the directory for the invited address. Empty if its domain has no directory.
    pub directory: String,
    /// The social providers. Empty at a directory's domain.
    pub providers: Vec<SocialProviderChoice>,
    /// True if the invitee may use a password instead of that directory.
    pub offers_password: bool,
    /// True if the organisation refuses password accounts, and the invitee has not joined that directory yet.
    pub must_join_directory: bool,
    /// True if the invitation has been accepted, perhaps a moment ago by the same form.
    pub is_accepted: bool,
    /// The sign-in policy at the organisation.
    pub policy: SignInPolicy,
    /// True if this browser has done the challenge that comes before the enrolment.
    pub is_proved: bool,
    /// True if a passkey was created in that challenge, which makes the password optional.
    pub is_passwordless: bool,
    /// True if passkeys work at this site.
    pub has_passkeys: bool,
    /// True if they do not, because the site has no host name.
    pub is_at_ip_address: bool,
}

impl Link {
    /// Reads a link whose invitation is not accepted yet. This changes nothing.
    ///
    /// Errors: the page for the reason why the link cannot be used, also if it was used before.
    pub async fn read(gateway: &Gateway, token: LinkToken) -> Result<Self, LinkError> {
        let link = Self::submitted(gateway, token).await?;
        if link.is_accepted { Err(DeadEnd::used(link.redirect_url)) } else { Ok(link) }
    }

    /// Reads the link of a submitted form. This changes nothing.
    ///
    /// An accepted invitation is no error here: the same form may have accepted it a moment ago. Nobody is
    /// signed in yet, so the gateway reads the state of the invitee's account with its own token.
    ///
    /// Errors: the page for the reason why the link cannot be used.
    pub async fn submitted(
        gateway: &Gateway,
        LinkToken(token): LinkToken,
    ) -> Result<Self, LinkError> {
        let request = InspectInvitationLinkRequest { link_token: token.clone() };
        let mut invitations = gateway.invitations(Auth::Anonymous);
        let answer = match invitations.inspect_invitation_link(request).await {
            Ok(answer) => answer.into_inner(),
            Err(status) if [Code::InvalidArgument, Code::NotFound].contains(&status.code()) => {
                let details = status.get_details_error_info();
                match details.and_then(|mut it| it.metadata.remove("help_text")) {
                    Some(text) => set_help(text),
                    None => drop(follow_appearance(gateway, "").await),
                }
                return Err(DeadEnd::Invalid.into());
            }
            Err(status) => return Err(status.into()),
        };
        let invitation = answer.invitation.ok_or_else(Problem::internal)?;
        language::follow_mail(invitation.named_locale());
        set_appearance(answer.appearance);
        set_help(answer.help_text);
        if let Some(end) = DeadEnd::of(Reason::named(&invitation.obstacle)) {
            return Err(end.into());
        }
        match invitation.state() {
            InvitationState::Pending | InvitationState::Accepted => {}
            InvitationState::Declined => return Err(DeadEnd::Declined.into()),
            InvitationState::Revoked => return Err(DeadEnd::Revoked.into()),
            InvitationState::Expired => {
                let organisation = answer.organisation_display_name;
                let expired = Expired { token, organisation, inviter: answer.inviter_display_name };
                return Err(page(StatusCode::GONE, expired).into());
            }
            InvitationState::Unspecified => return Err(Problem::internal().into()),
        }
        let is_accepted = invitation.state() == InvitationState::Accepted;
        // This lookup is not optional: without it, the page would offer a password to a person who needs SSO.
        let request = FindDirectoryRequest { email: invitation.email.clone() };
        let mut directories = gateway.directories(Auth::Anonymous);
        let (invitee, directory) =
            tokio::join!(invitee(gateway, &invitation), directories.find_directory(request));
        let invitee = invitee.map_err(own_call_problem)?;
        let mut directory = directory?.into_inner();
        let mut terms = terms(&invitation, "", gateway.clock.now());
        match managed_term(&invitee, &directory, &answer.root_id) {
            Some(term) => terms.push(term),
            None if directory.root_id.is_empty() || directory.root_id == answer.root_id => {}
            // The directory of another root has nothing to do with this person.
            None => directory.display_name.clear(),
        }
        let policy = answer.sign_in_policy.unwrap_or_default();
        let awaits_sso = !invitee.provisioned_by_id.is_empty()
            && invitee.has_password == Some(false)
            && !invitee.is_passwordless();
        let is_enrolled = match invitee.status() {
            UserStatus::Invited if is_accepted => return Err(DeadEnd::Used.into()),
            UserStatus::Invited => false,
            UserStatus::Active => true,
            UserStatus::Suspended | UserStatus::Disposed | UserStatus::Unspecified => {
                return Err(DeadEnd::AccountUnusable.into());
            }
        };
        Ok(Self {
            token,
            name: TypedName::new(&invitation.display_name, &answer.given_name, &answer.family_name),
            terms,
            invitation,
            organisation: answer.organisation_display_name,
            inviter: answer.inviter_display_name,
            application: answer.application_display_name,
            account_email: invitee.email,
            redirect_url: Some(answer.redirect_url).filter(|url| is_for_browsers(url)),
            is_enrolled,
            is_accepted,
            policy,
            must_join_directory: policy.refuses_password_accounts()
                && !directory.display_name.is_empty()
                && invitee.directory_id.is_empty(),
            directory: directory.display_name,
            providers: directory.social_providers,
            offers_password: !policy.refuses_password_accounts()
                && !awaits_sso
                && (invitee.directory_id.is_empty() || invitee.is_platform_owner),
            is_proved: false,
            is_passwordless: false,
            has_passkeys: gateway.has_passkeys,
            is_at_ip_address: !gateway.has_passkeys,
        })
    }

    /// Reads the link to which the page `next` belongs, and gives the present page its branding.
    ///
    /// `None` for other pages, and for a link that cannot be used.
    pub async fn behind(gateway: &Gateway, next: &str) -> Option<Self> {
        let (token, _) = next.strip_prefix("/invitations/")?.split_once('/')?;
        Self::read(gateway, LinkToken(token.to_owned())).await.ok()
    }

    /// Returns the name of another person who is signed in at this browser.
    pub fn other_person(&self) -> Option<String> {
        person().filter(|_| user().is_some_and(|user| user.id != self.invitation.invitee_id))
    }

    /// Returns true if the invitee is signed in at this browser.
    pub fn is_signed_in(&self) -> bool {
        user().is_some_and(|user| user.id == self.invitation.invitee_id)
    }

    /// Returns true if a challenge comes before the name and the password: a code to the phone, or a strong factor.
    pub fn needs_challenge(&self) -> bool {
        let factor = self.policy.sign_in_factor();
        !self.is_proved
            && (factor == SignInFactor::Strong
                || factor == SignInFactor::Code && self.policy.requires_phone())
    }

    /// Returns true unless a new passkey replaces the password.
    pub fn needs_password(&self) -> bool {
        !self.is_passwordless
    }

    /// Returns true if the enrolment form has a button for a passkey. A policy that demands a strong factor offers one
    /// in its challenge instead.
    pub fn offers_passkey(&self) -> bool {
        self.has_passkeys && !self.is_proved && self.policy.sign_in_factor() != SignInFactor::Strong
    }

    /// Returns true if the enrolment form offers a passkey, or takes back the name that was typed before one.
    pub fn needs_script(&self) -> bool {
        self.offers_passkey() || self.is_passwordless
    }

    /// Returns the number of steps of an enrolment with a challenge: the invitation, the challenge, the recovery codes
    /// of a strong factor, and the last form.
    pub fn step_count(&self, is_passwordless: bool) -> usize {
        if is_passwordless || self.policy.sign_in_factor() == SignInFactor::Strong { 4 } else { 3 }
    }

    /// Returns the progress at the enrolment form, which is the first and the last step. `None` if it is the only one.
    pub fn steps(&self) -> Option<Steps> {
        let count = self.step_count(self.is_passwordless);
        let current = if self.is_proved { count } else { 1 };
        (self.is_proved || self.needs_challenge()).then_some(Steps { current, count })
    }

    /// Returns the way from a challenge back to one of this link's forms.
    pub fn return_to(&self, form: &str) -> ReturnTo {
        let page = ReturnTo::page(&format!("/invitations/{}/{form}", self.token));
        ReturnTo { link: Some(Box::new(self.clone())), ..page }
    }

    /// Returns true if the forms offer social providers. These are refused wherever a password is.
    pub fn offers_providers(&self) -> bool {
        self.offers_password && !self.is_proved && !self.providers.is_empty()
    }

    /// Returns true if the enrolment asks for a phone number.
    pub fn asks_for_phone(&self) -> bool {
        // The button for a passkey skips the first form, and its challenge asks only for a required number.
        if self.is_passwordless && self.policy.sign_in_factor() != SignInFactor::Strong {
            return !self.policy.requires_phone() && !self.invitation.phone.is_empty();
        }
        !self.is_proved && (self.policy.requires_phone() || !self.invitation.phone.is_empty())
    }

    /// Notes whether this browser has done the challenge. Returns the visitor, without any other challenge.
    pub async fn follow_challenge(&mut self, gateway: &Gateway, visitor: Visitor) -> Visitor {
        let challenge = gateway.link_challenge(&visitor, &self.invitation.invitee_id).await;
        self.is_proved = challenge.is_some();
        self.is_passwordless = challenge.is_some_and(|it| it.passwordless);
        if self.is_proved { visitor } else { Visitor { challenge_token: String::new(), ..visitor } }
    }

    /// Returns the way from a second factor back to this invitation, which is then accepted.
    pub fn acceptance(&self) -> ReturnTo {
        self.return_to("accept").with("accept", "1")
    }

    /// Says who invites whom, and with which roles.
    pub fn offer(&self) -> String {
        // If a service account has invited, the organisation does.
        let inviter = if self.inviter.is_empty() { &self.organisation } else { &self.inviter };
        let count = self.invitation.roles.len();
        let roles = role_list(&self.invitation.role_display_names);
        let email = &self.invitation.email;
        let values = [("inviter", &**inviter), ("email", email), ("roles", &roles)];
        if self.application.is_empty() {
            return markup_with("join-offer", count, &values);
        }
        let membership = markup_with("join-offer-organisation", count, &values);
        format!("{membership} {}", access(&self.invitation, &self.application))
    }
}

/// Returns true for a URL that a browser opens as a page.
fn is_for_browsers(url: &str) -> bool {
    ["https://", "http://"].iter().any(|scheme| url.starts_with(scheme))
}

async fn invitee(gateway: &Gateway, invitation: &Invitation) -> Result<User, Status> {
    let own = gateway.peers.own().await?;
    let request = GetUserRequest { id: invitation.invitee_id.clone(), ..Default::default() };
    let answer = gateway.users(own).get_user(request).await?.into_inner();
    Ok(answer.user.unwrap_or_default())
}

/// Converts an error of a call with the gateway's own token.
///
/// Such an error is not the fault of the person. Unless the service is only unavailable, the configuration is
/// wrong.
fn own_call_problem(status: Status) -> Problem {
    match status.code() {
        Code::Unavailable | Code::DeadlineExceeded | Code::Cancelled => status.into(),
        code => {
            tracing::error!(
                ?code,
                "a service refused the gateway's own account; check its service secret"
            );
            Problem::internal()
        }
    }
}
