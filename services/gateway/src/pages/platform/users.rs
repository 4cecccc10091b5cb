use api::identity::v1::{ListUsersRequest, User, UserStatus};
use askama::Template;
use axum::{extract::State, http::StatusCode, response::Response};

use super::tabs;
use crate::{
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
    pages::tabs::{Tabs, name_or_address},
    translate,
    web::{SignedIn, page},
};

/// The choices of the list: the value of `status`, the words for people, and what is listed.
const CHOICES: [(&str, &str, UserStatus); 4] = [
    ("", "users-all", UserStatus::Unspecified),
    ("active", "users-active", UserStatus::Active),
    ("invited", "users-invited", UserStatus::Invited),
    ("suspended", "users-suspended", UserStatus::Suspended),
];

#[derive(Template)]
#[template(path = "platform/users.html")]
struct Users {
    tabs: Tabs,
    query: String,
    /// The chosen value of [`CHOICES`].
    status: &'static str,
    users: Vec<User>,
    next_page_token: String,
}

impl Users {
    /// Returns the choices with their words for people.
    fn choices(&self) -> [(&'static str, String); 4] {
        CHOICES.map(|(word, message, _)| (word, translate(message)))
    }
}

/// Says the status of an account. Empty if the person can sign in.
pub(super) fn status_in_words(user: &User) -> String {
    match user.status() {
        UserStatus::Active if user.email_dispute.is_some() => translate("user-disputed"),
        UserStatus::Invited => translate("member-invited"),
        UserStatus::Suspended => translate("member-suspended"),
        UserStatus::Active | UserStatus::Disposed | UserStatus::Unspecified => String::new(),
    }
}

/// `GET /platform/users?query=&status=&page_token=`: lists the accounts of people.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 for people who may not manage accounts.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let query = parameters.text("query").trim().to_owned();
    let wanted = parameters.text("status");
    let chosen = CHOICES.iter().find(|(word, ..)| *word == wanted);
    let (status, _, listed) = *chosen.unwrap_or(&CHOICES[0]);
    let request = ListUsersRequest {
        query: query.clone(),
        status: listed.into(),
        page_token: parameters.text("page_token"),
        ..Default::default()
    };
    ensure_valid([parameters.fields])?;
    let mut users = gateway.users(person.clone());
    let (tabs, found) = tokio::try_join!(tabs(&gateway, &person, "users"), async {
        Ok(users.list_users(request).await?.into_inner())
    })?;
    let users = found.users;
    let next_page_token = found.next_page_token;
    Ok(page(StatusCode::OK, Users { tabs, query, status, users, next_page_token }))
}
