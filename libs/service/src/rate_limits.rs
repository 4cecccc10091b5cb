//! The rate limit that the organisation and notification services share.

use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use cache::{Outage, RateLimit};

use crate::Settings;

/// Returns the limit on the emails that users cause to one address: invitations, additions and resends.
pub fn emails_per_recipient(settings: &Settings) -> RateLimit {
    let maximum = settings.mails_per_recipient_day;
    RateLimit::new("mails:recipient", maximum, RateLimit::DAY, Outage::CountLocally)
}

/// Returns a hash of personal data, such as an email address, for use as the subject of a rate limit.
pub fn hashed(subject: &str) -> String {
    URL_SAFE_NO_PAD.encode(kernel::sha256(subject.as_bytes()))
}
