//! Access reviews.

use api::organisation::v1::{AccessReviewDecision::*, *};

use super::{
    double::Double,
    invite::{browse_signed_in, refusal, submit_signed_in},
    *,
};

const PATH: &str = "/organisations/o1/reviews/r1";

fn item(name: &str) -> AccessReviewItem {
    AccessReviewItem {
        id: name.to_lowercase(),
        etag: "v1".to_owned(),
        membership: Some(Membership { display_name: name.to_owned(), ..Default::default() }),
        is_pending: true,
        may_keep: true,
        may_remove: true,
        ..Default::default()
    }
}

#[tokio::test]
async fn a_review_decides_only_the_rows_and_rights_that_were_shown() {
    let double = Double::start().await;
    double.review_items_are(["A", "B", "C", "D"].map(item).into());
    let shown = "pending=a+v0&a+v0=remove&pending=b+v0&decided=c+v0";
    for (button, expected) in
        [("", &[("a", Remove)][..]), ("&rest=keep", &[("a", Remove), ("b", Keep)][..])]
    {
        let page = submit_signed_in(&double.gateway, PATH, &format!("{shown}{button}")).await;
        page.is_page(StatusCode::OK);
        let choices = double.last_request::<DecideAccessReviewItemsRequest>().choices;
        assert_eq!(
            Vec::from_iter(choices.iter().map(|it| (&*it.item_id, it.decision()))),
            expected
        );
        assert!(choices.iter().all(|it| it.etag == "v0"));
    }
    let page = submit_signed_in(&double.gateway, PATH, "pending=a+v1").await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);

    // After a new sign-in, the choices are back but not saved.
    let page = submit_signed_in(&double.gateway, PATH, "kept.pending=a+v1&kept.a+v1=remove").await;
    page.says("\"Remove: A\" checked");
    page.does_not_say("removed.");
}

#[tokio::test]
async fn a_review_shows_risks_first_and_offers_to_suspend_a_group_member() {
    let double = Double::start().await;
    let mut ada = AccessReviewItem { may_remove: false, may_suspend: true, ..item("Ada") };
    let origin = RoleOrigin { groups: vec!["Teachers".to_owned()], ..Default::default() };
    ada.membership.as_mut().unwrap().role_origins.push(origin);
    double.review_items_are(vec![
        item("Bob"),
        ada,
        AccessReviewItem { is_administrator: true, ..item("Eve") },
        AccessReviewItem { is_inactive: true, ..item("Zoe") },
    ]);
    let page = browse_signed_in(&double.gateway, PATH).await;
    let places =
        ["Zoe", "Eve", "Ada", "Bob"].map(|it| page.text.find(&format!("Keep: {it}")).unwrap());
    assert!(places.is_sorted());
    page.says("From the group Teachers");
    page.says("change the group at the identity provider");
    page.says("Suspend: Ada");
    page.does_not_say("Remove: Ada");
}

#[tokio::test]
async fn a_review_shows_no_state_of_a_membership_that_has_ended() {
    let double = Double::start().await;
    for (decision, is_shown) in [(Keep, true), (Remove, false), (Gone, false)] {
        let mut ada =
            AccessReviewItem { decision: decision.into(), is_pending: false, ..item("Ada") };
        ada.membership.as_mut().unwrap().set_state(MembershipState::NotYetValid);
        double.review_items_are(vec![ada]);
        let page = browse_signed_in(&double.gateway, PATH).await;
        assert_eq!(page.text.contains("begins later"), is_shown);
    }
}

#[tokio::test]
async fn the_evidence_has_no_formula_and_says_if_a_removal_stands() {
    let double = Double::start().await;
    let undone = AccessReviewItem {
        decision: Remove.into(),
        decided_at: Some(Default::default()),
        is_outdated: true,
        ..item("=1+1")
    };
    let unassigned = AccessReviewItem { is_not_renewable: true, ..undone.clone() };
    double.review_items_are(vec![undone, unassigned]);
    let file = browse_signed_in(&double.gateway, &format!("{PATH}/evidence.csv")).await;
    file.says(",Decision,Still stands,");
    file.says(",'=1+1,");
    file.says(",Removed,No,Name not available,");
    file.says(",Removed,No (not reviewable),");
    assert!(file.headers["content-disposition"].to_str().unwrap().contains("-draft.csv"));
    let whole = browse_signed_in(&double.gateway, &format!("{PATH}/evidence")).await;
    whole.says("is not closed yet");
    whole.says("are not covered");
    whole.says("“Already gone” means");
    whole.does_not_say("only a part");
    let last = browse_signed_in(&double.gateway, &format!("{PATH}/evidence?page_token=t")).await;
    last.says("only a part");
}

