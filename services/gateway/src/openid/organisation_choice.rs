//! The page on which a person chooses the organisation for a sign-in.

use api::identity::v1::{AuthoriseRequest, OrganisationNeeded, authorise_response::Next};
use askama::Template;
use gateway_web::{
    http::clients::Gateway,
    just_joined,
    openid::{
        authorisation::{PATH, SEARCH, to_request},
        parameters::Parameters,
        reply::ClientRedirect,
    },
};
use service::Auth;

/// The most organisations that the page lists without offering a search.
const SHORT_LIST: usize = 10;

#[derive(Template)]
#[template(path = "openid/organisation.html")]
pub(super) struct OrganisationChoice {
    application: String,
    needed: OrganisationNeeded,
    /// The application's request, without the search.
    request: Parameters,
    search: String,
    redirect: ClientRedirect,
}

impl OrganisationChoice {
    pub(super) fn new(
        application: String,
        needed: OrganisationNeeded,
        mut request: Parameters,
        redirect: ClientRedirect,
    ) -> Self {
        let search = request.take(SEARCH);
        Self { application, needed, request, search, redirect }
    }

    /// Returns the path of the request that chooses an organisation.
    pub(super) fn path_of(&self, organisation: &str) -> String {
        self.request.with("organisation", organisation).to_path(PATH)
    }

    /// Returns the organisation that the person has just joined, if they can choose it. After an error, they choose.
    pub(super) async fn find_joined(&self, gateway: &Gateway, person: &Auth) -> Option<String> {
        let joined = just_joined::organisation().filter(|_| self.search.is_empty())?;
        let is_in = |list: &OrganisationNeeded| list.organisations.iter().any(|it| it.id == joined);
        if is_in(&self.needed) {
            return Some(joined);
        }
        if !self.needed.has_more {
            return None;
        }
        let search =
            AuthoriseRequest { organisation_search: joined.clone(), ..to_request(&self.request) };
        let answer = gateway.open_id(person.clone()).authorise(search).await.ok()?.into_inner();
        matches!(answer.next, Some(Next::Organisation(found)) if is_in(&found)).then_some(joined)
    }

    fn offers_search(&self) -> bool {
        self.needed.organisations.len() > SHORT_LIST || !self.search.is_empty()
    }
}
