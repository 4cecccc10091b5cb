//! Limits the number of tests that run a platform in this process at once. They share its limit of open files.

use std::{
    cell::RefCell,
    fs,
    path::{Path, PathBuf},
    sync::{Condvar, Mutex},
};

use rustix::process::{Resource, getrlimit};

/// A platform has a hundred open files, and a race adds a hundred.
const FILES_PER_TEST: u64 = 250;

static TAKEN: Mutex<u64> = Mutex::new(0);
static RELEASED: Condvar = Condvar::new();

/// Waits for a seat. The test keeps it until its thread ends, so its second platform does not wait.
///
/// Then the rest of `folder` is removed: a dropped platform may write there until the test's runtime has ended.
pub(crate) fn take(folder: &Path) {
    thread_local! {
        static SEAT: Seat = {
            let files = getrlimit(Resource::Nofile).current.unwrap_or(u64::MAX);
            let seats = (files / FILES_PER_TEST).max(1);
            let taken = TAKEN.lock().expect("the seats");
            *RELEASED.wait_while(taken, |taken| *taken >= seats).expect("the seats") += 1;
            Seat { folders: RefCell::default() }
        };
    }
    SEAT.with(|seat| seat.folders.borrow_mut().push(folder.to_owned()));
}

struct Seat {
    folders: RefCell<Vec<PathBuf>>,
}

impl Drop for Seat {
    fn drop(&mut self) {
        for folder in self.folders.take() {
            let _ = fs::remove_dir_all(folder);
        }
        *TAKEN.lock().expect("the seats") -= 1;
        RELEASED.notify_one();
    }
}
