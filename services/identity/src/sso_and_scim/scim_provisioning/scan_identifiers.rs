//! The scan that classifies the directories of earlier releases: are their subjects also their `externalId`s?

use api::identity::v1::IdentifierRelation;
use db::Database;
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*};
use service::Timer;
use tokio::sync::Mutex;

use crate::{
    domain::identifiers::Relation,
    entity::{directory, directory_binding, scim_user, user},
};

const BATCH: usize = 200;
/// Fewer accounts with two different identifiers may be mix-ups from an earlier release.
const PROOF_OF_BROKER: usize = 3;

/// The progress in one directory. The scan only reads until its result, so a restart may lose this.
#[derive(Default)]
struct Progress {
    directory: Uuid,
    after: Uuid,
    differing_pairs: usize,
}

pub(crate) fn timer(database: Database) -> Timer {
    Timer::polling(
        "identity.identifiers-scan",
        (database, Mutex::default()),
        |(database, progress)| {
            Box::pin(async { scan_identifiers(database, &mut *progress.lock().await).await })
        },
    )
}

/// Compares the identifiers of the next linked accounts. Returns false if all directories are classified.
async fn scan_identifiers(database: &Database, progress: &mut Progress) -> Result<bool, DbErr> {
    // With a parameter, the databases would not use the partial index.
    let due = directory::Entity::find().filter(Expr::cust("identifier_relation = 0"));
    let due = due.order_by_asc(directory::Column::Id).one(database.read()).await?;
    let Some(directory) = due else { return Ok(false) };
    if progress.directory != directory.id {
        *progress = Progress { directory: directory.id, ..Progress::default() };
    }
    let linked = user::Entity::find()
        .filter(user::Column::DirectoryId.eq(directory.id))
        .filter(user::Column::Id.gt(progress.after))
        .order_by_asc(user::Column::Id);
    let accounts = linked.limit(BATCH as u64).all(database.read()).await?;
    let keys = Vec::from_iter(accounts.iter().map(|account| (account.id, directory.id)));
    let records = scim_user::by_keys(database.read(), keys).await?;
    let mut has_equal_pair = false;
    let mut differing_pairs = progress.differing_pairs;
    for account in &accounts {
        let record = records.iter().find(|record| record.user_id == account.id);
        let is_equal = directory_binding::identifiers(&directory, account, record)?.is_pair_equal();
        // Of a user whom SCIM has deleted, only the hash of the `externalId` is left.
        let was_equal = account.is_deactivated_by(directory.id)
            && account.subject().is_some_and(|subject| {
                Relation::Same.is_stable(subject) && account.has_left_as(Some(subject))
            });
        has_equal_pair |= is_equal == Some(true) || was_equal;
        differing_pairs += usize::from(is_equal == Some(false));
    }
    let relation = match accounts.last() {
        _ if has_equal_pair => IdentifierRelation::Same,
        Some(last) if accounts.len() == BATCH => {
            *progress = Progress { directory: directory.id, after: last.id, differing_pairs };
            return Ok(true);
        }
        _ if differing_pairs >= PROOF_OF_BROKER => IdentifierRelation::Separate,
        _ => IdentifierRelation::Unknown,
    };
    directory::learn_relation(database.write(), &directory, relation).await?;
    *progress = Progress::default();
    Ok(true)
}
