//! The rate limits of this service. Resends also count against [`service::rate_limits::emails_per_recipient`].

use cache::{Outage::Refuse, RateLimit};

/// Lifted suppressions of one email address.
pub(crate) const LIFTED_SUPPRESSIONS: RateLimit =
    RateLimit::new("mails:allowed", 1, RateLimit::DAY, Refuse);
