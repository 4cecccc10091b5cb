use askama::Template;
use axum::{
    extract::State,
    http::StatusCode,
    response::{Html, IntoResponse, Redirect, Response},
};
use sea_orm::FromQueryResult;
use serde::Deserialize;

use crate::{Settings, Shared, caller::Caller, sql::Sql};

const PAGE_SIZE: u16 = 50;

pub(crate) type Page = Result<Html<String>, Refusal>;

/// The reason why there is no page.
pub(crate) enum Refusal {
    SignIn,
    Forbidden,
    Failed(anyhow::Error),
}

impl<E: Into<anyhow::Error>> From<E> for Refusal {
    fn from(error: E) -> Self {
        Self::Failed(error.into())
    }
}

impl IntoResponse for Refusal {
    fn into_response(self) -> Response {
        match self {
            Self::SignIn => Redirect::to("/sign-in").into_response(),
            Self::Forbidden => {
                (StatusCode::FORBIDDEN, Html("<h1>You may not do that</h1>")).into_response()
            }
            Self::Failed(error) => {
                eprintln!("{error:#}");
                (StatusCode::INTERNAL_SERVER_ERROR, Html("<h1>That did not work</h1>"))
                    .into_response()
            }
        }
    }
}

#[derive(Template)]
#[template(path = "frame.html")]
struct Frame<'a> {
    name: &'a str,
    /// The words and the URL of each entry.
    menu: Vec<(&'static str, String)>,
    content: String,
}

/// Draws a page with the menu, which follows the permissions.
pub(crate) fn page(settings: &Settings, caller: &Caller, content: String) -> Page {
    let Settings { usher, root, client_id, .. } = settings;
    let entries = [
        ("people.read", "People", "/people".to_owned()),
        ("posts.read", "Posts", "/posts".to_owned()),
        ("users.manage", "Users", format!("{usher}/organisations/{root}/applications/{client_id}")),
    ];
    let menu = entries.into_iter().filter(|(permission, ..)| caller.has(permission));
    let menu = menu.map(|(_, words, url)| (words, url)).collect();
    Ok(Html(Frame { name: &caller.name, menu, content }.render()?))
}

/// `GET /`: shows the menu.
pub(crate) async fn home(State(service): Shared, caller: Caller) -> Page {
    page(&service.settings, &caller, "<h1>Welcome to Staffbook</h1>".to_owned())
}

/// The query of a list. Pages count from 0.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct Search {
    pub search: String,
    pub page: u16,
}

impl Search {
    /// Returns the end of a statement: the search in a column, the order by that column, and the page.
    pub(crate) fn to_sql(&self, sql: &mut Sql, column: &str) -> String {
        let found = match self.search.as_str() {
            "" => String::new(),
            text => format!("AND strpos(lower({column}), lower({})) > 0", sql.bind(text)),
        };
        let offset = u32::from(self.page) * u32::from(PAGE_SIZE);
        format!("{found} ORDER BY {column}, id LIMIT {PAGE_SIZE} OFFSET {offset}")
    }
}

#[derive(FromQueryResult)]
pub(crate) struct Row {
    pub id: i32,
    pub name: String,
}

#[derive(Template)]
#[template(path = "list.html")]
pub(crate) struct List {
    pub title: &'static str,
    pub path: &'static str,
    pub query: Search,
    pub rows: Vec<Row>,
}

impl List {
    fn next_page(&self) -> Option<u16> {
        self.query.page.checked_add(1).filter(|_| self.rows.len() == usize::from(PAGE_SIZE))
    }
}
