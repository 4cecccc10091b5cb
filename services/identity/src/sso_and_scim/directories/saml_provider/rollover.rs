//! Follows a provider's certificates at its metadata URL. A good reading replaces all, and a failed one keeps them.

use api::identity::v1::DirectoryFailure::Unavailable;
use db::DbErr;
use futures::future::join_all;
use kernel::Duration;
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*, sea_query::ExprTrait as _};
use service::Timer;

use super::metadata::{fetch_again, join_certificates};
use crate::{
    Identity,
    entity::directory::{Column, Entity, Model},
    sso_and_scim::directories::failure::Failure,
};

/// Time after which the metadata URL of a SAML provider is read again.
const METADATA_INTERVAL: Duration = Duration::days(1);
/// Time after which a failed reading of a SAML provider's metadata is repeated.
const METADATA_RETRY: Duration = Duration::minutes(2);
/// Internal: metadata URLs that one process reads at the same time.
const MAX_READINGS: u64 = 20;

pub(crate) fn timer(identity: Identity) -> Timer {
    Timer::polling("identity.saml-metadata", identity, |identity| Box::pin(read_due(identity)))
        .every(std::time::Duration::from_secs(30))
}

/// Reads a batch of the URLs that are due. Returns true if there may be more.
pub(super) async fn read_due(identity: &Identity) -> Result<bool, DbErr> {
    let now = identity.clock.now();
    let is_retry =
        Column::SamlMetadataFailure.ne("").and(Column::SamlReadAt.lte(now - METADATA_RETRY));
    let due = Entity::find()
        .filter(Column::SamlReadAt.lte(now - METADATA_INTERVAL).or(is_retry))
        .order_by_asc(Column::SamlReadAt);
    let rows = due.limit(MAX_READINGS).all(identity.database.read()).await?;
    let outcomes = join_all(rows.iter().map(|row| read(identity, row))).await;
    outcomes.into_iter().collect::<Result<(), _>>()?;
    Ok(rows.len() as u64 == MAX_READINGS)
}

/// Reads the URL for a response with an unknown signature, or waits for the reading that is under way.
///
/// Any visitor can send such a response, so a process does this once in each minute.
pub(super) async fn after_unknown_key(identity: &Identity, row: &Model) {
    if row.saml_metadata_url.is_empty() {
        return;
    }
    let key = (row.id, identity.clock.now().timestamp() / 60);
    let identity = identity.clone();
    let row = row.clone();
    // In a task of its own, the reading counts even if the visitor disconnects.
    let task = tokio::spawn(async move {
        let reading = async {
            if let Err(error) = read(&identity, &row).await {
                tracing::warn!(directory = %row.id, %error, "a SAML provider's metadata is not stored");
            }
        };
        identity.directories.saml_readings.get_with(key, reading).await;
    });
    task.await.ok();
}

async fn read(identity: &Identity, row: &Model) -> Result<(), DbErr> {
    let started_at = identity.clock.now();
    // Meanwhile, a later reading may have finished, or somebody may have set other metadata.
    let update = Entity::update_many()
        .col_expr(Column::SamlReadAt, Expr::value(started_at))
        .filter(Column::Id.eq(row.id))
        .filter(Column::SamlReadAt.lte(started_at))
        .filter(Column::Version.eq(row.version));
    let update = match fetch_again(identity, row).await {
        Ok(provider) => {
            let certificates = join_certificates(&provider);
            if certificates != row.saml_certificates {
                tracing::info!(directory = %row.id, "a SAML provider has changed its certificates");
            }
            update
                .col_expr(Column::SamlCertificates, Expr::value(certificates))
                .col_expr(Column::SamlSignInUrl, Expr::value(provider.sign_in_url.as_str()))
                .col_expr(Column::SamlMetadataFailure, Expr::value(""))
        }
        Err(why) => {
            let Failure { reason, .. } = Failure::new(Unavailable, why);
            tracing::warn!(directory = %row.id, reason, "an SSO provider failed its health check");
            update.col_expr(Column::SamlMetadataFailure, Expr::value(reason))
        }
    };
    update.exec(identity.database.write()).await.map(drop)
}
