//! The facts of running commands: the keys that they print with `--output json`, and their exit codes.

use std::{cell::RefCell, collections::BTreeSet, fs, path::Path};

use anyhow::{Context as _, ensure};
use serde_json::{Deserializer, Value};
use stories::{Client, Platform};
use testkit::{Reply, eventually};

use super::program::{errors, run};

/// An operator who calls the commands of a program for a running platform.
struct Operator<'a> {
    program: &'a Path,
    environment: [(&'a str, &'a str); 4],
    /// The keys of all answers so far.
    facts: RefCell<BTreeSet<String>>,
}

/// Lists what the commands of a program print for programs, and how they exit.
pub(super) async fn list(
    program: &Path,
    platform: &Platform,
    owner: &Client,
) -> anyhow::Result<BTreeSet<String>> {
    let [identity, organisation] = platform.identity_and_organisation_urls();
    let operator = Operator {
        program,
        environment: [
            ("USHER_TOKEN", owner.token()),
            ("USHER_IDENTITY_URL", &identity),
            ("USHER_ORGANISATION_URL", &organisation),
            ("USHER_NOTIFICATION_URL", platform.notification_url()),
        ],
        facts: RefCell::default(),
    };
    let root = owner.create_organisation("ABC Holdings", None).await;
    operator.invite(platform, &root).await?;
    operator.manage_mails(platform, &root)?;
    operator.manage_application(platform, owner, &root).await?;
    operator.apply(platform)?;
    operator.call("audit list", &[])?;
    operator.call("audit export", &[])?;
    operator.call("audit verify", &[])?;
    operator.exit_codes(&root)?;
    Ok(operator.facts.into_inner())
}

