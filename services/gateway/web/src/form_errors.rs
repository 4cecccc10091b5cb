use axum::http::StatusCode;
use kernel::Fields;

use crate::translate_count;

/// The errors of a form: one sentence for each wrong field.
#[derive(Default)]
pub struct FormErrors(Fields);

impl FormErrors {
    /// Returns the errors of a form with one wrong field.
    pub fn one(field: &str, sentence: String) -> Self {
        Self(Fields::rejected(field, sentence))
    }

    /// Fails with the errors, if there are any.
    pub fn require_none(self) -> Result<(), Self> {
        if self.is_empty() { Ok(()) } else { Err(self) }
    }

    pub fn add(&mut self, field: &str, sentence: String) {
        self.0.reject(field, sentence);
    }

    pub fn is_empty(&self) -> bool {
        self.0.violations().is_empty()
    }

    /// Returns the status of a page with these errors: 422, or 200 if there are none.
    pub fn status(&self) -> StatusCode {
        if self.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY }
    }

    /// Returns all errors as pairs of field and sentence, for the summary at the top.
    pub fn all(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.violations().iter().map(|error| (error.field.as_str(), error.description.as_str()))
    }

    /// Returns the first error of a field, to show beside it.
    pub fn of(&self, field: &str) -> Option<&str> {
        self.all().find(|(wrong, _)| *wrong == field).map(|(_, sentence)| sentence)
    }
}

/// Writes a waiting time in words, rounded up: "2 minutes".
pub(crate) fn waiting_time(seconds: u64) -> String {
    let (unit, count) = match seconds {
        0..60 => ("wait-seconds", seconds.max(1)),
        _ => ("wait-minutes", seconds.div_ceil(60)),
    };
    let count = usize::try_from(count).unwrap_or(usize::MAX);
    translate_count(unit, count)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_waiting_time_is_rounded_up() {
        for (seconds, expected) in [
            (0, "a second"),
            (2, "2 seconds"),
            (59, "59 seconds"),
            (60, "a minute"),
            (61, "2 minutes"),
            (3_600, "60 minutes"),
        ] {
            let sentence =
                crate::translate_with("too-many-attempts", "wait", &waiting_time(seconds));
            assert!(sentence.ends_with(&format!("Try again in {expected}.")), "{sentence}");
        }
    }
}
