//! The page of a person, for staff and for an organisation's administrators.

use api::{identity::v1::*, notification::v1::ListDeliveriesRequest, organisation::v1::*};
use prost_types::Timestamp;
use tonic::Code;

use super::{
    double::Double,
    invite::{browse_signed_in, refusal, submit_signed_in},
    *,
};

const ACCOUNT: &str = "/platform/users/u2";
const MEMBER: &str = "/organisations/o1/members/u2";
const HELP_DESK: [&str; 5] =
    ["organisations.read", "members.read", "invitations.read", "audit.read", "users.support"];
/// 1 January 2020, 14:25 UTC.
const LONG_AGO: Option<Timestamp> = Some(Timestamp { seconds: 1_577_888_700, nanos: 0 });

/// Gives the double's member an address. Without one, they count as a service account.
fn give_member_an_address(double: &Double) {
    double.member_is(Membership {
        organisation_id: "o1".to_owned(),
        user_id: "u1".to_owned(),
        email: "grace@example.com".to_owned(),
        ..Default::default()
    });
}

/// Starts a double in which the help desk looks at Tom, an active member without an open invitation.
async fn help_desk() -> Double {
    let double = Double::start().await;
    double.permissions_are(&HELP_DESK);
    double.invitation_is(InvitationState::Accepted);
    let tom = User {
        id: "u2".to_owned(),
        email: "tom@example.com".to_owned(),
        display_name: "Tom <A>".to_owned(),
        status: UserStatus::Active.into(),
        ..Default::default()
    };
    double.change_person(|person| person.user = Some(tom));
    double
}

async fn manager() -> Double {
    let double = help_desk().await;
    double.permissions_are(&[&HELP_DESK[..], &["users.manage", "invitations.create"]].concat());
    double
}

/// Suspends an account as an administrator does.
pub(super) fn suspend(user: &mut User) {
    user.set_status(UserStatus::Suspended);
    user.push_suspension_causes(SuspensionCause::Administrator);
}

fn change_tom(double: &Double, change: impl FnOnce(&mut User)) {
    double.change_person(|person| change(person.user.as_mut().unwrap()));
}

fn membership(name: &str, state: MembershipState) -> Membership {
    Membership {
        organisation_id: name.to_lowercase(),
        organisation_display_name: name.to_owned(),
        state: state.into(),
        ..Default::default()
    }
}

fn memberships_are(double: &Double, memberships: &[Membership]) {
    let listed =
        ListSubjectMembershipsResponse { memberships: memberships.to_vec(), ..Default::default() };
    double.change_person(|person| person.memberships = Some(listed));
}

/// Makes the services give these reasons, at ABC Holdings.
pub(super) fn reasons_are(double: &Double, reasons: &[DiagnosisReason]) {
    let diagnosis = |reason: &DiagnosisReason| Diagnosis {
        reason: (*reason).into(),
        is_blocking: true,
        organisation_id: "o1".to_owned(),
        organisation_display_name: "ABC Holdings".to_owned(),
        directory_id: "d1".to_owned(),
        directory_display_name: "Entra <1>".to_owned(),
        time: LONG_AGO,
        ..Default::default()
    };
    double.change_person(|person| person.diagnoses = reasons.iter().map(diagnosis).collect());
}

fn invitation_has(double: &Double, reason: DiagnosisReason, keyword: &str) {
    reasons_are(double, &[reason]);
    double.change_person(|person| {
        person.diagnoses[0].invitation_id = "i1".to_owned();
        person.diagnoses[0].delivery_reason = keyword.to_owned();
    });
}

async fn account(double: &Double) -> Answer {
    let page = browse_signed_in(&double.gateway, ACCOUNT).await;
    page.is_page(StatusCode::OK);
    page
}

#[tokio::test]
async fn staff_see_memberships_applications_sign_ins_emails_and_activity() {
    let double = help_desk().await;
    reasons_are(&double, &[DiagnosisReason::EmailUndelivered]);
    double.change_person(|person| person.diagnoses[0].delivery_id = "d1".to_owned());
    let application = MemberApplication {
        display_name: "Timetable".to_owned(),
        role_display_names: vec!["Head of year".to_owned()],
        ..Default::default()
    };
    let hillside = membership("Hillside", MembershipState::Active);
    memberships_are(&double, &[Membership { applications: vec![application], ..hillside }]);
    let page = account(&double).await;
    for text in [
        "<h1 id=\"actions\">Tom &#60;A&#62;</h1>",
        "<a href=\"/organisations/hillside/members/u2\">Hillside</a>",
        "<strong>Timetable</strong>",
        "<span class=\"role\">Head of year</span>",
        "192.0.2.7",
        "<a href=\"/platform/deliveries/d1\">Link to choose a new password</a>",
        "The last email did not arrive",
        "<li>Usher changed something.",
    ] {
        page.says(text);
    }
    assert_eq!(double.last_request::<ListDeliveriesRequest>().recipient, "tom@example.com");
    assert_eq!(double.history_filter().person_id, "u2");

    double.refuse("ListDeliveries", refusal(Code::Unavailable, "UNAVAILABLE", &[]));
    account(&double).await.says("The emails are unavailable at the moment.");
}

