//! What an organisation learns about the sign-in of its members. It learns nothing without their consent.

use kernel::{Duration, Time};
use sea_orm::{
    ExprTrait as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Expr, Func},
};

use super::{Column, Model};
use crate::entity::person;

impl Model {
    /// Returns true if the organisation may see the day of the member's last sign-in, and whether they have MFA.
    pub(crate) fn shows_sign_in(&self) -> bool {
        !self.lacks_consent
    }
}

/// Returns the condition that a member is known not to have signed in for this many whole days.
pub(crate) fn is_inactive(days: i32, now: Time) -> Expr {
    let since = [person::Column::LastSignInOn, person::Column::ObservedSince].map(Expr::col);
    // The sign-in may have been at the end of its day.
    let latest = now - Duration::days(i64::from(days) + 1);
    of_shown_person(Expr::from(Func::coalesce(since)).lte(latest))
}

/// Returns the condition that a member is known to have no MFA.
pub(crate) fn lacks_mfa() -> Expr {
    of_shown_person(person::Column::HasMfa.eq(false))
}

/// Applies a condition to the person of a membership, by the rule of [`Model::shows_sign_in`].
fn of_shown_person(condition: Expr) -> Expr {
    let person = person::Entity::find()
        .select_only()
        .column(person::Column::UserId)
        .filter(person::Column::UserId.into_expr().eq(Column::SubjectId.into_expr()))
        .filter(condition);
    Column::LacksConsent.eq(false).and(Expr::exists(person.into_query()))
}
