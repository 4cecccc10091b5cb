//! better-auth in one Node process.

use std::{
    env, fs,
    os::unix::fs::symlink,
    path::Path,
    time::{Duration, Instant},
};

use anyhow::{Context as _, Result};
use kernel::Clock;
use reqwest::Client;
use serde_json::{Value, json};
use stories::{OWNER, PASSWORD, Process, free_address};
use tempfile::TempDir;
use testkit::{
    SmtpSink,
    servers::{PostgresDatabase, Servers},
};

use super::{SECRET, SET_UP_TIMEOUT, load::Load, processes::wait_for};

pub(super) struct BetterAuth {
    pub process: Process,
    /// The time of a start that does not migrate.
    pub start_time: Duration,
    http: Client,
    origin: String,
    /// The session of the inviter.
    cookie: String,
    _folder: TempDir,
    _database: PostgresDatabase,
}

impl BetterAuth {
    pub async fn start(sink: &SmtpSink) -> Result<Self> {
        eprintln!("bench: starting better-auth");
        let folder = tempfile::tempdir()?;
        let modules = env::var("USHER_TEST_BETTER_AUTH").context("USHER_TEST_BETTER_AUTH")?;
        symlink(modules, folder.path().join("node_modules"))?;
        fs::write(folder.path().join("server.mjs"), include_str!("better_auth.mjs"))?;
        let database = Servers::of_this_run().empty_postgres().await;
        let database_url = database.url();
        let smtp_url = format!("smtp://{}", sink.address());
        let origin = format!("http://{}", free_address());
        let settings = [
            ("NODE_ENV", "production"),
            ("BETTER_AUTH_URL", origin.as_str()),
            ("BETTER_AUTH_SECRET", SECRET),
            ("DATABASE_URL", database_url.as_str()),
            ("SMTP_URL", smtp_url.as_str()),
        ];
        let start = |arguments: &[&str]| {
            Process::start_program(Path::new("node"), folder.path(), "node", arguments, &settings)
        };
        // Node closes idle connections after five seconds.
        let http =
            testkit::http::builder().pool_max_idle_per_host(0).timeout(SET_UP_TIMEOUT).build()?;
        let health = format!("{origin}/api/auth/ok");
        let mut first = start(&["server.mjs", "migrate"]);
        wait_for(&mut first, &http, &health).await?;
        first.kill();
        let begun = Instant::now();
        let mut process = start(&["server.mjs"]);
        wait_for(&mut process, &http, &health).await?;
        let start_time = begun.elapsed();

        let owner = json!({ "email": OWNER, "password": PASSWORD, "name": "Grace Hopper" });
        let request = http.post(format!("{origin}/api/auth/sign-up/email")).json(&owner);
        let answer = request.header("origin", &origin).send().await?.error_for_status()?;
        let cookie = answer.headers().get("set-cookie").context("a session")?.to_str()?;
        let cookie = cookie.split(';').next().unwrap_or_default().to_owned();
        Ok(Self { process, start_time, http, origin, cookie, _folder: folder, _database: database })
    }

    /// Returns invitations to a new organisation, because each call reads the organisation's pending invitations.
    pub async fn load(&self) -> Result<Load> {
        let post = |action: &str, body: Value| {
            let request = self.http.post(format!("{}/api/auth/organization/{action}", self.origin));
            request.header("origin", &self.origin).header("cookie", &self.cookie).json(&body)
        };
        let name = Clock::System.new_id().simple().to_string();
        let created = post("create", json!({ "name": name, "slug": name })).send().await?;
        let created: Value = created.error_for_status()?.json().await?;
        let email = format!("p########-{name}@example.com");
        let body = json!({ "email": email, "role": "member", "organizationId": created["id"] });
        Load::new([post("invite-member", body)], 200, "\"pending\"")
    }
}
