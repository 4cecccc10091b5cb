//! How long the link of an invitation may work.

use kernel::{Duration, Malformed};

/// Shortest lifetime of an invitation link.
const MIN_LINK_LIFETIME: Duration = Duration::hours(1);

/// Longest lifetime of an invitation link.
const MAX_LINK_LIFETIME: Duration = Duration::days(90);

/// Checks how long a link works: one hour to 90 days.
pub(crate) fn parse_lifetime(life: Duration) -> Result<Duration, Malformed> {
    let fits = MIN_LINK_LIFETIME <= life && life <= MAX_LINK_LIFETIME;
    if fits { Ok(life) } else { Err(Malformed("one hour to 90 days")) }
}
