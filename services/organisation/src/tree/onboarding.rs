//! Customer onboarding: a service account creates a root, and invites its first owner.
//!
//! The account gets no role there. [`crate::entity::onboarding`] decides for how long its invitation needs no rights.

mod first_owner;
pub(crate) mod onboard;
pub(crate) mod replace;
#[cfg(test)]
mod tests;
