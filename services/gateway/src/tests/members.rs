//! The pages about the members of an organisation.

use api::organisation::v1::*;
use tonic::Code;

use super::{
    double::Double,
    invite::{browse_signed_in, refusal, submit_signed_in},
    *,
};

const ADA: &str = "/organisations/o1/members/u2";
/// The hidden fields of a page that was opened when the member had the roles `user` and `clerk`.
const SEEN: &str = "etag=2&seen_roles=clerk+user&seen_until=&seen_suspended=true";

#[tokio::test]
async fn the_page_says_who_resumes_the_holder_of_a_reserved_role() {
    let double = Double::start().await;
    double.roles_are(&["reserved", "user"]);
    for role in ["reserved", "user"] {
        double.member_is(Membership {
            roles: vec![role.to_owned()],
            state: MembershipState::Suspended.into(),
            ..Default::default()
        });
        let page = browse_signed_in(&double.gateway, ADA).await;
        page.is_page(StatusCode::OK);
        let notice = "\"notice\">While the person has a reserved role";
        assert_eq!(page.text.contains(notice), role == "reserved");
    }
}

#[tokio::test]
async fn the_list_counts_people_and_keeps_its_filter_on_the_next_page() {
    let double = Double::start().await;
    let path = "/organisations/o1/members?query=ada&role=teacher&state=invited";
    let page = browse_signed_in(&double.gateway, path).await;
    page.is_page(StatusCode::OK);
    page.says("12 people");
    page.says("<option value=\"invited\" selected>");
    page.says(
        "role=teacher&#38;application=&#38;state=invited&#38;sign_in=&#38;below=&#38;order=\
         &amp;page_token=next",
    );
}

#[tokio::test]
async fn the_removed_list_shows_no_filter_that_it_ignores() {
    let double = Double::start().await;
    for (state, has_filters) in [("active", true), ("removed", false)] {
        let path = format!("/organisations/o1/members?query=ada&state={state}");
        let page = browse_signed_in(&double.gateway, &path).await;
        page.says("<select id=\"state\"");
        page.says("type=\"search\" value=\"ada\"");
        assert_eq!(page.text.contains("<select id=\"sign_in\""), has_filters, "{state}");
    }
}

#[tokio::test]
async fn the_list_shows_and_filters_by_sign_in_and_two_step_verification() {
    let double = Double::start().await;
    for (choice, sent) in [("", (0, false)), ("inactive", (90, false)), ("without-mfa", (0, true))]
    {
        let path = format!("/organisations/o1/members?sign_in={choice}");
        let page = browse_signed_in(&double.gateway, &path).await;
        let request = double.last_request::<ListMembershipsRequest>();
        assert_eq!((request.inactive_days, request.without_mfa), sent);
        page.says("28 May 2024<span class=\"factor\" title=\"No authenticator app or passkey\">");
    }
}

#[tokio::test]
async fn the_heads_of_the_columns_sort_the_list() {
    let double = Double::start().await;
    for (order, sent, marked, link) in [
        ("", "display_name", "ascending", "order=display_name%20desc\">Name<"),
        ("", "display_name", "ascending", "order=last_name\">By last name<"),
        ("last_name", "last_name", "ascending", "order=last_name%20desc\">Last name<"),
        ("last_name+desc", "last_name desc", "descending", "order=display_name\">By full name<"),
        ("rubbish", "display_name", "ascending", "order=created_at%20desc\">Date<"),
        ("created_at+desc", "created_at desc", "descending", "order=created_at\">Date<"),
    ] {
        let path = format!("/organisations/o1/members?order={order}");
        let page = browse_signed_in(&double.gateway, &path).await;
        assert_eq!(double.last_request::<ListMembershipsRequest>().order_by, sent);
        page.says(&format!("aria-sort=\"{marked}\""));
        page.says(link);
    }
}

#[tokio::test]
async fn a_person_who_may_not_see_the_members_sees_their_own_roles() {
    let double = Double::start().await;
    double.roles_are(&["user", "teacher"]);
    double.permissions_are(&["organisations.read"]);
    let page = browse_signed_in(&double.gateway, "/organisations/o1").await;
    page.is_page(StatusCode::OK);
    page.says("<strong>Member</strong>");
    page.does_not_say("teacher");
    page.says("see the organisation");
    page.says("href=\"/organisations/o1/requests/new\">Ask for another role or application</a>");
    page.says("Leave now");
    page.does_not_say("id=\"query\"");
    let answer =
        submit_signed_in(&double.gateway, "/organisations/o1/members/u1", "action=remove").await;
    assert_eq!((answer.status, answer.header("location")), (StatusCode::SEE_OTHER, "/"));
    assert_eq!(double.last_request::<RemoveMembershipRequest>().user_id, "u1");

    // A refusal stays on this page, which also exists in languages without a console.
    refuse(&double, "remove_membership", "ROLE_FROM_GROUP");
    let path = "/organisations/o1/members/u1?language=fr";
    let page = submit_signed_in(&double.gateway, path, "action=remove").await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("Vos rôles");
    page.says("Un groupe de l’annuaire attribue un rôle ici");
}

