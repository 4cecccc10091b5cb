//! Drives every path that gives or ends rights, and compares what follows with `consequences/table.txt`.
//!
//! A row of the table has a title, the steps that prepare it (`given`), the steps under test (`when`), and their outcome.
//! `steps` has the steps, and `outcome` the lines of an outcome. The numbers of SQL statements are upper bounds.
//! The service closes several requests in no certain order. So a row asks for the wiki first: then its requests have the
//! same order by age as by target.
//!
//! `UPDATE_TABLE=1` writes the outcomes into the table. Run it on one database, and read the diff.

mod facts;
mod outcome;
mod races;
mod steps;

use std::{
    env, fs,
    sync::atomic::{AtomicUsize, Ordering},
};

use anyhow::Context as _;
use sea_orm::Statement;
use testkit::TestInfra;

use crate::testing::TestService;
use steps::Scene;

testkit::on_both_databases!(
    #[long_on_sqlite]
    every_path_has_the_consequences_in_the_table
);

const TABLE: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/src/foundation/grants/tests/consequences/table.txt");

async fn every_path_has_the_consequences_in_the_table(test_infra: TestInfra) {
    let mut fixture = TestService::of_depth(test_infra, 3).await;
    let statements = fixture.serve_and_count(is_counted).await;
    fixture.platform_owner().await;
    let is_update = env::var_os("UPDATE_TABLE").is_some();
    let mut rows = Vec::from_iter(fs::read_to_string(TABLE).unwrap().split("\n\n").map(Row::parse));
    let mut failures = Vec::new();
    for (number, row) in rows.iter_mut().enumerate() {
        let mut scene = Scene::new(&fixture, number).await;
        let result = row.run(&mut scene, &statements).await;
        scene.finish().await;
        match result {
            Ok((outcome, count)) => {
                let expected = row.text();
                let is_expected = outcome == row.outcome && count <= row.statements;
                row.outcome = outcome;
                row.statements = count;
                if !is_expected && !is_update {
                    failures.push(format!("Expected: {expected}Found: {}", row.text()));
                }
            }
            Err(error) => failures.push(format!("{}: {error:#}\n", row.title)),
        }
    }
    if is_update {
        fs::write(TABLE, Vec::from_iter(rows.iter().map(Row::text)).join("\n")).unwrap();
    }
    assert!(failures.is_empty(), "{} rows differ:\n\n{}", failures.len(), failures.join("\n"));
}

/// PostgreSQL writes facts in the statement of the audit records. SQLite cannot, but it has no round trips.
fn is_counted(statement: &Statement) -> bool {
    let is_for_sqlite = statement.sql.contains("VALUES (?");
    !(is_for_sqlite && statement.sql.starts_with(r#"INSERT INTO "facts""#))
}

#[derive(Default)]
struct Row {
    title: String,
    given: String,
    when: String,
    outcome: Vec<String>,
    statements: usize,
}

impl Row {
    fn parse(text: &str) -> Self {
        let mut lines = text.lines().map(str::trim);
        let mut row = Self { title: lines.next().unwrap().to_owned(), ..Self::default() };
        for line in lines {
            match line.split_once(": ").expect(line) {
                ("given", steps) => row.given = steps.to_owned(),
                ("when", steps) => row.when = steps.to_owned(),
                ("statements", count) => row.statements = count.parse().expect(line),
                _ => row.outcome.push(line.to_owned()),
            }
        }
        row
    }

    fn text(&self) -> String {
        let Self { title, given, when, outcome, statements } = self;
        let outcome = String::from_iter(outcome.iter().map(|line| format!("    {line}\n")));
        format!(
            "{title}\n  given: {given}\n  when: {when}\n{outcome}    statements: {statements}\n"
        )
    }

    /// Returns the outcome, and the number of statements.
    async fn run(
        &self,
        scene: &mut Scene<'_>,
        statements: &AtomicUsize,
    ) -> anyhow::Result<(Vec<String>, usize)> {
        for step in self.given.split(", ") {
            Box::pin(scene.run(step)).await.with_context(|| format!("given {step}"))?;
        }
        let start = outcome::start(scene.fixture).await?;
        statements.store(0, Ordering::SeqCst);
        for step in self.when.split(", ") {
            Box::pin(scene.run(step)).await.with_context(|| format!("when {step}"))?;
        }
        let count = statements.load(Ordering::SeqCst);
        Ok((outcome::read(scene, start).await?, count))
    }
}
