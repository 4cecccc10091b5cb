use db::migration::Filling;
use sea_orm::ConnectionTrait as _;

/// Copies the data of format 0.
pub(crate) fn fill(tx: &db::Transaction) -> Filling<'_> {
    Box::pin(async move {
        tx.execute_unprepared(include_str!("from_format_0.sql")).await?;
        Ok(())
    })
}
