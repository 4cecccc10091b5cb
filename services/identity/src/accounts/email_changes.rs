//! Changes of an account's email addresses, their undoing, and disputes about them.

pub(crate) mod cancel;
pub(crate) mod confirm;
pub(crate) mod decide_dispute;
pub(crate) mod disputes;
pub(crate) mod end_due_disputes;
pub(crate) mod list;
pub(crate) mod replace;
pub(crate) mod replace_due;
pub(crate) mod request;
pub(crate) mod resend;
#[cfg(test)]
mod tests;
pub(crate) mod undo;
mod work_addresses;
