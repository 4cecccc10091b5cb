//! How each reason comes about, and what its actor does about it.

use api::{
    identity::v1::{ReplaceEmailRequest, challenge_service_client::ChallengeServiceClient},
    notification::v1::{
        DeleteSuppressionRequest, suppression_service_client::SuppressionServiceClient,
    },
    organisation::v1::{
        DiagnosisReason::{self as Reason, *},
        MappedApplication,
    },
};
use kernel::{Clock, Duration, ManualClock};
use serde_json::json;
use stories::{PASSWORD, Provisioning, running_clock, stopped_clock};
use testkit::{Reply, with_token};

use super::case::{Case, TOM};
use crate::{directories::sign_in_by_sso, openid::scene::text, second_factors::enter_code};

const ADMIN: &str = "organisation_administrator";
const STAFF: &str = "platform_administrator";
const NEW: &str = "thomas@example.com";

/// Makes a state, checks its diagnosis, lets the actor act, and checks that Tom gets in.
pub async fn check(reason: Reason) {
    println!("{reason:?}");
    let clock = match reason {
        // The first lockout is short.
        LockedByPasswords => stopped_clock(),
        // The import is a process of its own.
        LockedByCodes | AddressUnverified | AddressReleased | DirectoryConflict | NoMembership => {
            ManualClock::running_from(Clock::System.now())
        }
        _ => running_clock(),
    };
    let case = &mut Box::pin(Case::set(clock)).await;
    match reason {
        Unspecified => unreachable!("it is no state"),
        AccountSuspended | EmailDisputed | LockedByPasswords | PasswordRequired | MfaNotSetUp => {
            Box::pin(of_account(case, reason)).await
        }
        LockedByCodes | AddressUnverified | AddressReleased | DirectoryConflict => {
            Box::pin(of_import(case, reason)).await
        }
        AccountDeactivated | DomainRemoved | NoMappedGroup => {
            Box::pin(of_directory(case, reason)).await
        }
        OrganisationArchived
        | OrganisationSuspended
        | MembershipSuspended
        | MembershipEnded
        | NoApplicationAccess => Box::pin(of_member(case, reason)).await,
        NoAccount | NoMembership | MembershipNotStarted | AwaitingApproval | NotApproved => {
            Box::pin(of_newcomer(case, reason)).await
        }
        ApplicationNotBooked | ApplicationUnavailable => Box::pin(of_booking(case, reason)).await,
        InvitationPending | InvitationExpired | InvitationRevoked | InvitationDeclined
        | InviterLostRights | DomainNotAllowed => Box::pin(of_invitation(case, reason)).await,
        JoinLinkUnusable => Box::pin(of_join_link(case)).await,
        MembershipOutlastsOffer => Box::pin(of_dates(case)).await,
        EmailQueued | EmailDelayed | EmailUndelivered | AddressSuppressed => {
            Box::pin(of_email(case, reason)).await
        }
    }
    case.is_free().await;
    case.page_says_that_all_is_well().await;
}

async fn of_account(case: &mut Case, reason: Reason) {
    let tom = case.join().await;
    let visitor = case.scene.platform.anonymous();
    match reason {
        AccountSuspended => {
            case.change_account(&tom, json!({ "status": "suspended" })).await;
            case.is_stuck(reason, STAFF, "The account is suspended").await;
            case.change_account(&tom, json!({ "status": "active" })).await;
        }
        EmailDisputed => {
            let cookie = visitor.sign_in_at_the_page(TOM, PASSWORD).await;
            let change = json!({ "email": NEW, "password": PASSWORD });
            case.tom().await.post("/api/me/email", &change).await.expect(204);
            let confirmation = case.scene.platform.link_mailed_to(NEW).await;
            visitor.submit_with_cookie(&confirmation, &[], &cookie).await;
            visitor.submit_with_cookie(&case.link("/undo-address/", 1).await, &[], "").await;
            case.email = NEW.to_owned();
            case.is_stuck(reason, STAFF, "claimed from two email addresses").await;
            case.change_account(&tom, json!({ "email": NEW })).await;
            case.choose_password().await;
        }
        LockedByPasswords => {
            for _ in 0..12 {
                visitor.try_sign_in(TOM, "not the password of Tom").await;
            }
            case.is_stuck(reason, "help_desk", "Locked after wrong passwords").await;
            case.help_desk.post(&format!("/api/users/{tom}/unlock"), &json!({})).await.expect(204);
        }
        PasswordRequired => {
            case.change_account(&tom, json!({ "must_change_password": true })).await;
            case.is_stuck(reason, "person", "must choose a new password").await;
            case.choose_password().await;
        }
        _ => {
            case.change_school(json!({ "sign_in_policy": { "sign_in_factor": "strong" } })).await;
            case.is_stuck(reason, "person", "is required, but not set up").await;
            let challenge = case.challenge().await;
            let token = json!({ "challenge_token": challenge });
            // The attempt at the sign-in page has got the first code.
            case.scene.platform.nth_code_to(TOM, 1).await;
            visitor.post("/api/factor-challenges/send-code", &token).await.expect(200);
            case.answer(&challenge, &case.scene.platform.nth_code_to(TOM, 2).await).await;
            let read = visitor.post("/api/factor-challenges/read", &token).await.expect(200);
            let url = text(&read["app_url"]);
            assert!(case.answer(&challenge, &case.code_of(&url)).await.is_some());
            case.authenticator = Some(url);
            // A code works only once.
            case.pass(Duration::minutes(1)).await;
        }
    }
}

