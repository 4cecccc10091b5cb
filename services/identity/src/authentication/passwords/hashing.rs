//! Password hashing: argon2id with m = 19 MiB, t = 2, p = 1 (OWASP).
//!
//! Each password is hashed in a thread of its own. There are only a few at a time, because each takes memory and a
//! core. During a flood the threads have a low priority, so that other calls keep their pace. At other times they
//! do not: on a busy machine, a hash would then take seconds.
//!
//! The threads also share the memory for hashing. With new memory each time, the allocator would keep 19 MiB for
//! every thread that it has seen. A larger imported hash takes a permit for each 19 MiB, and frees its memory.
//!
//! Networks take turns. However many passwords one network sends, another network waits only for the few that are being
//! hashed.

use std::{
    collections::HashMap,
    sync::{
        Arc, Mutex, PoisonError,
        atomic::{AtomicU64, Ordering},
    },
    thread,
    time::{Duration, Instant},
};

use argon2::{
    Algorithm, Argon2, Block, Params, Version,
    password_hash::{
        self,
        phc::{Output, ParamsString, PasswordHash, Salt},
    },
};
use kernel::{Fields, is_guessable, normalise_password};
use secrecy::{ExposeSecret as _, SecretString};
use tokio::sync::{Semaphore, oneshot};

use super::imported::ImportedHash;
use crate::{
    domain::password_policy::{NewPassword, PasswordError},
    error::Error,
    foundation::device::network::ClientNetwork,
};

pub(crate) struct Hashing {
    permits: Arc<Semaphore>,
    /// The memory that is not in use: at most one for each permit.
    memories: Arc<Mutex<Vec<Memory>>>,
    /// The places for passwords that are being hashed or wait. If all are taken, a call fails at once.
    queue: Semaphore,
    /// The limits of each network that has passwords here.
    networks: Mutex<HashMap<ClientNetwork, Arc<NetworkLimits>>>,
    size: usize,
    /// The memory of a new hash.
    kib: usize,
    /// The number of calls that were refused because no place was free.
    refused: AtomicU64,
    /// The number of passwords that were hashed.
    #[cfg(test)]
    pub(crate) hashed: std::sync::atomic::AtomicUsize,
}

/// The memory in which one password is hashed.
pub(super) type Memory = Vec<Block>;

/// The memory of Usher's own hash, for which one permit stands. A block has 1 KiB.
const PERMIT_KIB: usize = 19 * 1_024;

/// The size from which glibc always gives freed memory back to the system.
const UNMAPPED_KIB: usize = 32 * 1_024;

/// The number of places in the queue for each permit.
const PLACES_PER_PERMIT: usize = 32;

/// More passwords than this for each permit are a flood.
const FLOOD_PER_PERMIT: usize = 4;

/// The limits for the passwords of one network.
struct NetworkLimits {
    /// Half of the places in the queue.
    places: Semaphore,
    /// As many as there are permits: no more passwords of this network can be ahead of those of others.
    turns: Semaphore,
}

impl Hashing {
    pub(crate) fn new(permits: usize) -> Self {
        Self {
            permits: Arc::new(Semaphore::new(permits)),
            memories: Arc::default(),
            queue: Semaphore::new(permits * PLACES_PER_PERMIT),
            networks: Mutex::default(),
            size: permits,
            // Most tests are not about the cost of a hash, and switch it off. A release build cannot.
            kib: if fault::is_off("hash-cost") { Params::MIN_M_COST as usize } else { PERMIT_KIB },
            refused: AtomicU64::new(0),
            #[cfg(test)]
            hashed: std::sync::atomic::AtomicUsize::new(0),
        }
    }

    /// Returns the number of passwords that are being hashed or wait for that.
    pub(crate) fn waiting(&self) -> usize {
        (self.size * PLACES_PER_PERMIT).saturating_sub(self.queue.available_permits())
    }

