//! How long the link of an invitation may work, and when its invitee is reminded.

use kernel::{Duration, Malformed, Time};

/// Shortest lifetime of an invitation link.
const MIN_LINK_LIFETIME: Duration = Duration::hours(1);

/// Longest lifetime of an invitation link.
const MAX_LINK_LIFETIME: Duration = Duration::days(90);

/// Returns when to remind the invitee of an invitation that lasts from `now` until `expires_at`.
///
/// The reminder comes `before` the end, and never if `before` is zero. An invitation that lasts less than
/// twice as long has no reminder: people would take it for a second invitation.
pub(crate) fn remind_at(now: Time, expires_at: Time, before: Duration) -> Option<Time> {
    let lives_long = !before.is_zero() && expires_at - now >= before * 2;
    lives_long.then(|| expires_at - before)
}

/// Checks how long a link works: one hour to 90 days.
pub(crate) fn parse_lifetime(life: Duration) -> Result<Duration, Malformed> {
    let fits = MIN_LINK_LIFETIME <= life && life <= MAX_LINK_LIFETIME;
    if fits { Ok(life) } else { Err(Malformed("one hour to 90 days")) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_invitation_that_lasts_twice_as_long_has_a_reminder() {
        let (now, hours) = (Time::UNIX_EPOCH, Duration::hours);
        for (life, before, reminded_after) in
            [(48, 24, Some(24)), (47, 24, None), (72, 24, Some(48)), (48, 0, None), (1, 24, None)]
        {
            let at = remind_at(now, now + hours(life), hours(before));
            assert_eq!(at.map(|at| at - now), reminded_after.map(hours), "{life} h, {before} h");
        }
    }
}
