//! Every reason why a person cannot get in is made for real, shown to each reader, and cleared by its actor.

mod case;
mod states;

use api::organisation::v1::{
    CreateMembershipRequest, CreateRoleRequest, DiagnosisReason as Reason,
    ReissueInvitationRequest, RestoreMembershipRequest,
    invitation_service_client::InvitationServiceClient,
    membership_service_client::MembershipServiceClient, role_service_client::RoleServiceClient,
};
use kernel::Duration;
use serde_json::json;
use stories::{Platform, Provisioning, running_clock};
use testkit::with_token;
use tokio::task::{LocalSet, spawn_local};

use self::case::{Case, TOM};

/// Checks one of three parts of the enum, each reason on a platform of its own.
async fn check_part(part: usize) {
    let reasons = (1..).map_while(|number: i32| Reason::try_from(number).ok());
    let mut failed = Vec::new();
    for reason in reasons.skip(part).step_by(3) {
        let check = async { spawn_local(Box::pin(states::check(reason))).await };
        failed.extend(LocalSet::new().run_until(check).await.err().map(|_| reason));
    }
    assert!(failed.is_empty(), "{failed:?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn every_reason_blocks_until_its_actor_acts_part_1() {
    check_part(0).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn every_reason_blocks_until_its_actor_acts_part_2() {
    check_part(1).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn every_reason_blocks_until_its_actor_acts_part_3() {
    check_part(2).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_resend_to_a_suppressed_address_is_refused_and_keeps_the_link() {
    let case = Case::set(running_clock()).await;
    let invitation = case.invite(&case.admin, json!({})).await;
    case.scene.platform.link_mailed_to(TOM).await;
    let mut client = InvitationServiceClient::new(case.scene.platform.organisation());
    let request_id = "0190b7a4-5c1e-7d3a-9f42-6e8b1c2d3a4f".to_owned();
    let once = ReissueInvitationRequest { id: invitation.clone(), request_id };
    let request = || with_token(case.admin.token(), once.clone());
    client.reissue_invitation(request()).await.expect("a new link");
    case.link("/invitations/", 2).await;
    let list = format!("/organisations/{}/invitations", case.scene.school);
    let offers_resend = async || {
        case.admin.open_with_cookie(&list, &case.admin_cookie).await.contains("name=\"reissue\"")
    };
    assert!(offers_resend().await);
    case.suppress().await;
    assert!(!offers_resend().await);
    client.reissue_invitation(request()).await.expect("the first answer");
    for (by, action) in [(&case.admin, "reissue"), (&case.help_desk, "resend")] {
        let path = format!("/api/organisation-invitations/{invitation}/{action}");
        assert_eq!(by.post(&path, &json!({})).await.reason(), "ADDRESS_SUPPRESSED");
    }
    let url =
        case.admin.url(&format!("/organisations/{}/invitations/{invitation}", case.scene.school));
    let answer =
        case.admin.submit_with_cookie(&url, &[("action", "reissue")], &case.admin_cookie).await;
    assert!(answer.page.contains("Nothing was sent"), "{}", answer.page);
    assert!(!answer.page.contains("value=\"reissue\""), "{}", answer.page);
    case.enrol(2).await;
    case.is_free().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn nobody_is_sent_to_the_spam_folder_while_the_mail_server_is_down() {
    let mut case = Case::set(running_clock()).await;
    // Open connections outlive the listener.
    case.sink().reply_to(TOM, testkit::Reply::Cut, usize::MAX);
    case.scene.platform.sink = None;
    case.invite(&case.admin, json!({})).await;
    case.is_stuck(Reason::EmailDelayed, "platform_administrator", "The email is delayed").await;
    let overview = format!("/organisations/{}", case.scene.trust);
    assert!(!case.admin_sees(&overview, "emails are delayed").await);
    case.pass(Duration::minutes(6)).await;
    assert!(case.admin_sees(&overview, "emails are delayed").await);
    for list in ["members?below=1", &format!("applications/{}", case.application.id)] {
        assert!(case.admin_sees(&format!("{overview}/{list}"), "invited: email delayed").await);
    }
    assert!(
        case.admin_sees(&format!("/organisations/{}/invitations", case.scene.school), ">delayed")
            .await
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL: cargo xtask test --all"]
async fn another_way_in_counts_and_another_tenant_stays_hidden() {
    let mut case = Case::on(Platform::on_postgres().await).await;
    let tom = case.join().await;
    let owner = &case.scene.owner;
    let rival = owner.create_organisation("Rival", None).await;
    for organisation in [&rival, &case.scene.trust] {
        let invitation = owner.invite(organisation, TOM, "user").await;
        case.tom().await.set_state(&invitation, "accepted").await.expect(200);
        owner.delete(&format!("/api/organisations/{organisation}/members/{tom}")).await.expect(204);
    }
    // Newer ends at another tenant must not push the trust's out of the history.
    let member = format!("/api/organisations/{rival}/members/{tom}");
    let mut memberships = MembershipServiceClient::new(case.scene.platform.organisation());
    let undo = RestoreMembershipRequest {
        organisation_id: rival.clone(),
        user_id: tom.clone(),
        ..Default::default()
    };
    for _ in 0..20 {
        memberships
            .restore_membership(with_token(owner.token(), undo.clone()))
            .await
            .expect("a member");
        owner.delete(&member).await.expect(204);
    }
    case.is_free().await;
    let everywhere = format!("/api/access-explanation?user_id={tom}");
    let here = format!("{everywhere}&organisation_id={}", case.scene.trust);
    let of_staff = case.help_desk.get(&everywhere).await.expect(200).to_string();
    let of_admin = case.admin.get(&here).await.expect(200).to_string();
    assert!(of_staff.contains("Rival"), "{of_staff}");
    assert!(of_admin.contains("membership_ended") && !of_admin.contains("Rival"), "{of_admin}");
    case.admin.get(&everywhere).await.expect(403);
    case.admin.get(&format!("{everywhere}&organisation_id={rival}")).await.expect(404);
    let about = async |email: &str| {
        let path =
            format!("/api/access-explanation?email={email}&organisation_id={}", case.scene.school);
        case.admin.get(&path).await.expect(200)
    };
    assert_eq!(about("hal@example.com").await, about("nobody@example.com").await);

    case.scene.platform.wait_for_deliveries().await;
    // An open application needs no membership, and an old end is no longer worth telling.
    owner.delete(&case.member_path(&tom)).await.expect(204);
    case.application = case.scene.register(json!({ "open": true })).await;
    case.pass(Duration::days(31)).await;
    case.is_free().await;
    assert_eq!(case.explain().await["diagnoses"], json!([]));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn mfa_of_a_membership_without_consent_blocks_its_application() {
    let case = Case::set(running_clock()).await;
    let office = case.admin.create_organisation("Office", Some(&case.scene.trust)).await;
    let head = case
        .scene
        .platform
        .member(&case.admin, &case.scene.school, "head@example.com", "admin")
        .await;
    case.scene.platform.member(&case.admin, &office, TOM, "user").await;
    let tom = case.explain().await["user_id"].as_str().expect("an account").to_owned();
    let addition = CreateMembershipRequest {
        organisation_id: case.scene.school.clone(),
        user_id: tom.clone(),
        roles: vec!["user".to_owned()],
        ..Default::default()
    };
    let mut memberships = MembershipServiceClient::new(case.scene.platform.organisation());
    memberships.create_membership(with_token(head.token(), addition)).await.expect("a member");
    case.admin.put(&case.access_path(&tom), &json!({})).await.expect(200);
    case.is_free().await;

    case.change_school(json!({ "sign_in_policy": { "sign_in_factor": "strong" } })).await;
    let status = case.help_desk.get(&format!("/api/users/{tom}/sign-in-status")).await.expect(200);
    assert_eq!(status["lacks_required_mfa"], false);
    case.is_stuck(Reason::MfaNotSetUp, "person", "is required, but not set up").await;
    let here = format!("/api/access-explanation?user_id={tom}&organisation_id={office}");
    let of_office = case.admin.get(&here).await.expect(200).to_string();
    assert!(!of_office.contains("mfa_not_set_up"), "{of_office}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_conflict_is_diagnosed_at_an_address_without_an_account() {
    let mut case = Case::set(running_clock()).await;
    case.join().await;
    case.email = "thomas@staff.example".to_owned();
    let directory = Provisioning::at(&case.scene.platform).await;
    let waiting = directory.scim.create_user(TOM, "Thomas").await;
    let rename = json!([{ "op": "replace", "path": "userName", "value": case.email }]);
    directory.scim.patch(&format!("/Users/{waiting}"), rename).await.expect(200);
    let answer = case.explain().await;
    let found = &answer["diagnoses"];
    assert!(found[0]["reason"] == "directory_conflict" && found[1].is_null(), "{answer}");
    assert!(found[0]["is_blocking"] == true && answer["is_complete"] == true, "{answer}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_suppression_from_elsewhere_is_hidden_from_read_only_readers() {
    let case = Case::set(running_clock()).await;
    let school = &case.scene.school;
    let permissions = ["organisations.read", "members.read", "invitations.read", "deliveries.read"];
    let role = CreateRoleRequest {
        organisation_id: case.scene.trust.clone(),
        key: "reader".to_owned(),
        permissions: permissions.map(str::to_owned).to_vec(),
        ..Default::default()
    };
    let mut roles = RoleServiceClient::new(case.scene.platform.organisation());
    roles.create_role(with_token(case.admin.token(), role)).await.expect("a role");
    let reader =
        case.scene.platform.member(&case.admin, school, "rita@example.com", "reader").await;
    case.sink().reply_to(TOM, testkit::Reply::Refuse, usize::MAX);
    case.invite(&case.admin, json!({})).await;
    case.is_stuck(Reason::EmailUndelivered, "organisation_administrator", "did not arrive").await;
    let path = format!("/api/access-explanation?email={TOM}&organisation_id={school}");
    let before = reader.get(&path).await.expect(200);

    case.suppress().await;
    assert_eq!(reader.get(&path).await.expect(200), before);
    let of_admin = case.admin.get(&path).await.expect(200).to_string();
    assert!(of_admin.contains("address_suppressed") && !of_admin.contains("manual"), "{of_admin}");
    assert_eq!(case.explain().await["diagnoses"][0]["delivery_reason"], "manual");
}
