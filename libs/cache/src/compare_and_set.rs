//! A value that several processes change, each by compare-and-set.

use std::time::{Duration, UNIX_EPOCH};

use redis::RedisResult;

use crate::{Redis, Unavailable, milliseconds};

impl Redis {
    /// Returns a value, which is empty if it does not exist, and the server's time since 1970.
    ///
    /// All processes get the same time, also if their own clocks differ. If an ACL forbids `TIME`, each gets its own.
    pub async fn read_with_time(&self, key: &str) -> Result<(Vec<u8>, Duration), Unavailable> {
        let mut call = redis::pipe();
        call.cmd("GET").arg(key).cmd("TIME").ignore_errors();
        let (value, time): (RedisResult<Option<Vec<u8>>>, RedisResult<_>) =
            self.connection.query(&call).await?;
        let time = match time {
            Ok((seconds, micros)) => Duration::from_secs(seconds) + Duration::from_micros(micros),
            Err(_) => UNIX_EPOCH.elapsed().unwrap_or_default(),
        };
        Ok((value?.unwrap_or_default(), time))
    }

    /// Replaces a value. Returns false, and changes nothing, if it is no longer the expected one.
    pub async fn compare_and_set(
        &self,
        key: &str,
        expected: &[u8],
        value: &[u8],
        lifetime: Duration,
    ) -> Result<bool, Unavailable> {
        const SCRIPT: &str = "if (redis.call('GET', KEYS[1]) or '') ~= ARGV[1] then return 0 end \
            redis.call('SET', KEYS[1], ARGV[2], 'PX', ARGV[3]) \
            return 1";
        let mut call = redis::pipe();
        call.cmd("EVAL").arg(SCRIPT).arg(1).arg(key);
        call.arg(expected).arg(value).arg(milliseconds(lifetime));
        let (is_set,) = self.connection.query(&call).await?;
        Ok(is_set)
    }
}
