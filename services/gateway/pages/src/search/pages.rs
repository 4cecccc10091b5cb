//! Finds pages of the console by their titles.

use api::organisation::v1::ListOrganisationsRequest;
use gateway_web::{
    http::clients::Gateway,
    language::{Reader, enter_console},
    translate,
};
use kernel::{search_terms, words};
use service::Auth;

use crate::tabs::Tabs;

pub(super) struct FoundPage {
    pub path: String,
    pub title: String,
    /// The name of its organisation. Empty for one of the person's own pages.
    pub organisation: String,
}

/// Finds the person's own pages, and those that they may use at an organisation. Without one, their first counts.
pub(super) async fn find(
    gateway: &Gateway,
    person: &Auth,
    organisation: &str,
    query: &str,
) -> Vec<FoundPage> {
    let mut pages = Vec::new();
    if let Some(tabs) = read_tabs(gateway, person, organisation).await {
        // Some languages have this page but no console. Their readers know the titles in the console's language.
        let titled = Reader::current().scope(|| {
            enter_console();
            tabs.pages()
        });
        pages.extend(titled.into_iter().map(|(path, title)| FoundPage {
            path,
            title,
            organisation: tabs.organisation.display_name.clone(),
        }));
    }
    for (path, title) in [("/", "home-title"), ("/account", "account-title")] {
        pages.push(FoundPage {
            path: path.to_owned(),
            title: translate(title),
            organisation: String::new(),
        });
    }
    let terms = search_terms(query);
    pages.retain(|page| {
        let words = words(&page.title);
        let begins_a_word = |spelling: &String| words.iter().any(|word| word.starts_with(spelling));
        terms.iter().all(|term| term.0.iter().any(begins_a_word))
    });
    pages
}

/// Returns `None` after an error, so that the rest of the search still works.
async fn read_tabs(gateway: &Gateway, person: &Auth, organisation: &str) -> Option<Tabs> {
    if !organisation.is_empty() {
        return Tabs::fetch(gateway, person, organisation).await.ok();
    }
    let order_by = "display_name".to_owned();
    let request = ListOrganisationsRequest { order_by, page_size: 1, ..Default::default() };
    let own = gateway.organisations(person.clone()).list_organisations(request).await.ok()?;
    Tabs::fetch(gateway, person, &own.get_ref().organisations.first()?.id).await.ok()
}
