use api::organisation::v1::{Role, RoleChanged, UpdateRoleRequest, UpdateRoleResponse};
use kernel::{DisplayName, Fields, Malformed, parse_id};
use sea_orm::{ExprTrait as _, entity::prelude::*, sea_query::Expr};
use service::Event;

use super::{ONLY_OF_APPLICATION, VisibleRole};
use crate::{
    Organisations,
    audit::write::Record,
    call::Call,
    domain::{
        application_permission,
        permission::Permission,
        rights::{Denied, Giver},
        role::BuiltIn,
    },
    entity::role::{self, Column},
    error::Error,
    roles,
};

/// The paths that the mask can contain.
const PATHS: &[&str] = &["display_name", "permissions", "invitable", "given_below"];

/// Changes the fields of a role that the mask names: its name, its permissions, and who can give it.
/// Its holders get the new permissions at once, without an approval.
///
/// Needs `roles.manage` at its root, or `applications.manage` at the application's organisation. The caller
/// needs every permission that the role has before or after the change, except those of an application's own
/// words. Only a person can mark a role as invitable, or add permissions to an invitable role. Built-in roles
/// cannot be changed. Event: `organisation.role.updated.v1`.
pub(crate) async fn update(
    service: &Organisations,
    call: &Call,
    request: UpdateRoleRequest,
) -> Result<UpdateRoleResponse, Error> {
    let UpdateRoleRequest { role, update_mask, request_id: _ } = request;
    // Callers cannot change the other fields.
    let Role { id, display_name, permissions, invitable, given_below, etag: expected, .. } =
        role.unwrap_or_default();
    let mut fields = Fields::default();
    let id = fields.read("role.id", parse_id(&id));
    let mask = update_mask.unwrap_or_default().paths;
    if mask.is_empty() || mask.iter().any(|path| !PATHS.contains(&path.as_str())) {
        fields.reject(
            "update_mask",
            Malformed("display_name, permissions, invitable or given_below"),
        );
    }
    let named = |path: &str| mask.iter().any(|named| named == path);
    let name = named("display_name")
        .then(|| fields.read("role.display_name", DisplayName::parse(&display_name)))
        .flatten();
    let (Some(id), true) = (id, fields.violations().is_empty()) else {
        return Err(Error::Invalid(fields));
    };

    let change = service.begin(call).await?;
    let found = roles::find_visible_to(&*change, id, call, change.now).await?;
    let found = found.ok_or(Error::RoleNotFound)?;
    if BuiltIn::of(id).is_some() {
        return Err(Error::RoleBuiltIn);
    }
    found.require_to_manage()?;
    let mut wanted = found.role.clone();
    if named("permissions") {
        // Only the stored role says whether these are permissions of Usher or of an application.
        set_permissions(&mut wanted, &permissions)?;
    }
    if named("invitable") {
        wanted.invitable = invitable;
    }
    if named("given_below") {
        if !wanted.is_application_role {
            return Err(Fields::rejected("role.given_below", ONLY_OF_APPLICATION).into());
        }
        wanted.given_below = given_below;
    }
    found.rights.require_to_define(Some(&found.role.role()), &wanted.role(), call.giver())?;
    if call.giver() == Giver::ServiceAccount && wanted.invitable && gains(&found.role, &wanted) {
        return Err(Denied::NotInvitable(wanted.key).into());
    }
    let before = found.role.version;
    if !db::etag_matches(&expected, before) {
        return Err(Error::EtagMismatch);
    }
    let mut update = role::Entity::update_many()
        .col_expr(Column::UpdatedAt, Expr::value(change.now))
        .col_expr(Column::Version, Expr::col(Column::Version).add(1))
        .filter(Column::Id.eq(id))
        // The grant ceiling was checked for this version, even if the request has no etag.
        .filter(Column::Version.eq(before));
    if let Some(name) = &name {
        update = update.col_expr(Column::DisplayName, Expr::value(name.as_str()));
    }
    if named("permissions") {
        let own = Expr::value(wanted.application_permissions);
        update = update
            .col_expr(Column::Permissions, Expr::value(wanted.permissions))
            .col_expr(Column::ApplicationPermissions, own);
    }
    if named("invitable") {
        update = update.col_expr(Column::Invitable, Expr::value(invitable));
    }
    if named("given_below") {
        update = update.col_expr(Column::GivenBelow, Expr::value(given_below));
    }
    if update.exec(&*change).await?.rows_affected == 0 {
        return Err(Error::EtagMismatch);
    }
    let changed = role::Entity::find_by_id(id).one(&*change).await?;
    let changed = changed.ok_or(Error::RoleNotFound)?;
    let event = RoleChanged { role_id: id.to_string() };
    change.publish([Event::optional("organisation.role.updated.v1", id, &event)]).await?;
    change.record(record(&found, &changed)).await?;
    let answer = VisibleRole { role: changed, ..found }.into_proto();
    change.commit(UpdateRoleResponse { role: Some(answer) }).await
}

/// Sets the permissions of a role: those of an application's role are its own words, all others are Usher's.
fn set_permissions(role: &mut role::Model, keys: &[String]) -> Result<(), Fields> {
    let (mut fields, field) = (Fields::default(), "role.permissions");
    if role.is_application_role {
        let read = application_permission::read_all(&mut fields, field, keys);
        role.application_permissions = read.ok_or(fields)?;
    } else {
        let read = Permission::read_all(&mut fields, field, keys);
        role.permissions = read.ok_or(fields)?.bits();
    }
    Ok(())
}

/// Returns true if an application's role gets a permission that it did not have.
fn gains(before: &role::Model, after: &role::Model) -> bool {
    let had: Vec<_> = before.application_permissions.split_whitespace().collect();
    after.application_permissions.split_whitespace().any(|key| !had.contains(&key))
}

fn record(found: &VisibleRole, changed: &role::Model) -> Record {
    let mut record = Record::of("role", changed.id, found.organisation);
    if found.role.display_name != changed.display_name {
        record = record.detail("display_name");
    }
    let permissions = changed.permission_keys();
    if found.role.permission_keys() != permissions {
        record = record.detail(format!("permissions={permissions}"));
    }
    if found.role.invitable != changed.invitable {
        record = record.detail(format!("invitable={}", changed.invitable));
    }
    if found.role.given_below != changed.given_below {
        let given_below = changed.given_below.map_or("default".to_owned(), |it| it.to_string());
        record = record.detail(format!("given_below={given_below}"));
    }
    record
}
