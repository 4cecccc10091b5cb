//! Password checks: hashing and the login lockout. A forgotten password is in [`crate::accounts::password_resets`].

pub(crate) mod hashing;
pub(crate) mod imported;
pub(crate) mod lockout;
pub(crate) mod metrics;
pub(crate) mod reauthentication;
pub(crate) mod refusal_time;
