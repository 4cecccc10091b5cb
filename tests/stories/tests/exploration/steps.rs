//! The steps, and those that are possible in a state.

use api::identity::v1::AccountMail;

use self::{Report::*, Step::*, Way::*};
use crate::{
    oracle::Outcome,
    truth::{ADDRESSES, Address, Identifiers, PEOPLE, PROVIDERS, Person, Policy, Provider, Truth},
    world::World,
};

/// A number is the position of an account, an invitation or a listed conflict.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    Enter(Person, Way),
    /// The platform owner decides a conflict truthfully.
    Decide(usize),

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
    /// SCIM creates a user whose `userName` is this address of a colleague.
    SendWithUserName(Person, Address),
    /// SCIM reports a dismissal, with a further email at which the person has an account.
    DismissWithAlias(Person, Address),

    GiveDomain(Provider),
    RemoveDomain,
    DeleteDirectory(Provider),

    Separate(usize),
    Erase(usize),
    /// Another organisation sends all further invitations. Only prepared states take this step.
    NewOrganisation(Policy),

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

/// A family of steps.
#[derive(Clone, Copy)]
pub enum Topic {
    Employment,
    Aliases,
    Domains,
    Administration,
    Invitations,
    Credentials,
    Addresses,
    Challenges,
}

impl Topic {
    pub const ALL: &[Self] = &[
        Self::Employment,
        Self::Aliases,
        Self::Domains,
        Self::Administration,
        Self::Invitations,
        Self::Credentials,
        Self::Addresses,
        Self::Challenges,
    ];

    pub fn steps(self, truth: &Truth) -> Vec<Step> {
        let of_each =
            |steps: fn(&Truth, Person) -> Vec<Step>| PEOPLE.map(|who| steps(truth, who)).concat();
        match self {
            Self::Employment => [of_each(changes_at_providers), scim_requests(truth)].concat(),
            Self::Aliases => of_each(aliases),
            Self::Domains => domains(truth),
            Self::Administration => administration(truth),
            Self::Invitations => invitations(truth),
            Self::Credentials => of_each(credentials),
            Self::Addresses => of_each(addresses),
            Self::Challenges => of_each(challenges),
        }
    }
}

