//! Estimates the memory that calamine needs for one XML part of a workbook.
//!
//! Calamine keeps tables of shared strings, styles, sheets, defined names and relationships. It copies a font
//! and a number format into each cell format, and a relationship into each sheet. Compare these rules with its
//! reader when you upgrade it.

use std::io::{BufReader, Read};

use quick_xml::{Reader, events::Event};

/// Internal: size of one XML tag, text, cell or table entry of an imported workbook, and of all open tags together. A
/// cell of Excel has at most 32,767 characters.
const MAX_ITEM_BYTES: usize = 1_024 * 1_024;
/// Internal: relationships in one part of an imported workbook. Calamine reads those that lead to other parts, and no
/// hyperlinks.
const MAX_RELATIONSHIPS: usize = 10_000;
/// Internal: size of the XML tag of a relationship in an imported workbook.
const MAX_RELATIONSHIP_BYTES: usize = 1_024;

/// The reason why calamine must not read a part.
pub(super) enum PartError {
    /// The part is not well-formed XML, so its elements have no clear size.
    Malformed,
    /// The part exceeds a limit.
    Excess,
}

/// Returns an upper bound for the bytes that calamine keeps of a part, at most `max_bytes`.
pub(super) fn memory(part: impl Read, max_bytes: usize) -> Result<usize, PartError> {
    let mut xml = Reader::from_reader(BufReader::new(part).take(0));
    xml.config_mut().expand_empty_elements = true;
    let mut buffer = Vec::new();
    let mut tables = Tables::default();
    // The position and the length of each open tag.
    let mut open = Vec::new();
    let mut open_bytes = 0;
    let mut position = 0;
    loop {
        buffer.clear();
        xml.get_mut().set_limit(MAX_ITEM_BYTES as u64);
        let event = xml.read_event_into(&mut buffer);
        let length = MAX_ITEM_BYTES - xml.get_ref().limit() as usize;
        require(length < MAX_ITEM_BYTES)?;
        match event {
            Ok(Event::Start(tag)) => {
                tables.has_cell_formats |= tag.local_name().as_ref() == "cellXfs";
                open.push((position, length));
                open_bytes += length;
                require(open_bytes < MAX_ITEM_BYTES)?;
            }
            Ok(Event::End(tag)) => {
                let (start, tag_bytes) = open.pop().ok_or(PartError::Malformed)?;
                open_bytes -= tag_bytes;
                tables.add(tag.local_name().as_ref(), position + length - start)?;
                require(tables.memory() <= max_bytes)?;
            }
            Ok(Event::Eof) if open.is_empty() => return Ok(tables.memory()),
            Ok(Event::Eof) | Err(_) => return Err(PartError::Malformed),
            Ok(_) => {}
        }
        position += length;
    }
}

/// The sizes of the tables in one part.
#[derive(Default)]
struct Tables {
    entry_bytes: usize,
    relationships: usize,
    /// True from `cellXfs` on. Calamine skips the `xf` of named styles, which come earlier.
    has_cell_formats: bool,
    cell_formats: usize,
    largest_font: usize,
    largest_number_format: usize,
}

impl Tables {
    /// Counts an element that takes `bytes` in the XML, with its content.
    fn add(&mut self, name: &str, bytes: usize) -> Result<(), PartError> {
        // A string that grows can take twice its length.
        self.entry_bytes += match name {
            "c" => 0,
            "si" => 32 + 2 * bytes,
            "definedName" | "fill" | "border" => 128 + 2 * bytes,
            "sheet" => 128 + 2 * bytes + 2 * MAX_RELATIONSHIP_BYTES,
            "font" => {
                self.largest_font = self.largest_font.max(bytes);
                128 + bytes
            }
            "numFmt" => {
                self.largest_number_format = self.largest_number_format.max(bytes);
                256 + bytes
            }
            "xf" if self.has_cell_formats => {
                self.cell_formats += 1;
                64 + size_of::<calamine::Style>()
            }
            "Relationship" => {
                self.relationships += 1;
                require(self.relationships <= MAX_RELATIONSHIPS)?;
                return require(bytes <= MAX_RELATIONSHIP_BYTES);
            }
            _ => return Ok(()),
        };
        require(bytes < MAX_ITEM_BYTES)
    }

    fn memory(&self) -> usize {
        let copied_bytes = self.largest_font + self.largest_number_format;
        self.cell_formats.saturating_mul(copied_bytes).saturating_add(self.entry_bytes)
    }
}

fn require(is_within_limit: bool) -> Result<(), PartError> {
    if is_within_limit { Ok(()) } else { Err(PartError::Excess) }
}
