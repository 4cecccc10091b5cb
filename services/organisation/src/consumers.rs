//! Consumers of events from other services, and of this service's own events. Each file has one consumer.

pub(crate) mod delivery_changed;
pub(crate) mod delivery_held;
pub(crate) mod mail_action_taken;
pub(crate) mod platform_owner_created;
pub(crate) mod remote_audit;
pub(crate) mod user_changed;
pub(crate) mod user_signed_in;
