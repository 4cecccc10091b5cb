use sea_orm::{ConnectionTrait as _, DatabaseConnection, DbErr};

/// Creates the tables, and fills them. There is a trust for each 100 people, up to 300, with the codes T1, T2 and so on.
pub async fn fill(
    database: &DatabaseConnection,
    people: u32,
    placements: u32,
) -> Result<(), DbErr> {
    let mut script = [include_str!("tables.sql"), include_str!("fill.sql")].concat();
    for (name, number) in [
        (":trusts", (people / 100).min(300)),
        (":posts", people / 5),
        (":people", people),
        (":placements", placements),
    ] {
        script = script.replace(name, &number.to_string());
    }
    database.execute_unprepared(&script).await?;
    // After this, an index alone answers the condition. A running server would do it later by itself.
    database.execute_unprepared("VACUUM ANALYZE").await.map(drop)
}
