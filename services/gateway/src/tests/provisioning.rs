//! The pages and the REST endpoints of SCIM provisioning.

use api::{identity::v1::*, organisation::v1::*};
use tonic::{Code, Status};

use super::{
    double::Double,
    invite::{browse_signed_in, refusal, submit_signed_in},
    person::reasons_are,
    *,
};

const PAGE: &str = "/platform/directories/d1/provisioning";
const NEW: &str = "/platform/directories/d1/mappings/new";
const STORED: &str = "/platform/directories/d1/mappings/m1";
const PERSON: &str = "/platform/users/u2";
const STAFF: [&str; 3] = ["organisations.read", "members.read", "users.manage"];
const FORM: &str = "group_name=Teachers&organisation=ABC+Holdings&roles=teacher\
                    &application_roles=a1+teacher&etag=3";

pub(super) async fn owner() -> Double {
    let double = Double::start().await;
    double.permissions_are(&[&STAFF[..], &["service_accounts.manage"]].concat());
    double.change_user(|user| user.is_platform_owner = true);
    double
}

pub(super) async fn open(double: &Double, path: &str) -> Answer {
    let page = browse_signed_in(&double.gateway, path).await;
    page.is_page(StatusCode::OK);
    page
}

async fn press(double: &Double, path: &str, action: &str) -> Answer {
    submit_signed_in(&double.gateway, path, &format!("{FORM}&action={action}")).await
}

#[tokio::test]
async fn the_owner_sees_the_state_of_provisioning_and_undoes_a_change() {
    let double = owner().await;
    let directory = open(&double, "/platform/directories/d1").await;
    directory.says("Mass removal at Entra");
    directory.says("Manage provisioning");
    let page = open(&double, PAGE).await;
    for text in [
        "value=\"https://usher.example.com/scim/v2\"",
        "<dd>70</dd>",
        "Waiting users</dt><dd>12</dd>",
        "never used",
        "mappings/m1\">Teachers</a>",
        "The userName is taken.",
        "/platform/users/u2\">Open the existing account",
        "Existing group: <bdi>Teachers</bdi>",
        "30 people lost access",
        "provisioning#undo",
        "the earlier token still works",
        "5 changes of roles",
        "name=\"undo\" value=\"c1\"",
    ] {
        page.says(text);
    }
    for role in [">Class teacher<", ">Payroll: Payee<"] {
        assert_eq!(page.text.matches(role).count(), 2, "in the mapping and in its change: {role}");
    }
    let undone = submit_signed_in(&double.gateway, PAGE, "undo=c1").await;
    assert_eq!(undone.header("location"), format!("{PAGE}?undone=1"));
    open(&double, &format!("{PAGE}?undone=1")).await.says("The mapping is restored.");
    assert_eq!(double.last_request::<UndoGroupMappingChangeRequest>().id, "c1");
    let late = refusal(Code::NotFound, "GROUP_MAPPING_NOT_FOUND", &[]);
    double.refuse("undo_group_mapping_change", late);
    submit_signed_in(&double.gateway, PAGE, "undo=c1").await.says("was already undone");

    double.permissions_are(&STAFF);
    double.change_user(|user| user.is_platform_owner = false);
    for path in [PAGE, NEW, STORED] {
        assert!(browse_signed_in(&double.gateway, path).await.status.is_client_error(), "{path}");
    }
}

