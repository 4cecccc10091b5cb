//! Examples of the rules about rights that wait. `ledger` searches for more.

mod checking;
mod dates;
mod defaults;
mod orphans;
mod taking;
mod undoing;

use api::organisation::v1::*;
use testkit::TestInfra;
use tonic::Status;

use super::steps::mask;
use crate::{
    applications::tests::{add_role, grant, new},
    invitations::tests::{get, invite_with},
    testing::{Account, TestService},
};

/// Ada is an administrator of a trust with a school. Its application has the roles `user`, `viewer` and `chief`.
struct Scene {
    fixture: TestService,
    owner: Account,
    ada: Account,
    root: String,
    school: String,
    payroll: String,
}

fn texts(keys: &[&str]) -> Vec<String> {
    keys.iter().map(|key| (*key).to_owned()).collect()
}

impl Scene {
    async fn set(test_infra: TestInfra) -> Self {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("Trust").await;
        let school = fixture.organisation(&owner, "School", &root).await;
        let ada = fixture.member("ada@example.com", &root, &["admin"]).await;
        let request = CreateApplicationRequest { assign_on_invite: true, ..new(&root) };
        let created = owner.applications().create_application(request).await.unwrap();
        let payroll = created.into_inner().application.unwrap().id;
        for key in ["viewer", "chief"] {
            add_role(&fixture, &payroll, key, false).await;
        }
        Self { fixture, owner, ada, root, school, payroll }
    }

    /// Invites an address with a role, and with roles in the application.
    async fn offer(
        &self,
        by: &Account,
        at: &str,
        email: &str,
        role: &str,
        access: &[&str],
    ) -> Invitation {
        let offer = |offer: &mut Invitation| {
            offer.roles = texts(&[role]);
            offer.application_id.clone_from(&self.payroll);
            offer.application_roles = texts(access);
        };
        invite_with(by, at, email, offer).await.unwrap()
    }

    async fn is_revoked(&self, offer: &Invitation) -> bool {
        get(&self.owner, &offer.id).await.state() == InvitationState::Revoked
    }

    async fn set_roles(&self, who: &Account, roles: &[&str]) {
        self.set_roles_at(who, &self.root, roles).await.unwrap();
    }

    async fn set_roles_at(&self, who: &Account, at: &str, roles: &[&str]) -> Result<(), Status> {
        let membership = Membership {
            organisation_id: at.to_owned(),
            user_id: who.id.to_string(),
            roles: texts(roles),
            ..Default::default()
        };
        let request = UpdateMembershipRequest {
            membership: Some(membership),
            update_mask: mask(&["roles"]),
            ..Default::default()
        };
        self.owner.memberships().update_membership(request).await.map(drop)
    }

    async fn grant(&self, who: &Account, at: &str, roles: &[&str]) -> Result<(), Status> {
        let request = grant(&self.payroll, at, who, roles);
        self.owner.applications().grant_application_access(request).await.map(drop)
    }

    async fn withdraw(&self, who: &Account, at: &str) {
        self.withdraw_as(&self.owner, who, at).await.unwrap();
    }

    async fn withdraw_as(&self, by: &Account, who: &Account, at: &str) -> Result<(), Status> {
        let request = WithdrawApplicationAccessRequest {
            application_id: self.payroll.clone(),
            organisation_id: at.to_owned(),
            user_id: who.id.to_string(),
            ..Default::default()
        };
        by.applications().withdraw_application_access(request).await.map(drop)
    }

    /// Returns a member's roles in the application.
    async fn access(&self, who: &Account, at: &str) -> Vec<String> {
        let request = ListApplicationAccessRequest {
            application_id: self.payroll.clone(),
            organisation_id: at.to_owned(),
            user_id: who.id.to_string(),
            ..Default::default()
        };
        let listed = self.owner.applications().list_application_access(request).await.unwrap();
        listed.into_inner().access.into_iter().flat_map(|access| access.roles).collect()
    }

    async fn remove(&self, who: &Account, at: &str) -> Result<(), Status> {
        self.remove_as(&self.owner, who, at).await
    }

    async fn remove_as(&self, by: &Account, who: &Account, at: &str) -> Result<(), Status> {
        let request = RemoveMembershipRequest {
            organisation_id: at.to_owned(),
            user_id: who.id.to_string(),
            ..Default::default()
        };
        by.memberships().remove_membership(request).await.map(drop)
    }

    async fn move_member(&self, who: &Account, from: &str, to: &str) {
        let request = MoveMembershipRequest {
            organisation_id: from.to_owned(),
            user_id: who.id.to_string(),
            new_organisation_id: to.to_owned(),
            ..Default::default()
        };
        self.owner.memberships().move_membership(request).await.unwrap();
    }

    /// Requests a role in the application, and returns the identifier of the request.
    async fn ask(&self, who: &Account, at: &str, role: &str) -> String {
        let request = CreateAccessRequestRequest {
            organisation_id: at.to_owned(),
            application_id: self.payroll.clone(),
            role: role.to_owned(),
            ..Default::default()
        };
        let created = who.access_requests().create_access_request(request).await.unwrap();
        created.into_inner().access_request.unwrap().id
    }

    async fn state_of(&self, request: &str) -> AccessRequestState {
        let request = GetAccessRequestRequest { id: request.to_owned() };
        let found = self.owner.access_requests().get_access_request(request).await.unwrap();
        found.into_inner().access_request.unwrap().state()
    }

    async fn undo(&self, who: &Account, at: &str) -> Result<(), Status> {
        let request = RestoreMembershipRequest {
            organisation_id: at.to_owned(),
            user_id: who.id.to_string(),
            ..Default::default()
        };
        self.owner.memberships().restore_membership(request).await.map(drop)
    }

    async fn change_application(
        &self,
        by: &Account,
        wanted: Application,
        paths: &[&str],
    ) -> Result<(), Status> {
        let request = UpdateApplicationRequest {
            application: Some(Application { id: self.payroll.clone(), ..wanted }),
            update_mask: mask(paths),
            ..Default::default()
        };
        by.applications().update_application(request).await.map(drop)
    }

    /// Adds the only role of the application that has a permission.
    async fn create_clerk(&self) {
        let request = CreateRoleRequest {
            application_id: self.payroll.clone(),
            key: "clerk".to_owned(),
            permissions: texts(&["salaries.read"]),
            ..Default::default()
        };
        self.owner.roles().create_role(request).await.unwrap();
    }

    async fn create_role(&self, key: &str, permissions: &[&str]) -> String {
        let request = CreateRoleRequest {
            organisation_id: self.root.clone(),
            key: key.to_owned(),
            permissions: texts(permissions),
            ..Default::default()
        };
        self.owner.roles().create_role(request).await.unwrap().into_inner().role.unwrap().id
    }
}
