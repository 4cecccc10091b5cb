//! Tests of rate limits.

use cache::{Cache, CacheUrl, Outage, RateLimit, RateLimited};

#[tokio::test]
async fn the_call_above_the_maximum_is_refused_and_an_outage_follows_the_limit() {
    // Nothing listens at a port that was just closed.
    let closed = std::net::TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap();
    let down = Cache::open(&CacheUrl::Redis(format!("redis://{closed}")), None).unwrap();
    let memory = Cache::open(&CacheUrl::Memory, None).unwrap();
    let local = RateLimit::new("local", 2, RateLimit::HOUR, Outage::CountLocally);
    let strict = RateLimit::new("strict", 2, RateLimit::HOUR, Outage::Refuse);
    for (limit, cache) in [(local, &memory), (strict, &memory), (local, &down)] {
        limit.check(cache, "ada").await.unwrap();
        limit.check(cache, "ada").await.unwrap();
        let third = limit.check(cache, "ada").await;
        assert!(matches!(third, Err(RateLimited::Exceeded(left)) if left > RateLimit::MINUTE));
        limit.check(cache, "eve").await.unwrap();
    }
    assert!(matches!(strict.check(&down, "ada").await, Err(RateLimited::Unavailable(_))));
}
