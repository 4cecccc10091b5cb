use api::organisation::v1::{
    Grounds, ListSubjectPermissionsRequest, ListSubjectPermissionsResponse, SubjectPermission,
};
use kernel::{Fields, parse_id};

use super::held_roles::{at_or_above, deciding_role, visible_tiers};
use crate::{Organisations, domain::permission::Permissions, error::Error, foundation::call::Call};

/// Lists all permissions that a subject has at an organisation, each with the nearest role that gives it.
///
/// It follows the same rules as an explanation: see [`super::explain::explain`].
pub(crate) async fn list_subject(
    service: &Organisations,
    call: &Call,
    request: ListSubjectPermissionsRequest,
) -> Result<ListSubjectPermissionsResponse, Error> {
    let ListSubjectPermissionsRequest { subject_id, organisation_id } = request;
    let mut fields = Fields::default();
    let subject = fields.read_optional("subject_id", &subject_id, parse_id);
    let organisation = fields.read("organisation_id", parse_id(&organisation_id));
    let (Some(subject), Some(organisation)) = (subject, organisation) else {
        return Err(Error::Invalid(fields));
    };
    let subject = subject.unwrap_or(call.subject);
    let (database, now) = (service.database.read(), service.clock.now());
    let sees = visible_tiers(service, call, subject, organisation).await?;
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
