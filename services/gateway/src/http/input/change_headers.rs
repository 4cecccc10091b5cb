use axum::http::{HeaderMap, StatusCode, header::IF_MATCH};
use kernel::{Fields, parse_id};
use tonic::Status;

use crate::http::problem::Problem;

/// The headers of a request that changes something: `Idempotency-Key` and `If-Match`.
///
/// With `Idempotency-Key`, a UUID, a request that is repeated within 24 hours gets the same response as the
/// first one. With `If-Match`, the `ETag` of an earlier response, the change happens only if nobody has
/// changed the resource since.
///
/// Errors: a header that is wrong or occurs twice is recorded in `fields`.
#[derive(Default)]
pub(crate) struct ChangeHeaders {
    /// The value of `Idempotency-Key`; empty if the header is missing.
    pub request_id: String,
    if_match: Option<String>,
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
        let tag = single(headers, IF_MATCH.as_str()).and_then(|tag| match tag {
            // `*` means any version. The resource is found by its identifier anyway.
            None | Some("*") => Ok(None),
            Some(tag) => unquoted(tag)
                .filter(|tag| !tag.is_empty() && !tag.contains('"'))
                .map(|tag| Some(tag.to_owned()))
                .ok_or_else(|| {
                    "expected one entity tag in quotes, as in the header ETag".to_owned()
                }),
        });
        let if_match = fields.read("If-Match", tag).flatten();
        Self { request_id, if_match, fields }
    }

    /// Returns the version to change, from `If-Match` or from `etag` in the body; empty if neither is set.
    pub fn etag(&mut self, body: String) -> String {
        match &self.if_match {
            Some(tag) if !body.is_empty() && *tag != body => {
                self.fields.reject("If-Match", "expected the same value as `etag` in the body");
                body
            }
            Some(tag) => tag.clone(),
            None => body,
        }
    }

    /// Records a violation if `If-Match` names a version. It is for changes that do not check the version.
    pub fn reject_if_match(&mut self) {
        if self.if_match.is_some() {
            self.fields
                .reject("If-Match", "expected to be left out: this request does not support it");
        }
    }

    /// Converts an error of a service. The status is 412 if `If-Match` named a version that has changed (RFC
    /// 9110, section 13.1.1).
    pub fn to_problem(&self, status: Status) -> Problem {
        let problem = Problem::from(status);
        if self.if_match.is_some() && problem.reason == "ETAG_MISMATCH" {
            return Problem { status: StatusCode::PRECONDITION_FAILED, ..problem };
        }
        problem
    }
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
    fn an_if_match_header_is_one_strong_entity_tag() {
        assert_eq!(read(&[("if-match", "\"3\"")]).etag(String::new()), "3");
        assert_eq!(read(&[("if-match", "\"3\"")]).etag("3".to_owned()), "3");
        assert_eq!(read(&[("if-match", "*")]).etag("4".to_owned()), "4");
        assert_eq!(read(&[]).etag("4".to_owned()), "4");
        for bad in ["3", "W/\"3\"", "\"3\", \"4\"", "\"\""] {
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
