use super::*;
use crate::{invitations::tests::update, tree::organisations::tests::sign_in::set_factor};

testkit::on_both_databases!(
    it_stays_in_the_chosen_subtree,
    it_sees_no_other_application,
    #[long_on_postgres]
    a_stricter_school_needs_a_stronger_sign_in,
);

impl Trust {
    async fn members(&self, by: &Account) -> Vec<Membership> {
        let request = ListMembershipsRequest {
            organisation_id: self.root.clone(),
            recursive: true,
            show_applications: true,
            ..Default::default()
        };
        let all = by.memberships().list_memberships(request).await.unwrap().into_inner();
        all.memberships.into_iter().filter(|it| it.organisation_id == self.school).collect()
    }

    /// Counts the school's entries in the trust's lists of members, access, invitations and requests.
    async fn count_listed(&self, by: &Account) -> [usize; 4] {
        let request = ListApplicationAccessRequest {
            organisation_id: self.root.clone(),
            application_id: self.own.clone(),
            recursive: true,
            include_invited: true,
            ..Default::default()
        };
        let access = by.applications().list_application_access(request).await.unwrap();
        let request = ListInvitationsRequest {
            organisation_id: self.root.clone(),
            recursive: true,
            ..Default::default()
        };
        let invitations = by.invitations().list_invitations(request).await.unwrap();
        let request = ListAccessRequestsRequest::default();
        let requests = by.access_requests().list_access_requests(request).await.unwrap();
        [
            self.members(by).await.len(),
            access.into_inner().access.len(),
            invitations.into_inner().invitations.len(),
            requests.into_inner().access_requests.len(),
        ]
    }
}

/// Lists organisations, each with its path.
async fn organisations(by: &Account, recursive: bool) -> Vec<String> {
    let request = ListOrganisationsRequest { recursive, ..Default::default() };
    let listed = by.organisations().list_organisations(request).await.unwrap().into_inner();
    let describe = |it: Organisation| {
        let above = it.path.into_iter().map(|above| above.display_name);
        Vec::from_iter(above.chain([it.display_name])).join("/")
    };
    listed.organisations.into_iter().map(describe).collect()
}

async fn it_stays_in_the_chosen_subtree(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let Trust { fixture, head, teacher, root, school, .. } = &trust;
    let class = fixture.organisation(head, "Class", school).await;
    let sibling = fixture.organisation(head, "Sibling", root).await;
    let platform = PLATFORM.to_string();
    let staff = fixture.platform_owner().await;
    let application = &trust.sign_in(&staff, school);
    assert_eq!(organisations(application, false).await, ["School"]);
    assert_eq!(organisations(application, true).await, ["School", "School/Class"]);
    let request = GetOrganisationRequest { id: class.clone() };
    let found = application.organisations().get_organisation(request).await.unwrap().into_inner();
    assert_eq!(found.organisation.unwrap().path.len(), 1);
    for place in [&class, root, &sibling, &platform] {
        let is_inside = *place == class;
        assert_eq!(fixture.allows(application, place, "members.read").await, is_inside);
        let request =
            ListSubjectPermissionsRequest { organisation_id: place.clone(), ..Default::default() };
        let listed = application.permissions().list_subject_permissions(request).await;
        assert_eq!(listed.is_ok(), is_inside);
        assert!(!format!("{listed:?}").contains(root), "the role's place is above");
    }

    let at_platform = &trust.sign_in(&staff, &platform);
    assert!(organisations(at_platform, true).await.is_empty());
    for place in [&platform, root] {
        assert!(!fixture.allows(at_platform, place, "members.read").await);
    }

    // Only rights at the platform grant this role.
    let shared = create(&staff, &platform).await.id;
    add_role(fixture, &shared, "chief", false).await;
    let application = &fixture.managing(&shared, &staff, root, Strength::Password);
    assert_eq!(trust.grant(application, &shared, "chief").await, "GRANT_CEILING_EXCEEDED");
    let requested = trust.request(teacher, "chief", &shared).await.unwrap();
    assert_eq!(approve(application, &requested).await, "GRANT_CEILING_EXCEEDED");
    assert_eq!(trust.grant(application, &shared, "user").await, "OK");
}

