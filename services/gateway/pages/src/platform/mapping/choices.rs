use api::{
    identity::v1::Directory,
    organisation::v1::{GroupMapping, ListApplicationsRequest, ListRolesRequest, Role},
};
use futures::future::try_join_all;
use gateway_web::http::clients::Gateway;
use service::Auth;
use tonic::Status;

use crate::rights::{list_roles, offered_name_at};

/// The roles that a mapping can give in an organisation, and in the applications that it can use.
pub(in crate::platform) struct Choices {
    pub roles: Vec<Role>,
    pub applications: Vec<ApplicationChoices>,
}

pub(in crate::platform) struct ApplicationChoices {
    pub id: String,
    pub name: String,
    /// The value of each role in the form, its name, and whether it is ticked.
    pub roles: Vec<(String, String, bool)>,
}

impl Choices {
    /// Reads the choices for the organisation in the form. `None` if it has none yet.
    pub async fn read(
        gateway: &Gateway,
        person: &Auth,
        directory: &Directory,
        shown: &GroupMapping,
        stored: Option<&GroupMapping>,
    ) -> Result<Option<Self>, Status> {
        let organisation = &shown.organisation_id;
        if organisation.is_empty() {
            return Ok(None);
        }
        let of_roles = ListRolesRequest {
            organisation_id: organisation.clone(),
            // A root's own directory may grant all that an owner may, so its manager's own roles do not limit the list.
            grantable: directory.root_id.is_empty(),
            ..Default::default()
        };
        let of_applications = ListApplicationsRequest {
            organisation_id: organisation.clone(),
            page_size: 100,
            ..Default::default()
        };
        let mut service = gateway.applications(person.clone());
        let (mut roles, listed) = tokio::try_join!(
            list_roles(gateway, person, of_roles),
            service.list_applications(of_applications),
        )?;
        let stored = stored.filter(|it| it.organisation_id == *organisation);
        // In a suspended root no role is grantable, but a mapping can still lose some.
        if let Some(stored) = stored.filter(|_| roles.is_empty()) {
            let all =
                ListRolesRequest { organisation_id: organisation.clone(), ..Default::default() };
            roles = list_roles(gateway, person, all).await?;
            roles.retain(|role| stored.roles.contains(&role.key));
        }
        roles.retain(|role| {
            !role.is_reserved || stored.is_some_and(|it| it.roles.contains(&role.key))
        });
        let listed = listed.into_inner().applications.into_iter();
        let mut named: Vec<_> = listed.map(|it| (it.id, it.display_name)).collect();
        // Saving the form would drop a mapped application that is not among the first hundred.
        if let Some(stored) = stored {
            for (mapped, name) in stored.applications.iter().zip(&stored.application_display_names)
            {
                if named.iter().all(|(id, _)| *id != mapped.application_id) {
                    named.push((mapped.application_id.clone(), name.clone()));
                }
            }
        }
        let each = named.into_iter().map(|it| ApplicationChoices::read(gateway, person, shown, it));
        Ok(Some(Self { roles, applications: try_join_all(each).await? }))
    }
}

impl ApplicationChoices {
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        shown: &GroupMapping,
        (id, name): (String, String),
    ) -> Result<Self, Status> {
        let request = ListRolesRequest { application_id: id.clone(), ..Default::default() };
        let listed = list_roles(gateway, person, request).await?;
        let mapped = shown.applications.iter().find(|it| it.application_id == id);
        let roles = listed.into_iter().map(|role| {
            let is_ticked = mapped.is_some_and(|it| it.roles.contains(&role.key));
            (
                format!("{id} {}", role.key),
                offered_name_at(&role, &shown.organisation_id),
                is_ticked,
            )
        });
        let roles = roles.collect();
        Ok(Self { id, name, roles })
    }
}
