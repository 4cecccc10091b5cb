use api::identity::v1::{Directory, ListDirectoriesRequest};
use askama::Template;
use axum::{extract::State, http::StatusCode, response::Response};
use futures::future::join_all;

use super::{conflicts::Conflicts, tabs};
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
    /// The identifiers of the directories that have open conflicts.
    in_conflict: Vec<String>,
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
    let listed = gateway.directories(person.clone()).list_directories(request).await?;
    let directories = listed.into_inner().directories;
    // The list is useful without this mark, so an error leaves it out.
    let check = async |directory: &Directory| {
        let conflicts = Conflicts::first(&gateway, &person, &directory.id).await.ok()?;
        (!conflicts.is_empty()).then(|| directory.id.clone())
    };
    let in_conflict = join_all(directories.iter().map(check)).await.into_iter().flatten().collect();
    Ok(page(StatusCode::OK, Directories { tabs, directories, in_conflict }))
}
