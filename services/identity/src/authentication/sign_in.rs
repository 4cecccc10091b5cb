//! Sign-in and the MFA challenge. Every way to a session leads through [`authenticate`].
//!
//! 1. The use case fetches the person's [`Policy`], before its transaction.
//! 2. It describes what the person has proved so far: the [`ChallengeProgress`] of a [`Challenge`].
//! 3. [`authenticate`] returns the [`Proof`] that a session needs. If a step is missing ([`crate::domain::next_step`]),
//!    it stores the challenge instead, and the person answers it ([`answer_challenge`]).

pub(crate) mod admission;
pub(crate) mod answer_challenge;
pub(crate) mod begin_challenge;
pub(crate) mod begin_link_challenge;
mod challenge;
pub(crate) mod check_recent;
mod codes;
pub(crate) mod complete_challenge;
pub(crate) mod create_session;
pub(crate) mod get_challenge;
pub(crate) mod invitee;
pub(crate) mod linking;
pub(crate) mod metrics;
mod policy;
pub(crate) mod prepare_passkey;
mod progress;
mod proof;
pub(crate) mod refresh_session;
pub(crate) mod remembered_browsers;
pub(crate) mod reset_link;
pub(crate) mod send_code;
pub(crate) mod step_up;
#[cfg(test)]
mod tests;
mod unverified;
mod view;

pub(crate) use self::{
    challenge::Challenge,
    policy::{PHONE_REQUIRED, Policy},
    progress::ChallengeProgress,
    proof::{Authenticated, Proof, UpstreamSession, authenticate, authenticate_device},
};
