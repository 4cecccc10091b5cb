use api::organisation::v1::{CreateMembershipRequest, CreateMembershipResponse};
use kernel::{Attributes, Fields, Uuid, parse_id};

use super::{admission::Admission, validity_fields::read_validity, view};
use crate::{
    Organisations,
    domain::{
        permission::Permission,
        role::{RoleKey, Roles},
    },
    entity::role,
    error::Error,
    foundation::{call::Call, grants::Holding},
    members::roles,
    shared_rules::consequences::settlement,
};

/// Adds an existing user or service account to an organisation.
///
/// Needs `members.create` at the organisation and every permission of the given roles. A service account
/// gives only invitable roles, and nobody can add themselves.
///
/// A person must be able to sign in, and must need no invitation ([`super::consent`]).
/// To change the roles of an existing member, update the membership.
///
/// A pending invitation that offers nothing more is marked as accepted. A person gets an email, which counts
/// towards the limits for invitations. Event: `organisation.membership.created.v1`, and for a person also
/// `organisation.membership.mail.v1`.
pub(crate) async fn create(
    service: &Organisations,
    call: &Call,
    request: CreateMembershipRequest,
) -> Result<CreateMembershipResponse, Error> {
    let CreateMembershipRequest {
        organisation_id,
        user_id,
        roles,
        valid_from,
        expires_at,
        request_id: _,
        is_service_account,
        attributes,
    } = request;
    let mut fields = Fields::default();
    let organisation = fields.read("organisation_id", parse_id(&organisation_id));
    let subject = fields.read("user_id", parse_id(&user_id));
    let keys = RoleKey::read_all(&mut fields, "roles", &roles);
    let validity = read_validity(&mut fields, valid_from, expires_at, service.clock.now());
    let attributes = fields.read("attributes", Attributes::parse(&attributes));
    let Some(organisation) = organisation else { return Err(Error::Invalid(fields)) };
    let rights = service.rights(call, service.database.read(), organisation).await?;
    rights.require(Permission::MembersCreate)?;
    call.require_to_provision(is_service_account)?;
    let roles = match keys {
        Some(keys) => find_roles(service, organisation, &keys, &mut fields).await?,
        None => None,
    };
    let (Some(subject), Some(roles), Some(validity), Some(attributes)) =
        (subject, roles, validity, attributes)
    else {
        return Err(Error::Invalid(fields));
    };
    let offer = Holding { attributes, ..Holding::new(roles.clone(), validity) };
    let key = (subject, organisation);
    let admission =
        Admission::prepare(service, call, &rights, key, is_service_account, &offer).await?;

    let change = service.begin(call).await?;
    let offered = settlement::lock_offered(&change, subject, organisation).await?;
    // The roles may have been changed, deleted or replaced since they were found.
    let among = role::assignable_at(organisation);
    let roles = role::find_stored(&change, among, &roles.to_string()).await?;
    let roles = roles.ok_or(Error::RoleNotFound)?;
    admission.write(&change, call, Holding { roles, ..offer }, offered, false).await?;
    let membership = view::find_proto(&change, subject, organisation, change.now).await?;
    change.commit(CreateMembershipResponse { membership }).await
}

/// Returns the roles with these keys, or the default role if there are none. Each unknown key is a violation.
async fn find_roles(
    service: &Organisations,
    organisation: Uuid,
    keys: &[RoleKey],
    fields: &mut Fields,
) -> Result<Option<Roles>, Error> {
    let database = service.database.read();
    if keys.is_empty() {
        return Ok(fields.read("roles", roles::default_role(database, organisation).await?));
    }
    let found = role::find(database, role::assignable_at(organisation), "roles", keys).await?;
    Ok(found.map_err(|unknown| fields.append(unknown)).ok())
}