/// The trust's administrator does not see the application meanwhile.
async fn of_booking(case: &mut Case, reason: Reason) {
    let settings = json!({
        "display_name": "Invoices",
        "redirect_urls": [crate::openid::scene::CALLBACK],
        "for_organisations_below": true,
        "limited": true,
    });
    let path = format!("/api/organisations/{}/applications", kernel::Uuid::nil());
    let created = case.scene.owner.post(&path, &settings).await.expect(201);
    case.application.id = text(&created["application"]["id"]);
    let booking =
        format!("/api/organisations/{}/bookings/{}", case.scene.trust, case.application.id);
    case.scene.owner.put(&booking, &json!({})).await.expect(200);
    if reason == ApplicationUnavailable {
        case.invite(&case.admin, json!({})).await;
        case.link("/invitations/", 1).await;
        case.scene.owner.delete(&booking).await.expect(204);
        let list = format!("/organisations/{}/invitations", case.scene.school);
        assert!(case.admin_sees(&list, "on hold: application not available").await);
        case.scene.owner.put(&booking, &json!({})).await.expect(200);
        case.enrol(1).await;
        return;
    }
    case.join().await;
    case.scene.owner.delete(&booking).await.expect(204);
    let answer = case.explain().await;
    let first = &answer["diagnoses"][0];
    assert_eq!(first["reason"], "application_not_booked");
    assert!(first["is_blocking"] == true && first["actor"] == STAFF, "{answer}");
    case.tom_reads("has not booked this application").await;
    case.scene.owner.put(&booking, &json!({})).await.expect(200);
}

async fn of_import(case: &mut Case, reason: Reason) {
    if reason == LockedByCodes {
        let secret = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
        let tom = case
            .import_member(json!({ "email_verified": true, "totp": [{ "secret": secret }] }))
            .await;
        case.authenticator = Some(format!("otpauth://totp/Old?secret={secret}"));
        for _ in 0..12 {
            case.answer(&case.challenge().await, "000000").await;
        }
        case.is_stuck(reason, "help_desk", "Locked after wrong codes").await;
        case.help_desk.post(&format!("/api/users/{tom}/unlock"), &json!({})).await.expect(204);
        return;
    }
    let tom = case.import_member(json!({ "email_verified": reason == DirectoryConflict })).await;
    if reason == AddressUnverified {
        case.is_stuck(reason, "person", "is not confirmed").await;
        // The attempt at the sign-in page has got the first code.
        case.scene.platform.nth_code_to(TOM, 1).await;
        enter_code(&case.scene.platform, &case.challenge().await, TOM, 2).await;
        return;
    }
    let directory = Provisioning::at(&case.scene.platform).await;
    let owner = case.scene.platform.owner().await;
    let conflicts = format!("/api/directories/{}/conflicts", directory.directory);
    let resolve = async |decision: &str| {
        let id = text(&owner.get(&conflicts).await.expect(200)["conflicts"][0]["id"]);
        let path = format!("/api/directory-conflicts/{id}/resolve");
        owner.post(&path, &json!({ "decision": decision })).await.expect(204);
    };
    if reason == DirectoryConflict {
        // The provider makes the subject from the address as it is typed, so Tom comes back with another subject.
        directory.vouch_for(&tom).await;
        sign_in_by_sso(&case.scene, &directory.issuer, "Tom@staff.example").await;
        sign_in_by_sso(&case.scene, &directory.issuer, TOM).await;
        case.directory = Some(directory);
        case.is_stuck(reason, "platform_owner", "open conflict with the directory Entra").await;
        return resolve("same_person").await;
    }
    // Two users want the account, so the platform owner is asked.
    directory.scim.create_user(TOM, "Thomas").await;
    let namesake = json!({ "userName": "tom2", "emails": [{ "value": TOM }] });
    directory.scim.create("/Users", &namesake).await;
    resolve("different_person").await;
    case.change_account(&tom, json!({ "status": "active" })).await;
    case.email = text(&owner.get(&format!("/api/users/{tom}")).await.expect(200)["email"]);
    case.is_stuck(reason, "platform_owner", "The account has no email address").await;
    let request =
        ReplaceEmailRequest { user_id: tom, email: NEW.to_owned(), password: PASSWORD.to_owned() };
    let mut challenges = ChallengeServiceClient::new(case.scene.platform.identity());
    challenges.replace_email(with_token(owner.token(), request)).await.expect("an address");
    case.email = NEW.to_owned();
    case.choose_password().await;
}

