//! Reads the people of a table.

use std::{collections::HashMap, hash::BuildHasher as _, mem::take};

use api::organisation::v1::Invitation;
use kernel::{EmailAddress, fold};

use crate::{
    Duplicate, Encoding, InvalidRow, RowError, Sheet, Summary,
    cells::{excerpt, one_line},
    columns::Column,
    directory::DirectoryIndex,
    header::Header,
    meaning::{Meaning, is_bare_name},
    notes::is_note,
    records::{Record, Records},
    table::Table,
    text::Text,
};

/// The rows of a sheet. Each is read when it is requested. They end early after a cancellation.
pub struct Rows {
    records: Records,
    names: Record,
    /// The columns that are read, with their indexes. A file can have thousands of others.
    columns: Vec<(usize, &'static Column)>,
    used: Vec<&'static str>,
    ignored: Vec<String>,
    encoding: Option<Encoding>,
    is_workbook: bool,
    organisation: String,
    index: DirectoryIndex,
    /// The line and the hash of the folded name of the first good row, by organisation and address.
    /// Folding can make a name eleven times as long.
    people: HashMap<(String, EmailAddress), (u64, Option<u64>)>,
    keeps_repeated_people: bool,
    summary: Summary,
}

/// One row: the line on which it begins, and the invitation that it describes.
#[derive(Clone, Debug, Default)]
pub struct Row {
    /// The line in the file, from 1.
    pub line: i32,
    /// The person and the offer.
    pub invitation: Invitation,
    /// The time for which the link works.
    pub life: Option<prost_types::Duration>,
    /// The keys of the roles above the default that were read by their display name.
    pub roles_to_confirm: Vec<String>,
    /// The language of the row, if it was not understood and is left out.
    pub unknown_language: Option<String>,
}

impl Rows {
    pub(crate) fn new(sheet: &Sheet, table: Table, header: Header, text: &Text) -> Self {
        let columns = header.columns.iter().enumerate();
        let ignored = header.headings(&table).into_iter().filter(|it| it.column.is_none());
        let ignored = ignored.filter(|it| !it.text.is_empty() || !it.examples.is_empty());
        let ignored = ignored
            .map(|it| if it.text.is_empty() { format!("column {}", it.number) } else { it.text });
        Self {
            used: header.columns.iter().flatten().map(|it| it.name).collect(),
            ignored: ignored.collect(),
            records: table.body,
            names: table.names,
            columns: columns.filter_map(|(index, it)| Some((index, (*it)?))).collect(),
            encoding: text.encoding,
            is_workbook: text.is_workbook,
            organisation: sheet.organisation.clone(),
            index: DirectoryIndex::of(&sheet.directory),
            people: HashMap::new(),
            keeps_repeated_people: false,
            summary: table.titles,
        }
    }

    /// Lets a second row of the same person pass. Another person with that address is still refused.
    #[must_use]
    pub fn with_repeated_people(self) -> Self {
        Self { keeps_repeated_people: true, ..self }
    }

    /// Returns our names of the columns that are read.
    pub fn used_columns(&self) -> &[&'static str] {
        &self.used
    }

    /// Returns the headers of the columns that are ignored.
    pub fn ignored_columns(&self) -> &[String] {
        &self.ignored
    }

    /// Returns the encoding of a file that is not in Unicode.
    pub fn encoding(&self) -> Option<Encoding> {
        self.encoding
    }

    /// Returns the summary of the rows that were read so far.
    pub fn summary(&self) -> &Summary {
        &self.summary
    }

    fn column_index(&self, name: &str) -> Option<usize> {
        self.columns.iter().find(|(_, column)| column.name == name).map(|(index, _)| *index)
    }

    fn read(&mut self, record: &Record, email: &str) -> Result<Row, InvalidRow> {
        let mut row =
            Row { line: i32::try_from(record.line).unwrap_or(i32::MAX), ..Row::default() };
        row.invitation.organisation_id.clone_from(&self.organisation);
        let mut errors = match self.check_shape(record) {
            Ok(()) => self.read_cells(record, &mut row),
            Err(what) => {
                vec![RowError { column: None, text: String::new(), what: what.to_owned() }]
            }
        };
        self.arrange_name(&mut row.invitation);
        let name = match &*row.invitation.display_name {
            "" => format!("{} {}", row.invitation.first_name, row.invitation.last_name)
                .trim()
                .to_owned(),
            name => name.to_owned(),
        };
        let repeats = errors.is_empty().then(|| self.remember(&row.invitation, record.line, &name));
        let repeats =
            repeats.flatten().filter(|it| it.is_other_person || !self.keeps_repeated_people);
        if let Some(Duplicate { line, is_other_person }) = repeats {
            let mut what = format!("line {line} has the same address");
            if is_other_person {
                what.push_str(" for another person. Each person needs their own address");
            }
            errors.push(RowError { column: None, text: String::new(), what });
        }
        if !errors.is_empty() {
            let email = one_line(&email[..email.floor_char_boundary(254)]);
            return Err(InvalidRow { line: record.line, email, name, errors, repeats });
        }
        self.summary.count(&row);
        Ok(row)
    }

