use api::descriptors::describe_unknown;
use axum::{
    extract::{FromRequestParts, Query as Pairs},
    http::request::Parts,
};
use kernel::Fields;
use prost_types::Timestamp;

use super::{IDENTIFIER, MAX_VIOLATIONS, Words, ensure_valid, is_identifier, parse_word};
use crate::http::{problem::Problem, timestamp::parse_stamp};

/// The query parameters of a request, which are read one by one.
///
/// Errors: a parameter that is wrong or occurs twice is recorded in `fields`.
#[derive(Default)]
pub struct Query {
    pairs: Vec<(String, String)>,
    /// The names of the parameters that were read.
    known: Vec<String>,
    pub fields: Fields,
}

impl Query {
    /// Returns all violations, after the last parameter was read.
    ///
    /// Parameters that nobody has read are violations too: without its misspelled filter, a list would show
    /// everything.
    pub fn finish(mut self) -> Fields {
        let unknown = self.pairs.iter().filter(|(name, _)| !self.known.contains(name));
        for (name, _) in unknown.take(MAX_VIOLATIONS) {
            self.fields.reject(name, describe_unknown(name, &self.known));
        }
        self.fields
    }

    /// Reads a string; empty if the parameter is missing.
    pub fn text(&mut self, name: &str) -> String {
        self.known.push(name.to_owned());
        let mut given = self.pairs.iter().filter(|(given, _)| given == name);
        let text = given.next().map(|(_, text)| text.clone()).unwrap_or_default();
        if given.next().is_some() {
            // A proxy that checks the first value and a service that uses the last would disagree.
            self.fields.reject(name, "expected one value");
        }
        if is_identifier(name) && self.pairs.iter().any(|(it, text)| it == name && text.is_empty())
        {
            self.fields.reject(name, format_args!("expected {IDENTIFIER}"));
        }
        text
    }

    /// Reads a list that is separated by commas; empty if the parameter is missing.
    pub fn texts(&mut self, name: &str) -> Vec<String> {
        self.text(name).split_terminator(',').map(str::to_owned).collect()
    }

    /// Reads an integer; 0 if the parameter is missing.
    pub fn number(&mut self, name: &str) -> i32 {
        let text = self.text(name);
        if text.is_empty() {
            return 0;
        }
        text.parse().unwrap_or_else(|_| {
            self.fields.reject(name, "expected a whole number");
            0
        })
    }

    /// Reads `true` or `false`; false if the parameter is missing.
    pub fn flag(&mut self, name: &str) -> bool {
        self.one_of(name, &[("true", true), ("false", false)])
    }

    /// Reads a time in RFC 3339 format; `None` if the parameter is missing.
    pub fn time(&mut self, name: &str) -> Option<Timestamp> {
        let text = self.text(name);
        self.fields.read_optional(name, &text, parse_stamp).flatten()
    }

    /// Reads one of the given names; the default value if the parameter is missing.
    pub fn one_of<T: Copy + Default>(
        &mut self,
        name: &str,
        words: &Words<T, impl AsRef<str>>,
    ) -> T {
        let text = self.text(name);
        let parsed = self.fields.read_optional(name, &text, |text| parse_word(text, words));
        parsed.flatten().unwrap_or_default()
    }
}

impl<S: Send + Sync> FromRequestParts<S> for Query {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        match Pairs::from_request_parts(parts, state).await {
            Ok(Pairs(pairs)) => Ok(Self { pairs, known: Vec::new(), fields: Fields::default() }),
            Err(_) => Err(Problem::malformed("The query is malformed.")),
        }
    }
}

/// The query of an operation that has no parameters.
///
/// Errors: 400 for every parameter. Otherwise `POST /api/organisations?parent_id=` would create a root.
pub struct NoQuery;

impl<S: Send + Sync> FromRequestParts<S> for NoQuery {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        ensure_valid([Query::from_request_parts(parts, state).await?.finish()])?;
        Ok(Self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_wrong_parameter_is_reported() {
        let pairs =
            [("page_size", "many"), ("status", "lost"), ("id", "1"), ("id", "2"), ("x", "")];
        let pairs = pairs.map(|(name, text)| (name.to_owned(), text.to_owned())).to_vec();
        let mut query = Query { pairs, known: Vec::new(), fields: Fields::default() };
        assert_eq!(query.number("page_size"), 0);
        assert_eq!(query.one_of("status", &[("pending", 1), ("accepted", 2)]), 0);
        assert_eq!((query.text("id"), query.text("page_token")), ("1".to_owned(), String::new()));
        assert_eq!(
            query.fields.to_string(),
            "page_size: expected a whole number; status: expected one of pending, accepted; \
             id: expected one value"
        );
        assert!(query.finish().to_string().ends_with(
            "x: is not known here: expected one of id, page_size, \
                                                     page_token, status"
        ));
    }
}
