//! Second factors, and the challenges that ask for them. The [`crate::sign_in`] decides which step comes next.

pub(crate) mod cancel_reset;
pub(crate) mod list;
pub(crate) mod remove;
pub(crate) mod renew_recovery_codes;
pub(crate) mod request_reset;
pub(crate) mod reset_at_once;
pub(crate) mod reset_due;
pub(crate) mod resets;
