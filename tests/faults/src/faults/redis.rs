use std::time::Duration;

use testkit::{OwnRedis, proxy::Proxy};
use tokio::time::{Instant, interval};

use super::FAULT_OFF;
use crate::{
    outcome::Outcome,
    scene::{Layout, Scene},
};

/// What happens to the Redis primary. In each case, its name leads to a new one in the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RedisFault {
    /// It becomes a replica, and keeps its connections.
    Demoted,
    /// Its connections go silent.
    Silent,
    /// It is killed, and the name leads nowhere while passwords are guessed.
    Down,
}

/// The result of a trial in which Redis fails while somebody guesses passwords.
#[derive(Debug)]
pub struct RedisOutcome {
    /// The outcome of the invitations. Its recovery is the time until Usher wrote to the new primary.
    pub outcome: Outcome,
    /// How many of 14 wrong passwords for one account were checked.
    pub guesses: usize,
}

impl RedisOutcome {
    /// Returns true if the rate limit has held, and Usher uses the new primary.
    pub fn is_right(&self) -> bool {
        self.outcome.is_right() && self.outcome.recovery.is_some() && self.guesses == 10
    }
}

/// Lets the Redis primary fail. Usher moves to the new one, and counts wrong passwords in memory meanwhile.
pub async fn fail_redis(
    fault: RedisFault,
    layout: Layout,
    per_second: u32,
    disabled_guard: &str,
) -> RedisOutcome {
    let (old, new) = tokio::join!(OwnRedis::start(""), OwnRedis::start(""));
    let (proxy, url) = Proxy::before(&old.url()).await;
    let scene =
        Scene::start_as(layout, &[("USHER_CACHE_URL", &url), (FAULT_OFF, disabled_guard)]).await;
    let load = scene.load(per_second);
    scene.until_mailed(1).await;

    let guess = async || {
        let (stranger, mut checked) = (scene.platform.anonymous(), 0);
        for _ in 0..14 {
            let answer = stranger.try_sign_in("nobody@example.com", "not the password").await;
            checked += usize::from(answer.status != 429);
        }
        checked
    };
    let fail_over = async || {
        proxy.redirect(new.address);
        let (start, mut look) = (Instant::now(), interval(Duration::from_millis(100)));
        // The identity service renews this mark every second.
        while new.ask("EXISTS usher:ended-sessions-known").await != ":1\r\n" {
            look.tick().await;
            (start.elapsed() < Duration::from_secs(20)).then_some(())?;
        }
        Some(start.elapsed())
    };
    let (name, (recovery, guesses)) = match fault {
        RedisFault::Demoted => {
            old.follow(&new).await;
            ("Redis becomes a replica", tokio::join!(biased; fail_over(), guess()))
        }
        RedisFault::Silent => {
            proxy.silence_open_connections();
            ("Redis goes silent", tokio::join!(biased; fail_over(), guess()))
        }
        RedisFault::Down => {
            drop(old);
            let guesses = guess().await;
            ("Redis is down", (fail_over().await, guesses))
        }
    };
    let ledger = load.finish().await;
    let outcome = scene.drain(name, &format!("{per_second}/s"), &ledger).await;
    RedisOutcome { outcome: Outcome { recovery, ..outcome }, guesses }
}
