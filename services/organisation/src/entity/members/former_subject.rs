use std::collections::HashMap;

use kernel::Time;
use sea_orm::{entity::prelude::*, sea_query::Expr};

/// The `sub` that an imported person had in another system.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "former_subjects")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub subject: String,
    /// The name that the operator has given that system. A person has at most one subject there.
    #[sea_orm(primary_key, auto_increment = false)]
    pub source: String,
    pub user_id: Uuid,
    /// The time at which the account was erased. The row stays a while, for the webhooks that say so.
    pub erased_at: Option<DateTimeUtc>,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// The former subjects of some people, by person and source.
#[derive(Default)]
pub(crate) struct FormerSubjects(HashMap<(Uuid, String), String>);

impl FormerSubjects {
    /// Reads the subjects of people in sources, with one query. It needs none if all sources are empty.
    pub(crate) async fn read(
        connection: &db::Connection,
        mut keys: Vec<(Uuid, &str)>,
    ) -> Result<Self, DbErr> {
        keys.retain(|(_, source)| !source.is_empty());
        if keys.is_empty() {
            return Ok(Self::default());
        }
        let keys = Vec::from_iter(keys.into_iter().map(|(user, source)| (user, source.to_owned())));
        let rows = db::by_keys::<Entity, _>(connection, &[Column::UserId, Column::Source], keys);
        let rows = rows.all(connection).await?;
        Ok(Self(rows.into_iter().map(|row| ((row.user_id, row.source), row.subject)).collect()))
    }

    /// Returns the former subject of a person in a source, if they have one.
    pub(crate) fn get(&self, user: Uuid, source: &str) -> Option<String> {
        self.0.get(&(user, source.to_owned())).cloned()
    }

    /// Returns a person's `sub` for an application with this source: their former subject, or else their identifier.
    pub(crate) fn subject(&self, user: Uuid, source: &str) -> String {
        self.get(user, source).unwrap_or_else(|| user.to_string())
    }
}

/// Returns the [`FormerSubjects::subject`] of one person.
pub(crate) async fn subject_of(
    connection: &db::Connection,
    user: Uuid,
    source: &str,
) -> Result<String, DbErr> {
    Ok(FormerSubjects::read(connection, vec![(user, source)]).await?.subject(user, source))
}

/// Returns the only person who can have this `sub` for an application with this source.
pub(crate) async fn find_user(
    connection: &db::Connection,
    subject: &str,
    source: &str,
) -> Result<Option<Uuid>, DbErr> {
    let former = Entity::find_by_id((subject.to_owned(), source.to_owned()));
    if let Some(former) = former.one(connection).await? {
        return Ok(Some(former.user_id));
    }
    let Some(user) = transfer::subject_as_id(subject) else { return Ok(None) };
    Ok((subject_of(connection, user, source).await? == subject).then_some(user))
}

/// Starts the retention of the former subjects of a person whose account is gone.
pub(crate) async fn mark_erased(
    connection: &db::Connection,
    user: Uuid,
    now: Time,
) -> Result<(), DbErr> {
    Entity::update_many()
        .col_expr(Column::ErasedAt, Expr::value(now))
        .filter(Column::UserId.eq(user))
        .filter(Column::ErasedAt.is_null())
        .exec(connection)
        .await?;
    Ok(())
}
