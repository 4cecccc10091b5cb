use api::identity::v1::DirectoryFinding;
use futures::future::join_all;
use service::Infra;

use super::findings;
use crate::{Identity, NAME, entity::directory};

/// Tests all active directories at the same time, for `usher doctor`. Returns the name and the findings of each.
///
/// The service need not run, but its tables must have the present format. It changes nothing.
pub async fn check_all_directories(
    infra: &Infra,
) -> anyhow::Result<Vec<(String, Vec<DirectoryFinding>)>> {
    let identity = Identity::open(infra, infra.database(NAME).await?)?;
    let all = directory::active().all(identity.database.read()).await?;
    let check = async |row: &directory::Model| {
        (row.display_name.clone(), findings::examine(&identity, row).await)
    };
    Ok(join_all(all.iter().map(check)).await)
}
