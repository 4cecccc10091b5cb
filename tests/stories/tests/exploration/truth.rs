//! Who is who: the people, their users at the providers, and the true holder of each account.

use std::{
    collections::{BTreeMap, BTreeSet},
    hash::{Hash, Hasher},
};

use api::identity::v1::{AccountMail, SessionTokens};
use serde_json::Value;

use crate::{identifiers::Identifiers, steps::Way};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Person {
    Ann,
    Alan,
}

pub const PEOPLE: [Person; 2] = [Person::Ann, Person::Alan];

impl Person {
    pub fn colleague(self) -> Self {
        PEOPLE[1 - self as usize]
    }

    pub fn parse(name: &str) -> Option<Self> {
        PEOPLE.into_iter().find(|who| format!("{who:?}") == name)
    }
}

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

/// A random value, which does not tell two states apart.
#[derive(Clone, Default)]
pub struct Random<T = String>(pub T);

impl<T> Hash for Random<T> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

#[derive(Clone, Default, Hash)]
pub struct Truth {
    pub identifiers: Identifiers,
    pub requires_sso: bool,
    /// The company that owns the domain of [`Address::Staff`], even if its directory no longer lists it.
    pub domain_owner: Provider,
    pub is_domain_removed: bool,
    pub is_domain_released: bool,
    pub imported: BTreeSet<Person>,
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
#[derive(Clone, Hash)]
pub struct ProviderUser {
    pub address: Address,
    pub is_active: bool,
    /// True if it replaces an earlier user of the same person, which had other identifiers.
    pub is_recreated: bool,
    /// The SCIM `id` that the provider has noted.
    pub scim_id: Option<Random>,
    /// The account that Usher's last SCIM response has named.
    pub account: Option<usize>,
    /// The user as Usher has last accepted it.
    pub record: Option<Record>,
    /// The address with which SCIM has created the user.
    pub first_address: Option<Address>,
}

/// A user in a SCIM request.
#[derive(Clone, Copy, Hash)]
pub struct Record {
    pub address: Address,
    /// A further email.
    pub alias: Option<Address>,
    /// `None` for a login name, and for a deleted user.
    pub user_name: Option<Address>,
    pub is_active: bool,
}

#[derive(Clone, Default, Hash)]
pub struct Account {
    pub id: Random,
    pub shown: Shown,
    /// The person whose account it is, once it is in use.
    pub holder: Option<Person>,
    /// True if a provider has told Usher that the holder has left.
    pub is_closed: bool,
    /// True if staff have suspended it.
    pub is_suspended: bool,
    /// True if staff have vouched for its address, and no sign-in has used that yet.
    pub is_open_to_sso: bool,
    /// True if staff have vouched for its address, and no SCIM user has used that yet.
    pub is_open_to_scim: bool,
    /// The address that is its subject, until SCIM reports that the holder has lost that address.
    pub address_subject: Option<Address>,
    /// The work address that the holder has given up by themselves.
    pub moved_from: Option<Address>,
    pub had_password: bool,
    pub had_social_identity: bool,
    /// The private key and the user handle.
    pub passkey: Option<Random<(Vec<u8>, Value)>>,
}

/// An account as staff see it in Usher.
#[derive(Clone, Debug, Default, Hash)]
pub struct Shown {
    /// `None` for a placeholder.
    pub address: Option<Address>,
    pub recovery_address: Option<Address>,
    /// The earlier address whose reader wants the account back.
    pub disputing_address: Option<Address>,
    /// `None` if the account no longer exists.
    pub status: Option<String>,
    pub name: Option<Person>,
    /// Empty without a link to a directory.
    pub subject: String,
    /// True for a member of the organisation that sends invitations.
    pub is_member: bool,
    /// The people whose group has given it a role.
    pub teams: BTreeSet<Person>,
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
    /// The person who read the mailbox when the invitation was made.
    pub invitee: Person,
    /// The present link, and the person who has got it. Leavers keep theirs.
    pub link: (Person, Random),
    /// True if the other person has read the mailbox since.
    pub has_changed_hands: bool,
    /// True if a provider has told Usher that the invitee has left.
    pub is_closed: bool,
    pub is_pending: bool,
}

impl Invitation {
    /// Returns the token of the link, or an empty one if the person does not have it.
    pub fn link_of(&self, who: Person) -> String {
        let (reader, Random(token)) = &self.link;
        if *reader == who { token.clone() } else { String::new() }
    }
}

#[derive(Clone, Hash)]
pub struct Session {
    pub tokens: Random<SessionTokens>,
    pub account: usize,
    pub provider: Option<Provider>,
}

/// A sign-in that waits at a challenge, or at a reset link.
#[derive(Clone, Hash)]
pub struct Attempt {
    pub way: Way,
    /// The address that the provider has sent, or that the link went to.
    pub address: Option<Address>,
    pub challenge: Random,
    pub link: Random,
    /// True if its invitation link has been replaced or revoked since.
    pub is_withdrawn: bool,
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

