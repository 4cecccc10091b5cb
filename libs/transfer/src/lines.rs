//! Reads the lines of a file, or the objects of a JSON array, in bounded memory.

use std::{
    io::{self, BufRead, BufReader, Read, Seek, SeekFrom},
    path::Path,
};

use crate::{ReadError, read::place, source::Source};

/// Size of a line, a Keycloak user or the mapping in `usher users import`.
pub(crate) const MAX_ROW_BYTES: usize = 1_024 * 1_024;

/// Stands around a text that was copied from Markdown.
pub(crate) const CODE_FENCE: &[u8] = b"```";

const BOM: &[u8] = b"\xef\xbb\xbf";

/// A line that is not blank.
pub(crate) struct Line {
    pub number: usize,
    pub offset: u64,
    /// The line without its end. An overlong line is cut, but stays too long for [`text`].
    pub bytes: Vec<u8>,
    /// The number of `"` in the whole line.
    pub quotes: usize,
}

pub(crate) struct Lines<'a> {
    pub path: &'a Path,
    pub reader: BufReader<Source>,
    number: usize,
    offset: u64,
    /// The offset behind the byte order mark.
    start: u64,
    /// LF, or CR if the first line ends with only that.
    line_end: u8,
    /// True if the file begins as a JSON array, or as an object of several lines.
    is_document: bool,
    is_in_array: bool,
    /// The number of objects that were read from a document.
    objects: usize,
}

impl<'a> Lines<'a> {
    /// Opens a file behind its byte order mark.
    pub fn open(path: &'a Path) -> Result<Self, ReadError> {
        Self::new(path, Source::open(path, None))
    }

    /// Opens a file for [`Self::rewind`] and [`Self::read_again`].
    pub fn open_seekable(path: &'a Path) -> Result<Self, ReadError> {
        Self::new(path, Source::open_seekable(path))
    }

    /// Reads an opened file behind its byte order mark.
    pub fn new(path: &'a Path, source: io::Result<BufReader<Source>>) -> Result<Self, ReadError> {
        let failed = |error: io::Error| ReadError::in_file(path, error);
        let mut reader = source.map_err(failed)?;
        let start = reader.fill_buf().map_err(failed)?;
        let skipped = if start.starts_with(BOM) { BOM.len() } else { 0 };
        let start = start[skipped..].trim_ascii_start();
        let end = start.iter().position(|b| matches!(b, b'\r' | b'\n')).unwrap_or(start.len());
        let line_end = match start[end..].iter().find(|b| **b != b'\r') {
            Some(b'\n') | None => b'\n',
            Some(_) => b'\r',
        };
        let is_document = start.starts_with(b"[") || start[..end].trim_ascii() == b"{";
        reader.consume(skipped);
        let offset = skipped as u64;
        Ok(Self {
            path,
            reader,
            number: 0,
            offset,
            start: offset,
            line_end,
            is_document,
            is_in_array: false,
            objects: 0,
        })
    }

    /// Returns the next row of a JSON file: a line that is no comment, or an object of a document.
    pub fn read_json(&mut self) -> Result<Option<Line>, ReadError> {
        if self.is_document {
            return self.read_object();
        }
        while let Some(line) = self.read()? {
            if !line.bytes.starts_with(b"//") && !line.bytes.starts_with(CODE_FENCE) {
                return Ok(Some(line));
            }
        }
        Ok(None)
    }

    /// Names the row that [`Self::read_json`] has just returned. A whole document can be a single line.
    pub fn place(&self, line: &Line) -> String {
        let place = place(self.path, line.number);
        if self.is_document { format!("{place} (item {})", self.objects) } else { place }
    }

