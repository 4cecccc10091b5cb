//! The costs that tests leave out: real password hashes, fsync and large sizes.

use std::{
    cell::Cell,
    env,
    sync::atomic::{AtomicBool, Ordering},
};

use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};

static AS_IN_PRODUCTION: AtomicBool = AtomicBool::new(false);

thread_local! {
    /// Tests kill processes, not machines, so their files need no sync. Each test has its own thread.
    static GUARDS_OFF: Cell<&'static str> = const { Cell::new("fsync,hash-cost") };
}

/// Gives the whole process real password hashes, fsync and full sizes. A benchmark calls it first.
pub fn run_as_in_production() {
    AS_IN_PRODUCTION.store(true, Ordering::Relaxed);
}

/// Gives real password hashes to the services and processes that this test starts from now on.
pub fn use_real_hashes() {
    GUARDS_OFF.set("fsync");
    prepare_for_services();
}

/// Returns the value of `FAULT_OFF` for the processes that this test starts.
pub fn guards_off() -> &'static str {
    if AS_IN_PRODUCTION.load(Ordering::Relaxed) { "" } else { GUARDS_OFF.get() }
}

/// Applies [`guards_off`] to the services that this thread builds, and raises the limit of open files for them.
pub fn prepare_for_services() {
    fault::switch_off_in_this_thread(guards_off());
    // The tests on all cores share this limit. macOS refuses a higher one.
    let Rlimit { current, maximum } = getrlimit(Resource::Nofile);
    let wanted = maximum.unwrap_or(u64::MAX).min(10_240);
    if current.is_some_and(|current| current < wanted) {
        let _ = setrlimit(Resource::Nofile, Rlimit { current: Some(wanted), maximum });
    }
}

/// Returns `quick`, or `full` if `USHER_TEST_FULL` is set, as in every suite but the main one. In a run of
/// several suites, `USHER_TEST_FULL_NAMES` lists the tests that get `full`.
///
/// Use it for a number that makes a test expensive: of rounds, inputs or connections. With `quick`, the test must
/// still fail without its guard.
pub fn size<T>(quick: T, full: T) -> T {
    let names = env::var("USHER_TEST_FULL_NAMES").unwrap_or_default();
    // Nextest starts a process for each test, with its name as an argument.
    let is_named = names.split_whitespace().any(|name| env::args().any(|it| it == name));
    let is_full = is_named
        || AS_IN_PRODUCTION.load(Ordering::Relaxed)
        || env::var_os("USHER_TEST_FULL").is_some();
    if is_full { full } else { quick }
}