    /// Fails if cells may have moved into other columns. In a workbook they cannot.
    fn check_shape(&self, record: &Record) -> Result<(), &'static str> {
        if record.has_open_quote {
            return Err("a quotation mark (\") is not closed. Remove it");
        }
        if !self.is_workbook
            && record.cells.iter().skip(self.names.cells.len()).any(|it| !it.is_empty())
        {
            return Err(
                "the row has more cells than there are names of columns. Put a text with a \
                        comma or semicolon in quotation marks",
            );
        }
        Ok(())
    }

    fn read_cells(&self, record: &Record, row: &mut Row) -> Vec<RowError> {
        let mut errors = Vec::new();
        for (index, column) in self.columns.iter().copied() {
            let text = one_line(record.cell(index));
            let outcome = match &*text {
                "" if column.name == "email" => Err("the email address is missing".to_owned()),
                "" => Ok(()),
                _ if text.contains(char::REPLACEMENT_CHARACTER) => {
                    Err(format!("{:?} has a damaged letter. Type it again", excerpt(&text)))
                }
                _ => (column.read)(row, &text, &self.index),
            };
            errors.extend(outcome.err().map(|what| RowError {
                column: Some((index + 1, column.name)),
                text: excerpt(&text),
                what,
            }));
        }
        errors
    }

    /// Splits `Fox, Joan` below `Name, Vorname`, and recognises a whole name below `Name` beside one half.
    fn arrange_name(&self, person: &mut Invitation) {
        let heading = |name| self.column_index(name).map_or("", |it| self.names.cell(it));
        let Invitation { first_name, last_name, display_name, .. } = person;
        if let Some((last, first)) = display_name.split_once(',')
            && let Some((_, second)) = heading("display_name").split_once(',')
            && Meaning::of(second).is_some_and(|it| it.column == "first_name")
        {
            *first_name = first.trim().to_owned();
            *last_name = last.trim().to_owned();
            display_name.clear();
        } else if display_name.is_empty() {
            if let Some(last) = last_name.strip_suffix(&format!(", {first_name}"))
                && is_bare_name(heading("last_name"))
            {
                last_name.truncate(last.len());
            } else if last_name.starts_with(&format!("{first_name} "))
                && is_bare_name(heading("last_name"))
            {
                *display_name = take(last_name);
            } else if first_name.ends_with(&format!(" {last_name}"))
                && is_bare_name(heading("first_name"))
            {
                *display_name = take(first_name);
            }
        }
    }

    /// Notes the address of a good row. Returns the earlier row that has it.
    fn remember(&mut self, person: &Invitation, line: u64, name: &str) -> Option<Duplicate> {
        let key = (person.organisation_id.clone(), EmailAddress::parse(&person.email).ok()?);
        let name = Some(fold(name)).filter(|it| !it.is_empty());
        let name = name.map(|it| self.people.hasher().hash_one(it));
        let (earlier_line, earlier_name) = self.people.entry(key).or_insert((line, name));
        let is_other_person = name.is_some() && earlier_name.is_some() && name != *earlier_name;
        (*earlier_line != line).then_some(Duplicate { line: *earlier_line, is_other_person })
    }
}

impl Iterator for Rows {
    type Item = Result<Row, InvalidRow>;

    fn next(&mut self) -> Option<Self::Item> {
        let email_index = self.column_index("email")?;
        let mut is_apart = false;
        loop {
            let record = self.records.next()?;
            let email = record.cell(email_index);
            is_apart |= record.follows_empty_row;
            // Reports repeat the names of the columns on each page.
            if record.cells != self.names.cells && !is_note(&record, email, is_apart) {
                return Some(self.read(&record, email));
            }
            self.summary.skip(&record);
            is_apart = true;
        }
    }
}
