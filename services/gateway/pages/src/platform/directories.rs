use api::identity::v1::{
    Directory, ListDirectoriesRequest, ListWorkDomainsRequest, ListWorkDomainsResponse,
    ReleaseWorkDomainRequest,
};
use askama::Template;
use axum::{
    extract::State,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    FormErrors, SignedIn, Submitted,
    http::{clients::Gateway, input::Query, problem::Problem},
    page,
};
use service::Auth;
use tonic::Code;

use super::{directory::checklist::domain_trouble, tabs};
use crate::{
    form_messages,
    lists::{self, Choices, List},
    tabs::Tabs,
};

/// The choices of the list: the value of `state`, its message, and the request's `with_conflicts`.
const CHOICES: [(&str, &str, bool); 3] = [
    ("", "directories.all", false),
    ("conflicts", "directories.in-conflict", true),
    ("secret", "directories.secret", false),
];

#[derive(Template)]
#[template(path = "platform/directories.html")]
struct Directories {
    tabs: Tabs,
    list: List,
    choices: Choices,
    found: Vec<Directory>,
    /// The work domains that no directory has any more.
    domains: ListWorkDomainsResponse,
    errors: FormErrors,
}

/// `GET /platform/directories?query=&state=&page_token=&domain_token=`: lists the directories, and the work domains
/// without one.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 for everybody but the platform owner.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    parameters: Query,
) -> Result<Response, Problem> {
    show(&gateway, person, parameters, FormErrors::default()).await
}

/// `POST /platform/directories`: releases a work domain, and leads back to the list (303).
///
/// Errors: 422 with the list if a directory has the domain again.
pub(super) async fn release(
    State(gateway): State<Gateway>,
    parameters: Query,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let request = ReleaseWorkDomainRequest { domain: form.text("release").to_owned() };
    match form.submit(gateway.directories(person.clone()).release_work_domain(request)).await {
        Ok(_) => Ok(Redirect::to("/platform/directories?saved=domain-released").into_response()),
        Err(rejection) => {
            show(&gateway, person, parameters, rejection.explain(form_messages::WORK_DOMAIN)?).await
        }
    }
}

async fn show(
    gateway: &Gateway,
    person: Auth,
    mut parameters: Query,
    errors: FormErrors,
) -> Result<Response, Problem> {
    let of_domains =
        ListWorkDomainsRequest { page_size: 100, page_token: parameters.text("domain_token") };
    let mut list =
        List::read("/platform/directories".to_owned(), parameters, &["query", "state"], &[])?;
    let tabs = tabs(gateway, &person, "directories").await?;
    let request = ListDirectoriesRequest {
        page_size: 50,
        page_token: list.page_token.clone(),
        query: list.get("query").to_owned(),
        with_conflicts: lists::chosen(&CHOICES, list.get("state")),
        with_secret_warning: list.get("state") == "secret",
        root_id: String::new(),
    };
    let mut directories = gateway.directories(person);
    let listed = directories.list_directories(request).await?.into_inner();
    let domains = match directories.list_work_domains(of_domains).await {
        // Serves 0.6: its identity service has no work domains.
        Err(status) if status.code() == Code::Unimplemented => ListWorkDomainsResponse::default(),
        answer => answer?.into_inner(),
    };
    list.next_page_token = listed.next_page_token;
    let choices = lists::choices(&CHOICES);
    let found = listed.directories;
    Ok(page(errors.status(), Directories { tabs, list, choices, found, domains, errors }))
}
