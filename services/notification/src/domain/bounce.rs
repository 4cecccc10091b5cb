//! Bounce reports (DSN, RFC 3464) and spam complaints (ARF, RFC 5965).

use std::collections::HashMap;

use kernel::EmailAddress;

use super::{bounce_text::BounceText, delivery::sanitise_reply, status::EnhancedStatus};

/// A report about one email.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Report {
    /// The `Message-ID` of the email, from its returned headers. May be empty.
    pub message_id: String,
    pub kind: Kind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    /// The result for each recipient.
    Status(Vec<Recipient>),
    /// A recipient calls the email unwanted. The report may leave out the address of the recipient (RFC 6590).
    Complaint(Option<EmailAddress>),
}

/// The part of a report about one recipient.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Recipient {
    /// The address that the email was sent to, and the address that it was forwarded to.
    addresses: Vec<EmailAddress>,
    verdict: Verdict,
}

/// The meaning of a report for one recipient.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Verdict {
    /// The email did not arrive and never will.
    Bounced {
        /// All that the report says about the cause.
        diagnosis: String,
        /// True if the email provider blames the address. `None` if it gives no verdict.
        is_hard: Option<bool>,
        /// The reply of the mail server, as it is stored.
        words: String,
    },
    /// The email is delayed, or arrived after all.
    Noted,
    Complained,
}

/// Internal: groups of status fields that are read from a bounce report. A report about Usher's email has two.
const MAX_STATUS_GROUPS: usize = 20;
/// The fields that are read.
const FIELDS: [&str; 6] = [
    "original-recipient",
    "final-recipient",
    "action",
    "status",
    "diagnostic-code",
    "original-rcpt-to",
];

impl Report {
    /// Returns the meaning of the report for a recipient, named by their normalised address. `None` if the
    /// report is not about them.
    pub(crate) fn verdict(&self, recipient: &str) -> Option<Verdict> {
        match &self.kind {
            Kind::Complaint(from) => {
                let is_theirs = from.as_ref().is_none_or(|from| from.as_str() == recipient);
                is_theirs.then_some(Verdict::Complained)
            }
            Kind::Status(recipients) => {
                let is_theirs =
                    |it: &&Recipient| it.addresses.iter().any(|one| one.as_str() == recipient);
                recipients.iter().find(is_theirs).map(|it| it.verdict.clone())
            }
        }
    }
}

impl Kind {
    /// Describes a final failure that an email provider has reported.
    pub(crate) fn failure(recipient: &str, diagnosis: &str, is_hard: Option<bool>) -> Self {
        let words = sanitise_reply(diagnosis.trim());
        Self::Status(vec![Recipient {
            addresses: Vec::from_iter(mailbox(recipient)),
            verdict: Verdict::Bounced { diagnosis: diagnosis.to_owned(), is_hard, words },
        }])
    }

    /// Describes a bounce that has no delivery status.
    pub(crate) fn of_text(BounceText { recipient, cause }: BounceText) -> Self {
        match cause {
            Some(cause) => Self::failure(recipient.as_str(), &cause, None),
            None => Self::Status(vec![Recipient {
                addresses: vec![recipient],
                verdict: Verdict::Noted,
            }]),
        }
    }

    /// Describes a complaint that an email provider has reported.
    pub(crate) fn complaint(recipient: &str) -> Self {
        Self::Complaint(mailbox(recipient))
    }
}

/// Parses the body of a `message/delivery-status` (RFC 3464, section 2.1).
///
/// The body has groups of fields with blank lines between them. The first group is about the message, and
/// each other group is about one recipient. Exim and OpenSMTPD may give the `cause` only in the report's text.
pub(crate) fn parse_status(body: &str, cause: &str) -> Vec<Recipient> {
    // Some mail servers leave out the first group.
    let groups = groups(body).into_iter();
    groups
        .filter(|group| group.contains_key("final-recipient"))
        .map(|it| recipient(&it, cause))
        .collect()
}

fn recipient(group: &HashMap<String, String>, cause: &str) -> Recipient {
    let field = |name: &str| group.get(name).map(String::as_str).unwrap_or_default();
    let addresses = ["original-recipient", "final-recipient"].map(|name| address(field(name)));
    let status =
        EnhancedStatus::parse(field("status")).map(|it| it.to_string()).unwrap_or_default();
    let reply = field("diagnostic-code");
    let reply = reply.split_once(';').map_or(reply, |(_, words)| words).trim();
    let reply = if reply.is_empty() { cause } else { reply };
    // The action `failed` is final, whatever the status is (RFC 3464, section 2.3.3). With `4.4.7`, for example,
    // the mail server has stopped trying.
    let verdict = if field("action").eq_ignore_ascii_case("failed") {
        // Operators find suppressions by the status in the stored reply.
        let prefix = if reply.contains(&status) { "" } else { &status };
        Verdict::Bounced {
            // The reply's own status comes first, because the reporting server may have guessed its one.
            diagnosis: format!("{reply} {status}"),
            is_hard: None,
            words: sanitise_reply(format!("{prefix} {reply}").trim()),
        }
    } else {
        Verdict::Noted
    };
    Recipient { addresses: addresses.into_iter().flatten().collect(), verdict }
}

/// Parses the body of a `message/feedback-report` (RFC 5965, section 3), which may name the recipient.
pub(crate) fn parse_feedback(body: &str) -> Kind {
    let groups = groups(body);
    let from = groups.iter().find_map(|group| address(group.get("original-rcpt-to")?));
    Kind::Complaint(from)
}

