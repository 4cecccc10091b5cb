//! The login lockout: rate limits against brute-force password guessing.
//!
//! `rate_limits.rs` has the four limits.
//! Above one, the next attempt must wait 30 s, the one after it a minute, and so on, up to an hour. A device
//! that has signed in before has its own count: other people's wrong passwords never delay it.
//!
//! Many people may share a network. So its lockout does not apply to accounts that have signed in from there. An
//! account keeps up to 20 such networks, each for 30 days. Operators can also name networks that have no limit of their
//! own.

use std::time::Duration;

use cache::Cache;
use ipnet::IpNet;
use service::rate_limits::hashed;

use crate::{
    error::Error,
    foundation::{
        device::network::ClientNetwork,
        rate_limits::{
            ACCOUNTS_PER_NETWORK, PASSWORDS_PER_ACCOUNT, PASSWORDS_PER_ACCOUNT_AND_NETWORK,
            PASSWORDS_PER_DEVICE, lockout_duration::Backoff,
        },
    },
};

/// Time for which a sign-in exempts an account from the lockout of its network.
const KNOWN_NETWORK_LIFETIME: Duration = Duration::from_secs(30 * 24 * 3_600);
/// Networks from whose lockout one account is exempt.
const MAX_KNOWN_NETWORKS: u64 = 20;

/// An attempt to sign in. It counts as failed until it succeeds, so that simultaneous guesses count too.
pub(crate) struct Attempt<'a> {
    cache: &'a Cache,
    /// Failures of the device, or of the account from this network.
    own: Backoff,
    /// Failures of the account and of the network. `None` if the device is known.
    others: Option<[Backoff; 2]>,
    /// The number of failures in `own`, this attempt included.
    count: u64,
    /// The key that says that the account has signed in from this network.
    familiar: String,
    /// The key of the number of such networks.
    networks: String,
    /// The lockout of the network, if the attempt goes on in spite of it.
    skipped_lockout: Duration,
}

impl<'a> Attempt<'a> {
    /// Describes an attempt at an account: its address, and the number of times that its lockouts were lifted.
    pub(crate) fn new(
        cache: &'a Cache,
        (email, unlocks): (&str, i32),
        from: ClientNetwork,
        device: Option<i32>,
        unlimited: &[IpNet],
    ) -> Self {
        // Nobody can list the counters of an account. So lifting its lockouts gives it new ones.
        let account = if unlocks == 0 { email.to_owned() } else { format!("{email} #{unlocks}") };
        let mut per_network = ACCOUNTS_PER_NETWORK;
        if from.is_in(unlimited) {
            per_network.maximum = u64::MAX;
        }
        let (own, others) = match device {
            Some(device) => {
                (Backoff::new(PASSWORDS_PER_DEVICE, &format!("{account} by {device}")), None)
            }
            None => (
                Backoff::new(PASSWORDS_PER_ACCOUNT_AND_NETWORK, &format!("{account} from {from}")),
                Some([
                    Backoff::new(PASSWORDS_PER_ACCOUNT, &account),
                    Backoff::new(per_network, &from.to_string()),
                ]),
            ),
        };
        let familiar = per_network.key(hashed(&format!("{email} known at {from}")));
        let networks = per_network.key(hashed(&format!("sources of {email}")));
        Self { cache, own, others, count: 0, familiar, networks, skipped_lockout: Duration::ZERO }
    }

    /// Counts the attempt, and refuses it if there were too many.
    ///
    /// Errors: [`Error::TooManyAttempts`] with the time to wait.
    pub(crate) async fn begin(mut self) -> Result<Self, Error> {
        match self.admit().await {
            Duration::ZERO => Ok(self),
            retry_after => Err(Error::TooManyAttempts { retry_after }),
        }
    }

    /// Returns the rest of the lockout that this attempt would meet, and counts nothing.
    pub(crate) async fn remaining(&mut self) -> Duration {
        let Self { cache, own, others, familiar, skipped_lockout, .. } = self;
        let limits = cache.counters();
        let Some([account, network]) = others else {
            return limits.remaining(&own.lockout_key()).await;
        };
        let lockouts = [own.lockout_key(), account.lockout_key(), network.lockout_key()];
        let [first, second, third] = lockouts.each_ref().map(|lockout| limits.remaining(lockout));
        let (first, second, third) = tokio::join!(first, second, third);
        if !third.is_zero() && limits.value(familiar).await > 0 {
            *skipped_lockout = third;
            return first.max(second);
        }
        first.max(second).max(third)
    }

