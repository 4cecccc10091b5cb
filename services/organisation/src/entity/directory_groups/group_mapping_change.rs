use api::organisation::v1::GroupMapping;
use kernel::{Duration, Time};
use prost::Message as _;
use sea_orm::{ExprTrait as _, QuerySelect as _, QueryTrait as _, entity::prelude::*};

use crate::entity::ancestor;

/// Time in which a change of a group mapping can be undone, and in which a mass removal is shown.
pub(crate) const MAPPING_CHANGE_RETENTION: Duration = Duration::hours(24);

/// An update or a deletion of a group mapping that has taken roles away, or that follows one that has.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "group_mapping_changes")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub directory_id: Uuid,
    pub mapping_id: Uuid,
    /// Its place among the changes of that mapping.
    pub position: i32,
    pub changed_at: DateTimeUtc,
    /// The `GroupMapping` before the change, in protobuf.
    pub mapping: Vec<u8>,
    pub is_deletion: bool,
    /// The key of `usher apply` that a deletion has released.
    pub resource_key: Option<String>,
    /// The number of people who lose a role by it.
    pub losing: i32,
    /// The organisation in `mapping`. `None` if release 0.3.0 has written the row.
    pub organisation_id: Option<Uuid>,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Selects the changes that can be undone now: the latest of each mapping, so that no later one is overwritten.
pub(crate) fn latest(now: Time) -> Select<Entity> {
    let last = recent(now)
        .select_only()
        .column(Column::MappingId)
        .expr(ColumnTrait::max(&Column::Position))
        .group_by(Column::MappingId);
    let key = Expr::tuple([Column::MappingId.into_expr(), Column::Position.into_expr()]);
    recent(now).filter(key.in_subquery(last.into_query()))
}

/// Selects the changes of mappings to a subtree, and those whose organisation is only in `mapping`.
pub(crate) fn possibly_below(connection: &db::Connection, top: Uuid) -> Select<Entity> {
    let is_below = db::among(connection, Column::OrganisationId, ancestor::subtree(top));
    Entity::find().filter(is_below.or(Column::OrganisationId.into_expr().is_null()))
}

fn recent(now: Time) -> Select<Entity> {
    Entity::find().filter(Column::ChangedAt.gt(now - MAPPING_CHANGE_RETENTION))
}

/// Lets the kept mappings of a locked directory follow a new or a deleted group, as the stored ones do.
pub(crate) async fn rebind(
    tx: &db::Connection,
    directory: Uuid,
    edit: impl Fn(&mut GroupMapping),
) -> Result<(), DbErr> {
    for row in Entity::find().filter(Column::DirectoryId.eq(directory)).all(tx).await? {
        let before = GroupMapping::decode(row.mapping.as_slice()).unwrap_or_default();
        let mut after = before.clone();
        edit(&mut after);
        if after != before {
            let update =
                Entity::update_many().col_expr(Column::Mapping, Expr::value(after.encode_to_vec()));
            update.filter(Column::Id.eq(row.id)).exec(tx).await?;
        }
    }
    Ok(())
}

pub(crate) async fn prune(database: &db::Database, now: Time) -> Result<(), DbErr> {
    let old = Entity::find().filter(Column::ChangedAt.lte(now - MAPPING_CHANGE_RETENTION));
    db::prune(database, old).await
}