impl World {
    pub async fn take(&mut self, step: Step) -> Outcome {
        match step {
            Enter(who, way) => self.enter(who, way).await,
            Begin(who, way) => self.begin_and_wait(who, way).await,
            Decide(conflict) => self.decide(conflict).await,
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
            DeleteDirectory(provider) => self.delete_directory(provider).await,
            Separate(account) => self.separate(account).await,
            Erase(account) => self.erase(account).await,
            NewOrganisation(policy) => self.create_organisation(policy).await,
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

/// Returns every way in that a person can try, with all that they have or once had.
pub fn ways(truth: &Truth, who: Person) -> Vec<Way> {
    let mut ways = Vec::new();
    let session = truth.sessions.get(&who);
    let own_directory = |address| {
        truth.directory_of(address).filter(|provider| truth.address_at(who, *provider).is_some())
    };
    for provider in PROVIDERS.into_iter().filter(|provider| truth.is_connected(*provider)) {
        ways.extend(truth.address_at(who, provider).map(|_| Sso(provider)));
        ways.extend(truth.is_known_leaver(who, provider).then_some(SsoAsLeaver(provider)));
    }
    if let Some(session) = session.filter(|session| session.provider.is_none()) {
        ways.extend(
            truth.accounts[session.account].shown.address.and_then(own_directory).map(Connect),
        );
    }
    for (index, account) in truth.accounts_of(who) {
        ways.extend(account.shown.address.filter(|_| account.had_password).map(Password));
        ways.extend(account.passkey.is_some().then_some(Passkey(index)));
        ways.extend(account.had_social_identity.then_some(Social));
    }
    for address in ADDRESSES.into_iter().filter(|address| truth.reader_of(*address) == Some(who)) {
        let mut shown = truth.accounts.iter().map(|account| &account.shown);
        let is_used = shown.any(|shown| {
            !shown.is("invited") && [shown.address, shown.recovery_address].contains(&Some(address))
        });
        ways.extend(is_used.then_some(Reset(address)));
    }
    for (index, invitation) in truth.pending_invitations() {
        let account = &truth.accounts[invitation.account];
        let has_joined = account.holder == Some(who) && account.is_personal;
        if invitation.invitee == who && invitation.link.is_some() && !has_joined {
            ways.extend([JoinByPassword(index), JoinByPasskey(index), JoinBySocial(index)]);
            ways.extend(
                own_directory(invitation.address).map(|provider| JoinBySso(index, provider)),
            );
        }
    }
    ways.extend(session.map(|_| OldSession));
    ways.extend(truth.attempts.contains_key(&who).then_some(Finish));
    ways
}

fn changes_at_providers(truth: &Truth, who: Person) -> Vec<Step> {
    let mut steps = Vec::new();
    let employers = Vec::from_iter(
        PROVIDERS.into_iter().filter(|provider| truth.address_at(who, *provider).is_some()),
    );
    for provider in &employers {
        steps.extend([Reported, Unreported].map(|report| Dismiss(who, *provider, report)));
    }
    for address in ADDRESSES {
        let Some(owner) = truth.owner_of(address) else { continue };
        let user = truth.users.get(&(who, owner));
        if truth.reader_of(address).is_some() {
            steps.extend(user.is_none().then_some(SendPredecessor(who, address)));
        } else if employers.contains(&owner) {
            steps.extend([Reported, Unreported].map(|report| Rename(who, address, report)));
        } else if employers.is_empty() {
            steps.extend([Reported, Unreported].map(|report| Hire(who, address, report)));
            let returns = user.is_some_and(|user| user.address == address && !user.is_recreated);
            steps.extend(returns.then_some(Recreate(who, address)));
        }
    }
    steps
}

fn scim_requests(truth: &Truth) -> Vec<Step> {
    let mut steps = Vec::new();
    for (&(who, provider), user) in &truth.users {
        steps.push(Send(who, provider));
        steps.extend(match (user.scim_id, truth.identifiers) {
            (Some(_), _) if !user.is_active => Some(SendDelete(who, provider)),
            (None, Identifiers::Okta | Identifiers::Broker | Identifiers::Nicknames) => {
                Some(SendByName(who, provider))
            }
            (None, Identifiers::Entra) => Some(SendInCapitals(who, provider)),
            _ => None,
        });
    }
    steps
}

fn aliases(truth: &Truth, who: Person) -> Vec<Step> {
    let step = |address| {
        let user = truth.users.get(&(who, truth.directory_of(address)?))?;
        let mut own = truth.accounts_of(who).map(|(_, account)| account.shown.address);
        match truth.reader_of(address) {
            _ if !user.is_active || user.address == address => None,
            Some(_) => user.scim_id.is_none().then_some(SendWithUserName(who, address)),
            None => own.any(|own| own == Some(address)).then_some(DismissWithAlias(who, address)),
        }
    };
    ADDRESSES.into_iter().filter_map(step).collect()
}

fn domains(truth: &Truth) -> Vec<Step> {
    let mut steps = Vec::new();
    for provider in PROVIDERS.into_iter().filter(|provider| truth.is_connected(*provider)) {
        let has_domain = truth.directory_of(Address::Staff) == Some(provider);
        steps.push(if has_domain { RemoveDomain } else { GiveDomain(provider) });
        let is_in_use = provider == Provider::Seller || truth.domain_owner == provider;
        steps.extend(is_in_use.then_some(DeleteDirectory(provider)));
    }
    steps
}

fn administration(truth: &Truth) -> Vec<Step> {
    let mut steps = Vec::new();
    for (index, _) in PEOPLE.into_iter().flat_map(|who| truth.accounts_of(who)) {
        steps.extend([Separate(index), Erase(index)]);
    }
    steps
}

fn invitations(truth: &Truth) -> Vec<Step> {
    let is_at_work =
        |address: &Address| *address != Address::Home && truth.reader_of(*address).is_some();
    let mut steps = Vec::from_iter(ADDRESSES.into_iter().filter(is_at_work).map(Invite));
    for (index, invitation) in truth.pending_invitations() {
        steps.push(Revoke(index));
        if truth.reader_of(invitation.address).is_some() {
            steps.extend([Reissue(index), Resend(index)]);
        }
        steps.extend(
            truth.sessions.get(&invitation.invitee).map(|_| Accept(invitation.invitee, index)),
        );
    }
    steps
}

fn credentials(truth: &Truth, who: Person) -> Vec<Step> {
    let Some(session) = truth.sessions.get(&who) else { return Vec::new() };
    let mut steps = vec![AddSocialIdentity(who), AddPassword(who)];
    steps.extend(truth.accounts[session.account].passkey.is_none().then_some(AddPasskey(who)));
    steps
}

fn addresses(truth: &Truth, who: Person) -> Vec<Step> {
    let has_mail = |kind| truth.mails.contains_key(&(who, kind));
    let mut steps = Vec::from_iter(has_mail(AccountMail::EmailChanged).then_some(UndoAddress(who)));
    for (index, account) in truth.accounts_of(who) {
        steps.extend(account.shown.disputing_address.map(|_| DecideDispute(index)));
    }
    let Some(session) = truth.sessions.get(&who) else { return steps };
    steps.extend(has_mail(AccountMail::EmailConfirmation).then_some(ConfirmAddress(who)));
    for address in ADDRESSES.into_iter().filter(|address| truth.reader_of(*address) == Some(who)) {
        if truth.accounts[session.account].shown.address != Some(address) {
            steps.extend(
                [ChangeAddress, RequestAddress, AddRecoveryAddress].map(|step| step(who, address)),
            );
        }
    }
    steps
}

fn challenges(truth: &Truth, who: Person) -> Vec<Step> {
    let is_free = !truth.attempts.contains_key(&who);
    let ways = ways(truth, who).into_iter().filter(|way| is_free && *way != OldSession);
    ways.map(|way| Begin(who, way)).collect()
}
