//! A vouch is a manager's word that an account belongs to a person of a directory. It is a decided conflict.
//!
//! A vouch names one sign-in or SCIM user. If nobody wants the account yet, it names the account's address instead.
//! The first binding uses a vouch up.

use api::identity::v1::DirectoryConflictKind as Kind;
use db::{Connection, Transaction};
use kernel::{Clock, Duration, Time};
use sea_orm::{
    Condition, ExprTrait as _, IntoActiveModel as _, QueryOrder as _, entity::prelude::*,
};

use super::{Claimant, Column, Entity, Model};
use crate::entity::{
    domain_claim,
    scim_user::{self, exact_hash},
    user,
};

/// Time for which a vouch, or *Same person*, opens an account.
pub(crate) const VOUCH_LIFETIME: Duration = Duration::days(14);

/// Returns the hash under which a vouch by address is stored. SSO and SCIM each have their own.
pub(crate) fn address_hash(is_sso: bool, email: &str) -> Vec<u8> {
    exact_hash(&format!("address {is_sso} {email}"))
}

/// Returns the hashes under which a person's conflicts and vouches are stored. An inactive user has no address.
pub(super) fn hashes(claimant: &Claimant) -> Vec<Vec<u8>> {
    let by_address = address_hash(claimant.is_sso(), &claimant.email);
    [claimant.hash()].into_iter().chain(claimant.is_active.then_some(by_address)).collect()
}

/// Selects the vouches of a directory that still count.
pub(crate) fn valid(directory: Uuid, now: Time) -> Select<Entity> {
    Entity::find()
        .filter(Column::DirectoryId.eq(directory))
        .filter(Column::IsSamePerson.eq(true))
        // A decision of 0.6.0 about a SCIM user holds only for the name that it stores, and names decide nothing.
        .filter(Column::ClaimantName.eq("").or(Column::IsSso.eq(true)))
        .filter(Column::AttemptedAt.gt(now - VOUCH_LIFETIME))
}

/// Returns the account for which a manager has vouched that it is this person's.
pub(crate) async fn find_account(
    connection: &Connection,
    claimant: &Claimant,
    now: Time,
) -> Result<Option<user::Model>, DbErr> {
    let own = valid(claimant.directory, now).filter(Column::ClaimantHash.is_in(hashes(claimant)));
    for vouch in own.order_by_desc(Column::AttemptedAt).all(connection).await? {
        if let Some(account) = user::Entity::find_by_id(vouch.account_id).one(connection).await?
            && (vouch.claimant_hash == claimant.hash()
                || opens_by_address(connection, claimant, &account).await?)
            && domain_claim::may_act(connection, claimant.directory, &account).await?
        {
            return Ok(Some(account));
        }
    }
    Ok(None)
}

/// Returns false once Usher has a sign that the account's address has passed on: a conflict, or a renamed user.
async fn opens_by_address(
    connection: &Connection,
    claimant: &Claimant,
    account: &user::Model,
) -> Result<bool, DbErr> {
    let user = scim_user::Entity::find_by_id((account.id, claimant.directory));
    let renamed = user.filter(scim_user::Column::WaitsFor.is_not_null());
    Ok(account.email == claimant.email
        && renamed.one(connection).await?.is_none()
        && !super::names(connection, account).await?)
}

/// Returns true if a vouch for an account names this person, and not only their address.
pub(crate) async fn is_for_person(
    connection: &Connection,
    claimant: &Claimant,
    account: Uuid,
    now: Time,
) -> Result<bool, DbErr> {
    let own = valid(claimant.directory, now).filter(Column::ClaimantHash.eq(claimant.hash()));
    Ok(own.filter(Column::AccountId.eq(account)).one(connection).await?.is_some())
}

/// Returns true if the directory's root has vouched for an account.
pub(crate) async fn is_by_customer(
    connection: &Connection,
    directory: Uuid,
    account: Uuid,
    now: Time,
) -> Result<bool, DbErr> {
    let vouches = valid(directory, now).filter(Column::AccountId.eq(account));
    vouches.filter(Column::IsByCustomer.eq(true)).exists(connection).await
}

/// Stores a vouch, in place of the conflict with the same hash. One by staff also replaces those of a root.
pub(crate) async fn store(
    tx: &Transaction,
    clock: &Clock,
    directory_id: Uuid,
    account_id: Uuid,
    claimant_hash: Vec<u8>,
    is_by_customer: bool,
) -> Result<(), DbErr> {
    let replaced = Condition::any()
        .add(Column::ClaimantHash.eq(claimant_hash.clone()))
        .add_option((!is_by_customer).then(|| Column::IsByCustomer.eq(true)));
    // An update would fire the trigger `replace_external_id`, with which 0.6.0 follows a decision.
    Entity::delete_many()
        .filter(Column::DirectoryId.eq(directory_id))
        .filter(replaced)
        .filter(Column::AccountId.eq(account_id))
        .exec(&**tx)
        .await?;
    let vouch = Model {
        id: clock.new_id(),
        directory_id,
        account_id,
        claimant_hash,
        kind: Kind::Successor.into(),
        is_sso: false,
        claimant_name: String::new(),
        claimant_email: String::new(),
        claimant_id: String::new(),
        is_claimant_active: true,
        account_email: String::new(),
        own_account_id: None,
        is_same_person: Some(true),
        attempted_at: clock.now(),
        is_by_customer,
    };
    Entity::insert(vouch.into_active_model()).exec_without_returning(&**tx).await.map(drop)
}

/// Deletes all vouches for an account.
pub(crate) async fn withdraw(tx: &Transaction, account: Uuid) -> Result<(), DbErr> {
    let vouches = Entity::delete_many().filter(Column::IsSamePerson.is_not_null());
    vouches.filter(Column::AccountId.eq(account)).exec(&**tx).await.map(drop)
}
