//! The identifiers under which the providers know people.

use crate::truth::{Person, Provider, Truth};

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
    /// Two numbers. Each person's subject is the other's `externalId`.
    Numbers,
    /// The address as subject, and a UUID as `externalId`.
    Addresses,
    /// Such identifiers, at a directory from a release that accepted them.
    AddressesAtOldDirectory,
}

impl Identifiers {
    /// Returns true if subject and `externalId` are one stable identifier.
    pub fn are_equal(self) -> bool {
        matches!(self, Self::Entra | Self::Okta | Self::Uuids)
    }

    /// Returns true if the directory's settings also say so.
    pub fn must_be_equal(self) -> bool {
        matches!(self, Self::Entra | Self::Okta)
    }

    /// Returns true if the `userName` is the address. Otherwise it is a login name, which no other person gets.
    pub fn has_address_as_user_name(self) -> bool {
        matches!(self, Self::Entra | Self::Okta | Self::Nicknames)
    }
}

impl Truth {
    pub fn subject(&self, who: Person, provider: Provider) -> String {
        match self.identifiers {
            Identifiers::Numbers => self.number(who, provider),
            Identifiers::Addresses | Identifiers::AddressesAtOldDirectory => {
                self.users[&(who, provider)].address.email()
            }
            _ => self.stable_id(who, provider),
        }
    }

    pub fn external_id(&self, who: Person, provider: Provider) -> String {
        match self.identifiers {
            Identifiers::Broker => self.stable_id(who, provider).replace('a', "b"),
            Identifiers::Nicknames => {
                let email = self.users[&(who, provider)].address.email();
                email.split('@').next().expect("a nickname").to_owned()
            }
            Identifiers::Numbers => {
                format!("{}{}", who.colleague() as u8, &self.number(who, provider)[1..])
            }
            _ => self.stable_id(who, provider),
        }
    }

    fn stable_id(&self, who: Person, provider: Provider) -> String {
        let number = self.number(who, provider);
        match self.identifiers {
            Identifiers::Okta => format!("00ub0oNGTSWTBKOLG{number}"),
            _ => format!("0a21f0f2-8d2a-4f8e-bf98-7363c4aed{number}"),
        }
    }

    fn number(&self, who: Person, provider: Provider) -> String {
        let is_recreated = self.users[&(who, provider)].is_recreated;
        format!("{}{}{}", who as u8, provider as u8, u8::from(is_recreated))
    }
}
