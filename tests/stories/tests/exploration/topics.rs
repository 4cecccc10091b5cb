//! The steps that are possible in a state.

use api::identity::v1::AccountMail;

use crate::{
    identifiers::Identifiers,
    imports::Credentials,
    steps::{Report::*, Step, Step::*, Way, Way::*},
    truth::{ADDRESSES, Address, PEOPLE, PROVIDERS, Person, Provider, Truth},
};

/// A family of steps.
#[derive(Clone, Copy)]
pub enum Topic {
    Employment,
    Aliases,
    Domains,
    Administration,
    Imports,
    Invitations,
    OwnWays,
    Addresses,
    Challenges,
}

impl Topic {
    pub const ALL: &[Self] = &[
        Self::Employment,
        Self::Aliases,
        Self::Domains,
        Self::Administration,
        Self::Imports,
        Self::Invitations,
        Self::OwnWays,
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
            Self::Imports => of_each(imports),
            Self::OwnWays => of_each(own_ways),
            Self::Addresses => of_each(addresses),
            Self::Challenges => of_each(challenges),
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
        let has_joined = truth.accounts[invitation.account].holder == Some(who);
        if invitation.link.0 == who && !has_joined {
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
        // The mailbox of a released domain opens its account again, so its company must not pass it on.
        if address == Address::Staff && truth.is_domain_released {
            continue;
        }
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
        steps.extend(match (&user.scim_id, truth.identifiers) {
            (Some(_), _) if !user.is_active => Some(SendDelete(who, provider)),
            (None, Identifiers::Okta | Identifiers::Nicknames) => Some(SendByName(who, provider)),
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
    // Staff release a domain only once its mailbox is the right person's.
    let reader = truth.reader_of(Address::Staff);
    let is_safe = truth.accounts.iter().all(|account| {
        let addresses = [account.shown.address, account.shown.recovery_address];
        !addresses.contains(&Some(Address::Staff)) || reader.is_none() || account.holder == reader
    });
    let is_free = truth.directory_of(Address::Staff).is_none() && !truth.is_domain_released;
    steps.extend((is_free && is_safe).then_some(ReleaseDomain));
    steps
}

fn administration(truth: &Truth) -> Vec<Step> {
    let mut steps = Vec::from_iter((!truth.requires_sso).then_some(RequireSso));
    for (index, account) in truth.accounts.iter().enumerate() {
        let is_listed = account.shown.address.is_some() || account.holder.is_some();
        let Some(who) = truth.person_of(index).filter(|_| is_listed) else { continue };
        if account.shown.status.is_none() {
            continue;
        }
        steps.extend([Separate(index), Erase(index)]);
        steps.extend((!account.is_suspended).then_some(Suspend(index)));
        let is_employed =
            PROVIDERS.iter().any(|provider| truth.address_at(who, *provider).is_some());
        let is_due = account.is_suspended && !account.is_closed || is_employed;
        steps.extend((account.shown.is("suspended") && is_due).then_some(Resume(index)));
        if account.holder.is_none() {
            steps.extend((!account.shown.is_member).then_some(AddMember(index)));
            continue;
        }
        let Some(reader) = account.shown.address.and_then(|address| truth.reader_of(address))
        else {
            continue;
        };
        steps.push(Enter(reader, ResetByStaff(index)));
        if let Some(provider) = truth.directory_at(account).filter(|_| reader == who) {
            steps.extend([Vouch(index), CannotProve(who, provider)]);
        }
    }
    steps
}

/// The operator imports a person at their own address, unless the dry run shows another's account there.
fn imports(truth: &Truth, who: Person) -> Vec<Step> {
    let is_taken = |address| {
        let mut accounts = truth.accounts.iter().enumerate();
        accounts.any(|(index, account)| {
            account.shown.address == Some(address) && truth.person_of(index) != Some(who)
        })
    };
    let address = ADDRESSES.into_iter().find(|address| truth.reader_of(*address) == Some(who));
    let address = address.filter(|address| !truth.imported.contains(&who) && !is_taken(*address));
    let kinds = [Credentials::Password, Credentials::None, Credentials::Unverified];
    address.into_iter().flat_map(|address| kinds.map(|kind| Import(who, address, kind))).collect()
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

fn own_ways(truth: &Truth, who: Person) -> Vec<Step> {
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
