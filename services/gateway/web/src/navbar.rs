//! The navigation of a signed-in person: a sidebar, which a top bar opens on phones.
//!
//! Its calls run at the same time as those of the page. Without an answer in time the navbar shows less, and the
//! page is as usual.

use std::{cell::RefCell, sync::PoisonError};

use api::organisation::v1::{
    AccessRequestState, InvitationState, ListAccessRequestsRequest, ListInvitationsRequest,
    ListOrganisationsRequest, Organisation, OrganisationName,
};
use askama::Template;
use axum::http::Uri;
use kernel::Permission;
use service::{Auth, deadline};
use tokio::task::JoinHandle;
use tracing::Instrument as _;

use crate::{
    http::clients::{Gateway, OPTIONAL_CALL_TIMEOUT},
    request_context,
    theme::platform_name,
};

/// The number of staff that a gateway remembers.
const KNOWN_STAFF: usize = 10_000;

tokio::task_local! {
    /// The calls for the navbar of the current request. `None` without a session.
    static CALLS: RefCell<Option<Calls>>;
}

#[derive(Template)]
#[template(path = "navbar.html")]
pub(crate) struct Navbar {
    person: String,
    user_id: String,
    place: Place,
    menu: Menu,
    is_staff: bool,
    /// The person's own links, which follow those of the place.
    links: Vec<Link>,
    /// The message with which the page begins, if a form has led to it.
    pub confirmation: Option<&'static str>,
}

impl Navbar {
    fn name(&self) -> String {
        if self.place.id.is_empty() { platform_name() } else { self.place.name.clone() }
    }

    /// Returns the links of the place, grouped by heading.
    fn groups(&self) -> impl Iterator<Item = &[Link]> {
        self.place.links.chunk_by(|one, next| one.heading == next.heading)
    }
}

/// The organisation or the platform whose page this is. Empty on other pages.
#[derive(Default)]
pub struct Place {
    pub id: String,
    pub parent_id: String,
    pub name: String,
    /// The organisations above it that the person may see, the highest first.
    pub above: Vec<OrganisationName>,
    /// The name of the tab that stays open at another organisation. Empty for the first one.
    pub tab: &'static str,
    /// True if its lists include sub-organisations.
    pub has_below: bool,
    pub may_create_below: bool,
    pub links: Vec<Link>,
}

impl Place {
    /// Returns the path that opens the current tab at another organisation.
    fn path_at(&self, organisation: &str) -> String {
        match self.tab {
            "" => format!("/organisations/{organisation}"),
            tab => format!("/organisations/{organisation}?tab={tab}"),
        }
    }
}

pub struct Link {
    pub path: String,
    /// The identifier of the message with its words.
    pub message: &'static str,
    /// The message of the heading that it stands under. Empty if it has none.
    pub heading: &'static str,
    pub icon: &'static str,
    pub is_current: bool,
    /// The number of things that wait there.
    pub count: i32,
}

/// The menu of organisations.
#[derive(Default)]
struct Menu {
    /// The organisations beside the current one, or the person's own: the first few by name.
    organisations: Vec<Organisation>,
    /// True if the person may create an organisation that is below no other.
    may_create: bool,
    /// True if the person may see the pages of the platform. `None` without an answer.
    is_staff: Option<bool>,
}

