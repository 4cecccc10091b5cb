//! All that follows from a change of an account's copy, whether an event, a token or a timer has brought it.

use db::DbErr;
use kernel::Uuid;

use super::{deferred, requests};
use crate::{entity::organisation::PLATFORM, foundation::change::Change, outbound::webhooks};

/// The effect of a write on the copy of an account. Each includes those before it, so `max` combines two.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[must_use = "call `apply`"]
pub(crate) enum AccountEffect {
    None,
    /// Applications would now get other claims about the person.
    Claims,
    /// The account was resumed or its address verified, so its memberships may answer requests and invitations.
    Gain,
}

impl AccountEffect {
    /// Returns the effect of a suspension or an unverified address that begins or ends.
    pub(crate) fn of_restriction(begins: bool) -> Self {
        if begins { Self::Claims } else { Self::Gain }
    }

    /// Carries out the consequences, in the transaction that has written the copy.
    pub(crate) async fn apply(self, change: &Change<'_>, user: Uuid) -> Result<(), DbErr> {
        if self >= Self::Claims {
            webhooks::access::about_person(change, user).await?;
        }
        if self == Self::Gain {
            deferred::queue_invitees(change, vec![user]).await?;
            Box::pin(requests::close_granted(change, (user, PLATFORM))).await?;
        }
        Ok(())
    }
}
