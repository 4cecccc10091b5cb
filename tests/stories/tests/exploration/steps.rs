//! The steps that people, providers and staff can take.

use self::{Step::*, Way::*};
use crate::{
    imports::Credentials,
    oracle::{Outcome, succeeds},
    truth::{Address, Person, Provider},
    world::World,
};

/// A number is the position of an account, an invitation or a listed conflict.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    Enter(Person, Way),
    /// The platform owner decides a conflict truthfully.
    Decide(usize),
    /// A person begins SSO, and says that they cannot prove that the account is theirs.
    CannotProve(Person, Provider),

    Hire(Person, Address, Report),
    Rename(Person, Address, Report),
    Dismiss(Person, Provider, Report),
    /// A leaver returns as a new user of the provider, with new identifiers.
    Recreate(Person, Address),
    /// SCIM sends a person who had this address, and left before Usher heard of them.
    SendPredecessor(Person, Address),
    Send(Person, Provider),
    /// The provider looks the `userName` up, and overwrites the user that it finds.
    SendByName(Person, Provider),
    SendInCapitals(Person, Provider),
    SendDelete(Person, Provider),
    /// SCIM creates a user whose `userName` is this address of a colleague, and sends no name.
    SendWithUserName(Person, Address),
    /// SCIM reports a dismissal, with a further email at which the person has an account.
    DismissWithAlias(Person, Address),

    GiveDomain(Provider),
    RemoveDomain,
    ReleaseDomain,
    DeleteDirectory(Provider),

    Separate(usize),
    Erase(usize),
    Suspend(usize),
    Resume(usize),
    Vouch(usize),
    /// An account that nobody has used gets a direct role.
    AddMember(usize),
    RequireSso,
    /// Another organisation, which requires strong MFA, sends all further invitations. Only prepared states take this.
    NewOrganisationWithMfa,

    Import(Person, Address, Credentials),

    Invite(Address),
    Reissue(usize),
    /// The help desk sends a new link.
    Resend(usize),
    Revoke(usize),
    Accept(Person, usize),

    AddPasskey(Person),
    AddSocialIdentity(Person),
    AddPassword(Person),

    ChangeAddress(Person, Address),
    AddRecoveryAddress(Person, Address),
    RequestAddress(Person, Address),
    ConfirmAddress(Person),
    UndoAddress(Person),
    DecideDispute(usize),

    /// A person stops at the challenge of a sign-in. [`Way::Finish`] goes on.
    Begin(Person, Way),
}

impl Step {
    /// Returns the name of the step, or of its way in.
    pub fn kind(self) -> String {
        let text = if let Enter(_, way) = self { format!("{way:?}") } else { format!("{self:?}") };
        text.chars().take_while(|letter| *letter != '(').collect()
    }
}

/// Whether SCIM sends a change at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Report {
    Reported,
    Unreported,
}

/// A way into an account.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Way {
    Sso(Provider),
    /// SCIM has reported a leaver, but the provider still signs them in, with their last address.
    SsoAsLeaver(Provider),
    /// SSO from the page of the account that the person is signed in to.
    Connect(Provider),
    Password(Address),
    Reset(Address),
    ResetByStaff(usize),
    Passkey(usize),
    Social,
    JoinByPassword(usize),
    JoinByPasskey(usize),
    JoinBySocial(usize),
    /// The provider does not verify the address, so the link alone proves it.
    JoinBySso(usize, Provider),
    OldSession,
    Finish,
}

impl Way {
    pub fn provider(self) -> Option<Provider> {
        match self {
            Sso(provider) | SsoAsLeaver(provider) | Connect(provider) | JoinBySso(_, provider) => {
                Some(provider)
            }
            _ => None,
        }
    }

    pub fn invitation(self) -> Option<usize> {
        match self {
            JoinByPassword(index)
            | JoinByPasskey(index)
            | JoinBySocial(index)
            | JoinBySso(index, _) => Some(index),
            _ => None,
        }
    }
}

impl World {
    /// Takes a step, waits for its consequences, and judges them. Even a refused step may have some.
    pub async fn take(&mut self, step: Step) -> Outcome {
        let outcome = self.perform(step).await;
        succeeds(outcome)?;
        self.settle().await;
        self.truth.judge_accounts(None).and(outcome)
    }

    async fn perform(&mut self, step: Step) -> Outcome {
        match step {
            Enter(who, way) => self.enter(who, way).await,
            Begin(who, way) => self.begin_and_wait(who, way).await,
            Decide(conflict) => self.decide(conflict).await,
            CannotProve(who, provider) => self.begin_without_proof(who, provider).await,
            Hire(who, address, report) | Rename(who, address, report) => {
                self.employ(who, address, report).await
            }
            Dismiss(who, provider, report) => self.dismiss(who, provider, report).await,
            Recreate(who, address) => self.recreate(who, address).await,
            SendPredecessor(who, address) => self.send_predecessor(who, address).await,
            Send(who, provider) => self.send(who, provider).await,
            SendByName(who, provider) => self.send_by_name(who, provider).await,
            SendInCapitals(who, provider) => self.send_in_capitals(who, provider).await,
            SendDelete(who, provider) => self.send_delete(who, provider).await,
            SendWithUserName(who, address) => self.send_with_user_name(who, address).await,
            DismissWithAlias(who, address) => self.dismiss_with_alias(who, address).await,
            GiveDomain(provider) => self.give_domain(provider).await,
            RemoveDomain => self.remove_domain().await,
            ReleaseDomain => self.release_domain().await,
            DeleteDirectory(provider) => self.delete_directory(provider).await,
            Separate(account) => self.separate(account).await,
            Erase(account) => self.erase(account).await,
            Suspend(account) => self.suspend(account).await,
            Resume(account) => self.resume(account).await,
            Vouch(account) => self.vouch(account).await,
            AddMember(account) => self.add_member(account).await,
            RequireSso => self.require_sso().await,
            NewOrganisationWithMfa => self.create_organisation_with_mfa().await,
            Import(who, address, credentials) => self.import(who, address, credentials).await,
            Invite(address) => self.invite(address).await,
            Reissue(invitation) => self.reissue(invitation).await,
            Resend(invitation) => self.resend(invitation).await,
            Revoke(invitation) => self.revoke(invitation).await,
            Accept(who, invitation) => self.accept(who, invitation).await,
            AddPasskey(who) => self.add_passkey(who).await,
            AddSocialIdentity(who) => self.add_social_identity(who).await,
            AddPassword(who) => self.add_password(who).await,
            ChangeAddress(who, address) | AddRecoveryAddress(who, address) => {
                self.request_address(who, address, matches!(step, AddRecoveryAddress(..))).await?;
                self.confirm_address(who).await
            }
            RequestAddress(who, address) => self.request_address(who, address, false).await,
            ConfirmAddress(who) => self.confirm_address(who).await,
            UndoAddress(who) => self.undo_address(who).await,
            DecideDispute(account) => self.decide_dispute(account).await,
        }
    }
}
