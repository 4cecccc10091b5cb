//! The pages of one's own account.

mod addresses;
mod data;
mod directory;
mod erase;
mod factors;
mod mails;
mod password;
mod phone;
mod sessions;
mod social;
mod update;
mod waiting_address;

use api::{
    identity::v1::{
        Challenge, FactorKind, ListFactorsResponse, ListSessionsRequest, SocialProviderChoice, User,
    },
    organisation::v1::{
        AccessRequest, AccessRequestState, ListOwnAccessRequestsRequest,
        ListSubjectMembershipsRequest, Membership, MembershipState, SignInFactor,
    },
};
use askama::Template;
use axum::{
    Router,
    extract::State,
    http::{StatusCode, header::LOCATION},
    response::{IntoResponse as _, Response},
};
use gateway_web::{
    FormErrors, SignedIn,
    http::{
        clients::Gateway, input::Query, problem::Problem, routing::get_post,
        security_headers::allow_redirects,
    },
    offer::Offer,
    page, request_context, time, translate, translate_count,
};
use service::Auth;
use tonic::Status;

use crate::{
    challenge::{email_changes, list_factors},
    last_owner, own_invitations,
    person_name::TypedName,
    rights::role_list,
    sign_in::takes_everybody,
};

pub(crate) fn routes() -> Router<Gateway> {
    Router::new()
        .route("/account", get_post(show, update::update))
        .route("/account/password", get_post(show, password::change))
        .route("/account/address", get_post(show, addresses::request))
        .route("/account/recovery-address", get_post(show, addresses::request_recovery))
        .route("/account/phone", get_post(phone::show, phone::change))
        .route("/account/factors", get_post(show, factors::change))
        .route("/account/directory", get_post(show, directory::connect))
        .route("/account/social", get_post(show, social::change))
        .route("/account/sessions", get_post(show, sessions::revoke))
        .route("/account/waiting-address", get_post(show, waiting_address::change))
        .route("/account/mails", get_post(show, mails::allow))
        .route("/account/data", get_post(show, data::download))
        .route("/account/erase", get_post(show, erase::erase))
        .merge(addresses::link_routes())
}

#[derive(Template)]
#[template(path = "account/show.html")]
struct Account {
    user: User,
    name: TypedName,
    /// The name of the directory for the account's address. Empty if its domain has no directory.
    directory: String,
    /// True if that directory replaces the social providers.
    needs_directory: bool,
    /// The social providers that the person can still connect.
    providers: Vec<SocialProviderChoice>,
    /// The typed new addresses.
    typed: [String; 2],
    /// The phone number in its form.
    phone: String,
    /// A sentence about what the person has just done.
    notice: Option<String>,
    sessions: Vec<Session>,
    /// `None` if they could not be read.
    factors: Option<ListFactorsResponse>,
    /// The changes of the addresses that wait.
    changes: Vec<Challenge>,
    /// A sentence about the emails that the address does not get, if the person can allow them again.
    suppression: Option<String>,
    /// The invitations that the person can accept.
    invitations: Vec<Offer>,
    organisations: Vec<Organisation>,
    has_more_organisations: bool,
    /// The name of an organisation whose last owner the person is.
    last_owner_of: Option<String>,
    /// The person's access requests that wait for a decision.
    requests: Vec<AccessRequest>,
    errors: FormErrors,
}

/// A signed-in browser or client.
struct Session {
    id: String,
    device: String,
    /// Markup.
    last_used: String,
    is_current: bool,
    /// The names of the applications that the person has signed in to with it.
    applications: String,
}

struct Organisation {
    id: String,
    name: String,
    roles: String,
}

