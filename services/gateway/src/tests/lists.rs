//! Endpoints that read something.

use api::organisation::v1::*;
use prost_types::Timestamp;

use super::{double::Double, *};

#[tokio::test]
async fn a_list_passes_on_every_filter() {
    let double = Double::start().await;
    let get = async |path: &str| {
        let answer = call(&double.gateway, "GET", path, "").await;
        assert_eq!(answer.status, StatusCode::OK, "{}", answer.text);
        assert_eq!(answer.json()["next_page_token"], "next");
        answer.json()
    };
    let page = "page_size=2&page_token=p&order_by=created_at";
    let (page_size, page_token, order_by) = (2, "p".to_owned(), "created_at".to_owned());

    let path = "/api/organisations?parent_id=o1&recursive=true&query=abc&show_archived=true\
                &permission=invitations.create";
    assert_eq!(get(&format!("{path}&{page}")).await["organisations"][0]["id"], "o1");
    let expected = ListOrganisationsRequest {
        parent_id: "o1".to_owned(),
        page_size,
        page_token: page_token.clone(),
        recursive: true,
        query: "abc".to_owned(),
        order_by: order_by.clone(),
        show_archived: true,
        permission: "invitations.create".to_owned(),
        external_id: String::new(),
    };
    assert_eq!(double.last_request::<ListOrganisationsRequest>(), expected);

    let path = "/api/permitted-organisations?permission=members.read&subject_id=u2";
    let shown = get(&format!("{path}&page_size=2&page_token=p")).await;
    assert_eq!(shown["organisation_ids"][0], "o1");
    let expected = ListPermittedOrganisationsRequest {
        subject_id: "u2".to_owned(),
        permission: "members.read".to_owned(),
        page_size,
        page_token: page_token.clone(),
    };
    assert_eq!(double.last_request::<ListPermittedOrganisationsRequest>(), expected);

    let path = "/api/organisations/o1/members?status=not_yet_valid&role=user&query=ada&\
                show_total=true";
    let listed = get(&format!("{path}&{page}")).await;
    assert_eq!(listed["members"][0]["status"], "suspended");
    assert_eq!(listed["total_size"], 12);
    let expected = ListMembershipsRequest {
        organisation_id: "o1".to_owned(),
        page_size,
        page_token: page_token.clone(),
        state: MembershipState::NotYetValid.into(),
        role: "user".to_owned(),
        query: "ada".to_owned(),
        order_by: order_by.clone(),
        show_total: true,
        ..Default::default()
    };
    assert_eq!(double.last_request::<ListMembershipsRequest>(), expected);

    let path = "/api/organisation-invitations?organisation_id=o1&status=expired&recursive=true&\
                inviter_id=u2&email=a@b.example&application_id=a1&source_id=s1&\
                delivery_state=bounced&query=ada&show_total=true";
    let listed = get(&format!("{path}&{page}")).await;
    assert_eq!((&listed["invitations"][0]["id"], &listed["total_size"]), (&"i1".into(), &7.into()));
    let expected = ListInvitationsRequest {
        obstacle: String::new(),
        organisation_id: "o1".to_owned(),
        states: vec![InvitationState::Expired.into()],
        page_size,
        page_token: page_token.clone(),
        recursive: true,
        inviter_id: "u2".to_owned(),
        email: "a@b.example".to_owned(),
        application_id: "a1".to_owned(),
        source_id: "s1".to_owned(),
        order_by: order_by.clone(),
        delivery_states: vec![InvitationDeliveryState::Bounced.into()],
        query: "ada".to_owned(),
        show_total: true,
        ..Default::default()
    };
    assert_eq!(double.last_request::<ListInvitationsRequest>(), expected);

    let path = "/api/access-requests?organisation_id=o1&status=rejected&overdue=true&\
                no_approvers=true&application_id=a1&decidable=true&show_total=true&requester_id=u2";
    assert_eq!(get(&format!("{path}&{page}")).await["access_requests"][0]["status"], "approved");
    let expected = ListAccessRequestsRequest {
        organisation_id: "o1".to_owned(),
        state: AccessRequestState::Rejected.into(),
        overdue: true,
        no_approvers: true,
        application_id: "a1".to_owned(),
        order_by: order_by.clone(),
        page_size,
        page_token: page_token.clone(),
        decidable: true,
        show_total: true,
        requester_id: "u2".to_owned(),
        ..Default::default()
    };
    assert_eq!(double.last_request::<ListAccessRequestsRequest>(), expected);

    let path = "/api/organisations/o1/audit-records?actor_id=u2&action=invitations.&target_id=t&\
                invitation_id=i1&access_request_id=q1&from=1970-01-01T01:00:00%2B01:00&\
                until=1970-01-01T00:01:00Z&refused=true&other_actions=join_links.";
    let record = get(&format!("{path}&{page}")).await["records"][0].clone();
    assert_eq!((&record["actor_kind"], &record["hash"]), (&"usher".into(), &"AAEC".into()));
    assert_eq!((&record["sequence"], &record["refusal"]), (&Value::Null, &Value::Null));
    let filter = AuditFilter {
        person_id: String::new(),
        organisation_id: "o1".to_owned(),
        actor_id: "u2".to_owned(),
        action: "invitations.".to_owned(),
        other_actions: vec!["join_links.".to_owned()],
        target_id: "t".to_owned(),
        invitation_id: "i1".to_owned(),
        access_request_id: "q1".to_owned(),
        from: Some(Timestamp { seconds: 0, nanos: 0 }),
        until: Some(Timestamp { seconds: 60, nanos: 0 }),
        refused: true,
    };
    let expected =
        ListAuditRecordsRequest { filter: Some(filter), order_by, page_size, page_token };
    assert_eq!(double.last_request::<ListAuditRecordsRequest>(), expected);
}