/// Parses `rfc822; ada@example.com`, or an address alone.
fn address(field: &str) -> Option<EmailAddress> {
    let address = field.split_once(';').map_or(field, |(_, address)| address).trim();
    EmailAddress::parse(address.trim_start_matches('<').trim_end_matches('>')).ok()
}

/// Parses `Ada <ada@example.com>`, or an address alone.
pub(crate) fn mailbox(text: &str) -> Option<EmailAddress> {
    address(text.rsplit('<').next()?)
}

/// Parses the first groups that have one of the [`FIELDS`]. Names are in lower case, and folded lines are joined.
/// If a field comes twice, the first one counts.
fn groups(body: &str) -> Vec<HashMap<String, String>> {
    let (mut groups, mut group) = (Vec::new(), HashMap::<String, String>::new());
    let mut last = String::new();
    for line in body.lines().chain([""]) {
        if line.trim().is_empty() {
            if !group.is_empty() {
                groups.push(std::mem::take(&mut group));
            }
            if groups.len() == MAX_STATUS_GROUPS {
                break;
            }
            last.clear();
        } else if line.starts_with([' ', '\t']) {
            if let Some(value) = group.get_mut(&last) {
                value.push(' ');
                value.push_str(line.trim());
            }
        } else if let Some((name, value)) = line.split_once(':') {
            last = name.trim().to_ascii_lowercase();
            if FIELDS.contains(&&*last) {
                group.entry(last.clone()).or_insert_with(|| value.trim().to_owned());
            }
        }
    }
    groups
}

#[cfg(test)]
mod tests {
    use super::*;

    const STATUS: &str = "Reporting-MTA: dns; mx.example.com\r\n\
        \r\n\
        Original-Recipient: rfc822;Ada@Example.com\r\n\
        Final-Recipient: RFC822; <ada@elsewhere.example>\r\n\
        Action: failed\r\n\
        Status: 5.1.1 (no mailbox)\r\n\
        Diagnostic-Code: smtp; 550 5.1.1\r\n \tno such\r\n  user\r\n\
        \r\n\
        Final-Recipient: rfc822; eve@example.com\r\n\
        Action: delayed\r\n\
        Status: 4.4.1\r\n";

    fn report(status: &str) -> Report {
        Report { message_id: String::new(), kind: Kind::Status(parse_status(status, "")) }
    }

    #[test]
    fn each_recipient_has_a_verdict_of_their_own() {
        let report = report(STATUS);
        let bounced = Verdict::Bounced {
            diagnosis: "550 5.1.1 no such user 5.1.1".to_owned(),
            is_hard: None,
            words: "550 5.1.1 no such user".to_owned(),
        };
        assert_eq!(report.verdict("ada@example.com"), Some(bounced.clone()));
        assert_eq!(report.verdict("ada@elsewhere.example"), Some(bounced));
        assert_eq!(report.verdict("eve@example.com"), Some(Verdict::Noted));
        assert_eq!(report.verdict("zoe@example.com"), None);
    }

    #[test]
    fn a_failed_mail_has_bounced_whatever_its_status() {
        for (status, stored) in
            [("5.2.2", "5.2.2 no"), ("4.4.7", "4.4.7 no"), ("", "no"), ("rubbish", "no")]
        {
            let text = format!(
                "Final-Recipient: rfc822; ada@example.com\nAction: FAILED\nStatus: {status}\nDiagnostic-Code: no\n"
            );
            let Some(Verdict::Bounced { words, .. }) = report(&text).verdict("ada@example.com")
            else {
                panic!("{status}");
            };
            assert_eq!(words, stored);
        }
        for action in ["delayed", "delivered", "relayed", "expanded", "", "rubbish"] {
            let text = format!(
                "Final-Recipient: rfc822; ada@example.com\nAction: {action}\nStatus: 5.1.1\n"
            );
            assert_eq!(report(&text).verdict("ada@example.com"), Some(Verdict::Noted), "{action}");
        }
    }

    #[test]
    fn a_complaint_may_leave_out_the_recipient() {
        let theirs = |body: &str| {
            let report = Report { message_id: String::new(), kind: parse_feedback(body) };
            report.verdict("ada@example.com")
        };
        let named = "Feedback-Type: abuse\nOriginal-Rcpt-To: <ada@example.com>\n";
        assert_eq!(theirs(named), Some(Verdict::Complained));
        assert_eq!(theirs("Feedback-Type: abuse\n"), Some(Verdict::Complained));
        assert_eq!(theirs("Feedback-Type: abuse\nOriginal-Rcpt-To: eve@example.com\n"), None);
    }

    #[test]
    fn an_endless_report_is_read_up_to_a_limit() {
        let many = "Final-Recipient: rfc822; ada@example.com\nAction: failed\n\n".repeat(1_000);
        let Kind::Status(recipients) = report(&many).kind else { panic!("a status") };
        assert_eq!(recipients.len(), 20);
        // Anybody can send a report. It must not fill the memory.
        assert_eq!(groups(&"Action:\n\n".repeat(1_000)).len(), 20);
        let fields: String = (0..1_000).map(|number| format!("Field-{number}:\n")).collect();
        assert_eq!(groups(&format!("Action:\n{fields}"))[0].len(), 1);
        let long = format!(
            "Final-Recipient: rfc822; ada@example.com\nAction: failed\nDiagnostic-Code: smtp; {}\n",
            "x".repeat(9_000)
        );
        let Some(Verdict::Bounced { words, .. }) = report(&long).verdict("ada@example.com") else {
            panic!("it bounced");
        };
        assert_eq!(words.len(), 500);
    }
}
