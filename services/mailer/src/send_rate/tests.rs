use cache::{Cache, CacheUrl};
use mail::MailRate;
use testkit::OwnRedis;

use super::{shared::SharedPace, *};

const START: u64 = 1_000 * SECOND;

fn at_rate(rate: &str) -> Pace {
    let cache = Cache::open(&CacheUrl::Memory, None).unwrap();
    SharedPace::new(cache, MailRate::parse(rate).ok()).last
}

fn demand(classes: &[Class]) -> [Demand; 3] {
    Class::ALL.map(|it| Demand { count: classes.contains(&it).into(), has_new_tenant: false })
}

/// Moves the time to the next turn, and takes it.
fn next(pace: &mut Pace, classes: &[Class], now: &mut u64) -> Class {
    loop {
        pace.refresh(pace.configured, *now);
        match pace.take(&mut demand(classes), *now) {
            Ok(class) => return class,
            Err(wait) => *now += wait.unwrap(),
        }
    }
}

/// The ways in which providers count.
#[derive(Clone, Copy, Debug)]
enum Window {
    Sliding,
    Fixed,
    TokenBucket,
}

/// Sends emails to a provider that accepts `limit` in `period`. Returns the time and the refusals, each as a share.
fn simulate(mut pace: Pace, window: Window, limit: u64, period: u64, count: u64) -> (f64, f64) {
    let mut now = START;
    let mut accepted = Vec::new();
    let mut refusals = 0;
    let mut refilled_at = 0;
    while (accepted.len() as u64) < count {
        next(&mut pace, &[Class::Bulk], &mut now);
        now += MILLISECOND;
        let since = |time: u64| accepted.iter().rev().take_while(|it| **it >= time).count() as u64;
        let accepts = match window {
            Window::Sliding => since(now.saturating_sub(period)) < limit,
            Window::Fixed => since(now - now % period) < limit,
            Window::TokenBucket => refilled_at + period / limit <= now + period,
        };
        if accepts {
            accepted.push(now);
            refilled_at = now.max(refilled_at) + period / limit;
        }
        refusals += u32::from(!accepts);
        pace.note(if accepts { Outcome::Accepted } else { Outcome::Throttled }, pace.epoch, now);
    }
    ((now - START) as f64 / (count * period / limit) as f64, f64::from(refusals) / count as f64)
}

#[test]
fn a_set_rate_is_kept_and_an_unknown_one_is_found() {
    for (rate, limit, seconds, count) in [
        ("14/s", 14, 1, 500),
        ("30/min", 30, 60, 200),
        ("1/s", 1, 1, 500),
        ("100/s", 100, 1, 5_000),
        ("10/min", 10, 60, 500),
        ("600/min", 600, 60, 5_000),
    ] {
        for window in [Window::Sliding, Window::Fixed, Window::TokenBucket] {
            let run = |rate| simulate(at_rate(rate), window, limit, seconds * SECOND, count);
            let (time, refusals) = run(rate);
            assert!(time < 1.05 && refusals < 0.003, "{rate} {window:?}: {time}, {refusals}");
            for setting in ["", "1000/s"] {
                let (time, refusals) = run(setting);
                assert!(time < 1.25 && refusals < 0.6, "{rate} {window:?}: {time}, {refusals}");
            }
        }
    }
}

#[test]
fn the_refusals_of_emails_that_left_together_slow_down_once() {
    let mut pace = at_rate("");
    pace.note(Outcome::Throttled, 0, START);
    let once = Pace { blocked: 2 * FIRST_INTERVAL, ..pace };
    for outcome in [Outcome::Throttled, Outcome::Accepted, Outcome::Unused] {
        pace.note(outcome, 0, START);
    }
    assert_eq!((pace, pace.interval()), (once, FIRST_INTERVAL));
}