    /// Returns the directory that lists the domain of an account.
    pub fn directory_at(&self, account: &Account) -> Option<Provider> {
        self.directory_of(account.shown.address?)
    }

    /// Returns true if an account is at another company's domain.
    pub fn is_foreign(&self, account: &Account, provider: Provider) -> bool {
        let owner = account.shown.address.and_then(|address| self.owner_of(address));
        owner.is_some_and(|owner| owner != provider)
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

    /// Returns the holder of an account, or else the person for whom it waits.
    pub fn person_of(&self, index: usize) -> Option<Person> {
        let account = &self.accounts[index];
        let invitation = self.invitations.iter().rfind(|invitation| invitation.account == index);
        account.holder.or(account.shown.name).or(invitation.map(|invitation| invitation.invitee))
    }

    /// Returns true if Usher has an active SCIM user for a person at this address.
    pub fn is_sent_at(&self, who: Person, address: Address) -> bool {
        let records = PROVIDERS.map(|provider| self.users.get(&(who, provider))?.record);
        records.iter().flatten().any(|record| record.is_active && record.address == address)
    }

    pub fn pending_invitations(&self) -> impl Iterator<Item = (usize, &Invitation)> {
        self.invitations.iter().enumerate().filter(|(_, invitation)| invitation.is_pending)
    }

    /// Returns the position of an account, and adds it if it is new.
    pub fn position_of(&mut self, id: &str) -> usize {
        self.accounts.iter().position(|account| account.id.0 == id).unwrap_or_else(|| {
            self.accounts.push(Account { id: Random(id.to_owned()), ..Account::default() });
            self.accounts.len() - 1
        })
    }

    /// Gives a person an active user with this address.
    pub fn employ(&mut self, who: Person, provider: Provider, address: Address) {
        let user = self.users.entry((who, provider)).or_insert(ProviderUser {
            address,
            is_active: true,
            is_recreated: false,
            scim_id: None,
            account: None,
            record: None,
            first_address: None,
        });
        user.address = address;
        user.is_active = true;
        for account in self.accounts.iter_mut().filter(|account| account.holder == Some(who)) {
            account.is_closed = false;
        }
        for invitation in &mut self.invitations {
            invitation.is_closed &= invitation.invitee != who;
            invitation.has_changed_hands |=
                invitation.invitee != who && invitation.address == address;
        }
    }

    /// Deactivates a person's user. They lose the emails about accounts at that company's addresses.
    pub fn dismiss(&mut self, who: Person, provider: Provider) {
        self.user(who, provider).is_active = false;
        let lost = Vec::from_iter(
            ADDRESSES.into_iter().filter(|address| self.owner_of(*address) == Some(provider)),
        );
        self.mails.retain(|(reader, _), (address, _)| *reader != who || !lost.contains(address));
    }

    pub fn user(&mut self, who: Person, provider: Provider) -> &mut ProviderUser {
        self.users.get_mut(&(who, provider)).expect("a user")
    }
}