#[tokio::test]
async fn a_button_gives_a_role_unless_somebody_else_was_faster() {
    let double = Double::start().await;
    double.roles_are(&["user", "teacher"]);
    super::person::reasons_are(&double, &[DiagnosisReason::MembershipSuspended]);
    let page = browse_signed_in(&double.gateway, ADA).await;
    page.says("name=\"give\" value=\"teacher\"");
    page.says("value=\"resume\"");
    page.does_not_say("value=\"remove\"");
    let answer = submit_signed_in(&double.gateway, ADA, &format!("{SEEN}&give=teacher")).await;
    assert_eq!(answer.status, StatusCode::SEE_OTHER);
    assert_eq!(answer.header("location"), format!("{ADA}?saved=role&role=teacher"));
    let request = double.last_request::<UpdateMembershipRequest>().membership.unwrap();
    assert_eq!((&*request.etag, request.roles.join(" ")), ("2", "clerk user teacher".to_owned()));

    for (reason, said) in [
        // The member has only the role `user` now.
        ("ETAG_MISMATCH", "in the meantime: the role clerk was taken away."),
        ("LAST_OWNER", "the last owner"),
    ] {
        refuse(&double, "update_membership", reason);
        let page = submit_signed_in(&double.gateway, ADA, &format!("{SEEN}&give=teacher")).await;
        page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
        page.says(said);
    }
}

#[tokio::test]
async fn a_notice_names_the_person_and_what_has_changed() {
    let double = Double::start().await;
    double.roles_are(&["user", "teacher"]);
    // The member has the role `user`, and is suspended.
    for (query, said) in [
        ("saved=role&role=user", "Grace &#60;H&#62; now has the role Member."),
        ("saved=role&role=teacher", "Grace &#60;H&#62; no longer has the role teacher."),
        ("saved=state", "Grace &#60;H&#62; is suspended."),
        (
            "saved=resumed",
            "The whole account of Grace &#60;H&#62; is suspended. The people who run this platform can change that, unless a directory has deactivated the account. Then only the identity provider can.",
        ),
        ("saved=role&role=chief", "Your changes are saved."),
    ] {
        let page = browse_signed_in(&double.gateway, &format!("{ADA}?{query}")).await;
        page.says(&format!("<p class=\"notice\" role=\"status\">{said}</p>"));
        page.does_not_say("chief");
    }
    let answer = submit_signed_in(&double.gateway, ADA, "action=suspend").await;
    assert_eq!(answer.header("location"), format!("{ADA}?saved=state"));
    let page = submit_signed_in(&double.gateway, ADA, "action=remove").await;
    page.is_page(StatusCode::OK);
    page.says("Grace &#60;H&#62;:</strong> removed.");
    page.says("12 people");
}

#[tokio::test]
async fn an_administrative_role_is_confirmed() {
    let double = Double::start().await;
    double.roles_are(&["user", "teacher", "admin", "owner"]);
    double.permissions_are(&["organisations.read", "members.read", "members.update"]);
    double.member_is(Membership { user_id: "u2".to_owned(), ..Default::default() });
    // The list offers the role in the member's row, and for the ticked rows.
    for (path, role, buttons) in [(ADA, "owner", 1), ("/organisations/o1/members", "admin", 2)] {
        let page = browse_signed_in(&double.gateway, path).await;
        page.says(&format!("popovertarget=\"give-{role}\""));
        assert_eq!(
            page.text.matches(&format!("{role}\">Grant it now<")).count(),
            buttons,
            "{path}"
        );
        page.does_not_say("teacher\">Grant it now<");
    }
}

#[tokio::test]
async fn the_page_of_a_removed_person_leads_to_the_members() {
    let double = Double::start().await;
    double.refuse("get_membership", refusal(Code::NotFound, "MEMBERSHIP_NOT_FOUND", &[]));
    for page in [
        browse_signed_in(&double.gateway, ADA).await,
        submit_signed_in(&double.gateway, ADA, "kept.action=suspend").await,
    ] {
        page.is_page(StatusCode::NOT_FOUND);
        page.says("This person is no longer a member");
        page.says("<a href=\"/organisations/o1/members\">Go to the members</a>");
    }
    double.refuse("get_membership", refusal(Code::PermissionDenied, "PERMISSION_MISSING", &[]));
    browse_signed_in(&double.gateway, ADA).await.does_not_say("no longer a member");
}

