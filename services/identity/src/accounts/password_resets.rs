//! Password reset with an emailed link, and account recovery by the operator.

pub(crate) mod recover;
pub(crate) mod request;
pub(crate) mod reset_password;
pub(crate) mod send;
#[cfg(test)]
mod tests;
