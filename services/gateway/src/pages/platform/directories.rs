use api::identity::v1::{Directory, ListDirectoriesRequest};
use askama::Template;
use axum::{extract::State, http::StatusCode, response::Response};

use super::tabs;
use crate::{
    http::{clients::Gateway, problem::Problem},
    pages::tabs::Tabs,
    web::{SignedIn, page},
};

#[derive(Template)]
#[template(path = "platform/directories.html")]
struct Directories {
    tabs: Tabs,
    directories: Vec<Directory>,
}

/// `GET /platform/directories`: lists the directories.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 for everybody but the platform owner.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
) -> Result<Response, Problem> {
    let tabs = tabs(&gateway, &person, "directories").await?;
    let request = ListDirectoriesRequest::default();
    let listed = gateway.directories(person).list_directories(request).await?;
    Ok(page(StatusCode::OK, Directories { tabs, directories: listed.into_inner().directories }))
}
