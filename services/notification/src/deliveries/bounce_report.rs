//! Parses emails that contain a report about another email.
//!
//! Such an email is a `multipart/report` (RFC 6522). It has a `message/delivery-status` (RFC 3464) or a
//! `message/feedback-report` (RFC 5965), and the returned email or its headers.
//!
//! Anybody can send such an email. The parts are found by their boundary alone, one level deep and in one pass. A
//! parser for whole emails would follow any depth of nesting.

use mail::ReturnTag;
use mail_parser::{ContentType, Message, MessageParser, MimeHeaders as _};

use crate::domain::bounce::{Kind, Report, parse_feedback, parse_status};

/// Size of a bounce or complaint report.
pub(super) const MAX_REPORT_BYTES: usize = 1_048_576;
/// Internal: MIME parts that are read from a bounce report. A report has three.
const MAX_REPORT_PARTS: usize = 10;
/// Internal: size of a header field in a bounce report. Parsing its parameters takes quadratic time.
const MAX_FIELD_BYTES: usize = 4_096;

/// Parses a report. Returns `None` if the email is not a report, or has neither a `Message-ID` nor a [`ReturnTag`].
pub(super) fn parse(raw: &[u8]) -> Option<Report> {
    let (head, body) = split(raw);
    let boundary = boundary(head)?;
    let (mut kind, mut message_id) = (None, None);
    for part in parts(body, &boundary) {
        let (head, body) = split(part);
        match content_type(head).as_str() {
            "message/delivery-status" | "message/global-delivery-status" => {
                kind = Some(Kind::Status(parse_status(&String::from_utf8_lossy(body))));
            }
            "message/feedback-report" => {
                kind = Some(parse_feedback(&String::from_utf8_lossy(body)));
            }
            "message/rfc822"
            | "message/global"
            | "text/rfc822-headers"
            | "message/rfc822-headers"
            | "message/global-headers" => {
                message_id = message_id.or_else(|| message_id_of(split(body).0));
            }
            _ => {}
        }
    }
    let message_id = message_id.or_else(|| ReturnTag::find(raw).map(|_| String::new()))?;
    Some(Report { message_id, kind: kind? })
}

/// Splits an email or part into its head, with the blank line, and its body.
fn split(raw: &[u8]) -> (&[u8], &[u8]) {
    let mut from = 0;
    for line in raw.split_inclusive(|byte| *byte == b'\n') {
        from += line.len();
        if line.trim_ascii().is_empty() {
            break;
        }
    }
    raw.split_at(from)
}

/// Returns the boundary of a `multipart/report`.
fn boundary(head: &[u8]) -> Option<Vec<u8>> {
    let mail = parse_field(head, "Content-Type")?;
    let kind = mail.content_type()?;
    let boundary = kind.attribute("boundary")?;
    (type_name(kind) == "multipart/report").then(|| boundary.as_bytes().to_vec())
}

fn content_type(head: &[u8]) -> String {
    let part = parse_field(head, "Content-Type");
    part.and_then(|part| part.content_type().map(type_name)).unwrap_or_default()
}

fn type_name(kind: &ContentType<'_>) -> String {
    format!("{}/{}", kind.ctype(), kind.subtype().unwrap_or_default()).to_ascii_lowercase()
}

fn message_id_of(head: &[u8]) -> Option<String> {
    parse_field(head, "Message-ID")?.message_id().map(str::to_owned)
}

/// Parses only the last header field with this name. Returns `None` if it is missing or too large.
fn parse_field<'a>(head: &'a [u8], name: &str) -> Option<Message<'a>> {
    let mut start = head.len();
    let mut end = head.len();
    for line in head.split_inclusive(|byte| *byte == b'\n').rev() {
        start -= line.len();
        if matches!(line, [b' ' | b'\t', ..]) && start > 0 {
            // The line continues the field above it.
            continue;
        }
        let line_name = line.split(|byte| *byte == b':').next()?.trim_ascii();
        if line_name.eq_ignore_ascii_case(name.as_bytes()) {
            let field = Some(&head[start..end]).filter(|it| it.len() <= MAX_FIELD_BYTES)?;
            return MessageParser::default().parse_headers(field);
        }
        end = start;
    }
    None
}

