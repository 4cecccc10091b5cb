//! Deletes the data of a deleted root. The organisation service repeats each call until it succeeds.

use api::{
    identity::v1::{DeleteDirectoryRequest, DeleteServiceAccountRequest},
    operations::v1::{
        PurgeAccountRequest, PurgeAccountResponse, PurgeOrganisationsRequest,
        PurgeOrganisationsResponse,
    },
};
use kernel::{Fields, Time, parse_id};
use sea_orm::{Condition, QuerySelect as _, QueryTrait as _, entity::prelude::*};
use service::{Caller, Purge};

use crate::{
    Identity,
    accounts::users,
    clients::service_accounts,
    entity::{client_session, directory, service_account, sign_in, ticket, used_application, user},
    error::Error,
    foundation::{directory_changes, permissions::require_organisation_service},
    sso_and_scim::directories,
};

/// The most service accounts, directories or users that one call changes.
const BATCH_SIZE: u64 = 100;

/// Deletes one batch of the data of organisations and applications.
///
/// It sends no logouts: archiving the root has signed its people out of the applications.
pub(crate) async fn purge_organisations(
    identity: &Identity,
    caller: &Caller,
    request: PurgeOrganisationsRequest,
) -> Result<PurgeOrganisationsResponse, Error> {
    let Purge { organisations, applications } = Purge::parse(request)?;
    require_organisation_service(caller)?;

    let database = identity.database.write();
    let tickets = ticket::Column::OrganisationId.is_in(organisations.clone());
    let for_organisation = client_session::Column::OrganisationId.is_in(organisations.clone());
    let at_application = client_session::Column::ApplicationId.is_in(applications.clone());
    let sign_ins = sign_in::Column::ApplicationId.is_in(applications.clone());
    let used = used_application::Column::Id.is_in(applications.clone());
    let client_sessions = client_session::Entity::find;
    let has_more = delete_service_accounts(identity, &organisations).await?
        || delete_directories(identity, &organisations).await?
        || end_directory_searches(identity, &organisations).await?
        || db::prune_batch(database, ticket::Entity::find().filter(tickets)).await?
        || db::prune_batch(database, client_sessions().filter(for_organisation)).await?
        || db::prune_batch(database, client_sessions().filter(at_application)).await?
        || db::prune_batch(database, sign_in::Entity::find().filter(sign_ins)).await?
        || db::prune_batch(database, used_application::Entity::find().filter(used)).await?
        || clear_sign_ups(identity, applications).await?;
    Ok(PurgeOrganisationsResponse { has_more })
}

/// Erases the account of a former member, or removes that of an invitee, unless it is used elsewhere by now.
///
/// Event: `identity.user.changed.v1`.
pub(crate) async fn purge_account(
    identity: &Identity,
    caller: &Caller,
    request: PurgeAccountRequest,
) -> Result<PurgeAccountResponse, Error> {
    let PurgeAccountRequest { user_id, updated_at, expires_at, usage, is_invitee } = request;
    let id = Fields::only("user_id", parse_id(&user_id))?;
    require_organisation_service(caller)?;

    if users::removal::unused_accounts::find_unused(identity, [id]).await?.is_empty() {
        return Ok(PurgeAccountResponse {});
    }
    if is_invitee {
        let due = users::removal::unused_accounts::candidates(identity.clock.now())
            .filter(user::Column::Id.eq(id));
        if let Some(user) = due.one(identity.database.read()).await? {
            users::removal::unused_accounts::remove(identity, &user).await?;
        }
        return Ok(PurgeAccountResponse {});
    }
    let tx = identity.database.begin().await?;
    let user = user::lock(&tx, id).await?.filter(|it| !it.is_platform_owner);
    let Some(user) = user else { return Ok(PurgeAccountResponse {}) };
    let now = identity.clock.now();
    // In both cases another tenant may have added the person, so the caller must decide again.
    let has_changed = updated_at != Some(api::timestamp(user.updated_at))
        || usage != users::usage::find(&tx, &[id]).await?.pop();
    let is_late = expires_at.as_ref().and_then(api::time).is_none_or(|end| end <= now);
    if has_changed || is_late {
        return Err(Error::EtagMismatch);
    }
    users::removal::erasure::erase_account(identity, tx, &user, &Caller::usher(now)).await?;
    Ok(PurgeAccountResponse {})
}

