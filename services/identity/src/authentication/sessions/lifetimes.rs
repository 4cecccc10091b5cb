//! The lifetimes and idle timeouts of sessions.

use db::DbErr;
use kernel::{Duration, Time};
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _, sea_query::Expr};

use crate::{Identity, entity::session};

/// Lifetime of a session that began with SSO. Leavers are locked out at the identity provider, not here.
pub(crate) const SSO_SESSION_LIFETIME: Duration = Duration::hours(12);

/// Idle timeout of the session of a command line or API client.
pub(crate) const CLIENT_IDLE_TIMEOUT: Duration = Duration::days(14);
/// How often the last use of a browser's session is written at most. Every page refreshes the session.
const USE_INTERVAL: Duration = Duration::minutes(5);

impl Identity {
    /// Returns the time at which a browser's session ends if it is not used again.
    pub(crate) fn browser_expiry(&self, created_at: Time, now: Time) -> Time {
        std::cmp::min(now + self.session_idle, created_at + self.session_life)
    }

    /// Returns true if the last recorded use of a session is old enough to record another.
    pub(crate) fn is_due_to_prolong(&self, last_used_at: Time) -> bool {
        self.clock.now() >= last_used_at + std::cmp::min(USE_INTERVAL, self.session_idle / 10)
    }

    /// Prolongs the session of a browser, because the person has used it or an application that they signed in to.
    pub(crate) async fn prolong(&self, session: &session::Model) -> Result<(), DbErr> {
        let now = self.clock.now();
        if session.generation != session::BROWSER || !self.is_due_to_prolong(session.last_used_at) {
            return Ok(());
        }
        let until = session.limit(self.browser_expiry(session.created_at, now));
        session::Entity::update_many()
            .col_expr(session::Column::LastUsedAt, Expr::value(now))
            .col_expr(session::Column::ExpiresAt, Expr::value(until))
            .filter(session::Column::Id.eq(session.id))
            .exec(self.database.write())
            .await?;
        Ok(())
    }
}
