//! `usher users export`.

use std::{
    io::{BufWriter, Write as _},
    mem,
    path::{Path, PathBuf},
};

use anyhow::{Context as _, ensure};
use clap::Args;
use tempfile::NamedTempFile;
use transfer::{MAX_MEMBERSHIPS, Person, Record};

use crate::{direct::Databases, plural::counted};

/// The options of `usher users export`.
#[derive(Args)]
pub struct ExportOptions {
    /// File to write. It must not exist.
    file: PathBuf,
    /// Include password hashes and TOTP secrets.
    #[arg(long)]
    credentials: bool,
    /// Name, external ID, key or ID of the only root, which may be archived. People who also belong elsewhere are
    /// exported without credentials.
    #[arg(long, value_name = "NAME_OR_ID")]
    organisation: Option<String>,
    #[command(flatten)]
    databases: Databases,
}

pub(super) async fn run(options: ExportOptions) -> anyhow::Result<()> {
    let ExportOptions { file, credentials, organisation: root, databases } = options;
    let name = || file.display().to_string();
    ensure!(file.symlink_metadata().is_err(), "{} exists", name());
    let infra = databases.open(None).await?;
    let mut accounts = identity::Exporter::open(&infra, credentials).await?;

    // Only its owner can read a temporary file. It gets its name once it is complete.
    let folder = file.parent().filter(|it| !it.as_os_str().is_empty()).unwrap_or(Path::new("."));
    let mut out = BufWriter::new(NamedTempFile::new_in(folder).with_context(name)?);
    let mut write = |record: Record| {
        serde_json::to_writer(&mut out, &record)?;
        anyhow::Ok(out.write_all(b"\n")?)
    };
    let mut rights = organisation::Exporter::open(&infra, credentials, root.as_deref()).await?;
    rights.catalogue(&mut write).await?;
    let mut count = 0;
    loop {
        let mut people = accounts.next_page().await?;
        if people.is_empty() {
            break;
        }
        for omission in rights.add_rights(&mut people).await? {
            println!("Left out with a membership that rests on groups: {omission}");
        }
        if root.is_some() {
            let usage = accounts.usage(&people).await?;
            rights.restrict_to_root(&mut people, &usage).await?;
        }
        count += people.len();
        let mut lines = people.into_iter().flat_map(|(_, person)| lines_of(person));
        lines.try_for_each(|line| write(Record::Person(Box::new(line))))?;
    }
    let written = out.into_inner().map_err(|error| error.into_error()).with_context(name)?;
    written.as_file().sync_all().with_context(name)?;
    written.persist_noclobber(&file).with_context(name)?;
    println!("Exported {} to {}.", counted(count, "person", "people"), name());
    if credentials && root.is_some() {
        let count = rights.withheld_people;
        println!("People without credentials, as their account is not this root's alone: {count}");
    }
    if let count @ 1.. = rights.archived_memberships {
        println!(
            "Memberships left out: {count}. Restore their archived sub-organisations to export them."
        );
    }
    Ok(())
}

/// Splits a person whose memberships do not fit into one line.
fn lines_of(mut person: Person) -> Vec<Person> {
    let memberships = mem::take(&mut person.memberships);
    let subject = person.subject.clone();
    let mut parts = memberships.chunks(MAX_MEMBERSHIPS).map(<[_]>::to_vec);
    person.memberships = parts.next().unwrap_or_default();
    let further =
        |memberships| Person { subject: subject.clone(), memberships, ..Person::default() };
    [person].into_iter().chain(parts.map(further)).collect()
}
