//! `usher users import`.

use std::{collections::HashSet, mem, ops::ControlFlow, path::PathBuf};

use anyhow::{anyhow, bail, ensure};
use clap::{Args, ValueEnum};
use kernel::{EmailAddress, parse_key};
use service::Infra;
use tokio::sync::mpsc;
use transfer::{Entry, Input, Outcome, Record, Row};

use super::{password_trial::PasswordTrial, report::Report};
use crate::direct::Databases;

/// Internal: people, or memberships, that `usher users import` stores in one transaction.
const MAX_BATCH: usize = 500;

/// The options of `usher users import`.
#[derive(Args)]
pub struct ImportOptions {
    /// File to import. For Keycloak, it can also be the folder of `kc.sh export`.
    file: PathBuf,
    /// A name for the system that the people come from, such as `keycloak`. Use the same name in every run, and
    /// another one for each system.
    #[arg(long, value_name = "NAME", value_parser = parse_key)]
    source: String,
    /// Format of the file. Without it, a file that ends in `.jsonl` is in Usher's format.
    #[arg(long)]
    format: Option<Format>,
    /// TOML file that maps the source's roles and groups to those of Usher.
    #[arg(long, value_name = "FILE")]
    mapping: Option<PathBuf>,
    /// Auth0's file of password hashes.
    #[arg(long, value_name = "FILE")]
    hashes: Option<PathBuf>,
    /// Keycloak realm, if the export has several.
    #[arg(long, value_name = "NAME")]
    realm: Option<String>,
    /// Map a field to a CSV column by header or number, such as `subject=uuid` or `email=#3`. `roles=` ignores the
    /// roles, and `ignore=HEADER` a column. Repeatable.
    #[arg(long, value_name = "NAME=HEADER", value_parser = sheet::parse_column_choice)]
    column: Vec<(String, String)>,
    /// Encoding of a non-Unicode CSV file, such as Windows-1254, GBK or MacRoman. Detected by default.
    #[arg(long, value_name = "NAME")]
    encoding: Option<sheet::Encoding>,
    /// Read bcrypt hashes as Meteor's, which are made from the password's SHA-256.
    #[arg(long)]
    meteor: bool,
    /// Read hashes of the form `SALT:KEY` as better-auth's scrypt.
    #[arg(long)]
    better_auth: bool,
    /// In a dry run, ask for this person's password, and verify it against the file's hash.
    #[arg(long, value_name = "ADDRESS", requires = "dry_run", value_parser = EmailAddress::parse)]
    try_password: Option<EmailAddress>,
    /// Print every refusal and warning, instead of counting equal ones.
    #[arg(long)]
    all_messages: bool,
    /// Print what would be refused or lost, without changing anything.
    #[arg(long)]
    dry_run: bool,
    /// Import people even if one of their second factors cannot come along.
    #[arg(long)]
    allow_lost_factors: bool,
    #[command(flatten)]
    databases: Databases,
}

#[derive(Clone, Copy, ValueEnum)]
enum Format {
    /// JSON Lines, as `usher users export` writes them.
    Usher,
    /// The output of `kc.sh export`.
    Keycloak,
    /// Auth0's export of users, as JSON Lines or an array.
    Auth0,
    /// A table with a column of password hashes.
    Csv,
}

pub(super) async fn run(options: ImportOptions) -> anyhow::Result<()> {
    let is_jsonl = options.file.extension().is_some_and(|it| it.eq_ignore_ascii_case("jsonl"));
    let format = match options.format.or(is_jsonl.then_some(Format::Usher)) {
        Some(Format::Usher) => transfer::Format::Usher,
        Some(Format::Keycloak) => transfer::Format::Keycloak,
        Some(Format::Auth0) => transfer::Format::Auth0,
        Some(Format::Csv) => transfer::Format::Csv,
        None => bail!("name the file's format with --format: usher, keycloak, auth0 or csv"),
    };
    let infra = options.databases.open(None).await?;
    let mut import = Import::open(&infra, &options).await?;
    let ImportOptions { file, mapping, hashes, realm, source, column, encoding, dry_run, .. } =
        options;
    let now = infra.clock.now();
    let input = Input {
        format,
        path: file,
        hashes,
        mapping,
        realm,
        source,
        columns: column,
        encoding,
        now,
    };
    let (sender, rows) = mpsc::channel(MAX_BATCH);
    let reader = tokio::task::spawn_blocking(move || {
        transfer::read(&input, |row| match sender.blocking_send(row) {
            Ok(()) => ControlFlow::Continue(()),
            Err(_) => ControlFlow::Break(()),
        })
    });

    // Even a closed output is a failure here, because the rest of the file is not imported.
    let stopped = |error| anyhow!("the import has stopped, and you can run it again: {error:#}");
    import.add_all(rows).await.map_err(stopped)?;
    let Import { rights, report, trial, .. } = import;
    rights.finish().await.map_err(stopped)?;
    let read = reader.await?;
    for warning in read.iter().flatten() {
        eprintln!("warning: {warning}");
    }
    if read.is_ok() || report.rows() > 0 {
        report.print_summary(dry_run)?;
    }
    read?;
    if let Some(trial) = trial {
        tokio::task::spawn_blocking(|| trial.verify()).await??;
    }
    ensure!(report.refused == 0, "some rows are refused");
    Ok(())
}

