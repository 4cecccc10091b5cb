//! Second factors, and the challenges that ask for them. The [`crate::gate`] decides which step comes next.

pub(crate) mod answer_challenge;
pub(crate) mod app;
pub(crate) mod begin_challenge;
pub(crate) mod begin_link_challenge;
pub(crate) mod cancel_reset;
pub(crate) mod changes;
mod codes;
pub(crate) mod complete_challenge;
pub(crate) mod get_challenge;
pub(crate) mod list;
pub(crate) mod passkey;
pub(crate) mod prepare_passkey;
mod recovery_codes;
pub(crate) mod remembering;
pub(crate) mod remove;
pub(crate) mod renew_recovery_codes;
pub(crate) mod request_reset;
pub(crate) mod reset_at_once;
pub(crate) mod reset_due;
pub(crate) mod resets;
pub(crate) mod send_code;
#[cfg(test)]
mod tests;
mod view;
