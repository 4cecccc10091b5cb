//! The theme: the style sheet, and the branding colours and logos of organisations.

use api::organisation::v1::GetLogoRequest;
use axum::{
    Router,
    extract::{Path, State},
    http::header::{CACHE_CONTROL, CONTENT_TYPE},
    response::IntoResponse,
};
use kernel::{Colour, parse_id};
use service::Auth;

use crate::{
    http::{clients::Gateway, problem::Problem, routing::get},
    request_context,
};

pub fn routes() -> Router<Gateway> {
    Router::new()
        .route("/assets/usher.css", get(style))
        .route("/assets/enhance.js", get(script))
        .route("/assets/colours/{file}", get(colour))
        .route("/assets/logos/{file}", get(logo))
}

/// Returns the name of the platform.
pub fn platform_name() -> String {
    let draft = request_context::draft().platform_name;
    let name = draft.unwrap_or_else(|| request_context::platform().platform_name);
    if name.is_empty() { "Usher".to_owned() } else { name }
}

/// Returns the path of the style sheet with the colour of the page's organisation.
pub(crate) fn colour_path() -> Option<String> {
    let draft = request_context::draft().colour.map(|it| it.to_string());
    let colour = draft.unwrap_or_else(|| request_context::appearance().colour);
    Some(format!("/assets/colours/{}.css", colour.strip_prefix('#')?))
}

/// Returns the path of the logo of the page's organisation.
pub(crate) fn logo_path() -> Option<String> {
    let saved = parse_id(&request_context::appearance().logo_id).ok();
    request_context::draft().logo_url.or(saved.map(|id| format!("/assets/logos/{id}.png")))
}

const CSS: &str = "text/css; charset=utf-8";
/// Browsers may keep these files for an hour. Pages and styles change together, at a release.
const FOR_AN_HOUR: &str = "public, max-age=3600";

/// `GET /assets/usher.css`: the style sheet of all pages.
async fn style() -> impl IntoResponse {
    ([(CONTENT_TYPE, CSS), (CACHE_CONTROL, FOR_AN_HOUR)], include_str!("../../assets/usher.css"))
}

/// `GET /assets/enhance.js`: the script of all pages. They work without it.
async fn script() -> impl IntoResponse {
    let headers = [(CONTENT_TYPE, "text/javascript; charset=utf-8"), (CACHE_CONTROL, FOR_AN_HOUR)];
    (
        headers,
        concat!(include_str!("../../assets/enhance.js"), include_str!("../../assets/console.js")),
    )
}

/// `GET /assets/colours/1f4f8f.css`: the style sheet for one colour. Pages may have no inline styles.
async fn colour(Path(file): Path<String>) -> Result<impl IntoResponse, Problem> {
    let colour = file.strip_suffix(".css").and_then(|it| Colour::parse(&format!("#{it}")).ok());
    let light = colour.ok_or_else(Problem::path_unknown)?;
    let dark = light.for_dark_pages();
    let css = format!(
        ":root {{ --accent: {light} }}\n@media (prefers-color-scheme: dark) {{ :root {{ --accent: {dark} }} }}\n"
    );
    Ok(([(CONTENT_TYPE, CSS), (CACHE_CONTROL, FOR_AN_HOUR)], css))
}

/// `GET /assets/logos/{id}.png`: the logo of an organisation. Another logo gets another identifier.
async fn logo(
    State(gateway): State<Gateway>,
    Path(file): Path<String>,
) -> Result<impl IntoResponse, Problem> {
    let id = file.strip_suffix(".png").and_then(|it| parse_id(it).ok());
    let id = id.ok_or_else(Problem::path_unknown)?.to_string();
    let logo = gateway.organisations(Auth::Anonymous).get_logo(GetLogoRequest { id }).await?;
    let headers =
        [(CONTENT_TYPE, "image/png"), (CACHE_CONTROL, "public, max-age=604800, immutable")];
    Ok((headers, logo.into_inner().png))
}
