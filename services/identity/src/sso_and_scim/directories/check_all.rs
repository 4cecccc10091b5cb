use api::identity::v1::DirectoryFinding;
use futures::future::join_all;
use sea_orm::{
    Order, QueryOrder as _, QuerySelect as _, entity::prelude::*, sea_query::NullOrdering,
};
use service::Infra;

use super::{findings, secret_health};
use crate::{
    Identity, NAME,
    entity::{
        directory::{self, Column},
        domain_proof,
    },
};

/// Directories that `usher doctor` tests: first those whose secret needs renewal, then the latest failures.
const MAX_EXAMINED: u64 = 100;
/// Internal: domains of customers whose TXT record `usher doctor` looks up.
const MAX_TESTED_DOMAINS: u64 = 5;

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
    results.extend(check_dns(&identity).await?.map(|found| ("domains".to_owned(), vec![found])));
    Ok(results)
}

/// Looks up the records of several domains, because one customer's own name server may be down. `None` without any.
async fn check_dns(identity: &Identity) -> Result<Option<DirectoryFinding>, DbErr> {
    let proofs = domain_proof::Entity::find().limit(MAX_TESTED_DOMAINS);
    let proofs = proofs.all(identity.database.read()).await?;
    if proofs.is_empty() {
        return Ok(None);
    }
    let is_answered = async |proof: &domain_proof::Model| {
        identity
            .directories
            .dns
            .has_record(&proof.record_name(), &proof.record_value())
            .await
            .is_some()
    };
    Ok(Some(if join_all(proofs.iter().map(is_answered)).await.contains(&true) {
        findings::good("DNS", "the name server answers")
    } else {
        let hint = "customers cannot prove domains: set dns_server to a resolver for public names";
        findings::warning("DNS", "the name server does not answer", hint)
    }))
}
