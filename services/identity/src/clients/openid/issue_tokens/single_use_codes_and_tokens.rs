//! Makes sure that authorisation codes and refresh tokens are used only once.
//!
//! The tokens of a sign-in are numbered by *generation*, and the authorisation code is generation 0. Redeeming a code
//! or a refresh token returns the next refresh token, its *successor*. This step is called a *rotation*.
//!
//! A code can never be used again. For a used refresh token, the outcome depends on when it is presented again:
//!
//! | Presented again | If its successor is unused | If its successor was used |
//! |---|---|---|
//! | Within a minute | Returns the same successor | Usually refused, but the sign-in goes on ([`Redemption::Stale`]) |
//! | Within a day | Returns a new successor, which replaces the unused one | The sign-in ends |
//! | Later | The sign-in ends | The sign-in ends |
//!
//! The second row assumes that the client never received the first successor. If that successor is presented later
//! after all, then two parties hold tokens, and one of them may be a thief. So the sign-in ends in that case, too.

use kernel::{Duration, Sealed, Time};
use serde::{Deserialize, Serialize};

use crate::{
    Identity,
    clients::openid::grant::Grant,
    domain::client_scope::OFFLINE,
    entity::client_session::{self, Model},
    error::Error,
};

/// Grace period in which reusing an application's refresh token revokes nothing. Several browser tabs may refresh with
/// the same token at once.
const REFRESH_REUSE_TIMEOUT: Duration = Duration::minutes(1);
/// Time in which an application can retry a refresh whose response was lost.
const REFRESH_RETRY_TIMEOUT: Duration = Duration::days(1);
/// Lifetime of a refresh token with the scope `offline_access`.
const OFFLINE_TOKEN_LIFETIME: Duration = Duration::days(90);

/// The outcome of presenting a code or a refresh token.
pub(super) enum Redemption {
    /// The token is accepted. The sign-in's `generation` is that of the refresh token to return.
    Successor(Box<Model>),
    /// The token was used within the last minute, but its successor has been used since. The sign-in stays valid, and
    /// its `generation` is that of the newest refresh token. The caller decides whether to return that token.
    Stale(Box<Model>),
    /// The token is refused, and the caller must end the sign-in.
    Invalid,
}

/// Uses up the code or refresh token with this `generation`, and advances the sign-in to the next refresh token.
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
    } else if let Some(earlier) = history.last_rotation.filter(is_late_retry) {
        Rotation { successor: session.generation + 1, ..earlier }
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
    // The conditional update has failed, because a concurrent call changed the sign-in first. Read it again, and treat
    // this call as a reuse.
    let current = Grant::find(identity, Some(Sealed { id: next.id, generation })).await?;
    let current = current.filter(|grant| grant.user.is_some());
    Ok(current.map_or(Redemption::Invalid, |grant| answer_reuse(generation, grant.session, now)))
}

/// Decides the outcome for a code or token that was already used, without issuing a new successor.
fn answer_reuse(generation: i32, session: Model, now: Time) -> Redemption {
    let history = History::of(&session, now);
    if !history.is_recent(generation) {
        Redemption::Invalid
    } else if history.last_rotation.is_some_and(|rotation| rotation.generation == generation) {
        Redemption::Successor(Box::new(session))
    } else {
        Redemption::Stale(Box::new(session))
    }
}

/// Remembers which used refresh tokens a client may present again without ending the sign-in. Stored as JSON.
#[derive(Default, Serialize, Deserialize)]
struct History {
    /// The rotation that issued the current token.
    #[serde(rename = "last")]
    last_rotation: Option<Rotation>,
    /// The tokens that were used within the last [`REFRESH_REUSE_TIMEOUT`].
    recent: Vec<RotatedTokens>,
}

#[derive(Clone, Copy, Serialize, Deserialize)]
struct Rotation {
    generation: i32,
    successor: i32,
    first_used_at: Time,
}

/// A range of consecutive generations that were used in the same second. Ranges keep a busy client's history small.
#[derive(Serialize, Deserialize)]
struct RotatedTokens {
    #[serde(rename = "first")]
    first_generation: i32,
    #[serde(rename = "last")]
    last_generation: i32,
    at: Time,
}

impl History {
    fn of(session: &Model, now: Time) -> Self {
        let mut history: Self = serde_json::from_str(&session.refresh_history).unwrap_or_default();
        let successor = session.generation;
        // Releases up to 0.4.0 rotated tokens without writing the history. If the last rotation is missing, add it.
        if let Some(at) = session.refreshed_at
            && history.last_rotation.is_none_or(|rotation| rotation.successor != successor)
        {
            history
                .record(Rotation { generation: successor - 1, successor, first_used_at: at }, at);
        }
        history.recent.retain(|it| now < it.at + REFRESH_REUSE_TIMEOUT);
        history
    }

    fn record(&mut self, rotation: Rotation, at: Time) {
        let generation = rotation.generation;
        // Generation 0 is the authorisation code, which may never be presented again.
        if generation == 0 {
            return;
        }
        self.last_rotation = Some(rotation);
        // Extend the newest range if this generation follows it directly, and no later second has begun.
        if let Some(range) = self.recent.last_mut()
            && range.last_generation + 1 == generation
            && at.timestamp() <= range.at.timestamp()
        {
            range.last_generation = generation;
            range.at = range.at.max(at);
            return;
        }
        let range = RotatedTokens { first_generation: generation, last_generation: generation, at };
        self.recent.push(range);
    }

    fn is_recent(&self, generation: i32) -> bool {
        self.recent
            .iter()
            .any(|range| (range.first_generation..=range.last_generation).contains(&generation))
    }
}