    /// The limits of a network. Deletes the networks that have no passwords here.
    fn limits_of(&self, from: ClientNetwork) -> Arc<NetworkLimits> {
        let mut networks = self.networks.lock().unwrap_or_else(PoisonError::into_inner);
        networks.retain(|_, limits| Arc::strong_count(limits) > 1);
        let new = || NetworkLimits {
            places: Semaphore::new(self.size * PLACES_PER_PERMIT / 2),
            turns: Semaphore::new(self.size),
        };
        networks.entry(from).or_insert_with(|| Arc::new(new())).clone()
    }

    /// Refuses a call at once if no place is free, before it has cost anything else.
    pub(crate) fn ensure_place(&self) -> Result<(), Error> {
        if self.queue.available_permits() == 0 { Err(self.busy()) } else { Ok(()) }
    }

    /// Returns the refusal for a call that finds no free place. It says when to try again: after one to five
    /// seconds.
    ///
    /// Each call gets another time, so that they do not come back all at once and slow down other calls.
    fn busy(&self) -> Error {
        // Steps of the golden ratio spread any number of calls evenly.
        let step = self.refused.fetch_add(1, Ordering::Relaxed).wrapping_mul(2_472);
        Error::Busy(Duration::from_millis(1_000 + step % 4_000))
    }

    /// Hashes a password. Returns a PHC string.
    pub(crate) async fn hash(
        &self,
        from: ClientNetwork,
        password: SecretString,
    ) -> Result<String, Error> {
        let kib = self.kib;
        self.run(from, move |memory| hash(memory, kib, &password)).await?
    }

    /// Hashes a password that a person has chosen. Returns a PHC string.
    ///
    /// `about` are texts that others know about the person. Errors: a violation of `field` if the password is
    /// easily guessed.
    pub(crate) async fn hash_new(
        &self,
        from: ClientNetwork,
        password: NewPassword,
        about: &[&str],
        field: &'static str,
    ) -> Result<String, Error> {
        let about: Vec<_> = about.iter().map(|text| (*text).to_owned()).collect();
        let password = SecretString::from(password.into_inner());
        let kib = self.kib;
        let work = move |memory: &mut Memory| {
            let about: Vec<_> = about.iter().map(String::as_str).collect();
            if is_guessable(password.expose_secret(), &about) {
                return Err(Fields::rejected(field, PasswordError::Guessable).into());
            }
            hash(memory, kib, &password)
        };
        self.run(from, work).await?
    }

    /// True if the password matches the hash.
    pub(crate) async fn verify(
        &self,
        from: ClientNetwork,
        password: SecretString,
        hash: Option<String>,
    ) -> Result<bool, Error> {
        Ok(self.verify_timed(from, password, hash).await?.0)
    }

    /// Returns whether the password matches the hash, and how long that took without the wait for a permit.
    ///
    /// Without a hash it takes as long and returns false, so that the time does not reveal which accounts exist. A
    /// wrong password takes an imported hash's time in addition, which [`super::refusal_time`] hides.
    pub(crate) async fn verify_timed(
        &self,
        from: ClientNetwork,
        password: SecretString,
        hash: Option<String>,
    ) -> Result<(bool, Duration), Error> {
        let kib = self.kib;
        let imported = hash.as_deref().and_then(ImportedHash::from_stored);
        let needed_kib = imported.as_ref().map_or(PERMIT_KIB, ImportedHash::memory_kib);
        self.run_with_memory(from, needed_kib, move |memory| {
            let begun = Instant::now();
            let is_match = match &imported {
                Some(imported) => verify_imported(memory, kib, password, imported),
                None => verify_own(memory, kib, password, hash.as_deref()),
            };
            (is_match, begun.elapsed())
        })
        .await
    }

    /// Returns true if a new hash would have other parameters than this one.
    pub(crate) fn would_renew(&self, hash: &str) -> bool {
        differs(hash, &argon2(self.kib))
    }

