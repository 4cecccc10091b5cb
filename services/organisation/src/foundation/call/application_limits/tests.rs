//! What an application with the scope `api.manage` can do, and what it cannot.

mod granting;
mod reading;

use api::organisation::v1::*;
use kernel::Strength;
use testkit::TestInfra;
use tonic::Status;

use crate::{
    applications::tests::{add_role, create, grant, new},
    entity::organisation::PLATFORM,
    invitations::tests::{accept, invite_with, policy, reissue, revoke},
    testing::{Account, TestService, metadata, reason},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    only_the_platform_enables_it
);

/// A trust with two applications, and a school with one teacher.
struct Trust {
    fixture: TestService,
    /// The owner of the trust, who is no member of the school.
    head: Account,
    teacher: Account,
    root: String,
    school: String,
    /// The managing application. Its role `chief` is neither invitable nor given below.
    own: String,
    other: String,
}

impl Trust {
    async fn new(test_infra: TestInfra) -> Self {
        let fixture = TestService::of_depth(test_infra, 3).await;
        let (head, root) = fixture.root("Trust").await;
        let school = fixture.organisation(&head, "School", &root).await;
        let teacher = fixture.member("teacher@example.com", &school, &["user"]).await;
        let own = create(&head, &root).await.id;
        add_role(&fixture, &own, "chief", false).await;
        let other = create(&head, &root).await.id;
        Self { fixture, head, teacher, root, school, own, other }
    }

    fn sign_in(&self, who: &Account, organisation: &str) -> Account {
        self.fixture.managing(&self.own, who, organisation, Strength::Password)
    }

    async fn invite(
        &self,
        by: &Account,
        name: &str,
        role: &str,
        application: &str,
    ) -> Result<Invitation, Status> {
        let offer = |it: &mut Invitation| {
            it.roles = vec![role.to_owned()];
            it.application_id = application.to_owned();
        };
        invite_with(by, &self.school, &format!("{name}@example.com"), offer).await
    }

    /// Gives the teacher a role of an application.
    async fn grant(&self, by: &Account, application: &str, role: &str) -> String {
        let request = grant(application, &self.school, &self.teacher, &[role]);
        reason(by.applications().grant_application_access(request).await)
    }

    /// Files a request for the teacher, and returns its identifier.
    async fn request(&self, by: &Account, role: &str, application: &str) -> Result<String, Status> {
        let request = CreateAccessRequestRequest {
            organisation_id: self.school.clone(),
            member_id: self.teacher.id.to_string(),
            role: role.to_owned(),
            application_id: application.to_owned(),
            ..Default::default()
        };
        let answer = by.access_requests().create_access_request(request).await?;
        Ok(answer.into_inner().access_request.unwrap().id)
    }
}

async fn approve(by: &Account, id: &str) -> String {
    let request = ApproveAccessRequestRequest { id: id.to_owned(), ..Default::default() };
    reason(by.access_requests().approve_access_request(request).await)
}

async fn only_the_platform_enables_it(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("Trust").await;
    let staff = fixture.platform_owner().await;
    let creation = CreateApplicationRequest { scopes: vec!["api".to_owned()], ..new(&root) };
    let created = staff.applications().create_application(creation).await.unwrap().into_inner();
    let scopes = vec!["api".to_owned(), "api.manage".to_owned()];
    let request = UpdateApplicationRequest {
        application: Some(Application { scopes, ..created.application.unwrap() }),
        update_mask: Some(prost_types::FieldMask { paths: vec!["scopes".to_owned()] }),
        ..Default::default()
    };
    let enable =
        async |by: &Account| reason(by.applications().update_application(request.clone()).await);
    assert_eq!(enable(&owner).await, "API_RESERVED");
    assert_eq!(enable(&staff).await, "OK");
}
