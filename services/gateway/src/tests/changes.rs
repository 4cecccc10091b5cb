//! Endpoints that change something.

use api::{
    identity::v1::{self as identity, RevokeUserSessionsRequest},
    notification::v1::{
        DeleteSenderRequest, DeleteTemplateRequest, PreviewTemplateRequest, Sender,
        UpdateSenderRequest, UpdateTemplateRequest,
    },
    organisation::v1::*,
};
use prost_types::{FieldMask, Timestamp};
use tonic::Code;

use super::{
    double::Double,
    invite::{browse_signed_in, submit_signed_in},
    *,
};

const KEY: &str = "01890a5d-ac96-774b-bcce-b302099a8057";

/// Sends a change with an `Idempotency-Key`, and with `If-Match` unless `etag` is empty.
async fn change(double: &Double, method: &str, path: &str, etag: &str, body: &str) -> Answer {
    let mut request = Request::builder().method(method).uri(path);
    request = request.header("authorization", "Bearer t").header("idempotency-key", KEY);
    if !etag.is_empty() {
        request = request.header("if-match", format!("\"{etag}\""));
    }
    let request = request.header(CONTENT_TYPE, "application/json");
    send(&double.gateway, request.body(Body::from(body.to_owned())).unwrap()).await
}

fn mask(paths: &[&str]) -> Option<FieldMask> {
    Some(FieldMask { paths: paths.iter().map(|path| (*path).to_owned()).collect() })
}