/// Deletes service accounts that are bound to the organisations. Returns true if there were any.
async fn delete_service_accounts(
    identity: &Identity,
    organisations: &[Uuid],
) -> Result<bool, Error> {
    let accounts = service_account::Entity::find()
        .filter(service_account::Column::OrganisationId.is_in(organisations.to_vec()))
        .limit(BATCH_SIZE);
    let accounts = accounts.all(identity.database.read()).await?;
    let usher = Caller::usher(identity.clock.now());
    for account in &accounts {
        let request = DeleteServiceAccountRequest { id: account.id.to_string() };
        service_accounts::delete::delete(identity, &usher, request).await?;
    }
    Ok(!accounts.is_empty())
}

/// Deletes the directories that a root manages itself, which releases their domains. Returns true if there were any.
async fn delete_directories(identity: &Identity, organisations: &[Uuid]) -> Result<bool, Error> {
    let own = directory::of_roots()
        .filter(directory::Column::RootId.is_in(organisations.to_vec()))
        .filter(directory::Column::IsDeleted.eq(false));
    let ids: Vec<Uuid> = own.into_tuple().all(identity.database.read()).await?;
    let usher = Caller::usher(identity.clock.now());
    for id in &ids {
        let request = DeleteDirectoryRequest { id: id.to_string() };
        directories::delete::delete(identity, &usher, request).await?;
    }
    Ok(!ids.is_empty())
}

/// Removes the organisations from directories that they may search. Returns true if there were any.
async fn end_directory_searches(
    identity: &Identity,
    organisations: &[Uuid],
) -> Result<bool, DbErr> {
    if organisations.is_empty() {
        return Ok(false);
    }
    let ids = Vec::from_iter(organisations.iter().map(Uuid::to_string));
    let matches = ids.iter().map(|id| directory::Column::SearchOrganisations.contains(id.as_str()));
    let searched = directory::Entity::find()
        // The condition of the index.
        .filter(Expr::cust("search_organisations <> ''"))
        .filter(matches.fold(Condition::any(), Condition::add))
        .limit(BATCH_SIZE);
    let searched = searched.all(identity.database.read()).await?;
    let usher = Caller::usher(identity.clock.now());
    for found in &searched {
        let tx = identity.database.begin().await?;
        let Some(mut row) = directory::lock(&tx, found.id).await? else { continue };
        let mut kept = Vec::from_iter(row.search_organisations.split(' ').map(str::to_owned));
        kept.retain(|it| !ids.contains(it));
        row.search_organisations = kept.join(" ");
        directory_changes::save_change(identity, &tx, &usher, row, "search_organisation_ids")
            .await?;
        tx.commit().await?;
    }
    Ok(!searched.is_empty())
}

/// Clears the record that users have signed up with the applications. Returns true if there were any.
async fn clear_sign_ups(identity: &Identity, applications: Vec<Uuid>) -> Result<bool, DbErr> {
    let batch = user::Entity::find()
        .select_only()
        .column(user::Column::Id)
        .filter(user::Column::SignedUpWith.is_in(applications))
        .limit(BATCH_SIZE);
    let clear = user::Entity::update_many()
        .col_expr(user::Column::SignedUpWith, Expr::value(None::<Uuid>))
        .col_expr(user::Column::SignedUpAt, Expr::value(None::<Time>))
        .filter(user::Column::Id.in_subquery(batch.into_query()));
    Ok(clear.exec(identity.database.write()).await?.rows_affected > 0)
}

#[cfg(test)]
mod tests;
