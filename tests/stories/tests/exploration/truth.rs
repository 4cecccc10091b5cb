//! Who is who: the people, their users at the providers, and the true holder of each account.

use std::{
    collections::{BTreeMap, BTreeSet},
    hash::{Hash, Hasher},
};

use api::identity::v1::AccountMail;
use serde_json::Value;

use crate::steps::Way;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Person {
    Ann,
    Alan,
}

pub const PEOPLE: [Person; 2] = [Person::Ann, Person::Alan];

/// An identity provider with its directory.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Provider {
    #[default]
    Seller,
    Buyer,
}

pub const PROVIDERS: [Provider; 2] = [Provider::Seller, Provider::Buyer];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Address {
    /// At the domain that changes hands.
    Staff,
    /// At the domain that the seller keeps.
    Kept,
    /// Ann's private address.
    Home,
}

pub const ADDRESSES: [Address; 3] = [Address::Staff, Address::Kept, Address::Home];

impl Address {
    pub fn email(self) -> String {
        match self {
            Self::Staff => "a.smith@staff.example",
            Self::Kept => "smith@seller.example",
            Self::Home => "ann@home.example",
        }
        .to_owned()
    }

    pub fn parse(email: &str) -> Option<Self> {
        ADDRESSES.into_iter().find(|address| address.email() == email)
    }
}

/// The subjects and `externalId`s that both providers send.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Identifiers {
    /// The `objectId` as both.
    #[default]
    Entra,
    /// The user ID as both.
    Okta,
    /// One UUID as both, at a provider that Usher does not recognise.
    Uuids,
    /// The `objectId`, and the mail nickname as `externalId`.
    Nicknames,
    /// Two unrelated UUIDs.
    Broker,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Policy {
    #[default]
    Open,
    StrongMfa,
    SsoRequired,
}

/// A random value, which does not tell two states apart.
#[derive(Clone, Default)]
pub struct Random<T = String>(pub T);

impl<T> Hash for Random<T> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

#[derive(Clone, Default, Hash)]
pub struct Truth {
    pub identifiers: Identifiers,
    pub policy: Policy,
    /// The company that owns the domain of [`Address::Staff`], even if its directory no longer lists it.
    pub domain_owner: Provider,
    pub is_domain_removed: bool,
    pub deleted_directories: BTreeSet<Provider>,
    pub users: BTreeMap<(Person, Provider), ProviderUser>,
    /// Steps name accounts and invitations by their position here.
    pub accounts: Vec<Account>,
    pub invitations: Vec<Invitation>,
    pub sessions: BTreeMap<Person, Session>,
    pub attempts: BTreeMap<Person, Attempt>,
    /// The link or code in the last email of each kind to a person, with its address.
    pub mails: BTreeMap<(Person, AccountMail), (Address, Random)>,
}

/// A person's user at a provider.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct ProviderUser {
    pub address: Address,
    /// True if SCIM has sent that address. A `DELETE` has none.
    pub is_address_sent: bool,
    pub is_active: bool,
    /// True if it replaces an earlier user of the same person, which had other identifiers.
    pub is_recreated: bool,
    /// The account whose SCIM `id` the provider has noted.
    pub scim_id: Option<usize>,
}

#[derive(Clone, Default, Hash)]
pub struct Account {
    pub id: Random,
    pub shown: Shown,
    pub holder: Option<Person>,
    /// True once the holder has signed in.
    pub is_personal: bool,
    pub is_member: bool,
    /// The provider through which the holder has signed in, until staff undo that.
    pub link: Option<Provider>,
    /// The providers that have sent the holder with SCIM.
    pub records: BTreeSet<Provider>,
    /// The last of them, until staff end that or a link takes its place.
    pub provisioner: Option<Provider>,
    /// True if `provisioner` has let the account go, and only keeps it SSO-only until its next link.
    pub is_released: bool,
    /// True once staff have ended a link or a provisioning.
    pub had_directory: bool,
    /// The addresses that the holder does not have, as far as a provider has told Usher.
    pub lost_addresses: BTreeSet<Address>,
    /// True if Usher has refused to give the holder's SCIM user to another employee, who may read the mailbox.
    pub is_contested: bool,
    /// The directory in whose conflict the account has lost its address. It stays that company's.
    pub retired_by: Option<Provider>,
    /// True if a provider has told Usher that the holder has left.
    pub is_closed: bool,
    /// The provider whose deactivation keeps it suspended.
    pub deactivated_by: Option<Provider>,
    /// True if staff must resume it: a conflict or its decision has suspended it, or they have deleted the directory
    /// that has deactivated it, or separated it from that.
    pub needs_resume: bool,
    /// True from an SSO sign-in or a deactivation until a password reset.
    pub has_lost_own_ways: bool,
    pub had_password: bool,
    pub had_social_identity: bool,
    /// The private key and the user handle.
    pub passkey: Option<Random<(Vec<u8>, Value)>>,
}

/// An account as staff see it in Usher.
#[derive(Clone, Default, PartialEq, Eq, Hash)]
pub struct Shown {
    /// `None` for a placeholder.
    pub address: Option<Address>,
    pub recovery_address: Option<Address>,
    /// The earlier address whose reader wants the account back.
    pub disputing_address: Option<Address>,
    /// `None` if the account no longer exists.
    pub status: Option<String>,
}