#[tokio::test]
async fn no_overlap_of_tokens_differs_from_an_unnamed_one() {
    let double = owner().await;
    let overlap = || double.last_request::<RotateScimTokenRequest>().overlap.map(|it| it.seconds);
    for (form, body, expected) in [
        ("", "{}", None),
        ("&overlap=none", r#"{"overlap_hours":0}"#, Some(0)),
        ("&overlap=day", r#"{"overlap_hours":24}"#, Some(86_400)),
    ] {
        let page = submit_signed_in(&double.gateway, PAGE, &format!("action=rotate{form}")).await;
        page.says("<code data-copy>usher_scim_x</code>");
        assert_eq!(overlap(), expected, "{form}");
        let answer = call(&double.gateway, "POST", "/api/directories/d1/scim/tokens", body).await;
        assert_eq!(answer.json()["secret"], "usher_scim_x");
        assert_eq!(overlap(), expected, "{body}");
    }
    submit_signed_in(&double.gateway, PAGE, "action=revoke").await;
    assert_eq!(double.last_request::<RevokeScimTokensRequest>().directory_id, "d1");

    let fields = kernel::Fields::rejected("overlap", "0 seconds to 30 days");
    double.refuse("rotate_scim_token", service::invalid(&fields));
    let body = r#"{"overlap_hours":721}"#;
    let refused = call(&double.gateway, "POST", "/api/directories/d1/scim/tokens", body).await;
    assert_eq!(refused.json()["errors"][0]["field"], "overlap_hours");
    refused.does_not_say("seconds");
}

#[tokio::test]
async fn a_new_mapping_is_reviewed_before_it_is_saved() {
    let double = owner().await;
    let page = open(&double, NEW).await;
    page.says("<option value=\"Teachers\">");
    page.does_not_say("value=\"review\"");
    press(&double, NEW, "roles").await.says("value=\"a1 teacher\" checked");

    let review = press(&double, NEW, "review").await;
    review.says("1 person gains roles. 30 people lose roles.");
    review.says("name=\"application_roles\" value=\"a1 teacher\"");
    assert!(double.last_request::<CreateGroupMappingRequest>().validate_only);
    assert_eq!(press(&double, NEW, "save").await.status, StatusCode::SEE_OTHER);
    let request = double.last_request::<CreateGroupMappingRequest>();
    assert!(!request.validate_only);
    let saved = request.group_mapping.unwrap();
    assert_eq!([saved.directory_id, saved.organisation_id], ["d1", "o1"]);
    assert_eq!(saved.applications[0].roles, ["teacher"]);

    let fields = kernel::Fields::rejected("group_mapping.roles[0]", "unknown");
    double.refuse("create_group_mapping", service::invalid(&fields));
    let refused = press(&double, NEW, "review").await;
    refused.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    refused.says("Tick at least one role");
}

#[tokio::test]
async fn a_mapping_is_changed_and_deleted_in_the_version_shown() {
    let double = owner().await;
    open(&double, STORED).await.says("value=\"a1 teacher\" checked");
    let elsewhere = browse_signed_in(&double.gateway, &STORED.replace("d1", "d2")).await;
    elsewhere.is_page(StatusCode::NOT_FOUND);
    press(&double, STORED, "save").await;
    let request = double.last_request::<UpdateGroupMappingRequest>();
    assert_eq!(request.group_mapping.unwrap().etag, "3");
    assert_eq!(request.update_mask.unwrap().paths, ["organisation_id", "roles", "applications"]);
    let renamed = format!("{}&action=review", FORM.replace("Teachers", "Heads"));
    submit_signed_in(&double.gateway, STORED, &renamed).await;
    let mask = double.last_request::<UpdateGroupMappingRequest>().update_mask.unwrap();
    assert_eq!(mask.paths[..2], ["group_name", "group_id"], "the name is looked up again");
    for (action, status) in [("review-delete", StatusCode::OK), ("delete", StatusCode::SEE_OTHER)] {
        assert_eq!(press(&double, STORED, action).await.status, status);
        let request = double.last_request::<DeleteGroupMappingRequest>();
        assert_eq!((&*request.etag, request.validate_only), ("3", status == StatusCode::OK));
    }
    double.refuse("update_group_mapping", refusal(Code::Aborted, "ETAG_MISMATCH", &[]));
    press(&double, STORED, "save").await.says("This mapping was changed after");
}

#[tokio::test]
async fn the_start_page_warns_only_staff_and_works_without_notices() {
    let double = Double::start().await;
    let page = open(&double, "/").await;
    page.says("Mass removal at Entra");
    page.says("/organisations/o2/members\">Appoint an owner");
    page.says("/provisioning#undo");
    double.refuse("get_directory_notices", Status::unavailable(""));
    open(&double, "/").await.does_not_say("Mass removal");

    double.deny_permissions();
    double.calls();
    open(&double, "/").await;
    assert!(double.calls().iter().all(|it| !it.starts_with("get_directory_notices")));
}

#[tokio::test]
async fn roles_from_groups_show_their_origin_and_stay_in_forms() {
    let double = owner().await;
    let origin = |application: &str| RoleOrigin {
        role: "teacher".to_owned(),
        application_id: application.to_owned(),
        directory_id: "d1".to_owned(),
        directory_display_name: "Entra".to_owned(),
        groups: vec!["<Staff>".to_owned()],
        is_also_direct: application.is_empty(),
    };
    let id = "4703c390-b36e-433a-95b1-d794b9f59b9c";
    double.member_is(Membership {
        organisation_id: "o1".to_owned(),
        user_id: id.to_owned(),
        roles: ["approver", "teacher"].map(str::to_owned).to_vec(),
        role_origins: vec![origin(""), origin("a1")],
        ..Default::default()
    });
    let told = "From the group &#60;Staff&#62; of the directory Entra";
    let member = format!("/organisations/o1/members/{id}");
    let page = open(&double, &member).await;
    page.says(told);
    page.says("Also granted directly");
    page.says("Open the mappings");
    double.change_user(|user| user.is_platform_owner = false);
    open(&double, &member).await.does_not_say("Open the mappings");
    double.change_user(|user| user.provisioned_by_id = "d1".to_owned());
    open(&double, PERSON).await.says(told);

    submit_signed_in(&double.gateway, "/organisations/o1/members", &format!("only={id}+3+user"))
        .await;
    let changed = double.last_request::<UpdateMembershipRequest>().membership.unwrap();
    assert_eq!(changed.roles, ["teacher", "user"]);

    double.permissions_are(&[&STAFF[..], &["applications.grant"]].concat());
    let access = open(&double, &format!("/organisations/o1/applications/a1/members/{id}")).await;
    access.says(told);
    access.says("<input type=\"hidden\" name=\"role\" value=\"teacher\">");
}

#[tokio::test]
async fn a_row_offers_no_removal_while_a_group_gives_a_role() {
    let double = owner().await;
    double.permissions_are(&[&STAFF[..], &["members.remove"]].concat());
    for role_origins in [Vec::new(), vec![RoleOrigin::default()]] {
        let is_removable = role_origins.is_empty();
        double.member_is(Membership {
            user_id: "u2".to_owned(),
            role_origins,
            ..Default::default()
        });
        let page = open(&double, "/organisations/o1/members").await;
        assert_eq!(page.text.contains("value=\"remove u2"), is_removable);
    }
}

#[tokio::test]
async fn staff_cannot_resume_what_only_the_directory_has_suspended() {
    use SuspensionCause::{Administrator, Directory};

    let double = owner().await;
    for (status, causes, may_resume) in [
        (UserStatus::Active, &[][..], false),
        (UserStatus::Suspended, &[Directory], false),
        (UserStatus::Suspended, &[Administrator, Directory], true),
        (UserStatus::Suspended, &[Administrator], true),
    ] {
        let user = User {
            id: "u2".to_owned(),
            status: status.into(),
            has_password: Some(false),
            provisioned_by_id: "d1".to_owned(),
            suspension_causes: causes.iter().map(|it| i32::from(*it)).collect(),
            ..Default::default()
        };
        double.change_person(|person| person.user = Some(user));
        let deactivated =
            causes.contains(&Directory).then_some(DiagnosisReason::AccountDeactivated);
        let suspended = may_resume.then_some(DiagnosisReason::AccountSuspended);
        reasons_are(&double, &Vec::from_iter(deactivated.into_iter().chain(suspended)));
        let page = open(&double, PERSON).await;
        page.says("Provisioned by");
        page.says("is linked at the first sign-in");
        page.does_not_say("value=\"send-reset\"");
        assert_eq!(page.text.contains("value=\"resume\""), may_resume, "{causes:?}");
        assert_eq!(page.text.contains("value=\"suspend\""), !may_resume, "{causes:?}");
        assert_eq!(page.text.contains("has deactivated the account"), causes.contains(&Directory));
    }
}

#[tokio::test]
async fn a_provisioned_person_is_offered_no_new_address_or_erasure() {
    let double = Double::start().await;
    for directory in ["", "d1"] {
        double.change_user(|user| user.provisioned_by_id = directory.to_owned());
        let page = open(&double, "/account").await;
        for form in ["action=\"/account/address\"", "action=\"/account/erase\""] {
            assert_eq!(page.text.contains(form), directory.is_empty(), "{form}");
        }
        assert_eq!(page.text.contains("manages your account"), !directory.is_empty());
        page.says("/account/recovery-address");
    }
}

#[tokio::test]
async fn a_deactivated_person_is_neither_invited_again_nor_resumed() {
    let double = owner().await;
    double.permissions_are(&[&STAFF[..], &["users.support", "invitations.create"]].concat());
    let member = |state: MembershipState| Membership {
        organisation_id: "o1".to_owned(),
        user_id: "u2".to_owned(),
        state: state.into(),
        ..Default::default()
    };
    double.change_person(|person| {
        person.user = Some(User {
            id: "u2".to_owned(),
            status: UserStatus::Suspended.into(),
            provisioned_by_id: "d1".to_owned(),
            ..Default::default()
        });
    });
    reasons_are(&double, &[DiagnosisReason::AccountDeactivated, DiagnosisReason::MembershipEnded]);
    let page = open(&double, PERSON).await;
    page.says("If a group gave it");
    page.does_not_say("Invite again");

    double.member_is(member(MembershipState::Suspended));
    let page = open(&double, "/organisations/o1/members/u2").await;
    page.says("Once reactivated at the identity provider");
    page.does_not_say("value=\"resume\"");
}

#[tokio::test]
async fn rest_takes_the_directory_from_the_path_and_tells_the_impact() {
    let double = Double::start().await;
    call(&double.gateway, "GET", "/api/directories/d1/groups", "").await;
    let all = FindGroupsRequest { directory_id: "d1".to_owned(), limit: 100, ..Default::default() };
    assert_eq!(double.last_request::<FindGroupsRequest>(), all);

    let path = "/api/directories/d1/group-mappings?validate_only=true";
    let body = r#"{"group_name":"Staff","applications":[{"application_id":"a1"}]}"#;
    let answer = call(&double.gateway, "POST", path, body).await;
    assert_eq!(answer.header("location"), "/api/group-mappings/m1", "{}", answer.text);
    assert_eq!(answer.json()["impact"]["losing"], 30);
    let request = double.last_request::<CreateGroupMappingRequest>();
    assert!(request.validate_only);
    let sent = request.group_mapping.unwrap();
    assert_eq!([&*sent.id, &*sent.directory_id], ["", "d1"]);
    assert_eq!(sent.applications[0].application_id, "a1");

    call(&double.gateway, "PATCH", "/api/group-mappings/m1", r#"{"applications":[]}"#).await;
    let request = double.last_request::<UpdateGroupMappingRequest>();
    assert_eq!(request.update_mask.unwrap().paths, ["applications"]);
}

#[tokio::test]
async fn groups_people_and_refused_requests_are_listed_by_name() {
    let double = owner().await;
    let page = open(&double, &format!("{PAGE}?only_unmapped=true")).await;
    for text in [
        "mappings/new?group_name=R%26D\"",
        "only_unmapped=true&amp;groups_page=g2#groups",
        "/platform/users/u3\">Joan &#60;C&#62;</a>",
        "<span class=\"mark\">In no group</span>",
        "<bdi>tom@staff.example</bdi>",
    ] {
        page.says(text);
    }
    open(&double, &format!("{NEW}?group_name=R%26D")).await.says("value=\"R&#38;D\"");
    let path = "/api/directories/d1/provisioned-people?only_without_group=true";
    assert_eq!(call(&double.gateway, "GET", path, "").await.json()["people"][0]["user_id"], "u3");
    let request = double.last_request::<ListProvisionedPeopleRequest>();
    assert!(request.directory_id == "d1" && request.only_without_group);
}

#[tokio::test]
async fn the_organisation_of_a_mapping_is_picked_from_the_matches() {
    let double = owner().await;
    let send = async |form: &str| submit_signed_in(&double.gateway, NEW, form).await;
    open(&double, NEW).await.says("name=\"picked\" value=\"o1\"");
    let only = send("organisation=abc&action=roles").await;
    only.says("name=\"organisation_id\" value=\"o1\"");
    only.does_not_say("name=\"picked\"");

    double.lists_have(100);
    let several = send("organisation=abc&action=roles").await;
    several.is_page(StatusCode::OK);
    assert_eq!(several.text.matches("name=\"picked\"").count(), 20);
    several.says("Trust / North");
    several.says("There are more.");
    send("organisation=abc&action=save").await.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    let id = kernel::Uuid::from_u128(7);
    let picked = send(&format!("organisation=abc&picked={id}&action=roles")).await;
    picked.says("name=\"shown_organisation\" value=\"ABC Holdings\"");
    picked.says("value=\"review\"");

    double.lists_have(0);
    send("organisation=xyz&action=roles").await.says("No organisation has this name.");
}

#[tokio::test]
async fn a_move_names_inherited_roles_and_lost_applications() {
    let preview = open(&owner().await, "/organisations/o1/settings/move?to=o2").await;
    for text in ["Timetable: Planner", ">Reports<", "needs a new booking"] {
        preview.says(text);
    }
}

#[tokio::test]
async fn a_move_names_the_mapping_that_it_disables_until_the_owner_confirms_it() {
    let double = owner().await;
    open(&double, STORED).await.does_not_say("review-confirm");
    double.leave_root();
    let preview = open(&double, "/organisations/o1/settings/move?to=o2").await;
    for text in ["will be disabled", ">Teachers<", "lose their membership", ">payroll-sync<"] {
        preview.says(text);
    }
    open(&double, PAGE).await.says(">Disabled<");
    let page = open(&double, STORED).await;
    page.says("value=\"review-confirm\"");
    page.does_not_say("take-over");
    press(&double, STORED, "review").await.says("stays disabled until you confirm it");
    press(&double, STORED, "review-confirm").await.says("1 person gains roles.");
    assert!(double.last_request::<ConfirmGroupMappingRequest>().validate_only);
    assert_eq!(press(&double, STORED, "confirm").await.status, StatusCode::SEE_OTHER);
    let request = double.last_request::<ConfirmGroupMappingRequest>();
    assert_eq!((&*request.etag, request.validate_only), ("3", false));
    call(&double.gateway, "POST", "/api/group-mappings/m2/confirm", "").await;
    assert_eq!(double.last_request::<ConfirmGroupMappingRequest>().id, "m2");
}

#[tokio::test]
async fn a_mapping_takes_over_direct_roles_after_naming_their_holders() {
    let double = owner().await;
    open(&double, STORED).await.says("value=\"review-take-over\"");
    let review = press(&double, STORED, "review-take-over").await;
    review.says("1 member of the group also has such roles directly.");
    review.says("Joan &#60;C&#62;");
    assert!(double.last_request::<TakeOverDirectRolesRequest>().validate_only);
    assert_eq!(press(&double, STORED, "take-over").await.status, StatusCode::SEE_OTHER);
    let request = double.last_request::<TakeOverDirectRolesRequest>();
    assert_eq!((&*request.etag, request.validate_only), ("3", false));

    let path = "/api/group-mappings/m1/take-over?validate_only=true";
    assert_eq!(call(&double.gateway, "POST", path, "").await.json()["total_size"], 1);
    assert!(double.last_request::<TakeOverDirectRolesRequest>().validate_only);
}

#[tokio::test]
async fn rights_from_a_group_are_named_as_the_reason_against_an_own_role() {
    let double = owner().await;
    let metadata = [("role", "admin"), ("basis", "group")];
    let refused = refusal(Code::PermissionDenied, "GRANT_CEILING_EXCEEDED", &metadata);
    double.refuse("CreateInvitation", refused.clone());
    double.refuse("create_organisation", refused);
    double.permissions_are(&[&STAFF[..], &["invitations.create"]].concat());
    for (path, form) in [
        ("/invite/o1", "email=a%40example.com&role=teacher"),
        ("/organisations/new", "display_name=Trust&your_name=Ada"),
    ] {
        submit_signed_in(&double.gateway, path, form).await.says("you cannot give yourself a role");
    }
}
