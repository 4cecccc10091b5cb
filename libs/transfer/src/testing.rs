//! Files for the tests of the readers.

use std::{fs, ops::ControlFlow};

use tempfile::TempDir;

use crate::{Format, Input, Person, Record, Row};

pub struct Folder(TempDir);

impl Folder {
    pub fn new() -> Self {
        Self(TempDir::new().unwrap())
    }

    pub fn write(&self, name: &str, bytes: impl AsRef<[u8]>) {
        fs::write(self.0.path().join(name), bytes).unwrap();
    }

    /// Names the files `hashes` and `mapping.toml` too, if they exist.
    pub fn input(&self, format: Format, name: &str) -> Input {
        let existing = |name: &str| Some(self.0.path().join(name)).filter(|path| path.exists());
        Input {
            format,
            path: self.0.path().join(name),
            hashes: existing("hashes"),
            mapping: existing("mapping.toml"),
            realm: None,
            source: "old".to_owned(),
            columns: Vec::new(),
            encoding: None,
            now: "2026-01-01T00:00:00Z".parse().unwrap(),
        }
    }

    pub fn read(&self, format: Format, name: &str) -> Result<Vec<Row>, String> {
        read_all(&self.input(format, name))
    }
}

pub fn read_all(input: &Input) -> Result<Vec<Row>, String> {
    let mut rows = Vec::new();
    let result = crate::read(input, |row| {
        rows.push(row);
        ControlFlow::Continue(())
    });
    result.map(|_| rows).map_err(|error| error.to_string())
}

pub fn warnings(input: &Input) -> String {
    crate::read(input, |_| ControlFlow::Continue(())).unwrap().join("\n")
}

/// Reads a file with the name `users`.
pub fn read_file(format: Format, bytes: impl AsRef<[u8]>) -> Result<Vec<Row>, String> {
    let folder = Folder::new();
    folder.write("users", bytes);
    folder.read(format, "users")
}

#[track_caller]
pub fn person(row: &Row) -> &Person {
    match &row.record {
        Ok(Record::Person(person)) => person,
        other => panic!("{}: {other:?}", row.place),
    }
}

/// Returns the place of each row, with its subject, its key or its error.
pub fn outcomes(rows: &[Row]) -> Vec<String> {
    let outcome = |row: &Row| match &row.record {
        Ok(Record::Person(person)) => person.subject.clone(),
        Ok(Record::Organisation(organisation)) => organisation.key.clone(),
        Ok(Record::Role(role)) => role.key.clone(),
        Err(reason) => reason.clone(),
    };
    rows.iter().map(|row| format!("{} {}", row.place, outcome(row))).collect()
}

/// Writes memberships as `ORGANISATION[ROLES] APPLICATION[ROLES]; …`.
pub fn grants(row: &Row) -> String {
    let memberships = person(row).memberships.iter().map(|it| {
        let parts = [(&it.organisation, &it.roles)].into_iter().chain(&it.applications);
        parts
            .map(|(name, roles)| format!("{name}[{}]", roles.join(",")))
            .collect::<Vec<_>>()
            .join(" ")
    });
    memberships.collect::<Vec<_>>().join("; ")
}
