use api::Reason;
use axum::http::{HeaderMap, StatusCode, header::IF_MATCH};
use kernel::{Fields, parse_id};
use tonic::Status;

use crate::http::problem::Problem;

/// The headers of a request that changes something: `Idempotency-Key` and `If-Match`.
///
/// With `Idempotency-Key`, a UUID, a retry within 24 hours gets the same response as the
/// first one. With `If-Match`, the `ETag` of an earlier response, the change happens only if nobody has
/// changed the resource since.
///
/// Errors: a header that is wrong or occurs twice is recorded in `fields`.
#[derive(Default)]
pub struct ChangeHeaders {
    /// The value of `Idempotency-Key`; empty if the header is missing.
    pub request_id: String,
    /// The versions that `If-Match` names; empty if any version will do.
    if_match: Vec<String>,
    pub fields: Fields,
}

const KEY: &str = "Idempotency-Key";

impl ChangeHeaders {
    pub fn read(headers: &HeaderMap) -> Self {
        let mut fields = Fields::default();
        let key = single(headers, KEY).and_then(|key| match key {
            // The header is a structured field (draft-ietf-httpapi-idempotency-key-header): a string in
            // quotes. Most clients leave out the quotes.
            Some(key) => parse_id(unquoted(key).unwrap_or(key)).map_err(|error| error.to_string()),
            None => Ok(kernel::Uuid::nil()),
        });
        let request_id = match fields.read(KEY, key) {
            Some(id) if !id.is_nil() => id.to_string(),
            _ => String::new(),
        };
        let if_match = fields.read("If-Match", versions(headers)).unwrap_or_default();
        Self { request_id, if_match, fields }
    }

    /// Returns the version to change, from `If-Match` or from `etag` in the body; empty if neither is set.
    ///
    /// The services read several versions with commas between them.
    pub fn etag(&mut self, body: String) -> String {
        if body.is_empty() {
            return self.if_match.join(",");
        }
        if !self.if_match.is_empty() && !self.if_match.contains(&body) {
            self.fields.reject("If-Match", "expected the same value as `etag` in the body");
        }
        body
    }

    /// Records a violation if `If-Match` names a version. It is for changes that do not check the version.
    pub fn reject_if_match(&mut self) {
        if !self.if_match.is_empty() {
            self.fields
                .reject("If-Match", "expected to be left out: this request does not support it");
        }
    }

    /// Converts an error of a service. The status is 412 if `If-Match` named a version that has changed (RFC
    /// 9110, section 13.1.1).
    pub fn to_problem(&self, status: Status) -> Problem {
        let problem = Problem::from(status);
        if !self.if_match.is_empty() && problem.reason() == Reason::EtagMismatch {
            return Problem { status: StatusCode::PRECONDITION_FAILED, ..problem };
        }
        problem
    }
}

/// Reads `If-Match`, a list of entity tags (RFC 9110, section 13.1.1).
///
/// A weak tag counts like a strong one: a proxy that compresses a response marks its `ETag` as weak.
fn versions(headers: &HeaderMap) -> Result<Vec<String>, &'static str> {
    const EXPECTED: &str = "expected entity tags in quotes, as in the header ETag";
    let lines = headers.get_all(IF_MATCH).iter().map(|line| line.to_str().map_err(|_| EXPECTED));
    let lines = lines.collect::<Result<Vec<_>, _>>()?;
    // `*` means any version. The resource is found by its identifier anyway.
    if matches!(*lines, [] | ["*"]) {
        return Ok(Vec::new());
    }
    let tags =
        lines.iter().flat_map(|line| line.split(',')).map(str::trim).filter(|tag| !tag.is_empty());
    let read = |tag: &str| {
        let version = unquoted(tag.strip_prefix("W/").unwrap_or(tag));
        version.filter(|it| !it.is_empty() && !it.contains('"')).map(str::to_owned)
    };
    let versions: Option<Vec<_>> = tags.map(read).collect();
    versions.filter(|it| !it.is_empty()).ok_or(EXPECTED)
}

