//! CSV files for spreadsheets (RFC 4180).

use std::borrow::Cow;

use crate::translate;

/// The beginning of a file. Without it, Excel reads UTF-8 as another encoding.
pub const BEGINNING: &str = "\u{feff}";

/// Writes one row, with its line end.
///
/// The separator follows the reader's language: a German Excel shows a file with commas in one column.
///
/// A cell whose text could be a formula gets an apostrophe in front, as OWASP recommends. Otherwise a
/// spreadsheet would run a name such as `=HYPERLINK(…)` when an administrator opens the file.
pub fn row<T: AsRef<str>>(cells: impl IntoIterator<Item = T>) -> String {
    let cells: Vec<_> = cells
        .into_iter()
        .map(|text| cell(&kernel::without_isolation(text.as_ref())).into_owned())
        .collect();
    cells.join(&translate("csv-separator")) + "\r\n"
}

fn cell(text: &str) -> Cow<'_, str> {
    let is_formula = text.trim_start().starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠'])
        || text.starts_with(['\t', '\r', '\n']);
    let text = if is_formula { Cow::Owned(format!("'{text}")) } else { Cow::Borrowed(text) };
    // Some programs take a semicolon or a tab for the end of a cell.
    if text.contains(['"', ',', ';', '\t', '\r', '\n']) {
        return Cow::Owned(format!("\"{}\"", text.replace('"', "\"\"")));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cell_keeps_its_text_and_never_becomes_a_formula() {
        for (text, expected) in [
            ("Ada Lovelace", "Ada Lovelace"),
            ("a \"b\", c", "\"a \"\"b\"\", c\""),
            ("two\nlines", "\"two\nlines\""),
            ("a;b", "\"a;b\""),
            ("=1+1", "'=1+1"),
            (" @SUM(A1)", "' @SUM(A1)"),
            ("\t=1", "\"'\t=1\""),
            ("-1", "'-1"),
            ("+44 20 7946 0000", "'+44 20 7946 0000"),
            ("ada@example.com", "ada@example.com"),
        ] {
            assert_eq!(row([text]), format!("{expected}\r\n"));
        }
        assert_eq!(row(["a", "", "b"]), "a,,b\r\n");
    }
}
