//! The overview of an organisation.

use api::organisation::v1::*;

use super::{double::Double, invite::browse_signed_in, *};

const PATH: &str = "/organisations/o1";
const READS: [&str; 4] =
    ["organisations.read", "members.read", "invitations.read", "requests.read"];

fn busy() -> GetOrganisationOverviewResponse {
    let backlog = |count, id: &str, count_there| {
        let at = OrganisationName { id: id.to_owned(), display_name: "Hill <b>".to_owned() };
        Some(InvitationBacklog { count, organisation: Some(at), count_there })
    };
    let counts = OrganisationCounts { members: 10_000, invitations: 49, access_requests: 2 };
    GetOrganisationOverviewResponse {
        counts: [("o1".to_owned(), counts)].into(),
        own_members: 12,
        waiting: backlog(48, "o2", 36),
        undelivered: backlog(1, "o1", 1),
        ..Default::default()
    }
}

#[tokio::test]
async fn the_overview_shows_what_needs_attention_with_its_action() {
    let double = Double::start().await;
    double.permissions_are(&[&READS[..], &["invitations.reissue", "invitations.update"]].concat());
    let page = browse_signed_in(&double.gateway, PATH).await;
    page.is_page(StatusCode::OK);
    page.does_not_say("Needs attention");
    page.does_not_say("<figure");

    double.overview_is(busy());
    let page = browse_signed_in(&double.gateway, PATH).await;
    page.says("49 invitations are not accepted yet");
    page.says("/o1/invitations?state=waiting&#38;below=1\" aria-describedby=\"task-1\">Resend<");
    page.says("2 access requests are waiting");
    page.says("/o1/requests\" aria-describedby=\"task-2\">Review<");
    page.says("One invitation was not delivered</strong></p>");
    page.says("/o1/invitations?state=undelivered&#38;below=1\" aria-describedby=\"task-3\">Correct email<");
    page.says("<p class=\"number\">10,000+</p>");
    page.says("12 in this organisation itself");

    double.permissions_are(&READS);
    browse_signed_in(&double.gateway, PATH).await.does_not_say("Resend");
}

#[tokio::test]
async fn the_overview_leads_to_inactive_members_and_those_without_mfa() {
    let double = Double::start().await;
    double.permissions_are(&READS);
    browse_signed_in(&double.gateway, PATH).await.does_not_say("sign_in=");
    let counted =
        GetOrganisationOverviewResponse { inactive_members: 7, members_without_mfa: 31, ..busy() };
    double.overview_is(counted);
    let page = browse_signed_in(&double.gateway, PATH).await;
    for (choice, words, number) in [
        ("inactive", "Not signed in for 90 days", 7),
        ("without-mfa", "Without authenticator app or passkey", 31),
    ] {
        page.says(&format!("/o1/members?sign_in={choice}&amp;below=1\">{words}</a>"));
        page.says(&format!("<p class=\"number\">{number}</p>"));
    }
}

#[tokio::test]
async fn the_overview_of_a_group_begins_with_its_sub_organisations() {
    let double = Double::start().await;
    double.permissions_are(&READS);
    double.lists_have(3);
    for only_administrators in [false, true] {
        double.overview_is(GetOrganisationOverviewResponse { only_administrators, ..busy() });
        let page = browse_signed_in(&double.gateway, PATH).await;
        page.says("<a href=\"/organisations/o1/invitations?below=1\">49</a>");
        let at = |text| page.text.find(text).expect(text);
        assert_eq!(at("<table") < at("Needs attention"), only_administrators);
        let asked = double.last_request::<GetOrganisationOverviewRequest>();
        assert_eq!(asked.sub_organisation_ids.len(), 3, "one call counts all rows");
    }
    // The table has only the columns that the person may read.
    double.permissions_are(&READS[..2]);
    let page = browse_signed_in(&double.gateway, &format!("{PATH}/organisations")).await;
    page.says("<a href=\"/organisations/o1/members?state=members&#38;below=1\">10,000+</a>");
    page.does_not_say(">49<");
}

#[tokio::test]
async fn only_a_reader_of_a_tenants_members_gets_the_overview() {
    let double = Double::start().await;
    let is_overview = async |path: &str| {
        let page = browse_signed_in(&double.gateway, path).await;
        page.is_page(StatusCode::OK);
        page.text.contains("At a glance")
    };
    double.permissions_are(&READS);
    assert!(is_overview(&format!("{PATH}?saved=1")).await);
    assert!(!is_overview(&format!("/organisations/{}", kernel::Uuid::nil())).await);
    double.permissions_are(&READS[..1]);
    assert!(!is_overview(PATH).await);
}

#[tokio::test]
async fn home_shows_tasks_or_says_that_it_could_not_check() {
    let double = Double::start().await;
    let page = browse_signed_in(&double.gateway, "/").await;
    page.does_not_say("Needs attention");
    page.does_not_say("/o1/members");

    let place = OrganisationTasks {
        organisation_id: "o1".to_owned(),
        organisation_display_name: "Hill <b>".to_owned(),
        may_read_members: true,
        expired_invitations: 3,
        ..Default::default()
    };
    let review = AccessReview {
        id: "r1".to_owned(),
        organisation_id: "o2".to_owned(),
        ..Default::default()
    };
    double.tasks_are(GetOwnTasksResponse {
        organisations: vec![place],
        overdue_reviews: vec![review],
        has_more: false,
    });
    let page = browse_signed_in(&double.gateway, "/").await;
    page.says("href=\"/organisations/o1/members?below=1\"");
    page.says("3 invitations have expired</strong>\n<span class=\"hint\">Hill &");
    page.says("href=\"/organisations/o2/reviews/r1/progress\"");
    page.does_not_say("Not all of your organisations");

    double.refuse("get_own_tasks", tonic::Status::unavailable(""));
    browse_signed_in(&double.gateway, "/").await.says("Not all of your organisations");
}
