//! A person's MFA factors: listing, removal and reset. The MFA challenge is in [`crate::authentication::sign_in`].

pub(crate) mod cancel_reset;
pub(crate) mod health;
pub(crate) mod list;
pub(crate) mod propose_reset;
pub(crate) mod remove;
pub(crate) mod renew_recovery_codes;
pub(crate) mod request_reset;
pub(crate) mod reset_at_once;
pub(crate) mod reset_due;
mod reset_proposals;
pub(crate) mod reset_state;