/// The calls for the navbar of one page.
///
/// Most forms lead to another page and need no navbar. So the calls begin when a browser opens a page, or when a
/// form leads to no other page.
pub struct Calls {
    gateway: Gateway,
    person: Auth,
    place: Place,
    /// The counts of the place's links, each with the link's message.
    counts: Vec<(&'static str, JoinHandle<i32>)>,
    organisations: Option<JoinHandle<Menu>>,
    waiting: Option<JoinHandle<i32>>,
}

/// Runs a request whose handlers may call [`set`] and [`change`].
pub(crate) fn scope<F: Future>(request: F) -> impl Future<Output = F::Output> {
    CALLS.scope(RefCell::default(), request)
}

/// Sets the calls for the navbar.
pub(crate) fn set(calls: Calls) {
    let _ = CALLS.try_with(|current| current.replace(Some(calls)));
}

/// Changes the calls for the navbar, if there is one.
pub fn change(change: impl FnOnce(&mut Calls)) {
    let _ = CALLS.try_with(|calls| calls.borrow_mut().as_mut().map(change));
}

/// Returns the navbar of the current request. `None` if nobody is signed in.
pub(crate) async fn finish(uri: &Uri) -> Option<Navbar> {
    let (person, calls) = request_context::person().zip(CALLS.with(RefCell::take))?;
    Some(calls.finish(person, uri).await)
}

impl Calls {
    pub(crate) fn prepare(gateway: &Gateway, person: &Auth) -> Self {
        let gateway = gateway.clone();
        let person = person.clone();
        Self {
            gateway,
            person,
            place: Place::default(),
            counts: Vec::new(),
            organisations: None,
            waiting: None,
        }
    }

    /// Begins to count the access requests.
    pub(crate) fn count_requests(&mut self) {
        let calls = waiting(self.gateway.clone(), self.person.clone(), String::new());
        self.waiting = Some(tokio::spawn(calls.in_current_span()));
    }

    /// Begins to list the person's own organisations.
    pub(crate) fn list_own(&mut self) {
        self.list(String::new());
    }

    /// Begins to list the organisations beside a place, and to count what waits there.
    pub fn enter(&mut self, place: Place, may_decide: bool) {
        let gateway = &self.gateway;
        let person = &self.person;
        self.counts.clear();
        if place.links.iter().any(|link| link.message == "invitations") {
            let calls = pending(gateway.clone(), person.clone(), place.id.clone(), place.has_below);
            self.counts.push(("invitations", tokio::spawn(calls.in_current_span())));
        }
        if may_decide {
            let calls = waiting(gateway.clone(), person.clone(), place.id.clone());
            self.counts.push(("requests", tokio::spawn(calls.in_current_span())));
        }
        self.list(place.parent_id.clone());
        self.place = place;
    }

    fn list(&mut self, parent_id: String) {
        let calls = menu(self.gateway.clone(), self.person.clone(), parent_id);
        self.organisations = Some(tokio::spawn(calls.in_current_span()));
    }

    /// Waits for all answers, and begins the calls that have not begun.
    async fn finish(mut self, person: String, uri: &Uri) -> Navbar {
        if self.organisations.is_none() {
            self.list_own();
        }
        // The person's own entry stands in where the place has none, so a page shows one number of requests.
        let lacks_requests = self.place.links.iter().all(|link| link.message != "requests");
        if lacks_requests && self.waiting.is_none() {
            self.count_requests();
        }
        let menu = match self.organisations {
            Some(listed) => listed.await.unwrap_or_default(),
            None => Menu::default(),
        };
        for (message, calls) in self.counts {
            if let Some(link) = self.place.links.iter_mut().find(|link| link.message == message) {
                link.count = calls.await.unwrap_or_default();
            }
        }
        let own = |path: &str, message, icon, count| Link {
            path: path.to_owned(),
            message,
            heading: "",
            icon,
            is_current: uri.path() == path,
            count,
        };
        let has_place = !self.place.links.is_empty();
        let mut links = vec![own("/", "home-title", if has_place { "user" } else { "home" }, 0)];
        if let Some(counted) = self.waiting.filter(|_| lacks_requests) {
            let waiting = counted.await.unwrap_or_default();
            links.push(own("/requests", "requests", "inbox", waiting));
        }
        if !has_place {
            links.push(own("/organisations", "organisations", "tree", 0));
        }
        let user = request_context::user().unwrap_or_default();
        let is_staff =
            user.is_platform_owner || remember_staff(&self.gateway, &user.id, menu.is_staff);
        if is_staff && self.place.id != kernel::Uuid::nil().to_string() {
            links.push(own("/platform", "platform", "shield", 0));
        }
        Navbar {
            person,
            user_id: user.id,
            place: self.place,
            menu,
            is_staff,
            links,
            confirmation: uri.query().and_then(|it| it.split('&').find_map(confirmation)),
        }
    }
}

/// Returns the message that says what a form has done, if this part of a query names one.
fn confirmation(parameter: &str) -> Option<&'static str> {
    Some(match parameter.strip_prefix("saved=")? {
        "1" => "account-saved",
        "account-deleted" => "account-saved.account-deleted",
        "application-removed" => "account-saved.application-removed",
        "directory-deleted" => "account-saved.directory-deleted",
        "domain-released" => "account-saved.domain-released",
        "social-provider-deleted" => "social-delete.done",
        "email-resent" => "account-saved.email-resent",
        "emails-allowed" => "allow-done",
        "mapping-deleted" => "account-saved.mapping-deleted",
        "role-deleted" => "account-saved.role-deleted",
        "signed-out" => "account-saved.signed-out",
        _ => return None,
    })
}