async fn it_sees_no_other_application(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let Trust { fixture, head, teacher, root, school, own, other } = &trust;
    let application = &trust.sign_in(head, root);
    let invited = trust.invite(head, "ada", "user", other).await.unwrap();
    let requested = trust.request(teacher, "user", other).await.unwrap();
    assert_eq!(trust.count_listed(head).await, [2, 0, 1, 1]);
    assert_eq!(trust.count_listed(application).await, [1, 0, 0, 0]);
    let its_own = &fixture.managing(other, head, root, Strength::Password);
    for (by, named) in [(application, None), (its_own, Some(invited.id.clone()))] {
        let refused = trust.invite(by, "ada", "user", "").await;
        assert_eq!(reason(refused.clone()), "INVITATION_PENDING");
        assert_eq!(metadata(refused, "invitation_id"), named);
    }
    assert_eq!(reason(revoke(application, &invited.id).await), "INVITATION_NOT_FOUND");
    assert_eq!(approve(application, &requested).await, "ACCESS_REQUEST_NOT_FOUND");
    let mut client = trust.sign_in(teacher, school).access_requests();
    let listed = client.list_own_access_requests(ListOwnAccessRequestsRequest::default()).await;
    assert!(listed.unwrap().into_inner().access_requests.is_empty());
    let for_itself = trust.request(teacher, "chief", own).await.unwrap();
    for (id, answer) in [(requested.clone(), "ACCESS_REQUEST_NOT_FOUND"), (for_itself, "OK")] {
        let request = WithdrawAccessRequestRequest { id, ..Default::default() };
        assert_eq!(reason(client.withdraw_access_request(request).await), answer);
    }

    assert_eq!(approve(head, &requested).await, "OK");
    let request = GrantApplicationAccessRequest {
        request_id: requested,
        ..grant(other, school, teacher, &["user"])
    };
    let first = &fixture.managing(other, head, root, Strength::Password);
    for (by, answer) in [(first, "OK"), (first, "OK"), (application, "REQUEST_ID_REUSED")] {
        let granted = by.applications().grant_application_access(request.clone()).await;
        assert_eq!(reason(granted), answer);
    }
    assert!(trust.members(application).await[0].applications.is_empty());
    let access = ListApplicationAccessRequest {
        organisation_id: school.clone(),
        user_id: teacher.id.to_string(),
        ..Default::default()
    };
    let listed = application.applications().list_application_access(access.clone()).await;
    assert!(listed.unwrap().into_inner().access.is_empty());

    let plain = trust.invite(application, "bob", "user", "").await.unwrap();
    for (id, answer) in [(other, "APPLICATION_NOT_FOUND"), (own, "OK")] {
        let access = ListApplicationAccessRequest { application_id: id.clone(), ..access.clone() };
        let roles = ListRolesRequest { application_id: id.clone(), ..Default::default() };
        let members =
            ListMembershipsRequest { organisation_id: school.clone(), ..Default::default() };
        let with = ListMembershipsRequest { application_id: id.clone(), ..members.clone() };
        let without = ListMembershipsRequest { without_application_id: id.clone(), ..members };
        let edit =
            Invitation { id: plain.id.clone(), application_id: id.clone(), ..Default::default() };
        let withdrawal = WithdrawApplicationAccessRequest {
            application_id: id.clone(),
            organisation_id: school.clone(),
            user_id: teacher.id.to_string(),
            ..Default::default()
        };
        let answers = [
            reason(application.applications().list_application_access(access).await),
            reason(application.roles().list_roles(roles.clone()).await),
            reason(trust.sign_in(head, school).roles().list_roles(roles).await),
            reason(application.memberships().list_memberships(with).await),
            reason(application.memberships().list_memberships(without).await),
            reason(trust.invite(application, "eve", "user", id).await),
            reason(update(application, edit, &["application_id"]).await),
            reason(trust.request(application, "user", id).await),
            trust.grant(application, id, "user").await,
            reason(application.applications().withdraw_application_access(withdrawal).await),
        ];
        assert_eq!(answers, [answer; 10]);
    }
}

async fn a_stricter_school_needs_a_stronger_sign_in(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let Trust { fixture, head, teacher, root, school, own, .. } = &trust;
    let class = fixture.organisation(head, "Class", school).await;
    assert_eq!(trust.grant(head, own, "user").await, "OK");
    trust.invite(head, "ada", "user", own).await.unwrap();
    trust.request(teacher, "chief", own).await.unwrap();
    let head = &fixture.renew(head);
    assert_eq!(set_factor(head, school, SignInFactor::Strong).await, "OK");

    let weak = &fixture.managing(own, head, root, Strength::Code);
    assert_eq!(trust.grant(weak, own, "chief").await, "SECOND_FACTOR_REQUIRED");
    let refused = trust.invite(weak, "bob", "user", own).await;
    assert_eq!(metadata(refused, "factor").as_deref(), Some("strong"));
    assert_eq!(trust.count_listed(weak).await, [0; 4]);
    assert_eq!(organisations(weak, true).await.len(), 3);
    let strong = &fixture.managing(own, head, root, Strength::Strong);
    assert_eq!(trust.count_listed(strong).await, [2, 2, 1, 1]);

    let role = CreateRoleRequest {
        application_id: own.clone(),
        key: "reader".to_owned(),
        permissions: vec!["things.read".to_owned()],
        applies_below: true,
        ..Default::default()
    };
    head.roles().create_role(role).await.unwrap();
    let clerk = &fixture.member("clerk@example.com", root, &["user"]).await;
    let access = grant(own, root, clerk, &["reader"]);
    head.applications().grant_application_access(access).await.unwrap();
    for (strength, expected) in [(Strength::Code, false), (Strength::Strong, true)] {
        let by = &fixture.managing(own, clerk, root, strength);
        assert_eq!(fixture.allows(by, school, &format!("{own}:things.read")).await, expected);
    }
    // Somebody without rights there learns nothing of the policy.
    let stranger = &trust.sign_in(&fixture.person("eve@example.com"), root);
    assert_eq!(reason(trust.invite(stranger, "bob", "user", own).await), "ORGANISATION_NOT_FOUND");

    assert!(!fixture.allows(weak, &class, "members.read").await, "the policy is inherited");
    assert_eq!(set_factor(head, &class, SignInFactor::Code).await, "OK");
    assert!(fixture.allows(weak, &class, "members.read").await, "an exception counts");
    assert!(!fixture.allows(&trust.sign_in(head, root), &class, "members.read").await);
}
