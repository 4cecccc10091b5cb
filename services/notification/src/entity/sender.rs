//! The table `senders`.

use kernel::{Time, Uuid};
use sea_orm::{ActiveValue::Set, QueryOrder as _, QuerySelect as _, Select, entity::prelude::*};

use super::rank;
use crate::domain::place::Place;

/// The sender of the emails of an organisation and of all organisations below it.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "senders")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub organisation_id: Uuid,
    pub display_name: String,
    /// Normalised. Empty if replies go to the sender's address.
    pub reply_to: String,
    /// Normalised. Empty if the platform's address is used.
    pub from_address: String,
    /// Raised with every change.
    pub version: i32,
    pub updated_by: Uuid,
    pub updated_at: DateTimeUtc,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// The sender settings of an organisation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct SenderSettings {
    pub display_name: String,
    pub reply_to: String,
    pub from_address: String,
}

impl From<Model> for SenderSettings {
    fn from(row: Model) -> Self {
        let Model { display_name, reply_to, from_address, .. } = row;
        Self { display_name, reply_to, from_address }
    }
}

/// Returns the sender that applies at a place: that of the nearest organisation with one.
pub(crate) async fn find_applying(
    connection: &db::Connection,
    place: &Place,
) -> Result<Option<Model>, DbErr> {
    nearest(place).one(connection).await
}

/// Returns the sender that would apply if the organisation of the place had not set its own.
pub(crate) async fn find_inherited(
    connection: &db::Connection,
    place: &Place,
) -> Result<Option<Model>, DbErr> {
    nearest(place).filter(Column::OrganisationId.ne(place.organisation())).one(connection).await
}

pub(super) fn nearest(place: &Place) -> Select<Entity> {
    Entity::find()
        .filter(Column::OrganisationId.is_in(place.organisations().iter().copied()))
        .order_by_asc(rank(Column::OrganisationId, place.organisations()))
        .limit(1)
}

/// Returns the organisation's own sender, without inherited ones.
pub(crate) async fn find(
    connection: &db::Connection,
    organisation_id: Uuid,
) -> Result<Option<Model>, DbErr> {
    Entity::find_by_id(organisation_id).one(connection).await
}

/// Saves the sender of an organisation. Returns `None` if it has changed since `before` was read.
pub(crate) async fn save(
    connection: &db::Connection,
    organisation_id: Uuid,
    before: Option<&Model>,
    settings: SenderSettings,
    by: Uuid,
    now: Time,
) -> Result<Option<Model>, DbErr> {
    let SenderSettings { display_name, reply_to, from_address } = settings;
    let row = Model {
        organisation_id,
        display_name,
        reply_to,
        from_address,
        version: before.map_or(0, |before| before.version) + 1,
        updated_by: by,
        updated_at: now,
    };
    let Some(before) = before else {
        let insert = Entity::insert(ActiveModel::from(row.clone()));
        return match insert.exec_without_returning(connection).await {
            Err(error) if db::is_unique_violation(&error) => Ok(None),
            inserted => inserted.map(|_| Some(row)),
        };
    };
    let update = Entity::update_many()
        .set(ActiveModel {
            organisation_id: Default::default(),
            display_name: Set(row.display_name.clone()),
            reply_to: Set(row.reply_to.clone()),
            from_address: Set(row.from_address.clone()),
            version: Set(row.version),
            updated_by: Set(by),
            updated_at: Set(now),
        })
        .filter(Column::OrganisationId.eq(organisation_id))
        .filter(Column::Version.eq(before.version));
    Ok((update.exec(connection).await?.rows_affected == 1).then_some(row))
}

/// Deletes the sender of an organisation. Returns false if it has changed since `before` was read.
pub(crate) async fn delete(connection: &db::Connection, before: &Model) -> Result<bool, DbErr> {
    let delete = Entity::delete_many()
        .filter(Column::OrganisationId.eq(before.organisation_id))
        .filter(Column::Version.eq(before.version));
    Ok(delete.exec(connection).await?.rows_affected == 1)
}