/// Keeps the answer to whether a user is staff, and returns the newest one. So a slow check takes no link away.
fn remember_staff(gateway: &Gateway, user: &str, answer: Option<bool>) -> bool {
    let mut known = gateway.known_staff.lock().unwrap_or_else(PoisonError::into_inner);
    let Some(is_staff) = answer else { return known.contains(user) };
    if !is_staff {
        known.remove(user);
    } else if known.len() < KNOWN_STAFF {
        known.insert(user.to_owned());
    }
    is_staff
}

async fn menu(gateway: Gateway, person: Auth, parent_id: String) -> Menu {
    let request = ListOrganisationsRequest {
        parent_id,
        order_by: "display_name".to_owned(),
        page_size: 7,
        ..Default::default()
    };
    let mut organisations = gateway.organisations(person.clone());
    let allows = async |permission: Permission| {
        let check = gateway.allows_at_platform(person.clone(), permission);
        deadline::within(OPTIONAL_CALL_TIMEOUT, check).await.and_then(Result::ok)
    };
    let (listed, may_create, is_staff) = tokio::join!(
        deadline::within(OPTIONAL_CALL_TIMEOUT, organisations.list_organisations(request)),
        allows(Permission::OrganisationsCreate),
        allows(Permission::OrganisationsRead),
    );
    Menu {
        organisations: listed
            .and_then(Result::ok)
            .map(|it| it.into_inner().organisations)
            .unwrap_or_default(),
        may_create: may_create == Some(true),
        is_staff,
    }
}

/// Counts the pending invitations of an organisation.
async fn pending(gateway: Gateway, person: Auth, organisation_id: String, recursive: bool) -> i32 {
    let request = ListInvitationsRequest {
        organisation_id,
        recursive,
        exclude_archived: true,
        states: vec![InvitationState::Pending.into()],
        only_total: true,
        ..Default::default()
    };
    let mut invitations = gateway.invitations(person);
    let answer =
        deadline::within(OPTIONAL_CALL_TIMEOUT, invitations.list_invitations(request)).await;
    answer.and_then(Result::ok).map(|it| it.into_inner().total_size).unwrap_or_default()
}

/// Counts the pending access requests as their pages list them: all at an organisation and below it, or without an
/// organisation those that the person can decide.
async fn waiting(gateway: Gateway, person: Auth, organisation_id: String) -> i32 {
    let request = ListAccessRequestsRequest {
        decidable: organisation_id.is_empty(),
        organisation_id,
        state: AccessRequestState::Pending.into(),
        exclude_archived: true,
        show_total: true,
        page_size: 1,
        ..Default::default()
    };
    let mut requests = gateway.access_requests(person);
    let answer =
        deadline::within(OPTIONAL_CALL_TIMEOUT, requests.list_access_requests(request)).await;
    answer.and_then(Result::ok).map(|it| it.into_inner().total_size).unwrap_or_default()
}
