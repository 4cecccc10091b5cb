//! The drafts and the conflicts of directories.

use api::{
    identity::v1::{DirectoryConflictKind as Kind, *},
    organisation::v1::*,
};
use tonic::Code;

use super::{
    double::Double,
    invite::{browse_signed_in, refusal, submit_signed_in},
    provisioning::{open, owner},
    *,
};

const LIST: &str = "/platform/directories";
const PAGE: &str = "/platform/directories/d1";
const CONFLICTS: &str = "/platform/directories/d1/conflicts";
const CONFLICT: &str = "/platform/directories/d1/conflicts/c1";

fn account(id: &str) -> Option<User> {
    Some(User { id: id.to_owned(), email: format!("{id}@staff.example"), ..Default::default() })
}

fn conflict(kind: Kind) -> DirectoryConflict {
    DirectoryConflict {
        id: "c1".to_owned(),
        kind: kind.into(),
        display_name: "John <S>".to_owned(),
        account: account("jane"),
        can_be_same: true,
        can_be_different: true,
        ..Default::default()
    }
}

async fn ask(double: &Double, conflict: DirectoryConflict, decision: &str) -> Answer {
    double.conflicts_are(vec![conflict], "");
    open(double, &format!("{CONFLICT}?decision={decision}")).await
}

#[tokio::test]
async fn a_draft_has_no_provisioning_and_is_activated_after_its_trial() {
    let double = owner().await;
    double.change_directory(|it| it.is_draft = true);
    submit_signed_in(&double.gateway, &format!("{LIST}/new"), "display_name=Entra").await;
    assert!(double.last_request::<CreateDirectoryDraftRequest>().directory.is_some());
    open(&double, LIST).await.says(">Draft<");
    let page = open(&double, PAGE).await;
    for text in [">Draft<", "name=\"issuer\"", "id=\"redirect_url\"", "value=\"trial\""] {
        page.says(text);
    }
    page.does_not_say("value=\"activate\"");
    page.does_not_say("/provisioning");
    let refused = browse_signed_in(&double.gateway, &format!("{PAGE}/provisioning")).await;
    refused.is_page(StatusCode::CONFLICT);
    refused.says("Activate it on its page first.");

    for (form, added) in [
        ("issuer=x&client_secret=", &["issuer"][..]),
        ("issuer=x&client_secret=y", &["client_secret", "issuer"]),
        ("client_secret=", &[]),
    ] {
        submit_signed_in(&double.gateway, PAGE, form).await;
        let mask = double.last_request::<UpdateDirectoryRequest>().update_mask.unwrap();
        assert_eq!(&mask.paths[13..], added, "{form}");
    }
    double.change_directory(|it| it.has_passed_trial = true);
    open(&double, PAGE).await.says("value=\"activate\"");
    double.refuse("activate_directory", refusal(Code::FailedPrecondition, "TRIAL_REQUIRED", &[]));
    let early = submit_signed_in(&double.gateway, PAGE, "action=activate").await;
    early.says("No trial sign-in has passed");
}

#[tokio::test]
async fn the_owner_is_warned_of_a_secret_and_changes_its_date() {
    let double = owner().await;
    open(&double, "/").await.does_not_say("due for renewal");
    double.change_directory(|it| it.is_secret_expiring = true);
    for path in ["/", LIST, PAGE] {
        open(&double, path).await.says("due for renewal");
    }
    double.change_directory(|it| it.is_secret_refused = true);
    open(&double, "/").await.says("refuses the client secret");
    for date in ["2031-09-01", ""] {
        let form = format!("client_secret_expires_on={date}");
        submit_signed_in(&double.gateway, PAGE, &form).await;
        let request = double.last_request::<UpdateDirectoryRequest>();
        assert_eq!(request.directory.unwrap().client_secret_expires_on, date);
        let paths = request.update_mask.unwrap().paths;
        for field in ["client_secret_expires_on", "scope", "form_post"] {
            assert!(paths.iter().any(|path| path == field), "{field} can be cleared");
        }
    }
}

