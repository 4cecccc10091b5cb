use std::collections::BTreeMap;

use api::organisation::v1::{
    Grounds, ListSubjectPermissionsRequest, ListSubjectPermissionsResponse, Missing,
    SubjectPermission,
};
use kernel::{Fields, Time, parse_client_id, parse_id};

use super::{
    application_roles::{self, ApplicationRole},
    held_roles::{at_or_above, deciding_role, visible_tiers},
};
use crate::{Organisations, domain::permission::Permissions, error::Error, foundation::call::Call};

/// Lists a subject's permissions at an organisation, in Usher or in one application, each with the nearest role that
/// gives it.
///
/// It follows the same rules as an explanation: see [`super::explain::explain`].
pub(crate) async fn list_subject(
    service: &Organisations,
    call: &Call,
    request: ListSubjectPermissionsRequest,
) -> Result<ListSubjectPermissionsResponse, Error> {
    let ListSubjectPermissionsRequest { subject_id, organisation_id, application_id } = request;
    let mut fields = Fields::default();
    let subject = fields.read_optional("subject_id", &subject_id, parse_id);
    let organisation = fields.read("organisation_id", parse_id(&organisation_id));
    let application = fields.read_optional("application_id", &application_id, parse_client_id);
    let (Some(subject), Some(organisation), Some(application)) =
        (subject, organisation, application)
    else {
        return Err(Error::Invalid(fields));
    };
    let subject = subject.unwrap_or(call.subject);
    let (database, now) = (service.database.read(), service.clock.now());
    let sees = visible_tiers(service, call, subject, organisation).await?;
    if let Some(application) = application {
        if call.application.is_some_and(|own| own != application) {
            return Ok(ListSubjectPermissionsResponse::default());
        }
        let roles = application_roles::read(database, (subject, organisation, application)).await?;
        return Ok(ListSubjectPermissionsResponse { permissions: given_by(&roles, sees, now) });
    }
    let rows = at_or_above(database, subject, organisation).await?;
    let permissions = Permissions::all().iter().filter_map(|permission| {
        let row = deciding_role(&rows, permission, now)?;
        let grounds = if row.distance <= sees { row.grounds() } else { Grounds::default() };
        Some(SubjectPermission {
            permission: permission.as_str().to_owned(),
            grounds: Some(grounds),
        })
    });
    Ok(ListSubjectPermissionsResponse { permissions: permissions.collect() })
}

/// Returns the permissions that an application's roles give now, sorted. It names no role from over `sees` tiers above.
fn given_by(roles: &[ApplicationRole], sees: i32, now: Time) -> Vec<SubjectPermission> {
    let mut nearest = BTreeMap::new();
    for role in roles {
        let keys = role.application_permissions.split_whitespace();
        for key in keys.filter(|key| role.missing(key, now) == Missing::Unspecified) {
            nearest.entry(key).or_insert(role);
        }
    }
    let describe = |(key, role): (&str, &ApplicationRole)| SubjectPermission {
        permission: key.to_owned(),
        grounds: Some(if role.distance <= sees { role.grounds() } else { Grounds::default() }),
    };
    nearest.into_iter().map(describe).collect()
}
