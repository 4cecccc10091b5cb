//! The gateway serves the REST endpoints and the pages on one port.
//!
//! It owns no data. It calls the service that owns the data, usually with the token of the caller, and that
//! service decides what the caller may do. The gateway checks a permission itself only for the mailbox and for the
//! metrics on the status page.
//!
//! [`gateway_web`] has what all routes share, and [`gateway_pages`] the pages for people. This crate has the other
//! routes, and the tests of the whole. Each of its layers uses only those above it in this table.
//!
//! | Layer | Content |
//! |---|---|
//! | `api` | the REST endpoints, and their OpenAPI document |
//! | `openid` | the endpoints of OpenID Connect, by which applications sign people in |
//! | `scim` | the endpoint of SCIM, by which directories send their users and groups |
//! | `mailbox` | the emails of the embedded mode, which stay on this machine |
//! | `middleware` | the steps that every request passes |

mod api;
mod mailbox;
mod middleware;
mod openid;
mod scim;

#[cfg(test)]
mod tests;

pub use gateway_web::language::set_strict_texts;
use gateway_web::{
    http::{clients::Gateway, fallback, untrusted_proxy::SignInSources},
    unknown_path,
};
use languages::Languages;
use mail::Mail;
use service::{Infra, Module};

use crate::middleware::surround;

// Templates call these as `crate::…`.
use gateway_web::{markup, translate, translate_with};

/// Builds the gateway as a module that can run.
///
/// The routes of the mailbox exist only if this process has a mailbox.
pub fn build(infra: &Infra, languages: &'static Languages) -> anyhow::Result<Module> {
    let gateway = Gateway {
        peers: infra.peers("gateway")?,
        clock: infra.clock.clone(),
        has_mailbox: infra.has_mailbox(),
        has_example: infra.has_example(),
        public_url: infra.settings.public_url.as_str().into(),
        is_https: infra.settings.public_url.starts_with("https:"),
        has_passkeys: url::Url::parse(&infra.settings.public_url)
            .is_ok_and(|url| url.domain().is_some()),
        trusted_proxies: infra.settings.trusted_proxies.as_slice().into(),
        sign_in_sources: SignInSources::measured(),
        known_staff: Default::default(),
        user_info_calls: Default::default(),
        introspection_calls: Default::default(),
        status_targets: infra.settings.status_targets.as_slice().into(),
    };
    let peers = gateway.peers.clone();
    let mut routes = api::routes().merge(openid::routes()).map(|router| {
        router.merge(scim::routes()).merge(gateway_pages::routes()).with_state(gateway.clone())
    });
    if let Some(Mail::Mailbox(mailbox)) = &infra.mail {
        let access = infra.settings.mailbox_access();
        routes = routes.merge(mailbox::routes(mailbox.clone(), access, gateway.clone()));
    }
    let routes = api::openapi::serve(routes)
        .fallback(move |request: axum::extract::Request| unknown_path(gateway, request))
        .method_not_allowed_fallback(fallback::wrong_method);
    Ok(Module {
        http: Some(surround(routes, &infra.settings, infra.clock.clone(), peers, languages)),
        ..Module::new("gateway")
    })
}
