use sea_orm::{QuerySelect as _, entity::prelude::*, sea_query::LockType};

/// The head of the audit log's chain. The table has one row, and a transaction locks it to append records.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "audit_chain")]
pub(crate) struct Model {
    /// The identifier, always 1.
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: i32,
    /// The sequence of the last record. 0 before the first.
    pub sequence: i64,
    /// The hash of the last record. Zeros before the first.
    pub hash: Vec<u8>,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Locks the head of the chain until the transaction ends, and returns it.
///
/// Only the holder of this lock gives places, in the audit log or in the change feed. So places have no gaps, and
/// become visible in their order.
pub(crate) async fn lock(tx: &db::Transaction) -> Result<Model, DbErr> {
    let head = Entity::find_by_id(1).lock(LockType::Update).one(&**tx).await?;
    head.ok_or_else(|| DbErr::RecordNotFound("the head of the chain".to_owned()))
}