    async fn run<T: Send + 'static>(
        &self,
        from: ClientNetwork,
        work: impl FnOnce(&mut Memory) -> T + Send + 'static,
    ) -> Result<T, Error> {
        self.run_with_memory(from, PERMIT_KIB, work).await
    }

    /// Runs work that needs this much memory, with a permit and a turn of its network for each 19 MiB.
    ///
    /// Work that needs more than all permits runs alone. The semaphores serve in order and one waiter at a time, so
    /// large work neither starves nor deadlocks.
    async fn run_with_memory<T: Send + 'static>(
        &self,
        from: ClientNetwork,
        kib: usize,
        work: impl FnOnce(&mut Memory) -> T + Send + 'static,
    ) -> Result<T, Error> {
        #[cfg(test)]
        self.hashed.fetch_add(1, std::sync::atomic::Ordering::Relaxed);
        let limits = self.limits_of(from);
        let _own_place = limits.places.try_acquire().map_err(|_| self.busy())?;
        let _place = self.queue.try_acquire().map_err(|_| self.busy())?;
        let count = kib.div_ceil(PERMIT_KIB).clamp(1, self.size) as u32;
        let _turn = limits.turns.acquire_many(count).await.map_err(|_| self.busy())?;
        let permit =
            self.permits.clone().acquire_many_owned(count).await.map_err(|_| self.busy())?;
        let memories = self.memories.clone();
        let is_flood = self.waiting() > self.size * FLOOD_PER_PERMIT;
        let (sender, result) = oneshot::channel();
        let hashing = thread::Builder::new().name("hashing".to_owned()).spawn(move || {
            // The permit stays with the work: if the caller gives up, the core is still busy.
            let _permit = permit;
            if is_flood {
                lower_priority();
            }
            let lock = || memories.lock().unwrap_or_else(PoisonError::into_inner);
            let mut memory = lock().pop().unwrap_or_default();
            let done = work(&mut memory);
            lock().push(memory);
            let _ = sender.send(done);
        });
        hashing.map_err(|error| Error::Internal(error.to_string()))?;
        result.await.map_err(|_| Error::Internal("hashing has panicked".to_owned()))
    }
}

/// Returns true if the password has this hash. Format 0 of the tables has hashes of passwords as they were typed.
fn verify_own(memory: &mut Memory, kib: usize, typed: SecretString, stored: Option<&str>) -> bool {
    let stored = stored.and_then(|stored| PasswordHash::new(stored).ok());
    forms(typed).iter().rev().any(|form| match &stored {
        Some(stored) => is_match(memory, form, stored).unwrap_or(false),
        None => {
            let _ = hash(memory, kib, form);
            false
        }
    })
}

/// Returns true if the password has this imported hash.
///
/// Other systems hash a password as it was typed. An export of Usher has hashes of the normal form.
fn verify_imported(
    memory: &mut Memory,
    kib: usize,
    typed: SecretString,
    imported: &ImportedHash,
) -> bool {
    let forms = forms(typed);
    if forms.iter().any(|form| imported.matches(memory, form)) {
        return true;
    }
    // The work for an unknown address. Without it, a cheap hash would reveal its account by a fast answer.
    for form in &forms {
        let _ = hash(memory, kib, form);
    }
    false
}

/// Returns the password as it was typed, and then its normal form if that differs.
pub(super) fn forms(typed: SecretString) -> Vec<SecretString> {
    let normal = normalise(&typed);
    if normal.expose_secret() == typed.expose_secret() { vec![typed] } else { vec![typed, normal] }
}

pub(super) fn normalise(password: &SecretString) -> SecretString {
    normalise_password(password.expose_secret()).into()
}

fn hash(memory: &mut Memory, kib: usize, password: &SecretString) -> Result<String, Error> {
    let salt = Salt::generate();
    write_hash(
        compute(memory, &argon2(kib), &normalise(password), &salt, Params::DEFAULT_OUTPUT_LEN),
        salt,
        kib,
    )
}

