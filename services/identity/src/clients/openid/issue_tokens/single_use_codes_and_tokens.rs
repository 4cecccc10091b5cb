//! An authorisation code can be redeemed only once. Redeeming a refresh token returns the next token, its successor. If
//! a used refresh token is presented again, the outcome depends on when, and on whether the successor was used:
//!
//! | Presented again | The successor is unused | The successor was used |
//! |---|---|---|
//! | Within a minute | Returns the same successor | Refused, but a client with a list of APIs gets the newest token |
//! | Within a day | Returns a new successor, which replaces the unused token | The grant ends |
//! | Later | The grant ends | The grant ends |
//!
//! A successor is replaced on the assumption that the response that carried it was lost. If the replaced token is
//! presented later, that response did arrive, and two parties hold tokens. So the grant ends in that case, too.

use kernel::{Duration, Sealed, Time};
use serde::{Deserialize, Serialize};

use crate::{
    Identity,
    clients::openid::grant::Grant,
    domain::client_scope::OFFLINE,
    entity::client_session::{self, Model},
    error::Error,
};

/// Grace period in which reusing an application's refresh token revokes nothing. Tabs may refresh at once.
const REFRESH_REUSE_TIMEOUT: Duration = Duration::minutes(1);
/// Time in which an application can retry a refresh whose response was lost.
const REFRESH_RETRY_TIMEOUT: Duration = Duration::days(1);
/// Lifetime of a refresh token with the scope `offline_access`.
const OFFLINE_TOKEN_LIFETIME: Duration = Duration::days(90);

/// The outcome of presenting a code or a refresh token.
pub(super) enum Redemption {
    /// The sign-in, with the generation of the next refresh token.
    Successor(Box<Model>),
    /// Later refreshes have overtaken this one. The sign-in has the generation of the newest token, which stays valid.
    Stale(Box<Model>),
    /// The token is refused, and the grant must end.
    Invalid,
}

/// Replaces a code or refresh token by the next refresh token.
pub(super) async fn replace(
    identity: &Identity,
    generation: i32,
    session: Model,
) -> Result<Redemption, Error> {
    let now = identity.clock.now();
    let mut history = History::of(&session, now);
    let is_late_retry = |rotation: &Rotation| {
        rotation.generation == generation
            && !history.is_recent(generation)
            && now < rotation.first_used_at + REFRESH_RETRY_TIMEOUT
    };
    let rotation = if generation == session.generation {
        Rotation { generation, successor: generation + 1, first_used_at: now }
    } else if let Some(last) = history.last.filter(is_late_retry) {
        Rotation { successor: session.generation + 1, ..last }
    } else {
        return Ok(answer_reuse(generation, session, now));
    };
    history.record(rotation, now);
    let expires_at = match session.ends_at {
        Some(end) => end,
        None if session.has_scope(OFFLINE) => now + OFFLINE_TOKEN_LIFETIME,
        None => session.signed_in_at + identity.session_life,
    };
    let replaced = session.generation;
    let next = Model {
        generation: rotation.successor,
        refreshed_at: Some(now),
        refresh_history: serde_json::to_string(&history)
            .map_err(|error| Error::Internal(error.to_string()))?,
        expires_at,
        ..session
    };
    if client_session::advance(&identity.database, replaced, &next).await? {
        return Ok(Redemption::Successor(Box::new(next)));
    }
    // Another call was faster.
    let current = Grant::find(identity, Some(Sealed { id: next.id, generation })).await?;
    let current = current.filter(|grant| grant.user.is_some());
    Ok(current.map_or(Redemption::Invalid, |grant| answer_reuse(generation, grant.session, now)))
}

/// Answers a used code or token that gets no new successor.
fn answer_reuse(generation: i32, session: Model, now: Time) -> Redemption {
    let history = History::of(&session, now);
    if !history.is_recent(generation) {
        Redemption::Invalid
    } else if history.last.is_some_and(|it| it.generation == generation) {
        Redemption::Successor(Box::new(session))
    } else {
        Redemption::Stale(Box::new(session))
    }
}

/// The used refresh tokens of a sign-in that may come again.
#[derive(Default, Serialize, Deserialize)]
struct History {
    /// The rotation that has issued the current token.
    last: Option<Rotation>,
    /// The tokens that were rotated within the grace period.
    recent: Vec<RotatedTokens>,
}

#[derive(Clone, Copy, Serialize, Deserialize)]
struct Rotation {
    generation: i32,
    successor: i32,
    first_used_at: Time,
}

/// Consecutive generations that were rotated in the same second. This bounds the history of a busy client.
#[derive(Serialize, Deserialize)]
struct RotatedTokens {
    first: i32,
    last: i32,
    at: Time,
}

impl History {
    fn of(session: &Model, now: Time) -> Self {
        let mut history: Self = serde_json::from_str(&session.refresh_history).unwrap_or_default();
        let successor = session.generation;
        // Releases up to 0.4.0 have rotated without writing the history.
        if let Some(at) = session.refreshed_at
            && history.last.is_none_or(|it| it.successor != successor)
        {
            history
                .record(Rotation { generation: successor - 1, successor, first_used_at: at }, at);
        }
        history.recent.retain(|it| now < it.at + REFRESH_REUSE_TIMEOUT);
        history
    }

    fn record(&mut self, rotation: Rotation, at: Time) {
        let generation = rotation.generation;
        // A code has no second use.
        if generation == 0 {
            return;
        }
        self.last = Some(rotation);
        match self.recent.last_mut() {
            Some(same) if same.last + 1 == generation && at.timestamp() <= same.at.timestamp() => {
                same.last = generation;
                same.at = same.at.max(at);
            }
            _ => self.recent.push(RotatedTokens { first: generation, last: generation, at }),
        }
    }

    fn is_recent(&self, generation: i32) -> bool {
        self.recent.iter().any(|it| (it.first..=it.last).contains(&generation))
    }
}
