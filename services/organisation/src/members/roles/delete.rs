use api::organisation::v1::{DeleteRoleRequest, DeleteRoleResponse, RoleChanged};
use kernel::{AuditDetail, Fields, parse_id};
use sea_orm::{QuerySelect as _, entity::prelude::*, sea_query::LockType};
use service::Event;

use super::{VisibleRole, reserved_definitions, usage};
use crate::{
    Organisations,
    domain::role::{BuiltIn, Role, RoleKey, Roles},
    entity::{join_link, membership, membership_role, organisation, removal, role},
    error::Error,
    foundation::{
        audit::write::Record,
        call::Call,
        change::Change,
        grants::{Difference, Grantor, Replacement},
        writers,
    },
    members::roles,
    shared_rules::consequences::{self, Cause},
};

/// Deletes a role. If it is in use, the request must name a replacement.
///
/// The replacement takes its place for members, in pending invitations and access requests, and as a default
/// role. A person who has requested both roles would then have two requests for the same role, so one of them
/// is withdrawn.
///
/// Without a replacement, a root's own `user` or `approver` gives way to the built-in one again.
///
/// Needs `roles.manage` at the root, or `applications.manage` at the application's organisation. The grant
/// ceiling applies to both roles, because members lose one and get the other. A service account can name only
/// an invitable replacement. Built-in roles cannot be deleted, but can be replacements.
///
/// Events: `organisation.role.deleted.v1`, and `organisation.access_request.withdrawn.v1` for each withdrawn
/// request. There are no events for the members, but each gets an audit record.
pub(crate) async fn delete(
    service: &Organisations,
    call: &Call,
    request: DeleteRoleRequest,
) -> Result<DeleteRoleResponse, Error> {
    let DeleteRoleRequest { id, replacement, request_id: _ } = request;
    let mut fields = Fields::default();
    let id = fields.read("id", parse_id(&id));
    let replacement = fields.read_optional("replacement", &replacement, RoleKey::parse);
    let (Some(id), Some(replacement)) = (id, replacement) else {
        return Err(Error::Invalid(fields));
    };
    loop {
        if let Some(response) = delete_step(service, call, id, replacement.as_ref()).await? {
            return Ok(response);
        }
    }
}

/// Runs one transaction. Returns `None` if it has only replaced the role for one batch.
async fn delete_step(
    service: &Organisations,
    call: &Call,
    id: Uuid,
    replacement: Option<&RoleKey>,
) -> Result<Option<DeleteRoleResponse>, Error> {
    let change = service.begin(call).await?;
    let seen = authorise(call, &change, id).await?;
    // Nobody can make it a default role now, and no organisation can move to or from this root.
    organisation::lock_trees(&change, &[seen.organisation]).await?;
    // Nobody can grant this role to a member now.
    organisation::lock_roles(&change, seen.role.owner_id, true).await?;
    role::Entity::find_by_id(id).lock(LockType::Update).one(change.connection()).await?;
    let found = authorise(call, &change, id).await?;
    let mut record = Record::of("role", id, found.organisation)
        .detail(AuditDetail::Key(found.role.key.clone()))
        .detail(AuditDetail::RoleName(found.role.display_name.clone()));
    let grantor = Grantor { kind: call.grantor_kind(), rights: &found.rights, to_self: false };
    match (replacement, found.role.replaces()) {
        (None, Some(built_in)) => {
            let replacement = grantor.replace(id, built_in.role())?;
            let difference =
                replacement.write_below(&change, found.role.owner_id, change.now).await?;
            consequences::apply(&change, difference, Cause::Redefinition).await?;
        }
        (Some(key), _) => {
            let to_self = membership_role::is_direct(&change, call.subject, id).await?;
            let grantor = Grantor { to_self, ..grantor };
            let replacement = grantor.replace(id, find_replacement(&change, &found, key).await?)?;
            if replace_batch(call, &change, &found, &replacement).await? {
                return change.commit_batch(call).await.map(|()| None);
            }
            let key = replacement.role().key.clone();
            record = record.detail(AuditDetail::Replacement(key.clone()));
            // These tell a reader whose role the key means.
            record = record.detail(match found.role.is_application_role {
                true => AuditDetail::Access(found.role.owner_id, key),
                false => AuditDetail::Roles(key),
            });
            replace(&change, &found, &replacement).await?;
        }
        (None, None) if in_use(&change, &found).await? => return Err(Error::RoleHeld),
        (None, None) => {}
    }
    join_link::revoke_offering(&change, &found.role, change.now).await?;
    removal::delete_naming(&change, &found.role).await?;
    let outdated = writers::roles::delete(&change, &found.role).await?;
    let event = RoleChanged { role_id: id.to_string() };
    change.publish([Event::optional(api::events::ROLE_DELETED, id, &event)]).await?;
    consequences::notify(&change, outdated).await?;
    change.record(record).await?;
    change.commit(DeleteRoleResponse {}).await.map(Some)
}

