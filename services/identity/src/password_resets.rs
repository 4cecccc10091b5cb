//! Password reset with an emailed link, and account recovery by the operator.

pub(crate) mod recover;
pub(crate) mod request;
pub(crate) mod reset_password;
#[cfg(test)]
mod tests;
