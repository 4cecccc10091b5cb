//! The endpoints of OpenID Connect, by which applications of any make sign people in.
//!
//! They translate between HTTP and the identity service, which decides everything. Applications find them in
//! the discovery document, so the OpenAPI document has only that one. What the pages need too is in
//! [`gateway_web::openid`].
//!
//! | Module | Content |
//! |---|---|
//! | `discovery`, `keys` | documents that applications read once in a while |
//! | `authorise`, `logout` | endpoints to which applications send people |
//! | `token`, `device`, `user_info`, `introspect`, `revoke` | endpoints that applications call |
//! | `front_channel`, `client` | readers for requests |
//! | `sites` | access for pages of other sites |

mod authorise;
mod client;
mod consent;
mod device;
mod discovery;
mod front_channel;
mod introspect;
mod keys;
mod logout;
mod organisation_choice;
mod revoke;
mod sites;
mod token;
mod user_info;

pub(crate) use sites::allow_every_site;

use gateway_web::{
    http::{
        clients::Gateway,
        routing::{get, get_post, post},
    },
    openid::authorisation,
};

use crate::api::openapi::{Operation, Routes};

pub(crate) fn routes() -> Routes<Gateway> {
    let discovery = Operation::get("/.well-known/openid-configuration", 200)
        .named("getOpenIdConfiguration", "Read the OpenID Connect discovery document")
        .for_everybody()
        .answers_object()
        .handle(discovery::show);
    let metadata = Operation::get("/.well-known/oauth-authorization-server", 200)
        .named("getAuthorizationServerMetadata", "Read the same document at its path for OAuth 2.0")
        .for_everybody()
        .answers_object()
        .handle(discovery::show);
    Routes::new().add("openid", vec![discovery, metadata]).map(|router| {
        router
            .route(authorisation::PATH, get_post(authorise::authorise, authorise::authorise))
            .route(logout::PATH, get_post(logout::sign_out, logout::sign_out))
            .route("/oauth2/token", post(token::issue))
            .route(device::PATH, post(device::start))
            .route("/oauth2/userinfo", get_post(user_info::show, user_info::show))
            .route("/oauth2/introspect", post(introspect::introspect))
            .route("/oauth2/revoke", post(revoke::revoke))
            .route("/oauth2/keys", get(keys::list))
    })
}
