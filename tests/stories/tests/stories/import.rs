//! `usher invitations import` invites people from a file: hundreds of them, with one process for each service
//! on real servers, and people from a spreadsheet that is not UTF-8.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt::Write as _,
};

use serde_json::{Value, json};
use stories::{Client, PASSWORD, Platform, Process};
use testkit::{SmtpSink, eventually};

const EMAIL: &str = "owner@example.com";

/// An operator, and the platform that they invite people into.
struct Operator {
    platform: Platform,
    owner: Client,
    root: String,
}

/// The result of an import: the exit code, one result for each row, the totals, and the standard error.
struct ImportResult {
    code: Option<i32>,
    results: Vec<Value>,
    totals: Value,
    messages: String,
}

impl Operator {
    async fn of(platform: Platform) -> Self {
        let owner = platform.owner().await;
        let root = owner.create_organisation("ABC Holdings", None).await;
        Self { platform, owner, root }
    }

    fn sink(&self) -> &SmtpSink {
        self.platform.sink.as_ref().expect("a mail server")
    }

    fn start(&self, name: &str, verb: &str, more: &[&str]) -> Process {
        let [identity, organisation] = self.platform.identity_and_organisation_urls();
        let environment = [
            ("USHER_IDENTITY_URL", identity.as_str()),
            ("USHER_ORGANISATION_URL", &organisation),
            ("USHER_PASSWORD", PASSWORD),
        ];
        let verb = verb.split(' ');
        let who = ["--email", EMAIL, "--output", "json", "--organisation", &self.root];
        let arguments: Vec<_> = verb.chain(who).chain(more.iter().copied()).collect();
        Process::start(&self.platform.folder(), name, &arguments, &environment)
    }

    async fn import(&self, name: &str, more: &[&str]) -> ImportResult {
        let mut process = self.start(name, "invitations import people.csv", more);
        let code = process.exit().await.code();
        let (mut results, messages) = (lines(&process), process.stderr());
        let totals = results.pop().map(|last| last["summary"].clone()).unwrap_or_default();
        ImportResult { code, results, totals, messages }
    }

    /// Returns the invited addresses, sorted. An address appears once for each invitation.
    async fn invited(&self, name: &str) -> Vec<String> {
        let mut process = self.start(name, "invitations list", &["--limit", "100000"]);
        assert!(process.exit().await.success(), "{}", process.stderr());
        let invited: Value = serde_json::from_str(&process.stdout()).expect("JSON");
        let mut emails: Vec<_> =
            invited.as_array().expect("invitations").iter().map(email).collect();
        emails.sort();
        emails
    }

    /// Waits until every invited person has a mail, and checks that nobody has two.
    async fn expect_one_mail_each(&self, invited: &[String]) {
        eventually("everybody has a mail", async || {
            let mails = self.mails();
            invited.iter().all(|email| mails.contains_key(email)).then_some(())
        })
        .await;
        // This mail is sent after all others.
        self.owner.invite(&self.root, "last@example.com", "user").await;
        eventually("the last mail", async || self.mails().get("last@example.com").copied()).await;
        let mut mails = self.mails();
        assert_eq!(mails.remove("last@example.com"), Some(1));
        assert_eq!(mails, invited.iter().map(|email| (email.clone(), 1)).collect());
    }

    /// Returns the number of mails for each address.
    fn mails(&self) -> BTreeMap<String, u32> {
        let mut mails = BTreeMap::new();
        for mail in self.sink().mails() {
            *mails.entry(mail.recipient).or_default() += 1;
        }
        mails
    }
}

fn lines(process: &Process) -> Vec<Value> {
    let text = process.stdout();
    let whole = text.rsplit_once('\n').map_or("", |(whole, _)| whole);
    whole.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect()
}

fn email(row: &Value) -> String {
    row["email"].as_str().expect("an address").to_owned()
}

fn outcome(row: &Value) -> &str {
    row["outcome"].as_str().expect("an outcome")
}

