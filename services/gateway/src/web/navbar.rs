//! The navigation bar at the top of every page of a signed-in person.
//!
//! Its calls run at the same time as those of the page. Without an answer in time the navbar shows less, and the
//! page is as usual.

use std::cell::RefCell;

use api::organisation::v1::{ListAccessRequestsRequest, ListOrganisationsRequest, Organisation};
use askama::Template;
use service::{Auth, deadline};
use tokio::task::JoinHandle;
use tracing::Instrument as _;

use super::request_context;
use crate::http::clients::{Gateway, OPTIONAL_CALL_TIMEOUT};

tokio::task_local! {
    /// The calls for the navbar of the current request. `None` without a session.
    static CALLS: RefCell<Option<Calls>>;
}

#[derive(Template)]
#[template(path = "navbar.html")]
pub(crate) struct Navbar {
    person: String,
    user_id: String,
    /// The identifier of the organisation whose page this is. Empty on other pages.
    current: String,
    /// The name of that organisation, if the person may create another one below it.
    parent: Option<String>,
    menu: Menu,
    /// The number of access requests that wait for a decision of the person.
    waiting: i32,
}

/// The menu of organisations.
#[derive(Default)]
struct Menu {
    /// The organisations beside the current one, or the person's own: the first few by name.
    organisations: Vec<Organisation>,
    /// True if the person may create an organisation that is below no other.
    may_create: bool,
}

/// The calls for the navbar of one page.
///
/// Most forms lead to another page and need no navbar. So the calls begin when a browser opens a page, or when a
/// form leads to no other page.
pub(crate) struct Calls {
    gateway: Gateway,
    person: Auth,
    current: String,
    parent: Option<String>,
    organisations: Option<JoinHandle<Menu>>,
    waiting: Option<JoinHandle<i32>>,
}

/// Runs a request whose handlers may call [`set`] and [`change`].
pub(super) fn scope<F: Future>(request: F) -> impl Future<Output = F::Output> {
    CALLS.scope(RefCell::default(), request)
}

/// Sets the calls for the navbar.
pub(super) fn set(calls: Calls) {
    let _ = CALLS.try_with(|current| current.replace(Some(calls)));
}

/// Changes the calls for the navbar, if there is one.
pub(crate) fn change(change: impl FnOnce(&mut Calls)) {
    let _ = CALLS.try_with(|calls| calls.borrow_mut().as_mut().map(change));
}

/// Returns the navbar of the current request. `None` if nobody is signed in.
pub(super) async fn finish() -> Option<Navbar> {
    let (person, calls) = request_context::person().zip(CALLS.with(RefCell::take))?;
    Some(calls.finish(person).await)
}

impl Calls {
    pub fn prepare(gateway: &Gateway, person: &Auth) -> Self {
        let gateway = gateway.clone();
        let person = person.clone();
        Self {
            gateway,
            person,
            current: String::new(),
            parent: None,
            organisations: None,
            waiting: None,
        }
    }

    /// Begins to count the access requests.
    pub fn count_requests(&mut self) {
        let calls = waiting(self.gateway.clone(), self.person.clone());
        self.waiting = Some(tokio::spawn(calls.in_current_span()));
    }

    /// Begins to list the person's own organisations.
    pub fn list_own(&mut self) {
        self.list(String::new());
    }

    /// Begins to list the organisations beside the one whose page this is.
    pub fn list_beside(&mut self, organisation: &Organisation, may_create_below: bool) {
        self.parent = may_create_below.then(|| organisation.display_name.clone());
        self.current.clone_from(&organisation.id);
        self.list(organisation.parent_id.clone());
    }

    fn list(&mut self, parent_id: String) {
        let calls = menu(self.gateway.clone(), self.person.clone(), parent_id);
        self.organisations = Some(tokio::spawn(calls.in_current_span()));
    }

    /// Waits for all answers, and begins the calls that have not begun.
    async fn finish(mut self, person: String) -> Navbar {
        if self.organisations.is_none() {
            self.list_own();
        }
        if self.waiting.is_none() {
            self.count_requests();
        }
        let mut navbar = Navbar {
            person,
            user_id: request_context::user().unwrap_or_default().id,
            current: self.current,
            parent: self.parent,
            menu: Menu::default(),
            waiting: 0,
        };
        if let Some(calls) = self.organisations {
            navbar.menu = calls.await.unwrap_or_default();
        }
        if let Some(calls) = self.waiting {
            navbar.waiting = calls.await.unwrap_or_default();
        }
        navbar
    }
}

async fn menu(gateway: Gateway, person: Auth, parent_id: String) -> Menu {
    let request = ListOrganisationsRequest {
        parent_id,
        order_by: "display_name".to_owned(),
        page_size: 7,
        ..Default::default()
    };
    let mut organisations = gateway.organisations(person.clone());
    let (listed, may_create) = tokio::join!(
        deadline::within(OPTIONAL_CALL_TIMEOUT, organisations.list_organisations(request)),
        deadline::within(
            OPTIONAL_CALL_TIMEOUT,
            gateway.allows_at_platform(person, "organisations.create")
        ),
    );
    Menu {
        organisations: listed
            .and_then(Result::ok)
            .map(|it| it.into_inner().organisations)
            .unwrap_or_default(),
        may_create: matches!(may_create, Some(Ok(true))),
    }
}

async fn waiting(gateway: Gateway, person: Auth) -> i32 {
    let request = ListAccessRequestsRequest {
        decidable: true,
        show_total: true,
        page_size: 1,
        ..Default::default()
    };
    let mut requests = gateway.access_requests(person);
    let answer =
        deadline::within(OPTIONAL_CALL_TIMEOUT, requests.list_access_requests(request)).await;
    answer.and_then(Result::ok).map(|it| it.into_inner().total_size).unwrap_or_default()
}