    /// Finds the end of the next object by its braces. Its syntax is checked when it is parsed.
    fn read_object(&mut self) -> Result<Option<Line>, ReadError> {
        let mut line = Line { number: 0, offset: 0, bytes: Vec::new(), quotes: 0 };
        let mut depth = 0_usize;
        let mut is_escaped = false;
        for byte in (&mut self.reader).bytes() {
            let byte = byte.map_err(|error| ReadError::in_file(self.path, error))?;
            self.number += usize::from(byte == self.line_end);
            self.offset += 1;
            if depth == 0 {
                line.number = self.number + 1;
                line.offset = self.offset - 1;
                match byte {
                    b'[' | b']' => self.is_in_array = byte == b'[',
                    b'{' | b',' | b' ' | b'\t' | b'\r' | b'\n' => {}
                    _ => {
                        return Err(ReadError::in_line(
                            self.path,
                            line.number,
                            "expected a JSON object",
                        ));
                    }
                }
                if byte != b'{' {
                    continue;
                }
            }
            match byte {
                _ if is_escaped => is_escaped = false,
                b'\\' => is_escaped = true,
                b'"' => line.quotes += 1,
                b'{' if line.quotes.is_multiple_of(2) => depth += 1,
                b'}' if line.quotes.is_multiple_of(2) => depth -= 1,
                _ => {}
            }
            if line.bytes.len() <= MAX_ROW_BYTES {
                line.bytes.push(byte);
            }
            if depth == 0 {
                self.objects += 1;
                return Ok(Some(line));
            }
        }
        if depth > 0 || self.is_in_array {
            return Err(ReadError::in_file(
                self.path,
                "the file ends inside a JSON object or array",
            ));
        }
        Ok(None)
    }

    /// Returns the next line that is not blank.
    pub fn read(&mut self) -> Result<Option<Line>, ReadError> {
        loop {
            let offset = self.offset;
            let mut bytes = self.piece()?;
            if bytes.is_empty() {
                return Ok(None);
            }
            self.number += 1;
            let count_quotes = |bytes: &[u8]| bytes.iter().filter(|b| **b == b'"').count();
            let mut quotes = count_quotes(&bytes);
            let mut is_cut = bytes.pop_if(|b| *b == self.line_end).is_none();
            while is_cut {
                let rest = self.piece()?;
                quotes += count_quotes(&rest);
                is_cut = rest.last().is_some_and(|b| *b != self.line_end);
            }
            bytes.pop_if(|b| *b == b'\r');
            if bytes.len() > MAX_ROW_BYTES || !bytes.trim_ascii().is_empty() {
                return Ok(Some(Line { number: self.number, offset, bytes, quotes }));
            }
        }
    }

    /// Goes back to the first row.
    pub fn rewind(&mut self) -> Result<(), ReadError> {
        let sought = self.reader.seek(SeekFrom::Start(self.start));
        self.offset = sought.map_err(|error| ReadError::in_file(self.path, error))?;
        self.number = 0;
        self.objects = 0;
        Ok(())
    }

    /// Returns the bytes of the JSON row that was read at this offset before.
    pub fn read_again(&mut self, offset: u64) -> Result<Vec<u8>, ReadError> {
        let sought = self.reader.seek(SeekFrom::Start(offset));
        sought.map_err(|error| ReadError::in_file(self.path, error))?;
        Ok(self.read_json()?.map(|line| line.bytes).unwrap_or_default())
    }

    /// Reads up to the end of a line, or of the longest line with its CRLF.
    fn piece(&mut self) -> Result<Vec<u8>, ReadError> {
        let mut bytes = Vec::new();
        let read =
            (&mut self.reader).take(MAX_ROW_BYTES as u64 + 2).read_until(self.line_end, &mut bytes);
        self.offset += read.map_err(|error| ReadError::in_file(self.path, error))? as u64;
        Ok(bytes)
    }
}

/// Checks the length and the encoding of a row.
pub(crate) fn text(bytes: &[u8]) -> Result<&str, String> {
    if bytes.len() > MAX_ROW_BYTES {
        return Err(TOO_LONG.to_owned());
    }
    str::from_utf8(bytes).map_err(|_| "the row is not valid UTF-8".to_owned())
}

pub(crate) const TOO_LONG: &str = "the row is longer than 1 MiB";
