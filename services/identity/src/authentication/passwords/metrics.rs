//! The metric of imported password hashes.

use db::Database;
use sea_orm::{
    DbErr, EntityTrait as _, PaginatorTrait as _, QueryFilter as _, QuerySelect as _,
    sea_query::Expr,
};
use service::Gauge;

use crate::entity::user;

/// The condition of the partial index `users_imported_hashes`. With parameters, the databases would not use the index.
pub(super) const IS_IMPORTED: &str = "substr(password_hash, 1, 9) = 'imported:'";

/// Measures `usher_imported_password_hashes`.
pub(crate) async fn measure(database: &Database) -> Result<(), DbErr> {
    let gauge = Gauge::new(
        "usher_imported_password_hashes",
        "Accounts that still have the password hash of another system",
    );
    gauge.set(&[], imported_hashes(database).await? as f64);
    Ok(())
}

pub(super) async fn imported_hashes(database: &Database) -> Result<u64, DbErr> {
    let users = user::Entity::find().select_only().column(user::Column::Id);
    users.filter(Expr::cust(IS_IMPORTED)).count(database.read()).await
}
