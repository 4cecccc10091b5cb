use api::organisation::v1::{
    Application, ApplicationOffer, Invitation, ListApplicationsRequest, ListRolesRequest,
    Organisation, Role,
};
use gateway_web::http::clients::Gateway;
use service::Auth;
use tonic::Status;

use crate::{rights::list_roles, tabs::Tabs};

/// The roles and applications that a person can offer in an invitation to an organisation.
///
/// The roles are those that the person may grant. Each list has at most one hundred entries.
pub(in super::super) struct Offers {
    pub roles: Vec<Role>,
    pub applications: Vec<Application>,
    /// The access that the person can offer in each application.
    pub access: Vec<ApplicationOffer>,
}

/// The access that an invitation gives in its application if no role is ticked.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum ImpliedAccess {
    /// The invitation names its roles or no application, or the application is open.
    Unneeded,
    /// The application assigns its default role.
    DefaultRole,
    Nothing,
}

impl Offers {
    pub async fn read(
        gateway: &Gateway,
        person: &Auth,
        organisation: &str,
    ) -> Result<Self, Status> {
        let of_roles = ListRolesRequest {
            organisation_id: organisation.to_owned(),
            grantable: true,
            ..Default::default()
        };
        let (roles, offers) = tokio::try_join!(
            list_roles(gateway, person, of_roles),
            Self::read_applications(gateway, person, organisation),
        )?;
        Ok(Self { roles, ..offers })
    }

    /// Reads the offers without the organisation's roles.
    pub async fn read_applications(
        gateway: &Gateway,
        person: &Auth,
        organisation: &str,
    ) -> Result<Self, Status> {
        let mut applications = gateway.applications(person.clone());
        let request = ListApplicationsRequest {
            organisation_id: organisation.to_owned(),
            page_size: 100,
            ..Default::default()
        };
        let listed = applications.list_applications(request).await?.into_inner();
        Ok(Self { roles: Vec::new(), applications: listed.applications, access: listed.offers })
    }

    /// Returns the access that the person can offer in an application. `None` if it is not listed.
    pub fn access_to(&self, application: &str) -> Option<&ApplicationOffer> {
        self.access.iter().find(|it| it.application_id == application)
    }

    /// Returns true if an invitation for this application gives no access unless it names a role.
    pub fn needs_role(&self, application: &str) -> bool {
        self.access_to(application).is_some_and(|it| it.needs_role)
    }

    /// Returns the access that an invitation for this application gives without roles.
    pub(super) fn implied_access(&self, id: &str) -> ImpliedAccess {
        let application = self.applications.iter().find(|application| application.id == id);
        match application {
            _ if self.needs_role(id) => ImpliedAccess::Nothing,
            Some(application) if !application.assign_on_invite => ImpliedAccess::Unneeded,
            _ => ImpliedAccess::DefaultRole,
        }
    }

    /// Returns the applications that an invitation can lead to.
    pub fn invitable_applications(&self) -> impl Iterator<Item = &Application> {
        self.applications.iter().filter(|application| application.takes_invitees())
    }

    /// Returns the offer that a blank form preselects: the default application, or else the only invitable one.
    ///
    /// `None` if the person can give no access to it.
    pub fn preselected_application(&self, tabs: &Tabs) -> Option<Invitation> {
        // Staff are invited to run the platform, not to use its application.
        if tabs.is_platform {
            return None;
        }
        let policy = tabs.organisation.effective_invitation_policy.as_ref();
        let default_id = policy.map_or("", |policy| &policy.default_application_id);
        let mut invitable = self.invitable_applications();
        let default =
            self.invitable_applications().find(|application| application.id == default_id);
        let chosen = default.or_else(|| invitable.next().filter(|_| invitable.next().is_none()))?;
        let offer = self.access_to(&chosen.id)?;
        let needs_no_grant = !offer.needs_role && !chosen.assign_on_invite;
        let names_role = offer.may_grant_default_role;
        (names_role || needs_no_grant).then(|| Invitation {
            application_id: chosen.id.clone(),
            application_roles: Vec::from_iter(names_role.then(|| chosen.default_role.clone())),
            ..Default::default()
        })
    }

    /// Returns the key of the role to choose first: the default role of the organisation, if the person may
    /// grant it, or else the only one that they may grant.
    pub fn first_choice(&self, organisation: &Organisation) -> &str {
        let role = self.roles.iter().find(|role| is_default(organisation, role));
        let only = || self.roles.first().filter(|_| self.roles.len() == 1);
        role.or_else(only).map_or("", |role| &role.key)
    }
}

/// Returns true if this is the role of invitations that name none. The platform has no such role, and neither has an
/// organisation that requires one to be named.
pub(in super::super) fn is_default(organisation: &Organisation, role: &Role) -> bool {
    let policy = organisation.effective_invitation_policy.as_ref();
    let is_required = policy.is_some_and(|it| it.required_fields.iter().any(|it| it == "role"));
    if is_required || organisation.id == kernel::Uuid::nil().to_string() {
        return false;
    }
    let default = policy.map(|it| it.default_role.as_str()).filter(|key| !key.is_empty());
    role.key.eq_ignore_ascii_case(default.unwrap_or("user"))
}
