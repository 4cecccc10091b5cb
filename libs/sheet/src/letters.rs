//! The cells that tell the encoding of a file. Each row has one vote, so that no cell outweighs the others.

use encoding_rs::WINDOWS_1252;

use crate::{Encoding, meaning::Meaning, qualifiers::is_free_text, table::Table};

/// The number of rows from which the encoding is guessed.
const SAMPLE_ROWS: usize = 1_000;

/// The bytes of the rows with other characters than ASCII, for each kind of column that has any.
///
/// The columns that Usher knows come first, and the others break a tie. Free text counts only if it is alone.
pub(crate) struct Letters(Vec<Vec<Vec<u8>>>);

#[derive(Clone, Copy, PartialEq, Eq)]
enum ColumnKind {
    Known,
    Other,
    FreeText,
}

impl Encoding {
    /// Detects the encoding of some rows, of which at least one is not in ASCII. `None` means UTF-8.
    pub fn of_rows<'a>(rows: impl Iterator<Item = &'a [u8]>) -> Option<Self> {
        let rows = rows.filter(|it| !it.is_ascii()).take(SAMPLE_ROWS);
        let letters = Letters(vec![rows.map(<[u8]>::to_vec).collect()]);
        (!letters.are_utf_8()).then(|| letters.encoding())
    }
}

impl Letters {
    /// Takes a table that was read as Windows-1252, which keeps all bytes.
    pub fn of(table: Table) -> Self {
        let kind_of = |name: &String| {
            let meaning = |it| Meaning::of(&Encoding::Windows1252.respell(name, it));
            match Encoding::ALL.into_iter().find_map(meaning) {
                // Its letters are emailed.
                Some(it) if it.column == "personal_message" => ColumnKind::Other,
                _ if is_free_text(name) => ColumnKind::FreeText,
                Some(_) => ColumnKind::Known,
                None => ColumnKind::Other,
            }
        };
        let names = table.names.cells.iter().take_while(|_| table.cancellation.check().is_ok());
        let kinds: Vec<_> = names.map(kind_of).collect();
        let bytes = |text: &str| (!text.is_ascii()).then(|| WINDOWS_1252.encode(text).0.to_vec());
        let rows = |kind: ColumnKind| -> Vec<Vec<u8>> {
            let rows = table.rows().filter_map(|row| {
                let cells = row.cells.iter().zip(&kinds).filter(|(_, it)| **it == kind);
                bytes(&cells.map(|(cell, _)| cell.as_str()).collect::<Vec<_>>().join(" "))
            });
            rows.take(if kinds.contains(&kind) { SAMPLE_ROWS } else { 0 }).collect()
        };
        let mut groups = vec![rows(ColumnKind::Known), rows(ColumnKind::Other)];
        groups[0].extend(bytes(&table.names.cells.join(" ")));
        groups[1].extend(table.titles.skipped.iter().filter_map(|it| bytes(&it.text)));
        groups.retain(|it| !it.is_empty());
        if groups.is_empty() {
            groups.push(rows(ColumnKind::FreeText));
        }
        Self(groups)
    }

    /// True if at least half of the rows are UTF-8.
    ///
    /// One row proves nothing: `ÓŁ` in Windows-1250 is valid UTF-8 by chance.
    pub fn are_utf_8(&self) -> bool {
        let rows = &self.0[0];
        let valid = rows.iter().filter(|it| str::from_utf8(it).is_ok()).count();
        valid > 0 && 2 * valid >= rows.len()
    }

    /// Returns the encoding in which the most rows look best.
    pub fn encoding(&self) -> Encoding {
        let votes = self.0.iter().map(|rows| rows.iter().map(|it| Encoding::likeliest(it)));
        let votes: Vec<Vec<_>> = votes.map(Iterator::collect).collect();
        let objections = |encoding: &Encoding| {
            let mut counts =
                votes.iter().map(|group| group.iter().filter(|it| !it.contains(encoding)).count());
            // An unknown column may be free text too, so one row breaks no tie.
            (counts.next(), counts.next().filter(|it| *it > 1))
        };
        Encoding::ALL.into_iter().min_by_key(objections).unwrap_or(Encoding::Windows1252)
    }
}