#[tokio::test]
async fn the_list_is_read_in_pages_that_keep_the_search() {
    let double = owner().await;
    double.change_directory(|directory| directory.has_conflicts = Some(true));
    let page = open(&double, &format!("{LIST}?query=oil&state=conflicts&page_token=p1")).await;
    page.says("?query=oil&#38;state=conflicts&#38;order=&#38;page_token=p2");
    let expected = ListDirectoriesRequest {
        page_size: 50,
        page_token: "p1".to_owned(),
        query: "oil".to_owned(),
        with_conflicts: true,
        with_secret_warning: false,
        root_id: String::new(),
    };
    assert_eq!(double.last_request::<ListDirectoriesRequest>(), expected);
}

#[tokio::test]
async fn rest_returns_a_list_above_the_default_limit_of_grpc() {
    let double = Double::start().await;
    double.change_directory(|it| it.authorities = "a".repeat(4 << 20));
    assert_eq!(call(&double.gateway, "GET", "/api/directories", "").await.status, StatusCode::OK);
}

#[tokio::test]
async fn rest_creates_a_draft_and_changes_its_issuer() {
    let double = Double::start().await;
    call(&double.gateway, "POST", "/api/directory-drafts", r#"{"issuer":"y"}"#).await;
    assert_eq!(double.last_request::<CreateDirectoryDraftRequest>().directory.unwrap().issuer, "y");
    let patch = || call(&double.gateway, "PATCH", "/api/directories/d1", r#"{"issuer":"x"}"#);
    patch().await;
    let mask = double.last_request::<UpdateDirectoryRequest>().update_mask.unwrap();
    assert_eq!(mask.paths, ["issuer"]);
    let fields = kernel::Fields::rejected("update_mask", "only a draft");
    double.refuse("update_directory", service::invalid(&fields));
    assert_eq!(patch().await.json()["errors"][0]["field"], "issuer");
    call(&double.gateway, "POST", "/api/directories/d1/activate", "").await;
    assert_eq!(double.last_request::<ActivateDirectoryRequest>().id, "d1");
}

#[tokio::test]
async fn conflicts_are_listed_with_both_sides_and_only_the_possible_decisions() {
    let double = owner().await;
    open(&double, LIST).await.does_not_say("Conflicts");
    open(&double, "/").await.does_not_say("conflicts");
    open(&double, CONFLICTS).await.says("There is no open conflict.");
    let twins = DirectoryConflict {
        own_account: account("john"),
        can_be_same: false,
        ..conflict(Kind::Successor)
    };
    double.conflicts_are(vec![twins; 4], "p2");
    double.change_directory(|it| it.has_conflicts = Some(true));
    open(&double, LIST).await.says(">Conflicts<");
    let start = open(&double, "/").await;
    start.says("has open conflicts");
    start.says("directories?state=conflicts");
    assert!(double.last_request::<ListDirectoriesRequest>().with_conflicts);
    for (path, count, more) in [
        (PAGE, 3, "Show all conflicts"),
        (&*format!("{PAGE}/provisioning"), 3, "Show all conflicts"),
        (CONFLICTS, 4, "conflicts?page_token=p2"),
    ] {
        let page = open(&double, path).await;
        for text in ["John &#60;S&#62;", "users/jane\"", "users/john\"", "cannot be merged", more] {
            page.says(text);
        }
        assert_eq!(page.text.matches("c1?decision=different").count(), count, "{path}");
        page.does_not_say("decision=same");
    }
    let disputed = User { email_dispute: Some(EmailDispute::default()), ..Default::default() };
    let of_owner = User { is_platform_owner: true, ..Default::default() };
    for (account, step) in
        [(disputed, "decide the dispute first"), (of_owner, "cannot be handed over")]
    {
        let stuck = DirectoryConflict { account: Some(account), ..Default::default() };
        double.conflicts_are(vec![stuck], "");
        let page = open(&double, PAGE).await;
        page.says(step);
        page.does_not_say("?decision=");
    }
    // Open conflicts may follow any number of empty pages.
    double.conflicts_are(Vec::new(), "p2");
    open(&double, PAGE).await.says("Show all conflicts");
    assert_eq!(double.last_request::<ListDirectoryConflictsRequest>().page_token, "p2");
}

#[tokio::test]
async fn same_person_first_shows_what_passes_and_what_is_removed() {
    let double = owner().await;
    let membership = Membership {
        organisation_display_name: "Hillside".to_owned(),
        role_display_names: vec!["owner".to_owned()],
        applications: vec![MemberApplication {
            display_name: "Payroll".to_owned(),
            role_display_names: vec!["Payee".to_owned()],
            ..Default::default()
        }],
        ..Default::default()
    };
    let former = FormerSubject { source: "auth0".to_owned(), subject: "s-17".to_owned() };
    double.change_person(|person| {
        person.memberships = Some(ListSubjectMembershipsResponse {
            memberships: vec![membership],
            former_subjects: vec![former],
            ..Default::default()
        });
    });
    let account = account("jane").map(|it| User {
        email_unverified: true,
        status: UserStatus::Suspended.into(),
        suspension_causes: vec![SuspensionCause::Administrator.into()],
        ..it
    });
    let page = ask(&double, DirectoryConflict { account, ..conflict(Kind::Successor) }, "same");
    let page = page.await;
    for text in ["Hillside", ">Owner<", "Payroll</bdi>: Payee", "s-17", "number are removed"] {
        page.says(text);
    }
    page.says("stays suspended, even if the directory sends the person as active");
    let request = double.last_request::<ListSubjectMembershipsRequest>();
    assert!(request.user_id == "jane" && request.show_applications && request.show_former_subjects);
    ask(&double, conflict(Kind::Successor), "same").await.does_not_say("number are removed");
    for (email, is_renamed) in [("jane@staff.example", false), ("new@staff.example", true)] {
        let conflict = DirectoryConflict { email: email.to_owned(), ..conflict(Kind::Successor) };
        let page = ask(&double, conflict, "same").await;
        assert_eq!(page.text.contains(&format!("address becomes {email}")), is_renamed);
    }
    assert!(double.calls().iter().all(|it| !it.starts_with("resolve")));
}

#[tokio::test]
async fn different_person_says_what_becomes_of_the_account() {
    let double = owner().await;
    let effects = ["stays as it is", "gets new@staff.example as soon as", "and is suspended"];
    for (is_predecessor, recorded, expected) in
        [(true, "", 0), (false, "new@staff.example", 1), (false, "", 2)]
    {
        let conflict = DirectoryConflict {
            is_predecessor,
            recorded_email: recorded.to_owned(),
            account: account("jane").map(|jane| User { status: UserStatus::Active.into(), ..jane }),
            ..conflict(Kind::Successor)
        };
        let page = ask(&double, conflict, "different").await;
        for (number, effect) in effects.iter().enumerate() {
            assert_eq!(page.text.contains(effect), number == expected, "{expected}: {effect}");
        }
        assert_eq!(page.text.contains("this locks them out"), expected == 2, "{expected}");
    }
}

#[tokio::test]
async fn only_same_person_suspends_the_successor_of_an_inactive_person() {
    let double = owner().await;
    let conflict =
        DirectoryConflict { is_inactive: true, is_predecessor: true, ..conflict(Kind::Successor) };
    let page = ask(&double, conflict.clone(), "different").await;
    page.says("stays as it is");
    page.does_not_say("is suspended");
    ask(&double, conflict, "same").await.says("as inactive, so the account is suspended");
}

#[tokio::test]
async fn a_late_delete_and_a_deactivation_ask_whether_the_person_has_left() {
    let double = owner().await;
    for (kind, decision, label, effect) in [
        (Kind::Deactivation, "same", "Has left", "stays suspended"),
        (Kind::Deactivation, "different", "Still here", "no longer suspends the account"),
        (Kind::LateDelete, "same", "Has left", "is deactivated"),
        (Kind::LateDelete, "different", "Still here", "stays as it is"),
    ] {
        let page = ask(&double, conflict(kind), decision).await;
        page.says(effect);
        page.does_not_say("that the person gets");
        open(&double, PAGE).await.says(label);
    }
    let form = "decision=same&effects=conflict-left.deactivates";
    let answer = submit_signed_in(&double.gateway, CONFLICT, form).await;
    open(&double, answer.header("location")).await.says("Nothing needs to be done");
}

#[tokio::test]
async fn a_decision_leads_to_the_next_step() {
    let double = owner().await;
    let same = "decision=same&effects=conflict-same.gets+conflict-same.sso";
    let different = "decision=different&effects=conflict-different.stays+conflict-different.new";
    let decide = async |form: &str| {
        let answer = submit_signed_in(&double.gateway, CONFLICT, form).await;
        open(&double, answer.header("location")).await
    };
    let decision = || double.last_request::<ResolveDirectoryConflictRequest>().decision();
    decide(same).await.says("resolved already");
    // The page has said that the account stays as it is. By now, the decision would suspend it.
    double.conflicts_are(vec![conflict(Kind::Successor)], "");
    decide(different).await.says("Nothing was changed");
    double.conflicts_are(vec![DirectoryConflict { is_sso: true, ..conflict(Kind::Successor) }], "");
    decide(same).await.says("must now sign in again");
    assert_eq!(decision(), ConflictDecision::SamePerson);
    let predecessor = DirectoryConflict { is_predecessor: true, ..conflict(Kind::Successor) };
    double.conflicts_are(vec![predecessor], "");
    decide(different).await.says("Nothing needs to be done");
    assert_eq!(decision(), ConflictDecision::DifferentPerson);

    let listed = call(&double.gateway, "GET", "/api/directories/d1/conflicts", "").await;
    assert_eq!(listed.json()["conflicts"][0]["kind"], "successor");
    let path = "/api/directory-conflicts/c1/resolve";
    let answer = call(&double.gateway, "POST", path, r#"{"decision":"same_person"}"#).await;
    assert_eq!(answer.status, StatusCode::NO_CONTENT);
    assert_eq!(decision(), ConflictDecision::SamePerson);
}

#[tokio::test]
async fn the_default_for_equal_ids_holds_until_the_box_is_changed() {
    let double = owner().await;
    let new = format!("{LIST}/new");
    open(&double, &new).await.does_not_say("requires_equal_ids");
    submit_signed_in(&double.gateway, &new, "display_name=Entra").await;
    let draft = double.last_request::<CreateDirectoryDraftRequest>().directory.unwrap();
    assert_eq!(draft.requires_equal_ids, None);
    call(&double.gateway, "POST", "/api/directories", r#"{"issuer":"y"}"#).await;
    let created = double.last_request::<CreateDirectoryRequest>().directory.unwrap();
    assert_eq!(created.requires_equal_ids, None);

    double.change_directory(|directory| directory.requires_equal_ids = Some(true));
    let page = open(&double, PAGE).await;
    page.says("name=\"stored_equal_ids\" value=\"1\"");
    page.says("name=\"requires_equal_ids\" type=\"checkbox\" value=\"1\" checked");
    let sent = || {
        let request = double.last_request::<UpdateDirectoryRequest>();
        let paths = request.update_mask.unwrap().paths;
        let is_named = paths.iter().any(|path| path == "requires_equal_ids");
        is_named.then(|| request.directory.unwrap().requires_equal_ids.unwrap())
    };
    for (form, expected) in [
        ("stored_equal_ids=1&requires_equal_ids=1", None),
        ("stored_equal_ids=1", Some(false)),
        ("requires_equal_ids=1", Some(true)),
        ("display_name=Entra", None),
    ] {
        submit_signed_in(&double.gateway, PAGE, form).await;
        assert_eq!(sent(), expected, "{form}");
    }
    call(&double.gateway, "PATCH", "/api/directories/d1", r#"{"requires_equal_ids":false}"#).await;
    assert_eq!(sent(), Some(false));
}

#[tokio::test]
async fn a_work_domain_is_released_after_a_question() {
    let double = owner().await;
    let page = open(&double, &format!("{LIST}?domain_token=w1")).await;
    for text in ["former.example", "First suspend the accounts", "?domain_token=w2"] {
        page.says(text);
    }
    assert_eq!(double.last_request::<ListWorkDomainsRequest>().page_token, "w1");
    let released = || double.last_request::<ReleaseWorkDomainRequest>().domain;
    let answer = submit_signed_in(&double.gateway, LIST, "release=former.example").await;
    assert_eq!(released(), "former.example");
    open(&double, answer.header("location")).await.says("The domain has been released.");

    let listed = call(&double.gateway, "GET", "/api/work-domains", "").await;
    assert_eq!(listed.json()["work_domains"][0]["domain"], "former.example");
    let answer = call(&double.gateway, "DELETE", "/api/work-domains/other.example", "").await;
    assert_eq!(answer.status, StatusCode::NO_CONTENT);
    assert_eq!(released(), "other.example");

    let taken = refusal(Code::AlreadyExists, "DIRECTORY_DOMAIN_TAKEN", &[]);
    double.refuse("release_work_domain", taken);
    let page = submit_signed_in(&double.gateway, LIST, "release=former.example").await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("so it was not released");
    double.refuse("list_work_domains", tonic::Status::unimplemented(""));
    open(&double, LIST).await.does_not_say("Work domains");
}

#[tokio::test]
async fn a_password_that_is_not_enough_leads_on_to_sso() {
    let double = Double::start().await;
    double.invitee_is(UserStatus::Active);
    double.directory_is_found("Entra");
    double.refuse("CreateSession", refusal(Code::FailedPrecondition, "DIRECTORY_REQUIRED", &[]));
    for (path, way_on) in [
        ("/sign-in", "name=\"way\" value=\"directory\""),
        ("/invitations/t1/accept", "action=\"/invitations/t1/directory\""),
    ] {
        let form = "step=password&email=ada@example.com&password=secret";
        let page = submit(&double.gateway, path, form).await;
        page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
        page.says("alone is not enough for this account");
        page.says(way_on);
    }
}

#[tokio::test]
async fn an_invitee_whom_a_deactivation_holds_is_told_to_ask_for_help() {
    let double = Double::start().await;
    let held = refusal(Code::Unauthenticated, "CREDENTIALS_INVALID", &[("account", "suspended")]);
    double.refuse("EnrolUser", held.clone());
    double.refuse("finish_social_sign_in", held);
    let form = "display_name=Ada&password=a+quiet+morning+walk&password_again=a+quiet+morning+walk";
    for page in [
        submit(&double.gateway, "/invitations/t1/enrol", form).await,
        browse(&double.gateway, "/social/p1/return?state=s&code=c").await,
    ] {
        page.is_page(StatusCode::FORBIDDEN);
        page.says("This account cannot be used");
    }
}

#[tokio::test]
async fn the_preset_of_a_social_provider_asks_for_no_issuer() {
    let double = owner().await;
    let path = "/platform/social-providers/new";
    open(&double, path).await.says("name=\"issuer\"");
    let page = open(&double, &format!("{path}?preset=microsoft")).await;
    page.says("name=\"preset\" value=\"microsoft\"");
    page.does_not_say("name=\"issuer\"");
    submit_signed_in(&double.gateway, path, "preset=microsoft&client_id=a&client_secret=b").await;
    let request = double.last_request::<CreateSocialProviderRequest>();
    assert!(request.as_draft);
    assert_eq!(request.social_provider.unwrap().preset(), SocialProviderPreset::Microsoft);
}

#[tokio::test]
async fn the_next_holder_of_an_address_is_told_to_ask_for_a_resend() {
    let double = Double::start().await;
    let page = browse(&double.gateway, "/directories/d1/return?state=s&code=c").await;
    page.is_page(StatusCode::FORBIDDEN);
    page.says("Ask the person who invited you to resend the invitation.");
}
