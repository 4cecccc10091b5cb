//! The options of an import, and the steps before the first invitation.

use std::{
    io::{self, IsTerminal as _},
    path::PathBuf,
    sync::Arc,
};

use anyhow::Context as _;
use clap::Args;
use sheet::{Content, Encoding, Sheet};

use super::{Import, directory, preview};
use crate::client::{
    Options,
    output::{Out, Output},
    session::Session,
};

/// The file to import, and how it is read.
#[derive(Args, Debug)]
pub struct ImportArguments {
    /// CSV or .xlsx file with the people.
    file: PathBuf,
    /// Organisation into which the people are invited.
    #[arg(long, value_name = "ID")]
    organisation: String,
    /// Show the outcome of each row without inviting anyone.
    #[arg(long)]
    dry_run: bool,
    /// Also write the outcome of each row to this CSV file.
    #[arg(long, value_name = "FILE")]
    results: Option<PathBuf>,
    /// Map a field to a column of your file by header or number, such as `email=Contact` or `email=#3`. `role=`
    /// ignores the roles. Repeatable.
    #[arg(long, value_name = "NAME=HEADER", value_parser = parse_column_name)]
    column: Vec<(String, String)>,
    /// Encoding of a non-Unicode file: Windows-1252, Windows-1250 or MacRoman. Detected by default.
    #[arg(long, value_name = "NAME")]
    encoding: Option<Encoding>,
    /// Skip the prompt for roles above the default that the file names by display name, such as `Administrator`.
    /// Without a terminal, such rows are refused unless you pass this option.
    #[arg(long)]
    confirm_roles: bool,
}

impl ImportArguments {
    pub(crate) async fn run(self, options: &Options, out: Out<'_>) -> anyhow::Result<()> {
        let name = || self.file.display().to_string();
        // The file is read once, so that it cannot change after the confirmation.
        let bytes = Content::File(self.file.clone()).read().with_context(name)?;
        let sheet = Sheet {
            columns: self.column.clone(),
            encoding: self.encoding,
            ..Sheet::new(Content::Bytes(bytes), self.organisation.clone())
        };
        // Check the file before signing in, so that its errors are reported first.
        let has_roles = preview::open(&sheet).with_context(name)?.used_columns().contains(&"role");
        let mut session = Session::of(options)?;
        let outcome = async {
            let mut sheet = sheet;
            if has_roles || sheet.reads_organisations() {
                sheet.directory = Arc::new(directory::read(&mut session, &sheet).await?);
            }
            self.prepare(sheet, options.output)?.run(&mut session, out).await
        };
        let outcome = outcome.await;
        session.sign_out().await;
        outcome
    }

    /// Reads all rows, prints who is granted which role, and asks for a confirmation if one is needed.
    fn prepare(self, sheet: Sheet, output: Output) -> anyhow::Result<Import> {
        let mut people = preview::open(&sheet)?;
        let rows = people.by_ref().count() as u64;
        eprintln!("{}", preview::describe(&sheet, &people)?);
        let has_terminal = io::stdin().is_terminal() && io::stderr().is_terminal();
        let mut confirm_roles = self.confirm_roles;
        if !confirm_roles && has_terminal && people.summary().needs_confirmation() {
            confirm_roles = preview::confirm(io::stdin().lock(), io::stderr())?;
        }
        Ok(Import {
            sheet,
            dry_run: self.dry_run,
            confirm_roles,
            results: self.results,
            rows,
            output,
        })
    }
}

/// Parses an option such as `email=Mail` into our name of a column and its name in the file.
fn parse_column_name(text: &str) -> Result<(String, String), String> {
    let names = text.split_once('=').filter(|(ours, _)| !ours.is_empty());
    let names = names.map(|(ours, theirs)| (ours.to_owned(), theirs.to_owned()));
    names.ok_or_else(|| "expected NAME=HEADER, such as email=Mail".to_owned())
}
