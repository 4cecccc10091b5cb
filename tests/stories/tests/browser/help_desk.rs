//! The help desk answers its two calls within two clicks. The first one is into the search box.

use api::notification::v1::{ReportBounceRequest, delivery_service_client::DeliveryServiceClient};
use kernel::{Clock, Duration, Uuid};
use serde_json::json;
use service::RawSettings;
use stories::{Client, PASSWORD, Platform, running_clock};
use testkit::{Issuer, Signature, SmtpSink, eventually, with_token};

use crate::{browser::Browser, members::id_of};

/// Returns the browser of a person whose only role is `helpdesk`.
async fn help_desk(platform: &Platform, owner: &Client) -> Browser {
    platform.member(owner, &Uuid::nil().to_string(), "hal@example.com", "helpdesk").await;
    let browser = Browser::start("en").await;
    browser.open(&owner.url("/sign-in")).await;
    browser.sign_in("hal@example.com").await;
    browser
}

/// Searches for the caller, reads the diagnosis, and presses its action if the help desk has one.
async fn answer(desk: &Browser, email: &str, diagnosis: &str, action: Option<&str>) {
    desk.clicks();
    desk.search(email).await;
    desk.sees(diagnosis).await;
    let first = desk.value("document.querySelector('.diagnosis strong').textContent").await;
    assert!(first.as_str().expect("a title").contains(diagnosis), "{first}");
    if let Some(action) = action {
        desk.press(action).await;
    }
    assert!(desk.clicks() <= 2, "{diagnosis}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn the_help_desk_answers_i_cannot_sign_in() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let visitor = platform.anonymous();
    let school = owner.create_organisation("Hillside", None).await;
    let desk = help_desk(&platform, &owner).await;
    let member = async |email| id_of(&platform.member(&owner, &school, email, "user").await).await;

    let tom = member("tom@example.com").await;
    eventually("Tom is locked out", async || {
        visitor.try_sign_in("tom@example.com", "not the password of Tom").await;
        let status = owner.get(&format!("/api/users/{tom}/sign-in-status")).await.expect(200);
        status["locked_until"].is_string().then_some(())
    })
    .await;
    answer(&desk, "tom@example.com", "Locked after wrong passwords until", Some("Unlock")).await;
    visitor.sign_in("tom@example.com", PASSWORD).await;
    desk.sees("tom@example.com is unlocked").await;
    desk.sees("Wrong password").await;
    desk.check("person-unlocked").await;
    desk.press("Send password reset").await;
    eventually("the link", async || {
        let emails = platform.texts_mailed_to("tom@example.com").await;
        emails.iter().any(|it| it.contains("/new-password/")).then_some(())
    })
    .await;

    let sue = member("sue@example.com").await;
    owner.patch(&format!("/api/users/{sue}"), &json!({ "status": "suspended" })).await.expect(200);
    answer(&desk, "sue@example.com", "The account is suspended", None).await;
    desk.sees("Ask an administrator of the platform.").await;

    let ned = member("ned@example.com").await;
    owner.delete(&format!("/api/organisations/{school}/members/{ned}")).await.expect(204);
    let ended = "The membership in Hillside ended on 1 January 2026";
    answer(&desk, "ned@example.com", ended, Some("Go to the members")).await;
    desk.sees(stories::OWNER).await;

    let strict = owner.create_organisation("Oakwood", Some(&school)).await;
    platform.member(&owner, &strict, "max@example.com", "user").await;
    let policy = json!({ "sign_in_policy": { "sign_in_factor": "strong" } });
    owner.patch(&format!("/api/organisations/{strict}"), &policy).await.expect(200);
    answer(&desk, "max@example.com", "Two-step verification is required, but not set up", None)
        .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn the_help_desk_answers_i_cannot_sign_in_with_sso() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let school = owner.create_organisation("Hillside", None).await;
    let desk = help_desk(&platform, &owner).await;
    let clock = Clock::Manual(platform.clock.clone().expect("a clock"));
    let entra = Issuer::start(Issuer::ENTRA, clock).await;
    let directory = json!({
        "display_name": "Entra",
        "issuer": entra.url,
        "client_id": Issuer::CLIENT_ID,
        "client_secret": Issuer::CLIENT_SECRET,
        "domains": ["staff.example"],
    });
    let directory = owner.post("/api/directories", &directory).await.expect(201);
    let email = "grace@staff.example";
    let claims = json!({ "oid": "grace", "email": email, "xms_edov": true, "name": "Grace" });
    entra.answer_with(claims, Signature::Genuine);
    owner.invite(&school, email, "user").await;
    let grace = Browser::start("en").await;
    grace.open(&platform.link_mailed_to(email).await).await;
    grace.press("Sign in with Entra and accept").await;
    grace.sees("Welcome").await;

    let path = format!("/api/directories/{}", directory["id"].as_str().expect("an id"));
    owner.patch(&path, &json!({ "domains": ["other.example"] })).await.expect(200);
    answer(&desk, email, "staff.example was removed from the directory Entra", None).await;
    desk.sees("Ask the owner of the platform.").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Chromium: cargo xtask test --all"]
async fn the_help_desk_answers_i_never_got_the_email() {
    let sink = SmtpSink::start().await;
    let mut raw = RawSettings::default();
    raw.set("smtp_url", format!("smtp://{}", sink.address()));
    let mut platform = Platform::embedded(raw, Some(running_clock())).await;
    platform.sink = Some(sink);
    let sink = platform.sink.as_ref().expect("a mail server");
    let inviter = platform.owner().await;
    let school = inviter.create_organisation("Hillside", None).await;
    inviter.invite(&school, "eve@example.com", "user").await;
    sink.mail_to("eve@example.com").await;
    let clock = platform.clock.as_ref().expect("a clock");
    clock.advance(Duration::days(3));
    platform.nth_mail_to("eve@example.com", 2).await;
    platform.wait_for_deliveries().await;
    eventually("Eve's unused account is removed", async || {
        // It stays for a day after Usher has learnt that the email about the expiry was sent.
        clock.advance(Duration::hours(25));
        let owner = platform.owner().await;
        owner.post("/api/users/dispose-unused", &json!({})).await.expect(200);
        let found = owner.get("/api/users?query=eve@example.com").await.expect(200);
        (found["users"] == json!([])).then_some(())
    })
    .await;
    let owner = platform.owner().await;
    let desk = help_desk(&platform, &owner).await;
    let resend = async |email, diagnosis| {
        let before = sink.mails_to(email).len();
        answer(&desk, email, diagnosis, Some("Resend")).await;
        desk.sees("A new invitation email is on its way.").await;
        let link = platform.nth_link_mailed_to(email, before + 1).await;
        assert_eq!(owner.enrol(&link, "Ada", PASSWORD).await.0, 200);
    };
    resend("eve@example.com", "The link to join Hillside expired on 3 January 2026").await;

    let email = "bob@example.com";
    let invitation = owner.invite(&school, email, "user").await;
    let delivery_is = async |state: &str| {
        let path = format!("/api/organisation-invitations/{invitation}?view=full");
        eventually(state, async || {
            (owner.get(&path).await.expect(200)["delivery_state"] == state).then_some(())
        })
        .await;
    };
    delivery_is("sent").await;
    let message_id = sink.mail_to(email).await.header("Message-ID").expect("a Message-ID");
    let report = format!(
        "Content-Type: multipart/report; report-type=delivery-status; boundary=b\r\n\r\n\
         --b\r\nContent-Type: message/delivery-status\r\n\r\n\
         Reporting-MTA: dns; mx.example.com\r\n\r\n\
         Final-Recipient: rfc822; {email}\r\nAction: failed\r\nStatus: 5.2.2\r\n\r\n\
         --b\r\nContent-Type: text/rfc822-headers\r\n\r\n\
         Message-ID: <{message_id}>\r\n\r\n--b--\r\n"
    );
    let token = platform.service_token("mail-server", &["bounces.report"]).await;
    let request = with_token(&token, ReportBounceRequest { raw: report.into_bytes() });
    let mut deliveries = DeliveryServiceClient::new(platform.notification());
    deliveries.report_bounce(request).await.expect("a bounce");
    delivery_is("bounced").await;
    desk.search(email).await;
    desk.sees("The email bounced: the mailbox is full.").await;
    desk.check("person-bounced").await;
    desk.open(&owner.url("/")).await;
    resend(email, "The invitation to join Hillside did not arrive").await;
}
