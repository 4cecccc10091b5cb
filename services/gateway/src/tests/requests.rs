//! The pages of access requests and of applications.

use api::organisation::v1::*;
use tonic::Code;

use super::{
    double::Double,
    invite::{browse_signed_in, refusal, submit_signed_in},
    *,
};

#[tokio::test]
async fn only_those_who_may_decide_get_the_buttons_and_others_read_why_not() {
    let double = Double::start().await;
    let path = "/access-requests/q1";
    double.change_request(|request| {
        request.set_state(AccessRequestState::Pending);
        request.requester_display_name = "Grace".to_owned();
        request.overdue = true;
    });
    let page = browse_signed_in(&double.gateway, path).await;
    page.is_page(StatusCode::OK);
    for told in ["Grace asks for the role teacher", "ABC Holdings", "is overdue", "\"approve\""] {
        page.says(told);
    }
    for (obstacle, told) in [
        ("OWN_REQUEST", "You are involved"),
        ("GRANT_CEILING_EXCEEDED", "permissions that you do not have"),
        ("PERMISSION_MISSING", "not decide on it"),
        ("ORGANISATION_ARCHIVED", "is closed"),
    ] {
        double.change_request(|request| request.obstacle = obstacle.to_owned());
        let page = browse_signed_in(&double.gateway, path).await;
        page.says(told);
        page.does_not_say("name=\"decision\"");
    }
    double.change_request(|request| request.obstacle = "ORGANISATION_SUSPENDED".to_owned());
    let page = browse_signed_in(&double.gateway, path).await;
    page.says("is suspended");
    page.says("value=\"reject\"");
    page.does_not_say("value=\"approve\"");
    double.change_request(|request| {
        request.obstacle = "OWN_REQUEST".to_owned();
        request.requester_id = "u1".to_owned();
    });
    let page = browse_signed_in(&double.gateway, path).await;
    page.says("This is about your own rights");
    page.says("value=\"withdraw\"");
    page.does_not_say("value=\"approve\"");
    // Other people do not wonder why they cannot decide.
    double.deny_permissions();
    let page = browse_signed_in(&double.gateway, path).await;
    page.does_not_say("This is about your own rights");
    page.says("value=\"withdraw\"");
    page.does_not_say("value=\"approve\"");
}

#[tokio::test]
async fn requests_are_listed_with_what_people_should_look_at_soon() {
    let double = Double::start().await;
    double.change_request(|request| {
        request.set_state(AccessRequestState::Pending);
        (request.overdue, request.no_approvers) = (true, true);
        request.obstacle = "PERMISSION_MISSING".to_owned();
    });
    let page = browse_signed_in(&double.gateway, "/requests").await;
    page.is_page(StatusCode::OK);
    for told in ["Waiting for your decision", "overdue", "nobody there can decide"] {
        page.says(told);
    }
    double.change_request(|request| request.obstacle.clear());
    browse_signed_in(&double.gateway, "/requests").await.does_not_say("nobody there can decide");
    page.says("/requests?page_token=next");
    page.says("/requests?own_page_token=next");

    let path = "/organisations/o1/requests";
    let own_alone = browse_signed_in(&double.gateway, path).await;
    own_alone.does_not_say("name=\"state\"");
    own_alone.says("/organisations/o1/requests/new");
    // Owners have every role.
    double.permissions_are(&["organisations.read", "owners.manage"]);
    browse_signed_in(&double.gateway, path).await.does_not_say("/organisations/o1/requests/new");
    double.permissions_are(&["organisations.read", "requests.read"]);
    let page = browse_signed_in(&double.gateway, &format!("{path}?state=rejected")).await;
    page.says("?state=rejected\" aria-current=\"page\">");
    let last_request = double.last_request::<ListAccessRequestsRequest>();
    assert_eq!(last_request.state(), AccessRequestState::Rejected);
    assert_eq!(
        (&*last_request.organisation_id, &*last_request.order_by),
        ("o1", "created_at desc")
    );
}

