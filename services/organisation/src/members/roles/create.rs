use api::organisation::v1::{CreateRoleRequest, CreateRoleResponse, Role};
use kernel::{DisplayName, Fields, Malformed, Mask, Uuid, parse_id};
use sea_orm::{DbErr, EntityTrait as _};

use super::{definition, store};
use crate::{
    Organisations,
    domain::{permission::Permission, rights::Rights, role::RoleKey},
    entity::{
        organisation::{self, PLATFORM},
        role,
    },
    error::Error,
    foundation::{application_lookup, call::Call, change::Change, grants::Grantor},
};

/// The owner of a new role.
#[derive(Clone, Copy)]
enum Owner {
    Root(Uuid),
    Application(Uuid),
}

/// Creates a custom role of a root organisation, or a role of an application.
///
/// A role of a root needs `roles.manage` at the root and every permission of the role there. A role of an
/// application needs `applications.manage` at the application's organisation. It has no permissions in Usher,
/// but the application's own.
///
/// A role of a root with the key `user` or `approver` takes the place of the built-in one. Everybody in the
/// tree with the built-in role gets the new one at once, so the caller needs every permission of both.
///
/// Only a person can mark a role as invitable. A key is unique in its root or application, ignoring case. A
/// root cannot reuse `owner`, `admin` or `support`, nor the name of another of its roles.
/// Event: `organisation.role.created.v1`.
pub(crate) async fn create(
    service: &Organisations,
    call: &Call,
    request: CreateRoleRequest,
) -> Result<CreateRoleResponse, Error> {
    let CreateRoleRequest {
        organisation_id,
        application_id,
        key,
        display_name,
        permissions,
        invitable,
        request_id: _,
        given_below,
        applies_below,
    } = request;
    let mut fields = Fields::default();
    let owner = read_owner(&mut fields, &organisation_id, &application_id);
    let key = fields.read("key", RoleKey::parse(&key));
    let name = fields.read("display_name", DisplayName::parse_optional(&display_name));
    let mut created = role::Model {
        id: service.clock.new_id(),
        is_application_role: matches!(owner, Some(Owner::Application(_))),
        version: 1,
        ..Default::default()
    };
    let paths = ["permissions", "invitable", "applies_below"]
        .into_iter()
        .chain(given_below.map(|_| "given_below"));
    let from = Role { permissions, invitable, given_below, applies_below, ..Default::default() };
    definition::read(&mut fields, "", &Mask::of(&Vec::from_iter(paths)), &from, &mut created);
    let (Some(owner), Some(key), Some(name), []) = (owner, key, name, fields.violations()) else {
        if let Some(Owner::Root(id)) = owner
            && let Some(rights) = readable(service, call, service.database.read(), id).await?
            && !rights.1
        {
            fields.reject("organisation_id", NO_ROOT);
        }
        return Err(Error::Invalid(fields));
    };

    let change = service.begin(call).await?;
    let (_, organisation, _) = authorise(service, call, &change, owner).await?;
    // The root cannot become a sub-organisation before the role is committed.
    organisation::lock_trees_shared(&change, &[organisation]).await?;
    let (rights, organisation, owner_id) = authorise(service, call, &change, owner).await?;
    let created = store::named(created, owner_id, &key, name, change.now);
    let grantor = Grantor { kind: call.grantor_kind(), rights: &rights, to_self: false };
    store::write(&change, &grantor, &created, organisation).await?;
    change.commit(CreateRoleResponse { role: Some(created.into_proto()) }).await
}

const NO_ROOT: Malformed = Malformed("a root organisation, because only roots have custom roles");

fn read_owner(fields: &mut Fields, organisation: &str, application: &str) -> Option<Owner> {
    let organisation_id = fields.read_optional("organisation_id", organisation, parse_id)?;
    let application_id = fields.read_optional("application_id", application, parse_id)?;
    match (organisation_id, application_id) {
        (Some(root), None) => Some(Owner::Root(root)),
        (None, Some(application)) => Some(Owner::Application(application)),
        _ => {
            fields.reject("organisation_id", Malformed("either this or application_id"));
            None
        }
    }
}

/// Returns the caller's rights at an organisation, and whether it is a root. `None` if the caller may not
/// read it.
async fn readable(
    service: &Organisations,
    call: &Call,
    connection: &db::Connection,
    id: Uuid,
) -> Result<Option<(Rights, bool)>, DbErr> {
    let rights = service.rights(call, connection, id).await?;
    if id == PLATFORM || !rights.allow(Permission::OrganisationsRead) {
        return Ok(None);
    }
    let found = organisation::Entity::find_by_id(id).one(connection).await?;
    Ok(found.map(|found| (rights, found.parent_id == Some(PLATFORM))))
}

/// Checks that the caller may create a role for this owner.
///
/// Returns the caller's rights, the organisation where they have them, and the identifier of the role's
/// owner.
async fn authorise(
    service: &Organisations,
    call: &Call,
    change: &Change<'_>,
    owner: Owner,
) -> Result<(Rights, Uuid, Uuid), Error> {
    match owner {
        Owner::Root(id) => {
            let readable = readable(service, call, change, id).await?;
            let (rights, is_root) = readable.ok_or(Error::OrganisationNotFound)?;
            if !is_root {
                return Err(Fields::rejected("organisation_id", NO_ROOT).into());
            }
            rights.require(Permission::RolesManage)?;
            Ok((rights, id, id))
        }
        Owner::Application(id) => {
            let found = application_lookup::find_visible_to(change, id, call, change.now).await?;
            let (application, rights) = found.ok_or(Error::ApplicationNotFound)?;
            let organisation = application.organisation_id;
            // The caller may see the application but not its organisation.
            rights.require_at_known(Permission::ApplicationsManage)?;
            Ok((rights, organisation, id))
        }
    }
}
