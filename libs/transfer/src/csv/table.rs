//! Splits a table into rows and cells.
//!
//! The crate `csv` has no bound on a row, and lets a stray quote swallow later rows.

use std::collections::VecDeque;

use sheet::{Detection, Encoding};

use crate::{
    Input, ReadError,
    lines::{CODE_FENCE, Line, Lines, MAX_ROW_BYTES, TOO_LONG, text},
    source::Source,
};

/// Internal: cells with line breaks in a row that has a stray quote. Each makes later lines be read once more.
const MAX_MULTILINE_CELLS: usize = 100;

pub(super) struct Table<'a> {
    lines: Lines<'a>,
    /// Lines that were read ahead, to detect the encoding or to find the end of a stray quote.
    unread: VecDeque<Line>,
    pub separator: u8,
    /// True if the header has a space after a separator. Otherwise, a quote after spaces is part of the text.
    pub is_padded: bool,
    /// `None` means UTF-8.
    pub detection: Option<Detection>,
    chosen_encoding: Option<Encoding>,
    is_encoding_known: bool,
}

impl<'a> Table<'a> {
    pub fn open(input: &'a Input) -> Result<Self, ReadError> {
        let lines = Lines::new(&input.path, Source::open(&input.path, input.encoding))?;
        Ok(Self {
            is_encoding_known: lines.reader.get_ref().is_unicode,
            lines,
            unread: VecDeque::new(),
            separator: b',',
            is_padded: false,
            detection: None,
            chosen_encoding: input.encoding,
        })
    }

    /// Returns the first line of the next row.
    pub fn first_line(&mut self) -> Result<Option<Line>, ReadError> {
        while let Some(line) = self.line()? {
            if line.bytes != CODE_FENCE && line.bytes.iter().any(|it| *it != self.separator) {
                return Ok(Some(line));
            }
        }
        Ok(None)
    }

    fn line(&mut self) -> Result<Option<Line>, ReadError> {
        if let Some(line) = self.unread.pop_front() {
            return Ok(Some(line));
        }
        let Some(mut line) = self.lines.read()? else { return Ok(None) };
        if !self.is_encoding_known && !line.bytes.is_ascii() {
            self.detect_encoding(&line)?;
        }
        convert(&mut line, self.detection);
        Ok(Some(line))
    }

    /// Looks at 1 MiB from the first line that is not in ASCII.
    fn detect_encoding(&mut self, first: &Line) -> Result<(), ReadError> {
        let mut size = 0;
        while size < MAX_ROW_BYTES
            && let Some(line) = self.lines.read()?
        {
            size += line.bytes.len();
            self.unread.push_back(line);
        }
        let rows = [first].into_iter().chain(&self.unread).map(|it| it.bytes.as_slice());
        self.detection = Detection::of_rows(rows, self.chosen_encoding);
        self.is_encoding_known = true;
        for line in &mut self.unread {
            convert(line, self.detection);
        }
        Ok(())
    }

    fn decode(&self, cell: &[u8]) -> Result<String, String> {
        let cell = text(cell)?.trim();
        match self.detection {
            Some(it) if cell.contains(char::REPLACEMENT_CHARACTER) => {
                Err(format!("the row is not valid {}", it.encoding.name()))
            }
            _ => Ok(cell.to_owned()),
        }
    }

