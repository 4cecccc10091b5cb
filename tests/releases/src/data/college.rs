//! A college in Vancouver has a join link, a default application with the device grant, and people with last days.

use std::path::Path;

use anyhow::{Context as _, ensure};
use serde_json::{Value, json};
use stories::{Client, OWNER, PASSWORD, Platform};

use super::{College, conflicts, text};

const ZONE: &str = "America/Vancouver";
/// The member who has a last day, and has signed in on a device.
const HANA: &str = "hana@example.com";
/// The person who has entered her address on the join link's page.
pub const INES: &str = "ines@students.example";

/// Creates the root Capilano with a faculty. Also returns the paths that show their data, apart from the days.
pub(super) async fn create(
    program: &Path,
    platform: &Platform,
    owner: &Client,
    settings: &[(&str, &str)],
) -> anyhow::Result<(College, Vec<String>)> {
    let id = owner.create_organisation("Capilano", None).await;
    let faculty = owner.create_organisation("Capilano Arts", Some(&id)).await;
    let root = format!("/api/organisations/{id}");
    let library = json!({
        "display_name": "Library",
        "redirect_urls": ["https://library.example/signed-in"],
        "public": true,
        "device_grant": true,
        "assign_on_invite": true,
    });
    let library = owner.post(&format!("{root}/applications"), &library).await.expect(201);
    let library = text(&library["application"]["id"]);
    let zone = json!({ "appearance": { "time_zone": ZONE } });
    owner.patch(&root, &zone).await.expect(200);
    let directory = conflicts::create(program, platform, owner, &id, settings).await?;

    let member = platform.member(owner, &faculty, HANA, "user").await;
    let hana = text(&member.get("/api/me").await.expect(200)["id"]);
    let access = format!("/api/organisations/{faculty}/applications/{library}/access/{hana}");
    owner.put(&access, &json!({})).await.expect(200);
    let refresh_token = sign_in_on_device(&member, &library).await?;
    let dated_invitation = set_days(platform, owner, &faculty, &hana).await?;

    let policy = json!({ "invitation_policy": { "default_application_id": library } });
    owner.patch(&root, &policy).await.expect(200);
    let link = json!({ "allowed_domains": ["students.example"], "application_id": library });
    let link = owner.post(&format!("{root}/join-links"), &link).await.expect(201);
    let (status, page) = platform.anonymous().submit(&text(&link["url"]), &[("email", INES)]).await;
    ensure!(status == 200, "{page}");
    let invitation_link = platform.link_mailed_to(INES).await.replace(&platform.http, "");

    let paths = vec![
        root,
        format!("/api/applications/{library}"),
        format!("/api/join-links/{}", text(&link["id"])),
    ];
    let join_link = text(&link["url"]).replace(&platform.http, "");
    let college = College {
        id,
        faculty,
        hana,
        library,
        refresh_token,
        join_link,
        invitation_link,
        dated_invitation,
        directory,
    };
    Ok((college, paths))
}

/// Signs Hana in with the device grant, and returns the refresh token.
async fn sign_in_on_device(hana: &Client, client_id: &str) -> anyhow::Result<String> {
    let request = [("client_id", client_id), ("scope", "openid")];
    let (_, codes) = hana.submit(&hana.url("/oauth2/device"), &request).await;
    let codes: Value = serde_json::from_str(&codes)?;
    let cookie = hana.sign_in_at_the_page(HANA, PASSWORD).await;
    let user_code = text(&codes["user_code"]);
    let answer = hana.url(kernel::DEVICE_ANSWER_PATH);
    let consent = [
        ("client_id", client_id),
        ("device_user_code", &user_code),
        ("redirect_uri", &answer),
        ("response_mode", "form_post"),
        ("state", &user_code),
        ("confirmed", "yes"),
    ];
    let agreed = hana.submit_with_cookie(&hana.url("/oauth2/authorize"), &consent, &cookie).await;
    ensure!(agreed.status == 200, "{}", agreed.page);
    let poll = [
        ("grant_type", kernel::DEVICE_GRANT),
        ("client_id", client_id),
        ("device_code", &text(&codes["device_code"])),
    ];
    let (status, tokens) = hana.submit(&hana.url("/oauth2/token"), &poll).await;
    ensure!(status == 200, "{tokens}");
    Ok(text(&serde_json::from_str::<Value>(&tokens)?["refresh_token"]))
}

/// Types days in winter into the console, which turns them into times. Returns the invitation that has some.
async fn set_days(
    platform: &Platform,
    owner: &Client,
    faculty: &str,
    hana: &str,
) -> anyhow::Result<String> {
    let cookie = owner.sign_in_at_the_page(OWNER, PASSWORD).await;
    let page = owner.url(&format!("/organisations/{faculty}/members/{hana}"));
    let form = [("action", "until"), ("until", "2040-01-15"), ("shown_time_zone", ZONE)];
    let answer = owner.submit_with_cookie(&page, &form, &cookie).await;
    answer.location.context(answer.page)?;

    let invitation = owner.invite(faculty, "jonas@example.com", "user").await;
    platform.link_mailed_to("jonas@example.com").await;
    let page = owner.url(&format!("/organisations/{faculty}/invitations/{invitation}/change"));
    let form = [
        ("role", "user"),
        ("before.role", "user"),
        ("begins", "2039-12-01"),
        ("ends", "2040-01-15"),
        ("shown_time_zone", ZONE),
    ];
    let answer = owner.submit_with_cookie(&page, &form, &cookie).await;
    answer.location.context(answer.page)?;
    Ok(invitation)
}
