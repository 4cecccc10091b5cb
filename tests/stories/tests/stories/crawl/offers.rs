//! No page offers what it will refuse: each of the example's people tries each kind of action that they are offered.
//!
//! A page is read again just before each action, so it could have known every refusal. An action that an earlier one
//! has taken away waits for a new copy of the data, unless another of its kind was submitted.
//!
//! A page cannot know which rows will be ticked. So a bulk action gets all of them, and must work for at least one.
//!
//! A form that has created something is sent again, as by a double click, and must create nothing more.

use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    fs,
    path::Path,
};

use sea_orm::{
    ConnectionTrait as _,
    sea_query::{Expr, Query},
};
use stories::{OWNER, Process};
use tempfile::TempDir;

use super::{
    DESTRUCTIVE,
    action::Action,
    kind_of,
    visitor::{Visit, Visitor},
};
use crate::docs::up;

/// The pages of single members, invitations and the like that a person opens: enough for each of the example's states.
const OF_A_RESOURCE: usize = 15;

/// The badge of a row whose action was refused. Its page has the status 200.
const REFUSED_ROW: &str = "Not done";
const CHANGED_ROW: &str = "Done";

/// The rows that forms create, in the database of each service. A started import adds other invitations meanwhile.
const CREATED_ROWS: [(&str, &[&str]); 3] = [
    ("identity", &["directories", "service_accounts", "social_providers"]),
    ("notification", &["suppressions", "template_versions"]),
    (
        "organisation",
        &[
            "access_requests",
            "access_reviews",
            "applications",
            "group_mappings",
            "invitation_imports",
            "invitations WHERE email LIKE 'crawl%'",
            "join_links",
            "organisations",
            "roles",
        ],
    ),
];

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn the_platform_owner_is_refused_nothing() {
    let (example, _) = create_example().await;
    expect_none(&crawl(example.path(), OWNER, "an owner called Grace").await);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn grace_is_refused_nothing() {
    crawl_as(|name| name == "grace").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn alan_is_refused_nothing() {
    crawl_as(|name| name == "alan").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn the_others_are_refused_nothing() {
    crawl_as(|name| !["grace", "alan"].contains(&name)).await;
}

/// Returns a folder with the example's data, and the names of its people.
async fn create_example() -> (TempDir, Vec<String>) {
    let example = tempfile::tempdir().unwrap();
    let (mut process, ready) = up(example.path(), &["--example"], &[]).await;
    process.terminate();
    assert!(process.exit().await.success());
    let tables = ready["ids"].as_object().unwrap().keys();
    let people = tables.filter_map(|it| it.strip_prefix("people."));
    (example, people.map(str::to_owned).collect())
}

async fn crawl_as(is_chosen: fn(&str) -> bool) {
    let (example, mut people) = create_example().await;
    people.retain(|name| is_chosen(name));
    assert!(!people.is_empty(), "the example has no such person");
    let mut faults = Vec::new();
    for name in people {
        let email = format!("{name}@northfield.example");
        faults.extend(crawl(example.path(), &email, "a brass difference engine").await);
    }
    expect_none(&faults);
}

fn expect_none(faults: &[String]) {
    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
}

/// Returns the refusals that one person meets.
async fn crawl(example: &Path, email: &str, password: &'static str) -> Vec<String> {
    let mut round = Round::start(example, email, password).await;
    let mut offers = round.find_offers().await;
    println!("{email}: {} actions", offers.len());
    assert!(offers.len() >= 3, "{email} was offered hardly anything");
    offers.sort_by_key(|it| {
        DESTRUCTIVE.iter().rposition(|word| it.path.contains(word) || it.name.contains(word))
    });
    // Bulk actions would leave no rows for the others, so they get copies of their own.
    let (mut bulk, single): (Vec<_>, Vec<_>) = offers.into_iter().partition(|it| it.is_bulk);
    // The pages of an organisation learn of suspended accounts only after a moment.
    bulk.sort_by_key(|it| it.name.contains("suspend"));
    let mut offers = single;
    let mut faults = BTreeSet::new();
    let mut repeated = BTreeSet::new();
    loop {
        let count = offers.len();
        offers = round.submit_all(offers).await;
        faults.append(&mut round.faults);
        repeated.append(&mut round.repeated);
        if offers.is_empty() || offers.len() == count {
            println!("{email}: no longer offered: {offers:?}");
            offers = std::mem::take(&mut bulk);
        }
        if offers.is_empty() {
            println!("{email}: sent twice: {repeated:#?}");
            assert!(email != OWNER || repeated.len() >= 8, "hardly any form has created anything");
            return faults.iter().map(|fault| format!("{email}: {fault}")).collect();
        }
        round = Round::start(example, email, password).await;
    }
}

/// The page that offers an [`Action`], with the action's path and name.
#[derive(Debug)]
struct Offer {
    page: String,
    path: String,
    name: String,
    /// The action without the person or thing that it is about.
    kind: String,
    is_bulk: bool,
}

/// A person who is signed in to a copy of the example.
struct Round {
    visitor: Visitor,
    password: &'static str,
    faults: BTreeSet<String>,
    /// The creating forms that were sent twice.
    repeated: BTreeSet<String>,
    /// The databases of [`CREATED_ROWS`].
    databases: Vec<db::Database>,
    _process: Process,
    _folder: TempDir,
}

impl Round {
    async fn start(example: &Path, email: &str, password: &'static str) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let data = folder.path().join("usher-data");
        fs::create_dir(&data).unwrap();
        for entry in fs::read_dir(example.join("usher-data")).unwrap().flatten() {
            if entry.path().is_file() {
                fs::copy(entry.path(), data.join(entry.file_name())).unwrap();
            }
        }
        let (process, ready) = up(folder.path(), &[], &[]).await;
        let mut visitor = Visitor::new(ready["url"].as_str().unwrap(), "en");
        assert_eq!(visitor.sign_in(email, password).await.status, 303, "{email}");
        let url = db::DatabaseUrl::Sqlite(data);
        let mut databases = Vec::new();
        for (service, _) in CREATED_ROWS {
            databases.push(db::Database::connect(&url, service, 1).await.unwrap());
        }
        Self {
            visitor,
            password,
            faults: BTreeSet::new(),
            repeated: BTreeSet::new(),
            databases,
            _process: process,
            _folder: folder,
        }
    }

    /// Follows the links, and returns each kind of action once for each state of its page.
    async fn find_offers(&mut self) -> Vec<Offer> {
        let mut waiting = VecDeque::from(["/".to_owned()]);
        let mut links = BTreeSet::new();
        let mut opened = BTreeMap::<String, usize>::new();
        let mut actions = BTreeSet::new();
        let mut states = BTreeSet::new();
        let mut offers = Vec::new();
        while let Some(path) = waiting.pop_front() {
            let kind = page_kind(&path);
            let count = opened.entry(kind.clone()).or_default();
            *count += 1;
            if *count > pages_to_open(&kind) {
                continue;
            }
            let visit = self.visitor.open(&path).await;
            self.check(&format!("the link {kind}"), &visit);
            let page = visit.page.unwrap_or_default();
            if kind.ends_with("/reviews/*") && page.tables == 0 {
                self.faults.insert(format!("the link {kind} leads to an empty list"));
            }
            let offered = Action::all_of(&page);
            let state = (page.marks, offered.len());
            for action in offered {
                if actions.insert((action.path.clone(), action.name.clone()))
                    && states.insert((kind_of(&action.path), action.name.clone(), state.clone()))
                {
                    offers.push(Offer {
                        page: path.clone(),
                        path: action.path,
                        name: action.name,
                        kind: action.kind,
                        is_bulk: action.is_bulk,
                    });
                }
            }
            for link in page.links.into_iter().map(|it| it.href).chain(visit.location) {
                // The example's application is registered with the port of the original.
                if let Some(link) = self.visitor.local(&path, &link)
                    && !link.starts_with("/example")
                    && links.insert(link.clone())
                {
                    waiting.push_back(link);
                }
            }
        }
        offers
    }

    /// Submits the actions, and returns those of the kinds that were no longer offered.
    async fn submit_all(&mut self, offers: Vec<Offer>) -> Vec<Offer> {
        let mut postponed = Vec::new();
        let mut submitted = BTreeSet::new();
        // The pages that were read since the last action.
        let mut pages = BTreeMap::new();
        for (number, offer) in offers.into_iter().enumerate() {
            if !pages.contains_key(&offer.page) {
                let page = self.visitor.open(&offer.page).await.page.unwrap_or_default();
                pages.insert(offer.page.clone(), page);
            }
            let mut offered = Action::all_of(&pages[&offer.page]);
            offered.retain(|it| it.path == offer.path);
            let Some(action) = offered.iter_mut().find(|it| it.name == offer.name) else {
                postponed.push(offer);
                continue;
            };
            action.fill_in(self.password, number);
            let answer = self.submit(action).await.page.unwrap_or_default();
            // The answer can ask for a confirmation, or offer an undo.
            let next = Action::all_of(&answer).into_iter().find(|it| {
                it.path == offer.path
                    && it.form.fields.iter().all(|field| field.kind == "hidden")
                    && !offered
                        .iter()
                        .any(|before| before.name == it.name && before.label() == it.label())
            });
            if let Some(next) = next.filter(|_| !submitted.contains(&offer.kind)) {
                self.submit(&next).await;
            }
            submitted.insert(offer.kind);
            pages.clear();
        }
        postponed.retain(|it| !submitted.contains(&it.kind));
        postponed
    }

    async fn submit(&mut self, action: &Action) -> Visit {
        let before = self.count_rows().await;
        let visit = self.visitor.submit(&action.form, action.button, false).await;
        let what = format!("{:?} at {}", action.label(), kind_of(&action.path));
        let once = self.count_rows().await;
        if once > before {
            let status = self.visitor.submit(&action.form, action.button, false).await.status;
            if status >= 500 || self.count_rows().await > once {
                self.faults.insert(format!("{what} has a second result ({status})"));
            }
            self.repeated.insert(what.clone());
        }
        let mut marks = visit.page.iter().flat_map(|it| &it.marks);
        if !(action.is_bulk && marks.any(|it| it == CHANGED_ROW)) {
            self.check(&what, &visit);
        }
        visit
    }

    async fn count_rows(&self) -> i64 {
        let mut count = 0;
        for (database, (_, tables)) in self.databases.iter().zip(CREATED_ROWS) {
            let counts =
                Vec::from_iter(tables.iter().map(|rows| format!("(SELECT count(*) FROM {rows})")));
            let sum = Query::select().expr(Expr::cust(counts.join(" + "))).to_owned();
            let row = database.read().query_one(&sum).await.unwrap().unwrap();
            count += row.try_get_by_index::<i64>(0).unwrap();
        }
        count
    }

    /// Records a refusal. No page can know a rate limit.
    fn check(&mut self, what: &str, visit: &Visit) {
        let status = visit.status;
        let texts = visit.page.as_ref().map(|it| it.main_texts.as_slice()).unwrap_or_default();
        let refused_row = texts.iter().position(|text| text == REFUSED_ROW);
        if (status >= 400 && status != 429) || refused_row.is_some() {
            let words = Vec::from_iter(texts.iter().skip(refused_row.unwrap_or_default()).take(5));
            self.faults.insert(format!("{what} answers {status}: {words:?}"));
        }
    }
}

/// Returns the kind of a page. Lists differ by the state that they show, and all editors of emails are alike.
fn page_kind(path: &str) -> String {
    let kind = kind_of(path);
    if let Some((settings, _)) = kind.split_once("/mails/") {
        return format!("{settings}/mails/template");
    }
    let state = path.split(['?', '&']).find_map(|pair| pair.strip_prefix("state="));
    format!("{kind}{}", state.unwrap_or_default())
}

fn pages_to_open(kind: &str) -> usize {
    match kind {
        // These have no actions.
        _ if kind.contains(".csv") || kind.contains("/history") => 0,
        _ if kind.ends_with('*') => OF_A_RESOURCE,
        _ if kind.contains('?') || kind.contains("/mails") => 1,
        // A root and one of its schools.
        _ => 2,
    }
}
