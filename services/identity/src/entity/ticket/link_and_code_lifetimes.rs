//! The lifetimes of emailed links, codes and challenges.

use kernel::Duration;

use super::Purpose;
use crate::domain::mfa_reset_periods::KEEP_FACTORS_LIFETIME;

/// Lifetime of an emailed password reset link.
const PASSWORD_RESET_LIFETIME: Duration = Duration::hours(1);
/// Lifetime of a link that confirms a new email address.
const EMAIL_CONFIRMATION_LIFETIME: Duration = Duration::days(1);
/// Lifetime of a link that undoes an email change.
const UNDO_LINK_LIFETIME: Duration = Duration::days(7);
/// Lifetime of an MFA or verification code sent by email or SMS.
const CODE_LIFETIME: Duration = Duration::minutes(10);
/// Lifetime of an MFA challenge.
const CHALLENGE_LIFETIME: Duration = Duration::minutes(30);
/// Lifetime of an SSO sign-in while the browser is at the identity provider.
const PENDING_SSO_LIFETIME: Duration = Duration::minutes(15);
/// Lifetime of an emailed sign-up or registration link.
const SIGN_UP_LINK_LIFETIME: Duration = Duration::hours(48);
/// Lifetime of a link that confirms a proposed name.
const NAME_LINK_LIFETIME: Duration = Duration::days(7);

impl Purpose {
    /// Returns the lifetime of the link or code.
    pub(crate) fn lifetime(self) -> Duration {
        match self {
            Self::Password => PASSWORD_RESET_LIFETIME,
            Self::Email | Self::RecoveryEmail => EMAIL_CONFIRMATION_LIFETIME,
            Self::UndoEmail => UNDO_LINK_LIFETIME,
            Self::Name => NAME_LINK_LIFETIME,
            Self::Code | Self::SignInCode => CODE_LIFETIME,
            Self::SecondFactor => CHALLENGE_LIFETIME,
            Self::Directory => PENDING_SSO_LIFETIME,
            Self::FactorNotice | Self::KeepFactors => KEEP_FACTORS_LIFETIME,
            Self::Registration | Self::SignUp => SIGN_UP_LINK_LIFETIME,
        }
    }
}
