//! Redis becomes a replica, goes silent, or is replaced by Sentinel.

use cache::CacheUrl;
use testkit::{OwnRedis, eventually, proxy::Proxy};

use super::{LONG, open};

#[tokio::test]
#[ignore = "needs Redis: cargo xtask test"]
async fn a_demoted_or_silent_primary_is_left_for_the_new_one() {
    let [first, second, third] =
        <[_; 3]>::from(tokio::join!(OwnRedis::start(""), OwnRedis::start(""), OwnRedis::start("")));
    let (proxy, url) = Proxy::before(&first.url()).await;
    let cache = open(&url, None);
    cache.check_health().await.unwrap();
    first.follow(&second).await;
    assert!(cache.check_health().await.unwrap_err().is_replica());
    proxy.redirect(second.address);
    eventually("the second is used", async || cache.count("a", LONG).await.ok()).await;
    assert_eq!(second.ask("EXISTS a").await, ":1\r\n");

    proxy.redirect(third.address);
    proxy.silence_open_connections();
    eventually("the third is used", async || cache.count("b", LONG).await.ok()).await;
    assert_eq!(third.ask("EXISTS a b").await, ":1\r\n");
}

#[tokio::test]
#[ignore = "needs Redis: cargo xtask test"]
async fn only_rate_limits_count_in_memory_while_redis_refuses_writes() {
    let redis = OwnRedis::start("").await;
    let cache = open(&redis.url(), None);
    let limits = cache.counters();
    assert_eq!(limits.count("before", LONG).await, 1);
    // A full Redis keeps its connections, and answers reads.
    redis.ask("CONFIG SET maxmemory 1").await;
    assert_eq!(limits.count_each([("during", LONG), ("during", LONG)]).await, [1, 2]);
    assert!(limits.remaining("during").await > LONG / 2);
    assert_eq!([limits.value("before").await, limits.value("during").await], [1, 2]);
    assert!(cache.count("during", LONG).await.is_err() && cache.mark("m", LONG).await.is_err());
    assert_eq!(cache.values(&["during", "m"]).await.unwrap(), [0, 0]);

    redis.ask("CONFIG SET maxmemory 0").await;
    assert_eq!(limits.count("during", LONG).await, 3, "the outage gives nobody more attempts");
    limits.decrement("during").await;
    assert_eq!(limits.value("during").await, 2);
    limits.clear("during").await;
    assert_eq!(limits.value("during").await, 0);
}

#[tokio::test]
#[ignore = "needs Redis: cargo xtask test"]
async fn sentinel_names_the_primary_before_and_after_a_failover() {
    let login = "requirepass s@cret\nmasterauth s@cret\nrepl-diskless-sync-delay 0";
    let primary = OwnRedis::start(login).await;
    let port = primary.address.port();
    let replica = OwnRedis::start(&format!("{login}\nreplicaof 127.0.0.1 {port}")).await;
    let is_online = async || {
        let info = primary.ask("AUTH s@cret\r\nINFO replication").await;
        info.contains("state=online").then_some(())
    };
    eventually("the replica follows", is_online).await;
    let sentinel = OwnRedis::start(&format!(
        "requirepass watch\nsentinel monitor usher 127.0.0.1 {port} 1\nsentinel auth-pass usher s@cret\n\
         sentinel down-after-milliseconds usher 2000\nsentinel failover-timeout usher 5000"
    ))
    .await;
    let hosts = format!("127.0.0.1:1,{}", sentinel.address);
    let cache =
        open(&format!("redis+sentinel://:s%40cret@{hosts}/usher/3?sentinel_password=watch"), None);
    eventually("the primary counts", async || cache.count("a", LONG).await.ok()).await;
    let is_known = async || {
        let replicas = sentinel.ask("AUTH watch\r\nSENTINEL REPLICAS usher").await;
        replicas.contains("master-link-status\r\n$2\r\nok").then_some(())
    };
    eventually("Sentinel knows the replica", is_known).await;

    drop(primary);
    eventually("the new primary counts", async || cache.count("b", LONG).await.ok()).await;
    assert!(replica.ask("AUTH s@cret\r\nSELECT 3\r\nEXISTS b").await.ends_with(":1\r\n"));
}

#[test]
fn a_sentinel_url_needs_the_name_of_the_primary() {
    for good in ["redis+sentinel://a,b:26380/usher", "rediss+sentinel://u:p@a,[::1]/usher/2"] {
        assert!(CacheUrl::parse(good).is_ok(), "{good}");
    }
    for wrong in [
        "redis+sentinel://a,b",
        "redis+sentinel://a,b/",
        "redis+sentinel://a,/usher",
        "redis+sentinel://a/usher/first",
        "redis+sentinel://a/usher?password=p",
        "http+sentinel://a/usher",
        "redis://a,b/0",
    ] {
        assert!(CacheUrl::parse(wrong).is_err(), "{wrong}");
    }
}
