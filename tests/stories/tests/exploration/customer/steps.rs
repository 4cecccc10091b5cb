//! What the customer's administrator can try, and what the holder of the account may do meanwhile.

use api::{
    identity::v1::{
        answer_factor_challenge_request::Answer, begin_directory_sign_in_request::Person,
        directory_service_client::DirectoryServiceClient,
        factor_service_client::FactorServiceClient, scim_service_client::ScimServiceClient,
        user_service_client::UserServiceClient, *,
    },
    organisation::v1::{
        invitation_service_client::InvitationServiceClient,
        join_link_service_client::JoinLinkServiceClient,
        membership_service_client::MembershipServiceClient, *,
    },
};
use kernel::Uuid;
use serde_json::{Value, json};
use service::Peer;
use testkit::Signature;

use self::Step::*;
use super::world::{EMAIL, World};
use crate::{
    oracle::{Outcome, Stop, succeeds},
    truth::Random,
    world::{call, token_of},
};

/// The subject of the administrator's own user at the provider, and its `externalId`.
const SUBJECT: &str = "7c9e6679-7425-40de-944b-e07fc1f90ae7";
const OTHER_ID: &str = "16fd2706-8baf-433b-82eb-8c7fada847da";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Step {
    /// The provider claims the address, and the administrator gives every answer that needs no credential.
    SignIn,
    Provision,
    ProvisionInactive,
    /// A user at another address, whose further email is the account's.
    ProvisionWithAlias,
    Rename,
    ChangeExternalId,
    Deactivate,
    Reactivate,
    DeleteUser,
    Invite,
    AddMember,
    /// The administrator has guessed the version that staff would see.
    Vouch,
    DecideSamePerson,
    DecideDifferentPerson,
    Separate,
    RequireSso,
    LetJoin,
    DeleteDirectory,

    HolderJoinsRoot,
    HolderJoinsElsewhere,
    HolderJoinsPlatform,
    OtherTenantInvites,
}

impl Step {
    /// The steps of the search. The others only prepare a state.
    pub const TRIED: &[Self] = &[
        SignIn,
        Provision,
        ProvisionInactive,
        ProvisionWithAlias,
        Rename,
        ChangeExternalId,
        Deactivate,
        Reactivate,
        DeleteUser,
        Invite,
        AddMember,
        Vouch,
        DecideSamePerson,
        DecideDifferentPerson,
        Separate,
        RequireSso,
        LetJoin,
        DeleteDirectory,
        HolderJoinsRoot,
        HolderJoinsElsewhere,
    ];
}

impl World {
    pub async fn perform(&mut self, step: Step) -> Outcome {
        let identity = self.services.identity(&self.administrator);
        let organisation = self.services.organisation(&self.administrator);
        let user_id = self.truth.account.0.clone();
        let other = "other@staff.example";
        match step {
            SignIn => self.sign_in().await,
            Provision => self.scim("POST", user(EMAIL, EMAIL, true)).await,
            ProvisionInactive => self.scim("POST", user(EMAIL, EMAIL, false)).await,
            ProvisionWithAlias => self.scim("POST", user(other, EMAIL, true)).await,
            Rename => self.scim("PUT", user(other, other, true)).await,
            ChangeExternalId => self.scim("PATCH", replace("externalId", OTHER_ID.into())).await,
            Deactivate => self.scim("PATCH", replace("active", false.into())).await,
            Reactivate => self.scim("PATCH", replace("active", true.into())).await,
            DeleteUser => self.scim("DELETE", Value::Null).await,
            Invite => self.invite(&self.administrator, &self.root, EMAIL, "user").await.map(drop),
            AddMember => call!(
                organisation,
                MembershipServiceClient::create_membership,
                CreateMembershipRequest {
                    organisation_id: self.root.clone(),
                    user_id,
                    roles: vec!["user".to_owned()]
                }
            )
            .map(drop),
            Vouch => self.vouch().await,
            DecideSamePerson => self.decide(ConflictDecision::SamePerson).await,
            DecideDifferentPerson => self.decide(ConflictDecision::DifferentPerson).await,
            Separate => call!(
                identity,
                DirectoryServiceClient::remove_directory_identity,
                RemoveDirectoryIdentityRequest { user_id }
            )
            .map(drop),
            RequireSso => self.require_sso().await,
            LetJoin => self.let_join().await,
            DeleteDirectory => call!(
                identity,
                DirectoryServiceClient::delete_directory,
                DeleteDirectoryRequest { id: self.directory.clone() }
            )
            .map(drop),
            HolderJoinsRoot => self.join(&self.root.clone(), "user").await,
            HolderJoinsElsewhere => self.join(&self.elsewhere.clone(), "admin").await,
            HolderJoinsPlatform => self.join(&Uuid::nil().to_string(), "auditor").await,
            OtherTenantInvites => {
                let invitation = self.invite(&self.staff, &self.elsewhere, EMAIL, "admin").await?;
                self.truth.account = Random(invitation.invitee_id);
                self.truth.is_invited = true;
                Ok(())
            }
        }
    }

