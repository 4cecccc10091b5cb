use std::sync::Arc;

use askama::{DynTemplate, Template};
use axum::{
    Extension,
    body::Body,
    http::{StatusCode, header::CONTENT_LENGTH},
    response::{Html, IntoResponse as _, Response},
};

use super::navbar::Navbar;
use crate::http::problem::Problem;

/// A page that is not rendered yet, because it waits for the bar at its top.
#[derive(Clone)]
pub(super) struct Page(Arc<dyn DynTemplate + Send + Sync>);

/// Answers with a page. The middleware [`super::request_context::follow_user`] renders it.
pub(crate) fn page(
    status: StatusCode,
    template: impl Template + Send + Sync + 'static,
) -> Response {
    (status, Extension(Page(Arc::new(template))), Html("")).into_response()
}

impl Page {
    /// Renders the page as the body of its response. Askama escapes every value in a template.
    pub fn render(self, mut response: Response, navbar: Option<Navbar>) -> Response {
        match self.0.dyn_render_with_values(&("navbar", &navbar as &dyn std::any::Any)) {
            Ok(html) => {
                response.headers_mut().remove(CONTENT_LENGTH);
                response.map(|_| Body::from(kernel::isolate_in_html(html)))
            }
            Err(error) => {
                tracing::error!(%error, "a page cannot be rendered");
                Problem::internal().into_response()
            }
        }
    }
}
