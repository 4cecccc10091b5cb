//! A client that lists a subtree once, and then only follows the change feed.

use std::collections::BTreeMap;

use api::organisation::v1::*;
use tonic::{Code, Status};

use super::Account;

/// An organisation, a kind, a member, and the identifier of an application, a role or an invitation.
type Key = (String, ChangeKind, String, String);
/// The fields of each resource that the feed covers, as text.
type Rows = BTreeMap<Key, String>;

pub(crate) struct Replica {
    pub reader: Account,
    top: String,
    cursor: String,
    rows: Rows,
}

impl Replica {
    pub(crate) async fn new(reader: Account, top: &str) -> Self {
        let mut replica =
            Self { reader, top: top.to_owned(), cursor: String::new(), rows: Rows::new() };
        replica.follow(1).await.unwrap();
        replica.rows = replica.list().await.unwrap();
        replica
    }

    /// Applies one page of changes. Returns true if there are more.
    pub(crate) async fn follow(&mut self, page_size: i32) -> Result<bool, Status> {
        let request = ListChangesRequest {
            organisation_id: self.top.clone(),
            after: self.cursor.clone(),
            page_size,
            kinds: Vec::new(),
        };
        let page = self.reader.changes().list_changes(request).await?.into_inner();
        for change in page.changes {
            self.cursor.clone_from(&change.cursor);
            self.apply(change).await?;
        }
        self.cursor = page.cursor;
        Ok(page.has_more)
    }

    /// Follows the feed to its end. Returns the differences between the copy and the lists.
    pub(crate) async fn differences(&mut self) -> Result<Vec<String>, Status> {
        while self.follow(0).await? {}
        let listed = self.list().await?;
        let keys = listed.keys().chain(self.rows.keys());
        let different = keys.filter(|key| listed.get(*key) != self.rows.get(*key));
        let describe =
            |key| format!("{key:?}: listed {:?}, copied {:?}", listed.get(key), self.rows.get(key));
        Ok(different.map(describe).collect())
    }

    async fn apply(&mut self, change: Change) -> Result<(), Status> {
        let kind = change.kind();
        let id =
            [&change.application_id, &change.role_id, &change.invitation_id].map(String::as_str);
        let key = (change.organisation_id.clone(), kind, change.user_id.clone(), id.concat());
        self.rows.remove(&key);
        if kind == ChangeKind::Organisation && (change.is_gone || change.needs_listing) {
            self.rows.retain(|(organisation, ..), _| *organisation != change.organisation_id);
        }
        let found = match change {
            Change { is_gone: true, .. } => return Ok(()),
            Change { needs_listing: true, .. } => self.list_contents(&change.organisation_id).await,
            _ => self.read(change).await,
        };
        match found {
            Err(status) if status.code() == Code::NotFound => {}
            found => self.rows.extend(found?),
        }
        Ok(())
    }

    async fn read(&self, change: Change) -> Result<Rows, Status> {
        let reader = &self.reader;
        let kind = change.kind();
        let Change { organisation_id, user_id, application_id, role_id, invitation_id, .. } =
            change;
        Ok(match kind {
            ChangeKind::Organisation => {
                let request = GetOrganisationRequest { id: organisation_id };
                let found = reader.organisations().get_organisation(request).await?.into_inner();
                found.organisation.into_iter().map(organisation).collect()
            }
            ChangeKind::Membership => {
                let request =
                    GetMembershipRequest { organisation_id, user_id, ..Default::default() };
                let found = reader.memberships().get_membership(request).await?.into_inner();
                found.membership.into_iter().map(membership).collect()
            }
            ChangeKind::ApplicationAccess => {
                let request = ListApplicationAccessRequest {
                    organisation_id,
                    application_id,
                    user_id,
                    ..Default::default()
                };
                let found = reader.applications().list_application_access(request).await?;
                found.into_inner().access.into_iter().map(access).collect()
            }
            ChangeKind::Role => {
                let found = reader.roles().get_role(GetRoleRequest { id: role_id }).await?;
                found.into_inner().role.into_iter().map(|it| role(&organisation_id, it)).collect()
            }
            ChangeKind::Application => {
                let request = GetApplicationRequest { id: application_id };
                let found = reader.applications().get_application(request).await?.into_inner();
                found.application.into_iter().map(application).collect()
            }
            ChangeKind::Invitation => {
                let request = GetInvitationRequest { id: invitation_id };
                let found = reader.invitations().get_invitation(request).await?.into_inner();
                found.invitation.into_iter().map(invitation).collect()
            }
            ChangeKind::Unspecified => panic!("a change without a kind"),
        })
    }

