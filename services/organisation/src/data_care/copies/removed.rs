//! Finds and ends what a removed user or service account still has.

use api::identity::v1::{
    GetServiceAccountRequest, ServiceAccount, User, UserStatus,
    service_account_service_client::ServiceAccountServiceClient,
};
use kernel::AuditAction;
use sea_orm::{ExprTrait as _, QueryOrder as _, QuerySelect as _, entity::prelude::*};

use super::{conflict_error, found, identity, repair_record, require_same_platform};
use crate::{
    Organisations,
    entity::{
        former_subject, group_member,
        invitation::{self, Column, State},
        membership, pruned_locale,
        repair::{self, Kind},
    },
    foundation::{
        change::Change,
        facts::{
            self,
            Kind::{AccountEnabled, AccountStopped, AppointingGained, AppointingLost, UserErased},
        },
        grants::bookkeeping,
    },
    shared_rules::consequences::{AccountEffect, endings, erasure},
};

/// Returns true for a removed account that has a membership, a group, a pending invitation, or one to be erased.
pub(super) async fn has_remains(
    connection: &db::Connection,
    id: Uuid,
    user: &User,
) -> Result<bool, DbErr> {
    if user.status() != UserStatus::Disposed {
        return Ok(false);
    }
    // Releases up to 0.4.0 leave these.
    if user.erased
        && erasure::find_corrected(connection, id).await?.iter().any(|it| !it.email.is_empty())
    {
        return Ok(true);
    }
    let is_due = Column::State.is_in([State::Pending, State::Accepted]).or(user.erased);
    let invitations = invitations_of(id).filter(Column::Email.ne("")).filter(is_due);
    let groups = group_member::Entity::find().filter(group_member::Column::UserId.eq(id));
    Ok(invitations.one(connection).await?.is_some()
        || memberships_of(id).one(connection).await?.is_some()
        || groups.one(connection).await?.is_some())
}

/// Ends all that a removed user has, and gives the change the action of that removal.
///
/// An account that was only unused leaves its invitations, so that they can be reissued. Releases up to 0.3.0 do not
/// store the difference, but an account that was used must have been erased.
pub(super) async fn end_user(
    change: &mut Change<'_>,
    id: Uuid,
    is_erased: bool,
) -> Result<(), DbErr> {
    let accepted = invitations_of(id).filter(Column::State.eq(State::Accepted));
    let is_erased = is_erased || accepted.one(change.connection()).await?.is_some();
    let action = if is_erased { AuditAction::UsersErase } else { AuditAction::UsersDispose };
    change.act_as_usher(action);
    // A membership may have begun while the account was being erased.
    endings::end_all(change, id).await?;
    former_subject::mark_erased(change, id, change.now).await?;
    if is_erased {
        erasure::erase_user(change, id, change.now).await?;
        facts::write(change, &[UserErased.about(id, change.now)]).await?;
    }
    pruned_locale::Entity::delete_by_id(id).exec(change.connection()).await.map(drop)
}

/// Records the state of a service account, on which its invitations depend. Returns true if anything has changed.
///
/// The memberships of a missing account are suspended, and later ended.
pub(super) async fn follow_service_account(
    service: &Organisations,
    id: Uuid,
) -> Result<bool, DbErr> {
    if id == kernel::PROVISIONING_ID {
        return Ok(false);
    }
    let database = service.database.read();
    let copy = facts::account_states(database, &[id]).await?;
    let was_stopped = copy.stopped.contains(&id);
    let mut client = ServiceAccountServiceClient::new(identity(service).await?);
    let request = GetServiceAccountRequest { id: id.to_string() };
    if let Some(answer) = found(client.get_service_account(request).await)? {
        let mut scopes = answer.service_account.iter().flat_map(|account| &account.scopes);
        let appoints = scopes.any(|scope| scope == kernel::APPOINT_SCOPE);
        let has_other_scope = appoints != copy.appointing.contains(&id);
        if has_other_scope {
            copy_appointing(service, id, appoints).await?;
        }
        return Ok(
            copy_state(service, id, answer.service_account, was_stopped).await? || has_other_scope
        );
    }
    require_same_platform(service).await?;
    if memberships_of(id).one(database).await?.is_none() {
        return copy_state(service, id, None, was_stopped).await;
    }
    let now = service.clock.now();
    if !repair::confirm_conflict(&service.database, Kind::ServiceAccount, id, now).await? {
        return copy_state(service, id, None, was_stopped).await.and(Err(conflict_error()));
    }
    let change = service.begin_as_usher(AuditAction::ServiceAccountsDelete).await?;
    if memberships_of(id).lock_exclusive().one(change.connection()).await?.is_none() {
        return Ok(false);
    }
    endings::end_all(&change, id).await?;
    facts::write_unlocked(&change, &[AccountStopped.about(id, change.now)]).await?;
    change.record(repair_record("service_account", id)).await?;
    change.commit_as_usher().await.map(|()| true)
}

async fn copy_appointing(service: &Organisations, id: Uuid, appoints: bool) -> Result<(), DbErr> {
    let change = service.begin_as_usher(AuditAction::ServiceAccountsSetScopes).await?;
    let kind = if appoints { AppointingGained } else { AppointingLost };
    facts::write_unlocked(&change, &[kind.about(id, change.now)]).await?;
    change.record(repair_record("service_account", id)).await?;
    change.commit_as_usher().await
}

async fn copy_state(
    service: &Organisations,
    id: Uuid,
    original: Option<ServiceAccount>,
    was_stopped: bool,
) -> Result<bool, DbErr> {
    use AuditAction::{ServiceAccountsDisable, ServiceAccountsEnable};
    let is_missing = original.is_none();
    let is_stopped = original.is_none_or(|it| it.disabled);
    let action = if is_stopped { ServiceAccountsDisable } else { ServiceAccountsEnable };
    let change = service.begin_as_usher(action).await?;
    if bookkeeping::copy_suspension(&change, id, is_missing, change.now).await? {
        AccountEffect::of_restriction(is_missing).apply(&change, id).await?;
    } else if is_stopped == was_stopped {
        return Ok(false);
    }
    let kind = if is_stopped { AccountStopped } else { AccountEnabled };
    facts::write_unlocked(&change, &[kind.about(id, change.now)]).await?;
    change.record(repair_record("service_account", id)).await?;
    change.commit_as_usher().await.map(|()| true)
}

fn invitations_of(id: Uuid) -> Select<invitation::Entity> {
    invitation::Entity::find().filter(Column::InviteeId.eq(id))
}

fn memberships_of(id: Uuid) -> Select<membership::Entity> {
    let own = membership::Entity::find().filter(membership::Column::SubjectId.eq(id));
    own.order_by_asc(membership::Column::OrganisationId)
}
