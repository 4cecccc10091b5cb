use api::identity::v1::{ActivateDirectoryRequest, ActivateDirectoryResponse};
use kernel::{Fields, Malformed, parse_id};
use sea_orm::{ActiveModelTrait as _, EntityTrait as _, IntoActiveModel as _};
use service::Caller;

use super::{publish_change, removed_domains, settings::store_domains, show};
use crate::{
    Identity,
    entity::{directory, directory_conflict::vouches, user},
    error::Error,
    foundation::directory_managers::{Manager, find_managed},
    sso_and_scim::domain_proofs,
};

/// Makes a draft the directory of its domains, once a trial sign-in has passed. Needs a manager.
///
/// A root's draft can replace another of its directories. The call is idempotent. Event: `identity.directory.changed.v1`.
pub(crate) async fn activate(
    identity: &Identity,
    caller: &Caller,
    request: ActivateDirectoryRequest,
) -> Result<ActivateDirectoryResponse, Error> {
    const REPLACED: &str = "replaced_directory_id";
    let ActivateDirectoryRequest { id, replaced_directory_id } = request;
    let mut fields = Fields::default();
    let id = fields.read("id", parse_id(&id));
    let replaced = fields.read_optional(REPLACED, &replaced_directory_id, parse_id);
    let (Some(id), Some(replaced)) = (id, replaced) else { return Err(Error::Invalid(fields)) };
    let (read, manager) = find_managed(identity, caller, id).await?;
    if let (Manager::Customer, true, Some(replaced)) = (manager, read.is_draft(), replaced)
        && let Some(old) = directory::by_id(replaced).one(identity.database.read()).await?
        && old.root_id == read.root_id
    {
        // The draft's own proof may be older than its provider.
        manager.take_step(identity, &old).await?;
        let provider = [read.issuer(), &read.saml_metadata_url, &read.saml_certificates].join(" ");
        domain_proofs::require_approval(identity, &old, &provider).await?;
    }

    let tx = identity.database.begin().await?;
    let mut row = directory::lock(&tx, id).await?.ok_or(Error::DirectoryNotFound)?;
    manager.require_on(&row)?;
    let mut ended = Vec::new();
    if row.is_draft() {
        if replaced.is_some() && row.version != read.version {
            return Err(Error::EtagMismatch);
        }
        domain_proofs::require_all(&tx, &row).await?;
        if !row.has_passed_trial {
            return Err(Error::TrialRequired);
        }
        let domains = row.domains(&tx).await?;
        row.draft_domains.clear();
        row.version += 1;
        row.clone().into_active_model().reset_all().update(&*tx).await?;
        if let Some(replaced) = replaced {
            let is_own = |old: &directory::Model| {
                old.root_id.is_some() && old.root_id == row.root_id && old.id != id
            };
            let old = directory::lock(&tx, replaced).await?.filter(is_own);
            let old = old.ok_or_else(|| {
                Fields::rejected(REPLACED, Malformed("another directory of the same root"))
            })?;
            manager.require_on(&old)?;
            // The caller's session ends, and somebody must get in to vouch for the others.
            let own = user::Entity::find_by_id(caller.subject).one(&*tx).await?;
            if let Some(own) = own.filter(|own| own.is_bound_to(old.id) && own.is_at(&domains)) {
                let hash = vouches::address_hash(true, &own.email);
                vouches::store(&tx, &identity.clock, id, own.id, hash, false).await?;
            }
            let old = directory::Model { successor_id: Some(id), ..old };
            let deleted = removed_domains::delete(identity, &tx, caller, old).await?;
            store_domains(&tx, &row, &domains).await?;
            ended = removed_domains::begin(identity, &tx, deleted, &[]).await?;
        } else {
            store_domains(&tx, &row, &domains).await?;
        }
        publish_change(identity, &tx, caller, &row, &domains, Vec::new()).await?;
    }
    let directory = Some(show(identity, &tx, row).await?);
    tx.commit().await?;
    identity.mark_ended(&ended).await;
    Ok(ActivateDirectoryResponse { directory })
}