#[tokio::test]
async fn the_help_desk_unlocks_an_account_and_sends_a_reset() {
    let double = help_desk().await;
    account(&double).await.does_not_say("value=\"unlock\"");
    reasons_are(&double, &[DiagnosisReason::LockedByPasswords]);
    let page = account(&double).await;
    page.says("Locked after wrong passwords until 14:25");
    for (action, rpc, done, refused) in [
        ("unlock", "UnlockUser", "tom@example.com is unlocked", "already unlocked three times"),
        ("send-reset", "SendPasswordReset", "on its way to tom@example.com", "Too many links"),
    ] {
        page.says(&format!("name=\"action\" value=\"{action}\""));
        let form = format!("action={action}");
        let answer = submit_signed_in(&double.gateway, ACCOUNT, &form).await;
        browse_signed_in(&double.gateway, answer.header("location")).await.says(done);
        double.refuse(rpc, refusal(Code::ResourceExhausted, "TOO_MANY_ATTEMPTS", &[]));
        submit_signed_in(&double.gateway, ACCOUNT, &form).await.says(refused);
    }
    assert_eq!(double.last_request::<UnlockUserRequest>().id, "u2");
    assert_eq!(double.last_request::<SendPasswordResetRequest>().id, "u2");
    reasons_are(&double, &[DiagnosisReason::LockedByCodes]);
    account(&double).await.says("Locked after wrong codes until 1 January 2020");
}

#[tokio::test]
async fn the_help_desk_gets_no_button_that_changes_an_account() {
    for (double, is_offered) in [(help_desk().await, false), (manager().await, true)] {
        let offers = |page: &Answer, value: &str| {
            assert_eq!(page.text.contains(&format!("value=\"{value}\"")), is_offered, "{value}");
        };
        double.change_person(|person| {
            person.factors.factors = vec![Factor::default()];
            person.factors.reset = Some(FactorReset::default());
        });
        let page = account(&double).await;
        for value in
            ["name", "sign-out", "password", "suspend", "erase", "reset-factors", "keep-factors"]
        {
            offers(&page, value);
        }
        change_tom(&double, |tom| {
            suspend(tom);
            tom.directory_id = "d1".to_owned();
            let former_email = "tom@old.example".to_owned();
            tom.email_dispute = Some(EmailDispute { former_email, ends_at: None });
        });
        reasons_are(&double, &[DiagnosisReason::AccountSuspended]);
        let page = account(&double).await;
        page.says("The account is suspended");
        page.does_not_say("value=\"send-reset\"");
        for value in ["resume", "separate", "tom@old.example"] {
            offers(&page, value);
        }
    }
}

#[tokio::test]
async fn only_a_manager_sends_a_reset_to_a_work_address() {
    let desk = help_desk().await;
    desk.change_person(|person| person.has_work_address = true);
    reasons_are(&desk, &[DiagnosisReason::LockedByPasswords]);
    let page = account(&desk).await;
    page.does_not_say("value=\"send-reset\"");
    page.says("Only staff who manage accounts");

    let double = manager().await;
    double.change_person(|person| person.has_work_address = true);
    let page = account(&double).await;
    page.says("value=\"send-reset\"");
    page.says("make sure that the mailbox is still this person’s");
    for (reason, sentence) in [
        ("CONFLICT_NOT_RESOLVED", "must resolve it first"),
        ("DIRECTORY_REQUIRED", "must sign in with their work account"),
    ] {
        double.refuse("SendPasswordReset", refusal(Code::FailedPrecondition, reason, &[]));
        submit_signed_in(&double.gateway, ACCOUNT, "action=send-reset").await.says(sentence);
    }
}

#[tokio::test]
async fn a_missing_factor_and_a_removed_domain_are_diagnosed() {
    let double = help_desk().await;
    reasons_are(&double, &[DiagnosisReason::MfaNotSetUp, DiagnosisReason::DomainRemoved]);
    double.change_person(|person| {
        person.sign_in.directory_display_name = "Entra <1>".to_owned();
    });
    let page = account(&double).await;
    page.says("Two-step verification is required, but not set up");
    page.says("example.com was removed from the directory Entra &#60;1&#62;");
    page.does_not_say("value=\"send-reset\"");
    page.does_not_say("Open the directory");
    double.change_user(|reader| reader.is_platform_owner = true);
    account(&double).await.says("Open the directory");
}

