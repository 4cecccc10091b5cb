//! The applications of the small organisation service.

use api::organisation::v1::{Application, ClientAccess, GetClientRequest, GetClientResponse};

use super::organisations::Organisations;

/// An application that signs people in.
#[derive(Clone, Default)]
pub(crate) struct FakeClient {
    pub application: Application,
    /// Empty for a public application.
    pub secret: String,
    /// The access that every person has.
    pub access: Vec<ClientAccess>,
}

impl Organisations {
    pub(super) fn client(&mut self, request: GetClientRequest) -> Option<GetClientResponse> {
        let GetClientRequest {
            client_id,
            client_secret,
            user_id,
            organisation_id,
            access_only,
            query,
        } = request;
        self.whole_lookups += usize::from(!access_only);
        let client_id = kernel::parse_client_id(&client_id).ok()?.to_string();
        let mut client = self.clients.get(&client_id)?.clone();
        if client.application.client_id.is_empty() {
            client.application.client_id.clone_from(&client_id);
        }
        if access_only {
            let Application {
                id,
                client_id,
                public,
                open,
                scopes,
                organisation_needed,
                organisations_claim,
                attribute_keys,
                apis,
                access_from_api,
                organisation_id,
                device_grant,
                for_organisations_below,
                ..
            } = client.application.clone();
            client.application = Application {
                id,
                client_id,
                public,
                open,
                scopes,
                organisation_needed,
                organisations_claim,
                attribute_keys,
                apis,
                access_from_api,
                organisation_id,
                device_grant,
                for_organisations_below,
                ..Default::default()
            };
        }
        let api = self.clients.get(&client.application.api_application_id);
        let is_asked_for = |access: &ClientAccess| {
            let is_there = match &*organisation_id {
                "" => access.organisation_display_name.contains(&query),
                id => id == access.organisation_id,
            };
            is_there && !user_id.is_empty()
        };
        let former = |application: &str| {
            let subject = self.former_subjects.get(application).filter(|_| !user_id.is_empty());
            subject.filter(|_| !access_only).cloned().unwrap_or_default()
        };
        let own = &self.clients[&client_id].application.organisation_id;
        let at_own = client.access.iter().find(|access| access.organisation_id == *own);
        let has_access = client.access.iter().any(is_asked_for);
        let roles = at_own.filter(|_| has_access).map(|access| access.roles.clone());
        let mut access = client.access.into_iter().filter(is_asked_for);
        Some(GetClientResponse {
            // Each application has a root of its own.
            root_id: if access_only { String::new() } else { client_id.clone() },
            former_subject: former(&client_id),
            api_client_id: api.map(|it| it.application.client_id.clone()).unwrap_or_default(),
            api_former_subject: former(&client.application.api_application_id),
            sign_in_policy: self.policy_in("GetClient").filter(|_| !user_id.is_empty()),
            roles: roles.unwrap_or_default(),
            application: Some(client.application),
            authenticated: client_secret == client.secret,
            access: access.by_ref().take(1000).collect(),
            has_more_access: access.next().is_some(),
            ..Default::default()
        })
    }
}
