//! Measures `usher users import`. The limit is PostgreSQL copying the same rows, without a client.

use std::{
    fs::{self, File},
    io::{BufWriter, Write as _},
    path::Path,
    time::{Duration, Instant},
};

use anyhow::{Context as _, Result, ensure};
use db::{Database, DatabaseUrl};
use sea_orm::ConnectionTrait as _;
use serde_json::json;
use stories::{Platform, Process};
use testkit::servers::Servers;

const ORGANISATIONS: u32 = 100;

/// The tables that keep an imported person. Queues are left out, because they are empty again afterwards.
const TABLES: [&str; 11] = [
    "identity.users",
    "identity.user_words",
    "identity.factors",
    "identity.imported_people",
    "organisation.people",
    "organisation.person_words",
    "organisation.memberships",
    "organisation.membership_roles",
    "organisation.application_access",
    "organisation.imported_memberships",
    "organisation.audit_records",
];

pub async fn measure(people: u32) -> Result<()> {
    let mut platform = Platform::on(&Servers::of_this_run(), &[]).await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("Acme", None).await;
    let wiki = json!({ "display_name": "Wiki", "resource_key": "wiki" });
    owner.post(&format!("/api/organisations/{root}/applications"), &wiki).await.expect(201);
    let folder = platform.folder();
    write_file(&folder.join("people.jsonl"), &root, people)?;

    let identity = platform.process("identity");
    let names =
        ["DATABASE_URL", "BUS_URL", "CACHE_URL", "PUBLIC_URL", "SECRET_KEY", "SERVICE_SECRETS"];
    let names = names.map(|name| format!("USHER_{name}"));
    let values = names.clone().map(|name| identity.variable(&name).unwrap_or_default());
    let settings = Vec::from_iter(names.iter().zip(&values).map(|(name, it)| (&**name, &**it)));

    println!("| {people} people | seconds | peak memory in MiB |\n|---|--:|--:|");
    let import = ["users", "import", "people.jsonl", "--source", "old"];
    let dry_run = [&import[..], &["--dry-run"]].concat();
    let export = ["users", "export", "export.jsonl", "--credentials"];
    let runs: [(&str, &[&str]); 4] =
        [("dry run", &dry_run), ("import", &import), ("second run", &import), ("export", &export)];
    for (what, arguments) in runs {
        let (seconds, memory) = run(Process::start(&folder, "users", arguments, &settings)).await?;
        println!("| {what} | {seconds:.0} | {} |", memory / 1024);
    }
    println!(
        "| PostgreSQL copies the same rows | {:.0} | |",
        copy(&platform.database_url()).await?
    );
    Ok(())
}

/// Writes people who each have a hash, a membership and an application. Every tenth has an authenticator app.
fn write_file(path: &Path, root: &str, people: u32) -> Result<()> {
    let mut file = BufWriter::new(File::create(path)?);
    for number in 0..ORGANISATIONS {
        let key = format!("office{number}");
        let line =
            json!({ "type": "organisation", "key": key, "display_name": key, "parent": root });
        writeln!(file, "{line}")?;
    }
    for number in 0..people {
        let totp =
            (number % 10 == 0).then(|| json!({ "secret": "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ" }));
        let office = format!("office{}", number % ORGANISATIONS);
        let line = json!({
            "type": "person",
            "subject": kernel::random_id(),
            "email": format!("person{number}@example.com"),
            "email_verified": true,
            "display_name": format!("First{} Last{number}", number % 1_000),
            "password_hash": "$2b$04$abcdefghijklmnopqrstuufC0POJtgq96AFPlvsCnadvaEvGrqEn2",
            "totp": Vec::from_iter(totp),
            "memberships": [{ "organisation": office, "applications": { "wiki": [] } }],
        });
        writeln!(file, "{line}")?;
    }
    Ok(file.flush()?)
}

/// Returns the seconds that a command takes, and its peak memory in KiB.
async fn run(mut process: Process) -> Result<(f64, u64)> {
    let start = Instant::now();
    let mut memory = 0;
    let mut ticks = tokio::time::interval(Duration::from_millis(100));
    loop {
        if let Some(status) = process.ended() {
            ensure!(status.success(), "{}{}", process.stdout(), process.stderr());
            return Ok((start.elapsed().as_secs_f64(), memory));
        }
        let status =
            fs::read_to_string(format!("/proc/{}/status", process.id())).unwrap_or_default();
        let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:")?.strip_suffix("kB"));
        memory = peak.and_then(|it| it.trim().parse().ok()).unwrap_or(memory);
        ticks.tick().await;
    }
}

/// Returns the seconds in which PostgreSQL copies the imported rows into tables with the same indexes.
async fn copy(url: &str) -> Result<f64> {
    let database = Database::connect_to_migrate(&DatabaseUrl::parse(url)?, "plain").await?;
    let connection = database.write();
    connection.execute_unprepared("CREATE SCHEMA plain; SET statement_timeout = 0").await?;
    let start = Instant::now();
    for original in TABLES {
        let (_, table) = original.split_once('.').context("a schema")?;
        let copy = format!(
            "CREATE TABLE {table} (LIKE {original} INCLUDING ALL); INSERT INTO {table} SELECT * FROM {original}"
        );
        connection.execute_unprepared(&copy).await?;
    }
    Ok(start.elapsed().as_secs_f64())
}
