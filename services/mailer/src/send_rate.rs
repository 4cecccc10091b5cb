//! The send rate: when the next email may leave, and which class gets that turn. It does no I/O.
//!
//! Turns are evenly spaced. After a throttle reply, single emails probe the mail server with backoff until it accepts
//! one. The time that it was blocked then shows by how much the rate was too high. Each accepted email raises the rate
//! again, slowly at first.
//!
//! Mailers do not know each other's emails. The lower an email's priority, the later in a turn its mailer may take it.
//! So the most urgent email of all mailers wins, and a dead mailer holds nothing up.
//!
//! All times are in microseconds.
//!
//! The pace stays 4% below `mail_rate`. With a full queue, the three classes get 72%, 18% and 10% of the turns. An SMS
//! needs no turn. On RabbitMQ 3, codes overtake a flood of resets only below about 100 emails a second.

pub(crate) mod shared;

use crate::priority::Class;

const MILLISECOND: u64 = 1_000;
const SECOND: u64 = 1_000_000;
/// The interval after the first throttle reply, if no rate is set.
const FIRST_INTERVAL: u64 = 10 * MILLISECOND;
/// A learned interval below this one limits nothing, and is dropped.
const SHORTEST_INTERVAL: u64 = 2 * MILLISECOND;
/// The shortest time between two probes.
const FIRST_BACKOFF: u64 = 100 * MILLISECOND;
/// The cap of the learned interval and of the backoff. A code may have to wait this long.
const LONGEST_INTERVAL: u64 = 10 * SECOND;
/// The learned interval is forgotten after this time without an email.
const IDLE_RESET: u64 = 600 * SECOND;
/// A block counts as over after this time without a probe.
const BLOCK_RESET: u64 = 90 * SECOND;
/// A mailer may take a turn this late without delaying the following ones. Also the longest head start of a priority.
const TOLERANCE: u64 = 40 * MILLISECOND;
/// A block is spread over at least this many emails, so that one early throttle reply changes little.
const SMALLEST_SAMPLE: u64 = 30;
/// Single emails get at least about every fifth turn, and bulk emails every tenth.
const SINGLE_SHARE: u64 = 5;
const BULK_SHARE: u64 = 10;

/// The state that all mailers share. It is encoded as protobuf, so that other versions can read it.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Pace {
    #[prost(uint64, tag = "1")]
    next_turn: u64,
    /// The interval of `mail_rate`, or 0. Each mailer uses its own setting.
    #[prost(uint64, tag = "2")]
    configured: u64,
    /// The interval that throttle replies have led to, or 0.
    #[prost(uint64, tag = "3")]
    learned: u64,
    /// Counts the slowdowns. An email from before the last one starts and ends no block.
    #[prost(uint64, tag = "4")]
    epoch: u64,
    /// The emails that were accepted since the last block.
    #[prost(uint64, tag = "5")]
    streak: u64,
    /// How long the mail server has throttled every email, or 0.
    #[prost(uint64, tag = "6")]
    blocked: u64,
    /// The turns that higher classes have had since the last single email, and since the last bulk email.
    #[prost(uint64, tag = "7")]
    single_passed: u64,
    #[prost(uint64, tag = "8")]
    bulk_passed: u64,
}

/// The emails of one class that a mailer could begin now.
#[derive(Clone, Copy, Default)]
pub(crate) struct Demand {
    pub count: usize,
    /// True if one of them has a tenant without a recent turn.
    pub has_new_tenant: bool,
}

/// The result of a turn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    Accepted,
    Throttled,
    /// The email has failed for a reason that says nothing about the rate.
    Failed,
    /// Nothing was sent, for example because the invitation was revoked.
    Unused,
}

impl Pace {
    /// Returns the time between two emails, or 0 without a limit.
    pub(crate) fn interval(&self) -> u64 {
        self.configured.max(self.learned)
    }

    pub(crate) fn blocked(&self) -> u64 {
        self.blocked
    }

    pub(crate) fn epoch(&self) -> u64 {
        self.epoch
    }

