//! Invitation emails are prepared in groups: the next group gathers while the last one makes its calls.
//!
//! The broker delivers messages one by one. Without groups, each few of them would make their own five calls.

use service::batch::BATCH_WAIT;
use tokio::{
    sync::{Mutex, watch},
    time::{Instant, timeout},
};

/// The groups of one mailer.
pub(crate) struct Groups {
    last: Mutex<Group>,
}

struct Group {
    begun_at: Instant,
    members: watch::Sender<()>,
}

/// The membership of an email in its group. Drop it before the mail server is called, which may be slow.
pub(crate) type Member = watch::Receiver<()>;

impl Group {
    fn begin() -> Self {
        Self { begun_at: Instant::now(), members: watch::Sender::new(()) }
    }
}

impl Groups {
    pub(crate) fn new() -> Self {
        Self { last: Mutex::new(Group::begin()) }
    }

    /// Joins the next group. It begins when the last group has no members left, or after [`BATCH_WAIT`].
    pub(crate) async fn join(&self) -> Member {
        let arrived_at = Instant::now();
        let mut last = self.last.lock().await;
        if last.begun_at < arrived_at {
            let _ = timeout(BATCH_WAIT, last.members.closed()).await;
            *last = Group::begin();
        }
        last.members.subscribe()
    }
}

#[cfg(test)]
mod tests {
    use std::{pin::pin, time::Duration};

    use tokio::{join, time::advance};

    use super::*;

    const MOMENT: Duration = Duration::from_millis(1);

    /// Returns groups, and the only member of the last one.
    async fn one_member() -> (Groups, Member) {
        let groups = Groups::new();
        advance(MOMENT).await;
        let begun = Instant::now();
        let member = groups.join().await;
        assert_eq!(begun.elapsed(), Duration::ZERO, "a mail that comes alone does not wait");
        advance(MOMENT).await;
        (groups, member)
    }

    #[tokio::test(start_paused = true)]
    async fn mails_wait_for_the_last_group_and_then_go_together() {
        let (groups, first) = one_member().await;
        let mut next = pin!(async { join!(groups.join(), groups.join()) });
        assert!(timeout(MOMENT, &mut next).await.is_err());
        drop(first);
        let (second, third) = timeout(MOMENT, next).await.unwrap();
        assert!(second.same_channel(&third));
    }

    #[tokio::test(start_paused = true)]
    async fn a_mail_that_hangs_holds_up_only_the_next_group_for_a_moment() {
        let (groups, _hanging) = one_member().await;
        drop(timeout(BATCH_WAIT + MOMENT, groups.join()).await.unwrap());
        advance(MOMENT).await;
        timeout(MOMENT, groups.join()).await.unwrap();
    }
}
