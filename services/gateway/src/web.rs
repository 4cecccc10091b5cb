//! What all pages share: language, layout, session and forms.

pub(crate) mod avatar;
pub(crate) mod chart;
mod credentials;
pub(crate) mod csv;
mod error_page;
pub(crate) mod escape;
pub(crate) mod form;
pub(crate) mod form_errors;
pub(crate) mod form_rejection;
mod icon;
pub(crate) mod language;
pub(crate) mod layout;
pub(crate) mod navbar;
pub(crate) mod notice;
pub(crate) mod offer;
pub(crate) mod parts;
mod platform_branding;
pub(crate) mod request_context;
pub(crate) mod second_factor;
pub(crate) mod session;
pub(crate) mod sign_in_form;
pub(crate) mod theme;
pub(crate) mod time;

pub(crate) use {
    error_page::unknown_path,
    form::{Form, Submitted},
    form_errors::FormErrors,
    form_rejection::FormRejection,
    icon::icon,
    layout::page,
    session::SignedIn,
};

use axum::{
    Router,
    middleware::{from_fn, from_fn_with_state},
};
use kernel::Clock;
use service::Peers;

use crate::http::bounds;

/// Lets all routes know the language and the person of a request, and shows errors to a browser as pages.
pub(crate) fn apply(router: Router, clock: Clock, peers: Peers) -> Router {
    let platform = platform_branding::PlatformBranding::new(peers);
    router
        .layer(from_fn(error_page::show_problems_as_pages))
        .layer(from_fn_with_state((clock, platform), layout::render_pages))
        // Pages are rendered in the layer above, after their handlers have returned.
        .layer(bounds::catch_panics())
        .layer(from_fn(language::follow_reader))
}