#[tokio::test]
async fn accounts_are_changed_with_a_version_and_codes_are_sent_with_a_key() {
    let double = Double::start().await;
    for path in ["/api/users/u1", "/api/me"] {
        change(&double, "PATCH", path, path, r#"{"locale":"de"}"#).await;
        let request = double.last_request::<identity::UpdateUserRequest>();
        assert_eq!(request.update_mask, mask(&["locale"]));
        assert_eq!(request.etag, path);
    }
    let path = "/api/service-accounts/s1";
    change(&double, "PATCH", path, "e1", r#"{"disabled":true}"#).await;
    assert_eq!(double.last_request::<identity::UpdateServiceAccountRequest>().etag, "e1");
    change(&double, "PATCH", path, "", r#"{"scopes":["users.read"],"etag":"e2"}"#).await;
    let request = double.last_request::<identity::SetServiceAccountScopesRequest>();
    assert_eq!(request.scopes, ["users.read"]);
    assert_eq!(request.etag, "e2");
    for body in ["{}", r#"{"disabled":null}"#, r#"{"scopes":["a"],"disabled":true}"#] {
        let answer = change(&double, "PATCH", path, "", body).await;
        answer.is_problem(StatusCode::BAD_REQUEST, "INVALID_ARGUMENT");
    }
    change(&double, "POST", "/api/verification-codes", "", r#"{"email":"a@example.com"}"#).await;
    assert_eq!(double.last_request::<identity::SendVerificationCodeRequest>().request_id, KEY);
}

#[tokio::test]
async fn an_organisation_is_created_changed_archived_and_moved() {
    let double = Double::start().await;
    let policy = r#"{"allowed_domains":["example.com"],"approval_required":true,
        "default_role":"user","existing_account":"refuse"}"#;
    let body = format!(
        r#"{{"display_name":"ABC","parent_id":"o0","external_id":"136742",
        "invitation_policy":{policy}}}"#
    );
    let answer = change(&double, "POST", "/api/organisations", "", &body).await;
    assert_eq!(answer.status, StatusCode::CREATED, "{}", answer.text);
    assert_eq!(answer.header("location"), "/api/organisations/o1");
    assert_eq!(answer.json()["invitation_policy"]["existing_account"], "inherit");
    let policy = InvitationPolicy {
        required_fields: Vec::new(),
        life_hours: 0,
        reply_to_inviter: false,
        default_application_id: String::new(),
        allowed_domains: vec!["example.com".to_owned()],
        approval_required: true,
        default_role: "user".to_owned(),
        existing_account: ExistingAccountPolicy::Refuse.into(),
    };
    let expected = CreateOrganisationRequest {
        display_name: "ABC".to_owned(),
        parent_id: "o0".to_owned(),
        request_id: KEY.to_owned(),
        invitation_policy: Some(policy.clone()),
        external_id: "136742".to_owned(),
        sign_in_policy: None,
        ..Default::default()
    };
    assert_eq!(double.last_request::<CreateOrganisationRequest>(), expected);

    let body = r#"{"display_name":"ABC","invitation_policy":{"approval_required":false}}"#;
    let answer = change(&double, "PATCH", "/api/organisations/o1", "3", body).await;
    assert_eq!((answer.status, answer.header("etag")), (StatusCode::OK, "\"3\""));
    let expected = UpdateOrganisationRequest {
        organisation: Some(Organisation {
            id: "o1".to_owned(),
            display_name: "ABC".to_owned(),
            etag: "3".to_owned(),
            invitation_policy: Some(InvitationPolicy::default()),
            ..Organisation::default()
        }),
        update_mask: mask(&["display_name", "invitation_policy.approval_required"]),
        request_id: KEY.to_owned(),
        ..Default::default()
    };
    assert_eq!(double.last_request::<UpdateOrganisationRequest>(), expected);
    change(&double, "PATCH", "/api/organisations/o1", "", r#"{"invitation_policy":null}"#).await;
    let request = double.last_request::<UpdateOrganisationRequest>();
    assert_eq!(request.update_mask, mask(&["invitation_policy"]));
    for nothing in ["null", "\"\""] {
        let body = format!(r#"{{"external_id":{nothing}}}"#);
        change(&double, "PATCH", "/api/organisations/o1", "", &body).await;
        let request = double.last_request::<UpdateOrganisationRequest>();
        assert_eq!(request.update_mask, mask(&["external_id"]));
    }

    change(&double, "PATCH", "/api/organisations/o1", "", r#"{"archived":true}"#).await;
    assert_eq!(double.last_request::<ArchiveOrganisationRequest>().request_id, KEY);
    change(&double, "PATCH", "/api/organisations/o1", "", r#"{"archived":false}"#).await;
    assert_eq!(double.last_request::<RestoreOrganisationRequest>().id, "o1");
    let body = r#"{"new_parent_id":"o2","etag":"7"}"#;
    change(&double, "POST", "/api/organisations/o1/move", "", body).await;
    let expected = MoveOrganisationRequest {
        id: "o1".to_owned(),
        new_parent_id: "o2".to_owned(),
        etag: "7".to_owned(),
        request_id: KEY.to_owned(),
    };
    assert_eq!(double.last_request::<MoveOrganisationRequest>(), expected);
}

#[tokio::test]
async fn a_status_change_with_other_fields_and_an_empty_change_are_refused() {
    let double = Double::start().await;
    for (path, body, field) in [
        ("/api/organisations/o1", r#"{"archived":true,"display_name":"ABC"}"#, "archived"),
        ("/api/organisations/o1", r#"{"archived":null}"#, "archived"),
        ("/api/organisations/o1", "{}", "body"),
        ("/api/organisations/o1/members/u1", r#"{"status":"active","roles":[]}"#, "status"),
        ("/api/organisations/o1/members/u1", r#"{"status":null}"#, "status"),
        ("/api/organisations/o1/members/u1", r#"{"status":"invited"}"#, "status"),
        ("/api/organisations/o1/members/u1", r#"{"etag":"3"}"#, "body"),
        ("/api/roles/r1", "{}", "body"),
        ("/api/applications/a1", "{}", "body"),
        ("/api/organisation-invitations/i1", "{}", "body"),
        ("/api/organisation-invitations/i1", r#"{"status":"revoked","locale":"de"}"#, "status"),
        ("/api/organisation-invitations/i1", r#"{"status":null}"#, "status"),
        ("/api/organisation-invitations/i1", r#"{"role":"a","roles":["b"]}"#, "role"),
        ("/api/access-requests/q1", r#"{"reason":"x"}"#, "status"),
        ("/api/access-requests/q1", r#"{"status":"withdrawn","reason":"x"}"#, "reason"),
    ] {
        let answer = call(&double.gateway, "PATCH", path, body).await;
        answer.is_problem(StatusCode::BAD_REQUEST, "INVALID_ARGUMENT");
        let errors = answer.json()["errors"].clone();
        let fields: Vec<_> =
            errors.as_array().unwrap().iter().map(|e| e["field"].clone()).collect();
        assert_eq!(fields, [field], "{path} {body}");
    }
    assert!(
        double.calls().iter().all(|it| it.to_lowercase().starts_with("get")),
        "nothing was changed"
    );
}

#[tokio::test]
async fn a_misspelled_field_of_a_status_change_is_named() {
    let double = Double::start().await;
    for (path, body, field, meant) in [
        ("/api/access-requests/q1", r#"{"state":"approved"}"#, "state", "status"),
        ("/api/access-requests/q1", r#"{"status":"rejected","reasn":"No."}"#, "reasn", "reason"),
        ("/api/service-accounts/s1", r#"{"disable":true}"#, "disable", "disabled"),
        ("/api/organisations/o1", r#"{"archive":true}"#, "archive", "archived"),
        ("/api/organisations/o1/members/u1", r#"{"state":"active"}"#, "state", "status"),
        ("/api/organisation-invitations/i1", r#"{"state":"revoked"}"#, "state", "status"),
        ("/api/users/u1", r#"{"state":"active"}"#, "state", "status"),
    ] {
        let answer = call(&double.gateway, "PATCH", path, body).await;
        answer.is_problem(StatusCode::BAD_REQUEST, "INVALID_ARGUMENT");
        let errors = answer.json()["errors"].clone();
        let error = errors.as_array().unwrap().iter().find(|it| it["field"] == field);
        let hint = format!("did you mean {meant}?");
        assert!(error.is_some_and(|it| it.to_string().contains(&hint)), "{path}: {errors}");
        assert!(!answer.text.contains("without other fields"), "{path}: {errors}");
    }
    assert!(
        double.calls().iter().all(|it| it.to_lowercase().starts_with("get")),
        "nothing was changed"
    );
}

#[tokio::test]
async fn a_member_is_added_changed_suspended_and_removed() {
    let double = Double::start().await;
    let (all, one) = ("/api/organisations/o1/members", "/api/organisations/o1/members/u1");
    let body = r#"{"user_id":"u1","roles":["user"],"valid_from":"1970-01-01T00:00:01Z",
        "expires_at":"1970-01-01T00:00:02.5Z","is_service_account":true}"#;
    let answer = change(&double, "POST", all, "", body).await;
    assert_eq!((answer.status, answer.header("location")), (StatusCode::CREATED, one));
    let expected = CreateMembershipRequest {
        organisation_id: "o1".to_owned(),
        user_id: "u1".to_owned(),
        roles: vec!["user".to_owned()],
        valid_from: Some(Timestamp { seconds: 1, nanos: 0 }),
        expires_at: Some(Timestamp { seconds: 2, nanos: 500_000_000 }),
        request_id: KEY.to_owned(),
        is_service_account: true,
        attributes: Default::default(),
    };
    assert_eq!(double.last_request::<CreateMembershipRequest>(), expected);

    let body = r#"{"roles":["admin"],"expires_at":null,"etag":"3"}"#;
    change(&double, "PATCH", one, "", body).await;
    let request = double.last_request::<UpdateMembershipRequest>();
    assert_eq!(request.update_mask, mask(&["roles", "expires_at"]));
    let membership = request.membership.unwrap();
    assert_eq!((membership.roles, membership.expires_at), (vec!["admin".to_owned()], None));
    assert_eq!(membership.etag, "3");
    change(&double, "PATCH", one, "", r#"{"status":"suspended"}"#).await;
    assert_eq!(double.last_request::<SuspendMembershipRequest>().user_id, "u1");
    change(&double, "PATCH", one, "", r#"{"status":"active"}"#).await;
    assert_eq!(double.last_request::<ResumeMembershipRequest>().request_id, KEY);
    let answer = change(&double, "DELETE", one, "", "").await;
    assert_eq!((answer.status, &*answer.text), (StatusCode::NO_CONTENT, ""));
    assert_eq!(double.last_request::<RemoveMembershipRequest>().user_id, "u1");
    change(&double, "DELETE", "/api/organisations/o1/members/me", "", "").await;
    assert_eq!(double.last_request::<RemoveMembershipRequest>().user_id, "", "the caller leaves");
}

#[tokio::test]
async fn a_role_is_created_changed_and_deleted() {
    let double = Double::start().await;
    let body = r#"{"key":"teacher","permissions":["members.read"],"invitable":true}"#;
    let answer = change(&double, "POST", "/api/organisations/o1/roles", "", body).await;
    assert_eq!(answer.header("location"), "/api/roles/r1");
    let request = double.last_request::<CreateRoleRequest>();
    assert_eq!((&*request.organisation_id, &*request.application_id), ("o1", ""));
    assert_eq!((request.permissions, request.invitable), (vec!["members.read".to_owned()], true));
    change(&double, "POST", "/api/applications/a1/roles", "", body).await;
    let request = double.last_request::<CreateRoleRequest>();
    assert_eq!((&*request.organisation_id, &*request.application_id), ("", "a1"));
    assert_eq!(request.given_below, None);
    let body = r#"{"permissions":[],"invitable":false,"given_below":false}"#;
    change(&double, "PATCH", "/api/roles/r1", "3", body).await;
    let request = double.last_request::<UpdateRoleRequest>();
    assert_eq!(request.update_mask, mask(&["permissions", "invitable", "given_below"]));
    let role = request.role.unwrap();
    assert_eq!((&*role.etag, role.given_below), ("3", Some(false)));
    let answer = change(&double, "DELETE", "/api/roles/r1?replacement=user", "", "").await;
    assert_eq!(answer.status, StatusCode::NO_CONTENT);
    let request_id = KEY.to_owned();
    let expected =
        DeleteRoleRequest { id: "r1".to_owned(), replacement: "user".to_owned(), request_id };
    assert_eq!(double.last_request::<DeleteRoleRequest>(), expected);
}

#[tokio::test]
async fn an_invitation_passes_on_every_field_of_the_sources() {
    let double = Double::start().await;
    let body = r#"{"email":"ada@example.com","roles":["user","teacher"],"display_name":"Ada L.",
        "first_name":"Ada","last_name":"Lovelace","institution":"College","application_id":"a1",
        "locale":"de","personal_message":"Welcome","membership_valid_from":"1970-01-01T00:00:01Z",
        "membership_expires_at":"1970-01-01T00:00:02Z","expires_in":7200,"source_id":"s1",
        "callback_url":"https://example.com/x"}"#;
    let path = "/api/organisation-invitations?organisation_id=o1&view=full";
    let answer = change(&double, "POST", path, "", body).await;
    assert_eq!(answer.status, StatusCode::CREATED, "{}", answer.text);
    assert_eq!(answer.json()["issue"], 0);
    // The invitation of the test double has no delivery state, as invitations older than that field.
    assert_eq!(answer.json()["delivery_state"], serde_json::Value::Null);
    let expected = CreateInvitationRequest {
        invitation: Some(Invitation {
            organisation_id: "o1".to_owned(),
            email: "ada@example.com".to_owned(),
            display_name: "Ada L.".to_owned(),
            roles: vec!["user".to_owned(), "teacher".to_owned()],
            locale: "de".to_owned(),
            first_name: "Ada".to_owned(),
            last_name: "Lovelace".to_owned(),
            institution: "College".to_owned(),
            application_id: "a1".to_owned(),
            personal_message: "Welcome".to_owned(),
            membership_valid_from: Some(Timestamp { seconds: 1, nanos: 0 }),
            membership_expires_at: Some(Timestamp { seconds: 2, nanos: 0 }),
            source_id: "s1".to_owned(),
            callback_url: "https://example.com/x".to_owned(),
            ..Default::default()
        }),
        life: Some(prost_types::Duration { seconds: 7_200, nanos: 0 }),
        request_id: KEY.to_owned(),
        ..Default::default()
    };
    assert_eq!(double.last_request::<CreateInvitationRequest>(), expected);

    let path = "/api/organisation-invitations/i1";
    let body = r#"{"role":"user","personal_message":"Hello","membership_expires_at":null}"#;
    change(&double, "PATCH", path, "3", body).await;
    let request = double.last_request::<UpdateInvitationRequest>();
    let expected = mask(&["roles", "personal_message", "membership_expires_at"]);
    assert_eq!(request.update_mask, expected);
    let invitation = request.invitation.unwrap();
    assert_eq!((&*invitation.etag, &*invitation.roles), ("3", &["user".to_owned()][..]));
    change(&double, "PATCH", path, "", r#"{"status":"revoked"}"#).await;
    assert_eq!(double.last_request::<RevokeInvitationRequest>().request_id, KEY);
    double.calls();
    change(&double, "PATCH", path, "", r#"{"status":"declined"}"#).await;
    change(&double, "PATCH", path, "", r#"{"status":"accepted"}"#).await;
    assert_eq!(double.calls(), ["DeclineInvitation i1 as t", "AcceptInvitation i1 as t"]);
    change(&double, "POST", &format!("{path}/reissue"), "", "").await;
    assert_eq!(double.last_request::<ReissueInvitationRequest>().request_id, KEY);
}

#[tokio::test]
async fn only_an_answer_takes_a_link_token() {
    let double = Double::start().await;
    let path = "/api/organisation-invitations/i1";
    for (field, status) in [
        (r#""status":"accepted""#, StatusCode::OK),
        (r#""status":"declined""#, StatusCode::OK),
        (r#""status":"revoked""#, StatusCode::BAD_REQUEST),
        (r#""locale":"de""#, StatusCode::BAD_REQUEST),
    ] {
        let body = format!(r#"{{{field},"link_token":"t1"}}"#);
        assert_eq!(change(&double, "PATCH", path, "", &body).await.status, status, "{body}");
    }
    assert_eq!(double.last_request::<AcceptInvitationRequest>().link_token, "t1");
    assert_eq!(double.last_request::<DeclineInvitationRequest>().link_token, "t1");
}

#[tokio::test]
async fn an_access_request_is_created_and_decided() {
    let double = Double::start().await;
    let body = r#"{"role":"approver","application_id":"a1","reason":"I plan.","member_id":"u2"}"#;
    let path = "/api/access-requests?organisation_id=o1";
    let answer = change(&double, "POST", path, "", body).await;
    assert_eq!(answer.header("location"), "/api/access-requests/q1");
    let expected = CreateAccessRequestRequest {
        organisation_id: "o1".to_owned(),
        role: "approver".to_owned(),
        application_id: "a1".to_owned(),
        reason: "I plan.".to_owned(),
        request_id: KEY.to_owned(),
        member_id: "u2".to_owned(),
    };
    assert_eq!(double.last_request::<CreateAccessRequestRequest>(), expected);
    let path = "/api/access-requests/q1";
    change(&double, "PATCH", path, "", r#"{"status":"approved"}"#).await;
    assert_eq!(double.last_request::<ApproveAccessRequestRequest>().id, "q1");
    change(&double, "PATCH", path, "", r#"{"status":"rejected","reason":"No."}"#).await;
    assert_eq!(double.last_request::<RejectAccessRequestRequest>().reason, "No.");
    change(&double, "PATCH", path, "", r#"{"status":"withdrawn"}"#).await;
    assert_eq!(double.last_request::<WithdrawAccessRequestRequest>().request_id, KEY);
}

#[tokio::test]
async fn an_application_finds_a_person_by_a_former_subject() {
    let double = Double::start().await;
    for (query, subject) in [("auth0%7C123", "auth0|123"), ("f:x:y/z", "f:x:y/z")] {
        let path = format!("/api/applications/a1/access?subject={query}");
        assert_eq!(change(&double, "GET", &path, "", "").await.status, StatusCode::OK);
        let request = double.last_request::<GetPersonAccessRequest>();
        assert_eq!([request.application_id, request.subject, request.user_id], ["a1", subject, ""]);
    }
}

#[tokio::test]
async fn an_application_is_created_and_changed_and_members_get_access() {
    let double = Double::start().await;
    let body = r#"{"display_name":"Timetable","redirect_urls":["https://t.example/x"],
        "callback_hosts":["t.example"],"default_role":"reader","assign_on_invite":true,
        "public":true,"open":true,"organisation_needed":true,"logout_urls":["https://t.example/y"],
        "initiate_login_url":"https://t.example/z","id_token_algorithm":"ES256",
        "access_url":"https://t.example/access",
        "backchannel_logout_url":"https://t.example/out","scopes":["email"],
        "for_organisations_below":false,"id_token_claims":true,"jwt_access_tokens":true,
        "api_application_id":"a2","subject_source":"auth0"}"#;
    let answer = change(&double, "POST", "/api/organisations/o1/applications", "", body).await;
    assert_eq!((answer.status, answer.header("etag")), (StatusCode::CREATED, "\"3\""));
    assert_eq!(answer.json()["callback_secret"], "whsec_x");
    assert_eq!(answer.json()["client_secret"], "secret x");
    let expected = CreateApplicationRequest {
        registration: 0,
        organisation_id: "o1".to_owned(),
        display_name: "Timetable".to_owned(),
        redirect_urls: vec!["https://t.example/x".to_owned()],
        callback_hosts: vec!["t.example".to_owned()],
        default_role: "reader".to_owned(),
        assign_on_invite: true,
        request_id: KEY.to_owned(),
        public: true,
        open: true,
        organisation_needed: true,
        logout_urls: vec!["https://t.example/y".to_owned()],
        initiate_login_url: "https://t.example/z".to_owned(),
        id_token_algorithm: "ES256".to_owned(),
        backchannel_logout_url: "https://t.example/out".to_owned(),
        access_url: "https://t.example/access".to_owned(),
        scopes: vec!["email".to_owned()],
        for_organisations_below: Some(false),
        id_token_claims: true,
        jwt_access_tokens: true,
        api_application_id: "a2".to_owned(),
        subject_source: "auth0".to_owned(),
        ..Default::default()
    };
    assert_eq!(double.last_request::<CreateApplicationRequest>(), expected);
    change(&double, "PATCH", "/api/applications/a1", "3", r#"{"redirect_urls":[]}"#).await;
    let request = double.last_request::<UpdateApplicationRequest>();
    assert_eq!(request.update_mask, mask(&["redirect_urls"]));
    let body = r#"{"open":true,"initiate_login_url":null,"for_organisations_below":null}"#;
    change(&double, "PATCH", "/api/applications/a1", "3", body).await;
    let request = double.last_request::<UpdateApplicationRequest>();
    let changed = ["open", "initiate_login_url", "for_organisations_below"];
    assert_eq!(request.update_mask, mask(&changed));
    let application = request.application.unwrap();
    assert_eq!((application.open, application.for_organisations_below), (true, None));
    let answer = change(&double, "POST", "/api/applications/a1/callback-secret", "", "").await;
    assert_eq!(answer.json(), serde_json::json!({"callback_secret": "whsec_y"}));
    let (path, body) = ("/api/applications/a1/client-secret", r#"{"overlap_hours":24}"#);
    let answer = change(&double, "POST", path, "", body).await;
    assert_eq!(answer.json()["client_secret"], "secret y");
    assert_eq!(answer.json()["application"]["id"], "a1");
    let overlap = Some(prost_types::Duration { seconds: 86_400, nanos: 0 });
    let expected =
        RotateClientSecretRequest { id: "a1".to_owned(), overlap, request_id: KEY.to_owned() };
    assert_eq!(double.last_request::<RotateClientSecretRequest>(), expected);
    let access = "/api/organisations/o1/applications/a1/access/u1";
    change(&double, "PUT", access, "", r#"{"roles":["reader"]}"#).await;
    let request = double.last_request::<GrantApplicationAccessRequest>();
    let named = (&*request.organisation_id, &*request.application_id, &*request.user_id);
    assert_eq!((named, &*request.roles), (("o1", "a1", "u1"), &["reader".to_owned()][..]));
    let answer = change(&double, "DELETE", access, "", "").await;
    assert_eq!(answer.status, StatusCode::NO_CONTENT);
    assert_eq!(double.last_request::<WithdrawApplicationAccessRequest>().user_id, "u1");
    change(&double, "DELETE", "/api/applications/a1", "", "").await;
    assert_eq!(double.last_request::<RemoveApplicationRequest>().request_id, KEY);
}

#[tokio::test]
async fn the_text_and_the_sender_of_mails_are_changed_and_inherited_again() {
    let double = Double::start().await;
    let template = "/api/organisations/o1/mail-templates/invitation-new-user";
    let path = format!("{template}?language=de&application_id=a1");
    let answer = change(&double, "PUT", &path, "v2", r#"{"source":"Subject: Hello"}"#).await;
    assert_eq!((answer.status, answer.header("etag")), (StatusCode::OK, "\"v3\""));
    let expected = UpdateTemplateRequest {
        organisation_id: "o1".to_owned(),
        application_id: "a1".to_owned(),
        template: "invitation-new-user".to_owned(),
        language: "de".to_owned(),
        source: "Subject: Hello".to_owned(),
        etag: "v2".to_owned(),
    };
    assert_eq!(double.last_request::<UpdateTemplateRequest>(), expected);
    let preview = format!("{template}/preview?language=de");
    let answer = call(&double.gateway, "POST", &preview, r#"{"source":"Subject: Hello"}"#).await;
    assert_eq!(answer.json()["subject"], "Join ABC");
    assert_eq!(double.last_request::<PreviewTemplateRequest>().source, "Subject: Hello");
    let answer = change(&double, "DELETE", &path, "v3", "").await;
    assert_eq!(answer.status, StatusCode::NO_CONTENT);
    let request = double.last_request::<DeleteTemplateRequest>();
    assert_eq!((&*request.language, &*request.etag), ("de", "v3"));

    let path = "/api/organisations/o1/mail-sender";
    let body = r#"{"display_name":"ABC","reply_to":"a@b.example","from_address":"c@b.example"}"#;
    let answer = change(&double, "PUT", path, "v1", body).await;
    assert_eq!((answer.status, answer.header("etag")), (StatusCode::OK, "\"v2\""));
    let sender = Sender {
        display_name: "ABC".to_owned(),
        reply_to: "a@b.example".to_owned(),
        from_address: "c@b.example".to_owned(),
    };
    let (organisation_id, etag) = ("o1".to_owned(), "v1".to_owned());
    let expected = UpdateSenderRequest { organisation_id, sender: Some(sender), etag };
    assert_eq!(double.last_request::<UpdateSenderRequest>(), expected);
    change(&double, "DELETE", path, "v2", "").await;
    assert_eq!(double.last_request::<DeleteSenderRequest>().etag, "v2");
}

#[tokio::test]
async fn a_person_is_signed_out_everywhere() {
    let double = Double::start().await;
    let answer = call(&double.gateway, "DELETE", "/api/users/u1/sessions", "").await;
    assert_eq!(answer.status, StatusCode::NO_CONTENT);
    assert_eq!(double.last_request::<RevokeUserSessionsRequest>().user_id, "u1");
}

#[tokio::test]
async fn a_refused_change_gets_the_right_http_status_and_reason() {
    let double = Double::start().await;
    let refusal = |code, reason, after| {
        service::refusal("organisation.usher", code, reason, "No.", &[], after)
    };
    double.refuse("update_membership", refusal(Code::Aborted, "ETAG_MISMATCH", None));
    let path = "/api/organisations/o1/members/u1";
    let answer = change(&double, "PATCH", path, "3", r#"{"roles":["user"]}"#).await;
    answer.is_problem(StatusCode::PRECONDITION_FAILED, "ETAG_MISMATCH");
    let answer = change(&double, "PATCH", path, "", r#"{"roles":["user"],"etag":"3"}"#).await;
    answer.is_problem(StatusCode::CONFLICT, "ETAG_MISMATCH");

    for (rpc, method, path, body, code, reason, status) in [
        ("get_role", "GET", "/api/roles/r1", "", Code::NotFound, "ROLE_NOT_FOUND", 404),
        ("delete_role", "DELETE", "/api/roles/r1", "", Code::FailedPrecondition, "ROLE_HELD", 409),
        ("remove_membership", "DELETE", path, "", Code::FailedPrecondition, "LAST_OWNER", 409),
        (
            "approve_access_request",
            "PATCH",
            "/api/access-requests/q1",
            r#"{"status":"approved"}"#,
            Code::PermissionDenied,
            "OWN_REQUEST",
            403,
        ),
    ] {
        double.refuse(rpc, refusal(code, reason, None));
        let answer = call(&double.gateway, method, path, body).await;
        answer.is_problem(StatusCode::from_u16(status).unwrap(), reason);
    }
    let after = Some(std::time::Duration::from_secs(3_600));
    double.refuse(
        "CreateInvitation",
        refusal(Code::ResourceExhausted, "TOO_MANY_INVITATIONS", after),
    );
    let answer = call(&double.gateway, "POST", "/api/organisation-invitations", "{}").await;
    answer.is_problem(StatusCode::TOO_MANY_REQUESTS, "TOO_MANY_INVITATIONS");
    assert_eq!(answer.header("retry-after"), "3600");

    let mut fields = kernel::Fields::default();
    fields.reject("membership.roles[0]", "unknown");
    fields.reject("organisation_id", "expected a UUID");
    double.refuse("update_membership", service::invalid(&fields));
    let answer =
        change(&double, "PATCH", "/api/organisations/o1/members/u1", "", r#"{"roles":["x"]}"#);
    let errors = answer.await.json()["errors"].clone();
    assert_eq!((&errors[0]["field"], &errors[1]["field"]), (&"roles[0]".into(), &"id".into()));
}

#[tokio::test]
async fn a_status_that_is_no_known_word_changes_nothing() {
    let double = Double::start().await;
    for path in [
        "/api/organisations/o1/members/u1",
        "/api/users/u1",
        "/api/organisation-invitations/i1",
        "/api/access-requests/r1",
    ] {
        for body in [r#"{"status":""}"#, r#"{"status":null}"#, r#"{"status":"x"}"#] {
            let answer = change(&double, "PATCH", path, "", body).await;
            answer.is_problem(StatusCode::BAD_REQUEST, "INVALID_ARGUMENT");
            assert_eq!(answer.json()["errors"][0]["field"], "status", "{path} {body}");
        }
    }
}

#[tokio::test]
async fn an_empty_change_of_an_invitation_names_the_way_to_accept_it() {
    let double = Double::start().await;
    let answer = change(&double, "PATCH", "/api/organisation-invitations/i1", "", "{}").await;
    answer.says("expected at least one of status, role, expires_at");
}

/// A repetition with the same `Idempotency-Key` is refused if its RPC differs, also after an upgrade.
#[tokio::test]
async fn masks_and_durations_are_sent_as_they_were_released() {
    let double = Double::start().await;
    let body = r#"{"external_id":"a","invitation_policy":{"approval_required":true}}"#;
    change(&double, "PATCH", "/api/organisations/o1", "", body).await;
    assert_eq!(
        double.last_request::<UpdateOrganisationRequest>().update_mask,
        mask(&["external_id", "invitation_policy.approval_required"])
    );
    change(&double, "POST", "/api/applications/a1/client-secret", "", "{}").await;
    let overlap = double.last_request::<RotateClientSecretRequest>().overlap;
    assert_eq!(overlap, Some(prost_types::Duration::default()));
    change(&double, "POST", "/api/organisation-invitations", "", r#"{"expires_in":0}"#).await;
    assert_eq!(double.last_request::<CreateInvitationRequest>().life, None);
}

#[tokio::test]
async fn a_join_link_is_revoked_with_its_invitations_by_default() {
    let double = Double::start().await;
    let sent = || double.last_request::<RevokeJoinLinkRequest>().revoke_invitations;
    for (body, expected) in [("{}", true), (r#"{"revoke_invitations":false}"#, false)] {
        change(&double, "POST", "/api/join-links/j1/revoke", "", body).await;
        assert_eq!(sent(), Some(expected));
    }
    let path = "/organisations/o1/join-links/j1";
    let page = browse_signed_in(&double.gateway, path).await;
    page.says("name=\"revoke_invitations\" type=\"checkbox\" value=\"1\" checked");
    for (form, expected) in [("revoke_invitations=1", true), ("", false)] {
        submit_signed_in(&double.gateway, path, form).await;
        assert_eq!(sent(), Some(expected));
    }
}
