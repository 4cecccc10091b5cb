use api::organisation::v1::{
    AccessRequest, Application, ApplicationAccess, ListApplicationAccessRequest,
    ListApplicationsRequest, ListRolesRequest, Role,
};
use futures::future::try_join_all;
use gateway_web::{http::clients::Gateway, request_context::user, translate};
use service::Auth;
use tonic::Status;

use super::Choice;
use crate::rights::{list_roles, offered_name_at};

/// Applications whose roles the access request page offers.
const MAX_APPLICATIONS: i32 = 20;

/// Returns the applications and the roles in them that a member can ask for.
pub(super) async fn applications(
    gateway: &Gateway,
    person: &Auth,
    organisation: &str,
    pending: &[AccessRequest],
) -> Result<Vec<Choice>, Status> {
    let organisation_id = organisation.to_owned();
    let list = ListApplicationsRequest {
        organisation_id: organisation_id.clone(),
        page_size: MAX_APPLICATIONS,
        ..Default::default()
    };
    let access = ListApplicationAccessRequest {
        organisation_id,
        user_id: user().unwrap_or_default().id,
        page_size: 100,
        ..Default::default()
    };
    let mut listing = gateway.applications(person.clone());
    let mut service = gateway.applications(person.clone());
    let (listed, access) =
        tokio::try_join!(listing.list_applications(list), service.list_application_access(access))?;
    let mut listed = listed.into_inner().applications;
    let access = access.into_inner().access;
    listed.retain(|application| pending.iter().all(|it| it.application_id != application.id));
    let choices = listed.into_iter().map(|it| roles_of(gateway, person, organisation, it, &access));
    Ok(try_join_all(choices).await?.into_iter().flatten().collect())
}

/// Returns the roles of an application that the person lacks, the default role first.
async fn roles_of(
    gateway: &Gateway,
    person: &Auth,
    organisation: &str,
    application: Application,
    access: &[ApplicationAccess],
) -> Result<Vec<Choice>, Status> {
    let held = access.iter().find(|it| it.application_id == application.id);
    let of_application =
        ListRolesRequest { application_id: application.id.clone(), ..Default::default() };
    let listed = list_roles(gateway, person, of_application).await?;
    let is_single = listed.len() == 1;
    let (default, others): (Vec<_>, Vec<_>) =
        listed.into_iter().partition(|role| role.key == application.default_role);
    let roles = default.into_iter().chain(others);
    let missing = roles.filter(|role| held.is_none_or(|held| !held.roles.contains(&role.key)));
    let name = &application.display_name;
    let choice = |role: Role| Choice {
        value: format!("application:{}:{}", application.id, role.key),
        name: match is_single && !role.applies_below {
            true => name.clone(),
            false => format!(
                "{}: {}",
                kernel::isolate(name),
                kernel::isolate(&offered_name_at(&role, organisation))
            ),
        },
        about: translate("access-ask-about-application"),
    };
    Ok(missing.map(choice).collect())
}