/// Returns the text of a file of people, and the addresses in it that can be invited.
fn people(count: usize) -> (String, Vec<String>) {
    let mut text = "email,first_name,last_name,role,locale\n".to_owned();
    let mut good = BTreeSet::new();
    for number in 0..count {
        // Line 1 is the header. One role in every hundred is unknown, and one person appears twice.
        let role = if number % 100 == 50 { "emperor" } else { "user" };
        let locale = if number % 3 == 0 { "de" } else { "" };
        let who = if number == 60 { 59 } else { number };
        let email = format!("person-{who}@example.com");
        writeln!(text, "{email},Ada,\"Nr, {who}\",{role},{locale}").expect("a text");
        if role == "user" {
            good.insert(email);
        }
    }
    (text, good.into_iter().collect())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
async fn importing_a_file_twice_invites_each_person_once() {
    const ROWS: usize = 600;
    let operator = Operator::of(Platform::on_real_servers().await).await;
    let (text, good) = people(ROWS);
    let refused = ROWS / 100;
    std::fs::write(operator.platform.folder().join("people.csv"), text).expect("a file");

    // A dry run reports what an import would do, and invites nobody.
    let tried = operator.import("dry", &["--dry-run"]).await;
    assert_eq!((tried.code, tried.results.len()), (Some(1), ROWS), "{}", tried.messages);
    assert_eq!(tried.totals["created"], good.len(), "{}", tried.totals);
    assert_eq!(tried.totals["exists"], 1, "{}", tried.totals);
    assert_eq!(tried.totals["refused"], refused, "{}", tried.totals);
    assert_eq!(operator.invited("none").await, Vec::<String>::new());

    // Every row is reported in order, with its line number. A person who appears twice is invited once.
    let first = operator.import("first", &["--results", "first.csv"]).await;
    assert_eq!(first.code, Some(1), "{}", first.messages);
    assert!(first.messages.contains("rows refused: 6 of 600"), "{}", first.messages);
    assert_eq!(first.totals["created"], good.len(), "{}", first.totals);
    assert_eq!(first.totals["exists"], 1, "{}", first.totals);
    for (number, row) in first.results.iter().enumerate() {
        assert_eq!(row["line"], number + 2);
        let (expected, reason) = match number {
            _ if number % 100 == 50 => ("refused", "INVALID"),
            // Rows 59 and 60 are the same person. Either of them may be invited first.
            59 | 60 => (outcome(row), ""),
            _ => ("created", ""),
        };
        assert_eq!((outcome(row), &row["reason"]), (expected, &Value::from(reason)), "{row}");
    }
    let file = std::fs::read_to_string(operator.platform.folder().join("first.csv"));
    let file = file.expect("the results");
    assert_eq!(file.lines().count(), ROWS + 1);
    assert!(file.contains("\n52,person-50@example.com,refused,,INVALID,"), "{file}");
    assert_eq!(operator.invited("once").await, good);

    // A second import creates no more invitations.
    let second = operator.import("second", &[]).await;
    assert_eq!(second.totals["created"], 0, "{}", second.totals);
    assert_eq!(second.totals["exists"], ROWS - refused, "{}", second.totals);
    assert_eq!(operator.invited("twice").await, good);
    operator.expect_one_mail_each(&good).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
async fn repeating_an_interrupted_import_invites_each_person_once() {
    const ROWS: usize = 600;
    let mut operator = Operator::of(Platform::on_real_servers().await).await;
    let text = (0..ROWS).map(|number| format!("person-{number}@example.com\n"));
    let text = format!("email\n{}", text.collect::<String>());
    std::fs::write(operator.platform.folder().join("people.csv"), text).expect("a file");

    // Kill the command in the middle.
    let mut killed = operator.start("killed", "invitations import people.csv", &[]);
    eventually("some rows are printed", async || (!lines(&killed).is_empty()).then_some(())).await;
    killed.kill();
    let printed = lines(&killed);
    assert!(printed.len() < ROWS, "it was killed in the middle");

    // Kill the service in the middle. The command reports how many rows were done, and that it is safe to run
    // it again.
    let mut broken = operator.start("broken", "invitations import people.csv", &[]);
    eventually("more invitations are created", async || {
        lines(&broken).iter().any(|row| outcome(row) == "created").then_some(())
    })
    .await;
    operator.platform.process("organisation").kill();
    assert_eq!(broken.exit().await.code(), Some(1));
    let why = broken.stderr();
    assert!(why.contains("rows were processed; you can run the import again"), "{why}");
    let created = |rows: &[Value]| rows.iter().filter(|row| row["outcome"] == "created").count();
    let before = created(&printed) + created(&lines(&broken));
    operator.platform.process("organisation").start_again();
    operator.platform.wait_until_ready().await;

    let last = operator.import("last", &[]).await;
    assert_eq!((last.code, last.results.len()), (Some(0), ROWS), "{}", last.messages);
    // Invitations that were created but not reported now count as existing.
    let made = last.totals["created"].as_u64().expect("a sum");
    assert!(made > 0 && made as usize <= ROWS - before, "{} after {before}", last.totals);
    let mut everybody: Vec<_> =
        (0..ROWS).map(|number| format!("person-{number}@example.com")).collect();
    everybody.sort();
    assert_eq!(operator.invited("all").await, everybody);
    operator.expect_one_mail_each(&everybody).await;
}

/// Excel on Windows saves a plain "CSV" in Windows-1252.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn names_from_a_file_in_windows_1252_are_read_correctly() {
    let operator = Operator::of(Platform::up(&[]).await).await;
    let text = b"E-Mail;Vorname;Nachname\r\nada@example.com;Ren\xe9e;M\xfcller\r\n";
    std::fs::write(operator.platform.folder().join("people.csv"), text).expect("a file");
    let import = operator.import("import", &[]).await;
    assert_eq!(
        (import.code, &import.totals["created"]),
        (Some(0), &1.into()),
        "{}",
        import.messages
    );
    assert!(import.messages.contains("read as Windows-1252"), "{}", import.messages);
    let mut listed = operator.start("list", "invitations list", &[]);
    assert!(listed.exit().await.success(), "{}", listed.stderr());
    let invited: Value = serde_json::from_str(&listed.stdout()).expect("JSON");
    let name = (&invited[0]["first_name"], &invited[0]["last_name"]);
    assert_eq!(name, (&"Renée".into(), &"Müller".into()));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_higher_role_needs_a_confirmation_and_rows_can_name_organisations_below() {
    let operator = Operator::of(Platform::up(&[]).await).await;
    let north = operator.owner.create_organisation("North", Some(&operator.root)).await;
    let outside = operator.owner.create_organisation("Outside", None).await;
    let text = format!(
        "Staff\n\nE-Mail;Rolle;Site\nada@example.com;Administrator\nbo@example.com;Benutzer;North\n\
         cy@example.com;;{outside}\n"
    );
    std::fs::write(operator.platform.folder().join("people.csv"), text).expect("a file");

    let first = operator.import("first", &["--column", "organisation=Site"]).await;
    let reasons: Vec<_> = first.results.iter().map(|row| &row["reason"]).collect();
    assert_eq!(reasons, ["ROLE_NOT_CONFIRMED", "", "INVALID"], "{}", first.messages);
    assert_eq!(first.code, Some(1));
    assert!(first.messages.contains("role admin: 1 (1 to confirm)"), "{}", first.messages);

    operator.import("second", &["--column", "organisation=Site", "--confirm-roles"]).await;
    let mut list = operator.start("list", "invitations list", &["--recursive"]);
    assert!(list.exit().await.success(), "{}", list.stderr());
    let invited: Vec<Value> = serde_json::from_str(&list.stdout()).expect("JSON");
    assert_eq!(
        invited.iter().map(email).collect::<Vec<_>>(),
        ["bo@example.com", "ada@example.com"]
    );
    assert_eq!(invited[0]["organisation_id"], north);
    assert_eq!(invited[1]["roles"][0], "admin");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn the_command_reads_a_chosen_sheet_in_the_time_zone_of_the_organisation() {
    let operator = Operator::of(Platform::on_sqlite().await).await;
    let path = format!("/api/organisations/{}", operator.root);
    let zone = serde_json::json!({"appearance": {"time_zone": "Europe/Berlin"}});
    operator.owner.patch(&path, &zone).await.expect(200);
    std::fs::write(operator.platform.folder().join("people.csv"), testkit::TWO_SHEETS).unwrap();
    let import = operator.import("import", &["--sheet", "2026"]).await;
    assert_eq!(import.code, Some(0), "{}", import.messages);
    assert_eq!(operator.invited("list").await, ["ada@example.com"]);
    let list = format!("/api/organisation-invitations?view=full&organisation_id={}", operator.root);
    let listed = operator.owner.get(&list).await.expect(200);
    assert_eq!(listed["invitations"][0]["membership_expires_at"], "2099-07-31T21:59:59.000Z");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_command_invites_disabled_people_only_on_request() {
    let operator = Operator::of(Platform::on_sqlite().await).await;
    let file = "email,enabled\nada@example.com,true\nbob@example.com,false";
    std::fs::write(operator.platform.folder().join("people.csv"), file).unwrap();
    let import = operator.import("first", &[]).await;
    assert_eq!(Vec::from_iter(import.results.iter().map(email)), ["ada@example.com"]);
    assert!(import.messages.contains("(use --include-hidden to invite them): 3"));
    operator.import("second", &["--include-hidden"]).await;
    assert_eq!(operator.invited("list").await, ["ada@example.com", "bob@example.com"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_commands_warn_of_an_invitation_that_gives_no_access() {
    let operator = Operator::of(Platform::on_sqlite().await).await;
    let wiki = json!({ "display_name": "Wiki", "redirect_urls": ["https://wiki.example/"] });
    let path = format!("/api/organisations/{}/applications", operator.root);
    let wiki = operator.owner.post(&path, &wiki).await.expect(201);
    let wiki = wiki["application"]["id"].as_str().expect("an id");
    for (name, more, warns) in [("ada", "", true), ("eve", " --application-role user", false)] {
        let verb = format!("invitations create {name}@example.com --application {wiki}{more}");
        let mut process = operator.start(name, &verb, &[]);
        assert!(process.exit().await.success(), "{}", process.stderr());
        assert_eq!(process.stderr().contains("gives no access"), warns, "{name}");
    }

    let text = format!(
        "email,application_id,application_roles\na@example.com,{wiki},\nb@example.com,{wiki},user\n"
    );
    std::fs::write(operator.platform.folder().join("people.csv"), text).expect("a file");
    for (name, more) in [("dry", &["--dry-run"][..]), ("real", &[])] {
        let ImportResult { code, results, messages, .. } = operator.import(name, more).await;
        assert_eq!(code, Some(0), "{messages}");
        assert!(messages.contains("no access to their application: 1 of 2"), "{messages}");
        assert_eq!(messages.contains("emails are queued"), name == "real", "{messages}");
        assert_eq!(messages.contains("revoke their invitations"), name == "real", "{messages}");
        assert_eq!(results[0]["message"], "gives no access to the application");
        assert_eq!(results[1]["message"], "");
    }
}
