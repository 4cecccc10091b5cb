//! The second account that a sign-in reveals. No SCIM request would meet it.

use db::{DbErr, Transaction};
use kernel::EmailAddress;
use sea_orm::EntityTrait as _;

use crate::{
    Identity,
    domain::account_matching::{Doubt, Identifier},
    entity::{
        directory, directory_binding,
        directory_conflict::{self, Claimant},
        scim_user, user,
    },
};

/// Lists a conflict if a linked person signs in with the address of a SCIM user who may be the same person.
///
/// SCIM creates that second account for a renamed person whose subject is not their `externalId`.
pub(crate) async fn note_sign_in(
    identity: &Identity,
    tx: &Transaction,
    directory: &directory::Model,
    linked: &user::Model,
    email: &EmailAddress,
    name: &str,
) -> Result<(), DbErr> {
    let holder = user::of_email(email).one(&**tx).await?;
    let Some(holder) = holder.filter(|holder| !holder.has_other_name(name)) else { return Ok(()) };
    let row = scim_user::Entity::find_by_id((holder.id, directory.id)).one(&**tx).await?;
    let Some(row) = row.filter(|row| row.is_active) else { return Ok(()) };
    let known = directory_binding::identifiers(directory, &holder, Some(&row))?;
    if known.compare_subject(&linked.directory_subject) == Identifier::Other {
        return Ok(());
    }
    let domains = directory.domains(tx).await?;
    let claimant = Claimant::of_record(directory.id, &domains, &row.parse_record()?);
    let conflict = claimant.conflict(&identity.clock, Doubt::Twins, linked, Some(holder.id));
    directory_conflict::store(tx, conflict).await
}