#[tokio::test]
async fn roles_applications_and_access_are_listed_below_their_owner() {
    let double = Double::start().await;
    let get = async |path: &str| {
        let answer = call(&double.gateway, "GET", path, "").await;
        assert_eq!(answer.status, StatusCode::OK, "{}", answer.text);
        answer.json()
    };
    assert_eq!(get("/api/organisations/o1/roles").await["roles"][0]["key"], "teacher");
    assert_eq!(double.last_request::<ListRolesRequest>().organisation_id, "o1");
    get("/api/applications/a1/roles").await;
    assert_eq!(double.last_request::<ListRolesRequest>().application_id, "a1");
    assert_eq!(get("/api/organisations/o1/applications").await["applications"][0]["id"], "a1");
    assert_eq!(double.last_request::<ListApplicationsRequest>().organisation_id, "o1");
    get("/api/organisations/o1/applications/a1/access?query=ada").await;
    let request = double.last_request::<ListApplicationAccessRequest>();
    assert_eq!((&*request.organisation_id, &*request.application_id), ("o1", "a1"));
    assert_eq!(request.query, "ada");
    assert_eq!(get("/api/permissions").await["permissions"][0]["key"], "roles.manage");

    let preview = get("/api/organisations/o1/move-preview?new_parent_id=o2").await;
    assert_eq!((&preview["etag"], &preview["changes"][0]["gains"]), (&"7".into(), &true.into()));
    assert_eq!(double.last_request::<PreviewOrganisationMoveRequest>().new_parent_id, "o2");
}

#[tokio::test]
async fn the_caller_can_list_their_own_memberships_invitations_and_requests() {
    let double = Double::start().await;
    let get = async |path: &str| call(&double.gateway, "GET", path, "").await.json();
    get("/api/me/memberships").await;
    assert_eq!(double.last_request::<ListSubjectMembershipsRequest>().user_id, "");
    let own = get("/api/me/invitations?status=pending").await["invitations"][0].clone();
    assert_eq!(own["organisation_display_name"], "ABC Holdings");
    assert_eq!(
        (&own["id"], &own["roles"]),
        (&"i1".into(), &serde_json::json!(["approver", "user"]))
    );
    let state = i32::from(InvitationState::Pending);
    assert_eq!(double.last_request::<ListOwnInvitationsRequest>().state, state);
    get("/api/me/access-requests?status=withdrawn&organisation_id=o1&order_by=created_at").await;
    let expected = ListOwnAccessRequestsRequest {
        state: AccessRequestState::Withdrawn.into(),
        organisation_id: "o1".to_owned(),
        order_by: "created_at".to_owned(),
        ..Default::default()
    };
    assert_eq!(double.last_request::<ListOwnAccessRequestsRequest>(), expected);
    get("/api/organisations/o1/members/me").await;
    assert_eq!(double.last_request::<GetMembershipRequest>().user_id, "");
}

