use api::identity::v1::{
    DirectoryChanged, VerifyDirectoryDomainRequest, VerifyDirectoryDomainResponse,
};
use db::Transaction;
use kernel::{Fields, MailDomain, Malformed, parse_id};
use sea_orm::{IntoActiveModel as _, entity::prelude::*};
use service::{Caller, Event};

use crate::{
    Identity,
    entity::{directory, domain_proof},
    error::Error,
    foundation::{
        directory_changes::save_change,
        directory_managers::{Manager, find_managed},
    },
    sso_and_scim::{
        directories::{settings::store_domains, show},
        domain_proofs,
    },
};

/// Proves a domain of a root's own directory by its TXT record, or by the word of staff. An active directory then gets it.
///
/// Needs a manager. Event: `identity.directory.changed.v1`.
pub(crate) async fn verify(
    identity: &Identity,
    caller: &Caller,
    request: VerifyDirectoryDomainRequest,
) -> Result<VerifyDirectoryDomainResponse, Error> {
    let VerifyDirectoryDomainRequest { id, domain, confirm } = request;
    let id = Fields::only("id", parse_id(&id))?;
    let domain = Fields::only("domain", MailDomain::parse(&domain))?;
    let (row, manager) = find_managed(identity, caller, id).await?;
    manager.take_step(identity, &row).await?;
    if confirm && manager != Manager::Staff {
        return Err(Error::ScopeMissing("platform owner"));
    }
    let unknown = || Fields::rejected("domain", Malformed("a domain of a root's own directory"));
    let wanted = domain_proof::Entity::find_by_id((id, domain.as_str().to_owned()));
    let asked = wanted.clone().one(identity.database.read()).await?.ok_or_else(unknown)?;
    if !confirm {
        domain_proofs::require_published(identity, &asked, asked.record_value()).await?;
        if !row.is_draft() && !row.domains(identity.database.read()).await?.contains(&asked.domain)
        {
            domain_proofs::require_approval(identity, &row, &asked.record_value()).await?;
        }
    }

    let tx = identity.database.begin().await?;
    let read = row;
    let row = directory::lock(&tx, id).await?.ok_or(Error::DirectoryNotFound)?;
    // The lookups above hold only for that version.
    if row.version != read.version {
        return Err(Error::EtagMismatch);
    }
    // The domain may have been dropped and added again, with another token.
    let proof = wanted.one(&*tx).await?.filter(|proof| proof.token == asked.token);
    let mut proof = proof.ok_or_else(unknown)?;
    if !confirm {
        proof.is_found = true;
        proof.checked_at = Some(identity.clock.now());
    } else if !proof.is_confirmed {
        proof.is_confirmed = true;
        publish_confirmation(identity, &tx, caller, &row, &proof.domain).await?;
    }
    proof.clone().into_active_model().reset_all().update(&*tx).await?;
    let mut domains = row.domains(&tx).await?;
    let is_new = !domains.contains(&proof.domain);
    if is_new && domain_proofs::may_use(&tx, &row, &proof).await? {
        domains.push(proof.domain);
        store_domains(&tx, &row, &domains).await?;
        save_change(identity, &tx, caller, row, "domains").await?;
    }
    let row = directory::lock(&tx, id).await?.ok_or(Error::DirectoryNotFound)?;
    let directory = Some(show(identity, &tx, row).await?);
    tx.commit().await?;
    Ok(VerifyDirectoryDomainResponse { directory })
}

/// Has the confirmation recorded in the root's audit log, also for a draft.
async fn publish_confirmation(
    identity: &Identity,
    tx: &Transaction,
    by: &Caller,
    row: &directory::Model,
    domain: &str,
) -> Result<(), DbErr> {
    let event = DirectoryChanged {
        domains: vec![domain.to_owned()],
        actor_id: by.subject.to_string(),
        fields: vec!["confirmed_domain".to_owned()],
        root_id: api::optional_id(row.root_id),
        ..Default::default()
    };
    let event = Event::required(api::events::DIRECTORY_CHANGED, row.id, &event);
    service::publish(tx, &identity.clock, [event]).await
}