/// Returns a hash that no password has. Checking a password against it takes the usual time.
pub(crate) fn random_hash() -> Result<String, Error> {
    write_hash(
        Output::new(&rand::random::<[u8; Params::DEFAULT_OUTPUT_LEN]>()).map_err(Into::into),
        Salt::generate(),
        PERMIT_KIB,
    )
}

/// Writes a hash with today's parameters as a PHC string.
fn write_hash(
    hash: password_hash::Result<Output>,
    salt: Salt,
    kib: usize,
) -> Result<String, Error> {
    let hash = hash.and_then(|hash| {
        Ok(PasswordHash {
            algorithm: Algorithm::Argon2id.ident(),
            version: Some(Version::V0x13.into()),
            params: ParamsString::try_from(argon2(kib).params())?,
            salt: Some(salt),
            hash: Some(hash),
        })
    });
    hash.map(|hash| hash.to_string()).map_err(|error| Error::Internal(error.to_string()))
}

/// Returns true if the password, exactly as it is, has this hash.
fn is_match(
    memory: &mut Memory,
    password: &SecretString,
    stored: &PasswordHash,
) -> password_hash::Result<bool> {
    let (Some(salt), Some(expected)) = (&stored.salt, &stored.hash) else { return Ok(false) };
    let algorithm = Algorithm::try_from(stored.algorithm.as_str())?;
    let version = stored.version.map(Version::try_from).transpose()?.unwrap_or_default();
    let argon2 = Argon2::new(algorithm, version, Params::try_from(stored)?);
    // Outputs are compared in constant time.
    Ok(compute(memory, &argon2, password, salt, expected.len())? == *expected)
}

/// Computes an Argon2 hash. The shared memory keeps its size: a hash that needs more gets memory of its own.
pub(super) fn compute(
    shared: &mut Memory,
    argon2: &Argon2<'_>,
    password: &SecretString,
    salt: &[u8],
    length: usize,
) -> password_hash::Result<Output> {
    let blocks = argon2.params().block_count();
    let mut own = Memory::new();
    let memory = if blocks > PERMIT_KIB {
        // The spare capacity is never touched, so it takes no memory.
        own.reserve_exact(blocks.max(UNMAPPED_KIB));
        &mut own
    } else {
        shared.reserve_exact(PERMIT_KIB - shared.len());
        shared
    };
    memory.resize(blocks.max(memory.len()), Block::new());
    let mut hash = [0; Output::MAX_LENGTH];
    let hash = hash.get_mut(..length).ok_or(password_hash::Error::OutputSize)?;
    let password = password.expose_secret().as_bytes();
    argon2.hash_password_into_with_memory(password, salt, hash, memory)?;
    Ok(Output::new(hash)?)
}

/// Returns true if a hash was not made with today's algorithm, version and parameters, as no imported one was.
pub(crate) fn is_outdated(hash: &str) -> bool {
    differs(hash, &argon2(PERMIT_KIB))
}

fn differs(hash: &str, current: &Argon2<'_>) -> bool {
    let Ok(hash) = PasswordHash::new(hash) else { return true };
    hash.algorithm != Algorithm::Argon2id.ident()
        || hash.version != Some(Version::V0x13.into())
        || hash.hash.map(|it| it.len()) != Some(Params::DEFAULT_OUTPUT_LEN)
        || !Params::try_from(&hash).is_ok_and(|params| {
            let wanted = current.params();
            (params.m_cost(), params.t_cost(), params.p_cost())
                == (wanted.m_cost(), wanted.t_cost(), wanted.p_cost())
        })
}

fn argon2(kib: usize) -> Argon2<'static> {
    let params = Params::new(kib as u32, 2, 1, None)
        .unwrap_or_else(|_| unreachable!("these parameters are in range"));
    Argon2::new(Algorithm::Argon2id, Version::V0x13, params)
}

/// Lowers the priority of this thread. Only Linux can: on other systems, it would be that of the process.
fn lower_priority() {
    #[cfg(target_os = "linux")]
    let _ = rustix::process::nice(10);
}

#[cfg(test)]
mod tests {
    use std::net::IpAddr;

