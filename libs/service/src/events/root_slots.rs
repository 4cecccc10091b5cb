//! Fairness between tenants: a concurrency limit for each root organisation within a consumer.

use std::{
    collections::HashMap,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::Duration,
};

use bus::{HandlerError, Queue};
use kernel::Uuid;

/// The number of roots that must be slow at once to use all slots.
const SHARES: u16 = 4;

/// Limits each root organisation to a quarter of a consumer's slots, so that its slow servers delay no other root.
#[derive(Clone)]
pub struct RootSlots {
    queue: Queue,
    /// The number of slots of each root that has any.
    taken: Arc<Mutex<HashMap<Uuid, u16>>>,
}

/// One slot of a root. Dropping it frees the slot.
pub struct RootSlot<'a> {
    slots: &'a RootSlots,
    root: Uuid,
}

impl RootSlots {
    /// Creates the slots for one consumer of a queue. Clones share them.
    pub fn new(queue: Queue) -> Self {
        Self { queue, taken: Arc::default() }
    }

    /// The queue whose slots these are.
    pub fn queue(&self) -> &Queue {
        &self.queue
    }

    /// Takes a slot for a root.
    ///
    /// # Errors
    ///
    /// The root has its share already. The error defers the message without using an attempt. Waiting here instead
    /// would keep its place at the bus from other roots.
    pub fn take(&self, root: Uuid) -> Result<RootSlot<'_>, HandlerError> {
        let mut taken = self.taken();
        let count = taken.entry(root).or_default();
        if *count >= (self.queue.concurrency / SHARES).max(1) {
            return Err(HandlerError::Defer(
                Duration::ZERO,
                format!("the root {root} has no free slot"),
            ));
        }
        *count += 1;
        Ok(RootSlot { slots: self, root })
    }

    fn taken(&self) -> MutexGuard<'_, HashMap<Uuid, u16>> {
        self.taken.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for RootSlot<'_> {
    fn drop(&mut self) {
        let mut taken = self.slots.taken();
        if let Some(count) = taken.remove(&self.root).filter(|count| *count > 1) {
            taken.insert(self.root, count - 1);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_root_gets_a_quarter_of_the_slots_and_gives_them_back() {
        let slots = RootSlots::new(Queue { name: "callbacks", bindings: &[], concurrency: 8 });
        let [slow, other] = [1, 2].map(Uuid::from_u128);
        let mut held = vec![slots.take(slow).unwrap(), slots.take(slow).unwrap()];
        assert!(matches!(slots.take(slow), Err(HandlerError::Defer(..))));
        assert!(slots.take(other).is_ok());
        held.pop();
        held.push(slots.take(slow).unwrap());
        assert!(slots.take(slow).is_err());
        held.clear();
        assert!(slots.taken().is_empty());
    }
}
