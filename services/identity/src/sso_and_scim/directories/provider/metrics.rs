//! The outcomes of SSO sign-ins. Their RPC succeeds even if they fail, so its code does not show them.

use api::identity::v1::DirectoryFailure;
use service::Counter;

pub(crate) struct SignInCounter(Counter);

impl SignInCounter {
    pub(crate) fn new() -> Self {
        let counter = Counter::new("usher_sso_sign_ins", "SSO sign-ins, by outcome");
        for outcome in ["succeeded", "unavailable", "invalid", "refused"] {
            counter.begin_at_zero(&[("outcome", outcome)]);
        }
        Self(counter)
    }

    /// Counts a sign-in. One that continues with MFA has succeeded.
    pub(crate) fn count(&self, outcome: Result<(), DirectoryFailure>) {
        let outcome = match outcome {
            Ok(()) => "succeeded",
            Err(DirectoryFailure::Unavailable) => "unavailable",
            Err(DirectoryFailure::AnswerInvalid) => "invalid",
            Err(_) => "refused",
        };
        self.0.count(&[("outcome", outcome)]);
    }
}