    async fn list(&self) -> Result<Rows, Status> {
        let request = ListOrganisationsRequest {
            parent_id: self.top.clone(),
            recursive: true,
            show_archived: true,
            page_size: 100,
            ..Default::default()
        };
        let below = self.reader.organisations().list_organisations(request).await?.into_inner();
        let mut rows = self.list_contents(&self.top).await?;
        for found in below.organisations {
            rows.extend(self.list_contents(&found.id).await?);
        }
        Ok(rows)
    }

    /// Lists an organisation and all that belongs to it. No test has more than one page of anything.
    async fn list_contents(&self, id: &str) -> Result<Rows, Status> {
        let reader = &self.reader;
        let here = || id.to_owned();
        let page_size = 100;
        let itself = Change {
            kind: ChangeKind::Organisation.into(),
            organisation_id: here(),
            ..Default::default()
        };
        let mut rows = self.read(itself).await?;
        let request =
            ListMembershipsRequest { organisation_id: here(), page_size, ..Default::default() };
        let members =
            reader.memberships().list_memberships(request).await?.into_inner().memberships;
        rows.extend(members.into_iter().filter(|it| it.invitation_id.is_empty()).map(membership));
        let request =
            ListInvitationsRequest { organisation_id: here(), page_size, ..Default::default() };
        let invited =
            reader.invitations().list_invitations(request).await?.into_inner().invitations;
        rows.extend(invited.into_iter().map(invitation));
        let request = ListRolesRequest { organisation_id: here(), page_size, ..Default::default() };
        let roles = reader.roles().list_roles(request).await?.into_inner().roles;
        rows.extend(roles.into_iter().filter(|it| it.organisation_id == id).map(|it| role(id, it)));
        let request =
            ListApplicationsRequest { organisation_id: here(), page_size, ..Default::default() };
        let usable = reader.applications().list_applications(request).await?.into_inner();
        for found in usable.applications {
            let request = ListApplicationAccessRequest {
                organisation_id: here(),
                application_id: found.id.clone(),
                page_size,
                ..Default::default()
            };
            let granted = reader.applications().list_application_access(request).await?;
            rows.extend(granted.into_inner().access.into_iter().map(access));
            if found.organisation_id == id {
                let request = ListRolesRequest {
                    application_id: found.id.clone(),
                    page_size,
                    ..Default::default()
                };
                let roles = reader.roles().list_roles(request).await?.into_inner().roles;
                rows.extend(roles.into_iter().map(|it| role(id, it)));
                rows.extend([application(found)]);
            }
        }
        Ok(rows)
    }
}

fn organisation(it: Organisation) -> (Key, String) {
    let fields = (it.display_name, it.parent_id, it.archived, it.etag, it.invitation_policy);
    ((it.id, ChangeKind::Organisation, String::new(), String::new()), format!("{fields:?}"))
}

fn membership(it: Membership) -> (Key, String) {
    let fields =
        (it.state, it.roles, it.email, it.display_name, it.etag, it.updated_at, it.expires_at);
    ((it.organisation_id, ChangeKind::Membership, it.user_id, String::new()), format!("{fields:?}"))
}

fn access(it: ApplicationAccess) -> (Key, String) {
    let fields = format!("{it:?}");
    ((it.organisation_id, ChangeKind::ApplicationAccess, it.user_id, it.application_id), fields)
}

fn role(organisation: &str, it: Role) -> (Key, String) {
    let fields = format!("{it:?}");
    ((organisation.to_owned(), ChangeKind::Role, String::new(), it.id), fields)
}

fn application(it: Application) -> (Key, String) {
    let fields = format!("{it:?}");
    ((it.organisation_id, ChangeKind::Application, String::new(), it.id), fields)
}

fn invitation(it: Invitation) -> (Key, String) {
    let fields = (
        it.state,
        it.roles,
        it.application_id,
        it.application_roles,
        it.email,
        it.etag,
        it.delivery_state,
    );
    ((it.organisation_id, ChangeKind::Invitation, String::new(), it.id), format!("{fields:?}"))
}