#[tokio::test]
async fn an_old_page_neither_stops_nor_extends_a_review() {
    let double = Double::start().await;
    let path = format!("{PATH}/progress");
    let page = browse_signed_in(&double.gateway, &path).await;
    assert_eq!(page.text.matches(r#"name="etag" value="7""#).count(), 4);
    page.says("No further review will start");
    for form in ["etag=6&action=stop", "etag=6&action=extend&due=2030-01-01"] {
        submit_signed_in(&double.gateway, &path, form).await;
        assert_eq!(double.last_request::<UpdateAccessReviewRequest>().etag, "6");
    }
    double.refuse("update_access_review", refusal(tonic::Code::Aborted, "ETAG_MISMATCH", &[]));
    let page = submit_signed_in(&double.gateway, &path, "etag=6&action=stop").await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("If it has repeated, open the new one");
    let untouched = "action=extend&due=2030-01-01&shown_due=2030-01-01";
    assert_eq!(
        submit_signed_in(&double.gateway, &path, untouched).await.status,
        StatusCode::SEE_OTHER
    );
}

#[tokio::test]
async fn extending_a_review_over_rest_leaves_its_repetition() {
    let double = Double::start().await;
    for (body, months) in
        [(r#"{"due_at":"2030-01-01T00:00:00Z"}"#, None), (r#"{"repeat_months":0}"#, Some(0))]
    {
        call(&double.gateway, "PATCH", "/api/access-reviews/r1", body).await;
        assert_eq!(double.last_request::<UpdateAccessReviewRequest>().repeat_months, months);
    }
}

#[tokio::test]
async fn a_review_has_no_save_button_without_a_choice() {
    let double = Double::start().await;
    for may_keep in [true, false] {
        double.review_items_are(vec![AccessReviewItem { may_keep, ..item("Ada") }]);
        let page = browse_signed_in(&double.gateway, PATH).await;
        assert_eq!(page.text.contains("Save only my choices"), may_keep);
    }
}

#[tokio::test]
async fn the_evidence_identifies_unnamed_people_and_shows_their_state() {
    let double = Double::start().await;
    let mut member = Membership { user_id: "member-7".to_owned(), ..Default::default() };
    member.set_state(MembershipState::NotYetValid);
    double.review_items_are(vec![AccessReviewItem {
        membership: Some(member),
        decided_at: Some(Default::default()),
        decider_id: "decider-8".to_owned(),
        ..item("")
    }]);
    for name in ["evidence", "evidence.csv"] {
        let page = browse_signed_in(&double.gateway, &format!("{PATH}/{name}")).await;
        for words in ["member-7", "decider-8", "begins later"] {
            page.says(words);
        }
    }
}

#[tokio::test]
async fn the_evidence_shows_moves_identifiers_omissions_and_closing_rights() {
    let double = Double::start().await;
    let closed = AccessReview { closed_at: Some(Default::default()), ..Default::default() };
    let omissions = vec![
        AccessReviewOmission {
            organisation_display_name: "Oakwood".to_owned(),
            is_archived: true,
            member_count: 2,
            ..Default::default()
        },
        AccessReviewOmission { is_archived: true, ..Default::default() },
        AccessReviewOmission { member_count: 4, ..Default::default() },
    ];
    double.review_is(AccessReview { omitted_count: Some(7), omissions, ..closed.clone() });
    let promoted =
        Membership { role_display_names: vec!["Bursar".to_owned()], ..Default::default() };
    let recorded = |name| AccessReviewItem { is_closing_recorded: true, ..item(name) };
    let mut ada = AccessReviewItem { closing_membership: Some(promoted), ..recorded("Ada") };
    ada.membership.as_mut().unwrap().user_id = "4703c390-b36e-733a-95b1-d794b9f59b9c".to_owned();
    let bob = AccessReviewItem { decision: Gone.into(), is_moved: true, ..recorded("Bob") };
    double.review_items_are(vec![ada, bob, recorded("Eve")]);

    let page = browse_signed_in(&double.gateway, &format!("{PATH}/evidence")).await;
    page.says(">b9f59b9c<");
    page.says("<td>Moved</td>");
    let file = browse_signed_in(&double.gateway, &format!("{PATH}/evidence.csv")).await;
    file.says("Bob,,,,Moved,");
    file.says("Oakwood,,,,,2 members left out (closed organisation),");
    for words in [
        "Bursar",
        "No access",
        "Oakwood",
        "Other organisations",
        "One member left out",
        "Closed before or during the review",
        "4 members left out (joined or",
    ] {
        page.says(words);
        file.says(words);
    }

    double.review_is(closed);
    let old = browse_signed_in(&double.gateway, &format!("{PATH}/evidence")).await;
    old.says("An earlier version closed this review");
    old.does_not_say("Rights at closing");
    old.does_not_say("Every member that");
}

#[tokio::test]
async fn a_review_says_which_roles_apply_below_and_which_can_return() {
    let double = Double::start().await;
    let mut ada = item("Ada");
    ada.membership.as_mut().unwrap().applications.push(MemberApplication {
        display_name: "Timetable".to_owned(),
        roles: vec!["clerk".to_owned(), "planner".to_owned()],
        role_display_names: vec!["Clerk".to_owned(), "Planner".to_owned()],
        roles_applying_below: vec!["planner".to_owned()],
        unavailable: true,
        ..Default::default()
    });
    double.review_items_are(vec![ada]);
    for path in ["", "/evidence", "/evidence.csv"] {
        let page = browse_signed_in(&double.gateway, &format!("{PATH}{path}")).await;
        page.says("Timetable: Clerk, Planner (also in all sub-organisations)");
        page.says("(paused; returns when the application is available again)");
    }
}
