//! An MFA reset waits twice: for a second administrator, and then for the person's objection.

use kernel::Duration;

/// Lifetime of an MFA reset request that waits for a second administrator.
pub(crate) const RESET_REQUEST_LIFETIME: Duration = Duration::days(7);

/// Lifetime of the link that stops an MFA reset, which takes effect when the link expires.
pub(crate) const KEEP_FACTORS_LIFETIME: Duration = Duration::days(1);
