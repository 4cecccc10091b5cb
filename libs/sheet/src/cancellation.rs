//! Stops the reading of a file from another thread.

use std::sync::{
    Arc,
    atomic::{AtomicBool, Ordering},
};

use crate::SheetError;

/// A flag that stops the reading of a [`Sheet`](crate::Sheet). Clones share the flag.
///
/// Once it is set, a sheet fails with [`SheetError::Cancelled`], and open [`Rows`](crate::Rows) end early.
#[derive(Clone, Debug, Default)]
pub struct Cancellation(Arc<AtomicBool>);

/// Sets a [`Cancellation`] when it is dropped, for example with the future of a call.
#[derive(Debug)]
#[must_use = "dropping the guard cancels the reading"]
pub struct CancelOnDrop(Cancellation);

impl Cancellation {
    /// Returns a guard to hold for as long as the result is needed.
    pub fn on_drop(&self) -> CancelOnDrop {
        CancelOnDrop(self.clone())
    }

    /// Checks that the reading may go on.
    ///
    /// # Errors
    ///
    /// [`SheetError::Cancelled`] if a guard was dropped.
    pub fn check(&self) -> Result<(), SheetError> {
        if self.0.load(Ordering::Relaxed) { Err(SheetError::Cancelled) } else { Ok(()) }
    }
}

impl Drop for CancelOnDrop {
    fn drop(&mut self) {
        self.0.0.store(true, Ordering::Relaxed);
    }
}
