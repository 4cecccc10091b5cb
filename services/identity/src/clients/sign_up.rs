//! Sign-up (self-registration): a person creates their own account with an emailed link.

pub(crate) mod complete;
pub(crate) mod request;
