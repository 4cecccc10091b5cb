//! Reads the lines of a file in bounded memory.

use std::{
    fs::File,
    io::{self, BufRead, BufReader, Read, Seek, SeekFrom},
    path::Path,
};

use crate::ReadError;

/// Size of a line, a Keycloak user or the mapping in `usher users import`.
pub(crate) const MAX_ROW_BYTES: usize = 1_024 * 1_024;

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
    pub reader: BufReader<File>,
    number: usize,
    offset: u64,
}

impl<'a> Lines<'a> {
    /// Opens a file behind its byte order mark.
    pub fn open(path: &'a Path) -> Result<Self, ReadError> {
        let failed = |error: io::Error| ReadError::in_file(path, error);
        let mut reader = BufReader::new(File::open(path).map_err(failed)?);
        let skipped = match reader.fill_buf().map_err(failed)? {
            [0xff, 0xfe, ..] | [0xfe, 0xff, ..] => {
                return Err(ReadError::in_file(path, "the file is in UTF-16: convert it to UTF-8"));
            }
            [0x1f, 0x8b, ..] => {
                return Err(ReadError::in_file(path, "the file is compressed: run gunzip first"));
            }
            start if start.starts_with(BOM) => BOM.len(),
            _ => 0,
        };
        reader.consume(skipped);
        Ok(Self { path, reader, number: 0, offset: skipped as u64 })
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
            let mut is_cut = bytes.pop_if(|b| *b == b'\n').is_none();
            while is_cut {
                let rest = self.piece()?;
                quotes += count_quotes(&rest);
                is_cut = rest.last().is_some_and(|b| *b != b'\n');
            }
            bytes.pop_if(|b| *b == b'\r');
            if bytes.len() > MAX_ROW_BYTES || !bytes.trim_ascii().is_empty() {
                return Ok(Some(Line { number: self.number, offset, bytes, quotes }));
            }
        }
    }

    /// Returns the bytes of the line that was read at this offset before.
    pub fn read_again(&mut self, offset: u64) -> Result<Vec<u8>, ReadError> {
        let sought = self.reader.seek(SeekFrom::Start(offset));
        sought.map_err(|error| ReadError::in_file(self.path, error))?;
        Ok(self.read()?.map(|line| line.bytes).unwrap_or_default())
    }

    /// Reads up to the end of a line, or of the longest line with its CRLF.
    fn piece(&mut self) -> Result<Vec<u8>, ReadError> {
        let mut bytes = Vec::new();
        let read = (&mut self.reader).take(MAX_ROW_BYTES as u64 + 2).read_until(b'\n', &mut bytes);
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