async fn of_directory(case: &mut Case, reason: Reason) {
    case.directory = Some(Provisioning::at(&case.scene.platform).await);
    let directory = case.directory.as_ref().expect("a directory");
    let user = json!({ "userName": TOM, "displayName": "Tom", "externalId": kernel::random_id() });
    let tom = directory.scim.create("/Users", &user).await;
    let mut mapping = directory.draft("Staff", &case.scene.school, "user");
    let application_id = case.application.id.clone();
    mapping.applications.push(MappedApplication { application_id, roles: vec!["user".to_owned()] });
    directory.create_mapping(mapping).await;
    if reason == NoMappedGroup {
        case.is_stuck(reason, "identity_provider", "in no group that gives access").await;
        case.tom_reads("in no group that gives access").await;
    }
    directory.scim.create_group("Staff", &[&tom]).await;
    case.is_free().await;
    if reason == AccountDeactivated {
        directory.scim.set_active(&tom, false).await;
        case.is_stuck(reason, "identity_provider", "has deactivated the account").await;
        directory.expect_roles(&case.scene.school, &tom, &[]).await;
        directory.scim.set_active(&tom, true).await;
    } else if reason == DomainRemoved {
        let path = format!("/api/directories/{}", directory.directory);
        directory.owner.patch(&path, &json!({ "domains": ["other.example"] })).await.expect(200);
        case.is_stuck(reason, "platform_owner", "was removed from the directory").await;
        directory.owner.patch(&path, &json!({ "domains": ["staff.example"] })).await.expect(200);
    }
}

async fn of_member(case: &Case, reason: Reason) {
    let tom = case.join().await;
    let member = case.member_path(&tom);
    let page = member.trim_start_matches("/api");
    match reason {
        OrganisationArchived => {
            case.change_school(json!({ "archived": true })).await;
            case.is_stuck(reason, ADMIN, "School is closed").await;
            case.tom_reads("School is closed").await;
            case.change_school(json!({ "archived": false })).await;
        }
        OrganisationSuspended => {
            let root = format!("/api/organisations/{}", case.scene.trust);
            case.scene.owner.post(&format!("{root}/suspend"), &json!({})).await.expect(200);
            case.is_stuck(reason, STAFF, "suspended").await;
            case.scene.owner.post(&format!("{root}/resume"), &json!({})).await.expect(200);
        }
        MembershipSuspended => {
            case.admin.patch(&member, &json!({ "status": "suspended" })).await.expect(200);
            case.is_stuck(reason, ADMIN, "The membership in School is suspended").await;
            assert!(case.admin_sees(page, "The membership in School is suspended").await);
            case.tom_reads("Your membership in School is suspended").await;
            case.tom_reads("You cannot use Wiki at the moment").await;
            case.change_school(json!({ "help_text": "Call the office" })).await;
            case.tom_reads("Call the office").await;
            let sibling =
                case.scene.owner.create_organisation("Oakwood", Some(&case.scene.trust)).await;
            let invitation = case.admin.invite(&sibling, TOM, "user").await;
            case.tom().await.set_state(&invitation, "accepted").await.expect(200);
            let there = format!("/organisations/{sibling}/members/{tom}");
            assert!(case.admin_sees(&there, "The membership in School is suspended").await);
            case.admin.patch(&member, &json!({ "status": "active" })).await.expect(200);
        }
        MembershipEnded => {
            case.admin.delete(&member).await.expect(204);
            case.is_stuck(reason, ADMIN, "The membership in School ended").await;
            case.tom_reads("Your membership in School ended").await;
            case.join_again().await;
        }
        _ => {
            case.admin.delete(&case.access_path(&tom)).await.expect(204);
            case.is_stuck(reason, ADMIN, "No access to Wiki").await;
            assert!(case.admin_sees(page, "No access to Wiki").await);
            case.tom_reads("Ask for access").await;
            let wish = json!({ "organisation_id": case.scene.school, "application_id": case.application.id });
            case.tom().await.post("/api/access-requests", &wish).await.expect(201);
            case.is_stuck(AwaitingApproval, "approver", "Access to Wiki awaits approval").await;
            case.admin.put(&case.access_path(&tom), &json!({})).await.expect(200);
        }
    }
}

