use askama::Template;
use axum::{
    Form,
    extract::{Path, Query, State},
    response::Redirect,
};
use sea_orm::{DatabaseConnection, DbErr, FromQueryResult};
use serde::Deserialize;

use crate::{
    Shared,
    caller::{Caller, Reach},
    page::{List, Page, Refusal, Row, Search, page},
    sql::Sql,
};

#[derive(Deserialize, FromQueryResult, Template)]
#[template(path = "post.html")]
pub(crate) struct Post {
    title: String,
}

pub(crate) async fn find(
    database: &DatabaseConnection,
    reach: &Reach,
    query: &Search,
) -> Result<Vec<Row>, DbErr> {
    let mut sql = Sql::default();
    let text = format!(
        "SELECT id, title AS name FROM posts WHERE {} {}",
        sql.post_in(reach),
        query.to_sql(&mut sql, "title")
    );
    sql.all(database, &text).await
}

/// `GET /posts?search=&page=`
pub(crate) async fn list(
    State(service): Shared,
    caller: Caller,
    Query(query): Query<Search>,
) -> Page {
    let rows = find(&service.database, &caller.reach("posts.read"), &query).await?;
    page(&service.settings, &caller, List { title: "Posts", path: "/posts", query, rows }.render()?)
}

/// `GET /posts/{id}`
pub(crate) async fn show(State(service): Shared, caller: Caller, Path(id): Path<i32>) -> Page {
    let mut sql = Sql::default();
    let text = format!(
        "SELECT title FROM posts WHERE id = {} AND {}",
        sql.bind(id),
        sql.post_in(&caller.reach("posts.read"))
    );
    let post: Post = sql.one(&service.database, &text).await?;
    page(&service.settings, &caller, post.render()?)
}

/// `POST /posts/{id}`
pub(crate) async fn save(
    State(service): Shared,
    caller: Caller,
    Path(id): Path<i32>,
    Form(post): Form<Post>,
) -> Result<Redirect, Refusal> {
    let mut sql = Sql::default();
    let text = format!(
        "UPDATE posts SET title = {} WHERE id = {} AND {}",
        sql.bind(post.title),
        sql.bind(id),
        sql.post_in(&caller.reach("posts.write"))
    );
    sql.change(&service.database, &text).await?;
    Ok(Redirect::to(&format!("/posts/{id}")))
}
