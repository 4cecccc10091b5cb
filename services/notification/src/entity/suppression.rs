//! The table `suppressions`.

use api::notification::v1::{Suppression, SuppressionReason};
use db::{PageRequest, Transaction};
use kernel::{Time, Uuid};
use sea_orm::{
    ActiveValue::Set,
    ExprTrait as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{LockType, OnConflict},
};

use super::suppression_key::SuppressionKey;

/// An address that gets no email, or only no reminders.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "suppressions")]
pub(crate) struct Model {
    /// Normalised, or [hashed](SuppressionKey::hash) if its person was erased.
    #[sea_orm(primary_key, auto_increment = false)]
    pub email: String,
    /// A UUIDv7, so that pages are in order of creation.
    pub id: Uuid,
    pub reason: Reason,
    /// The strongest other reason, beside a bounce or a complaint. It stays when emails are allowed again.
    pub further_reason: Option<Reason>,
    pub note: String,
    /// The delivery that led to the suppression.
    pub delivery_id: Option<Uuid>,
    pub created_at: DateTimeUtc,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter, DeriveActiveEnum)]
#[sea_orm(rs_type = "String", db_type = "String(StringLen::N(16))", rename_all = "snake_case")]
pub(crate) enum Reason {
    Bounced,
    Complained,
    Manual,
    /// The address gets no reminders, but every other email.
    Unsubscribed,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Returns the suppression of a normalised address.
pub(crate) async fn find(connection: &db::Connection, email: &str) -> Result<Option<Model>, DbErr> {
    Entity::find_by_id(email.to_owned()).one(connection).await
}

/// Returns the suppression of a normalised address, and locks it until the end of the transaction.
pub(crate) async fn lock(tx: &Transaction, email: &str) -> Result<Option<Model>, DbErr> {
    Entity::find_by_id(email.to_owned()).lock(LockType::Update).one(&**tx).await
}

/// Returns the form under which a normalised address is on the list: itself, or else its hash.
pub(crate) async fn listed_as(
    connection: &db::Connection,
    key: &SuppressionKey,
    email: &str,
) -> Result<String, DbErr> {
    Ok(find(connection, email).await?.map_or_else(|| key.hash(email), |row| row.email))
}

pub(crate) fn stored_forms(key: &SuppressionKey, email: &str) -> [String; 2] {
    [email.to_owned(), key.hash(email)]
}

/// Returns a page of all suppressions, or the suppression of one address.
pub(crate) async fn list(
    connection: &db::Connection,
    email: Option<String>,
    page: &PageRequest,
) -> Result<Vec<Model>, DbErr> {
    let all =
        Entity::find().apply_if(email, |rows, email| rows.filter(Column::Email.eq(email.as_str())));
    page.apply(all, None::<Column>, Column::Id).all(connection).await
}

/// Puts an address on the list. An address that is there already keeps its first reason.
///
/// `Unsubscribed` is weaker than every other reason: any other one replaces it, and it replaces none. One
/// statement decides this, so two calls at once cannot weaken a reason. Beside a bounce or a complaint, the
/// other reason is kept as the further one.
pub(crate) async fn insert_if_absent(tx: &Transaction, row: Model) -> Result<(), DbErr> {
    let is_stronger = row.reason != Reason::Unsubscribed;
    let email = row.email.clone();
    let reason = row.reason;
    let row = ActiveModel {
        email: Set(row.email),
        id: Set(row.id),
        reason: Set(row.reason),
        further_reason: Set(None),
        note: Set(row.note),
        delivery_id: Set(row.delivery_id),
        created_at: Set(row.created_at),
    };
    let mut key = OnConflict::column(Column::Email);
    if is_stronger {
        let all = [Column::Id, Column::Reason, Column::Note, Column::DeliveryId, Column::CreatedAt];
        key.update_columns(all)
            .value(Column::FurtherReason, Expr::value(Reason::Unsubscribed))
            .action_and_where(Column::Reason.eq(Reason::Unsubscribed));
    } else {
        key.do_nothing();
    }
    Entity::insert(row).on_conflict(key).exec_without_returning(&**tx).await?;
    if reason != Reason::Bounced {
        let is_weaker =
            Column::FurtherReason.is_null().or(Column::FurtherReason.eq(Reason::Unsubscribed));
        let is_weaker = is_weaker.or(Expr::value(reason == Reason::Manual));
        Entity::update_many()
            .col_expr(Column::FurtherReason, Expr::value(reason))
            .filter(Column::Email.eq(email))
            .filter(Column::Reason.is_in([Reason::Bounced, Reason::Complained]))
            .filter(is_weaker)
            .exec(&**tx)
            .await?;
    }
    Ok(())
}

/// Puts the recipient of a delivery on the list.
pub(crate) async fn insert_recipient(
    tx: &Transaction,
    delivery: &super::delivery::Model,
    id: Uuid,
    reason: Reason,
    now: Time,
) -> Result<(), DbErr> {
    let row = Model {
        email: delivery.recipient.clone(),
        id,
        reason,
        further_reason: None,
        note: String::new(),
        delivery_id: Some(delivery.id),
        created_at: now,
    };
    insert_if_absent(tx, row).await
}

/// Takes an address off the list. Returns false if it was not there.
pub(crate) async fn delete(connection: &db::Connection, email: &str) -> Result<bool, DbErr> {
    let deleted = Entity::delete_by_id(email.to_string()).exec(connection).await?;
    Ok(deleted.rows_affected == 1)
}

/// Takes a locked address off the list, or leaves it there with only the `remaining` reason.
pub(crate) async fn lift(
    tx: &Transaction,
    email: &str,
    remaining: Option<Reason>,
) -> Result<(), DbErr> {
    if let Some(reason) = remaining {
        let update = Entity::update_many().col_expr(Column::Reason, Expr::value(reason));
        update.filter(Column::Email.eq(email)).exec(&**tx).await?;
    } else {
        Entity::delete_by_id(email.to_owned()).exec(&**tx).await?;
    }
    Ok(())
}

impl Model {
    /// Returns the reason that remains when `reason` is lifted. Fails with the reason that forbids lifting it.
    pub(crate) fn without(&self, reason: Reason) -> Result<Option<Reason>, Reason> {
        match self.further_reason.filter(|further| *further != reason) {
            _ if self.reason != reason => Err(self.reason),
            further @ (None | Some(Reason::Unsubscribed)) => Ok(further),
            Some(further) => Err(further),
        }
    }
}

impl From<Reason> for SuppressionReason {
    fn from(reason: Reason) -> Self {
        match reason {
            Reason::Bounced => Self::Bounced,
            Reason::Complained => Self::Complained,
            Reason::Manual => Self::Manual,
            Reason::Unsubscribed => Self::Unsubscribed,
        }
    }
}

impl From<Model> for Suppression {
    fn from(row: Model) -> Self {
        Self {
            email: row.email,
            reason: SuppressionReason::from(row.reason).into(),
            note: row.note,
            delivery_id: row.delivery_id.map(|id| id.to_string()).unwrap_or_default(),
            created_at: Some(api::timestamp(row.created_at)),
        }
    }
}
