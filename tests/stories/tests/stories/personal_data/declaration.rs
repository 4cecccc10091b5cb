//! Reads the files `columns.txt`, in which the services classify their columns.

use std::fs;

use testkit::columns::SERVICES;

/// Columns of one table that are classified alike.
pub struct Entry {
    /// `None` for a table that every service has.
    pub service: Option<&'static str>,
    pub table: String,
    pub columns: Vec<String>,
    /// `None` if the columns are not personal.
    pub handling: Option<Handling>,
}

/// The treatment of personal columns, in the words of the reference page.
pub struct Handling {
    pub whose: String,
    pub kept: String,
    pub download: String,
    pub erasure: String,
}

/// Returns the entries of all files.
pub fn entries() -> Vec<Entry> {
    let mut entries = Vec::new();
    for service in SERVICES.map(Some).into_iter().chain([None]) {
        let package = service.map_or("libs/db".to_owned(), |it| format!("services/{it}"));
        let path =
            format!("{}/../../{package}/src/migration/columns.txt", env!("CARGO_MANIFEST_DIR"));
        let text = fs::read_to_string(&path).expect(&path);
        let lines = text.lines().filter(|it| !it.is_empty() && !it.starts_with('#'));
        entries.extend(lines.map(|line| Entry::parse(service, line)));
    }
    entries
}

impl Entry {
    fn parse(service: Option<&'static str>, line: &str) -> Self {
        let cells = Vec::from_iter(line.split(" | "));
        let handling = match cells[..] {
            [_, _] => None,
            [_, _, whose, kept, download, erasure] => {
                assert!(download == "Yes" || download.starts_with("No: "), "{line}");
                assert!(erasure == "Cleared" || erasure.starts_with("Stays: "), "{line}");
                let [whose, kept, download, erasure] =
                    [whose, kept, download, erasure].map(String::from);
                Some(Handling { whose, kept, download, erasure })
            }
            _ => panic!("expected two or six cells: {line}"),
        };
        let columns = cells[1].split(' ').map(String::from).collect();
        Self { service, table: cells[0].to_owned(), columns, handling }
    }

    /// Returns `service.table.column` for each service that has the table.
    pub fn names_of(&self, column: &str) -> Vec<String> {
        let services = SERVICES.into_iter().filter(|it| self.service.is_none_or(|own| own == *it));
        services.map(|service| format!("{service}.{}.{column}", self.table)).collect()
    }

    /// Returns the [names](Self::names_of) of all its columns.
    pub fn names(&self) -> Vec<String> {
        self.columns.iter().flat_map(|it| self.names_of(it)).collect()
    }
}

/// Returns the names of the personal columns whose handling meets a condition.
pub fn personal(condition: impl Fn(&Handling) -> bool) -> Vec<String> {
    let entries = entries().into_iter().filter(|it| it.handling.as_ref().is_some_and(&condition));
    entries.flat_map(|it| it.names()).collect()
}
