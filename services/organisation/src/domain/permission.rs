//! Sets of Usher's own permissions.

use std::fmt;

pub(crate) use kernel::Permission;
use kernel::{Fields, Malformed, Permission::UsersSupport};

/// A set of permissions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Permissions(i64);

impl Permissions {
    pub(crate) const NONE: Self = Self(0);

    pub(crate) const fn of(permissions: &[Permission]) -> Self {
        let (mut bits, mut index) = (0, 0);
        while index < permissions.len() {
            bits |= permissions[index].bit();
            index += 1;
        }
        Self(bits)
    }

    /// Reads the permissions of a request. The list may be empty or contain duplicates.
    pub(crate) fn read(fields: &mut Fields, field: &str, texts: &[String]) -> Option<Self> {
        if texts.len() > 100 {
            fields.reject(field, Malformed("at most 100 permissions"));
            return None;
        }
        let read = |(index, text): (usize, &String)| {
            fields.read(format!("{field}[{index}]"), Permission::parse(text))
        };
        let read: Vec<_> = texts.iter().enumerate().map(read).collect();
        let permissions: Vec<_> = read.into_iter().collect::<Option<_>>()?;
        Some(Self::of(&permissions))
    }

    /// All permissions of the catalogue.
    pub(crate) fn all() -> Self {
        Self(Permission::CATALOGUE.iter().fold(0, |bits, (permission, ..)| bits | permission.bit()))
    }

    /// Reads the stored form from [`Permissions::bits`].
    ///
    /// Unknown bits come from a later version of Usher. They are dropped and grant nothing.
    pub(crate) fn from_bits(bits: i64) -> Self {
        let implied = if bits & UsersSupport.stored_bits() == 0 { 0 } else { UsersSupport.bit() };
        Self(bits | implied).intersection(Self::all())
    }

    pub(crate) fn bits(self) -> i64 {
        self.0
    }

    pub(crate) fn contains(self, permission: Permission) -> bool {
        self.0 & permission.bit() != 0
    }

    pub(crate) fn is_subset_of(self, other: Self) -> bool {
        self.0 & !other.0 == 0
    }

    pub(crate) fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    pub(crate) fn without(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    pub(crate) fn intersection(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    /// The permissions in the order of the catalogue.
    pub(crate) fn iter(self) -> impl Iterator<Item = Permission> {
        let every = Permission::CATALOGUE.iter().map(|(permission, ..)| *permission);
        every.filter(move |permission| self.contains(*permission))
    }
}

impl fmt::Display for Permissions {
    /// Writes the keys separated by spaces, as the audit log stores them.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let keys: Vec<_> = self.iter().map(Permission::as_str).collect();
        f.write_str(&keys.join(" "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_permission_keeps_its_stored_bit() {
        let released = "organisations.read organisations.create organisations.update members.read invitations.read \
            invitations.create invitations.reissue invitations.revoke deliveries.read owners.manage \
            organisations.archive organisations.move members.create members.update members.suspend members.remove \
            invitations.update roles.manage requests.read requests.decide applications.manage applications.grant \
            audit.read templates.read templates.update deliveries.resend operations.manage users.manage users.support \
            sso.manage";
        for (position, key) in released.split(' ').enumerate() {
            assert_eq!(Permission::parse(key).unwrap().bit(), 1 << position, "{key}");
        }
    }

    #[test]
    fn unknown_bits_of_a_later_version_grant_nothing() {
        assert_eq!(Permissions::from_bits(-1), Permissions::all());
        assert!(Permissions::from_bits(1 << 60).iter().next().is_none());
    }
}