    use argon2::password_hash::{PasswordHasher as _, PasswordVerifier as _};
    use tokio::sync::{mpsc, oneshot};

    use super::*;

    #[tokio::test]
    async fn a_network_with_many_passwords_does_not_delay_another() {
        let hashing = Arc::new(Hashing::new(1));
        let (other, greedy) =
            (ClientNetwork::PLATFORM, ClientNetwork::from(IpAddr::from([192, 0, 2, 7])));
        let (done, mut order) = mpsc::unbounded_channel();
        let (begin, begun) = oneshot::channel::<()>();
        let run = |from, work: Box<dyn FnOnce(&mut Memory) + Send>| {
            let hashing = hashing.clone();
            tokio::spawn(async move { hashing.run(from, work).await })
        };
        // The first holds the only permit until all others are waiting.
        let held = move |_: &mut Memory| drop(begun.blocking_recv());
        let mut running = vec![run(greedy, Box::new(held))];
        for _ in 0..PLACES_PER_PERMIT / 2 {
            let done = done.clone();
            running.push(run(greedy, Box::new(move |_| done.send("greedy").unwrap())));
        }
        tokio::task::yield_now().await;
        let last = move |_: &mut Memory| done.send("other").unwrap();
        running.push(run(other, Box::new(last)));
        tokio::task::yield_now().await;
        begin.send(()).unwrap();
        assert_eq!(order.recv().await, Some("other"));
        let mut refused = 0;
        for one in running {
            refused += usize::from(one.await.unwrap().is_err());
        }
        assert_eq!(refused, 1, "half of the queue is for others");
        assert!(hashing.limits_of(other).places.available_permits() > 0);
        assert_eq!(hashing.networks.lock().unwrap().len(), 1, "the first source is forgotten");
    }

    #[cfg(target_os = "linux")]
    #[tokio::test]
    async fn only_a_flood_of_passwords_has_a_low_priority() {
        let hashing = Hashing::new(1);
        let niceness = || rustix::process::nice(0).unwrap();
        let of_hashing =
            async || hashing.run(ClientNetwork::PLATFORM, move |_| niceness()).await.unwrap();
        assert_eq!(of_hashing().await, niceness());
        let _others = hashing.queue.try_acquire_many(FLOOD_PER_PERMIT as u32).unwrap();
        assert_eq!(of_hashing().await, (niceness() + 10).min(19));
    }

    #[tokio::test]
    async fn a_password_that_was_hashed_as_it_was_typed_still_matches() {
        let (hashing, typed) = (Hashing::new(1), "zwo\u{308}lf gru\u{308}ne\u{a0}A\u{308}pfel");
        let hash: PasswordHash = argon2(PERMIT_KIB).hash_password(typed.as_bytes()).unwrap();
        for (password, expected) in [(typed, true), ("zwo\u{308}lf", false)] {
            let verified =
                hashing.verify(ClientNetwork::PLATFORM, password.into(), Some(hash.to_string()));
            assert_eq!(verified.await.unwrap(), expected, "{password}");
        }
    }

    #[tokio::test]
    async fn all_passwords_are_hashed_in_the_same_memory() {
        let hashing = Hashing::new(1);
        for password in ["an old grey mare", "a new grey mare"] {
            let hash = hashing.hash(ClientNetwork::PLATFORM, password.into()).await.unwrap();
            argon2(PERMIT_KIB).verify_password(password.as_bytes(), &*hash).unwrap();
            let verify = async |password: &str, hash: Option<&String>| {
                let verified =
                    hashing.verify(ClientNetwork::PLATFORM, password.into(), hash.cloned()).await;
                verified.unwrap()
            };
            assert!(verify(password, Some(&hash)).await);
            assert!(!verify("a mare", Some(&hash)).await);
            assert!(!verify(password, None).await);
        }
        assert_eq!(hashing.memories.lock().unwrap().len(), 1);
    }

