use std::{cmp::Reverse, collections::HashMap};

use db::Words;
use kernel::{Time, Uuid, fold, words};
use sea_orm::{
    ActiveValue::{NotSet, Set},
    ExprTrait as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Expr, OnConflict, SelectStatement},
};
use service::{Caller, CallerKind};

use crate::grants::bookkeeping;

/// The name and address of a user or service account.
///
/// It is a copy of data that the identity service owns, so that lists of members need no calls to that
/// service. A service account has a name but no address.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "people")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub user_id: Uuid,
    pub email: String,
    pub display_name: String,
    /// The folded address as UTF-8. Searches use it.
    pub search_email: Vec<u8>,
    /// The time at which the identity service had this name and address.
    pub as_of: DateTimeUtc,
    /// True if the account is suspended. The person's memberships have a copy of this.
    pub is_suspended: bool,
    /// The time of the account change that `is_suspended` comes from.
    pub suspension_as_of: Option<DateTimeUtc>,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// The words of the people's names.
pub(crate) const WORDS: Words = Words { table: "person_words", owner: "user_id" };

impl Model {
    fn has(&self, email: &str, display_name: &str) -> bool {
        self.email == email && self.display_name == display_name
    }
}

/// Returns people by their identifiers.
pub(crate) async fn of(
    connection: &db::Connection,
    ids: &[Uuid],
) -> Result<HashMap<Uuid, Model>, DbErr> {
    let rows = Entity::find().filter(Column::UserId.is_in(ids.iter().copied())).all(connection);
    Ok(rows.await?.into_iter().map(|row| (row.user_id, row)).collect())
}

/// Returns the identifiers of people by their addresses. It knows only people with a copy here.
pub(crate) async fn of_emails(
    connection: &db::Connection,
    emails: &[&str],
) -> Result<HashMap<String, Uuid>, DbErr> {
    let rows =
        Entity::find().filter(Column::Email.is_in(emails.iter().copied())).all(connection).await?;
    Ok(rows.into_iter().map(|row| (row.email, row.user_id)).collect())
}

/// Selects the people whose name has words with these beginnings. If the text has an `@`, it selects those
/// whose address begins with it.
pub(crate) fn named(text: &str) -> SelectStatement {
    let people = Entity::find().select_only().column(Column::UserId);
    let folded = fold(text);
    if folded.contains('@') {
        return people.filter(db::begins(Column::SearchEmail, &folded)).into_query();
    }
    let words = words(text).into_iter();
    let named = words.fold(people, |people, word| {
        people.filter(Column::UserId.in_subquery(WORDS.owners_with(&word)))
    });
    named.into_query()
}

/// Stores the name and address from a person's access token. Does nothing for a service account.
pub(crate) async fn remember_caller(tx: &db::Connection, caller: &Caller) -> Result<(), DbErr> {
    match &caller.kind {
        CallerKind::Person { email, display_name, .. } => {
            let as_of = caller.issued_at();
            remember(tx, caller.subject, email.as_str(), display_name, as_of).await
        }
        CallerKind::Service { .. } => Ok(()),
    }
}

/// Does what [`remember_caller`] does for each caller. One query is enough if nothing has changed.
pub(crate) async fn remember_callers(
    tx: &db::Connection,
    mut callers: Vec<&Caller>,
) -> Result<(), DbErr> {
    // All transactions write in the same order, so that they cannot deadlock. The newest token counts.
    callers.sort_by_key(|caller| (caller.subject, Reverse(caller.issued_at())));
    callers.dedup_by_key(|caller| caller.subject);
    callers.retain(|caller| matches!(caller.kind, CallerKind::Person { .. }));
    if callers.is_empty() {
        return Ok(());
    }
    let known = of(tx, &callers.iter().map(|caller| caller.subject).collect::<Vec<_>>()).await?;
    for caller in callers {
        if let CallerKind::Person { email, display_name } = &caller.kind
            && !known.get(&caller.subject).is_some_and(|it| it.has(email.as_str(), display_name))
        {
            remember_caller(tx, caller).await?;
        }
    }
    Ok(())
}

/// Applies whether an account is suspended, and the time of its newest change. Memberships of a suspended
/// user give no rights. Nothing changes if the copy is from a later time.
///
/// This locks the row, so that changes of one account are applied one after another.
pub(crate) async fn suspend(
    tx: &db::Connection,
    user_id: Uuid,
    is_suspended: bool,
    as_of: Time,
) -> Result<(), DbErr> {
    let applied = Entity::update_many()
        .col_expr(Column::SuspensionAsOf, Expr::value(as_of))
        .col_expr(Column::IsSuspended, Expr::value(is_suspended))
        .filter(Column::UserId.eq(user_id))
        .filter(Column::SuspensionAsOf.is_null().or(Column::SuspensionAsOf.lte(as_of)))
        .exec(tx)
        .await?;
    if applied.rows_affected == 0 {
        return Ok(());
    }
    bookkeeping::copy_suspension(tx, user_id, is_suspended).await
}

/// Stores the name and address of a user or service account, as the identity service knew them at a time.
///
/// If they have not changed, it writes nothing, so that transactions of the same person do not wait for each
/// other. An access token can be ten minutes old, so what is older than the copy is ignored.
pub(crate) async fn remember(
    tx: &db::Connection,
    user_id: Uuid,
    email: &str,
    display_name: &str,
    as_of: Time,
) -> Result<(), DbErr> {
    let known = Entity::find_by_id(user_id).one(tx).await?;
    if known.is_some_and(|it| it.as_of > as_of || it.has(email, display_name)) {
        return Ok(());
    }
    let row = ActiveModel {
        user_id: Set(user_id),
        email: Set(email.to_owned()),
        display_name: Set(display_name.to_owned()),
        search_email: Set(fold(email).into_bytes()),
        as_of: Set(as_of),
        is_suspended: NotSet,
        suspension_as_of: NotSet,
    };
    let anew = OnConflict::column(Column::UserId)
        .update_columns([Column::Email, Column::DisplayName, Column::SearchEmail, Column::AsOf])
        .action_and_where(Expr::col((Entity, Column::AsOf)).lte(as_of))
        .to_owned();
    // Another call may have stored a later copy since.
    if Entity::insert(row).on_conflict(anew).exec_without_returning(tx).await? == 0 {
        return Ok(());
    }
    WORDS.replace(tx, user_id, display_name).await?;
    bookkeeping::copy_name(tx, user_id, display_name).await
}