impl Account {
    async fn read(gateway: &Gateway, person: &Auth, errors: FormErrors) -> Result<Self, Status> {
        let mut sessions = gateway.sessions(person.clone());
        let mut memberships = gateway.memberships(person.clone());
        let of_person = ListSubjectMembershipsRequest { page_size: 100, ..Default::default() };
        let (sessions, invitations, own, requests) = tokio::try_join!(
            sessions.list_sessions(ListSessionsRequest { page_size: 100, ..Default::default() }),
            own_invitations::waiting(gateway, person),
            memberships.list_subject_memberships(of_person),
            own_requests(gateway, person),
        )?;
        let sessions = sessions.into_inner().sessions.into_iter().map(|session| Session {
            id: session.id,
            device: match session.device_name {
                name if name.is_empty() => translate("device-unknown"),
                name => name,
            },
            last_used: time::said("when-used", &session.last_used_at),
            is_current: session.is_current,
            applications: session
                .applications
                .into_iter()
                .map(|it| it.display_name)
                .collect::<Vec<_>>()
                .join(", "),
        });
        let user = request_context::user().unwrap_or_default();
        let own = own.into_inner();
        let (directory, factors, changes, suppression, last_owner_of) = tokio::join!(
            gateway.find_directory(&user.email),
            list_factors(gateway, person, ""),
            email_changes(gateway, person, ""),
            mails::suppression(gateway, person, &user.email),
            last_owner::find_organisation(gateway, person, &own.memberships),
        );
        let needs_directory = takes_everybody(&directory) || !user.directory_id.is_empty();
        let mut providers = directory.social_providers;
        providers.retain(|provider| {
            let mut linked = factors.iter().flat_map(|it| &it.linked_identities);
            user.directory_id.is_empty() && !linked.any(|it| it.provider_id == provider.id)
        });
        Ok(Self {
            name: TypedName::of(&user),
            phone: user.phone.clone(),
            directory: directory.display_name,
            needs_directory,
            providers,
            user,
            changes,
            factors,
            suppression,
            typed: Default::default(),
            notice: None,
            sessions: sessions.collect(),
            invitations,
            organisations: active_organisations(own.memberships),
            has_more_organisations: !own.next_page_token.is_empty(),
            last_owner_of,
            requests,
            errors,
        })
    }

    fn page(self) -> Response {
        // Accepting an invitation can lead to an application.
        allow_redirects(page(self.errors.status(), self))
    }

    /// Returns true if a change of the phone number needs a second factor, and so has its own page.
    fn guards_phone(&self) -> bool {
        !self.has_password()
            || self.factors.as_ref().is_some_and(|it| {
                !it.factors.is_empty()
                    || it
                        .sign_in_policy
                        .is_some_and(|policy| policy.sign_in_factor() > SignInFactor::None)
            })
    }

    fn has_password(&self) -> bool {
        self.user.has_password != Some(false)
    }

    /// Returns false if only SSO lets the person in.
    fn has_own_way_in(&self) -> bool {
        self.has_password() || self.user.is_passwordless()
    }

    /// Returns the number of passkeys that sign the person in. After SSO, a passkey is only a second factor.
    fn passkey_count(&self) -> usize {
        let factors = self.factors.iter().flat_map(|it| &it.factors);
        factors.filter(|it| self.has_own_way_in() && it.kind() == FactorKind::Passkey).count()
    }

    fn password_heading(&self) -> String {
        translate(if self.has_password() { "account-password" } else { "account-add-password" })
    }

    fn has_remembered_browsers(&self) -> bool {
        self.factors.as_ref().is_some_and(|it| it.remembered_browsers > 0)
    }
}

/// Returns a message with a count of the API.
fn translate_number(message: &str, count: &i32) -> String {
    translate_count(message, usize::try_from(*count).unwrap_or_default())
}

/// Returns the organisations that the person is an active member of, each with the person's roles there.
fn active_organisations(memberships: Vec<Membership>) -> Vec<Organisation> {
    let active = memberships.into_iter().filter(|it| it.state() == MembershipState::Active);
    let organisations = active.map(|membership| Organisation {
        id: membership.organisation_id,
        name: membership.organisation_display_name,
        roles: role_list(&membership.role_display_names),
    });
    organisations.collect()
}

/// Returns the person's own access requests that nobody has decided yet.
async fn own_requests(gateway: &Gateway, person: &Auth) -> Result<Vec<AccessRequest>, Status> {
    let state = AccessRequestState::Pending.into();
    let request = ListOwnAccessRequestsRequest { state, page_size: 100, ..Default::default() };
    let mut requests = gateway.access_requests(person.clone());
    Ok(requests.list_own_access_requests(request).await?.into_inner().access_requests)
}

/// `GET /account`: shows the own account.
///
/// Errors: 303 to the sign-in page without a session.
async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    mut query: Query,
) -> Result<Response, Problem> {
    let mut account = Account::read(&gateway, &person, FormErrors::default()).await?;
    if !query.text("erase").is_empty() {
        account.notice = Some(translate("erase-once-more"));
    }
    if !query.text("again").is_empty() {
        account.notice = Some(translate("account-once-more"));
    }
    if !query.text("data").is_empty() {
        account.notice = Some(translate("account-data.once-more"));
    }
    if !query.text("password").is_empty() {
        account.notice = Some(translate("password-once-more"));
    }
    Ok(account.page())
}

/// Shows the account with these errors, if there are any.
async fn show_with(
    gateway: &Gateway,
    person: &Auth,
    errors: FormErrors,
) -> Result<Response, Problem> {
    Ok(Account::read(gateway, person, errors).await?.page())
}

/// Leads back to the account, which says that the change is saved.
fn done() -> Response {
    (StatusCode::SEE_OTHER, [(LOCATION, "/account?saved=1")]).into_response()
}
