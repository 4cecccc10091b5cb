//! Events and background work: the outbox and its relay, the retries of consumers, and timers.

pub(crate) mod attempts;
pub(crate) mod outboxes;
pub(crate) mod publish;
pub(crate) mod relay;
pub(crate) mod root_slots;
pub(crate) mod timer;
