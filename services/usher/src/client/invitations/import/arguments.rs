//! The options of an import, and the steps before the first invitation.

use std::{
    io::{self, IsTerminal as _},
    path::PathBuf,
    sync::Arc,
};

use anyhow::Context as _;
use clap::Args;
use kernel::{Clock, Country, TimeZone};
use sheet::{Content, Directory, Encoding, Sheet};

use super::{Import, directory, is_included, preview};
use crate::client::{
    Options, lookup,
    output::{Out, Output},
    session::Session,
};

/// The file to import, and how it is read.
#[derive(Args, Debug)]
pub struct ImportArguments {
    /// CSV or .xlsx file with the people.
    file: PathBuf,
    /// Organisation into which the people are invited.
    #[arg(long, value_name = "NAME_OR_ID")]
    organisation: String,
    /// Application for rows that name none. The column `role` may then name its roles.
    #[arg(long, value_name = "NAME_OR_ID")]
    application: Option<String>,
    /// Role in that application, for rows that name none. Repeatable. Without one, such a row gives access only if the
    /// application is `open` or has `assign_on_invite`.
    #[arg(long, value_name = "KEY", requires = "application")]
    application_role: Vec<String>,
    /// Leave the organisation's default application out of rows that name no application.
    #[arg(long, conflicts_with = "application")]
    skip_default_application: bool,
    /// Show the outcome of each row without inviting anyone.
    #[arg(long)]
    dry_run: bool,
    /// Also write the outcome of each row to this CSV file.
    #[arg(long, value_name = "FILE")]
    results: Option<PathBuf>,
    /// Map a field to a column of your file by header or number, such as `email=Contact` or `email=#3`. `role=`
    /// ignores the roles. Repeatable.
    #[arg(long, value_name = "NAME=HEADER", value_parser = sheet::parse_column_choice)]
    column: Vec<(String, String)>,
    /// Encoding of a non-Unicode file, such as Windows-1254, GBK or MacRoman. Detected by default.
    #[arg(long, value_name = "NAME")]
    encoding: Option<Encoding>,
    /// Sheet of a workbook. By default, the first visible one with an email address.
    #[arg(long, value_name = "NAME")]
    sheet: Option<String>,
    /// Country of phone numbers without a country code, such as GB. By default, such numbers are left out.
    #[arg(long, value_name = "CODE", value_parser = Country::parse)]
    phone_country: Option<Country>,
    /// Also invite hidden rows, and people whom a column marks as disabled or former.
    #[arg(long)]
    include_hidden: bool,
    // Serves 0.6: scripts that follow its manual pass this option, which has no effect.
    #[arg(long, hide = true, conflicts_with = "include_hidden")]
    skip_hidden: bool,
    /// Time zone of the organisation, such as Europe/Berlin. Used only if you lack `organisations.read`.
    #[arg(long, value_name = "ZONE", value_parser = TimeZone::parse)]
    time_zone: Option<TimeZone>,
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
            worksheet: self.sheet.clone().unwrap_or_default(),
            phone_country: self.phone_country,
            skips_hidden: !self.include_hidden,
            now: Clock::System.now(),
            ..Sheet::new(Content::Bytes(bytes), self.organisation.clone())
        };
        // Check the file before signing in, so that its errors are reported first.
        let columns = preview::open(&sheet).with_context(name)?.used_columns().to_vec();
        let has_dates = columns.iter().any(|it| it.starts_with("membership_"));
        let mut session = Session::of(options)?;
        let outcome = async {
            let mut sheet = sheet;
            sheet.organisation = lookup::organisation(&mut session, &self.organisation).await?;
            let application = self.application.as_deref().unwrap_or_default();
            let application_id =
                lookup::application(&mut session, application, &sheet.organisation).await?;
            if has_dates || columns.contains(&"role") || sheet.reads_organisations() {
                let directory = directory::read(&mut session, &sheet, &application_id).await?;
                if directory.is_none() && has_dates && self.time_zone.is_none() {
                    eprintln!(
                        "warning: you may not read the organisation's time zone, so days are in UTC (use --time-zone)"
                    );
                }
                let time_zone = self.time_zone.unwrap_or_default();
                sheet.directory = Arc::new(
                    directory.unwrap_or_else(|| Directory { time_zone, ..Directory::default() }),
                );
            }
            self.prepare(sheet, application_id, options.output)?.run(&mut session, out).await
        };
        let outcome = outcome.await;
        session.sign_out().await;
        outcome
    }

    /// Reads all rows, prints who is granted which role, and asks for a confirmation if one is needed.
    fn prepare(
        self,
        sheet: Sheet,
        application_id: String,
        output: Output,
    ) -> anyhow::Result<Import> {
        let mut people = preview::open(&sheet)?;
        let rows = people.by_ref().filter(is_included).count() as u64;
        eprintln!("{}", preview::describe(&sheet, &people)?);
        let has_terminal = io::stdin().is_terminal() && io::stderr().is_terminal();
        let mut confirm_roles = self.confirm_roles;
        if !confirm_roles && has_terminal && people.summary().needs_confirmation() {
            confirm_roles = preview::confirm(io::stdin().lock(), io::stderr())?;
        }
        Ok(Import {
            sheet,
            application_id,
            application_roles: self.application_role,
            skip_default_application: self.skip_default_application,
            dry_run: self.dry_run,
            confirm_roles,
            results: self.results,
            rows,
            output,
        })
    }
}
