//! Applications, and the access that members have to them.

mod create;
mod get;
mod grant_access;
mod list;
mod list_access;
mod remove;
mod rotate_callback_secret;
mod rotate_client_secret;
mod update;
mod withdraw_access;

use serde::Serialize;
use utoipa::ToSchema;

use super::{
    answer::Answer,
    openapi::{Field, Routes},
};
use crate::http::{
    clients::Gateway,
    problem::Problem,
    timestamp::{Stamp, stamp_of},
};

pub(crate) fn routes() -> Routes<Gateway> {
    let (all, one) = ("/api/organisations/{id}/applications", "/api/applications/{id}");
    let callback_secret = "/api/applications/{id}/callback-secret";
    let client_secret = "/api/applications/{id}/client-secret";
    let access = "/api/organisations/{id}/applications/{application_id}/access";
    let access_of = "/api/organisations/{id}/applications/{application_id}/access/{user_id}";
    Routes::new()
        .post(all, create::create, create::about())
        .get(all, list::list, list::about())
        .get(one, get::get, get::about())
        .patch(one, update::update, update::about())
        .delete(one, remove::remove, remove::about())
        .post(
            callback_secret,
            rotate_callback_secret::rotate_callback_secret,
            rotate_callback_secret::about(),
        )
        .post(
            client_secret,
            rotate_client_secret::rotate_client_secret,
            rotate_client_secret::about(),
        )
        .get(access, list_access::list_access, list_access::about())
        .put(access_of, grant_access::grant_access, grant_access::about())
        .delete(access_of, withdraw_access::withdraw_access, withdraw_access::about())
        .tagged("applications")
}

/// An application that people sign in to.
#[derive(Serialize, ToSchema)]
struct Application {
    id: String,
    organisation_id: String,
    display_name: String,
    /// The URLs to which people may go after they have signed in. After they accept an invitation for this
    /// application, they go to the first one, unless there is an `initiate_login_url`.
    redirect_urls: Vec<String>,
    /// The hosts that an invitation may use in `callback_url`.
    callback_hosts: Vec<String>,
    /// The role that a member gets if access is given without a role.
    default_role: String,
    /// True if accepting an invitation for this application also gives access to it.
    assign_on_invite: bool,
    /// True if the application cannot keep a secret, because it runs in browsers or on people's devices.
    public: bool,
    /// True if everybody with an account can sign in. Otherwise only people with access can.
    open: bool,
    /// True if people sign in on behalf of one organisation.
    organisation_needed: bool,
    /// The URLs to which people may go after they have signed out.
    logout_urls: Vec<String>,
    /// The URL at which the application starts a sign-in. It may be empty.
    initiate_login_url: String,
    /// The algorithm that signs ID tokens: `RS256` or `ES256`.
    id_token_algorithm: String,
    /// What the application may ask people for, besides `openid`.
    scopes: Vec<String>,
    /// The URL that gets a logout token when a person's session has ended. It may be empty.
    backchannel_logout_url: String,
    /// True if the organisations below can see and use the application.
    for_organisations_below: bool,
    /// The time until which the earlier client secret is valid, too.
    earlier_client_secret_expires_at: Option<Stamp>,
    etag: String,
    created_at: Option<Stamp>,
    updated_at: Option<Stamp>,
}

impl From<api::organisation::v1::Application> for Application {
    fn from(application: api::organisation::v1::Application) -> Self {
        Self {
            id: application.id,
            organisation_id: application.organisation_id,
            display_name: application.display_name,
            redirect_urls: application.redirect_urls,
            callback_hosts: application.callback_hosts,
            default_role: application.default_role,
            assign_on_invite: application.assign_on_invite,
            public: application.public,
            open: application.open,
            organisation_needed: application.organisation_needed,
            logout_urls: application.logout_urls,
            initiate_login_url: application.initiate_login_url,
            id_token_algorithm: application.id_token_algorithm,
            scopes: application.scopes,
            backchannel_logout_url: application.backchannel_logout_url,
            for_organisations_below: application.for_organisations_below.unwrap_or(true),
            earlier_client_secret_expires_at: stamp_of(
                application.earlier_client_secret_expires_at,
            ),
            etag: application.etag,
            created_at: stamp_of(application.created_at),
            updated_at: stamp_of(application.updated_at),
        }
    }
}

/// A member's access to an application.
#[derive(Serialize, ToSchema)]
struct ApplicationAccess {
    application_id: String,
    /// The organisation on whose behalf the member has access.
    organisation_id: String,
    user_id: String,
    email: String,
    display_name: String,
    /// The keys of the member's roles in the application, sorted.
    roles: Vec<String>,
    created_at: Option<Stamp>,
}

impl From<api::organisation::v1::ApplicationAccess> for ApplicationAccess {
    fn from(access: api::organisation::v1::ApplicationAccess) -> Self {
        Self {
            application_id: access.application_id,
            organisation_id: access.organisation_id,
            user_id: access.user_id,
            email: access.email,
            display_name: access.display_name,
            roles: access.roles,
            created_at: stamp_of(access.created_at),
        }
    }
}

/// Builds the response of every endpoint that returns one application.
fn respond(
    application: Option<api::organisation::v1::Application>,
) -> Result<Answer<Application>, Problem> {
    let application = Application::from(application.ok_or_else(Problem::internal)?);
    let etag = application.etag.clone();
    Ok(Answer::of(application).with_etag(&etag))
}

/// The body fields that creating and changing an application share.
fn fields() -> [Field; 12] {
    [
        Field::texts(
            "redirect_urls",
            "Absolute https URLs. People may go there after they have signed in.",
        ),
        Field::texts("callback_hosts", "The hosts that an invitation may use in `callback_url`."),
        Field::text("default_role", "The role if access is given without one; `user` if left out."),
        Field::flag(
            "assign_on_invite",
            "True if accepting an invitation for it also gives access.",
        ),
        Field::flag("open", "True if everybody with an account can sign in."),
        Field::flag("organisation_needed", "True if people sign in on behalf of one organisation."),
        Field::texts(
            "logout_urls",
            "Absolute https URLs. People may go there after they have signed out.",
        ),
        Field::text(
            "initiate_login_url",
            "The https URL at which the application starts a sign-in. People go there after they accept an invitation.",
        ),
        Field::text(
            "id_token_algorithm",
            "The algorithm that signs ID tokens: `RS256` or `ES256`; `RS256` if left out.",
        ),
        Field::texts(
            "scopes",
            "What the application may ask people for, besides `openid`: any of `profile`, `email`, `phone`, `organisations`, `offline_access` and `api`. A new application gets all except `api` if this is left out. With `api`, it uses this API with the rights of the person who is signed in. Only somebody who manages the applications of the platform can add `api`.",
        ),
        Field::text(
            "backchannel_logout_url",
            "The https URL that gets a logout token when a person's session has ended (OpenID Connect Back-Channel Logout).",
        ),
        Field::flag(
            "for_organisations_below",
            "True if the organisations below can see and use the application; true if left out.",
        ),
    ]
}