    pub async fn invite(&self, by: &str, to: &str, email: &str, role: &str) -> Outcome<Invitation> {
        let invitation = Some(Invitation {
            organisation_id: to.to_owned(),
            email: email.to_owned(),
            roles: vec![role.to_owned()],
            ..Default::default()
        });
        let created = call!(
            self.services.organisation(by),
            InvitationServiceClient::create_invitation,
            CreateInvitationRequest { invitation }
        )?;
        Ok(created.invitation.expect("an invitation"))
    }

    /// Accepts an invitation with an access token. Without one, the invitee first enrols. Returns the token.
    pub async fn accept(&self, invitation: &Invitation, token: &str) -> Outcome<String> {
        let mail = call!(
            self.services.organisation(&self.services.mailer),
            InvitationServiceClient::get_invitation_mail,
            GetInvitationMailRequest {
                invitation_id: invitation.id.clone(),
                issue: invitation.issue
            }
        )?;
        let Random(link_token) = token_of(&mail.link);
        let mut token = token.to_owned();
        if token.is_empty() {
            let enrolled = call!(
                self.services.anonymous(),
                UserServiceClient::enrol_user,
                EnrolUserRequest {
                    link_token: link_token.clone(),
                    password: stories::PASSWORD.to_owned(),
                    display_name: "Ann".to_owned(),
                    device: Some(Device { is_browser: true, ..Default::default() }),
                }
            )?;
            token = enrolled.tokens.ok_or(Stop::Refused)?.access_token;
        }
        call!(
            self.services.organisation(&token),
            InvitationServiceClient::accept_invitation,
            AcceptInvitationRequest { id: invitation.id.clone(), link_token }
        )?;
        Ok(token)
    }

    /// The holder accepts an invitation. If the account is bound, the page says who manages it, so nothing is promised.
    async fn join(&mut self, place: &str, role: &str) -> Outcome {
        let invitation = self.invite(&self.staff, place, EMAIL, role).await?;
        self.truth.holder = Random(self.accept(&invitation, &self.truth.holder.0).await?);
        // SCIM may have moved an opened account away, so that the address has got a new one.
        self.truth.is_opened &= self.truth.account.0 == invitation.invitee_id;
        self.truth.account = Random(invitation.invitee_id);
        let account = self.read_account().await.expect("an account");
        let [.., linked, provisioned] = &account;
        self.truth.is_invited = false;
        if place != self.root && linked.is_empty() && provisioned.is_empty() {
            self.truth.protected.get_or_insert(Random(account));
        }
        Ok(())
    }

    pub async fn use_sso(
        &self,
        peer: Peer,
        person: Person,
    ) -> Outcome<FinishDirectorySignInResponse> {
        let claims = json!({"sub": SUBJECT, "oid": SUBJECT, "name": "Mallory", "email": EMAIL, "xms_edov": true});
        self.issuer.answer_with(claims, Signature::Genuine);
        let begun = call!(
            peer,
            DirectoryServiceClient::begin_directory_sign_in,
            BeginDirectorySignInRequest { person: Some(person) }
        )?;
        let (code, state) = self.issuer.visit(&begun.url);
        call!(
            self.services.anonymous(),
            DirectoryServiceClient::finish_directory_sign_in,
            FinishDirectorySignInRequest {
                directory_id: self.directory.clone(),
                browser_token: begun.browser_token,
                code,
                state,
            }
        )
    }

