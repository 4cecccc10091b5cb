//! Sign-in and the MFA challenge. Every way to a session leads through [`authenticate`].
//!
//! 1. The use case fetches the person's [`Policy`], before its transaction.
//! 2. It describes what the person has proved so far: the [`ChallengeProgress`] of a [`Challenge`].
//! 3. [`authenticate`] returns the [`Proof`] that a session needs. If a step is missing ([`crate::domain::required_factors`]),
//!    it stores the challenge instead, and the person answers it ([`answer_challenge`]).

pub(crate) mod answer_challenge;
pub(crate) mod begin_challenge;
pub(crate) mod begin_link_challenge;
mod challenge;
pub(crate) mod check_recent;
pub(crate) mod completion;
pub(crate) mod create_session;
pub(crate) mod get_challenge;
mod grounds;
pub(crate) mod invitee;
pub(crate) mod metrics;
mod mfa_check;
mod mfa_codes_and_lockout;
pub(crate) mod new_session;
pub(crate) mod only_active_users;
pub(crate) mod passkey_enrolment;
mod policy;
pub(crate) mod prepare_passkey;
mod presence;
mod progress;
pub(crate) mod recent_factor_step_up;
pub(crate) mod refresh_session;
pub(crate) mod remembered_browsers;
pub(crate) mod reset_link;
pub(crate) mod send_code;
pub(crate) mod social_linking;
pub(crate) mod sso;
#[cfg(test)]
mod tests;
mod unverified_addresses;
mod view;

pub(crate) use self::{
    challenge::Challenge,
    grounds::{EnrolmentLink, require_not_held},
    mfa_check::{Authenticated, Proof, UpstreamSession, authenticate, authenticate_device},
    policy::{PHONE_REQUIRED, Policy},
    progress::ChallengeProgress,
};