    /// Reads the row that begins with this line (RFC 4180).
    ///
    /// People choose their own names, so the lines of a well-formed cell must never be taken for rows. If the end
    /// of a cell is out of sight, the reading ends.
    pub fn row(
        &mut self,
        first: &Line,
        columns: Option<usize>,
    ) -> Result<Result<Vec<String>, String>, ReadError> {
        let path = self.lines.path;
        let endless =
            || ReadError::in_line(path, first.number, "a quote is not closed within 1 MiB");
        let mut size = first.bytes.len();
        if size > MAX_ROW_BYTES {
            let is_closed = first.quotes.is_multiple_of(2);
            return if is_closed { Ok(Err(TOO_LONG.to_owned())) } else { Err(endless()) };
        }
        let mut splitter = Splitter {
            separator: self.separator,
            is_padded: self.is_padded,
            ..Splitter::default()
        };
        splitter.feed(&first.bytes);
        let mut later = Vec::new();
        while splitter.state == State::Quoted && columns.is_some() {
            let Some(line) = self.line()? else { break };
            size += line.bytes.len() + 1;
            if size > MAX_ROW_BYTES {
                return Err(endless());
            }
            splitter.feed(b"\n");
            splitter.feed(&line.bytes);
            later.push(line);
        }
        let found = splitter.cells.len() + 1;
        let reason = match (splitter.state, columns) {
            // A row with too many cells is not read again, which could take quadratic time.
            (State::Quoted | State::Broken, _) if later.is_empty() || Some(found) <= columns => {
                let multiline = splitter.cells.iter().filter(|it| it.contains(&b'\n'));
                if multiline.count() > MAX_MULTILINE_CELLS {
                    return Err(ReadError::in_line(path, first.number, "too many stray quotes"));
                }
                "the row has a stray quote".to_owned()
            }
            // Padding the row could drop a suspension, or read one line of an unquoted name as a person.
            (_, Some(columns)) if found < columns && later.is_empty() => format!(
                "expected {columns} cells, but the row has {found}: add a separator for each empty cell, \
                 and quote cells with line breaks"
            ),
            (_, Some(columns)) if found != columns => {
                let end = later.pop().map(|it| format!(", and ends in line {}", it.number));
                later.clear();
                format!(
                    "expected {columns} cells, but the row has {found}{}",
                    end.unwrap_or_default()
                )
            }
            _ => {
                splitter.end_cell();
                return Ok(splitter.cells.iter().map(|it| self.decode(it)).collect());
            }
        };
        for line in later.into_iter().rev() {
            self.unread.push_front(line);
        }
        Ok(Err(reason))
    }
}

/// Converts a line to UTF-8 before it is split: in GBK or Shift_JIS, the byte of `|` can be half of a letter.
fn convert(line: &mut Line, detection: Option<Detection>) {
    // An overlong line is cut, and must stay too long.
    if let Some(detection) = detection.filter(|_| line.bytes.len() <= MAX_ROW_BYTES) {
        line.bytes = detection.encoding.decode(&line.bytes).into_bytes();
    }
}

#[derive(Default)]
struct Splitter {
    separator: u8,
    is_padded: bool,
    cells: Vec<Vec<u8>>,
    cell: Vec<u8>,
    state: State,
}

#[derive(Clone, Copy, Default, PartialEq)]
enum State {
    #[default]
    Plain,
    Quoted,
    /// Behind a quote that ends a cell, unless another follows.
    Closed,
    Broken,
}

impl Splitter {
    fn feed(&mut self, bytes: &[u8]) {
        for &byte in bytes {
            match (self.state, byte) {
                (State::Plain | State::Closed, _) if byte == self.separator => self.end_cell(),
                (State::Plain, b' ') if self.is_padded && self.cell.is_empty() => {}
                (State::Plain, b'"') if self.cell.is_empty() => self.state = State::Quoted,
                (State::Quoted, b'"') => self.state = State::Closed,
                (State::Closed, b'"') => {
                    self.cell.push(byte);
                    self.state = State::Quoted;
                }
                (State::Closed | State::Broken, _) => self.state = State::Broken,
                (State::Plain | State::Quoted, _) => self.cell.push(byte),
            }
        }
    }

    fn end_cell(&mut self) {
        if self.state == State::Plain && matches!(&self.cell[..], b"NULL" | b"null" | b"\\N") {
            self.cell.clear();
        }
        self.cells.push(std::mem::take(&mut self.cell));
        self.state = State::Plain;
    }
}
