//! Bounds the ZIP archive of a workbook before calamine opens it, against ZIP bombs.

use std::io::{self, Cursor, Read, Seek, SeekFrom, Write as _};

use zip::{CompressionMethod, ZipArchive, ZipWriter, write::SimpleFileOptions};

use super::{
    MAX_BYTES, damaged,
    part::{self, PartError},
};
use crate::{Cancellation, SheetError};

/// Files in the ZIP archive of an imported workbook.
const MAX_PARTS: usize = 10_000;
/// Internal: estimated memory for the styles, shared strings and other tables of an imported workbook.
const MAX_TABLE_BYTES: usize = 96 * 1_024 * 1_024;
/// The largest read. It unpacks to at most 1 MB, so a cancellation takes effect soon.
const READ_CHUNK_BYTES: usize = 1_024;

/// A copy of a workbook, in which each part is either safe to parse or a syntax error.
///
/// The workbook itself says which part has which role, so the limits do not depend on names. A part that
/// breaks them, such as a picture, fails the workbook only if calamine reads it.
pub(super) struct BoundedArchive {
    pub bytes: Vec<u8>,
    /// True if a part was replaced because it exceeds a limit.
    pub has_excess: bool,
}

impl BoundedArchive {
    /// Unpacks and measures all parts. The sizes that an archive states can be false.
    pub fn of(bytes: &[u8], cancellation: &Cancellation) -> Result<Self, SheetError> {
        let mut archive = ZipArchive::new(Source::new(bytes, cancellation)).map_err(damaged)?;
        if archive.len() > MAX_PARTS {
            return Err(SheetError::WorkbookTooComplex);
        }
        let mut copy = ZipWriter::new(Cursor::new(Vec::new()));
        let stored = SimpleFileOptions::default().compression_method(CompressionMethod::Stored);
        let mut allowance = MAX_BYTES as u64 + 1;
        let mut table_bytes = 0;
        let mut has_excess = false;
        for index in 0..archive.len() {
            let mut content = archive.by_index(index).map_err(damaged)?.take(allowance);
            let memory = part::memory(&mut content, MAX_TABLE_BYTES - table_bytes);
            io::copy(&mut content, &mut io::sink()).map_err(damaged)?;
            allowance = content.limit();
            drop(content);
            if allowance == 0 {
                return Err(SheetError::WorkbookTooLarge);
            }
            let packed = archive.by_index_raw(index).map_err(damaged)?;
            match memory {
                Ok(bytes) => {
                    table_bytes += bytes;
                    copy.raw_copy_file(packed).map_err(damaged)?;
                }
                Err(error) => {
                    has_excess |= matches!(error, PartError::Excess);
                    // Without the part, calamine would go on and read dates as numbers.
                    let name = String::from_utf8_lossy(packed.name_raw());
                    copy.start_file(&*name, stored).map_err(damaged)?;
                    copy.write_all(b"<").map_err(damaged)?;
                }
            }
        }
        Ok(Self { bytes: copy.finish().map_err(damaged)?.into_inner(), has_excess })
    }
}

/// The bytes of an archive. Reads fail after a cancellation, and after four passes over the file.
///
/// Many entries, or many directories, can point to the same bytes. That would take quadratic time and memory.
pub(super) struct Source<'a> {
    bytes: Cursor<&'a [u8]>,
    allowance: usize,
    cancellation: &'a Cancellation,
}

impl<'a> Source<'a> {
    pub fn new(bytes: &'a [u8], cancellation: &'a Cancellation) -> Self {
        Self { bytes: Cursor::new(bytes), allowance: 4 * bytes.len() + 65_536, cancellation }
    }
}

impl Read for Source<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.cancellation.check().map_err(io::Error::other)?;
        let length = buffer.len().min(READ_CHUNK_BYTES);
        let count = self.bytes.read(&mut buffer[..length])?;
        self.allowance = self.allowance.checked_sub(count).ok_or(io::ErrorKind::InvalidData)?;
        Ok(count)
    }
}

impl Seek for Source<'_> {
    fn seek(&mut self, position: SeekFrom) -> io::Result<u64> {
        self.bytes.seek(position)
    }
}
