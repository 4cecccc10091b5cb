//! The decisions that end a conflict.

use api::identity::v1::{ConflictDecision, DirectoryConflictKind as Kind};
use db::{Connection, DbErr};
use sea_orm::EntityTrait as _;

use crate::{
    domain::identifiers::Identifiers,
    entity::{directory_conflict::Model, scim_user, user},
    foundation::email_addresses::is_placeholder,
};

/// Returns the decisions that end an open conflict about this account.
pub(super) async fn offered(
    connection: &Connection,
    conflict: &Model,
    account: &user::Model,
) -> Result<Vec<ConflictDecision>, DbErr> {
    let mut offered = Vec::new();
    if can_be_same(connection, conflict, account).await? {
        offered.push(ConflictDecision::SamePerson);
    }
    if can_be_different(conflict, account) {
        offered.push(ConflictDecision::DifferentPerson);
    }
    if conflict.kind() == Kind::Successor
        && conflict.own_account_id.is_none()
        && !account.is_leaver()
    {
        let known = conflict.read_identifiers(connection, account).await?;
        if conflict.is_other_than(&known) {
            offered.push(ConflictDecision::NewIdentifiers);
            if !conflict.is_other_than(&of_own_kind(conflict, known)) {
                offered.push(ConflictDecision::SeparateIdentifiers);
            }
        }
    }
    Ok(offered)
}

/// Returns true if the person's subject contradicts the account's `externalId`, or the other way round.
pub(super) fn contradicts_other_kind(conflict: &Model, known: Identifiers) -> bool {
    let other_kind = match conflict.is_sso {
        true => Identifiers { subject: None, ..known },
        false => Identifiers { external_id: None, ..known },
    };
    conflict.is_other_than(&other_kind)
}

/// Keeps only the subject for a sign-in, and only the `externalId` for SCIM.
fn of_own_kind(conflict: &Model, known: Identifiers) -> Identifiers {
    match conflict.is_sso {
        true => Identifiers { external_id: None, ..known },
        false => Identifiers { subject: None, ..known },
    }
}

async fn can_be_same(
    connection: &Connection,
    conflict: &Model,
    account: &user::Model,
) -> Result<bool, DbErr> {
    let fits_kind = match conflict.kind() {
        Kind::Successor | Kind::Renamed | Kind::Alias | Kind::Unverified | Kind::LateDelete => true,
        Kind::FormerAddress => conflict.is_sso || account.provisioned_by.is_none(),
        Kind::Twins | Kind::Duplicate => conflict.own_account_id.is_some(),
        Kind::Disputed | Kind::Unspecified => false,
    };
    if !fits_kind || account.is_platform_owner {
        return Ok(false);
    }
    // Two accounts are never merged. But one that only holds the record of an inactive person can give that up.
    let Some(own) = conflict.own_account_id else { return Ok(true) };
    let record = |id| scim_user::Entity::find_by_id((id, conflict.directory_id)).one(connection);
    let own_account = user::Entity::find_by_id(own).one(connection).await?;
    Ok(own_account.is_some_and(|own| is_placeholder(&own.email) && own.is_new())
        && !conflict.is_sso
        && record(own).await?.is_some()
        && record(account.id).await?.is_none())
}

fn can_be_different(conflict: &Model, account: &user::Model) -> bool {
    match conflict.kind() {
        Kind::Alias | Kind::LateDelete => true,
        // Retiring the directory's own user would let nobody in.
        Kind::Twins if account.provisioned_by == Some(conflict.directory_id) => false,
        Kind::Successor | Kind::FormerAddress | Kind::Unverified | Kind::Twins => {
            !account.is_platform_owner
        }
        _ => false,
    }
}
