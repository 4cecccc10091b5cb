//! Lists, searches, single records and changes share one condition, so they cannot disagree.

use sea_orm::{ConnectionTrait as _, DatabaseConnection, DbErr, FromQueryResult, Statement, Value};

use crate::{caller::Reach, page::Refusal};

/// The values of one statement.
#[derive(Default)]
pub(crate) struct Sql(Vec<Value>);

impl Sql {
    /// Returns the condition that a row of `people` is in reach.
    pub(crate) fn person_in(&mut self, reach: &Reach) -> String {
        self.within(reach, "person_trusts WHERE person_trusts.person_id = people.id")
    }

    /// Returns the condition that a row of `posts` is in reach.
    pub(crate) fn post_in(&mut self, reach: &Reach) -> String {
        self.within(reach, "sites WHERE sites.id = posts.site_id")
    }

    fn within(&mut self, reach: &Reach, trusts_of_row: &str) -> String {
        match reach {
            Reach::Everything => "TRUE".to_owned(),
            Reach::Trusts(codes) if codes.is_empty() => "FALSE".to_owned(),
            Reach::Trusts(codes) => {
                let codes: Vec<_> = codes.iter().map(|code| self.bind(code)).collect();
                format!("EXISTS (SELECT FROM {trusts_of_row} AND trust IN ({}))", codes.join(", "))
            }
        }
    }

    /// Adds a value, and returns its placeholder.
    pub(crate) fn bind(&mut self, value: impl Into<Value>) -> String {
        self.0.push(value.into());
        format!("${}", self.0.len())
    }

    pub(crate) async fn all<T: FromQueryResult>(
        self,
        database: &DatabaseConnection,
        text: &str,
    ) -> Result<Vec<T>, DbErr> {
        T::find_by_statement(self.statement(database, text)).all(database).await
    }

    /// Reads one record. One that is out of reach is refused like one that does not exist.
    pub(crate) async fn one<T: FromQueryResult>(
        self,
        database: &DatabaseConnection,
        text: &str,
    ) -> Result<T, Refusal> {
        self.all(database, text).await?.pop().ok_or(Refusal::Forbidden)
    }

    /// Changes one record. The condition is part of the statement, so nothing can happen between check and change.
    pub(crate) async fn change(
        self,
        database: &DatabaseConnection,
        text: &str,
    ) -> Result<(), Refusal> {
        let done = database.execute_raw(self.statement(database, text)).await?;
        if done.rows_affected() == 0 { Err(Refusal::Forbidden) } else { Ok(()) }
    }

    fn statement(self, database: &DatabaseConnection, text: &str) -> Statement {
        Statement::from_sql_and_values(database.get_database_backend(), text, self.0)
    }
}
