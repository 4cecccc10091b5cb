//! An address is contested once SCIM has sent another active person for its account, or at that address.
//!
//! Usher has refused that person, but they may read the mailbox already. So the fact is stored on the account, where it
//! outlives the conflict and the directory. *Same person* ends it too, as does an SSO sign-in that vouches for the address.

use api::identity::v1::DirectoryConflictKind as Kind;
use db::Transaction;
use sea_orm::{ExprTrait as _, entity::prelude::*};

use crate::{
    domain::identifiers::Identifiers,
    entity::{
        directory_conflict::{Column, Entity, Model},
        domain_claim,
        scim_user::exact_hash,
        user,
    },
};

/// Contests the address of a conflict's account, if its SCIM user has another `externalId` than the person.
pub(crate) async fn begin(tx: &Transaction, conflict: &Model) -> Result<(), DbErr> {
    if !is_rival(conflict) {
        return Ok(());
    }
    let Some(account) = user::lock(tx, conflict.account_id).await? else { return Ok(()) };
    let known = conflict.read_identifiers(tx, &account).await?;
    if conflict.is_other_than(&Identifiers { subject: None, ..known })
        && domain_claim::may_act(tx, conflict.directory_id, &account).await?
    {
        let contested_email_hash = Some(exact_hash(&conflict.account_email));
        user::save(tx, &account, &user::Model { contested_email_hash, ..account.clone() }).await?;
    }
    Ok(())
}

/// Ends the contests of settled conflicts whose person has another address now, unless a further rival is listed.
pub(crate) async fn withdraw(tx: &Transaction, settled: &[Model]) -> Result<(), DbErr> {
    for conflict in settled.iter().filter(|conflict| conflict.kind() == Kind::Duplicate) {
        let others = Entity::find().filter(Column::AccountId.eq(conflict.account_id));
        if is_rival(conflict) && !others.all(&**tx).await?.iter().any(is_rival) {
            end(tx, user::Column::Id.eq(conflict.account_id)).await?;
        }
    }
    Ok(())
}

/// Ends the contests at a directory whose `externalId`s have all changed. The rivals were its people themselves.
pub(crate) async fn end_all(tx: &Transaction, directory: Uuid) -> Result<(), DbErr> {
    end(tx, user::Column::ProvisionedBy.eq(directory)).await
}

async fn end(tx: &Transaction, accounts: Expr) -> Result<(), DbErr> {
    let column = user::Column::ContestedEmailHash;
    let update = user::Entity::update_many().col_expr(column, Expr::value(None::<Vec<u8>>));
    update.filter(accounts.and(column.is_not_null())).exec(&**tx).await.map(drop)
}

fn is_rival(conflict: &Model) -> bool {
    matches!(conflict.kind(), Kind::Successor | Kind::Duplicate)
        && conflict.is_claimant_active
        && conflict.is_same_person.is_none()
        && !conflict.is_sso
}
