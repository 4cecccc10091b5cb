use api::identity::v1::{Directory, ListDirectoriesRequest};
use askama::Template;
use axum::{extract::State, http::StatusCode, response::Response};
use futures::future::join_all;
use service::Auth;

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
    directories: Vec<(Directory, bool)>,
}

/// `GET /platform/directories`: lists the directories.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 for everybody but the platform owner.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
) -> Result<Response, Problem> {
    let tabs = tabs(&gateway, &person, "directories").await?;
    let directories = read(&gateway, &person).await?;
    Ok(page(StatusCode::OK, Directories { tabs, directories }))
}

/// Returns the directories, each with true if it has open conflicts. Only the platform owner may do this.
pub(in crate::pages) async fn read(
    gateway: &Gateway,
    person: &Auth,
) -> Result<Vec<(Directory, bool)>, Problem> {
    let request = ListDirectoriesRequest::default();
    let listed = gateway.directories(person.clone()).list_directories(request).await?;
    // The list is useful without this mark, so an error leaves it out.
    let marked = listed.into_inner().directories.into_iter().map(|directory| async move {
        let conflicts = Conflicts::first(gateway, person, &directory.id).await;
        (directory, conflicts.is_ok_and(|it| !it.is_empty()))
    });
    Ok(join_all(marked).await)
}
