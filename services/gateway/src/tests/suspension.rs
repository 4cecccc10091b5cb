//! The console of a suspended root.

use api::organisation::v1::*;

use super::{
    double::Double,
    invite::{browse_signed_in, submit_signed_in},
    person::reasons_are,
    *,
};

const SETTINGS: &str = "/organisations/o1/settings";

#[tokio::test]
async fn only_the_platform_is_offered_to_suspend_and_resume() {
    let double = Double::start().await;
    let open = async || browse_signed_in(&double.gateway, SETTINGS).await;
    let submit = async |form: &str| submit_signed_in(&double.gateway, SETTINGS, form).await;
    let page = open().await;
    page.says("value=\"suspend\"");
    page.does_not_say("value=\"resume\"");
    assert_eq!(submit("action=suspend&message=Pay").await.status, StatusCode::SEE_OTHER);
    assert_eq!(double.last_request::<SuspendOrganisationRequest>().message, "Pay");
    submit("action=suspend&message=Late&was_suspended=true").await.says("has been resumed");
    assert!(double.last_request::<SuspendOrganisationRequest>().message_only);

    double.suspend("<b>Invoice 7");
    open().await.says("value=\"resume\"");
    submit("action=resume").await;
    assert_eq!(double.last_request::<ResumeOrganisationRequest>().id, "o1");

    double.deny_permissions();
    let page = open().await;
    page.says("Invoice 7");
    for hidden in ["<b>Invoice", "value=\"resume\"", "value=\"suspend\""] {
        page.does_not_say(hidden);
    }
}

#[tokio::test]
async fn a_suspended_root_offers_nothing_new() {
    let double = Double::start().await;
    double.permissions_are(&[
        "organisations.read",
        "members.read",
        "members.remove",
        "applications.grant",
        "applications.manage",
        "roles.manage",
    ]);
    let open = async |path: &str| {
        browse_signed_in(&double.gateway, &format!("/organisations/o1/{path}")).await
    };
    let offers = [
        ("members", "popovertarget=\"grant\""),
        ("members/u2", "popovertarget=\"grant\""),
        ("applications", "applications/new"),
        ("applications/a1", "?without=1"),
        ("applications/a1/roles", "name=\"key\""),
        ("applications/a1/settings", ">Save</button>"),
        ("requests", "o1/requests/new"),
        ("settings/roles", "roles/new"),
        ("settings/roles", "settings/colleagues"),
    ];
    for (path, offer) in offers {
        open(path).await.says(offer);
    }
    double.suspend("");
    for (path, offer) in offers {
        let page = open(path).await;
        page.says("This organisation is suspended");
        page.does_not_say(offer);
    }
    for path in ["applications/new", "settings/roles/new", "settings/colleagues"] {
        let page = open(path).await;
        page.is_page(StatusCode::CONFLICT);
        page.says("until the platform resumes it");
    }
    open("members").await.says("value=\"remove\"");
    reasons_are(&double, &[DiagnosisReason::OrganisationSuspended]);
    open("members/u2").await.says("use its applications until the platform resumes it");
}

#[tokio::test]
async fn a_suspended_root_promises_no_undo() {
    const WARNING: &str = "cannot undo this while the organisation is suspended";
    const MEMBER: &str = "/organisations/o1/members/u2";
    let double = Double::start().await;
    double.permissions_are(&[
        "organisations.read",
        "organisations.archive",
        "members.read",
        "members.remove",
    ]);
    let open = async |path: &str| browse_signed_in(&double.gateway, path).await;
    double.suspend("");
    submit_signed_in(&double.gateway, MEMBER, "action=remove").await.says("You cannot undo");

    // Only the platform's staff can restore the organisation.
    open(SETTINGS).await.does_not_say(WARNING);
    double.deny_permissions();
    open(SETTINGS).await.says(WARNING);
    double.archive();
    let page = open(SETTINGS).await;
    page.says("only the platform can reopen it");
    page.does_not_say("value=\"restore\"");
}