impl Shown {
    pub fn is(&self, status: &str) -> bool {
        self.status.as_deref() == Some(status)
    }
}

#[derive(Clone, Hash)]
pub struct Invitation {
    pub id: Random,
    pub address: Address,
    /// The account that Usher has invited.
    pub account: usize,
    /// The person who read the mailbox when the present link was sent.
    pub invitee: Person,
    /// `None` if the invitee has left, and lost their emails.
    pub link: Option<Random>,
    pub is_pending: bool,
}

#[derive(Clone, Hash)]
pub struct Session {
    pub token: Random,
    pub account: usize,
    pub provider: Option<Provider>,
}

/// A sign-in that waits at a challenge, or at a reset link.
#[derive(Clone, Hash)]
pub struct Attempt {
    pub way: Way,
    /// The address that the provider has sent.
    pub address: Option<Address>,
    pub challenge: Random,
    pub link: Random,
    /// True if its invitation link has been replaced or revoked since.
    pub is_withdrawn: bool,
    /// True if the invited account has enrolled in another way since.
    pub is_overtaken: bool,
}

impl Truth {
    /// Returns the company that owns the domain of an address.
    pub fn owner_of(&self, address: Address) -> Option<Provider> {
        match address {
            Address::Staff => Some(self.domain_owner),
            Address::Kept => Some(Provider::Seller),
            Address::Home => None,
        }
    }

    /// Returns the directory that lists the domain of an address.
    pub fn directory_of(&self, address: Address) -> Option<Provider> {
        let is_removed = address == Address::Staff && self.is_domain_removed;
        self.owner_of(address).filter(|owner| self.is_connected(*owner) && !is_removed)
    }

    pub fn is_connected(&self, provider: Provider) -> bool {
        !self.deleted_directories.contains(&provider)
    }

    /// Returns the person who reads a mailbox.
    pub fn reader_of(&self, address: Address) -> Option<Person> {
        let Some(owner) = self.owner_of(address) else { return Some(Person::Ann) };
        PEOPLE.into_iter().find(|who| self.address_at(*who, owner) == Some(address))
    }

    /// Returns the address of a person's user at a provider, if that user is active.
    pub fn address_at(&self, who: Person, provider: Provider) -> Option<Address> {
        self.users.get(&(who, provider)).filter(|user| user.is_active).map(|user| user.address)
    }

    pub fn accounts_of(&self, who: Person) -> impl Iterator<Item = (usize, &Account)> {
        let accounts = self.accounts.iter().enumerate();
        accounts.filter(move |(_, account)| {
            account.holder == Some(who) && account.shown.status.is_some()
        })
    }

    pub fn pending_invitations(&self) -> impl Iterator<Item = (usize, &Invitation)> {
        self.invitations.iter().enumerate().filter(|(_, invitation)| invitation.is_pending)
    }

    pub fn position_of(&self, id: &str) -> usize {
        self.accounts.iter().position(|account| account.id.0 == id).expect("a known account")
    }

    /// Gives a person an active user with this address.
    pub fn employ(&mut self, who: Person, provider: Provider, address: Address) {
        let new = ProviderUser {
            address,
            is_address_sent: false,
            is_active: true,
            is_recreated: false,
            scim_id: None,
        };
        let user = self.users.entry((who, provider)).or_insert(new);
        user.is_address_sent &= user.address == address;
        *user = ProviderUser { address, is_active: true, ..*user };
        for account in self.accounts.iter_mut().filter(|account| account.holder == Some(who)) {
            account.is_closed = false;
        }
    }

    /// Deactivates a person's user. They lose the emails to that company's addresses.
    pub fn dismiss(&mut self, who: Person, provider: Provider) {
        self.user(who, provider).is_active = false;
        let lost = Vec::from_iter(
            ADDRESSES.into_iter().filter(|address| self.owner_of(*address) == Some(provider)),
        );
        self.mails.retain(|(reader, _), (address, _)| *reader != who || !lost.contains(address));
        for invitation in &mut self.invitations {
            invitation
                .link
                .take_if(|_| invitation.invitee == who && lost.contains(&invitation.address));
        }
    }

    pub fn user(&mut self, who: Person, provider: Provider) -> &mut ProviderUser {
        self.users.get_mut(&(who, provider)).expect("a user")
    }

    pub fn subject(&self, who: Person, provider: Provider) -> String {
        let is_recreated = self.users[&(who, provider)].is_recreated;
        let number = format!("{}{}{}", who as u8, provider as u8, u8::from(is_recreated));
        match self.identifiers {
            Identifiers::Okta => format!("00ub0oNGTSWTBKOLG{number}"),
            _ => format!("0a21f0f2-8d2a-4f8e-bf98-7363c4aed{number}"),
        }
    }

    pub fn external_id(&self, who: Person, provider: Provider) -> String {
        match self.identifiers {
            Identifiers::Entra | Identifiers::Okta | Identifiers::Uuids => {
                self.subject(who, provider)
            }
            Identifiers::Broker => self.subject(who, provider).replace('a', "b"),
            Identifiers::Nicknames => {
                let email = self.users[&(who, provider)].address.email();
                email.split('@').next().expect("a nickname").to_owned()
            }
        }
    }
}