    /// Returns how long the attempt must wait.
    async fn admit(&mut self) -> Duration {
        let left = self.remaining().await;
        if !left.is_zero() {
            return left;
        }
        let Self { cache, own, others, count, .. } = self;
        let limits = cache.counters();
        *count = limits.count(&own.key, own.limit.window).await;
        let left = own.admit(cache, *count).await;
        let Some([account, _]) = others.as_ref().filter(|_| left.is_zero()) else { return left };
        // An attempt that was refused above is no guess at the account's password.
        let all = limits.count(&account.key, account.limit.window).await;
        account.admit(cache, all).await
    }

    /// Records that the password was wrong, and returns the error. During a lockout of the network it is the same as
    /// for an unknown address.
    ///
    /// Only the first failure of a network at an account counts against the network. Many people may share one IP
    /// address, and each mistypes a password now and then.
    pub(crate) async fn fail(self) -> Error {
        if let Some([_, network]) = self.others.as_ref().filter(|_| self.count == 1) {
            let count = self.cache.counters().count(&network.key, network.limit.window).await;
            network.admit(self.cache, count).await;
        }
        match self.skipped_lockout {
            Duration::ZERO => Error::CredentialsInvalid,
            retry_after => Error::TooManyAttempts { retry_after },
        }
    }

    /// Refunds the attempt: the password was not checked, so this was no guess.
    pub(crate) async fn refund(self) {
        let limits = self.cache.counters();
        limits.decrement(&self.own.key).await;
        if let Some([account, _]) = &self.others {
            limits.decrement(&account.key).await;
        }
    }

    /// Records that the password was right.
    ///
    /// Earlier failures of the device, or of this network for the account, no longer count. They stay in the count of
    /// the account from all networks together.
    pub(crate) async fn succeed(self) {
        tokio::join!(self.own.clear(self.cache), self.become_familiar());
        let Some([account, network]) = &self.others else { return };
        let limits = self.cache.counters();
        limits.decrement(&account.key).await;
        if self.count > 1 {
            limits.decrement(&network.key).await;
        }
    }

    /// Exempts the account from the rest of the network's lockout, if there is one.
    pub(crate) async fn exempt(&self) {
        let Some([_, network]) = &self.others else { return };
        let limits = self.cache.counters();
        let left = limits.remaining(&network.lockout_key()).await;
        if !left.is_zero() {
            limits.count(&self.familiar, left).await;
        }
    }

    /// Remembers the network for the account. These are counters, because marks must keep their room in the cache.
    async fn become_familiar(&self) {
        let Self { cache, familiar, networks, .. } = self;
        let limits = cache.counters();
        if limits.value(familiar).await == 0
            && limits.count(networks, KNOWN_NETWORK_LIFETIME).await <= MAX_KNOWN_NETWORKS
        {
            limits.count(familiar, KNOWN_NETWORK_LIFETIME).await;
        }
    }
}

#[cfg(test)]
mod tests {
    use std::net::IpAddr;

    use cache::CacheUrl;

    use super::*;

    #[tokio::test]
    async fn an_attempt_that_is_taken_back_does_not_count() {
        let cache = Cache::open(&CacheUrl::Memory, None).unwrap();
        let ada = ("ada@example.com", 0);
        let from = ClientNetwork::from(IpAddr::from([192, 0, 2, 7]));
        for device in [None, Some(1)] {
            let begin = || Attempt::new(&cache, ada, from, device, &[]).begin();
            for _ in 0..20 {
                begin().await.unwrap().refund().await;
            }
            for _ in 0..10 {
                begin().await.unwrap().fail().await;
            }
            let eleventh = begin().await;
            assert!(matches!(eleventh, Err(Error::TooManyAttempts { .. })), "{device:?}");
        }
    }

    #[tokio::test]
    async fn people_of_one_building_do_not_wait_for_the_mistakes_of_strangers() {
        let from = ClientNetwork::from(IpAddr::from([192, 0, 2, 7]));
        for (networks, is_limited) in
            [(Vec::new(), true), (vec!["192.0.2.0/24".parse().unwrap()], false)]
        {
            let cache = Cache::open(&CacheUrl::Memory, None).unwrap();
            let begin = async |name: &str| {
                let email = format!("{name}@example.com");
                Attempt::new(&cache, (&email, 0), from, None, &networks).begin().await
            };
            begin("ada").await.unwrap().succeed().await;
            for number in 0..30 {
                begin(&format!("stranger{number}")).await.unwrap().fail().await;
            }
            assert_eq!(begin("newcomer").await.is_err(), is_limited);
            Attempt::new(&cache, ("unlocked@example.com", 0), from, None, &networks).exempt().await;
            begin("unlocked").await.unwrap().refund().await;
            begin("ada").await.unwrap().succeed().await;
            // A wrong password does not tell that the account is known here. Its own limit stays.
            for _ in 0..10 {
                let error = begin("ada").await.unwrap().fail().await;
                assert_eq!(matches!(error, Error::TooManyAttempts { .. }), is_limited);
            }
            assert!(begin("ada").await.is_err());
        }
    }
}
