use api::organisation::v1::{RoleChanged, UpdateRoleRequest, UpdateRoleResponse};
use kernel::{AuditDetail, DisplayName, Fields, Mask, fold, parse_id};
use sea_orm::entity::prelude::*;
use service::Event;

use super::{VisibleRole, definition, reserved_definitions, unique_name};
use crate::{
    Organisations,
    domain::{
        rights::{Denied, GrantorKind},
        role::{BuiltIn, Roles},
    },
    entity::{
        membership_role,
        role::{self, Column},
    },
    error::Error,
    foundation::{audit::write::Record, call::Call, facts, grants::Grantor, writers::Update},
    members::roles,
    shared_rules::consequences,
};

/// The paths that the mask can contain.
const PATHS: &[&str] =
    &["display_name", "permissions", "invitable", "given_below", "applies_below"];

/// Changes the fields of a role that the mask names: its name, its permissions, where it counts, and who can grant it.
/// Its holders get the new permissions at once, without an approval.
///
/// Needs `roles.manage` at its root, or `applications.manage` at the application's organisation. The caller
/// needs every permission that the role has before or after the change, except those of an application's own
/// words. Only a person can mark a role as invitable, or add permissions to an invitable role. Marking a role
/// `applies_below` counts as adding a permission. Built-in roles cannot be changed.
///
/// Event: `organisation.role.updated.v1`.
pub(crate) async fn update(
    service: &Organisations,
    call: &Call,
    request: UpdateRoleRequest,
) -> Result<UpdateRoleResponse, Error> {
    let UpdateRoleRequest { role, update_mask, request_id: _, validate_only } = request;
    let role = role.unwrap_or_default();
    let mut fields = Fields::default();
    let id = fields.read("role.id", parse_id(&role.id));
    let mask = Mask::read(&mut fields, update_mask.unwrap_or_default().paths, PATHS);
    let name = mask
        .has("display_name")
        .then(|| fields.read("role.display_name", DisplayName::parse(&role.display_name)))
        .flatten();
    let Some(id) = id else {
        return Err(Error::Invalid(fields));
    };

    let change = service.begin(call).await?;
    let found = roles::find_visible_to(&change, id, call, change.now).await?;
    let found = found.ok_or(Error::RoleNotFound)?;
    if BuiltIn::of(id).is_some() {
        return Err(Error::RoleBuiltIn);
    }
    found.require_to_manage()?;
    let mut requested = found.role.clone();
    // Only the stored role says whether its permissions are those of Usher or of an application.
    definition::read(&mut fields, "role.", &mask, &role, &mut requested);
    if !fields.violations().is_empty() {
        return Err(Error::Invalid(fields));
    }
    let grantor = Grantor { kind: call.grantor_kind(), rights: &found.rights, to_self: false };
    found.rights.require_to_define(Some(&found.role.role()), &requested.role(), grantor.kind)?;
    reserved_definitions::require_to_define(
        &change,
        &grantor,
        Some(&found.role.role()),
        &requested,
    )
    .await?;
    let is_wider = !requested.role().permissions.is_subset_of(found.role.role().permissions);
    // Widening an own role is a grant to oneself. A root's `user` and `approver` are rules for all its members.
    if is_wider
        && found.role.replaces().is_none()
        && membership_role::is_direct(&change, call.subject, id).await?
    {
        found.rights.require_to_give_self(&Roles::from_iter([requested.role()]), None)?;
    }
    let gains_reach = requested.applies_below && !found.role.applies_below;
    let gains_grantors = requested.invitable && !found.role.invitable
        || requested.given_below != found.role.given_below && requested.given_below != Some(false);
    if is_wider || gains_reach || gains_grantors || gains(&found.role, &requested) {
        found.rights.require_active()?;
    }
    if grantor.kind.without_appointing() == GrantorKind::ServiceAccount
        && requested.invitable
        && (gains_reach || gains(&found.role, &requested))
    {
        let application = requested.owner_id;
        return Err(Denied::ApplicationRoleNotInvitable { key: requested.key, application }.into());
    }
    let before = found.role.version;
    if !db::etag_matches(&role.etag, before) {
        return Err(Error::EtagMismatch);
    }
    let changed = role::Model {
        display_name: name.map_or(requested.display_name, String::from),
        version: before + 1,
        updated_at: change.now,
        ..requested
    };
    // Roles from before the rule keep their names.
    if fold(&changed.display_name) != fold(&found.role.display_name) {
        unique_name::require(&change, &changed, "role.display_name").await?;
    }
    let update = Update::new(role::Entity, Column::Id.eq(id), change.now)
        .set(Column::DisplayName, changed.display_name.as_str())
        .set(Column::Permissions, changed.permissions)
        .set(Column::ApplicationPermissions, changed.application_permissions.as_str())
        .set(Column::Invitable, changed.invitable)
        .set(Column::GivenBelow, changed.given_below)
        .set(Column::AppliesBelow, changed.applies_below)
        // The grant ceiling was checked for this version, even if the request has no etag.
        .filter(Column::Version.eq(before));
    let outdated = update.exec(&change, &found.role, &changed).await?.ok_or(Error::EtagMismatch)?;
    facts::note_shaped(&change, id).await?;
    let event = RoleChanged { role_id: id.to_string() };
    change.publish([Event::optional(api::events::ROLE_UPDATED, id, &event)]).await?;
    consequences::notify(&change, outdated).await?;
    change.record(record(&found, &changed)).await?;
    let answer = VisibleRole { role: changed, ..found }.into_proto();
    change.commit_unless(validate_only, UpdateRoleResponse { role: Some(answer) }).await
}

/// Returns true if an application's role gets a permission that it did not have.
fn gains(before: &role::Model, after: &role::Model) -> bool {
    let had: Vec<_> = before.application_permissions.split_whitespace().collect();
    after.application_permissions.split_whitespace().any(|key| !had.contains(&key))
}

fn record(found: &VisibleRole, changed: &role::Model) -> Record {
    let mut record = Record::of("role", changed.id, found.organisation);
    if found.role.display_name != changed.display_name {
        record = record.detail(AuditDetail::DisplayName);
    }
    let permissions = changed.permission_keys();
    let before = found.role.permission_keys();
    if before != permissions {
        record = record.detail(AuditDetail::Permissions(permissions.clone()));
        record = record.permission_changes(&before, &permissions);
    }
    if found.role.invitable != changed.invitable {
        record = record.detail(AuditDetail::Invitable(changed.invitable));
    }
    if found.role.given_below != changed.given_below {
        record = record.detail(AuditDetail::GivenBelow(changed.given_below));
    }
    if found.role.applies_below != changed.applies_below {
        record = record.detail(AuditDetail::AppliesBelow(changed.applies_below));
    }
    record
}
