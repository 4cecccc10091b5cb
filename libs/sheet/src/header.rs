//! Column mapping: decides which column of a file is read as which of ours.

use crate::{
    SheetError,
    cells::{self, excerpt},
    columns::{COLUMNS, Column},
    meaning::{Meaning, is_bare_name, is_other_address, normalised},
    table::{EXAMPLES, Table},
};

/// The number of columns that an error names.
const NAMED_COLUMNS: usize = 50;

/// A column of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Heading {
    /// The number of the column, from 1.
    pub number: usize,
    /// The name in the file.
    pub text: String,
    /// Our name, if the column is read.
    pub column: Option<&'static str>,
    /// Up to three values.
    pub examples: Vec<String>,
}

/// The meaning of all columns of a file.
pub(crate) struct Header {
    /// None for an ignored column.
    pub columns: Vec<Option<&'static Column>>,
    /// Our columns that several of the file's could be, with the indexes of these.
    doubts: Vec<(&'static str, Vec<usize>)>,
}

impl Header {
    /// Reads the names. A choice counts most, then an exact name, then the words of a name.
    pub fn of(table: &Table, choices: &[(String, String)]) -> Result<Self, SheetError> {
        let names = &table.names.cells;
        let mut header = Self { columns: vec![None; names.len()], doubts: Vec::new() };
        let mut meanings = Vec::new();
        let mut normalised_names = Vec::new();
        for name in names {
            table.cancellation.check()?;
            meanings.push(Meaning::of(name));
            if !choices.is_empty() {
                normalised_names.push(normalised(name));
            }
        }
        for (ours, theirs) in choices {
            let column = Column::named(ours)
                .ok_or_else(|| SheetError::UnknownColumn { name: ours.clone() })?;
            if theirs.is_empty() {
                continue;
            }
            let mut indexes = find(&normalised_names, theirs)?;
            indexes.iter().for_each(|index| meanings[*index] = None);
            indexes.extend(header.index(ours));
            indexes.dedup();
            header.assign(column, indexes);
        }
        drop_lone_half(&mut meanings);
        let is_open = |name: &str| choices.iter().all(|(ours, _)| ours != name);
        let has = |name| {
            header.index(name).is_some() || meanings.iter().flatten().any(|it| it.column == name)
        };
        let bare_name = match (has("first_name"), has("last_name")) {
            (true, false) => "last_name",
            (false, true) => "first_name",
            _ => "display_name",
        };
        for (meaning, name) in meanings.iter_mut().zip(names) {
            table.cancellation.check()?;
            if let Some(meaning) = meaning.as_mut().filter(|_| is_bare_name(name)) {
                meaning.column = bare_name;
            }
        }
        for column in COLUMNS.iter().filter(|it| is_open(it.name)) {
            let indexes = |is_exact| -> Vec<usize> {
                let fits = |it: Meaning| it.column == column.name && it.is_exact == is_exact;
                (0..names.len()).filter(|index| meanings[*index].is_some_and(fits)).collect()
            };
            let mut exact = indexes(true);
            if column.name == "phone" {
                // Earlier releases ignored this column, so files with two of them must stay readable.
                exact.truncate(1);
            }
            let guesses = indexes(false);
            let is_needless = column.name == "display_name" && header.index("last_name").is_some();
            if !exact.is_empty() {
                header.assign(column, exact);
            } else if column.name == "email" {
                header.assign(column, possible_addresses(table, guesses));
            } else if guesses.len() == 1 && !is_needless {
                header.assign(column, guesses);
            }
        }
        table.cancellation.check()?;
        Ok(header)
    }

    /// Fails if a person must choose a column.
    pub fn check(&self, table: &Table) -> Result<(), SheetError> {
        match self.doubts.first() {
            Some(("email", indexes)) => {
                let candidates =
                    indexes.iter().take(NAMED_COLUMNS).map(|it| self.heading(table, *it));
                Err(SheetError::SeveralAddresses { candidates: candidates.collect() })
            }
            Some((name, indexes)) => Err(SheetError::ColumnRepeated {
                name,
                first: indexes[0] + 1,
                second: indexes[1] + 1,
            }),
            None if self.index("email").is_some() => Ok(()),
            None => {
                // Without names, the first values stand for the columns.
                let row = table.sample.first().filter(|_| table.names.texts().is_empty());
                let names = row.unwrap_or(&table.names).cells.iter().take(NAMED_COLUMNS);
                let names: Vec<_> = names.map(|it| format!("{:?}", excerpt(it))).collect();
                Err(SheetError::NoAddresses { found: names.join(", ") })
            }
        }
    }

    /// Returns the place of one of our columns in the file.
    pub fn index(&self, name: &str) -> Option<usize> {
        self.columns.iter().position(|it| it.is_some_and(|column| column.name == name))
    }

    pub fn headings(&self, table: &Table) -> Vec<Heading> {
        (0..self.columns.len()).map(|index| self.heading(table, index)).collect()
    }

    fn heading(&self, table: &Table, index: usize) -> Heading {
        Heading {
            number: index + 1,
            text: excerpt(table.names.cell(index)),
            column: self.columns[index].map(|it| it.name),
            examples: table.values(index).take(EXAMPLES).map(excerpt).collect(),
        }
    }

    fn assign(&mut self, column: &'static Column, indexes: Vec<usize>) {
        match *indexes {
            [] => {}
            [index] => self.columns[index] = Some(column),
            _ => self.doubts.push((column.name, indexes)),
        }
    }
}

/// Returns the indexes of the columns with a name, or with a number such as `#3`. `names` are normalised.
fn find(names: &[String], choice: &str) -> Result<Vec<usize>, SheetError> {
    let number = choice.strip_prefix('#').and_then(|it| it.parse::<usize>().ok());
    let name = normalised(choice);
    let fits = |index: &usize| number.map_or_else(|| names[*index] == name, |it| it == index + 1);
    let indexes: Vec<_> = (0..names.len()).filter(fits).collect();
    if indexes.is_empty() { Err(SheetError::HeaderMissing(choice.to_owned())) } else { Ok(indexes) }
}

/// Drops columns such as `Email verified`, whose values are no addresses, and a lone `Manager Email`.
///
/// A guess does not decide if another column has addresses, too.
fn possible_addresses(table: &Table, mut indexes: Vec<usize>) -> Vec<usize> {
    indexes.retain(|it| {
        table.values(*it).next().is_none() || table.values(*it).any(|text| text.contains('@'))
    });
    match *indexes {
        [index] if is_other_address(table.names.cell(index)) => Vec::new(),
        [index] => {
            let has_addresses = |it| table.values(it).any(cells::is_address);
            let columns =
                (0..table.names.cells.len()).take_while(|_| table.cancellation.check().is_ok());
            columns.filter(|it| *it == index || has_addresses(*it)).collect()
        }
        _ => indexes,
    }
}

/// Ignores a guessed last name beside an exact whole name: `Teacher Last Name` does not complete `Name`.
fn drop_lone_half(meanings: &mut [Option<Meaning>]) {
    let has_whole = meanings.iter().flatten().any(|it| it.column == "display_name" && it.is_exact);
    let is_half = |it: Meaning| ["first_name", "last_name"].contains(&it.column);
    let mut halves = meanings.iter_mut().filter(|it| it.is_some_and(is_half));
    if let (Some(half), None) = (halves.next(), halves.next()) {
        half.take_if(|it| has_whole && !it.is_exact && it.column == "last_name");
    }
}
