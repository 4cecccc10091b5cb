//! Splits CSV text (RFC 4180) into cells.
//!
//! The crate `csv` does not fit here. It reads all rows after a forgotten quotation mark as one cell, and it
//! does not see a quotation mark after a space.

use std::{mem::replace, sync::Arc};

use crate::{Cancellation, cells, text::Text};

/// Columns of an import file, as in Excel. Each takes far more memory than the comma that makes it.
pub(crate) const MAX_COLUMNS: usize = 16_384;
/// The number of cells in which a row's address is looked for.
const ADDRESS_COLUMNS: usize = 50;

/// The rows of a text, without the empty ones. They end early after a cancellation.
#[derive(Clone)]
pub(crate) struct Records {
    text: Arc<String>,
    cancellation: Cancellation,
    separator: char,
    position: usize,
    line: u64,
    address: AddressSearch,
}

/// The search for the first address in the current row. It checks each cell only once.
#[derive(Clone, Default)]
struct AddressSearch {
    checked_cells: usize,
    column: Option<usize>,
}

impl AddressSearch {
    /// Returns the column of the first address in the cells that the row has so far.
    fn column(&mut self, row: &[String]) -> Option<usize> {
        let end = row.len().min(ADDRESS_COLUMNS);
        let mut unchecked = replace(&mut self.checked_cells, end)..end;
        self.column = self.column.or_else(|| unchecked.find(|it| cells::is_address(&row[*it])));
        self.column
    }
}

/// The cells of one row.
#[derive(Clone, Default)]
pub(crate) struct Record {
    /// The line on which the row begins, from 1.
    pub line: u64,
    /// The trimmed cells. At most one more than [`MAX_COLUMNS`].
    pub cells: Vec<String>,
    pub follows_empty_row: bool,
    pub has_open_quote: bool,
}

impl Record {
    /// Returns a cell. Missing cells are empty.
    pub fn cell(&self, index: usize) -> &str {
        self.cells.get(index).map_or("", String::as_str)
    }

    /// Returns the cells that are not empty.
    pub fn texts(&self) -> Vec<&str> {
        self.cells.iter().map(String::as_str).filter(|it| !it.is_empty()).collect()
    }
}

impl Records {
    /// Begins at the first line. The separator must be in ASCII.
    pub fn new(text: &Text, separator: char) -> Self {
        Self {
            text: Arc::clone(&text.csv),
            cancellation: text.cancellation.clone(),
            separator,
            position: 0,
            line: 1,
            address: AddressSearch::default(),
        }
    }

    /// Adds the next cell to a record. Returns true if the row has more cells.
    fn read_cell(&mut self, record: &mut Record) -> bool {
        // A workbook needs only a few bytes for a row with thousands of empty cells.
        let rest = &self.text.as_bytes()[self.position..];
        let empty_cells = rest.iter().take_while(|it| char::from(**it) == self.separator).count();
        record.cells.resize((record.cells.len() + empty_cells).min(MAX_COLUMNS + 1), String::new());
        self.position += empty_cells;

        let ends = [self.separator, '\r', '\n'];
        let text = self.text[self.position..].trim_start_matches([' ', '\u{feff}']);
        let plain = text.split_at(text.find(ends).unwrap_or(text.len()));
        let quoted =
            split_quoted(text).filter(|(_, rest)| rest.is_empty() || rest.starts_with(ends));
        let quoted = quoted
            .filter(|(cell, _)| !hides_a_person(cell, self.separator, record, &mut self.address));
        let (cell, rest) = quoted.unwrap_or(plain);
        if quoted.is_some() {
            self.line += (cell.matches(['\r', '\n']).count() - cell.matches("\r\n").count()) as u64;
        } else if cell.starts_with('"') {
            record.has_open_quote |= split_quoted(cell).is_none();
        }
        if record.cells.len() <= MAX_COLUMNS {
            // Old programs fill cells with NUL, and end files with SUB.
            let cell =
                cell.trim_matches(|c: char| c.is_whitespace() || "\0\x1a\u{200b}".contains(c));
            record.cells.push(if quoted.is_some() {
                cell.replace("\"\"", "\"")
            } else {
                cell.to_owned()
            });
        }
        let end_bytes = if rest.starts_with("\r\n") { 2 } else { rest.len().min(1) };
        self.position = self.text.len() - rest.len() + end_bytes;
        rest.starts_with(self.separator)
    }
}

impl Iterator for Records {
    type Item = Record;

    fn next(&mut self) -> Option<Record> {
        let mut record = Record::default();
        while self.position < self.text.len() {
            record.line = self.line;
            self.address = AddressSearch::default();
            loop {
                self.cancellation.check().ok()?;
                if !self.read_cell(&mut record) {
                    break;
                }
            }
            self.line += 1;
            if record.cells.iter().any(|cell| !cell.is_empty()) {
                return Some(record);
            }
            record.cells.clear();
            record.follows_empty_row = true;
        }
        None
    }
}

/// True if a quoted cell has a line that looks like the next row: it has an address in the same column.
///
/// Two stray quotation marks would otherwise make one cell of all people between them.
fn hides_a_person(cell: &str, separator: char, row: &Record, search: &mut AddressSearch) -> bool {
    let Some((first, others)) = cell.split_once(['\r', '\n']).filter(|(_, it)| it.contains('@'))
    else {
        return false;
    };
    let is_address = |text: &str| cells::is_address(text.trim());
    let column = search.column(&row.cells).or_else(|| {
        let mut columns = (row.cells.len()..ADDRESS_COLUMNS).zip(first.split(separator));
        columns.find(|(_, text)| is_address(text)).map(|(column, _)| column)
    });
    let Some(column) = column else { return false };
    let mut lines = others.split(['\r', '\n']).filter(|line| line.contains(separator));
    lines.any(|line| line.split(separator).nth(column).is_some_and(is_address))
}

/// Splits a text that begins with a quotation mark into the quoted part and the rest.
///
/// The search ends at the next cell that opens a quotation, so all searches together take linear time.
fn split_quoted(text: &str) -> Option<(&str, &str)> {
    let text = text.strip_prefix('"')?;
    let mut end = text.find('"')?;
    while text[end..].starts_with("\"\"") {
        end += 2 + text[end + 2..].find('"')?;
    }
    Some((&text[..end], text[end + 1..].trim_start_matches(' ')))
}
