//! The last sign-in of a member, and their two-step verification.

use api::organisation::v1::Membership;
use gateway_web::{language, translate};
use kernel::TimeZone;

/// Returns the day of the last sign-in in words.
pub(crate) fn last_sign_in(member: &Membership) -> String {
    // The day has no time, so the reader's zone must not move it.
    let utc = TimeZone::default();
    match member.last_sign_in_date.parse() {
        Ok(day) => kernel::write_date(&utc.start_of(day), utc, language::tag()),
        Err(_) => translate("member-unknown"),
    }
}

/// Says whether the member has set up two-step verification.
pub(crate) fn two_step(member: &Membership) -> String {
    translate(match member.has_mfa {
        Some(true) => "member-two-step-on",
        Some(false) => "member-two-step-off",
        None => "member-unknown",
    })
}