/// One run, with the people who wait for their transaction.
struct Import {
    accounts: identity::Importer,
    rights: organisation::Importer,
    report: Report,
    trial: Option<PasswordTrial>,
    has_meteor_hashes: bool,
    has_better_auth_hashes: bool,
    entries: Vec<Entry>,
    places: Vec<String>,
    subjects: HashSet<String>,
    memberships: usize,
    /// The subjects whose last line with an address was refused.
    refused: HashSet<String>,
}

impl Import {
    async fn open(infra: &Infra, options: &ImportOptions) -> anyhow::Result<Self> {
        let ImportOptions { source, dry_run, allow_lost_factors, .. } = options;
        Ok(Self {
            accounts: identity::Importer::open(infra, source, *dry_run, *allow_lost_factors)
                .await?,
            rights: organisation::Importer::open(infra, source, *dry_run).await?,
            report: Report::new(options.all_messages),
            trial: options.try_password.clone().map(PasswordTrial::ask).transpose()?,
            has_meteor_hashes: options.meteor,
            has_better_auth_hashes: options.better_auth,
            entries: Vec::new(),
            places: Vec::new(),
            subjects: HashSet::new(),
            memberships: 0,
            refused: HashSet::new(),
        })
    }

    async fn add_all(&mut self, mut rows: mpsc::Receiver<Row>) -> anyhow::Result<()> {
        while let Some(Row { place, record, mut losses }) = rows.recv().await {
            let (name, outcome) = match record {
                Ok(Record::Person(mut person)) => {
                    if self.has_meteor_hashes {
                        person.password_hash.0 = identity::as_meteor(&person.password_hash.0);
                    }
                    if self.has_better_auth_hashes
                        && let Some(hash) = identity::from_better_auth(&person.password_hash.0)
                    {
                        person.password_hash.0 = hash;
                    }
                    self.add(place, Entry { person: *person, losses, ..Entry::default() }).await?;
                    continue;
                }
                Err(reason) => {
                    // It waits with the people before it, so that the report keeps the order of the file.
                    self.add(
                        place,
                        Entry { outcome: Outcome::Refused(reason), ..Entry::default() },
                    )
                    .await?;
                    continue;
                }
                Ok(Record::Organisation(line)) => {
                    self.flush().await?;
                    let outcome = self.rights.organisation(&line, &mut losses).await?;
                    (line.display_name, outcome)
                }
                Ok(Record::Role(line)) => {
                    self.flush().await?;
                    let outcome = self.rights.role(&line, &mut losses).await?;
                    (line.key, outcome)
                }
            };
            self.report.add(&place, &name, &outcome, &losses)?;
        }
        self.flush().await
    }

    async fn add(&mut self, place: String, mut entry: Entry) -> anyhow::Result<()> {
        let subject = &entry.person.subject;
        let is_full = self.entries.len().max(self.memberships) >= MAX_BATCH;
        if is_full || !subject.is_empty() && self.subjects.contains(subject) {
            self.flush().await?;
        }
        // The refused line may have described another person than the account's owner.
        if entry.person.email.is_empty() && self.refused.contains(subject) {
            entry.outcome =
                Outcome::Refused("an earlier line of this person was refused".to_owned());
        }
        self.subjects.insert(subject.clone());
        self.memberships += entry.person.memberships.len();
        self.entries.push(entry);
        self.places.push(place);
        Ok(())
    }

    /// Imports the people who wait. If it stops between the two services, the next run adds the rights and records.
    async fn flush(&mut self) -> anyhow::Result<()> {
        if self.entries.is_empty() {
            return Ok(());
        }
        let mut entries = mem::take(&mut self.entries);
        self.subjects.clear();
        self.memberships = 0;
        self.rights.check(&mut entries).await?;
        self.accounts.import(&mut entries).await?;
        fault::point("between-import-commits");
        self.rights.grant(&mut entries).await?;
        for (place, entry) in self.places.drain(..).zip(entries) {
            self.report.add(&place, &entry.person.email, &entry.outcome, &entry.losses)?;
            if entry.person.email.is_empty() {
                continue;
            }
            if entry.is_accepted() {
                self.report.count_arrival(&entry);
                if let Some(trial) = &mut self.trial {
                    trial.observe(&entry.person);
                }
                self.refused.remove(&entry.person.subject);
            } else {
                self.refused.insert(entry.person.subject);
            }
        }
        Ok(())
    }
}
