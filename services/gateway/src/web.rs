//! What all pages share: language, layout, session and forms.

pub(crate) mod bar;
pub(crate) mod chart;
mod credentials;
pub(crate) mod csv;
pub(crate) mod errors;
pub(crate) mod escape;
pub(crate) mod face;
mod failure;
pub(crate) mod form;
pub(crate) mod language;
pub(crate) mod layout;
pub(crate) mod look;
pub(crate) mod notice;
pub(crate) mod parts;
pub(crate) mod refusal;
pub(crate) mod second_factor;
pub(crate) mod session;
pub(crate) mod sign_in_form;
pub(crate) mod time;
pub(crate) mod top;

use axum::{
    Router,
    middleware::{from_fn, from_fn_with_state},
};
use kernel::Clock;

use crate::http::bounds;

/// Lets all routes know the language and the person of a request, and shows errors to a browser as pages.
pub(crate) fn apply(router: Router, clock: Clock) -> Router {
    router
        .layer(from_fn(failure::show_problems_as_pages))
        .layer(from_fn_with_state(clock, top::follow_user))
        // Pages are rendered in the layer above, after their handlers have returned.
        .layer(bounds::catch_panics())
        .layer(from_fn(language::follow_reader))
}