#[tokio::test]
async fn unlocking_and_resuming_need_no_diagnosis() {
    let double = manager().await;
    double.refuse("explain_access", tonic::Status::unavailable(""));
    double.change_person(|person| person.sign_in.locked_until = LONG_AGO);
    account(&double).await.says("value=\"unlock\"");
    change_tom(&double, suspend);
    for path in [ACCOUNT, MEMBER] {
        browse_signed_in(&double.gateway, path).await.says("value=\"resume\"");
    }
}

#[tokio::test]
async fn an_incomplete_diagnosis_never_says_that_all_is_well() {
    let double = help_desk().await;
    give_member_an_address(&double);
    account(&double).await.says("Not everything could be checked");
    double.refuse("explain_access", tonic::Status::unavailable(""));
    for path in [ACCOUNT, MEMBER] {
        browse_signed_in(&double.gateway, path).await.says("Not everything could be checked");
    }
}

#[tokio::test]
async fn the_help_desk_learns_that_an_email_is_held_after_a_restore() {
    let double = help_desk().await;
    double.change(|invitation| {
        invitation.set_state(InvitationState::Pending);
        invitation.set_delivery_state(InvitationDeliveryState::Suppressed);
        invitation.delivery_reason = "restore_held".to_owned();
    });
    invitation_has(&double, DiagnosisReason::EmailUndelivered, "restore_held");
    let page = account(&double).await;
    page.says("it is held after a restore");
    page.does_not_say("spam folder");
}

#[tokio::test]
async fn the_help_desk_is_not_sent_to_the_organisation_about_a_blocked_address() {
    let double = help_desk().await;
    double.change(|invitation| {
        invitation.set_state(InvitationState::Pending);
        invitation.set_delivery_state(InvitationDeliveryState::Suppressed);
        invitation.delivery_reason = "manual".to_owned();
    });
    invitation_has(&double, DiagnosisReason::AddressSuppressed, "manual");
    double.change_person(|person| {
        person.diagnoses[0].set_actor(DiagnosisActor::PlatformAdministrator)
    });
    let page = account(&double).await;
    page.says("Ask an administrator of the platform.");
    page.does_not_say("name=\"resend\"");
    page.does_not_say("an administrator of that organisation");
}

#[tokio::test]
async fn the_help_desk_sees_and_resends_the_invitation_of_an_invitee() {
    let double = help_desk().await;
    change_tom(&double, |tom| tom.set_status(UserStatus::Invited));
    memberships_are(&double, &[]);
    let resend = "name=\"resend\" value=\"i1\">Resend</button>";
    for (found, reason, diagnosis, helps) in [
        (DiagnosisReason::InvitationPending, "", "ABC Holdings is not accepted yet", true),
        (DiagnosisReason::InvitationExpired, "", "ABC Holdings expired on 1 January 2020", true),
        (DiagnosisReason::AddressSuppressed, "address", "No email goes to this address", false),
        (DiagnosisReason::EmailUndelivered, "mailbox_full", "bounced: the mailbox is full.", true),
    ] {
        invitation_has(&double, found, reason);
        double.change(|invitation| {
            invitation.set_state(InvitationState::Pending);
            invitation.delivery_reason = reason.to_owned();
            if !reason.is_empty() {
                invitation.set_delivery_state(InvitationDeliveryState::Bounced);
            }
        });
        let page = account(&double).await;
        page.says(diagnosis);
        page.does_not_say("belongs to no organisation");
        assert_eq!(page.text.contains(resend), helps, "{diagnosis}");
    }
    // The invitation has another account now.
    let answer = submit_signed_in(&double.gateway, ACCOUNT, "resend=i1").await;
    assert_eq!(answer.header("location"), "/platform/users/u1?done=resend");
    assert_eq!(double.last_request::<ResendInvitationRequest>().id, "i1");
    double.refuse("ResendInvitation", refusal(Code::FailedPrecondition, "INVITER_LOST_RIGHT", &[]));
    let page = submit_signed_in(&double.gateway, ACCOUNT, "resend=i1").await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("Ask an administrator of the organisation.");
    double.deny_permissions();
    account(&double).await.does_not_say("name=\"resend\"");
}