#[tokio::test]
async fn a_member_asks_for_a_role_and_keeps_the_text_if_it_is_refused() {
    let double = Double::start().await;
    let path = "/organisations/o1/requests/new";
    // A pending request for the same role hides it.
    browse_signed_in(&double.gateway, path).await.does_not_say("role:teacher");
    double.change_request(|request| request.roles = vec!["approver".to_owned()]);
    browse_signed_in(&double.gateway, path).await.says("value=\"role:teacher\"");
    let form = "choice=role:teacher&reason=I+teach.&request_id=r";
    let answer = submit_signed_in(&double.gateway, path, form).await;
    assert_eq!(answer.header("location"), "/access-requests/q1");
    let last_request = double.last_request::<CreateAccessRequestRequest>();
    assert_eq!(
        (&*last_request.role, &*last_request.reason, &*last_request.request_id),
        ("teacher", "I teach.", "r")
    );
    let form = "choice=application:a1:editor";
    submit_signed_in(&double.gateway, path, form).await;
    let last_request = double.last_request::<CreateAccessRequestRequest>();
    assert_eq!((&*last_request.role, &*last_request.application_id), ("editor", "a1"));

    let page = submit_signed_in(&double.gateway, path, "reason=I+teach.").await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("Choose what you need.");
    page.says("I teach.</textarea>");
    for (reason, told) in [
        ("ACCESS_REQUEST_PENDING", "already asked for this"),
        ("ALREADY_GRANTED", "already have this"),
        ("DOMAIN_NOT_ALLOWED", "addresses at x.org"),
    ] {
        let refused = refusal(Code::FailedPrecondition, reason, &[("domain", "x.org")]);
        double.refuse("create_access_request", refused);
        let page = submit_signed_in(&double.gateway, path, "choice=role:teacher&reason=Why").await;
        page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
        page.says(told);
        page.says("value=\"role:teacher\" checked");
        page.says("Why</textarea>");
    }
}

/// The permissions of a person who manages applications.
const MANAGER: [&str; 4] =
    ["organisations.read", "members.read", "applications.manage", "applications.grant"];

#[tokio::test]
async fn the_secret_of_a_new_application_is_shown_once() {
    let double = Double::start().await;
    double.permissions_are(&MANAGER);
    let list = browse_signed_in(&double.gateway, "/organisations/o1/applications").await;
    list.says("/organisations/o1/applications/new");
    let path = "/organisations/o1/applications/new";
    let form =
        "display_name=Payroll&redirect_urls=https://a.example/%0D%0A%0D%0Ahttps://b.example/";
    let page = submit_signed_in(&double.gateway, path, form).await;
    page.is_page(StatusCode::CREATED);
    page.says("value=\"whsec_x\"");
    page.says("value=\"secret x\" readonly");
    page.says("value=\"http://127.0.0.1:8080/.well-known/openid-configuration\"");
    let request = double.last_request::<CreateApplicationRequest>();
    assert_eq!(request.redirect_urls, ["https://a.example/", "https://b.example/"]);
    assert_eq!(request.initiate_login_url, "https://a.example/");
    assert!(!request.public && !request.open && !request.organisation_needed);
    assert_eq!(request.for_organisations_below, None);
    // The form proposes that organisations below cannot use the application.
    let new = browse_signed_in(&double.gateway, path).await;
    new.says("name=\"used_below\" value=\"no\" checked");
    new.says("All your customers");
    submit_signed_in(&double.gateway, path, "display_name=Wiki&used_below=customers").await;
    let asked = double.last_request::<CreateApplicationRequest>();
    assert_eq!(asked.organisation_id, kernel::Uuid::nil().to_string());
    assert!(asked.organisation_needed && asked.for_organisations_below == Some(true));
    for (answer, is_below) in [("yes", true), ("no", false)] {
        submit_signed_in(&double.gateway, path, &format!("{form}&used_below={answer}")).await;
        let request = double.last_request::<CreateApplicationRequest>();
        assert_eq!(request.for_organisations_below, Some(is_below));
        assert_eq!(request.organisation_needed, is_below);
    }
    let more = "&public=1&open=1\
                &logout_urls=https://a.example/bye\
                &initiate_login_url=https://a.example/login\
                &backchannel_logout_url=https://a.example/out";
    submit_signed_in(&double.gateway, path, &format!("{form}{more}")).await;
    let request = double.last_request::<CreateApplicationRequest>();
    assert!(request.public && request.open);
    assert_eq!(request.logout_urls, ["https://a.example/bye"]);
    assert_eq!(request.initiate_login_url, "https://a.example/login");
    assert_eq!(request.backchannel_logout_url, "https://a.example/out");

    let metadata = [("host", "10.0.0.7")];
    let private = refusal(Code::FailedPrecondition, "ADDRESS_FORBIDDEN", &metadata);
    double.refuse("create_application", private);
    let page = submit_signed_in(&double.gateway, path, &format!("{form}{more}")).await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("href=\"#backchannel_logout_url\">Usher may not call “10.0.0.7”");
    let mut fields = kernel::Fields::default();
    fields.reject("redirect_urls[1]", "expected another");
    fields.reject("initiate_login_url", "expected another");
    double.refuse("create_application", service::invalid(&fields));
    let page = submit_signed_in(&double.gateway, path, form).await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("“https://b.example/” is not a web address");
    page.says("value=\"Payroll\"");
    page.does_not_say("href=\"#initiate_login_url\"");
    // The service names a host as it stores it.
    for (typed, host) in [("Localhost", "localhost"), ("10.0.0.7:443", "10.0.0.7")] {
        let private = refusal(Code::FailedPrecondition, "ADDRESS_FORBIDDEN", &[("host", host)]);
        double.refuse("create_application", private);
        let form = format!("{form}&callback_hosts={typed}");
        let page = submit_signed_in(&double.gateway, path, &form).await;
        page.says(&format!("href=\"#callback_hosts\">Usher may not call “{host}”"));
    }
    let wrong = kernel::Fields::rejected("initiate_login_url", "expected another");
    double.refuse("create_application", service::invalid(&wrong));
    let page =
        submit_signed_in(&double.gateway, path, "initiate_login_url=a.example&public=1").await;
    page.says("“a.example” is not a web address");
    page.says("name=\"public\" type=\"checkbox\" value=\"1\" checked");
}

