//! Computes all scrypt hashes in one thread.
//!
//! The crate allocates its own buffer, and glibc keeps a freed one below 32 MiB in the arena of its thread. With a
//! thread for each hash, Django's 16 MiB would stay in each of up to eight arenas for each core.

use std::{
    sync::{LazyLock, mpsc},
    thread,
};

use secrecy::{ExposeSecret as _, SecretString};

type Job = Box<dyn FnOnce() + Send>;

/// Each job's caller holds a hashing permit, which bounds the queue.
static JOBS: LazyLock<mpsc::Sender<Job>> = LazyLock::new(|| {
    let (sender, jobs) = mpsc::channel::<Job>();
    let run = move || jobs.into_iter().for_each(|job| job());
    if let Err(error) = thread::Builder::new().name("scrypt".to_owned()).spawn(run) {
        tracing::error!(%error, "imported scrypt hashes cannot be verified");
    }
    sender
});

/// Derives a key, and blocks until it is done.
pub(super) fn derive(
    password: &SecretString,
    salt: &[u8],
    params: scrypt::Params,
    length: usize,
) -> Option<Vec<u8>> {
    let password = password.clone();
    let salt = salt.to_vec();
    let (sender, derived) = mpsc::sync_channel(1);
    let job = move || {
        let mut key = vec![0; length];
        let done = scrypt::scrypt(password.expose_secret().as_bytes(), &salt, &params, &mut key);
        let _ = sender.send(done.ok().map(|()| key));
    };
    JOBS.send(Box::new(job)).ok()?;
    derived.recv().ok()?
}
