//! Pages in every order, on both databases.

use db::{Database, PageRequest};
use kernel::{Fields, Uuid, fold};
use sea_orm::{
    ActiveModelTrait as _, ActiveValue::Set, ColumnTrait as _, Condition, ConnectionTrait as _,
    DbBackend, EntityTrait as _, QueryFilter as _, QueryTrait as _, Select,
};
use testkit::TestInfra;

testkit::on_both_databases!(
    every_order_has_every_row_once,
    rows_of_two_queries_are_merged_into_one_list,
    a_page_is_found_by_an_index,
);

mod person {
    use sea_orm::entity::prelude::*;

    #[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
    #[sea_orm(table_name = "people")]
    pub struct Model {
        #[sea_orm(primary_key, auto_increment = false)]
        pub id: Uuid,
        pub group: i32,
        pub name: Vec<u8>,
    }

    #[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
    pub enum Relation {}

    impl ActiveModelBehavior for ActiveModel {}
}

use person::Column;

const PEOPLE: &str = "
    CREATE TABLE people (id uuid NOT NULL PRIMARY KEY, \"group\" integer NOT NULL, name bytea NOT NULL);
    CREATE INDEX people_name ON people (\"group\", name, id)";

/// Names to sort. Several of them fold to the same text, and their order as texts depends on the collation.
/// The last one is a zero byte, which ends a text in some systems.
const NAMES: [&str; 9] = ["zoe", "Ada", "ada", "ÁDA", "Zürich", "bo b", "bob", "Ωmega", "\0"];

/// Creates the people, alternately in two groups. Returns them in the order of creation.
async fn people(test_infra: &TestInfra) -> (Database, Vec<person::Model>) {
    let database = test_infra.tables(PEOPLE).await;
    let mut people = Vec::new();
    for (name, group) in NAMES.iter().zip([0, 1].into_iter().cycle()) {
        let row = person::ActiveModel {
            id: Set(test_infra.infra.clock.new_id()),
            group: Set(group),
            name: Set(fold(name).into_bytes()),
        };
        people.push(row.insert(database.write()).await.unwrap());
    }
    (database, people)
}

fn page(order_by: &str, token: &str) -> PageRequest {
    let mut fields = Fields::default();
    PageRequest::parse_ordered(&mut fields, 2, token, order_by, &["name"]).unwrap()
}

fn rows(page: &PageRequest, group: Option<i32>) -> Select<person::Entity> {
    let rows = person::Entity::find()
        .filter(Condition::all().add_option(group.map(|group| Column::Group.eq(group))));
    page.apply(rows, page.key().map(|_| Column::Name), Column::Id)
}

fn place(row: &person::Model) -> (Vec<u8>, Uuid) {
    (row.name.clone(), row.id)
}

fn in_order(order_by: &str, mut people: Vec<person::Model>) -> Vec<person::Model> {
    let page = page(order_by, "");
    match page.key() {
        Some(_) => people.sort_by_key(place),
        None => people.sort_by_key(|row| row.id),
    }
    if page.descending() {
        people.reverse();
    }
    people
}

const ORDERS: [&str; 4] = ["", "created_at desc", "name", "name desc"];

async fn every_order_has_every_row_once(test_infra: TestInfra) {
    let (database, people) = people(&test_infra).await;
    for order in ORDERS {
        let (mut seen, mut token) = (Vec::new(), String::new());
        loop {
            let page = page(order, &token);
            let fetched = rows(&page, None).all(database.read()).await.unwrap();
            let page = page.cut_ordered(fetched, place);
            seen.extend(page.rows);
            token = page.next_page_token;
            if token.is_empty() {
                break;
            }
        }
        assert_eq!(seen, in_order(order, people.clone()), "{order}");
    }
}

async fn rows_of_two_queries_are_merged_into_one_list(test_infra: TestInfra) {
    let (database, people) = people(&test_infra).await;
    for order in ORDERS {
        let (mut seen, mut token) = (Vec::new(), String::new());
        loop {
            let page = page(order, &token);
            let mut both = Vec::new();
            for group in [0, 1] {
                both.extend(rows(&page, Some(group)).all(database.read()).await.unwrap());
            }
            let page = page.cut_ordered(in_order(order, both), place);
            seen.extend(page.rows);
            token = page.next_page_token;
            if token.is_empty() {
                break;
            }
        }
        assert_eq!(seen, in_order(order, people.clone()), "{order}");
    }
}

async fn a_page_is_found_by_an_index(test_infra: TestInfra) {
    let (database, people) = people(&test_infra).await;
    for order in ["name", "name desc"] {
        let first = page(order, "").cut_ordered(people.clone(), place);
        let tx = database.begin().await.unwrap();
        let query = rows(&page(order, &first.next_page_token), Some(0));
        let mut explain = query.build(tx.get_database_backend());
        // Each engine describes its plan in its own words.
        let (words, column, expected) = match tx.get_database_backend() {
            DbBackend::Sqlite => ("EXPLAIN QUERY PLAN", 3, "people_name (group=? AND (name,id)"),
            _ => {
                // For so few rows, reading the whole table would be faster.
                let off = "SET LOCAL enable_seqscan = off; SET LOCAL enable_bitmapscan = off";
                tx.execute_unprepared(off).await.unwrap();
                ("EXPLAIN", 0, "ROW(name, id)")
            }
        };
        explain.sql = format!("{words} {}", explain.sql);
        let lines = tx.query_all_raw(explain).await.unwrap();
        let plan: Vec<String> =
            lines.iter().map(|line| line.try_get_by_index(column).unwrap()).collect();
        let plan = plan.join("\n");
        assert!(plan.contains(expected), "{plan}");
        assert!(!plan.contains("Sort") && !plan.contains("TEMP B-TREE"), "{plan}");
    }
}
