//! Reads the values in cells. Each error says what to write.

use kernel::{DisplayName, EmailAddress, fold, misleads, one_line, parse_id};
use prost_types::Duration;

use crate::dates;

/// Characters of an import cell with roles, an organisation, a lifetime or a webhook URL.
pub(crate) const MAX_CELL_CHARS: usize = 2_000;
/// Normalisation turns the full-width and the small sign into `@`.
pub(crate) const AT_SIGNS: [char; 3] = ['@', '＠', '﹫'];

/// Returns the beginning of a text, which is safe to show.
pub(crate) fn excerpt(text: &str) -> String {
    let beginning = one_line(&text[..text.floor_char_boundary(1_000)]);
    beginning.chars().filter(|c| !misleads(*c)).take(100).collect()
}

/// Rewrites `Ada (ada@example.com)` and `Ada [mailto:ada@example.com]` with angle brackets.
pub fn with_angle_brackets(text: &str) -> String {
    let mut result = String::new();
    for piece in text.split_inclusive([')', ']']) {
        let parts = piece.strip_suffix([')', ']']).and_then(|it| it.rsplit_once(['(', '[']));
        match parts.map(|(before, inner)| (before, inner.trim())) {
            Some((before, inner))
                if inner.contains('@')
                    && !inner.contains(|c: char| c.is_whitespace() || ",;<".contains(c)) =>
            {
                result.extend([before, "<", inner, ">"]);
            }
            _ => result.push_str(piece),
        }
    }
    result
}

/// Reads one address, also from `mailto:ada@example.com` and `Ada <ada@example.com>`, with any kind of brackets.
pub(crate) fn address(text: &str) -> Result<String, String> {
    // Exports put an apostrophe before a cell that could be a formula.
    let unguarded = text.strip_prefix('\'').filter(|it| it.starts_with(['=', '+', '-']));
    let text = &*with_angle_brackets(unguarded.unwrap_or(text).trim_end_matches([';', ',']));
    let bracketed = text.strip_suffix('>').and_then(|it| it.rsplit_once('<'));
    let (label, text) = bracketed.unwrap_or(("", text));
    let text = text.trim_start_matches("mailto:");
    if text.matches('@').nth(1).is_some() || label.contains('@') && label.trim() != text {
        return Err("the cell has several email addresses. Keep one of them".to_owned());
    }
    EmailAddress::parse(text).map(|_| text.to_owned()).map_err(|it| it.to_string())
}

/// Returns `Ada` for `"Ada" <ada@example.com>`, and an empty text for a cell without a name.
pub(crate) fn name_before_address(text: &str) -> String {
    let text = with_angle_brackets(text);
    let label = text.rsplit_once('<').map_or("", |(it, _)| it).trim().trim_matches(['"', '\'']);
    name(label).ok().filter(|it| !it.contains('@')).unwrap_or_default()
}

/// True if [`address`] reads the text. Most other texts are ruled out without being parsed.
pub(crate) fn is_address(text: &str) -> bool {
    #[cfg(test)]
    crate::tests::ADDRESS_CHECKS.with(|count| count.set(count.get() + 1));
    text.contains(AT_SIGNS) && address(text).is_ok()
}

/// True if a cell is an address, or begins a list of addresses.
pub(crate) fn has_address(text: &str) -> bool {
    if text.len() > MAX_CELL_CHARS || !text.contains(AT_SIGNS) {
        return false;
    }
    let text = one_line(text);
    is_address(&text) || text.split_once([',', ';', ' ']).is_some_and(|(it, _)| is_address(it))
}

pub(crate) fn at_most(text: &str, max_length: usize) -> Result<String, String> {
    if text.chars().count() > max_length {
        return Err(format!("expected at most {max_length} characters"));
    }
    Ok(text.to_owned())
}

pub(crate) fn name(text: &str) -> Result<String, String> {
    if text.contains(misleads) {
        return Err("the cell has hidden characters. Type it again".to_owned());
    }
    if is_failed_formula(text) {
        return Ok(String::new());
    }
    let name = DisplayName::parse_optional(text).map_err(|it| it.to_string())?;
    Ok(name.map(String::from).unwrap_or_default())
}

/// True for the result of a formula that has failed, such as `#REF!`.
pub(crate) fn is_failed_formula(text: &str) -> bool {
    text.starts_with('#') && text.ends_with(['!', '?']) || ["#N/A", "#NV"].contains(&text)
}

/// Reads the keys of roles, with spaces, commas or semicolons between them.
pub(crate) fn keys(text: &str) -> Result<Vec<String>, String> {
    let text = at_most(text, MAX_CELL_CHARS)?;
    Ok(text.split([',', ';']).flat_map(str::split_whitespace).map(str::to_owned).collect())
}

pub(crate) fn id(text: &str) -> Result<String, String> {
    parse_id(text).map(|_| text.to_owned()).map_err(|it| it.to_string())
}

/// Reads whole hours, also as `72.0` or `7.2E+01`. `1.000` could be one or a thousand, and is refused.
pub(crate) fn hours(text: &str) -> Result<Duration, String> {
    at_most(text, MAX_CELL_CHARS)?;
    let number = fold(text).replace(' ', "").replace(',', ".");
    let hours = number.parse::<f64>().ok().filter(|_| !number.ends_with(".000"));
    let hours = hours.filter(|it| it.fract() == 0.0 && (1.0..=2_160.0).contains(it));
    let hours = hours.ok_or_else(|| {
        format!("expected 1 to 2160 hours in digits only, found {:?}", excerpt(text))
    })?;
    Ok(Duration { seconds: hours as i64 * 3_600, nanos: 0 })
}

/// True if a text has enough digits for a phone number, and is no date.
pub(crate) fn resembles_phone(text: &str) -> bool {
    text.len() < 100
        && !text.contains('@')
        // A spreadsheet can shorten a number to `4.48E+11`.
        && (text.matches(char::is_numeric).count() >= 6 || text.contains("E+1"))
        && dates::days(dates::split_time(text).0).is_empty()
}
