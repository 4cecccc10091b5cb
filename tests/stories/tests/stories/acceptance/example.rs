//! A running `usher up --example NAME`.

use std::fs;

use serde_json::Value;
use stories::{Client, OWNER, Process};
use tempfile::TempDir;
use testkit::eventually;

use super::window::Window;
use crate::docs::up;

/// The password of the examples' people, and of those who join them.
pub const PASSWORD: &str = "a brass difference engine";

/// The person whom each story invites.
pub const SOPHIE: &str = "sophie@example.com";

pub const INVITATIONS: &str = "/api/organisation-invitations";

pub struct Example {
    pub anonymous: Client,
    name: &'static str,
    ids: Value,
    process: Process,
    folder: TempDir,
}

impl Example {
    pub async fn start(name: &'static str, variables: &[(&str, &str)]) -> Self {
        Self::start_in(tempfile::tempdir().unwrap(), name, variables).await
    }

    /// Adds tables to the file in the data folder, and starts again.
    pub async fn extend(mut self, tables: &str, variables: &[(&str, &str)]) -> Self {
        self.process.terminate();
        assert!(self.process.exit().await.success());
        let file = self.folder.path().join("usher-data/example.toml");
        fs::write(&file, fs::read_to_string(&file).unwrap() + tables).unwrap();
        fs::remove_file(self.folder.path().join("ready.json")).unwrap();
        Self::start_in(self.folder, self.name, variables).await
    }

    async fn start_in(folder: TempDir, name: &'static str, variables: &[(&str, &str)]) -> Self {
        let (process, mut ready) = up(folder.path(), &["--example", name], variables).await;
        let ids = ready["ids"].take();
        let banner = process.stdout();
        assert!(banner.contains(PASSWORD) && banner.contains("\n3. "), "{banner}");
        for person in ids.as_object().unwrap().keys().filter_map(|it| it.strip_prefix("people.")) {
            assert!(banner.contains(&format!("  {person}@")), "{banner}");
        }
        let anonymous = Client::anonymous(ready["url"].as_str().unwrap());
        Self { anonymous, name, ids, process, folder }
    }

    /// Returns the ID of the resource that a table of the file describes.
    pub fn id(&self, table: &str) -> &str {
        self.ids[table].as_str().expect(table)
    }

    pub async fn client(&self, email: &str) -> Client {
        self.anonymous.sign_in(email, PASSWORD).await
    }

    pub async fn owner(&self) -> Client {
        self.anonymous.sign_in(OWNER, "an owner called Grace").await
    }

    /// Signs a service account in, with a new secret.
    pub async fn service_account(&self, name: &str) -> Client {
        let id = self.id(&format!("service_accounts.{name}"));
        self.owner().await.act_as_service_account(id, name).await
    }

    /// Opens a link or a path in a new private window.
    pub async fn open(&self, link: &str) -> Window {
        let mut window = Window::new(&self.anonymous.url(""));
        window.open(link).await;
        window
    }

    /// Opens a path in a new private window, and signs in on the way.
    pub async fn open_as(&self, email: &str, path: &str) -> Window {
        let mut window = self.open(path).await;
        window.submit("Sign in", &[("email", email), ("password", PASSWORD)]).await;
        window
    }

    /// Follows a new person's invitation in a new private window, and accepts it.
    pub async fn join(&self, email: &str) -> Window {
        let mut window = self.open(&self.link(email, 1).await).await;
        window.enrol("Accept and join").await;
        window
    }

    /// Returns the texts of all emails to an address, oldest first.
    pub async fn emails(&self, to: &str) -> Vec<String> {
        let path = format!("/api/mailbox?to={}", to.replace('+', "%2B"));
        let emails = self.anonymous.get(&path).await.expect(200);
        let emails = emails.as_array().unwrap().iter().rev();
        emails.map(|it| it["text"].as_str().unwrap().to_owned()).collect()
    }

    /// Waits for an email with these words, and returns its text.
    pub async fn email(&self, to: &str, words: &str) -> String {
        eventually(&format!("{to} is told {words:?}"), async || {
            self.emails(to).await.into_iter().find(|text| text.contains(words))
        })
        .await
    }

    /// Waits for email number `count` to an address, and returns its link.
    pub async fn link(&self, to: &str, count: usize) -> String {
        let text = eventually(&format!("email {count} to {to}"), async || {
            self.emails(to).await.into_iter().nth(count - 1)
        })
        .await;
        link_in(&text).to_owned()
    }

    /// Waits for the first code to an address.
    pub async fn code(&self, to: &str) -> String {
        let text = self.email(to, " code").await;
        let mut numbers = text.split(|it: char| !it.is_ascii_digit());
        numbers.find(|it| it.len() == 6).expect("a code").to_owned()
    }
}

pub fn link_in(email: &str) -> &str {
    email.split_whitespace().find(|word| word.starts_with("http")).expect("a link")
}

/// Returns one field of each entry of a list, sorted.
pub fn column<'a>(list: &'a Value, field: &str) -> Vec<&'a str> {
    let entries = list.as_array().expect("a list").iter();
    let mut values: Vec<_> = entries.map(|it| it[field].as_str().expect(field)).collect();
    values.sort_unstable();
    values
}
