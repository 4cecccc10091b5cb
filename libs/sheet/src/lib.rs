//! Parses bulk imports: CSV and Excel (`.xlsx`) lists of people to invite.
//!
//! The command line and the organisation service read such files. A wrong row never affects another row.

mod address_column;
mod attributes;
mod cancellation;
mod cells;
mod columns;
mod dates;
mod detection;
mod directory;
mod encoding;
mod error;
mod guesses;
mod guests;
mod header;
mod inactive;
mod languages;
mod letters;
mod meaning;
mod names;
mod notes;
mod oddness;
mod profile;
mod qualifiers;
mod quoted;
mod records;
mod role_names;
mod row_cells;
mod rows;
mod sample;
mod summary;
mod table;
mod text;
mod vocabulary;
mod workbook;

use std::sync::Arc;

pub use api::organisation::v1::{
    InvitationImportNotice as Notice, InvitationImportNoticeKind as NoticeKind,
};
pub use attributes::attribute_key;
pub use cancellation::{CancelOnDrop, Cancellation};
pub use cells::with_angle_brackets;
pub use columns::column_names;
pub use detection::Detection;
pub use directory::{ChosenApplication, Directory};
pub use encoding::Encoding;
pub use error::{Duplicate, InvalidRow, RowError, SheetError};
pub use guests::{is_guest_name, mailbox};
pub use header::{Heading, find_columns, parse_column_choice};
pub use inactive::names_status;
pub use meaning::{known_column, names_addresses, normalised, words};
pub use quoted::has_quoted_text;
pub use records::SEPARATORS;
pub use role_names::{folded_role_names, role_names};
pub use rows::{Exclusion, Row, Rows};
pub use summary::{RoleCount, SkippedLine, Summary, write_lines};
pub use text::{Content, unicode_encoding};

use header::Header;
use kernel::{Country, Time};
use table::{EXAMPLES, Table};
use text::Text;

/// A CSV file or a workbook of Excel, with the choices of the person who imports it.
#[derive(Clone, Debug)]
pub struct Sheet {
    /// The file.
    pub content: Content,
    /// The organisation into which people are invited, unless their row names another one.
    pub organisation: String,
    /// Our name and the file's name of each chosen column. `#3` is the third column, and an empty name leaves
    /// our column out. The columns `organisation` and `attributes.KEY` are read only if they are chosen.
    pub columns: Vec<(String, String)>,
    /// The encoding of a file that is not in Unicode. Without it, the letters decide.
    pub encoding: Option<Encoding>,
    /// The name of the workbook's sheet to read. Empty means the first visible one with an address.
    pub worksheet: String,
    /// The country of phone numbers without a country code. Without it, they are left out.
    pub phone_country: Option<Country>,
    /// True if hidden rows, and disabled or former people, get an [`Exclusion`]. Notices name them either way.
    pub skips_hidden: bool,
    /// True if a role above the default needs a confirmation even if the file names it by its key.
    pub has_strict_roles: bool,
    /// The current time, which tells a past exit date from a future one.
    pub now: Time,
    /// The roles and organisations that rows can name.
    pub directory: Arc<Directory>,
    /// Stops the reading when its result is no longer needed.
    pub cancellation: Cancellation,
}

impl Sheet {
    /// Returns a sheet without choices and with an empty directory.
    pub fn new(content: Content, organisation: String) -> Self {
        Self {
            content,
            organisation,
            columns: Vec::new(),
            encoding: None,
            worksheet: String::new(),
            phone_country: None,
            skips_hidden: false,
            has_strict_roles: false,
            now: Time::UNIX_EPOCH,
            directory: Arc::default(),
            cancellation: Cancellation::default(),
        }
    }

    /// Opens the file and finds the names of its columns.
    ///
    /// # Errors
    ///
    /// The file cannot be read, or the meaning of its columns is not clear.
    pub fn open(&self) -> Result<Rows, SheetError> {
        let text = Text::of(self)?;
        let table = Table::find(&text, &self.columns)?;
        let header = Header::of(&table, &self.columns)?;
        header.check(&table)?;
        Ok(Rows::new(self, table, header, text))
    }

    /// Returns all columns of the file, also if their meaning is not clear.
    ///
    /// # Errors
    ///
    /// The file cannot be read, or a chosen column does not exist.
    pub fn headings(&self) -> Result<Vec<Heading>, SheetError> {
        let table = Table::find(&Text::of(self)?, &self.columns)?;
        Ok(Header::of(&table, &self.columns)?.headings(&table))
    }

    /// Returns up to three names as they are read, and then as other likely encodings spell them.
    ///
    /// Other cells stand in if all names are in ASCII. A file in Unicode has no spellings.
    ///
    /// # Errors
    ///
    /// The file cannot be read, or a chosen column does not exist.
    pub fn spellings(&self) -> Result<Vec<(Encoding, Vec<String>)>, SheetError> {
        let text = Text::of(self)?;
        let Some(current) = text.detection.map(|it| it.encoding) else { return Ok(Vec::new()) };
        let table = Table::find(&text, &self.columns)?;
        let header = Header::of(&table, &self.columns)?;
        let mut names = Vec::new();
        let mut others = Vec::new();
        for row in table.body {
            for (cell, column) in row.cells.iter().zip(&header.columns) {
                let is_name = column.is_some_and(|it| it.name.ends_with("_name"));
                let list = if is_name { &mut names } else { &mut others };
                if list.len() < EXAMPLES && !cell.is_ascii() && list.iter().all(|it| it != cell) {
                    list.push(cell.to_owned());
                }
            }
        }
        self.cancellation.check()?;
        let names = if names.is_empty() { others } else { names };
        let names = Vec::from_iter(names.iter().map(|it| &it[..it.floor_char_boundary(1_000)]));
        let limit: usize = names.iter().map(|it| oddness::of_row(it)).sum();
        let mut spellings =
            vec![(current, Vec::from_iter(names.iter().map(|it| cells::excerpt(it))))];
        for other in Encoding::WESTERN.into_iter().chain(Encoding::REGIONAL) {
            let spelt = names.iter().map(|it| Some(cells::excerpt(&current.respell(it, other)?)));
            let Some(spelt) = spelt.collect::<Option<Vec<_>>>() else { continue };
            let is_likely = Encoding::WESTERN.contains(&other)
                || spelt.iter().map(|it| oddness::of_row(it)).sum::<usize>() <= limit;
            if is_likely && spellings.iter().all(|(_, earlier)| *earlier != spelt) {
                spellings.push((other, spelt));
            }
        }
        Ok(spellings)
    }

    /// True if a column names organisations. Then the directory must list them.
    pub fn reads_organisations(&self) -> bool {
        self.columns.iter().any(|(ours, theirs)| ours == "organisation" && !theirs.is_empty())
    }
}

#[cfg(test)]
mod tests;
