//! A browser window without JavaScript, in which a person reads pages and presses what they offer.

use serde_json::Value;

use super::example::PASSWORD;
use crate::crawl::{
    page::{Field, Page},
    visitor::{Visit, Visitor},
};

pub struct Window {
    /// The last link that was opened or redirected to.
    pub location: String,
    pub status: u16,
    pub page: Page,
    visitor: Visitor,
}

impl Window {
    pub fn new(base: &str) -> Self {
        let visitor = Visitor::new(base, "en");
        Self { location: String::new(), status: 0, page: Page::default(), visitor }
    }

    pub async fn open(&mut self, link: &str) {
        link.clone_into(&mut self.location);
        let visit = self.visitor.open(link).await;
        self.show(visit).await;
    }

    /// Follows the first link whose label begins with this text.
    pub async fn follow(&mut self, label: &str) {
        let link = self.page.links.iter().find(|it| it.label.starts_with(label));
        let link = link.unwrap_or_else(|| panic!("no link {label:?}: {}", self.text()));
        let path = self.visitor.local(&self.location, &link.href).expect("a link within Usher");
        self.open(&path).await;
    }

    /// Presses the first button whose label begins with this text, with these values in its form.
    pub async fn submit(&mut self, label: &str, values: &[(&str, &str)]) {
        let found = self.page.forms.iter().find_map(|form| {
            let button = form.buttons.iter().position(|it| it.label.starts_with(label))?;
            Some((form.clone(), button))
        });
        let (mut form, button) =
            found.unwrap_or_else(|| panic!("no button {label:?}: {}", self.text()));
        for &(name, value) in values {
            assert!(form.fields.iter().any(|it| it.name == name), "no field {name}: {form:?}");
            form.fields.retain(|it| it.name != name);
            let value = Some(value.to_owned());
            form.fields.push(Field { name: name.to_owned(), value, ..Field::default() });
        }
        let visit = self.visitor.submit(&form, button, false).await;
        self.show(visit).await;
    }

    /// Fills in the form for a new account as Sophie Germain.
    pub async fn enrol(&mut self, button: &str) {
        let values = [
            ("given_name", "Sophie"),
            ("family_name", "Germain"),
            ("password", PASSWORD),
            ("password_again", PASSWORD),
        ];
        self.submit(button, &values).await;
    }

    /// Opens the example application's Team page.
    ///
    /// A person with several organisations must choose one.
    pub async fn open_team(&mut self, choice: Option<&str>) {
        self.follow("Team").await;
        if let Some(organisation) = choice {
            self.follow(organisation).await;
        }
    }

    /// Returns the access token with which the Team page calls Usher.
    pub fn team_token(&self) -> &str {
        self.visitor.cookie("team").split_once('|').expect("a client ID and a token").1
    }

    pub fn text(&self) -> String {
        self.page.texts.join(" ")
    }

    #[track_caller]
    pub fn sees(&self, words: &str) {
        assert!(self.text().contains(words), "no {words:?}: {}", self.text());
    }

    #[track_caller]
    pub fn does_not_see(&self, words: &str) {
        assert!(!self.text().contains(words), "unexpected {words:?}: {}", self.text());
    }

    /// Returns the claims that the example application shows.
    #[track_caller]
    pub fn claims(&self) -> Value {
        self.sees("It got these claims from Usher");
        serde_json::from_str(self.page.texts.last().unwrap()).expect("JSON")
    }

    /// Returns the ID of the user whom the example application shows.
    pub fn user_id(&self) -> String {
        self.claims()["sub"].as_str().unwrap().to_owned()
    }

    /// Follows redirects, and consents: the example application is a public client on loopback, so it always asks.
    async fn show(&mut self, mut visit: Visit) {
        for _ in 0..20 {
            if let Some(location) = visit.location {
                visit = self.visitor.open(&location).await;
                self.location = location;
                continue;
            }
            self.status = visit.status;
            self.page = visit.page.expect("a page");
            let consent = self.page.forms.iter().find(|form| form.action == "/oauth2/authorize");
            let Some(consent) = consent else { return };
            visit = self.visitor.submit(consent, 0, false).await;
        }
        panic!("too many redirects at {}", self.location);
    }
}