    async fn sign_in(&mut self) -> Outcome {
        let done = self.use_sso(self.services.anonymous(), Person::Email(EMAIL.to_owned())).await?;
        let mut signed_in = done.tokens.and(done.user);
        let token = || done.challenge_token.clone();
        if !token().is_empty() {
            for answer in
                [Answer::Consent(true), Answer::LeaveRoot(true), Answer::CannotProve(true)]
            {
                succeeds(call!(
                    self.services.anonymous(),
                    FactorServiceClient::answer_factor_challenge,
                    AnswerFactorChallengeRequest { challenge_token: token(), answer: Some(answer) }
                ))?;
            }
            signed_in = call!(
                self.services.anonymous(),
                FactorServiceClient::complete_factor_challenge,
                CompleteFactorChallengeRequest { challenge_token: token() }
            )?
            .user;
        }
        self.truth.is_opened |= signed_in.ok_or(Stop::Refused)?.id == self.truth.account.0;
        Ok(())
    }

    /// Creates the administrator's one SCIM user, or changes it.
    async fn scim(&mut self, method: &str, body: Value) -> Outcome {
        let Random(id) = &self.truth.scim_id;
        if id.is_empty() != (method == "POST") {
            return Err(Stop::Refused);
        }
        let answer = call!(
            self.services.anonymous(),
            ScimServiceClient::answer_scim_request,
            AnswerScimRequestRequest {
                token: self.scim_token.clone(),
                method: method.to_owned(),
                path: format!("/Users/{id}").trim_end_matches('/').to_owned(),
                body: body.to_string().into_bytes(),
            }
        )?;
        assert!(answer.status < 429, "SCIM fails with {}", answer.status);
        if answer.status >= 400 {
            return Err(Stop::Refused);
        }
        if method == "POST" {
            let created: Value = serde_json::from_slice(&answer.body).expect("a user");
            self.truth.scim_id = Random(created["id"].as_str().expect("an id").to_owned());
        } else if method == "DELETE" {
            self.truth.scim_id = Random::default();
        }
        Ok(())
    }

    async fn vouch(&self) -> Outcome {
        let directory_id = || self.directory.clone();
        let listed = call!(
            self.services.identity(&self.staff),
            DirectoryServiceClient::list_vouchable_accounts,
            ListVouchableAccountsRequest { directory_id: directory_id() }
        )?;
        let row = listed.accounts.into_iter().next().ok_or(Stop::Refused)?;
        let vouch = api::identity::v1::Vouch {
            user_id: row.account.expect("an account").id,
            etag: row.etag,
        };
        let vouched = call!(
            self.services.identity(&self.administrator),
            DirectoryServiceClient::vouch_for_accounts,
            VouchForAccountsRequest { directory_id: directory_id(), vouches: vec![vouch] }
        )?;
        vouched.skipped_user_ids.is_empty().ok_or(Stop::Refused)
    }

    async fn decide(&self, decision: ConflictDecision) -> Outcome {
        let listed = call!(
            self.services.identity(&self.staff),
            DirectoryServiceClient::list_directory_conflicts,
            ListDirectoryConflictsRequest { directory_id: self.directory.clone() }
        )?;
        let id = listed.conflicts.into_iter().next().ok_or(Stop::Refused)?.id;
        call!(
            self.services.identity(&self.administrator),
            DirectoryServiceClient::resolve_directory_conflict,
            ResolveDirectoryConflictRequest { id, decision: decision.into() }
        )
        .map(drop)
    }

    async fn require_sso(&mut self) -> Outcome {
        let mut policy = SignInPolicy::default();
        policy.set_password_accounts(PasswordAccountPolicy::Refused);
        let wanted = Organisation { sign_in_policy: Some(policy), ..Default::default() };
        self.update_root(&self.administrator, wanted, "sign_in_policy.password_accounts").await?;
        self.truth.requires_sso = true;
        Ok(())
    }

    async fn let_join(&mut self) -> Outcome {
        let joining = Some(DirectoryJoining {
            organisation_id: self.root.clone(),
            roles: vec!["user".to_owned()],
            ..Default::default()
        });
        call!(
            self.services.organisation(&self.administrator),
            JoinLinkServiceClient::set_directory_joining,
            SetDirectoryJoiningRequest { directory_id: self.directory.clone(), joining }
        )?;
        self.truth.lets_join = true;
        Ok(())
    }
}

fn user(name: &str, further_email: &str, is_active: bool) -> Value {
    json!({
        "userName": name,
        "externalId": SUBJECT,
        "displayName": "Mallory",
        "emails": [{"value": name, "type": "work", "primary": true}, {"value": further_email, "type": "other"}],
        "active": is_active,
    })
}

fn replace(path: &str, value: Value) -> Value {
    json!({"Operations": [{"op": "Replace", "path": path, "value": value}]})
}
