use api::organisation::v1::{RestoreMembershipRequest, RestoreMembershipResponse};
use sea_orm::{QuerySelect as _, entity::prelude::*, sea_query::LockType};

use super::{
    accounts::account_of, bound_accounts::require_bound_above, departure::lock_holding, parse_key,
    view, who_may_change::undo,
};
use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{membership, organisation, removal},
    error::Error,
    foundation::{call::Call, grants::NewMember},
    shared_rules::{
        consequences::{self, Cause, settlement},
        credential_approval,
    },
};

/// Undoes a removal within a day, with the member's roles, dates, attributes and access to applications.
///
/// This gives rights, so it is checked like adding the member: the caller needs `members.create` at the
/// organisation, and the right to grant all of it. If the organisation requires approvals, only the caller who has
/// removed the member can do it. A suspended member is suspended again.
///
/// Revoked invitations and withdrawn requests stay so. Events: `organisation.membership.created.v1`, and
/// `organisation.application_access.granted.v1` for each application.
pub(crate) async fn restore(
    service: &Organisations,
    call: &Call,
    request: RestoreMembershipRequest,
) -> Result<RestoreMembershipResponse, Error> {
    let RestoreMembershipRequest { organisation_id, user_id, request_id: _ } = request;
    let (organisation, subject) = parse_key(&organisation_id, &user_id)?;

    let database = service.database.read();
    service.rights(call, database, organisation).await?.require(Permission::MembersCreate)?;
    let removals = removal::undoable(service.clock.now())
        .filter(removal::Column::OrganisationId.eq(organisation))
        .filter(removal::Column::SubjectId.eq(subject));
    let Some(found) = removals.clone().one(database).await? else {
        // A repeated request gets its first answer.
        drop(service.begin(call).await?);
        return Err(Error::NothingToUndo);
    };
    let account = account_of(service, subject, found.is_service_account).await?;

    let change = service.begin(call).await?;
    let offered = settlement::lock_offered(&change, subject, organisation).await?;
    membership::Entity::find_by_id((subject, organisation))
        .lock(LockType::Update)
        .one(change.connection())
        .await?;
    let found = removals
        .lock(LockType::Update)
        .one(change.connection())
        .await?
        .ok_or(Error::NothingToUndo)?;
    let rights = service.rights(call, &change, organisation).await?;
    rights.require(Permission::MembersCreate)?;
    require_bound_above(&change, &account, organisation).await?;
    let new = NewMember {
        is_service_account: found.is_service_account,
        lacks_consent: found.lacks_consent,
        joined_at: found.joined_at,
        ..change.new_member(subject, organisation)
    };
    let grant = call.grantor(&rights, subject).admit(new, lock_holding(&change, &found).await?)?;
    let policy = organisation::invitation_policy(&change, organisation).await?;
    undo::require_allowed(&change, call, &policy, &found, &account.email).await?;
    if account.is_api_credential && found.removed_by != call.subject {
        credential_approval::require(&change, &rights, organisation).await?;
    }

    consequences::apply(&change, change.write(&grant).await?, Cause::Grant(offered)).await?;
    removal::Entity::delete_by_id((subject, organisation)).exec(change.connection()).await?;

    let membership = view::find_proto(&change, subject, organisation, change.now).await?;
    change.commit(RestoreMembershipResponse { membership }).await
}