fn refuse(double: &Double, rpc: &'static str, reason: &str) {
    double.refuse(rpc, refusal(Code::FailedPrecondition, reason, &[("domain", "x.org")]));
}

#[tokio::test]
async fn a_last_day_in_london_is_the_same_day_in_berlin() {
    let double = Double::start().await;
    let appearance =
        Some(Appearance { time_zone: "Europe/London".to_owned(), ..Default::default() });
    double.platform_is(GetAppearanceResponse { appearance, ..Default::default() });
    double.change_user(|user| user.time_zone = "Europe/Berlin".to_owned());
    let expires_at = "2040-07-31T22:59:59Z".parse().ok();
    let state = MembershipState::Active.into();
    double.member_is(Membership {
        organisation_id: "o1".to_owned(),
        user_id: "u2".to_owned(),
        state,
        expires_at,
        ..Default::default()
    });
    let page = browse_signed_in(&double.gateway, ADA).await;
    page.says("value=\"2040-07-31\"");
    page.says("31 July 2040");
    page.does_not_say("1 August 2040");

    let save = async |seen: &str| {
        let form = format!(
            "action=until&until=2040-07-31&shown_time_zone=Europe/London&seen_until={seen}"
        );
        submit_signed_in(&double.gateway, ADA, &form).await.status
    };
    assert_eq!(save("").await, StatusCode::SEE_OTHER);
    let saved = double.last_request::<UpdateMembershipRequest>().membership.unwrap();
    assert_eq!(saved.expires_at, expires_at);
    // An untouched form makes no call.
    refuse(&double, "update_membership", "LAST_OWNER");
    assert_eq!(save("2040-07-31T09:00:00Z").await, StatusCode::SEE_OTHER);
}

#[tokio::test]
async fn a_membership_lasts_until_the_end_of_its_last_day() {
    let double = Double::start().await;
    double.roles_are(&["user"]);
    let change =
        async |form: &str| submit_signed_in(&double.gateway, ADA, &format!("{SEEN}&{form}")).await;
    assert_eq!(change("action=until&until=1970-01-02").await.status, StatusCode::SEE_OTHER);
    let request = double.last_request::<UpdateMembershipRequest>();
    assert_eq!(request.update_mask.unwrap().paths, ["expires_at"]);
    assert_eq!(request.membership.unwrap().expires_at.unwrap().seconds, 2 * 86_400 - 1);
    change("action=lasting").await;
    let request = double.last_request::<UpdateMembershipRequest>();
    assert_eq!(request.membership.unwrap().expires_at, None);
    let page = change("action=until&until=soon").await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("Enter today or a later day.");
    page.says("value=\"soon\"");
}

#[tokio::test]
async fn a_role_that_needs_an_approval_is_asked_for_with_a_reason() {
    let double = Double::start().await;
    let form = format!("{SEEN}&ask=teacher&reason=She+teaches+now.");
    assert_eq!(submit_signed_in(&double.gateway, ADA, &form).await.header("location"), ADA);
    let request = double.last_request::<CreateAccessRequestRequest>();
    assert_eq!(
        (&*request.organisation_id, &*request.member_id, &*request.role, &*request.reason),
        ("o1", "u2", "teacher", "She teaches now.")
    );
    refuse(&double, "create_access_request", "DOMAIN_NOT_ALLOWED");
    let page = submit_signed_in(&double.gateway, ADA, &form).await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("addresses at x.org");
}

#[tokio::test]
async fn rare_actions_and_other_roles_are_one_step_away() {
    let double = Double::start().await;
    double.roles_are(&["user", "teacher"]);
    let page = browse_signed_in(&double.gateway, ADA).await;
    let (_, rest) = page.text.split_once("id=\"member-actions\" popover>").unwrap();
    let (menu, rest) = rest.split_once("</ul>").unwrap();
    for dialog in ["member-end-set-dialog", "attributes-dialog"] {
        let opener = format!("popovertarget=\"{dialog}\">");
        assert!(menu.contains(&opener) && !rest.contains(&opener), "{dialog}");
        page.says(&format!("id=\"{dialog}\""));
    }
    let (before, roles) = rest.split_once("\"Change roles\" role=\"dialog\" popover>").unwrap();
    assert!(before.contains("<span class=\"role\">Member</span>"), "{before}");
    assert!(roles.contains("teacher") && !before.contains("teacher"), "{rest}");
}
