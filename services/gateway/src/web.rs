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

use std::{pin::pin, sync::Arc};

use axum::{extract::Request, response::Response};
use kernel::Clock;
use service::Peers;

use self::platform_branding::PlatformBranding;
use crate::http::bounds;

/// The middleware of the pages.
pub(crate) struct Pages {
    clock: Clock,
    platform: Arc<PlatformBranding>,
}

impl Pages {
    pub fn new(clock: Clock, peers: Peers) -> Self {
        Self { clock, platform: PlatformBranding::new(peers) }
    }

    /// Lets a route know the language and the person of a request, and shows errors to a browser as pages.
    pub async fn serve(
        &self,
        request: Request,
        next: impl AsyncFnOnce(Request) -> Response,
    ) -> Response {
        let answer = async move |request| error_page::show_problems_as_pages(request, next).await;
        // A page is rendered after its handler has returned, and may panic then.
        let rendered = async move |request| {
            bounds::catch_panic(pin!(layout::render_pages(self, request, answer))).await
        };
        language::follow_reader(request, rendered).await
    }
}