/// Returns the parts of a multipart body (RFC 2046, section 5.1.1). Lines that begin with `--` and the
/// boundary separate them.
fn parts<'a>(body: &'a [u8], boundary: &[u8]) -> Vec<&'a [u8]> {
    let (mut parts, mut start, mut at) = (Vec::new(), None, 0);
    for line in body.split_inclusive(|byte| *byte == b'\n') {
        let next = at + line.len();
        let after = line.strip_prefix(b"--").and_then(|line| line.strip_prefix(boundary));
        // The boundary inside a part may begin with this boundary.
        let is_end = |rest: &[u8]| [&b""[..], b"--"].contains(&rest.trim_ascii_end());
        if let Some(after) = after.filter(|after| is_end(after)) {
            if let Some(start) = start {
                parts.push(&body[start..at]);
            }
            start = (!after.starts_with(b"--") && parts.len() < MAX_REPORT_PARTS).then_some(next);
            if start.is_none() {
                return parts;
            }
        }
        at = next;
    }
    // The last boundary is missing if the report was cut off.
    parts.extend(start.map(|start| &body[start..]));
    parts
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::domain::bounce::Verdict;
    use crate::testing::{complaint, dsn};

    #[test]
    fn a_report_names_its_mail_and_the_result() {
        for returned in ["message/rfc822", "text/rfc822-headers", "message/global"] {
            let raw = dsn("<7@usher>", "ada@example.com", "failed", "5.1.1");
            let raw = raw.replace("message/rfc822", returned);
            for raw in [raw.clone(), raw.replace("\r\n", "\n"), raw.replace("report", "REPORT")] {
                let report = parse(raw.as_bytes()).unwrap();
                assert_eq!(report.message_id, "7@usher");
                let verdict = report.verdict("ada@example.com").unwrap();
                let Verdict::Bounced { words, .. } = verdict else { panic!("{raw}") };
                assert_eq!(words, "550 5.1.1 what the server said");
            }
        }
        let report = parse(complaint("<7@usher>", "ada@example.com").as_bytes()).unwrap();
        assert_eq!(report.verdict("ada@example.com"), Some(Verdict::Complained));
    }

    #[test]
    fn the_parts_of_a_returned_mail_are_not_parts_of_the_report() {
        let inner = "Content-Type: multipart/alternative; boundary=\"=_b2\"\r\n\r\n--=_b2\r\n\
                     Content-Type: message/delivery-status\r\n\r\n\
                     Final-Recipient: rfc822; eve@example.com\r\nAction: failed\r\n\r\n--=_b2--";
        let raw = dsn("<7@usher>", "ada@example.com", "failed", "5.1.1");
        let raw = raw.replace("Hello.", inner);
        let report = parse(raw.as_bytes()).unwrap();
        assert!(report.verdict("ada@example.com").is_some());
        assert_eq!(report.verdict("eve@example.com"), None);
    }

    #[test]
    fn a_mail_that_is_not_a_report_is_ignored() {
        let whole = dsn("<7@usher>", "ada@example.com", "failed", "5.1.1");
        let broken = [
            String::new(),
            "\0".repeat(1_000),
            "Subject: hello\r\n\r\nMessage-ID: <7@usher>\r\nAction: failed\r\n".to_owned(),
            whole.replace("multipart/report", "multipart/mixed"),
            whole.replace("message/delivery-status", "text/plain"),
            whole.replace("message/rfc822", "text/plain"),
            whole.replace("Message-ID", "X-Message-ID"),
            whole.replace("boundary=", "border="),
        ];
        for raw in broken {
            assert_eq!(parse(raw.as_bytes()), None, "{raw}");
        }
    }

    #[test]
    fn a_huge_header_field_is_not_parsed() {
        let whole = dsn("<7@usher>", "ada@example.com", "failed", "5.1.1");
        let parameters: String = (0..1_000).map(|number| format!("\r\n a{number}*1=b;")).collect();
        for kind in ["multipart/report;", "message/delivery-status"] {
            let raw = whole.replace(kind, &format!("{kind};{parameters}"));
            assert_eq!(parse(raw.as_bytes()), None, "{kind}");
        }
        // Other fields can have any size.
        let raw = whole.replace("Subject:", &format!("Subject:{parameters}"));
        assert_eq!(parse(raw.as_bytes()), parse(whole.as_bytes()));
    }

    #[test]
    fn no_mail_makes_the_parser_panic() {
        let whole = dsn("<7@usher>", "ada@example.com", "failed", "5.1.1");
        for end in 0..whole.len() {
            let _ = parse(&whole.as_bytes()[..end]);
        }
        // Deeply nested emails, and a very large number of parts.
        let nested = "Content-Type: message/rfc822\r\n\r\n".repeat(MAX_REPORT_BYTES / 32);
        let many = "--b\r\n".repeat(MAX_REPORT_BYTES / 5);
        for rest in [nested, many] {
            let head = "Content-Type: multipart/report; boundary=b\r\n\r\n--b\r\n";
            assert_eq!(parse(format!("{head}{rest}").as_bytes()), None);
        }
    }
}
