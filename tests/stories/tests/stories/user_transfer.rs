//! `usher users import` and `export`, as an operator uses them beside a running platform.

mod export;
mod first_run;
mod passwords;
mod second_run;

use std::{fs, path::PathBuf};

use kernel::{Clock, ManualClock};
use serde_json::{Value, json};
use service::RawSettings;
use stories::{Client, Platform, Process};

use crate::openid::scene::text;

const JOINS: &str = "the person joins the account in use of";
/// Django 5.2 has made this hash of `PASSWORD`.
const HASH: &str =
    "pbkdf2_sha256$1000$saltsaltsaltsaltsalt22$1lzbdliaGmBShRZ9+6mrpIIV5DBN+osJdaeJUUESH3E=";
const PASSWORD: &str = "Grüße 1";
/// Another hash, of `OTHER_PASSWORD`.
const OTHER_HASH: &str =
    "pbkdf2_sha256$1000$pepperpepperpepper$RZvDeFD23MQ4yWqyaxKj4axObfKO3ii3CrvwJxxET3U=";
const OTHER_PASSWORD: &str = "another one";
const TOTP: &str = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
const ADA: &str = "7c1f0c2e-5a3b-4c7d-9e11-0a2b3c4d5e6f";
const WIKI: &str = "5b0c6f0e-8d0a-4d0f-9a53-0e7c1c1f6a01";

/// A platform with the root `acme` and its application `wiki`, as `usher apply` leaves them.
struct Site {
    platform: Platform,
    owner: Client,
    acme: String,
    wiki_secret: String,
    database_url: String,
}

impl Site {
    async fn on_sqlite() -> Self {
        Self::on(Platform::embedded(RawSettings::default(), clock()).await, String::new()).await
    }

    async fn on_postgres() -> Self {
        let platform = Platform::embedded_on_postgres(RawSettings::default(), clock()).await;
        let url = platform.database_url();
        Self::on(platform, url).await
    }

    async fn on(platform: Platform, database_url: String) -> Self {
        let owner = platform.owner().await;
        let acme = json!({ "display_name": "Acme", "resource_key": "acme" });
        let acme = text(&owner.post("/api/organisations", &acme).await.expect(201)["id"]);
        let wiki = json!({
            "display_name": "Wiki",
            "resource_key": "wiki",
            "client_id": WIKI,
            "redirect_urls": [crate::openid::scene::CALLBACK],
            "subject_source": "old",
        });
        let wiki = owner.post(&format!("/api/organisations/{acme}/applications"), &wiki).await;
        let wiki_secret = text(&wiki.expect(201)["client_secret"]);
        Self { platform, owner, acme, wiki_secret, database_url }
    }

    fn start(&self, arguments: &[&str], variables: &[(&str, &str)]) -> Process {
        let arguments = [&["users"], arguments, &["--data-dir", "."]].concat();
        let database = [("USHER_DATABASE_URL", self.database_url.as_str())];
        let database = if self.database_url.is_empty() { &[][..] } else { &database };
        Process::start(
            &self.platform.folder(),
            "users",
            &arguments,
            &[database, variables].concat(),
        )
    }

    fn path(&self, name: &str) -> PathBuf {
        self.platform.folder().join(name)
    }

    fn write(&self, lines: &[Value]) {
        let text = String::from_iter(lines.iter().map(|line| format!("{line}\n")));
        fs::write(self.path("in.jsonl"), text).unwrap();
    }

    /// Imports the file from the source `old`. Returns the output, which must agree with the exit code.
    async fn run(&self, options: &[&str]) -> String {
        let source = if options.contains(&"--source") { &[][..] } else { &["--source", "old"] };
        let mut process = self.start(&[&["import", "in.jsonl"], source, options].concat(), &[]);
        let status = process.exit().await;
        let output = process.stdout();
        let errors = process.stderr();
        assert!(output.contains(" created, "), "{output}{errors}");
        assert_eq!(status.success(), output.contains(" 0 refused"), "{output}{errors}");
        assert!(!output.contains("saltsalt") && !output.contains(TOTP), "{output}");
        output
    }

    /// Imports lines. A dry run comes first, which must change nothing and foresee all.
    async fn import(&self, lines: &[Value], options: &[&str]) -> String {
        self.write(lines);
        let foreseen = self.run(&[options, &["--dry-run"]].concat()).await;
        let output = self.run(options).await;
        // Only the dry run names the accounts in use that a line would join.
        let lines = foreseen.split_inclusive('\n');
        let foreseen = String::from_iter(lines.filter(|line| !line.contains(JOINS)));
        assert_eq!(foreseen.replace(" This was a dry run: nothing was changed.", ""), output);
        output
    }

    async fn export(&self, options: &[&str]) -> Vec<Value> {
        let _ = fs::remove_file(self.path("out.jsonl"));
        let mut process = self.start(&[&["export", "out.jsonl"], options].concat(), &[]);
        assert!(process.exit().await.success(), "{}", process.stderr());
        let text = fs::read_to_string(self.path("out.jsonl")).unwrap();
        text.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
    }

    /// Returns the user with this email address from the REST API, or JSON null.
    async fn user(&self, email: &str) -> Value {
        self.owner.get(&format!("/api/users?query={email}")).await.expect(200)["users"][0].clone()
    }

    /// Returns the keys of a member's roles at Acme. Null if the person is no member.
    async fn roles(&self, user: &str) -> Value {
        let mut member = self.owner.get(&self.member_path(user)).await;
        member.body.get_mut("roles").map(Value::take).unwrap_or_default()
    }

    fn member_path(&self, user: &str) -> String {
        format!("/api/organisations/{}/members/{user}", self.acme)
    }

    async fn sign_in(&self, email: &str, password: &str) -> stories::Answer {
        self.platform.anonymous().try_sign_in(email, password).await
    }
}

/// The command has the system's clock.
fn clock() -> Option<ManualClock> {
    Some(ManualClock::running_from(Clock::System.now()))
}

/// Returns the line of a person with a verified address at example.com, a password, and further fields.
fn person(subject: &str, name: &str, further: Value) -> Value {
    let mut line = json!({
        "type": "person",
        "subject": subject,
        "email": format!("{name}@example.com"),
        "email_verified": true,
        "display_name": name,
        "password_hash": HASH,
    });
    line.as_object_mut().unwrap().extend(further.as_object().unwrap().clone());
    line
}

fn at_acme(roles: &[&str], wiki: Option<&[&str]>) -> Value {
    let applications = wiki.map_or(json!({}), |roles| json!({ "wiki": roles }));
    json!({ "memberships": [{ "organisation": "acme", "roles": roles, "applications": applications }] })
}

/// Asserts that the output has exactly these remarks, each with its line, and this summary.
#[track_caller]
fn assert_report(output: &str, remarks: &[(usize, &str)], summary: &str) {
    let lines = Vec::from_iter(output.lines());
    assert_eq!(lines.len(), remarks.len() + 1, "{output}");
    for (line, (number, remark)) in lines.iter().zip(remarks) {
        let place = line.split([' ', ':']).take(2).collect::<Vec<_>>();
        assert_eq!(place, ["in.jsonl", &number.to_string()], "{output}");
        assert!(line.contains(remark), "{remark}:\n{output}");
    }
    assert!(lines[remarks.len()].contains(summary), "{output}");
}

/// Runs each test on both databases.
macro_rules! at_both_sites {
    ($($tests:tt)*) => {
        testkit::on_both_databases!(with super::Site::on_sqlite, super::Site::on_postgres; $($tests)*);
    };
}
use at_both_sites;
