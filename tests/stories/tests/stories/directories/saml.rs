//! SAML through the gateway and the command line, with a provider whose responses the test chooses.

use stories::{OWNER, Process};
use testkit::saml::{EMAIL, FIRST, ISSUER, Visit, attribute, metadata};

use super::*;

/// Answers the request to which a page leads, as the provider's form does: without Usher's cookies.
pub(super) async fn answer(
    scene: &Scene,
    browser: &mut Browser,
    page: &Reply,
    groups: usize,
) -> Reply {
    assert!(page.location.starts_with(ISSUER), "{page:?}");
    let now = scene.platform.clock.clone().map_or(Clock::System, Clock::Manual).now();
    let visit = Visit::of(&page.location, now);
    let groups = attribute("member", &"g".repeat(400)).repeat(groups) + "</AttributeStatement>";
    let response = visit.respond(FIRST, |text| text.replace("</AttributeStatement>", &groups));
    let form = [("SAMLResponse", &response), ("RelayState", &visit.relay_state)];
    let request = scene.http.post(&visit.answer.recipient).header("sec-fetch-site", "cross-site");
    let posted = request.form(&form).send().await.expect("an answer");
    assert_eq!(posted.status(), 303);
    browser.open(posted.headers()["location"].to_str().expect("a path")).await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_command_line_connects_a_provider_and_an_invitee_joins_there() {
    let scene = Scene::on(Platform::on_sqlite().await).await;
    let [identity, _] = scene.platform.identity_and_organisation_urls();
    let variables =
        [("USHER_IDENTITY_URL", identity.as_str()), ("USHER_TOKEN", scene.owner.token())];
    let folder = scene.platform.folder();
    let usher = async |line: &str, code| {
        let arguments = Vec::from_iter(["directories"].into_iter().chain(line.split(' ')));
        let mut process = Process::start(&folder, "directories", &arguments, &variables);
        assert_eq!(process.exit().await.code(), Some(code), "{}", process.stderr());
        process.stdout()
    };
    let draft = usher("create-saml Staff --domain staff.example --output json", 0).await;
    let draft: Value = serde_json::from_str(&draft).expect("JSON");
    let [id, entity_id, reply_url] =
        ["id", "saml_audience", "redirect_url"].map(|name| draft[name].as_str().expect(name));
    let mut owner = Browser::of(&scene);
    assert_says(&owner.open(entity_id).await, 200, &format!("Location=\"{reply_url}\""));
    assert!(usher(&format!("check {id}"), 1).await.contains("no metadata yet"));
    let file = folder.join("provider.xml");
    std::fs::write(&file, metadata(&[FIRST])).expect("a file");
    let saved = usher(&format!("set-metadata {id} --metadata-file {}", file.display()), 0).await;
    assert!(saved.contains("needs a trial"), "{saved}");
    assert_says(&owner.submit(reply_url, &[("SAMLResponse", "")]).await, 404, "is not active");

    owner.sign_in_with_password(OWNER).await;
    let trial = owner.submit(&format!("/platform/directories/{id}"), &[("action", "trial")]).await;
    assert_says(&answer(&scene, &mut owner, &trial, 0).await, 200, "Lovelace");
    usher(&format!("activate {id}"), 0).await;
    assert!(usher("list", 0).await.contains("active"));

    // Her groups make the form larger than `body_bytes`.
    scene.owner.invite(&scene.trust, EMAIL, "user").await;
    let link = scene.platform.link_mailed_to(EMAIL).await;
    let mut ada = Browser::of(&scene);
    let page = ada.submit(&format!("{link}/directory"), &[]).await;
    assert_says(&answer(&scene, &mut ada, &page, 1_000).await, 200, "Welcome");

    // A tile leads to a new request. If the provider ignores that too, the browser soon stops.
    let mut tile = Browser::of(&scene);
    let unsolicited = [("SAMLResponse", "ignored"), ("RelayState", "https://elsewhere.example")];
    let page = tile.submit(reply_url, &unsolicited).await;
    assert!(!tile.is_signed_in().await);
    answer(&scene, &mut tile, &page, 0).await;
    assert!(tile.is_signed_in().await);
    for status in [303, 303, 303, 409] {
        assert_eq!(tile.submit(reply_url, &unsolicited).await.status, status);
    }
}
