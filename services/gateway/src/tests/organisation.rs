//! The pages of an organisation.

use api::organisation::v1::*;

use super::{
    double::Double,
    invite::{browse_signed_in, submit_signed_in},
    *,
};

#[tokio::test]
async fn the_start_page_shows_what_waits_and_the_own_organisations() {
    let double = Double::start().await;
    double.change(|invitation| {
        invitation.acceptable = true;
        invitation.approval_required = true;
    });
    let page = browse_signed_in(&double.gateway, "/").await;
    page.is_page(StatusCode::OK);
    page.says("<a href=\"/organisations/o1\">ABC Holdings</a>");
    page.says("<span class=\"hint\">Trust / North</span>");
    page.says("action=\"/own-invitations/i1\"");
    page.says("somebody at the organisation must approve your membership");
    page.says("href=\"/access-requests/q1\"");
    // The service filters a page after reading it. So a short page could hide what waits.
    assert_eq!(double.last_request::<ListAccessRequestsRequest>().page_size, 0);
    // There is only one organisation into which the person may invite.
    page.says("<a class=\"button\" href=\"/invite/o1\">");
}

#[tokio::test]
async fn the_bar_shows_the_person_organisations_and_the_number_of_requests() {
    let double = Double::start().await;
    double.requests_wait(3);
    double.permissions_are(&[
        "organisations.read",
        "members.read",
        "requests.read",
        "requests.decide",
    ]);
    for path in ["/account", "/organisations/o1"] {
        let page = browse_signed_in(&double.gateway, path).await;
        page.says("<strong>ada@example.com</strong><svg");
        page.says("equests</span> <span class=\"count todo\">3</span></a>");
        assert_eq!(page.text.matches("equests</span>").count(), 1, "{path}");
        let current = if path == "/organisations/o1" { " aria-current=\"true\"" } else { "" };
        page.says(&format!("<a href=\"/organisations/o1\"{current}>ABC Holdings</a></li>"));
    }
    // A form that is shown again has the navbar too.
    let mut fields = kernel::Fields::default();
    fields.reject("display_name", "expected another");
    double.refuse("create_organisation", service::invalid(&fields));
    let page = submit_signed_in(&double.gateway, "/organisations/new", "display_name=").await;
    page.says("<span class=\"count todo\">3</span>");
    browse(&double.gateway, "/").await.does_not_say("/account");

    double.requests_wait(0);
    browse_signed_in(&double.gateway, "/account").await.does_not_say("class=\"count todo\"");
    // Without an answer for the navbar, the page is still there.
    double.refuse("list_access_requests", tonic::Status::unavailable("away"));
    double.refuse("list_organisations", tonic::Status::unavailable("away"));
    let page = browse_signed_in(&double.gateway, "/organisations/o1/members").await;
    page.is_page(StatusCode::OK);
    page.says("<a href=\"/organisations\">All organisations</a>");
}

#[tokio::test]
async fn the_platforms_entries_have_headings() {
    let double = Double::start().await;
    double.permissions_are(&["organisations.read", "members.read", "users.support"]);
    let page = browse_signed_in(&double.gateway, "/platform/users").await;
    for (heading, times) in [
        ("People and organisations", 1),
        ("Platform team", 1),
        ("Connections", 0),
        ("Operations", 1),
    ] {
        assert_eq!(page.text.matches(&format!("<h2>{heading}</h2>")).count(), times, "{heading}");
    }
    browse_signed_in(&double.gateway, "/organisations/o1").await.does_not_say("Platform team");
}

#[tokio::test]
async fn the_platform_link_follows_the_last_check_that_was_answered() {
    for is_staff in [true, false] {
        let double = Double::start().await;
        let has_link = async || {
            browse_signed_in(&double.gateway, "/account").await.text.contains("href=\"/platform\"")
        };
        assert!(has_link().await);
        if !is_staff {
            double.deny_permissions();
            assert!(!has_link().await);
        }
        double.refuse("check_permission", tonic::Status::deadline_exceeded(""));
        assert_eq!(has_link().await, is_staff);
    }
}

#[tokio::test]
async fn a_search_finds_organisations_in_the_whole_tree() {
    let double = Double::start().await;
    for (path, permission) in [("/organisations", ""), ("/invite", "invitations.create")] {
        let request = format!("{path}?query=a%26b&page_token=p");
        let page = browse_signed_in(&double.gateway, &request).await;
        page.is_page(StatusCode::OK);
        page.says(&format!("<a href=\"{path}/o1\">ABC Holdings</a>"));
        page.says(&format!("\"{path}?query=a%26b&amp;page_token=next\""));
        let expected = ListOrganisationsRequest {
            recursive: true,
            query: "a&b".to_owned(),
            permission: permission.to_owned(),
            show_archived: permission.is_empty(),
            order_by: "display_name".to_owned(),
            page_token: "p".to_owned(),
            ..Default::default()
        };
        assert_eq!(double.last_request::<ListOrganisationsRequest>(), expected);
    }
}

#[tokio::test]
async fn people_see_only_the_tabs_that_they_may_use() {
    let double = Double::start().await;
    double.permissions_are(&["organisations.read", "invitations.read"]);
    let page = browse_signed_in(&double.gateway, "/organisations/o1/invitations").await;
    page.says("<a href=\"/organisations/o1/invitations\" aria-current=\"page\"><svg");
    page.says("<h1>Invitations</h1>");
    page.says("<span>Invitations</span> <span class=\"count\">7</span>");
    page.says("<a href=\"/organisations/o1/requests\">");
    page.does_not_say("/organisations/o1/settings");
    page.does_not_say("/organisations/o1/history");
}

#[tokio::test]
async fn a_page_that_does_not_exist_has_the_sidebar_for_a_signed_in_person() {
    let double = Double::start().await;
    let page = browse_signed_in(&double.gateway, "/nothing").await;
    page.is_page(StatusCode::NOT_FOUND);
    page.says("class=\"sidebar\"");
    browse(&double.gateway, "/nothing").await.does_not_say("class=\"sidebar\"");
}

#[tokio::test]
async fn every_page_confirms_a_save_once() {
    let double = Double::start().await;
    for path in ["/account", "/organisations/o1/settings", "/organisations/o1/settings/roles"] {
        for (query, times) in [("", 0), ("?saved=1", 1)] {
            let page = browse_signed_in(&double.gateway, &format!("{path}{query}")).await;
            assert_eq!(
                page.text.matches("Your changes are saved.").count(),
                times,
                "{path}{query}"
            );
        }
    }
}

#[tokio::test]
async fn a_dead_invitation_is_marked_without_a_diagnosis() {
    let double = Double::start().await;
    double.change(|invitation| invitation.obstacle = "INVITER_LOST_RIGHT".to_owned());
    browse_signed_in(&double.gateway, "/organisations/o1/invitations").await.says(">on hold");
}
