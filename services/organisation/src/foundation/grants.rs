//! The only code that writes rights: memberships, their roles, and access to applications.
//!
//! 1. A use case locks the [`Member`], and describes their [`Holding`] after the change.
//! 2. A [`Grantor`] compares it with the holding before. They must be allowed to grant all that is gained.
//! 3. Only that check returns a [`Grant`], and only a grant can write the change.
//! 4. The write returns a [`Difference`], from which `consequences` derives all that follows.
//!
//! So a longer or resumed membership is checked like a new one, with its roles in applications. Taking rights away
//! needs no proof ([`withdrawal`]). `tests/architecture` fails if other code writes the three tables. Each write
//! also adds its rows to the change feed. Its argument `directory` is the actor there, if a directory makes the change.
//!
//! Each role remembers whether a directory's group has given it ([`roles_from_groups`]). Nobody can take a role away while a
//! group gives it ([`entitlements`]).
//!
//! `docs/concepts.md#grant-ceiling` has the main rules and the exceptions. These cases are rarer:
//!
//! An application's default role counts as `given_below` unless it is marked otherwise. Granting yourself access to
//! an application requires `applications.manage` at its organisation. For the `given_below` roles of a platform
//! application, your root is enough. An account that onboards a customer can invite that root's first owner.
//!
//! Giving yourself an organisation's role requires direct rights: roles from groups do not count. This covers
//! changing your membership, inviting yourself, replacing or widening a role that you hold directly, and creating a
//! root. Grants to other accounts, application access, and changes of other roles or of a root's `user` and
//! `approver` outlive the grantor's group.

mod application_roles;
pub(crate) mod bookkeeping;
mod demotion;
mod difference;
pub(crate) mod entitlements;
mod holding;
pub(crate) mod last_owner;
mod member;
mod member_attributes;
mod offer;
mod proofs;
mod replacement;
pub(crate) mod roles_from_groups;
mod stored;
#[cfg(test)]
mod tests;
pub(crate) mod withdrawal;
mod write;

pub(crate) use self::{
    difference::{Difference, Effect, MemberKey},
    holding::Holding,
    member::{Member, NewMember},
    offer::ResolvedOffer,
    proofs::{Grant, Grantor, Replacement},
};