/// Returns the role, if the caller may delete it.
async fn authorise(call: &Call, change: &Change<'_>, id: Uuid) -> Result<VisibleRole, Error> {
    let found = roles::find_visible_to(change, id, call, change.now).await?;
    let found = found.ok_or(Error::RoleNotFound)?;
    if BuiltIn::of(id).is_some() {
        return Err(Error::RoleBuiltIn);
    }
    found.require_to_manage()?;
    reserved_definitions::require_to_delete(&found.rights, &found.role)?;
    found.rights.require_to_hold(&Roles::from_iter([found.role.role()]))?;
    Ok(found)
}

async fn in_use(change: &Change<'_>, found: &VisibleRole) -> Result<bool, DbErr> {
    let VisibleRole { role, organisation, .. } = found;
    if role.is_application_role {
        return usage::application_role_in_use(change, role, *organisation).await;
    }
    let one = std::slice::from_ref(role);
    Ok(usage::in_use_below(change, one, *organisation).await?.is_some())
}

async fn find_replacement(
    change: &Change<'_>,
    found: &VisibleRole,
    key: &RoleKey,
) -> Result<Role, Error> {
    let among = if found.role.is_application_role {
        role::of_application(found.role.owner_id)
    } else {
        role::assignable_at(found.role.owner_id)
    };
    let new = role::find_one(change, among, key).await?;
    if new.as_ref().is_some_and(|new| new.id == BuiltIn::Owner.id())
        && membership::is_held_by_credential(change, found.role.id).await?
    {
        let expected = "expected a role other than owner, because an API credential has this role";
        return Err(Fields::rejected("replacement", expected).into());
    }
    new.filter(|new| new.id != found.role.id).ok_or_else(|| {
        let expected = "expected another role of the same root or application";
        Fields::rejected("replacement", expected).into()
    })
}

/// Replaces a role for one batch of its holders, or else in one batch of invitations or of a platform application's
/// requests. Returns false if none of them fills a batch.
async fn replace_batch(
    call: &Call,
    change: &Change<'_>,
    found: &VisibleRole,
    new: &Replacement,
) -> Result<bool, DbErr> {
    let old = &found.role;
    if let Some(difference) = new.write_batch(change, old, call.subject, change.now).await? {
        consequences::apply(change, difference, Cause::Exchange(old)).await?;
        return Ok(true);
    }
    if usage::replace_in_invitations(change, old, new.role()).await? {
        consequences::apply(change, Difference::default(), Cause::Exchange(old)).await?;
        return Ok(true);
    }
    let has_replaced = found.organisation == organisation::PLATFORM
        && usage::replace_in_requests(change, old, new.role()).await?;
    if has_replaced {
        consequences::apply(change, Difference::default(), Cause::Batch(old.owner_id)).await?;
    }
    Ok(has_replaced)
}

async fn replace(change: &Change<'_>, found: &VisibleRole, new: &Replacement) -> Result<(), DbErr> {
    let VisibleRole { role: old, organisation, .. } = found;
    let difference = new.write_rest(change, old, change.now).await?;
    let duplicates = if old.is_application_role {
        usage::replace_in_application(change, old, new.role(), *organisation).await?;
        Vec::new()
    } else {
        usage::replace(change, old, new.role()).await?
    };
    consequences::apply(change, difference, Cause::Replacement { old, duplicates }).await
}
