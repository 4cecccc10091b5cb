//! A value that several processes change, each by compare-and-set.

use std::time::Duration;

use crate::{Redis, Unavailable, milliseconds};

impl Redis {
    /// Returns a value, which is empty if it does not exist, and the server's time since 1970.
    ///
    /// All processes get the same time, also if their own clocks differ. ACLs often forbid `TIME`, so it is derived
    /// from the remaining lifetime of a key that expires at a known moment.
    pub async fn read_with_time(&self, key: &str) -> Result<(Vec<u8>, Duration), Unavailable> {
        const YEAR_3000_MS: u64 = 32_503_680_000_000;
        const CLOCK: &str = "redis.call('SET', KEYS[1], 1, 'PXAT', ARGV[1]) \
            local remaining = redis.call('PTTL', KEYS[1]) \
            redis.call('DEL', KEYS[1]) \
            return ARGV[1] - remaining";
        let mut call = redis::pipe();
        call.cmd("GET").arg(key);
        call.cmd("EVAL").arg(CLOCK).arg(1).arg("usher:clock").arg(YEAR_3000_MS);
        let (value, time): (Option<Vec<u8>>, u64) = self.connection.query(&call).await?;
        Ok((value.unwrap_or_default(), Duration::from_millis(time)))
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
