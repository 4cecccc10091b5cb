use sea_orm::entity::prelude::*;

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
