use std::collections::HashMap;

use db::Words;
use kernel::{PersonName, SearchTerm, Time, Uuid, address_term, search_terms};
use sea_orm::{
    Condition, QuerySelect as _, QueryTrait as _, RuntimeErr,
    entity::prelude::*,
    sea_query::{LockType, SelectStatement},
};

/// The name and address of a user or service account.
///
/// It is a copy of data that the identity service owns, so that lists of members need no calls to that
/// service. A service account has a name but no address.
#[derive(Clone, Debug, Default, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "people")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub user_id: Uuid,
    pub email: String,
    pub display_name: String,
    pub given_name: String,
    pub family_name: String,
    /// Rises with each new `display_name`. If it does not, a trigger clears the given and family name.
    pub name_version: i32,
    /// The folded address as UTF-8. Searches use it.
    pub search_email: Vec<u8>,
    /// The time at which the identity service had this name and address.
    pub as_of: DateTimeUtc,
    /// True if the account is suspended. The person's memberships have a copy of this.
    pub is_suspended: bool,
    /// The account's `updated_at` when its whole state was copied. `None` if it never was.
    pub suspension_as_of: Option<DateTimeUtc>,
    /// The `suspended_at` of a suspended account. An active account with an earlier one has lost this suspension.
    pub suspended_at: Option<DateTimeUtc>,
    /// The start of the day (UTC) of the last sign-in.
    pub last_sign_in_on: Option<DateTimeUtc>,
    /// The start of the day of the first copy. Without `last_sign_in_on`, the person has not signed in since.
    pub observed_since: Option<DateTimeUtc>,
    /// True if the person has a passkey or an authenticator app. `None` if that is not known.
    pub has_mfa: Option<bool>,
    /// The time at which `last_sign_in_on` and `has_mfa` were stored, or [`UNREAD`].
    pub sign_in_as_of: DateTimeUtc,
    /// True for an imported person who has not confirmed their address. Applications do not get it.
    pub is_email_unverified: bool,
    /// The directory that has provisioned the person with SCIM.
    pub provisioned_by: Option<Uuid>,
    /// True if that directory has deactivated them. Then their groups give nothing.
    pub is_deactivated: bool,
    /// Until this time, the deletion of a root may erase the account. See [`require_not_erasing`].
    pub erasing_until: Option<DateTimeUtc>,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// The words of the people's names.
pub(crate) const WORDS: Words = Words { table: "person_words", owner: "user_id" };

/// The `sign_in_as_of` of a copy whose account a timer is to read.
pub(crate) const UNREAD: Time = Time::UNIX_EPOCH;

impl Model {
    pub(crate) fn name(&self) -> PersonName {
        PersonName {
            display_name: self.display_name.clone(),
            given_name: self.given_name.clone(),
            family_name: self.family_name.clone(),
        }
    }

    /// Returns true if two copies differ at most in the time at which they were read.
    pub(crate) fn has_state_of(&self, other: &Self) -> bool {
        *self == Self { sign_in_as_of: self.sign_in_as_of, ..other.clone() }
    }

    pub(crate) fn has(&self, email: &str, name: &PersonName) -> bool {
        self.email == email && self.name() == *name
    }

    /// Returns true if the groups of this directory give the person roles.
    pub(crate) fn is_active_at(&self, directory: Uuid) -> bool {
        self.provisioned_by == Some(directory) && !self.is_deactivated
    }

    /// Returns the person as applications see them. They match people by address, so they get no unverified one.
    pub(crate) fn for_applications(self) -> Self {
        if self.is_email_unverified { Self { email: String::new(), ..self } } else { self }
    }
}

/// Returns a copy, and locks it.
pub(crate) async fn lock(tx: &db::Transaction, id: Uuid) -> Result<Option<Model>, DbErr> {
    Entity::find_by_id(id).lock(LockType::NoKeyUpdate).one(&**tx).await
}

/// Selects copies with the weakest lock, which conflicts only with the start of an erasure.
pub(crate) fn lock_against_erasure(ids: &[Uuid]) -> Select<Entity> {
    Entity::find().filter(Column::UserId.is_in(ids.iter().copied())).lock(LockType::KeyShare)
}

/// Refuses a new membership or invitation while the `erasing_until` of a locked copy is in the future.
///
/// The error is transient ([`db::is_unavailable`]), because a retry finds the account either erased or kept.
pub(crate) fn require_not_erasing(until: Option<Time>, now: Time) -> Result<(), DbErr> {
    if until > Some(now) {
        return Err(DbErr::Conn(RuntimeErr::Internal("an account is being erased".to_owned())));
    }
    Ok(())
}

/// Makes the timer read a person's account.
pub(crate) async fn mark_unread(connection: &db::Connection, id: Uuid) -> Result<(), DbErr> {
    let update = Entity::update_many().col_expr(Column::SignInAsOf, Expr::value(UNREAD));
    update.filter(Column::UserId.eq(id)).exec(connection).await.map(drop)
}

/// Returns people by their identifiers.
pub(crate) async fn of(
    connection: &db::Connection,
    ids: &[Uuid],
) -> Result<HashMap<Uuid, Model>, DbErr> {
    let rows = db::by_keys::<Entity, _>(connection, &[Column::UserId], ids.iter().copied())
        .all(connection);
    Ok(rows.await?.into_iter().map(|row| (row.user_id, row)).collect())
}

/// Returns true if a person's address is unverified. Then its mailbox may be another person's.
pub(crate) async fn is_unverified(connection: &db::Connection, id: Uuid) -> Result<bool, DbErr> {
    Ok(Entity::find_by_id(id).one(connection).await?.is_some_and(|it| it.is_email_unverified))
}

/// Returns people by their addresses, also by unverified ones. It knows only people with a copy here.
pub(crate) async fn of_emails(
    connection: &db::Connection,
    emails: &[&str],
) -> Result<HashMap<String, Model>, DbErr> {
    let rows =
        Entity::find().filter(Column::Email.is_in(emails.iter().copied())).all(connection).await?;
    Ok(rows.into_iter().map(|row| (row.email.clone(), row)).collect())
}

/// Selects the people whose name has words with these beginnings. If the text has an `@`, it selects those
/// whose address begins with it.
pub(crate) fn named(text: &str) -> SelectStatement {
    let people = Entity::find().select_only().column(Column::UserId);
    if let Some(address) = address_term(text) {
        return people.filter(has_address(&address)).into_query();
    }
    let named = search_terms(text).iter().fold(people, |people, term| {
        people.filter(Column::UserId.in_subquery(WORDS.owners_with(term)))
    });
    named.into_query()
}

/// Returns the condition that a person's address matches an [`address_term`].
pub(crate) fn has_address(term: &SearchTerm) -> Condition {
    let ranges = term.0.iter().map(|it| db::begins(Column::SearchEmail, it));
    ranges.fold(Condition::any(), Condition::add)
}

/// Selects people like [`named`], but finds nobody by an unverified address.
pub(crate) fn named_for_applications(text: &str) -> SelectStatement {
    let mut people = named(text);
    if address_term(text).is_some() {
        people.and_where(Column::IsEmailUnverified.eq(false));
    }
    people
}
