//! The Team page's calls of Usher's REST API. Each list is cut after its first page.

use kernel::{Permission, Uuid};
use reqwest::{Method, RequestBuilder, Response};
use serde::Deserialize;
use serde_json::json;

use crate::example::Example;

/// Calls Usher for the person who is signed in.
pub(super) struct TeamClient<'a> {
    pub example: &'a Example,
    pub application: Uuid,
    pub token: &'a str,
}

/// The people of one organisation, and what the signed-in person may do there.
#[derive(Default)]
pub(super) struct Team {
    pub organisation: Organisation,
    /// The organisation of the sign-in, and those below it.
    pub organisations: Vec<Organisation>,
    permissions: Vec<HeldPermission>,
    pub members: Vec<Member>,
    pub invitations: Vec<Invitation>,
    /// The application's roles that the person may grant.
    pub roles: Vec<Role>,
    /// Usher's roles that the person may grant on its confirmation page.
    pub roles_to_confirm: Vec<Role>,
}

/// A form of the page. An empty `role` means the default in an invitation, and otherwise no access.
#[derive(Deserialize)]
#[serde(tag = "action", rename_all = "snake_case")]
pub(super) enum TeamChange {
    Invite {
        email: String,
        first_name: String,
        last_name: String,
        #[serde(default)]
        role: String,
    },
    Resend {
        id: Uuid,
    },
    Revoke {
        id: Uuid,
    },
    SetRole {
        id: Uuid,
        role: String,
    },
    Remove {
        id: Uuid,
    },
}

/// A refusal (RFC 9457), or a failed call.
#[derive(Deserialize)]
pub(super) struct RestError {
    pub reason: String,
    pub detail: String,
}

/// The answer to any of the lists. Each fills its own fields.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Lists {
    organisations: Vec<Organisation>,
    permissions: Vec<HeldPermission>,
    members: Vec<Member>,
    invitations: Vec<Invitation>,
    roles: Vec<Role>,
    roles_to_confirm: Vec<Role>,
}

#[derive(Default, Deserialize)]
pub(super) struct Organisation {
    pub id: Uuid,
    pub display_name: String,
}

#[derive(Deserialize)]
struct HeldPermission {
    permission: String,
}

#[derive(Deserialize)]
pub(super) struct Member {
    pub user_id: Uuid,
    pub display_name: String,
    pub email: String,
    pub status: String,
    roles: Vec<String>,
    pub role_display_names: Vec<String>,
    /// Usher lists only this application.
    pub applications: Vec<Access>,
}

#[derive(Deserialize)]
pub(super) struct Access {
    roles: Vec<String>,
    pub role_display_names: Vec<String>,
}

#[derive(Deserialize)]
pub(super) struct Invitation {
    pub id: Uuid,
    pub email: String,
}

#[derive(Deserialize)]
pub(super) struct Role {
    pub key: String,
    pub display_name: String,
}

impl Team {
    pub(super) fn allows(&self, permission: &str) -> bool {
        self.permissions.iter().any(|held| held.permission == permission)
    }
}

impl Member {
    pub(super) fn has_role_in_usher(&self, key: &str) -> bool {
        self.roles.iter().any(|held| held == key)
    }

    pub(super) fn has_only_role(&self, key: &str) -> bool {
        self.applications.iter().any(|access| access.roles == [key])
    }
}

impl TeamClient<'_> {
    /// Fills in the team, as far as the person may see it. After an error, it keeps what was read.
    pub(super) async fn read(
        &self,
        organisation: Option<Uuid>,
        team: &mut Team,
    ) -> Result<(), RestError> {
        let all = "organisations?recursive=true&order_by=display_name";
        team.organisations = self.list(all).await?.organisations;
        let id = match organisation {
            Some(id) => id,
            None => self.list("organisations").await?.organisations.pop().unwrap_or_default().id,
        };
        team.organisation.id = id;
        let path = format!("organisations/{id}");
        team.organisation = send(self.request(Method::GET, &path)).await?.json().await?;
        let permissions = format!("subject-permissions?organisation_id={id}");
        team.permissions = self.list(&permissions).await?.permissions;
        if team.allows(Permission::MembersRead.as_str()) {
            let members = format!("{path}/members?exclude_invited=true&show_applications=true");
            team.members = self.list(&members).await?.members;
        }
        if team.allows(Permission::MembersUpdate.as_str()) {
            let roles = format!("{path}/roles?grantable=true");
            team.roles_to_confirm = self.list(&roles).await?.roles_to_confirm;
        }
        if team.allows(Permission::ApplicationsGrant.as_str()) {
            let application = self.application;
            let roles =
                format!("applications/{application}/roles?grantable=true&organisation_id={id}");
            team.roles = self.list(&roles).await?.roles;
        }
        if team.allows(Permission::InvitationsRead.as_str())
            || team.allows(Permission::InvitationsCreate.as_str())
        {
            let pending = format!("organisation-invitations?status=pending&organisation_id={id}");
            team.invitations = self.list(&pending).await?.invitations;
        }
        Ok(())
    }

    pub(super) async fn change(
        &self,
        organisation: Uuid,
        change: TeamChange,
    ) -> Result<(), RestError> {
        let application = self.application;
        let request = match change {
            TeamChange::Invite { email, first_name, last_name, role } => {
                let roles = if role.is_empty() { Vec::new() } else { vec![role] };
                self.request(Method::POST, "organisation-invitations").json(&json!({
                    "organisation_id": organisation,
                    "email": email,
                    "first_name": first_name,
                    "last_name": last_name,
                    "application_id": application,
                    "application_roles": roles,
                }))
            }
            TeamChange::Resend { id } => {
                self.request(Method::POST, &format!("organisation-invitations/{id}/reissue"))
            }
            TeamChange::Revoke { id } => {
                let path = format!("organisation-invitations/{id}");
                self.request(Method::PATCH, &path).json(&json!({ "status": "revoked" }))
            }
            TeamChange::SetRole { id, role } => {
                let path =
                    format!("organisations/{organisation}/applications/{application}/access/{id}");
                match role.is_empty() {
                    true => self.request(Method::DELETE, &path),
                    false => self.request(Method::PUT, &path).json(&json!({ "roles": [role] })),
                }
            }
            TeamChange::Remove { id } => {
                self.request(Method::DELETE, &format!("organisations/{organisation}/members/{id}"))
            }
        };
        send(request).await.map(drop)
    }

    async fn list(&self, path: &str) -> Result<Lists, RestError> {
        Ok(send(self.request(Method::GET, path)).await?.json().await?)
    }

    fn request(&self, method: Method, path: &str) -> RequestBuilder {
        let url = format!("{}/api/{path}", self.example.server);
        self.example.http.request(method, url).bearer_auth(self.token)
    }
}

async fn send(request: RequestBuilder) -> Result<Response, RestError> {
    let response = request.send().await?;
    if response.status().is_success() { Ok(response) } else { Err(response.json().await?) }
}

impl From<reqwest::Error> for RestError {
    fn from(error: reqwest::Error) -> Self {
        Self { reason: String::new(), detail: error.to_string() }
    }
}
