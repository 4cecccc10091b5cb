//! Limits the number of tests that run a platform in this process at once. They share its limit of open files.

use std::sync::{Condvar, Mutex};

use rustix::process::{Resource, getrlimit};

/// A platform has a hundred open files, and a race adds a hundred.
const FILES_PER_TEST: u64 = 250;

static TAKEN: Mutex<u64> = Mutex::new(0);
static RELEASED: Condvar = Condvar::new();

/// Waits for a seat. The test keeps it until its thread ends, so its second platform does not wait.
pub(crate) fn take() {
    thread_local! {
        static SEAT: Seat = {
            let files = getrlimit(Resource::Nofile).current.unwrap_or(u64::MAX);
            let seats = (files / FILES_PER_TEST).max(1);
            let taken = TAKEN.lock().expect("the seats");
            *RELEASED.wait_while(taken, |taken| *taken >= seats).expect("the seats") += 1;
            Seat
        };
    }
    SEAT.with(|_| ());
}

struct Seat;

impl Drop for Seat {
    fn drop(&mut self) {
        *TAKEN.lock().expect("the seats") -= 1;
        RELEASED.notify_one();
    }
}
