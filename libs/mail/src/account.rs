//! Recognises SMTP replies of email providers that are about the sender's account, not about one email.

use super::MailReply;

/// A reply code, and words of the answer in lower case. A code alone decides nothing: Google also refuses spam with
/// `550 5.7.1`.
///
/// Rate limits for a second or for connections are left out. They pass at once, so they must not pause all emails.
const ANSWERS: &[(u16, &str)] = &[
    // Every server: the login is refused (RFC 4954).
    (535, ""),
    // Amazon SES.
    (454, "daily message quota exceeded"),
    (554, "sending paused"),
    // Google.
    (550, "5.4.5 daily"),
    (550, "5.7.1 daily smtp relay"),
    (550, "5.7.1 invalid credentials for relay"),
    (550, "mail relay denied"),
    (550, "mail sending denied"),
    // Microsoft 365.
    (550, "bad outbound sender"),
    (550, "basic authentication is not supported"),
    (550, "tenantattribution"),
    (554, "submission.exception:quotaexceeded"),
    (554, "submissionquotaexceeded"),
    // Mailgun.
    (421, "is not allowed to send"),
];

/// Answers of Amazon and Microsoft that the account may not use one address. Organisations have their own senders,
/// so these must not pause the emails of others.
const ABOUT_ONE_ADDRESS: &[(u16, &str)] = &[
    (554, "is not authorized to perform"),
    (554, "email address is not verified"),
    (550, "does not have permissions to send as"),
    (554, "sendasdenied"),
];

impl MailReply {
    /// Returns true if the answer is about the account, so that the next email would get it, too.
    pub fn is_about_account(&self) -> bool {
        self.is_among(ANSWERS)
    }

    /// Returns true if the email can go out when the operator has repaired the account, whatever the code says.
    pub(super) fn can_be_repaired(&self) -> bool {
        self.is_about_account() || self.is_among(ABOUT_ONE_ADDRESS)
    }

    fn is_among(&self, answers: &[(u16, &str)]) -> bool {
        let words = self.words.to_lowercase();
        answers.iter().any(|(code, phrase)| self.code == Some(*code) && words.contains(phrase))
    }
}
