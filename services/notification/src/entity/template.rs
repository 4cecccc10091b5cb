//! The table `template_versions`.

mod inheritance;

use kernel::{Time, Uuid};
use sea_orm::{
    ActiveValue::Set, Iterable as _, QuerySelect as _, Select, entity::prelude::*, sea_query::Expr,
};

use crate::domain::{
    place::Place,
    template::{Language, Template},
};

pub(crate) use inheritance::{find_applying, find_applying_with_sender, find_inherited};

/// One version of an override: a text that was saved, or the deletion of the override.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "template_versions")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub organisation_id: Uuid,
    /// The nil UUID if the override is not for one application.
    pub application_id: Uuid,
    pub template: String,
    /// BCP 47, in lower case.
    pub language: String,
    /// Counts the versions of the override, from 1.
    pub version: i32,
    /// Empty if this version deletes the override.
    pub source: String,
    pub is_deletion: bool,
    /// True for the newest version of the override.
    pub is_current: bool,
    pub created_by: Uuid,
    pub created_at: DateTimeUtc,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// The key of an override, which all its versions share: a template in a language, at an organisation or
/// application.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct OverrideKey {
    pub organisation_id: Uuid,
    pub application_id: Uuid,
    pub template: Template,
    pub language: Language,
}

impl OverrideKey {
    fn rows(&self) -> Select<Entity> {
        Entity::find()
            .filter(Column::OrganisationId.eq(self.organisation_id))
            .filter(Column::Template.eq(self.template.key()))
            .filter(Column::ApplicationId.eq(self.application_id))
            .filter(Column::Language.eq(self.language.tag()))
    }
}

fn in_force(place: &Place) -> Select<Entity> {
    Entity::find()
        .filter(Column::OrganisationId.is_in(place.organisations().iter().copied()))
        .filter(Column::ApplicationId.is_in(place.applications()))
        .filter(Column::IsCurrent.eq(true))
        .filter(Column::IsDeletion.eq(false))
}

/// The text of an override, and where it comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Override {
    pub organisation_id: Uuid,
    pub version: i32,
    pub language: String,
    pub source: String,
}

impl From<Model> for Override {
    fn from(row: Model) -> Self {
        let Model { organisation_id, version, language, source, .. } = row;
        Self { organisation_id, version, language, source }
    }
}

/// Returns every override that exists at a place or above it, without its text.
pub(crate) async fn all_in_force(
    connection: &db::Connection,
    place: &Place,
) -> Result<Vec<Model>, DbErr> {
    without_source(in_force(place)).all(connection).await
}

fn without_source(rows: Select<Entity>) -> Select<Entity> {
    let rest = Column::iter().filter(|column| !matches!(column, Column::Source));
    rows.select_only().columns(rest).expr_as(Expr::value(""), "source")
}

/// Returns the newest version of an override, which may be its deletion.
pub(crate) async fn newest(
    connection: &db::Connection,
    key: &OverrideKey,
) -> Result<Option<Model>, DbErr> {
    key.rows().filter(Column::IsCurrent.eq(true)).one(connection).await
}

/// Returns one version of an override.
pub(crate) async fn version(
    connection: &db::Connection,
    key: &OverrideKey,
    version: i32,
) -> Result<Option<Model>, DbErr> {
    key.rows().filter(Column::Version.eq(version)).one(connection).await
}

/// Returns a page of the versions of an override, without their texts.
pub(crate) async fn versions(
    connection: &db::Connection,
    key: &OverrideKey,
    page: &db::PageRequest,
) -> Result<Vec<Model>, DbErr> {
    let rows = page.apply(key.rows(), None::<Column>, Column::Id);
    without_source(rows).all(connection).await
}

/// Returns the number of overrides that an organisation or application has or had.
pub(crate) async fn count(
    connection: &db::Connection,
    organisation_id: Uuid,
    application_id: Uuid,
) -> Result<u64, DbErr> {
    Entity::find()
        .filter(Column::OrganisationId.eq(organisation_id))
        .filter(Column::ApplicationId.eq(application_id))
        .filter(Column::IsCurrent.eq(true))
        .count(connection)
        .await
}

/// Stored versions of one customised email template.
const MAX_VERSIONS: i32 = 50;

/// A new version of an override.
pub(crate) struct NewVersion {
    pub id: Uuid,
    /// `None` deletes the override.
    pub source: Option<String>,
    pub by: Uuid,
    pub now: Time,
}

/// Saves a new version of an override. Returns `None` if another version was saved since `before` was read.
///
/// Only the latest versions are kept.
pub(crate) async fn save(
    connection: &db::Connection,
    key: &OverrideKey,
    before: Option<&Model>,
    saved: NewVersion,
) -> Result<Option<Model>, DbErr> {
    let NewVersion { id, source, by, now } = saved;
    if let Some(before) = before {
        let update = Entity::update_many()
            .set(ActiveModel { is_current: Set(false), ..Default::default() })
            .filter(Column::Id.eq(before.id))
            .filter(Column::IsCurrent.eq(true));
        if update.exec(connection).await?.rows_affected == 0 {
            return Ok(None);
        }
    }
    let version = before.map_or(0, |before| before.version) + 1;
    let row = Model {
        id,
        organisation_id: key.organisation_id,
        application_id: key.application_id,
        template: key.template.key().to_owned(),
        language: key.language.tag().to_owned(),
        version,
        is_deletion: source.is_none(),
        source: source.unwrap_or_default(),
        is_current: true,
        created_by: by,
        created_at: now,
    };
    let insert = Entity::insert(ActiveModel::from(row.clone()));
    match insert.exec_without_returning(connection).await {
        Err(error) if db::is_unique_violation(&error) => {
            return Ok(None);
        }
        inserted => inserted?,
    };
    Entity::delete_many()
        .filter(Column::OrganisationId.eq(key.organisation_id))
        .filter(Column::Template.eq(key.template.key()))
        .filter(Column::ApplicationId.eq(key.application_id))
        .filter(Column::Language.eq(key.language.tag()))
        .filter(Column::Version.lte(version - MAX_VERSIONS))
        .exec(connection)
        .await?;
    Ok(Some(row))
}
