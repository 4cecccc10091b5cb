//! The other pages, as the embedded mode shows them.

use api::identity::v1::{
    StartDeviceLoginRequest, device_login_service_client::DeviceLoginServiceClient,
};
use serde_json::json;
use stories::Platform;

use crate::browser::Browser;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn every_other_page_is_free_of_barriers() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let ada = platform.member(&owner, &root, "ada@example.com", "user").await;
    let request = json!({ "organisation_id": root, "role": "approver", "reason": "Please." });
    let request = ada.post("/api/access-requests", &request).await.expect(201);
    let applications = format!("/api/organisations/{root}/applications");
    let add_application = async |open: bool| {
        let new = json!({
            "display_name": "Wages, pensions and other payments of Springfield",
            "redirect_urls": ["https://wages.example/callback"],
            "open": open,
        });
        let created = owner.post(&applications, &new).await.expect(201);
        created["application"]["id"].as_str().expect("an id").to_owned()
    };
    let (wages, open) = (add_application(false).await, add_application(true).await);
    let authorise = "/oauth2/authorize?redirect_uri=https://wages.example/callback\
                     &response_type=code&scope=openid&client_id=";
    let invitation = owner.invite(&root, "eve@example.com", "user").await;
    let me = ada.get("/api/me").await.expect(200);
    let (organisation, ada) =
        (format!("/organisations/{root}"), me["id"].as_str().expect("an id").to_owned());
    let request = format!("/access-requests/{}", request["id"].as_str().expect("an id"));
    let review = format!("{organisation}/reviews/{}", owner.start_review(&root).await);
    let url = |path: &str| platform.anonymous().url(path);
    let program = StartDeviceLoginRequest { device_name: "usher, build-7".to_owned() };
    let mut programs = DeviceLoginServiceClient::new(platform.identity());
    let program = programs.start_device_login(program).await.expect("a code").into_inner();

    for language in ["en", "de"] {
        let browser = Browser::start(language).await;
        browser.open(&url(&format!("/sign-in?next={request}"))).await;
        browser.sign_in(stories::OWNER).await;
        browser.sees(if language == "de" { "Genehmiger" } else { "Approver" }).await;
        browser.check("access-request").await;
        for (name, path) in [
            ("home-of-owner", "/"),
            ("account-of-owner", "/account"),
            ("choose-organisation", "/invite"),
            ("organisations", "/organisations"),
            ("new-organisation", "/organisations/new"),
            ("mailbox", "/mailbox"),
            ("signed-in-already", "/sign-in"),
            ("overview", &*organisation),
            ("members", &*format!("{organisation}/members")),
            ("member", &*format!("{organisation}/members/{ada}")),
            ("invitations", &*format!("{organisation}/invitations")),
            ("invitation-of-person", &*format!("{organisation}/invitations/{invitation}")),
            ("settings", &*format!("{organisation}/settings")),
            ("sub-organisations", &*format!("{organisation}/organisations")),
            ("settings-invitations", &*format!("{organisation}/settings/invitations")),
            ("settings-move", &*format!("{organisation}/settings/move")),
            ("settings-mails", &*format!("{organisation}/settings/mails")),
            ("settings-mail", &*format!("{organisation}/settings/mails/invitation-new-user")),
            ("settings-sender", &*format!("{organisation}/settings/sender")),
            ("requests-of-owner", "/requests"),
            ("organisation-requests", &*format!("{organisation}/requests")),
            ("ask-of-owner", &*format!("{organisation}/requests/new")),
            ("reviews-under-way", &*format!("{organisation}/reviews")),
            ("review-undecided", &*review),
            ("review-repeating", &*format!("{review}/progress")),
            ("review-draft", &*format!("{review}/evidence")),
            ("applications", &*format!("{organisation}/applications")),
            ("application-new", &*format!("{organisation}/applications/new")),
            ("application-people", &*format!("{organisation}/applications/{wages}")),
            ("application-search", &*format!("{organisation}/applications/{wages}?query=ada")),
            ("application-roles", &*format!("{organisation}/applications/{wages}/roles")),
            ("application-connect", &*format!("{organisation}/applications/{wages}/connect")),
            ("application-settings", &*format!("{organisation}/applications/{wages}/settings")),
            ("history", &*format!("{organisation}/history")),
            ("history-of-nothing", &*format!("{organisation}/history?kind=senders")),
            ("history-wrong-day", &*format!("{organisation}/history?from=soon")),
            ("openid-access", &*format!("{authorise}{wages}")),
            ("openid-confirm", &*format!("{authorise}{open}&prompt=consent")),
            ("openid-mistake", authorise),
            ("openid-sign-out", "/oauth2/logout"),
            ("device-code", "/device"),
            ("device-wrong-code", "/device?code=BCDF-GHJK"),
            ("device-approve", &*format!("/device?code={}", program.user_code)),
            ("not-found", "/nothing"),
            ("link-invalid", "/new-password/x"),
        ] {
            browser.open(&url(path)).await;
            browser.check(name).await;
        }
    }
}