    #[tokio::test]
    async fn only_the_test_that_asks_gets_cheap_hashes() {
        testkit::prepare_for_services();
        let cheap = Hashing::new(1);
        let in_another_thread = thread::spawn(|| Hashing::new(1)).join().unwrap();
        testkit::use_real_hashes();
        for (hashing, memory) in
            [(cheap, "$m=8,"), (in_another_thread, "$m=19456,"), (Hashing::new(1), "$m=19456,")]
        {
            let hash = hashing.hash(ClientNetwork::PLATFORM, "a mare".into()).await.unwrap();
            assert!(hash.contains(memory) && !hashing.would_renew(&hash), "{hash}");
        }
    }

    /// A stored hash with these parameters, which no password has.
    fn imported(function: &str) -> Option<String> {
        Some(format!("imported:${function}$c29tZXNhbHQ${}", "A".repeat(43)))
    }

    #[tokio::test]
    async fn an_imported_hash_takes_permits_and_turns_for_its_memory() {
        for (function, expected) in [
            ("pbkdf2$i=1", 1),
            ("argon2id$v=19$m=19456,t=1,p=1", 1),
            ("argon2id$v=19$m=19460,t=1,p=1", 2),
            ("scrypt$ln=15,r=8,p=1", 2),
            ("scrypt$ln=16,r=8,p=1", 4),
            ("argon2id$v=19$m=131072,t=1,p=1", 5),
        ] {
            let hashing = Hashing::new(5);
            let from = ClientNetwork::PLATFORM;
            let all = hashing.permits.acquire_many(5).await.unwrap();
            let mut verify = Box::pin(hashing.verify(from, "a mare".into(), imported(function)));
            assert!(futures::poll!(&mut verify).is_pending());
            assert_eq!(5 - hashing.limits_of(from).turns.available_permits(), expected);
            // The waiting call gets its permits now. It is not polled again, so nothing is hashed.
            drop(all);
            assert_eq!(5 - hashing.permits.available_permits(), expected, "{function}");
            drop(verify);
            assert_eq!(hashing.permits.available_permits(), 5);
        }
    }

    #[tokio::test]
    async fn imported_hashes_leave_the_shared_memory_at_its_size() {
        let hashing = Hashing::new(1);
        for function in ["argon2id$v=19$m=12288,t=1,p=1", "argon2id$v=19$m=20480,t=1,p=1"] {
            let verify =
                || hashing.verify(ClientNetwork::PLATFORM, "a mare".into(), imported(function));
            let (first, second) = tokio::join!(verify(), verify());
            assert!(!first.unwrap() && !second.unwrap());
            let sizes: Vec<_> =
                hashing.memories.lock().unwrap().iter().map(Vec::capacity).collect();
            assert_eq!(sizes, [PERMIT_KIB], "{function}");
        }
    }

    #[test]
    fn t18_a_wrong_password_for_a_cheap_imported_hash_costs_an_own_hash_too() {
        let stored = "imported:$2a$05$CCCCCCCCCCCCCCCCCCCCC.E5YPO9kmyuRGyh0XouQYb4YMJKvyOeW";
        let imported = ImportedHash::from_stored(stored).unwrap();
        // bcrypt does not use this memory, so it shows whether Argon2 has run.
        let mut memory = Memory::new();
        assert!(verify_imported(&mut memory, PERMIT_KIB, "U*U".into(), &imported));
        assert!(memory.is_empty());
        assert!(!verify_imported(&mut memory, PERMIT_KIB, "U*V".into(), &imported));
        assert_eq!(memory.len(), PERMIT_KIB);
    }

    #[test]
    fn refused_calls_come_back_at_different_times() {
        let hashing = Hashing::new(1);
        let mut in_each_second = [0; 4];
        for _ in 0..400 {
            let Error::Busy(wait) = hashing.busy() else { unreachable!() };
            in_each_second[(wait.as_millis() / 1_000 - 1) as usize] += 1;
        }
        assert!(
            in_each_second.iter().all(|calls| (95..=105).contains(calls)),
            "{in_each_second:?}"
        );
    }
}
