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

/// The columns that need the permission `people.sensitive`.
const SENSITIVE: [&str; 4] =
    ["disability", "ethnic_origin", "religious_belief", "sexual_orientation"];

/// A person in a page or a form. A sensitive field is `None` if the caller may not see it, or has not sent it.
#[derive(Deserialize, FromQueryResult)]
pub(crate) struct Person {
    name: String,
    disability: Option<String>,
    ethnic_origin: Option<String>,
    religious_belief: Option<String>,
    sexual_orientation: Option<String>,
}

impl Person {
    /// Returns the column and the value of each sensitive field that is there.
    fn sensitive(&self) -> impl Iterator<Item = (&'static str, &String)> {
        let values = [
            &self.disability,
            &self.ethnic_origin,
            &self.religious_belief,
            &self.sexual_orientation,
        ];
        SENSITIVE
            .into_iter()
            .zip(values)
            .filter_map(|(column, value)| Some((column, value.as_ref()?)))
    }
}

#[derive(Template)]
#[template(path = "person.html")]
struct Record {
    id: i32,
    person: Person,
    placements: Vec<Row>,
}

pub(crate) async fn find(
    database: &DatabaseConnection,
    reach: &Reach,
    query: &Search,
) -> Result<Vec<Row>, DbErr> {
    let mut sql = Sql::default();
    let text = format!(
        "SELECT id, name FROM people WHERE {} {}",
        sql.person_in(reach),
        query.to_sql(&mut sql, "name")
    );
    sql.all(database, &text).await
}

/// `GET /people?search=&page=`
pub(crate) async fn list(
    State(service): Shared,
    caller: Caller,
    Query(query): Query<Search>,
) -> Page {
    let rows = find(&service.database, &caller.reach("people.read"), &query).await?;
    page(
        &service.settings,
        &caller,
        List { title: "People", path: "/people", query, rows }.render()?,
    )
}

/// `GET /people/{id}`: shows a person, with their placements at the caller's trusts.
pub(crate) async fn show(State(service): Shared, caller: Caller, Path(id): Path<i32>) -> Page {
    let mut sql = Sql::default();
    let may_see = sql.person_in(&caller.reach("people.sensitive"));
    let sensitive =
        SENSITIVE.map(|it| format!("CASE WHEN {may_see} THEN {it} END AS {it}")).join(", ");
    let text = format!(
        "SELECT name, {sensitive} FROM people WHERE id = {} AND {}",
        sql.bind(id),
        sql.person_in(&caller.reach("people.read"))
    );
    let person = sql.one(&service.database, &text).await?;

    let mut sql = Sql::default();
    let text = format!(
        "SELECT placements.id, title AS name FROM placements JOIN posts ON posts.id = post_id \
         WHERE person_id = {} AND {} ORDER BY 1",
        sql.bind(id),
        sql.post_in(&caller.reach("posts.read"))
    );
    let placements = sql.all(&service.database, &text).await?;
    page(&service.settings, &caller, Record { id, person, placements }.render()?)
}

/// `POST /people/{id}`: saves a person. Without the permission, the sensitive fields keep their values.
pub(crate) async fn save(
    State(service): Shared,
    caller: Caller,
    Path(id): Path<i32>,
    Form(person): Form<Person>,
) -> Result<Redirect, Refusal> {
    let mut sql = Sql::default();
    let mut changes = vec![format!("name = {}", sql.bind(&person.name))];
    for (column, value) in person.sensitive() {
        let may_change = sql.person_in(&caller.reach("people.sensitive"));
        changes.push(format!(
            "{column} = CASE WHEN {may_change} THEN {} ELSE {column} END",
            sql.bind(value)
        ));
    }
    let text = format!(
        "UPDATE people SET {} WHERE id = {} AND {}",
        changes.join(", "),
        sql.bind(id),
        sql.person_in(&caller.reach("people.write"))
    );
    sql.change(&service.database, &text).await?;
    Ok(Redirect::to(&format!("/people/{id}")))
}

#[derive(Deserialize)]
pub(crate) struct Placement {
    post: i32,
}

/// `POST /people/{id}/placements`: places a person at a post. Both must be in reach.
///
/// The placement must not give the caller a permission for the person. Otherwise they could take any by placing.
pub(crate) async fn place(
    State(service): Shared,
    caller: Caller,
    Path(id): Path<i32>,
    Form(placement): Form<Placement>,
) -> Result<Redirect, Refusal> {
    let mut sql = Sql::default();
    let reach = caller.reach("people.write");
    let gives_nothing = ["people.read", "people.sensitive"].map(|permission| {
        let reach = caller.reach(permission);
        format!("({} OR NOT {})", sql.person_in(&reach), sql.post_in(&reach))
    });
    let text = format!(
        "INSERT INTO placements (person_id, post_id) SELECT people.id, posts.id FROM people, posts \
         WHERE people.id = {} AND {} AND posts.id = {} AND {} AND {}",
        sql.bind(id),
        sql.person_in(&reach),
        sql.bind(placement.post),
        sql.post_in(&reach),
        gives_nothing.join(" AND ")
    );
    sql.change(&service.database, &text).await?;
    Ok(Redirect::to(&format!("/people/{id}")))
}

/// `POST /placements/{id}/end`: ends a placement at a post in reach.
pub(crate) async fn end_placement(
    State(service): Shared,
    caller: Caller,
    Path(id): Path<i32>,
) -> Result<Redirect, Refusal> {
    let mut sql = Sql::default();
    let text = format!(
        "DELETE FROM placements USING posts WHERE placements.id = {} AND posts.id = post_id AND {}",
        sql.bind(id),
        sql.post_in(&caller.reach("people.write"))
    );
    sql.change(&service.database, &text).await?;
    Ok(Redirect::to("/people"))
}
