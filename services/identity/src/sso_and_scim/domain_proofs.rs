//! A root proves each domain of its own directory with a TXT record, or staff confirm it.

pub(crate) mod daily_check;
pub(crate) mod dns;

use api::identity::v1::{Directory, DomainProof, DomainProofState as State};
use db::{Connection, Transaction};
use futures::future::try_join_all;
use kernel::{Uuid, parse_id, random_id};
use sea_orm::{IntoActiveModel as _, QueryOrder as _, entity::prelude::*, sea_query::OnConflict};

use crate::{
    Identity,
    entity::{
        directory, domain_claim,
        domain_proof::{self, Column, Entity, Model},
    },
    error::Error,
};

/// Stores the domains that a locked directory wants. A new one gets a token, and the others keep their proof.
pub(crate) async fn want(
    tx: &Transaction,
    directory: Uuid,
    domains: &[String],
) -> Result<(), DbErr> {
    let dropped = Entity::delete_many().filter(Column::Domain.is_not_in(domains));
    dropped.filter(Column::DirectoryId.eq(directory)).exec(&**tx).await?;
    let new = |domain: &String| Model {
        directory_id: directory,
        domain: domain.clone(),
        token: random_id(),
        is_confirmed: false,
        is_found: false,
        checked_at: None,
    };
    let known = OnConflict::columns([Column::DirectoryId, Column::Domain]).do_nothing().to_owned();
    let insert = Entity::insert_many(domains.iter().map(|domain| new(domain).into_active_model()));
    insert.on_conflict(known).exec_without_returning(&**tx).await.map(drop)
}

/// Returns the domains that a directory has or wants.
pub(crate) async fn wanted(
    connection: &Connection,
    row: &directory::Model,
) -> Result<Vec<String>, DbErr> {
    if row.root_id.is_none() {
        return row.domains(connection).await;
    }
    let proofs = domain_proof::of(row.id).all(connection).await?;
    Ok(proofs.into_iter().map(|proof| proof.domain).collect())
}

/// Returns true if a directory may begin to use a domain.
pub(crate) async fn may_use(
    connection: &Connection,
    row: &directory::Model,
    proof: &Model,
) -> Result<bool, DbErr> {
    let claim = domain_claim::Entity::find_by_id(&proof.domain).one(connection).await?;
    Ok(matches!(proof.state(row.root_id, claim.as_ref()), State::Proved | State::Confirmed))
}

/// Requires that a root's draft may use all its domains. Other directories need nothing.
pub(crate) async fn require_all(
    connection: &Connection,
    row: &directory::Model,
) -> Result<(), Error> {
    if row.root_id.is_none() || !row.is_draft() {
        return Ok(());
    }
    for proof in domain_proof::of(row.id).all(connection).await? {
        if !may_use(connection, row, &proof).await? {
            let why =
                if proof.is_found { "the platform must confirm it" } else { "verify it first" };
            return Err(refusal(&proof, proof.record_value(), why));
        }
    }
    Ok(())
}

/// Requires that a name server has a value in a proof's record now. No transaction may be open.
pub(crate) async fn require_published(
    identity: &Identity,
    proof: &Model,
    value: String,
) -> Result<(), Error> {
    match identity.directories.dns.has_record(&proof.record_name(), &value).await {
        Some(true) => Ok(()),
        Some(false) => Err(refusal(proof, value, "the record is not published yet")),
        None => Err(refusal(proof, value, "its name server has not answered")),
    }
}

/// Requires that each domain in use has a further record, which names a new provider, certificate or domain.
///
/// Each of these changes could hand all accounts to a stranger, so a stolen session at Usher must not be enough.
/// The value also covers the present certificates, so that an old record cannot bring an old key back.
pub(crate) async fn require_approval(
    identity: &Identity,
    row: &directory::Model,
    change: &str,
) -> Result<(), Error> {
    let database = identity.database.read();
    let in_use = Column::Domain.is_in(row.domains(database).await?);
    let proofs = domain_proof::of(row.id).filter(in_use).all(database).await?;
    let hash = kernel::sha256(format!("{} {} {change}", row.id, row.saml_certificates).as_bytes());
    let value = format!("change={}", hash.map(|byte| format!("{byte:02x}")).concat());
    let checks = proofs.iter().map(|proof| require_published(identity, proof, value.clone()));
    try_join_all(checks).await.map(drop)
}

/// Gives the directories of roots their proofs. `domains` has those in use before, and all that are wanted afterwards.
pub(crate) async fn show(
    connection: &Connection,
    directories: &mut [Directory],
) -> Result<(), DbErr> {
    let own = directories.iter().filter(|directory| !directory.root_id.is_empty());
    let ids = Vec::from_iter(own.filter_map(|directory| parse_id(&directory.id).ok()));
    if ids.is_empty() {
        return Ok(());
    }
    let proofs = Entity::find().filter(Column::DirectoryId.is_in(ids)).order_by_asc(Column::Domain);
    let proofs = proofs.all(connection).await?;
    let domains = domain_claim::Column::Domain.is_in(proofs.iter().map(|proof| &proof.domain));
    let claims = domain_claim::Entity::find().filter(domains).all(connection).await?;
    for directory in directories {
        let (Ok(id), Ok(root)) = (parse_id(&directory.id), parse_id(&directory.root_id)) else {
            continue;
        };
        let describe = |proof: &Model| DomainProof {
            domain: proof.domain.clone(),
            record_name: proof.record_name(),
            record_value: proof.record_value(),
            state: proof
                .state(Some(root), claims.iter().find(|claim| claim.domain == proof.domain))
                .into(),
            is_in_use: !directory.is_draft && directory.domains.contains(&proof.domain),
        };
        let shown =
            Vec::from_iter(proofs.iter().filter(|proof| proof.directory_id == id).map(describe));
        directory.domains = shown.iter().map(|proof| proof.domain.clone()).collect();
        directory.domain_proofs = shown;
    }
    Ok(())
}

fn refusal(proof: &Model, record_value: String, why: &'static str) -> Error {
    let domain = proof.domain.clone();
    Error::DomainNotProved { domain, record_name: proof.record_name(), record_value, why }
}