impl Operator<'_> {
    /// Invites Eve, who gets her mail, and Frank, whose mail server refuses it for now.
    async fn invite(&self, platform: &Platform, root: &str) -> anyhow::Result<()> {
        let sink = platform.sink.as_ref().context("a mail server")?;
        sink.reply_to("frank@example.com", Reply::Delay, 1);
        self.call("invitations create", &["frank@example.com", "--organisation", root])?;
        let eve = self.call("invitations create", &["eve@example.com", "--organisation", root])?;
        self.call("invitations list", &["--organisation", root])?;
        let sent = eventually("a mail is sent", async || {
            let sent = self.call("deliveries list", &["--state", "sent"]).ok()?;
            Some(text(&sent[0]["id"]).to_owned()).filter(|id| !id.is_empty())
        });
        let sent = sent.await;
        self.call("deliveries show", &[&sent])?;
        self.call("deliveries resend", &["--force", &sent])?;
        self.call("invitations reissue", &[text(&eve["id"])])?;
        self.call("invitations revoke", &[text(&eve["id"])])?;
        eventually("an event is stuck", async || {
            let boxes = self.call("outbox status", &[]).ok()?;
            boxes[1]["stuck"][0].is_object().then_some(())
        })
        .await;
        Ok(())
    }

    fn manage_mails(&self, platform: &Platform, root: &str) -> anyhow::Result<()> {
        let file = platform.folder().join("template.md");
        let file = file.to_str().context("a path")?;
        fs::write(file, "Subject: Welcome\n\n{{ link }}\n")?;
        let template = ["invitation-new-user", "--organisation", root];
        self.call("templates list", &["--organisation", root])?;
        self.call("templates show", &template)?;
        self.call("templates preview", &template)?;
        self.call("templates set", &[&template[..], &[file]].concat())?;
        self.call("senders set", &["--organisation", root, "--name", "ABC"])?;
        self.call("senders show", &["--organisation", root])?;
        self.call("suppressions add", &["eve@example.com"])?;
        self.call("suppressions list", &[])?;
        Ok(())
    }

    /// Registers an application and gives Ada access to it. The event for a callback, which the application
    /// no longer takes, becomes a dead letter.
    async fn manage_application(
        &self,
        platform: &Platform,
        owner: &Client,
        root: &str,
    ) -> anyhow::Result<()> {
        let payroll = [
            ["--organisation", root],
            ["--name", "Payroll"],
            ["--redirect-url", "https://payroll.example/welcome"],
            ["--callback-host", "payroll.example"],
        ];
        let payroll = self.call("applications create", &payroll.concat())?;
        let payroll = text(&payroll["id"]);
        let ada = platform.member(owner, root, "ada@example.com", "user").await;
        let ada = ada.get("/api/me").await.expect(200);
        let member = ["--application", payroll, "--organisation", root, "--user", text(&ada["id"])];
        self.call("applications grant", &member)?;
        self.call("applications access", &[payroll, "--organisation", root])?;
        self.call("applications list", &["--organisation", root])?;
        self.call("applications show", &[payroll])?;
        self.call("applications rotate-secret", &[payroll])?;
        self.call("applications rotate-callback-secret", &[payroll])?;

        let file = platform.folder().join("people.csv");
        let callback = "https://payroll.example/invited";
        let row = format!("grace@example.com,{payroll},{callback}");
        fs::write(&file, format!("email,application_id,callback_url\n{row}\n"))?;
        let file = file.to_str().context("a path")?;
        let grace = self.call("invitations import", &[file, "--organisation", root])?;
        self.call("applications update", &[payroll, "--callback-host="])?;
        self.call("invitations revoke", &[text(&grace["invitation_id"])])?;
        let letter = eventually("an event is a dead letter", async || {
            let letters = self.call("dead-letters list", &[]).ok()?;
            Some(text(&letters[0]["id"]).to_owned()).filter(|id| !id.is_empty())
        });
        self.call("dead-letters show", &[&letter.await])?;
        Ok(())
    }

    /// Creates an organisation from a file, and renames it.
    fn apply(&self, platform: &Platform) -> anyhow::Result<()> {
        let file = platform.folder().join("apply.toml");
        let file = file.to_str().context("a path")?;
        for name in ["Acme", "Acme Ltd"] {
            fs::write(file, format!("organisations.acme.display_name = {name:?}"))?;
            self.note_exit_code("a plan with changes", &["apply", file, "--dry-run"])?;
            self.call("apply", &[file])?;
        }
        Ok(())
    }

    fn exit_codes(&self, root: &str) -> anyhow::Result<()> {
        let none = "00000000-0000-0000-0000-000000000001";
        for (what, arguments) in [
            ("success", &["invitations", "list", "--organisation", root][..]),
            ("an unknown option", &["invitations", "list", "--no-such-option"]),
            ("a refused call", &["invitations", "list", "--organisation", none]),
            ("a bounce report that cannot be read", &["deliveries", "bounce"]),
            ("missing settings", &["migrate"]),
        ] {
            self.note_exit_code(what, arguments)?;
        }
        Ok(())
    }

    fn note_exit_code(&self, what: &str, arguments: &[&str]) -> anyhow::Result<()> {
        let status = run(self.program, arguments, &self.environment)?.status;
        let code = status.code().context("an exit code")?;
        self.facts.borrow_mut().insert(format!("usher exits with {code} after {what}"));
        Ok(())
    }

    /// Runs a command, notes the keys of its JSON, and returns the first value.
    fn call(&self, command: &str, arguments: &[&str]) -> anyhow::Result<Value> {
        let words: Vec<_> = command.split(' ').chain(["--output", "json"]).collect();
        let output = run(self.program, &[&words, arguments].concat(), &self.environment)?;
        ensure!(output.status.success(), "usher {command}: {}", errors(&output));
        let printed: Result<Vec<Value>, _> =
            Deserializer::from_slice(&output.stdout).into_iter().collect();
        // Some commands print only a sentence.
        let printed = printed.unwrap_or_default();
        for value in &printed {
            self.note(&format!("usher {command} prints "), value);
        }
        Ok(printed.into_iter().next().unwrap_or_default())
    }

    fn note(&self, place: &str, value: &Value) {
        for element in value.as_array().into_iter().flatten() {
            self.note(&format!("{place}[]"), element);
        }
        for (key, value) in value.as_object().into_iter().flatten() {
            let place = format!("{place}.{key}");
            self.facts.borrow_mut().insert(place.clone());
            self.note(&place, value);
        }
    }
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
