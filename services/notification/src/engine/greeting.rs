//! Greetings for a reader whose name is not known.

use crate::domain::variable::{Value, Variables};

/// Salutations that need a name, and the greeting that replaces them.
const NEED_A_NAME: [(&[&str], &str); 2] = [
    (&["Dear"], "Hello"),
    (
        &["Liebe", "Lieber", "Liebe/r", "Liebe(r)", "Liebe*r", "Sehr geehrte/r", "Sehr geehrte(r)"],
        "Guten Tag",
    ),
];

/// Completes the greeting of a filled body that has no name: `Dear ,` and `Hello ,` become `Hello,`.
pub(super) fn complete(body: String, variables: &Variables) -> String {
    if variables.0.get("recipient_name") != Some(&Value::Line(String::new())) {
        return body;
    }
    let complete = |line: &str| match line.rsplit_once(',') {
        // A backslash breaks the line.
        Some((words, end @ ("" | "\\"))) => {
            let words = words.trim_end();
            let whole = NEED_A_NAME.iter().find(|(salutations, _)| salutations.contains(&words));
            format!("{},{end}", whole.map_or(words, |(_, greeting)| *greeting))
        }
        _ => line.to_owned(),
    };
    // Quotations stay as people wrote them.
    let lines =
        body.split('\n').map(|it| if it.starts_with('>') { it.to_owned() } else { complete(it) });
    lines.collect::<Vec<_>>().join("\n")
}