/// Returns the value of a header that may occur only once.
fn single<'a>(headers: &'a HeaderMap, name: &str) -> Result<Option<&'a str>, String> {
    let mut given = headers.get_all(name).iter();
    match (given.next(), given.next()) {
        (None, _) => Ok(None),
        (Some(value), None) => {
            value.to_str().map(|text| Some(text.trim())).map_err(|_| "expected a text".to_owned())
        }
        _ => Err("expected one value".to_owned()),
    }
}

fn unquoted(text: &str) -> Option<&str> {
    text.strip_prefix('"')?.strip_suffix('"')
}

#[cfg(test)]
mod tests {
    use super::*;

    const ID: &str = "01890a5d-ac96-774b-bcce-b302099a8057";

    fn read(pairs: &[(&'static str, &str)]) -> ChangeHeaders {
        let mut headers = HeaderMap::new();
        for (name, value) in pairs {
            headers.append(*name, value.parse().unwrap());
        }
        ChangeHeaders::read(&headers)
    }

    #[test]
    fn an_idempotency_key_is_a_uuid_with_or_without_quotes() {
        assert_eq!(read(&[]).request_id, "");
        assert_eq!(read(&[("idempotency-key", ID)]).request_id, ID);
        assert_eq!(read(&[("idempotency-key", &format!("\"{ID}\""))]).request_id, ID);
        for bad in ["", "7", "\"7\"", "01890a5d-ac96-774b-bcce-b302099a805x"] {
            let change = read(&[("idempotency-key", bad)]);
            assert_eq!(change.fields.violations()[0].field, "Idempotency-Key", "{bad:?}");
        }
        let twice = read(&[("idempotency-key", ID), ("idempotency-key", ID)]);
        assert_eq!(twice.fields.to_string(), "Idempotency-Key: expected one value");
    }

    #[test]
    fn an_if_match_header_is_a_list_of_strong_or_weak_entity_tags() {
        assert_eq!(read(&[("if-match", "\"3\"")]).etag(String::new()), "3");
        assert_eq!(read(&[("if-match", "\"3\"")]).etag("3".to_owned()), "3");
        assert_eq!(read(&[("if-match", "*")]).etag("4".to_owned()), "4");
        assert_eq!(read(&[]).etag("4".to_owned()), "4");
        assert_eq!(read(&[("if-match", "W/\"3\"")]).etag(String::new()), "3");
        let mut list = read(&[("if-match", "\"3\" ,, W/\"4\""), ("if-match", "\"5\"")]);
        assert_eq!(list.etag(String::new()), "3,4,5");
        assert_eq!(list.etag("4".to_owned()), "4");
        assert!(list.fields.violations().is_empty());
        for bad in ["3", "W/3", "\"3\" \"4\"", "\"3\", *", "\"3,4\"", "\"\"", ",", ""] {
            let change = read(&[("if-match", bad)]);
            assert_eq!(change.fields.violations()[0].field, "If-Match", "{bad:?}");
        }
        let mut differing = read(&[("if-match", "\"3\"")]);
        differing.etag("4".to_owned());
        assert_eq!(differing.fields.violations().len(), 1);
        let mut unread = read(&[("if-match", "\"3\"")]);
        unread.reject_if_match();
        assert_eq!(unread.fields.violations().len(), 1);
    }

    #[test]
    fn an_outdated_if_match_header_gets_status_412() {
        let stale = || {
            let code = tonic::Code::Aborted;
            service::refusal("organisation.usher", code, "ETAG_MISMATCH", "No.", &[], None)
        };
        assert_eq!(read(&[("if-match", "\"3\"")]).to_problem(stale()).status, 412);
        assert_eq!(read(&[]).to_problem(stale()).status, 409);
    }
}
