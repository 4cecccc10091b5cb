//! The metrics of MFA challenges and lockouts.

use kernel::Duration;
use sea_orm::{ColumnTrait, DbErr, EntityTrait, PaginatorTrait, QueryFilter};
use service::{Counter, Gauge};

use crate::{Identity, entity::user, error::Error};

/// An account counts for this time after its lockout has ended, because the first lockout is short.
const LOCKOUT_WINDOW: Duration = Duration::minutes(15);

#[derive(Clone)]
pub(crate) struct AnswerCounter(Counter);

impl AnswerCounter {
    pub(crate) fn new() -> Self {
        let counter =
            Counter::new("usher_mfa_answers", "Codes and passkeys in MFA challenges, by outcome");
        for outcome in ["accepted", "wrong", "locked_out"] {
            counter.begin_at_zero(&[("outcome", outcome)]);
        }
        Self(counter)
    }

    /// Counts a code or a passkey, unless another error has kept it from being checked.
    pub(super) fn count(&self, is_right: &Result<bool, Error>) {
        let outcome = match is_right {
            Ok(true) => "accepted",
            Ok(false) | Err(Error::CodeWrong | Error::PasskeyInvalid) => "wrong",
            Err(Error::TooManyAttempts { .. }) => "locked_out",
            Err(_) => return,
        };
        self.0.count(&[("outcome", outcome)]);
    }
}

/// Measures `usher_mfa_locked_accounts`.
pub(crate) async fn measure(identity: &Identity) -> Result<(), DbErr> {
    let gauge = Gauge::new(
        "usher_mfa_locked_accounts",
        "Accounts with an MFA lockout in the last 15 minutes, and no right code since",
    );
    gauge.set(&[], locked_accounts(identity).await? as f64);
    Ok(())
}

/// Counts accounts instead of lockouts, so that one person cannot raise the number.
pub(crate) async fn locked_accounts(identity: &Identity) -> Result<u64, DbErr> {
    let is_recent = user::Column::CodesPausedUntil.gt(identity.clock.now() - LOCKOUT_WINDOW);
    user::Entity::find().filter(is_recent).count(identity.database.read()).await
}