#[tokio::test]
async fn a_resource_with_versions_has_an_etag() {
    let double = Double::start().await;
    for (path, etag) in [
        ("/api/organisations/o1", "\"3\""),
        ("/api/organisations/o1/members/u1", "\"3\""),
        ("/api/roles/r1", "\"3\""),
        ("/api/applications/a1", "\"3\""),
        ("/api/organisation-invitations/i1", "\"3\""),
        ("/api/access-requests/q1", ""),
        ("/api/organisations/o1/mail-templates/invitation-new-user", "\"v3\""),
        ("/api/organisations/o1/mail-sender", "\"v1\""),
    ] {
        let answer = call(&double.gateway, "GET", path, "").await;
        assert_eq!(answer.status, StatusCode::OK, "{}", answer.text);
        assert_eq!(answer.header("etag"), etag, "{path}");
    }
    assert_eq!(double.last_request::<GetAccessRequestRequest>().id, "q1");
}

#[tokio::test]
async fn an_invitation_has_more_fields_only_with_the_full_view() {
    let double = Double::start().await;
    let path = "/api/organisation-invitations/i1";
    let basic = call(&double.gateway, "GET", path, "").await.json();
    assert_eq!(basic.as_object().unwrap().len(), 8);
    let full = call(&double.gateway, "GET", &format!("{path}?view=full"), "").await.json();
    for (name, value) in basic.as_object().unwrap() {
        assert_eq!(full[name], *value, "{name}");
    }
    assert_eq!(full["roles"], serde_json::json!(["approver", "user"]));
    assert_eq!(full["expires_at"], "2026-05-28T16:12:00.000Z");
    let answer = call(&double.gateway, "GET", &format!("{path}?view=all"), "").await;
    answer.is_problem(StatusCode::BAD_REQUEST, "INVALID_ARGUMENT");
}

#[tokio::test]
async fn a_permission_is_checked_and_explained() {
    let double = Double::start().await;
    let body = r#"{"checks":[{"organisation_id":"o1","permission":"members.read"},
        {"subject_id":"u2","organisation_id":"o2","permission":"members.read"}]}"#;
    let answer = call(&double.gateway, "POST", "/api/permission-checks", body).await;
    let allowed = &answer.json()["allowed"];
    assert_eq!((&allowed[0], &allowed[7]), (&true.into(), &false.into()));
    let request = double.last_request::<BatchCheckPermissionsRequest>();
    assert_eq!((request.checks.len(), &*request.checks[1].subject_id), (2, "u2"));

    let wrong = r#"{"checks":[{"organisation_id":"o1","permission":7}]}"#;
    let answer = call(&double.gateway, "POST", "/api/permission-checks", wrong).await;
    answer.is_problem(StatusCode::BAD_REQUEST, "INVALID_ARGUMENT");
    assert_eq!(answer.json()["errors"][0]["field"], "checks[0].permission");

    let path =
        "/api/permission-explanation?subject_id=u2&organisation_id=o1&permission=roles.manage";
    let answer = call(&double.gateway, "GET", path, "").await.json();
    assert_eq!((&answer["allowed"], &answer["missing"]), (&false.into(), &"permission".into()));
    assert_eq!(answer["grounds"]["distance"], 1);
    let request = double.last_request::<ExplainPermissionRequest>();
    assert_eq!((&*request.subject_id, &*request.permission), ("u2", "roles.manage"));

    let path = "/api/subject-permissions?subject_id=u2&organisation_id=o1";
    let held = call(&double.gateway, "GET", path, "").await.json()["permissions"][0].clone();
    assert_eq!(
        (&held["permission"], &held["grounds"]["role"]),
        (&"organisations.read".into(), &"admin".into())
    );
    let request = double.last_request::<ListSubjectPermissionsRequest>();
    assert_eq!((&*request.subject_id, &*request.organisation_id), ("u2", "o1"));
}

#[tokio::test]
async fn a_page_reads_more_than_a_hundred_roles_but_not_without_end() {
    let double = Double::start().await;
    double.roles_are(&["teacher"; 100]);
    invite::browse_signed_in(&double.gateway, "/invite/o1").await;
    assert_eq!(double.last_request::<ListRolesRequest>().page_token, "next");
}
