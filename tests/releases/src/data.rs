//! The data set of a release: small databases, as people and the program of the release have left them.
//!
//! SQLite and PostgreSQL have a folder each, with these files:
//!
//! - `identity.sql`, `organisation.sql` and `notification.sql`: the tables of each service, with their rows.
//! - `secret.key`: the key of the data.
//! - `notes.json`: the [`Notes`] of the people.

pub mod college;
mod company;
mod conflicts;
pub mod customer;
mod factors;
mod notes;
mod people;
mod postgres;
mod school;
mod sqlite;
pub mod trust;

use std::{
    fs,
    path::{Path, PathBuf},
};

use anyhow::{Context as _, ensure};
use serde_json::Value;
use stories::{Platform, Process};
use testkit::servers::Servers;

pub use company::{
    IMPORTED_PASSWORD, MIA, MIA_SUBJECT, NOAH, follow_feed, import, send_webhooks_to,
};
pub use factors::{JUDY, answer_with_passkey};
pub use notes::{College, Company, Customer, Factors, Notes, OpenId, School, Trust};
pub use people::{invite_and_revoke, invite_grace};
pub use school::{KEN, LENA, LOGO, sign_in_at_directory};

/// The services that have tables.
pub const SERVICES: [&str; 3] = ["identity", "organisation", "notification"];

/// The name of a service account.
pub const PORTAL: &str = "portal";

/// Lets people use the program of a release, and writes the data that they leave into a folder.
///
/// It needs the PostgreSQL server of a test run, and `faketime`.
pub async fn write(program: &Path, folder: &Path) -> anyhow::Result<()> {
    let program = program.canonicalize().with_context(|| program.display().to_string())?;

    let (platform, notes) = people::use_program(&program, &[]).await?;
    let data = platform.folder().join("data");
    let files = Files::create(folder.join("sqlite"), &data, &notes)?;
    for service in SERVICES {
        files.write_tables(service, &sqlite::dump(&data, service).await?)?;
    }

    let database = Servers::of_this_run().empty_postgres().await;
    let url = database.url();
    let settings = [("USHER_DATABASE_URL", url.as_str())];
    let (platform, notes) = people::use_program(&program, &settings).await?;
    let files = Files::create(folder.join("postgres"), &platform.folder().join("data"), &notes)?;
    for service in SERVICES {
        files.write_tables(service, &postgres::dump(&url, service)?)?;
    }
    Ok(())
}

/// The folder of the data from one engine.
struct Files(PathBuf);

impl Files {
    /// Creates the folder, with everything but the tables.
    fn create(folder: PathBuf, data: &Path, notes: &Notes) -> anyhow::Result<Self> {
        fs::create_dir_all(&folder)?;
        fs::copy(data.join("secret.key"), folder.join("secret.key"))?;
        fs::write(folder.join("notes.json"), serde_json::to_string_pretty(notes)? + "\n")?;
        Ok(Self(folder))
    }

    fn write_tables(&self, service: &str, sql: &str) -> anyhow::Result<()> {
        Ok(fs::write(self.0.join(format!("{service}.sql")), sql)?)
    }
}

fn text(value: &Value) -> String {
    value.as_str().expect("a text").to_owned()
}

/// Runs a command that asks the services of a platform, and returns the JSON that it prints.
///
/// `credentials` are an environment variable with its value, such as `USHER_TOKEN`.
pub async fn run_command(
    program: &Path,
    platform: &Platform,
    credentials: (&str, &str),
    command: &str,
) -> anyhow::Result<Value> {
    let [identity, organisation] = platform.identity_and_organisation_urls();
    let environment = [
        credentials,
        ("USHER_IDENTITY_URL", &identity),
        ("USHER_ORGANISATION_URL", &organisation),
        ("USHER_NOTIFICATION_URL", platform.notification_url()),
    ];
    let arguments: Vec<_> = command.split(' ').chain(["--output", "json"]).collect();
    let folder = platform.folder();
    let mut process = Process::start_program(program, &folder, "command", &arguments, &environment);
    ensure!(process.exit().await.success(), "usher {command}: {}", process.stderr());
    serde_json::from_str(&process.stdout()).with_context(|| format!("usher {command}"))
}