#[test]
fn sending_speeds_up_again_but_not_beyond_the_setting() {
    for (rate, slowest) in [("", LONGEST_INTERVAL), ("10/s", 416 * MILLISECOND)] {
        let mut pace = at_rate(rate);
        for _ in 0..100 {
            pace.note(Outcome::Throttled, pace.epoch, START);
        }
        let mut idle = pace;
        pace.note(Outcome::Accepted, pace.epoch, START);
        assert_eq!(pace.interval(), slowest);
        idle.refresh(idle.configured, START + 2 * BLOCK_RESET);
        assert_eq!(idle.blocked(), 0);
        idle.refresh(idle.configured, START + 2 * IDLE_RESET);
        assert_eq!(idle, at_rate(rate));
        for _ in 0..600 {
            pace.note(Outcome::Accepted, pace.epoch, START);
        }
        assert_eq!(pace.interval(), at_rate(rate).interval());
    }
}

#[test]
fn each_class_keeps_its_share_of_a_flood() {
    for rate in ["", "30/min"] {
        let mut pace = at_rate(rate);
        let mut now = START;
        let mut turns = [0; 3];
        for _ in 0..100 {
            turns[next(&mut pace, &Class::ALL, &mut now) as usize] += 1;
        }
        assert_eq!(turns, [72, 18, 10]);
    }
}

#[test]
fn the_mailer_with_the_most_urgent_email_is_the_first_to_get_a_turn() {
    let mut pace = at_rate("30/min");
    pace.take(&mut demand(&[Class::Bulk]), START).unwrap();
    let mut waits = Vec::new();
    for class in Class::ALL {
        for has_new_tenant in [true, false] {
            let mut demand = demand(&[class]).map(|it| Demand { has_new_tenant, ..it });
            waits.push(pace.take(&mut demand, START).unwrap_err().unwrap());
        }
    }
    assert!(waits.is_sorted_by(|a, b| a < b), "{waits:?}");
}

#[test]
fn a_clock_that_goes_back_stops_nothing() {
    let mut pace = at_rate("1/s");
    pace.take(&mut demand(&[Class::Bulk]), 2 * START).unwrap();
    let mut now = START;
    next(&mut pace, &[Class::Bulk], &mut now);
    assert!(now < START + 2 * SECOND);
}

fn mailer(redis: &OwnRedis, rate: &str) -> SharedPace {
    let cache = Cache::open(&CacheUrl::Redis(redis.url()), None).unwrap();
    SharedPace::new(cache, MailRate::parse(rate).ok())
}

async fn gets_turn(mailer: &mut SharedPace) -> bool {
    let demand = [Demand { count: 1, has_new_tenant: true }; 3];
    mailer.change(false, |pace, now| pace.take(&mut demand.clone(), now).is_ok()).await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Redis: cargo xtask test"]
async fn one_of_many_mailers_gets_a_turn_and_without_redis_each_counts_alone() {
    let redis = OwnRedis::start("").await;
    let turns = testkit::race(20, |_| {
        let mut mailer = mailer(&redis, "1/h");
        async move { gets_turn(&mut mailer).await }
    });
    assert_eq!(turns.await.into_iter().filter(|it| *it).count(), 1);

    let mut running = mailer(&redis, "1/h");
    assert!(!gets_turn(&mut running).await);
    redis.ask("ACL SETUSER default -get").await;
    assert!(!gets_turn(&mut running).await, "it continues the shared count");
    let mut new = mailer(&redis, "1/h");
    assert!(gets_turn(&mut new).await);
    assert!(!gets_turn(&mut new).await);
}

#[tokio::test]
#[ignore = "needs Redis: cargo xtask test"]
async fn one_mailers_throttle_reply_slows_the_others() {
    let redis = OwnRedis::start("").await;
    let cache = Cache::open(&CacheUrl::Redis(redis.url()), None).unwrap();
    assert!(!shared::is_throttled(&cache).await);
    mailer(&redis, "").change(true, |pace, now| pace.note(Outcome::Throttled, 0, now)).await;
    assert!(shared::is_throttled(&cache).await);
    assert_eq!(mailer(&redis, "").change(true, |pace, _| pace.interval()).await, FIRST_INTERVAL);
}