async fn of_newcomer(case: &mut Case, reason: Reason) {
    match reason {
        NoAccount => {
            case.is_stuck(reason, ADMIN, "").await;
            case.join().await;
        }
        NoMembership => {
            case.import(json!({ "email_verified": true })).await;
            case.is_stuck(reason, ADMIN, "has no membership and no invitation").await;
            case.tom_reads("not a member").await;
            case.join_again().await;
        }
        MembershipNotStarted => {
            case.invite(&case.admin, json!({ "membership_valid_from": "2026-03-01T12:00:00Z" }))
                .await;
            let tom = case.enrol(1).await;
            case.is_stuck(reason, ADMIN, "starts on 1 March 2026").await;
            case.tom_reads("starts on 1 March 2026").await;
            let page = format!("/organisations/{}/members/{tom}", case.scene.school);
            assert!(case.admin_sees(&page, "Start now").await);
            let url = case.admin.url(&page);
            case.admin.submit_with_cookie(&url, &[("action", "start")], &case.admin_cookie).await;
        }
        _ => {
            case.change_school(json!({ "invitation_policy": { "approval_required": true } })).await;
            case.join().await;
            let decide = async |status: &str| {
                let found = case.is_stuck(AwaitingApproval, "approver", "awaits approval").await;
                case.tom_reads("Your request at School awaits approval").await;
                let path = format!("/api/access-requests/{}", text(&found["access_request_id"]));
                case.scene
                    .owner
                    .patch(&path, &json!({ "status": status, "reason": "Checked" }))
                    .await
                    .expect(200);
            };
            if reason == NotApproved {
                decide("rejected").await;
                case.is_stuck(reason, ADMIN, "was not approved").await;
                case.tom_reads("was not approved").await;
                case.join_again().await;
            }
            decide("approved").await;
        }
    }
}

/// The role of the link becomes administrative.
async fn of_join_link(case: &mut Case) {
    let school = &case.scene.school;
    let roles = format!("/api/organisations/{}/roles", case.scene.trust);
    let role =
        json!({ "key": "pupil", "display_name": "Pupil", "permissions": ["organisations.read"] });
    let role = text(&case.scene.owner.post(&roles, &role).await.expect(201)["id"]);
    let wish = json!({
        "allowed_domains": [TOM.split_once('@').expect("an address").1],
        "roles": ["pupil"],
        "application_id": case.application.id,
        "application_roles": ["user"],
    });
    let links = format!("/api/organisations/{school}/join-links");
    let url = text(&case.admin.post(&links, &wish).await.expect(201)["url"]);
    case.scene.platform.anonymous().submit(&url, &[("email", TOM)]).await;
    case.link("/invitations/", 1).await;
    let more = json!({ "permissions": ["organisations.read", "members.read", "members.remove"] });
    case.scene.owner.patch(&format!("/api/roles/{role}"), &more).await.expect(200);
    let stuck = case.is_stuck(JoinLinkUnusable, ADMIN, "no longer lets the person in").await;
    let list = format!("/organisations/{school}/invitations");
    assert!(case.admin_sees(&list, "on hold: join link").await);
    case.admin.set_state(&text(&stuck["invitation_id"]), "revoked").await.expect(200);
    case.invite(&case.admin, json!({})).await;
    case.enrol(2).await;
}