#[tokio::test]
async fn a_manager_sees_the_failed_webhooks_and_resends_them() {
    let double = Double::start().await;
    double.permissions_are(&MANAGER);
    let path = "/organisations/o1/applications/a1/webhooks";
    let page = browse_signed_in(&double.gateway, path).await;
    page.is_page(StatusCode::OK);
    for told in ["access.changed", "answered 503", "will try again", "value=\"w1 w2\"", "=next"] {
        page.says(told);
    }
    let answer = submit_signed_in(&double.gateway, path, "resend=w1+w2").await;
    let request = double.last_request::<ResendFailedCallbacksRequest>();
    assert_eq!([request.application_id, request.ids.join(",")], ["a1", "w1,w2"]);
    let page = browse_signed_in(&double.gateway, answer.header("location")).await;
    page.says("The webhook is being resent");

    let path = "/api/applications/a2/failed-callbacks";
    let listed = call(&double.gateway, "GET", path, "").await.json();
    assert_eq!(listed["failed_callbacks"][0]["status"], "retrying");
    call(&double.gateway, "POST", &format!("{path}/resend"), r#"{"ids":["w2"]}"#).await;
    let request = double.last_request::<ResendFailedCallbacksRequest>();
    assert_eq!([request.application_id, request.ids.join(",")], ["a2", "w2"]);
}

#[tokio::test]
async fn the_list_of_apis_is_saved_only_if_it_was_changed() {
    let double = Double::start().await;
    double.permissions_are(&MANAGER);
    let path = "/organisations/o1/applications/a1/settings";
    browse_signed_in(&double.gateway, path).await.says(r#"<select id="api-a1" name="apis">"#);
    let entry = |id: &str, client_permissions| ListedApi {
        application_id: id.to_owned(),
        client_permissions,
    };
    for (form, expected) in [
        ("shown_apis=a1+a2:client&apis=a2:client&apis=&apis=a1", None),
        ("shown_apis=a1&apis=", Some(Vec::new())),
        ("apis=a1&apis=a2:client", Some(vec![entry("a1", false), entry("a2", true)])),
    ] {
        submit_signed_in(&double.gateway, path, form).await;
        let request = double.last_request::<UpdateApplicationRequest>();
        let is_sent = request.update_mask.unwrap().paths.contains(&"apis".to_owned());
        let apis = request.application.unwrap().apis;
        assert_eq!(is_sent.then_some(apis), expected, "{form}");
    }
}

#[tokio::test]
async fn a_manager_sets_the_change_webhook_and_sends_a_test() {
    let double = Double::start().await;
    double.permissions_are(&MANAGER);
    for (form, expected) in [
        ("shown_changes_url=a&changes_url=a", None),
        ("shown_changes_url=a&changes_url=", Some("")),
        ("changes_url=b", Some("b")),
    ] {
        submit_signed_in(&double.gateway, "/organisations/o1/applications/a1/settings", form).await;
        let request = double.last_request::<UpdateApplicationRequest>();
        let is_sent = request.update_mask.unwrap().paths.contains(&"changes_url".to_owned());
        let url = request.application.unwrap().changes_url;
        assert_eq!(is_sent.then_some(url.as_str()), expected, "{form}");
    }
    let path = "/organisations/o1/applications/a1/webhooks";
    let page = submit_signed_in(&double.gateway, path, "action=test").await;
    for told in ["Send a test webhook", "access webhook URL accepted", "change webhook URL failed"]
    {
        page.says(told);
    }
    let tested = call(&double.gateway, "POST", "/api/applications/a2/test-callback", "").await;
    assert_eq!(tested.json()["results"][1]["error"], "502");
    assert_eq!(double.last_request::<SendTestCallbackRequest>().application_id, "a2");
}

#[tokio::test]
async fn changed_settings_keep_the_typed_text_and_name_the_difference() {
    let double = Double::start().await;
    double.permissions_are(&MANAGER);
    let path = "/organisations/o1/applications/a1/settings";
    let page = browse_signed_in(&double.gateway, path).await;
    page.says("name=\"etag\" value=\"3\"");
    page.says("class=\"danger-zone\"");
    page.says("id=\"client_id\" type=\"text\" value=\"a1\" readonly");
    let form = "display_name=Wages&etag=2&default_role=teacher";
    let answer = submit_signed_in(&double.gateway, path, form).await;
    assert_eq!(answer.header("location"), format!("{path}?saved=1"));
    let request = double.last_request::<UpdateApplicationRequest>();
    assert_eq!(request.application.unwrap().etag, "2");
    double.refuse("update_application", refusal(Code::Aborted, "ETAG_MISMATCH", &[]));
    let page = submit_signed_in(&double.gateway, path, form).await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("value=\"Wages\"");
    page.says("This is now: Payroll");
    page.says("name=\"etag\" value=\"3\"");

    let page = submit_signed_in(&double.gateway, path, "action=secret").await;
    page.is_page(StatusCode::OK);
    page.says("value=\"whsec_y\"");
    let page = submit_signed_in(&double.gateway, path, "action=client-secret&overlap=week").await;
    page.says("value=\"secret y\" readonly");
    let overlap = double.last_request::<RotateClientSecretRequest>().overlap.unwrap();
    assert_eq!(overlap.seconds, 604_800);
    submit_signed_in(&double.gateway, path, "action=remove").await;
    assert_eq!(double.last_request::<RemoveApplicationRequest>().id, "a1");
    // The permission to give access shows no settings.
    double.permissions_are(&["organisations.read", "members.read", "applications.grant"]);
    let page = browse_signed_in(&double.gateway, "/organisations/o1/applications/a1").await;
    page.does_not_say("/settings");
}

#[tokio::test]
async fn access_is_given_with_the_ticked_roles_and_taken_away() {
    let double = Double::start().await;
    double.permissions_are(&MANAGER);
    let path = "/organisations/o1/applications/a1";
    browse_signed_in(&double.gateway, path).await.does_not_say("name=\"give\"");
    let page = browse_signed_in(&double.gateway, &format!("{path}?query=ada")).await;
    page.says("name=\"give\" value=\"u1\"");
    let answer = submit_signed_in(&double.gateway, path, "give=u1").await;
    let member = format!("{path}/members/u1");
    assert_eq!(answer.header("location"), member);
    assert_eq!(double.last_request::<GrantApplicationAccessRequest>().user_id, "u1");

    browse_signed_in(&double.gateway, &member).await.says("name=\"role\" value=\"teacher\"");
    submit_signed_in(&double.gateway, &member, "role=teacher&role=editor").await;
    let request = double.last_request::<GrantApplicationAccessRequest>();
    assert_eq!(request.roles, ["teacher", "editor"]);
    let page = submit_signed_in(&double.gateway, &member, "").await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("Choose at least one role");
    submit_signed_in(&double.gateway, &member, "action=take").await;
    assert_eq!(double.last_request::<WithdrawApplicationAccessRequest>().user_id, "u1");
    for (code, reason, told) in [
        (Code::PermissionDenied, "GRANT_CEILING_EXCEEDED", "You cannot give yourself access."),
        (Code::FailedPrecondition, "INVITER_LOST_RIGHT", "Take it over on the Overview first."),
    ] {
        double.refuse("grant_application_access", refusal(code, reason, &[]));
        submit_signed_in(&double.gateway, path, "give=u1").await.says(told);
    }
    let above = refusal(Code::PermissionDenied, "GRANT_CEILING_EXCEEDED", &[]);
    double.refuse("grant_application_access", above);
    let page = submit_signed_in(&double.gateway, path, "give=u2").await;
    page.says("Only the organisation that runs the application can give this role.");

    let names = [("role_display_name", "Teacher"), ("reserved_for", "Northfield Trust")];
    let reserved = refusal(Code::PermissionDenied, "GRANT_CEILING_EXCEEDED", &names);
    double.refuse("grant_application_access", reserved);
    let page = submit_signed_in(&double.gateway, path, "give=u2").await;
    page.says("Only Northfield Trust can grant Teacher.");

    // A person who may grant no role sees no form.
    double.roles_are(&[]);
    let page = browse_signed_in(&double.gateway, &member).await;
    page.says("This person has no access yet.");
    page.does_not_say("<form id=\"access\"");
}

#[tokio::test]
async fn roles_of_an_application_are_added_renamed_and_replaced() {
    let double = Double::start().await;
    double.permissions_are(&MANAGER);
    let path = "/organisations/o1/applications/a1/roles";
    browse_signed_in(&double.gateway, path).await.says("name=\"key\"");
    let form = "display_name=Editor&key=editor&permissions=people.read%0D%0Apeople.update+pay.read";
    let answer = submit_signed_in(&double.gateway, path, form).await;
    assert_eq!(answer.header("location"), format!("{path}?saved=1"));
    let request = double.last_request::<CreateRoleRequest>();
    assert_eq!(request.given_below, None);
    assert_eq!(request.permissions, ["people.read", "people.update", "pay.read"]);
    assert_eq!(
        (&*request.application_id, &*request.key, &*request.display_name),
        ("a1", "editor", "Editor")
    );
    double.refuse("create_role", refusal(Code::AlreadyExists, "ROLE_EXISTS", &[]));
    let page = submit_signed_in(&double.gateway, path, "display_name=Editor&key=editor").await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("exists already");
    page.says("value=\"Editor\"");

    let role = format!("{path}/r1");
    browse_signed_in(&double.gateway, &role).await.says("name=\"etag\" value=\"3\"");
    let form = "display_name=Chief&etag=3&invitable=1&permissions=people.fly";
    submit_signed_in(&double.gateway, &role, &format!("{form}&given_below=no")).await;
    let request = double.last_request::<UpdateRoleRequest>();
    assert!(request.update_mask.unwrap().paths.contains(&"given_below".to_owned()));
    let request = request.role.unwrap();
    assert_eq!(request.given_below, Some(false));
    assert_eq!((&*request.display_name, &*request.etag, request.invitable), ("Chief", "3", true));
    assert_eq!(request.permissions, ["people.fly"]);
    for (field, is_marked) in [("&applies_below=1", true), ("", false)] {
        submit_signed_in(&double.gateway, &role, &format!("{form}{field}")).await;
        let request = double.last_request::<UpdateRoleRequest>();
        assert!(request.update_mask.unwrap().paths.contains(&"applies_below".to_owned()));
        assert_eq!(request.role.unwrap().applies_below, is_marked);
    }
    let wrong = kernel::Fields::rejected("role.permissions[0]", "no");
    double.refuse("update_role", service::invalid(&wrong));
    let page = submit_signed_in(&double.gateway, &role, form).await;
    page.says("Write each permission like people.read");
    page.says(">people.fly</textarea>");
    // The typed text would undo what somebody else has just saved.
    double.refuse("update_role", refusal(Code::Aborted, "ETAG_MISMATCH", &[]));
    let page = submit_signed_in(&double.gateway, &role, form).await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("The page shows it as it is now.");
    page.says("name=\"display_name\" type=\"text\" value=\"teacher\"");
    page.does_not_say("people.fly");
    submit_signed_in(&double.gateway, &role, "action=delete&replacement=user").await;
    assert_eq!(double.last_request::<DeleteRoleRequest>().replacement, "user");
}

#[tokio::test]
async fn a_request_has_one_deadline() {
    let double = Double::start().await;
    double.change_request(|request| {
        request.set_state(AccessRequestState::Pending);
        request.due_at = "2040-07-06T12:00:00Z".parse().ok();
        request.expires_at = "2040-07-31T12:00:00Z".parse().ok();
    });
    let page = browse_signed_in(&double.gateway, "/access-requests/q1").await;
    page.says("31 July 2040");
    page.does_not_say("6 July 2040");
}

#[tokio::test]
async fn a_stalled_request_names_who_can_help() {
    let double = Double::start().await;
    double.roles_are(&["teacher", "reserved"]);
    for (role, helper) in [
        ("teacher", "An owner of the organisation can"),
        ("reserved", "The people who run this platform can"),
        ("unreadable", "The people who run this platform can"),
    ] {
        double.change_request(|request| {
            request.set_state(AccessRequestState::Pending);
            request.obstacle = "OWN_REQUEST".to_owned();
            request.undecidable = true;
            request.roles = vec![role.to_owned()];
        });
        browse_signed_in(&double.gateway, "/access-requests/q1").await.says(helper);
    }
}
