use api::identity::v1::DirectoryFinding;
use futures::future::join_all;
use sea_orm::{
    Order, QueryOrder as _, QuerySelect as _, entity::prelude::*, sea_query::NullOrdering,
};
use service::Infra;

use super::{findings, secret_health};
use crate::{
    Identity, NAME,
    entity::directory::{self, Column},
};

/// Directories that `usher doctor` tests: first those whose secret needs renewal, then the latest failures.
const MAX_EXAMINED: u64 = 100;

/// Tests the platform's active directories at the same time, for `usher doctor`. Returns the name and the findings of each.
///
/// The service need not run, but its tables must have the present format. It changes nothing.
pub async fn check_all_directories(
    infra: &Infra,
) -> anyhow::Result<Vec<(String, Vec<DirectoryFinding>)>> {
    let identity = Identity::open(infra, infra.database(NAME).await?)?;
    let database = identity.database.read();
    let urgent_first = directory::Entity::find()
        .filter(directory::is_watched())
        .order_by_desc(Column::IsSecretRefused)
        .order_by_desc(secret_health::expiring(identity.clock.now()))
        .order_by_with_nulls(Column::LastFailureAt, Order::Desc, NullOrdering::Last)
        .order_by_asc(Column::Id);
    let mut rows = urgent_first.limit(MAX_EXAMINED).all(database).await?;
    rows.sort_by_key(|it| it.id);
    let check = async |row: &directory::Model| {
        (row.display_name.clone(), findings::examine(&identity, row).await)
    };
    let mut results = join_all(rows.iter().map(check)).await;
    let untested = directory::watched().count(database).await?.saturating_sub(MAX_EXAMINED);
    if untested > 0 {
        let hint = "the log names those that fail their health check; test one on its page";
        let finding = findings::warning("provider", "not tested", hint);
        results.push((format!("{untested} more"), vec![finding]));
    }
    Ok(results)
}