async fn of_dates(case: &mut Case) {
    let school = case.scene.school.clone();
    case.scene.platform.member(&case.admin, &school, TOM, "user").await;
    let until = json!({ "membership_expires_at": "2036-07-31T12:00:00Z" });
    let invitation = case.invite(&case.admin, until).await;
    case.is_stuck(MembershipOutlastsOffer, ADMIN, "has other dates than the membership").await;
    let list = format!("/organisations/{school}/invitations");
    assert!(case.admin_sees(&list, "on hold: member for longer").await);
    let (status, page) =
        case.scene.platform.anonymous().open(&case.link("/invitations/", 2).await).await;
    assert!(status == 403 && page.contains("change its dates"), "{page}");
    let path = format!("/api/organisation-invitations/{invitation}");
    case.admin.patch(&path, &json!({ "membership_expires_at": null })).await.expect(200);
    case.tom().await.set_state(&invitation, "accepted").await.expect(200);
}

async fn of_invitation(case: &mut Case, reason: Reason) {
    let school = case.scene.school.clone();
    let head = case.scene.platform.member(&case.admin, &school, "head@example.com", "admin").await;
    let invitation = case.invite(&head, json!({})).await;
    let link = case.link("/invitations/", 1).await;
    case.is_stuck(InvitationPending, "person", "is not accepted yet").await;
    let list = format!("/organisations/{school}/invitations");
    match reason {
        InvitationExpired => {
            case.scene.platform.wait_for_deliveries().await;
            case.pass(Duration::hours(49)).await;
            case.is_stuck(reason, ADMIN, "The link to join School expired").await;
            case.reissue(&invitation).await;
        }
        InvitationRevoked => {
            head.set_state(&invitation, "revoked").await.expect(200);
            case.is_stuck(reason, ADMIN, "was revoked on").await;
            case.invite(&case.admin, json!({})).await;
        }
        InvitationDeclined => {
            head.submit_with_cookie(&format!("{link}/decline"), &[], "").await;
            case.is_stuck(reason, ADMIN, "was declined on").await;
            case.invite(&case.admin, json!({})).await;
        }
        InviterLostRights => {
            let id = text(&head.get("/api/me").await.expect(200)["id"]);
            case.admin.delete(&case.member_path(&id)).await.expect(204);
            case.is_stuck(reason, ADMIN, "The inviter has lost their rights").await;
            assert_eq!(case.scene.platform.anonymous().open(&link).await.0, 410);
            assert!(case.admin_sees(&list, "on hold: sender can no longer invite").await);
            let members = format!("/organisations/{school}/members");
            assert!(case.admin_sees(&members, "on hold: sender can no longer invite").await);
            let people = format!("/organisations/{school}/applications/{}", case.application.id);
            assert!(case.admin_sees(&people, "on hold: sender can no longer invite").await);
            let path = format!("/api/organisation-invitations/take-over?organisation_id={school}");
            case.admin.post(&path, &json!({})).await.expect(200);
        }
        DomainNotAllowed => {
            case.change_school(
                json!({ "invitation_policy": { "allowed_domains": ["example.com"] } }),
            )
            .await;
            case.is_stuck(reason, ADMIN, "no longer allows the invited address").await;
            assert!(case.admin_sees(&list, "on hold: address not allowed").await);
            case.change_school(json!({ "invitation_policy": { "allowed_domains": [] } })).await;
        }
        _ => {}
    }
    let has_new_link = matches!(reason, InvitationExpired | InvitationRevoked | InvitationDeclined);
    case.enrol(1 + usize::from(has_new_link)).await;
}

async fn of_email(case: &mut Case, reason: Reason) {
    match reason {
        EmailQueued => case.sink().reply_to(TOM, Reply::Hold, 1),
        EmailDelayed => case.sink().reply_to(TOM, Reply::Delay, 100),
        EmailUndelivered => case.sink().reply_to(TOM, Reply::Refuse, 1),
        _ => case.suppress().await,
    }
    let invitation = case.invite(&case.admin, json!({})).await;
    if matches!(reason, EmailQueued | EmailDelayed) {
        case.is_stuck(reason, STAFF, "has not been sent yet").await;
        case.sink().accept_all();
        if reason == EmailDelayed {
            case.pass(Duration::minutes(20)).await;
        }
    } else {
        if reason == AddressSuppressed {
            case.is_stuck(reason, STAFF, "No email goes to this address").await;
            let request = DeleteSuppressionRequest { email: TOM.to_owned() };
            let mut list = SuppressionServiceClient::new(case.scene.platform.notification());
            list.delete_suppression(with_token(case.scene.owner.token(), request))
                .await
                .expect("a lift");
        }
        case.is_stuck(EmailUndelivered, ADMIN, "did not arrive").await;
        case.reissue(&invitation).await;
    }
    case.enrol(1).await;
}