    /// Takes the next turn for one of the classes in `demand`, and subtracts its email there.
    ///
    /// The error has the time to wait, or `None` if there is no demand.
    pub(crate) fn take(
        &mut self,
        demand: &mut [Demand; 3],
        now: u64,
    ) -> Result<Class, Option<u64>> {
        let mut order = Class::ALL;
        order.sort_by_key(|class| match class {
            Class::Bulk if self.bulk_passed >= BULK_SHARE - 1 => 0,
            Class::Single if self.single_passed >= SINGLE_SHARE - 1 => 1,
            _ => 2,
        });
        let mut ranked = (0_u64..).zip(order);
        let (rank, class) = ranked.find(|(_, it)| demand[*it as usize].count > 0).ok_or(None)?;
        let demand = &mut demand[class as usize];
        let delay = self.head_start() * (2 * rank + u64::from(!demand.has_new_tenant));
        if now < self.next_turn + delay {
            return Err(Some(self.next_turn + delay - now));
        }
        self.next_turn = self.next_turn.max(now.saturating_sub(delay + TOLERANCE)) + self.spacing();
        match class {
            Class::Urgent => self.single_passed += 1,
            Class::Single => self.single_passed = 0,
            Class::Bulk => {}
        }
        self.bulk_passed = if class == Class::Bulk { 0 } else { self.bulk_passed + 1 };
        demand.count -= 1;
        Ok(class)
    }

    /// Returns the time by which one priority is ahead of the next.
    pub(crate) fn head_start(&self) -> u64 {
        (self.spacing() / 8).min(TOLERANCE)
    }

    /// Learns from the outcome of a turn that was taken in `epoch`.
    pub(crate) fn note(&mut self, outcome: Outcome, epoch: u64, now: u64) {
        if epoch != self.epoch && self.interval() > 0 {
            if outcome == Outcome::Throttled && self.blocked > 0 {
                self.blocked += self.interval();
            }
            return;
        }
        match outcome {
            Outcome::Throttled => self.back_off(now),
            Outcome::Accepted if self.blocked > 0 => self.slow_down(now),
            Outcome::Accepted => self.speed_up(),
            Outcome::Unused => self.next_turn = self.next_turn.saturating_sub(self.spacing()),
            Outcome::Failed => {}
        }
    }

    /// Drops the parts that time, another setting or another Redis server's clock has outdated.
    fn refresh(&mut self, configured: u64, now: u64) {
        let idle = now.saturating_sub(self.next_turn);
        if idle > IDLE_RESET {
            *self = Self::default();
        } else if idle > BLOCK_RESET {
            self.blocked = 0;
        }
        self.configured = configured;
        self.next_turn = self.next_turn.min(now + self.spacing());
    }

    /// Returns the time between two turns. It grows during a block.
    pub(crate) fn spacing(&self) -> u64 {
        match self.blocked {
            0 => self.interval(),
            blocked => (blocked / 2).clamp(FIRST_BACKOFF, LONGEST_INTERVAL).max(self.interval()),
        }
    }

    fn back_off(&mut self, now: u64) {
        if self.interval() == 0 {
            self.learned = FIRST_INTERVAL;
        }
        self.epoch += 1;
        self.next_turn = now + self.spacing();
        self.blocked += self.spacing();
    }

    /// Ends a block, and spreads its time over the emails before it.
    fn slow_down(&mut self, now: u64) {
        let excess = self.blocked / self.streak.max(SMALLEST_SAMPLE);
        let excess = match self.configured {
            0 => excess.max(self.learned / 10),
            // The setting is probably right, and the cause was jitter or another sender on the account.
            _ => excess.min(self.interval() * 3),
        };
        self.learned = (self.interval() + excess).min(LONGEST_INTERVAL);
        self.blocked = 0;
        self.streak = 0;
        self.next_turn = self.next_turn.min(now + self.interval());
    }

    /// Raises the rate by a hundredth of a percent for each email of the streak, and by at most two percent.
    fn speed_up(&mut self) {
        self.streak += 1;
        self.learned -= self.learned * self.streak.min(200) / 10_000;
        if self.learned < self.configured.max(SHORTEST_INTERVAL) {
            self.learned = 0;
        }
    }
}

#[cfg(test)]
mod tests;
