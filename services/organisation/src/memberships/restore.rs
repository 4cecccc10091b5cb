use std::collections::BTreeMap;

use api::organisation::v1::{RestoreMembershipRequest, RestoreMembershipResponse};
use kernel::parse_id;
use sea_orm::{
    QuerySelect as _,
    entity::prelude::*,
    sea_query::{Expr, LockType},
};

use super::{
    accounts::{account_of, require_bound_above},
    changes,
    grants::{self, NewMembership},
    parse_key, view,
};
use crate::{
    Organisations,
    applications::{Grantor, announce_access},
    audit::write::Record,
    call::Call,
    change::Change,
    domain::{permission::Permission, rights::Denied, role::Role, span::Span},
    entity::{
        application, application_access,
        membership::{self, Column},
        organisation, removal, role,
    },
    error::Error,
    invitations::{acceptance, settlement},
};

/// Undoes a removal within a day, with the member's roles, dates and access to applications.
///
/// This gives rights, so it is checked like adding the member: the caller needs `members.create` at the
/// organisation, and the right to give all of it. If the organisation requires approvals, only the caller who has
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
    let removals = removal::undoable(organisation, service.clock.now());
    let removals = removals.filter(removal::Column::SubjectId.eq(subject));
    let Some(found) = removals.clone().one(database).await? else {
        // A repeated request gets its first answer.
        drop(service.begin(call).await?);
        return Err(Error::NothingToUndo);
    };
    let account = account_of(service, subject, found.is_service_account).await?;
    require_bound_above(service, &account, organisation).await?;

    let change = service.begin(call).await?;
    settlement::lock_offered(&change, subject, organisation).await?;
    // A removal locks the membership first, too.
    membership::Entity::find_by_id((subject, organisation))
        .lock(LockType::Update)
        .one(&*change)
        .await?;
    let found = removals.lock(LockType::Update).one(&*change).await?.ok_or(Error::NothingToUndo)?;
    let rights = service.rights(call, &*change, organisation).await?;
    rights.require(Permission::MembersCreate)?;
    let roles =
        role::find_stored(&*change, role::assignable_at(organisation), &found.roles).await?;
    let grant = rights.grant(roles.ok_or(Error::RoleNotFound)?, call.giver(), found.expires_at)?;
    if subject == call.subject {
        return Err(Denied::AboveCeiling(found.roles).into());
    }
    if !found.is_service_account {
        let policy = organisation::invitation_policy(&*change, organisation).await?;
        acceptance::require_domain(&policy, &account.email)?;
        if policy.approval_required() && found.removed_by != call.subject {
            return Err(Error::ApprovalRequired);
        }
    }

    let new = NewMembership {
        id: service.clock.new_id(),
        is_service_account: found.is_service_account,
        span: Span { valid_from: found.valid_from, expires_at: found.expires_at },
        now: change.now,
    };
    grants::join(&change, subject, organisation, &grant, new).await?;
    membership::Entity::update_many()
        .col_expr(Column::State, Expr::value(found.state))
        .col_expr(Column::CreatedAt, Expr::value(found.joined_at))
        .filter(Column::SubjectId.eq(subject))
        .filter(Column::OrganisationId.eq(organisation))
        .exec(&*change)
        .await?;
    changes::announce(&change, "organisation.membership.created.v1", subject, organisation).await?;
    let record = Record::of("membership", subject, organisation);
    change.record(record.detail(format!("roles={}", grant.roles()))).await?;
    let grantor = Grantor { kind: call.giver(), rights: &rights, to_self: false };
    give_access(&change, &grantor, &found).await?;
    settlement::settle_offered(&change, subject, organisation).await?;
    removal::Entity::delete_by_id((subject, organisation)).exec(&*change).await?;

    let membership = view::find_proto(&*change, subject, organisation, change.now).await?;
    change.commit(RestoreMembershipResponse { membership }).await
}

/// Gives back the access to applications. Roles and applications that are gone by now are left out.
async fn give_access(
    change: &Change<'_>,
    grantor: &Grantor<'_>,
    found: &removal::Model,
) -> Result<(), Error> {
    let removal::Model { subject_id: subject, organisation_id: organisation, .. } = *found;
    let ids = found.application_roles.split_whitespace().filter_map(|id| parse_id(id).ok());
    let mut by_application = BTreeMap::<Uuid, Vec<Role>>::new();
    for row in role::Entity::find().filter(role::Column::Id.is_in(ids)).all(&**change).await? {
        by_application.entry(row.owner_id).or_default().push(row.role());
    }
    for (id, roles) in by_application {
        let Some(usable) = application::find_usable(&**change, id, organisation).await? else {
            continue;
        };
        let grant = grantor.grant_access(&usable, roles.into_iter().collect())?;
        if application::lock_against_removal(change, id).await? {
            application_access::grant(&**change, subject, organisation, id, &grant, change.now)
                .await?;
            let key = "organisation.application_access.granted.v1";
            announce_access(change, key, (subject, organisation, id)).await?;
            let details = format!("application={id}\nroles={}", grant.roles());
            change
                .record(Record::of("application_access", subject, organisation).detail(details))
                .await?;
        }
    }
    Ok(())
}
