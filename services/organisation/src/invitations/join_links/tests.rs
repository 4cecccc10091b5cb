//! Helpers for the tests of join links.

mod creating;
mod crowds;
mod ending;
mod mailboxes;
mod reserving;
mod returning;
mod using;

use api::organisation::v1::*;
use kernel::Duration;
use testkit::TestInfra;
use tonic::Status;

use crate::{
    applications::tests::new,
    entity::invitation,
    invitations::{expire::expire, tests::accept},
    testing::{Account, TestService, reason},
};

/// A school below a root. Its teacher may invite and grant access, and sees only their own invitations.
struct Scene {
    fixture: TestService,
    owner: Account,
    teacher: Account,
    gateway: Account,
    root: String,
    school: String,
    /// An application of the root, with `assign_on_invite`.
    application: String,
}

impl Scene {
    async fn set(test_infra: TestInfra) -> Self {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("trust").await;
        let school = fixture.organisation(&owner, "school", &root).await;
        let of_teachers = ["organisations.read", "invitations.create", "applications.grant"];
        for (key, permissions) in [("teacher", &of_teachers[..]), ("pupil", &of_teachers[..1])] {
            let request = CreateRoleRequest {
                organisation_id: root.clone(),
                key: key.to_owned(),
                display_name: key.to_owned(),
                permissions: permissions.iter().map(|key| (*key).to_owned()).collect(),
                ..Default::default()
            };
            owner.roles().create_role(request).await.unwrap();
        }
        let request = CreateApplicationRequest { assign_on_invite: true, ..new(&root) };
        let created = owner.applications().create_application(request).await.unwrap();
        let application = created.into_inner().application.unwrap().id;
        let teacher = fixture.member("teacher@school.example", &school, &["teacher"]).await;
        let gateway = fixture.account("gateway", "sessions.forward");
        Self { fixture, owner, teacher, gateway, root, school, application }
    }

    /// Returns the request for a link that gives pupils of the school access to the application.
    fn request(&self) -> CreateJoinLinkRequest {
        CreateJoinLinkRequest {
            organisation_id: self.school.clone(),
            roles: vec!["pupil".to_owned()],
            application_id: self.application.clone(),
            allowed_domains: vec!["School.example".to_owned()],
            ..Default::default()
        }
    }

    async fn link(&self) -> JoinLink {
        create(&self.teacher, self.request()).await.unwrap()
    }

    /// Types an address into a link, and returns the reason of the answer.
    async fn enter(&self, link: &JoinLink, email: &str) -> String {
        reason(use_link(&self.gateway, link, email, "192.0.2.1").await)
    }

    async fn pending(&self, email: &str) -> Option<Invitation> {
        let database = self.fixture.service.database.read();
        let found = invitation::find_pending(database, self.school.parse().unwrap(), email).await;
        let id = Some(found.unwrap().id).filter(|id| !id.is_nil())?;
        let request = GetInvitationRequest { id: id.to_string() };
        self.owner.invitations().get_invitation(request).await.unwrap().into_inner().invitation
    }

    /// Types an address into a link, and returns the invitation that it gets.
    async fn invited(&self, link: &JoinLink, email: &str) -> Invitation {
        assert_eq!(self.enter(link, email).await, "OK");
        self.pending(email).await.expect("an invitation")
    }

    async fn join(&self, link: &JoinLink, email: &str) -> Account {
        let person = self.fixture.person(email);
        accept(&person, &self.invited(link, email).await.id).await.unwrap();
        person
    }

    /// Asserts that an address gets the usual answer, but no invitation.
    async fn is_ignored(&self, link: &JoinLink, email: &str) {
        assert_eq!(self.enter(link, email).await, "OK", "{email}");
        assert_eq!(self.pending(email).await, None, "{email}");
    }

    async fn get(&self, link: &JoinLink) -> JoinLink {
        get(&self.owner, link).await.unwrap()
    }

    /// Lets time pass, ends the overdue invitations, and renews the tokens.
    async fn pass(&mut self, time: Duration) {
        self.fixture.pass(time);
        for account in [&mut self.owner, &mut self.teacher] {
            *account = self.fixture.renew(account);
        }
        self.gateway = self.fixture.account("gateway", "sessions.forward");
        expire(&self.fixture.service).await.unwrap();
    }

    async fn set_roles(&self, who: &Account, organisation: &str, roles: &[&str]) {
        let membership = Membership {
            organisation_id: organisation.to_owned(),
            user_id: who.id.to_string(),
            roles: roles.iter().map(|key| (*key).to_owned()).collect(),
            ..Default::default()
        };
        let request = UpdateMembershipRequest {
            membership: Some(membership),
            update_mask: Some(prost_types::FieldMask { paths: vec!["roles".to_owned()] }),
            ..Default::default()
        };
        self.owner.memberships().update_membership(request).await.unwrap();
    }
}

pub(crate) async fn create(
    by: &Account,
    request: CreateJoinLinkRequest,
) -> Result<JoinLink, Status> {
    Ok(by.join_links().create_join_link(request).await?.into_inner().join_link.unwrap())
}

async fn get(by: &Account, link: &JoinLink) -> Result<JoinLink, Status> {
    let request = GetJoinLinkRequest { id: link.id.clone() };
    Ok(by.join_links().get_join_link(request).await?.into_inner().join_link.unwrap())
}

pub(crate) async fn revoke(
    by: &Account,
    link: &JoinLink,
    revoke_invitations: bool,
) -> Result<JoinLink, Status> {
    // The invitations end by default, so a request only has to say that they stay.
    let revoke_invitations = (!revoke_invitations).then_some(false);
    let request =
        RevokeJoinLinkRequest { id: link.id.clone(), revoke_invitations, ..Default::default() };
    Ok(by.join_links().revoke_join_link(request).await?.into_inner().join_link.unwrap())
}

pub(crate) async fn use_link(
    gateway: &Account,
    link: &JoinLink,
    email: &str,
    ip: &str,
) -> Result<(), Status> {
    let request = UseJoinLinkRequest {
        link_token: token(link),
        email: email.to_owned(),
        locale: String::new(),
        ip_address: ip.to_owned(),
    };
    gateway.join_links().use_join_link(request).await.map(drop)
}

fn token(link: &JoinLink) -> String {
    link.url.rsplit('/').next().unwrap().to_owned()
}
