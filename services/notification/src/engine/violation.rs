use std::fmt;

use kernel::ViolationReason;

/// Errors that are reported for one email template.
pub(super) const MAX_VIOLATIONS: usize = 50;

/// A violation in a line of a template. Lines are counted from 1.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Violation {
    pub line: usize,
    pub message: String,
}

impl ViolationReason for Violation {}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.message)
    }
}

pub(super) fn engine_violation(error: &minijinja::Error, first: usize) -> Violation {
    let message = match error.kind() {
        minijinja::ErrorKind::OutOfFuel => {
            "expected a template with fewer variables and conditions"
        }
        minijinja::ErrorKind::SyntaxError => error.detail().unwrap_or("a syntax error"),
        _ => "a variable or a condition fails",
    };
    Violation { line: error.line().unwrap_or(1) + first - 1, message: message.to_owned() }
}