#[tokio::test]
async fn an_invitee_is_found_after_their_unused_account_was_removed() {
    let double = help_desk().await;
    let removed =
        User { id: "u2".to_owned(), status: UserStatus::Disposed.into(), ..Default::default() };
    double.change_person(|person| person.user = Some(removed));
    double.refuse("GetSignInStatus", refusal(Code::NotFound, "USER_NOT_FOUND", &[]));
    memberships_are(&double, &[]);
    double.change(|invitation| {
        invitation.set_state(InvitationState::Expired);
        invitation.invitee_id = "u2".to_owned();
        invitation.email = "tom@example.com".to_owned();
    });
    invitation_has(&double, DiagnosisReason::InvitationExpired, "");
    let found = browse_signed_in(&double.gateway, "/search?query=tom").await;
    found.says(&format!("<a href=\"{ACCOUNT}\">Ada</a>"));
    let page = account(&double).await;
    page.says("Ada <span class=\"mark wait\">no account</span></h1>");
    page.says("The link to join ABC Holdings expired");
    assert_eq!(double.last_request::<ListDeliveriesRequest>().recipient, "tom@example.com");
}

#[tokio::test]
async fn a_manager_corrects_a_name() {
    let double = manager().await;
    account(&double).await.says("value=\"Tom &#60;A&#62;\"");
    let form = "action=name&display_name=+Tom+Adeyemi";
    let answer = submit_signed_in(&double.gateway, ACCOUNT, form).await;
    assert_eq!(answer.header("location"), format!("{ACCOUNT}?saved=1"));
    let request = double.last_request::<UpdateUserRequest>();
    let user = request.user.unwrap();
    assert_eq!((&*user.id, &*user.display_name), ("u2", "Tom Adeyemi"));
    assert_eq!(request.update_mask.unwrap().paths, ["display_name", "given_name", "family_name"]);
    let wrong = kernel::Fields::rejected("user.display_name", "expected a name");
    double.refuse("UpdateUser", service::invalid(&wrong));
    let page = submit_signed_in(&double.gateway, ACCOUNT, form).await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("Enter a name of at most 200 characters");
    page.says("value=\"Tom Adeyemi\"");
}

#[tokio::test]
async fn a_sole_owner_is_told_of_the_command_that_resets_factors() {
    let double = manager().await;
    double.change_person(|person| person.factors.factors = vec![Factor::default()]);
    account(&double).await.says("value=\"reset-factors\"");
    double.change_person(|person| person.factors.reset_needs_operator = true);
    let page = account(&double).await;
    page.says("<code>usher accounts reset-factors tom@example.com</code>");
    page.does_not_say("value=\"reset-factors\"");
    let alone = refusal(Code::FailedPrecondition, "NO_SECOND_ADMINISTRATOR", &[]);
    double.refuse("request_factor_reset", alone);
    let page = submit_signed_in(&double.gateway, ACCOUNT, "action=reset-factors").await;
    page.says("No second administrator could agree");
}

#[tokio::test]
async fn the_page_of_a_member_reads_the_subtree_and_not_the_account() {
    let double = Double::start().await;
    give_member_an_address(&double);
    double.deny_permissions();
    reasons_are(&double, &[DiagnosisReason::MembershipSuspended]);
    let page = browse_signed_in(&double.gateway, MEMBER).await;
    assert_eq!(double.last_request::<ExplainAccessRequest>().organisation_id, "o1");
    page.says("The membership in ABC Holdings is suspended");
    page.says("<dt>Last sign-in</dt>");
    page.does_not_say("/platform/users");
    let request = double.last_request::<ListMembershipsRequest>();
    assert_eq!((&*request.organisation_id, &*request.user_id), ("", "u1"));
    assert!(request.recursive && request.show_applications);
    let calls = double.calls().join(" ");
    for rpc in ["GetUser", "GetSignInStatus", "ListSignIns", "list_factors", "ListOwnInvitations"] {
        assert!(!calls.contains(rpc), "{calls}");
    }
}

#[tokio::test]
async fn the_pages_about_a_member_lead_to_the_person() {
    let double = Double::start().await;
    double.permissions_are(&["organisations.read", "members.read", "applications.grant"]);
    let access = "/organisations/o1/applications/a1/members/u1";
    let page = browse_signed_in(&double.gateway, access).await;
    page.says("<a href=\"/organisations/o1/members/u1\">All about this person</a>");
    let page = browse_signed_in(&double.gateway, MEMBER).await;
    page.says("href=\"/platform/users/u1\">Open the account</a>");
}

#[tokio::test]
async fn codes_count_as_a_second_step() {
    let double = help_desk().await;
    account(&double).await.says("No authenticator app or passkey");
    let policy = SignInPolicy { sign_in_factor: SignInFactor::Code.into(), ..Default::default() };
    double.change_person(|person| person.factors.sign_in_policy = Some(policy));
    account(&double).await.says("Codes by SMS or email");
}
