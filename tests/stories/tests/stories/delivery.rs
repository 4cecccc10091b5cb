//! Failures may delay a mail, but never lose or duplicate it.

use api::notification::v1::{
    DeliveryState, ListDeliveriesRequest, ReportBounceRequest, ResendDeliveryRequest,
    delivery_service_client::DeliveryServiceClient,
};
use kernel::Duration;
use service::RawSettings;
use stories::{Client, PASSWORD, Platform, Process, free_address, running_clock, stopped_clock};
use testkit::{Reply, SmtpSink, eventually, with_token};

/// Returns the state and the number of attempts of each delivery of an organisation, as its owner reads them
/// over gRPC.
async fn deliveries(platform: &Platform, reader: &Client, id: &str) -> Vec<(DeliveryState, i32)> {
    let mut client = DeliveryServiceClient::new(platform.notification());
    let request = ListDeliveriesRequest { organisation_id: id.to_owned(), ..Default::default() };
    let answer = client.list_deliveries(with_token(reader.token(), request)).await;
    let deliveries = answer.expect("an answer").into_inner().deliveries;
    deliveries.iter().map(|delivery| (delivery.state(), delivery.attempts)).collect()
}

/// Returns the number of failed attempts for each event that waits in the outbox of the organisation service.
async fn failed_attempts(platform: &Platform, operator: &Client) -> Vec<i32> {
    let outbox = platform.outbox(operator, "organisation").await.expect("an answer");
    outbox.stuck.iter().map(|event| event.attempts).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
async fn a_mail_waits_while_the_mail_server_is_down() {
    // A mail server starts at this address only after the invitation.
    let address = free_address();
    let platform = Platform::with_mail_server(&format!("smtp://{address}")).await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    owner.invite(&root, "ada@example.com", "user").await;
    eventually("the first attempt has failed", async || {
        let found = deliveries(&platform, &owner, &root).await;
        (matches!(found[..], [(DeliveryState::Queued, 1..=2)])).then_some(())
    })
    .await;

    let sink = SmtpSink::start_at(address.parse().expect("an address")).await;
    let mail = sink.mail_to("ada@example.com").await;
    let (status, page) = platform.anonymous().enrol(&mail.link(), "Ada", PASSWORD).await;
    assert_eq!(status, 200, "{page}");
    eventually("the delivery is recorded", async || {
        let found = deliveries(&platform, &owner, &root).await;
        (matches!(found[..], [(DeliveryState::Sent, 2..=3)])).then_some(())
    })
    .await;
    assert_eq!(sink.mails().len(), 1);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
async fn an_invitation_bounces_by_the_webhook_of_the_provider() {
    let secret = "0123456789abcdef0123456789abcdef";
    let setting = format!("postmark:usher:{secret}");
    let mut platform = Platform::on_real_servers_with(&[("USHER_BOUNCE_WEBHOOK", &setting)]).await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let invitation = owner.invite(&root, "ada@example.com", "user").await;
    let mail = platform.sink.as_ref().expect("a mail server").mail_to("ada@example.com").await;
    // The request is as large as the largest batch of SendGrid.
    let event = serde_json::json!({
        "RecordType": "Bounce", "Type": "HardBounce", "Email": "ada@example.com",
        "Metadata": { "usher": mail.header("X-PM-Metadata-usher") }, "Content": " ".repeat(768 * 1_024),
    });
    let post = async |password| {
        let request = testkit::http::client().post(owner.url("/webhooks/bounces")).json(&event);
        request.basic_auth("usher", Some(password)).send().await.expect("an answer")
    };
    let refused = post("wrong").await;
    assert_eq!(refused.status(), 401);
    assert_eq!(refused.headers()["www-authenticate"], r#"Basic realm="bounces""#);
    expect_delivery(&owner, &invitation, "sent", "").await;
    assert_eq!(post(secret).await.status(), 200);
    expect_delivery(&owner, &invitation, "bounced", "address").await;
    platform.process("notification").kill();
    assert_eq!(post(secret).await.status(), 503);
}

/// The key, the signature and the event are the test vector that SendGrid publishes with its client libraries.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_request_that_sendgrid_itself_has_signed_is_accepted() {
    let key = "MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE83T4O/n84iotIvIW4mdBgQ/7dAfSmpqIM8kF9mN1flpVKS3G\
               Rqe62gw+2fNNRaINXvVpiglSI8eNEc6wEA3F+g==";
    let signature = "MEUCIGHQVtGj+Y3LkG9fLcxf3qfI10QysgDWmMOVmxG0u6ZUAiEAyBiXDWzM+uOe5W0JuG+luQAbPIqHh89M15TluLtEZtM=";
    let event = serde_json::json!({
        "email": "hello@world.com", "event": "dropped", "reason": "Bounced Address",
        "sg_event_id": "ZHJvcC0xMDk5NDkxOS1MUnpYbF9OSFN0T0doUTRrb2ZTbV9BLTA",
        "sg_message_id": "LRzXl_NHStOGhQ4kofSm_A.filterdrecv-p3mdw1-756b745b58-kmzbl-18-5F5FC76C-9.0",
        "smtp-id": "<LRzXl_NHStOGhQ4kofSm_A@ismtpd0039p1iad1.sendgrid.net>", "timestamp": 1_600_112_492,
    });
    let mut raw = RawSettings::default();
    raw.set("bounce_webhook", format!("sendgrid:{key}"));
    let platform = Platform::embedded(raw, None).await;
    for (timestamp, status) in [("1600112502", 200), ("1600112503", 401)] {
        let request = testkit::http::client()
            .post(platform.anonymous().url("/webhooks/bounces"))
            .header("X-Twilio-Email-Event-Webhook-Signature", signature)
            .header("X-Twilio-Email-Event-Webhook-Timestamp", timestamp)
            .body(format!("[{event}]\r\n"));
        assert_eq!(request.send().await.expect("an answer").status(), status);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn embedded_a_delayed_mail_is_sent_again() {
    let sink = SmtpSink::start().await;
    sink.reply(&[Reply::Delay, Reply::Delay]);
    let mut raw = RawSettings::default();
    raw.set("smtp_url", format!("smtp://{}", sink.address()));
    let platform = Platform::embedded(raw, Some(stopped_clock())).await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    owner.invite(&root, "ada@example.com", "user").await;
    for attempts in 1..=2 {
        // The outbox starts the wait for the next attempt a moment after the delivery shows the failed one.
        eventually("an attempt has failed", async || {
            (failed_attempts(&platform, &owner).await == [attempts]).then_some(())
        })
        .await;
        let queued = (DeliveryState::Queued, attempts);
        assert_eq!(deliveries(&platform, &owner, &root).await, [queued]);
        // The retry steps are 5 s and one minute.
        platform.clock.as_ref().expect("a clock").advance(Duration::seconds(61));
    }
    sink.mail_to("ada@example.com").await;
    let sent = (DeliveryState::Sent, 3);
    eventually("the delivery is recorded", async || {
        (deliveries(&platform, &owner, &root).await == [sent]).then_some(())
    })
    .await;
    assert_eq!(sink.mails().len(), 1);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_refused_mail_shows_as_failed_and_the_next_mail_arrives() {
    let sink = SmtpSink::start().await;
    sink.reply(&[Reply::Refuse]);
    let mut raw = RawSettings::default();
    raw.set("smtp_url", format!("smtp://{}", sink.address()));
    let platform = Platform::embedded(raw, Some(running_clock())).await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    owner.invite(&root, "gone@example.com", "user").await;
    let failed = (DeliveryState::Failed, 1);
    eventually("the delivery has failed", async || {
        (deliveries(&platform, &owner, &root).await == [failed]).then_some(())
    })
    .await;
    owner.invite(&root, "ada@example.com", "user").await;
    sink.mail_to("ada@example.com").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn a_refusal_stays_visible_until_its_email_is_accepted_or_it_is_final() {
    let sink = SmtpSink::start().await;
    sink.reply_to(".typo", Reply::Line("550 5.1.1 User unknown"), usize::MAX);
    let mut raw = RawSettings::default();
    raw.set("smtp_url", format!("smtp://{}", sink.address()));
    let clock = stopped_clock();
    let platform = Platform::embedded(raw, Some(clock.clone())).await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let mut typos = Vec::new();
    for email in ["ada@one.typo", "eve@two.typo"] {
        let invitation = owner.invite(&root, email, "user").await;
        expect_delivery(&owner, &invitation, "failed", "refused").await;
        typos.push(invitation);
    }

    sink.reply(&[Reply::Hold]);
    clock.advance(Duration::minutes(1));
    eventually("one is retried", async || (sink.offered().len() == 3).then_some(())).await;
    for invitation in &typos {
        expect_delivery(&owner, invitation, "failed", "refused").await;
    }
    // The mail server accepts that one after all.
    sink.release();
    expect_delivery(&owner, &typos[0], "sent", "").await;
    expect_delivery(&owner, &typos[1], "failed", "address").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn an_invitation_shows_when_its_mail_failed_was_resent_and_bounced() {
    let sink = SmtpSink::start().await;
    sink.reply(&[Reply::Refuse]);
    let mut raw = RawSettings::default();
    raw.set("smtp_url", format!("smtp://{}", sink.address()));
    let platform = Platform::embedded(raw, Some(running_clock())).await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let invitation = owner.invite(&root, "ada@example.com", "user").await;
    expect_delivery(&owner, &invitation, "failed", "refused").await;
    // A search for invitations whose mail failed finds it.
    let path = format!("/api/organisation-invitations?organisation_id={root}&delivery_state=");
    let failed = owner.get(&format!("{path}failed")).await.expect(200);
    assert_eq!(failed["invitations"][0]["id"], invitation.as_str());
    let bounced = owner.get(&format!("{path}bounced")).await.expect(200);
    assert_eq!(bounced["invitations"], serde_json::json!([]));

    let mut client = DeliveryServiceClient::new(platform.notification());
    let request = ListDeliveriesRequest { organisation_id: root.clone(), ..Default::default() };
    let answer = client.list_deliveries(with_token(owner.token(), request)).await;
    let id = answer.expect("an answer").into_inner().deliveries[0].id.clone();
    let request = ResendDeliveryRequest { id, force: false, ..Default::default() };
    client.resend_delivery(with_token(owner.token(), request)).await.expect("it is sent");
    let mail = sink.mail_to("ada@example.com").await;
    expect_delivery(&owner, &invitation, "sent", "").await;
    let ids: Vec<_> = sink.offered().iter().map(|mail| mail.header("Message-ID")).collect();
    assert_eq!(ids.len(), 2);
    assert_ne!(ids[0], ids[1]);

    let report =
        bounce_report(&mail.header("Message-ID").expect("a Message-ID"), "ada@example.com");
    // The mail server pipes the bounce report into the command. Exit code 75 makes it try again if the
    // service is down or the credentials are missing.
    let token = platform.service_token("mail-server", &["bounces.report"]).await;
    let (url, signed_in) = (platform.notification_url(), [("USHER_TOKEN", token.as_str())]);
    for (url, credentials, status, output) in [
        ("http://127.0.0.1:1", &signed_in[..], 75, ""),
        (url, &[], 75, ""),
        (url, &signed_in, 0, "bounced "),
    ] {
        let arguments = ["deliveries", "bounce", "--notification", url];
        let ended = Process::run(&arguments, credentials, &report).await;
        assert_eq!(ended.status.code(), Some(status), "{ended:?}");
        assert!(String::from_utf8_lossy(&ended.stdout).starts_with(output), "{ended:?}");
    }
    expect_delivery(&owner, &invitation, "bounced", "address").await;
    // An address that bounced gets no email: a reissue is refused, and that of a new invitation is suppressed.
    let reissue = format!("/api/organisation-invitations/{invitation}/reissue");
    assert_eq!(owner.post(&reissue, &serde_json::json!({})).await.reason(), "ADDRESS_SUPPRESSED");
    owner.set_state(&invitation, "revoked").await.expect(200);
    let invitation = owner.invite(&root, "ada@example.com", "user").await;
    expect_delivery(&owner, &invitation, "suppressed", "bounced").await;

    // Mails go out again after the platform owner removes the address from the suppression list.
    for (arguments, said) in [
        (&["list"][..], "bounced"),
        (&["remove", "ada@example.com"], ""),
        // The owner can also add an address.
        (&["add", "ada@example.com", "--note", "on leave"], ""),
        (&["list", "--limit", "1"], "on leave"),
        (&["remove", "ada@example.com"], ""),
    ] {
        let url = ["--notification", platform.notification_url()];
        let arguments = [&["suppressions"], arguments, &url].concat();
        let ended = Process::run(&arguments, &[("USHER_TOKEN", owner.token())], "").await;
        assert!(ended.status.success(), "{ended:?}");
        assert!(String::from_utf8_lossy(&ended.stdout).contains(said), "{ended:?}");
    }
    let request = ListDeliveriesRequest { organisation_id: root, ..Default::default() };
    let answer = client.list_deliveries(with_token(owner.token(), request)).await;
    let id = answer.expect("an answer").into_inner().deliveries[1].id.clone();
    let request = ResendDeliveryRequest { id: id.clone(), force: false, ..Default::default() };
    client.resend_delivery(with_token(owner.token(), request)).await.expect("it is sent");
    expect_delivery(&owner, &invitation, "sent", "").await;
    owner.set_state(&invitation, "revoked").await.expect(200);
    let request = ResendDeliveryRequest { id, force: true, ..Default::default() };
    let refused = client.resend_delivery(with_token(owner.token(), request)).await;
    let refused = refused.expect_err("nothing to send");
    assert!(refused.message().contains("no longer needs this email"), "{refused}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn two_commands_repair_a_wave_of_bounces() {
    let sink = SmtpSink::start().await;
    let mut raw = RawSettings::default();
    raw.set("smtp_url", format!("smtp://{}", sink.address()));
    let platform = Platform::embedded(raw, None).await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let token = platform.service_token("mail-server", &["bounces.report"]).await;
    let bounce = async |email: &str, status: &str| {
        let invitation = owner.invite(&root, email, "user").await;
        expect_delivery(&owner, &invitation, "sent", "").await;
        let id = sink.mail_to(email).await.header("Message-ID").expect("a Message-ID");
        let raw = bounce_report(&id, email).replace("5.1.1", status).into_bytes();
        let mut client = DeliveryServiceClient::new(platform.notification());
        client
            .report_bounce(with_token(&token, ReportBounceRequest { raw }))
            .await
            .expect("a bounce");
        expect_delivery(&owner, &invitation, "bounced", "address").await;
        invitation
    };
    let ada = bounce("ada@example.com", "5.1.1").await;
    let bob = bounce("bob@example.com", "5.1.1").await;
    bounce("gone@example.com", "5.1.10").await;
    owner.set_state(&bob, "revoked").await.expect(200);
    let bob = owner.invite(&root, "bob@example.com", "user").await;
    expect_delivery(&owner, &bob, "suppressed", "bounced").await;

    let lift = "suppressions lift --since 1d --status 5.1.1";
    let resend = "deliveries resend-failed --since 1d";
    let skipped = "1 skipped: address_suppressed (lift the suppression first)\n1 skipped: obsolete";
    for (command, flags, summary) in [
        (lift, "--dry-run", "2 would be lifted\n1 skipped: other_status"),
        (lift, "--reason bounced --until 1h", "\n0 lifted\n"),
        (lift, "", "2 lifted\n1 skipped: other_status"),
        (lift, "--output json", r#""skip_reason": "other_status""#),
        (resend, "--dry-run", &format!("2 would be queued\n{skipped}")),
        (resend, "--until 1h", "\n0 queued\n"),
        (resend, "", &format!("2 queued\n{skipped}")),
        (resend, "", &format!("0 queued\n{skipped}")),
    ] {
        let line = format!("{command} {flags} --notification {}", platform.notification_url());
        let arguments = Vec::from_iter(line.split_whitespace());
        let ended = Process::run(&arguments, &[("USHER_TOKEN", owner.token())], "").await;
        assert!(ended.status.success(), "{line}: {ended:?}");
        assert!(String::from_utf8_lossy(&ended.stdout).contains(summary), "{line}: {ended:?}");
    }
    expect_delivery(&owner, &ada, "sent", "").await;
    expect_delivery(&owner, &bob, "sent", "").await;
    assert_eq!(sink.mails().len(), 5);
    for (action, detail) in [
        ("suppressions.lift", "suppression_reason=bounced"),
        ("deliveries.resend_failed", "count=2"),
    ] {
        eventually(action, async || {
            let records = owner.get(&format!("/api/audit-records?action={action}")).await;
            records.expect(200).to_string().contains(detail).then_some(())
        })
        .await;
    }
}

/// Waits until the invitation shows this delivery state and reason.
async fn expect_delivery(reader: &Client, invitation: &str, state: &str, reason: &str) {
    let path = format!("/api/organisation-invitations/{invitation}?view=full");
    eventually(&format!("the invitation shows {state}"), async || {
        let shown = reader.get(&path).await.expect(200);
        let why = shown["delivery_reason"].as_str().unwrap_or_default();
        (shown["delivery_state"] == state && why == reason).then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs RabbitMQ: cargo xtask test --all"]
async fn the_same_event_delivered_twice_sends_one_mail() {
    use api::organisation::v1::InvitationCreated;
    use bus::{Bus, BusUrl, Message, RetrySteps};
    use kernel::{Clock, parse_id};
    use prost::Message as _;
    let sink = SmtpSink::start().await;
    let mut raw = RawSettings::default();
    let broker = testkit::servers::rabbitmq().await;
    raw.set("bus_url", &broker.url);
    raw.set("smtp_url", format!("smtp://{}", sink.address()));
    let platform = Platform::embedded(raw, None).await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let invitation = owner.invite(&root, "ada@example.com", "user").await;
    sink.mail_to("ada@example.com").await;

    // The mailer sends one mail for each event, not for each copy. So ten copies of a second event cause one
    // more mail.
    let bus =
        Bus::open(&BusUrl::parse(&broker.url).expect("a broker"), None, RetrySteps::default());
    let subject = parse_id(&invitation).expect("an id");
    let event = InvitationCreated {
        invitation_id: invitation,
        organisation_id: root.clone(),
        issue: 1,
        ..Default::default()
    };
    let message = Message {
        id: Clock::System.new_id(),
        routing_key: "organisation.invitation.created.v1".to_owned(),
        source: "usher/organisation".to_owned(),
        subject,
        time: Clock::System.now(),
        payload: event.encode_to_vec(),
        traceparent: None,
        attempt: 1,
        must_arrive: true,
        queue: None,
        redelivered: false,
        has_priority: false,
    };
    let answers = bus.publish(vec![message; 10]).await;
    assert!(answers.iter().all(Result::is_ok), "{answers:?}");
    // This mail is sent after the copies: when it has arrived, the copies are handled or claimed.
    owner.invite(&root, "zoe@example.com", "user").await;
    sink.mail_to("zoe@example.com").await;
    eventually("every delivery is sent", async || {
        let deliveries = deliveries(&platform, &owner, &root).await;
        let sent = deliveries.iter().all(|(state, _)| *state == DeliveryState::Sent);
        (deliveries.len() == 3 && sent).then_some(())
    })
    .await;
    let to_ada = sink.mails_to("ada@example.com").len();
    assert_eq!(to_ada, 2, "one for each event, not for each copy");
}

/// Returns the report of a mail server that a mailbox does not exist.
fn bounce_report(message_id: &str, email: &str) -> String {
    format!(
        "Content-Type: multipart/report; report-type=delivery-status; boundary=b\r\n\r\n\
         --b\r\nContent-Type: message/delivery-status\r\n\r\n\
         Reporting-MTA: dns; mx.example.com\r\n\r\n\
         Final-Recipient: rfc822; {email}\r\nAction: failed\r\nStatus: 5.1.1\r\n\r\n\
         --b\r\nContent-Type: text/rfc822-headers\r\n\r\n\
         Message-ID: <{message_id}>\r\n\r\n--b--\r\n"
    )
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn the_pages_allow_mails_to_a_repaired_mailbox() {
    let sink = SmtpSink::start().await;
    let mut raw = RawSettings::default();
    raw.set("smtp_url", format!("smtp://{}", sink.address()));
    let mut platform = Platform::embedded(raw, None).await;
    platform.sink = Some(sink);
    let sink = platform.sink.as_ref().expect("a mail server");
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let token = platform.service_token("mail-server", &["bounces.report"]).await;
    let mut client = DeliveryServiceClient::new(platform.notification());
    let visitor = platform.anonymous();
    let cookie = visitor.sign_in_at_the_page(stories::OWNER, PASSWORD).await;

    for page in ["invitation", "mail", "member"] {
        let email = format!("{page}@example.com");
        let invitation = owner.invite(&root, &email, "user").await;
        expect_delivery(&owner, &invitation, "sent", "").await;
        let message_id = sink.mail_to(&email).await.header("Message-ID").expect("a Message-ID");
        let raw = bounce_report(&message_id, &email).into_bytes();
        client.report_bounce(with_token(&token, ReportBounceRequest { raw })).await.expect(page);
        expect_delivery(&owner, &invitation, "bounced", "address").await;
        let request = ListDeliveriesRequest { recipient: email.clone(), ..Default::default() };
        let listed = client.list_deliveries(with_token(owner.token(), request)).await;
        let mail = listed.expect(page).into_inner().deliveries.remove(0).id;
        let path = match page {
            "invitation" => format!("/organisations/{root}/invitations/{invitation}"),
            "mail" => format!("/platform/deliveries/{mail}"),
            _ => {
                visitor.enrol(&platform.link_mailed_to(&email).await, "Ada", PASSWORD).await;
                let me = visitor.sign_in(&email, PASSWORD).await.get("/api/me").await;
                format!("/organisations/{root}/members/{}", me.body["id"].as_str().expect("an id"))
            }
        };
        assert!(
            visitor.open_with_cookie(&path, &cookie).await.contains("Allow emails again"),
            "{page}"
        );
        let button = if page == "mail" { ("action", "allow") } else { ("allow", &*mail) };
        let answer = visitor.submit_with_cookie(&visitor.url(&path), &[button], &cookie).await;
        assert_eq!(answer.status, 303, "{}", answer.page);
        if page == "mail" {
            let url = visitor.url(&path);
            let answer = visitor.submit_with_cookie(&url, &[("action", "send")], &cookie).await;
            assert_eq!(answer.status, 303, "{}", answer.page);
        } else if page == "member" {
            visitor.post("/api/forgotten-password", &serde_json::json!({ "email": email })).await;
        }
        platform.nth_mail_to(&email, 2).await;
        if page != "member" {
            expect_delivery(&owner, &invitation, "sent", "").await;
        }
    }

    let email = "own@example.com";
    let invitation = owner.invite(&root, email, "user").await;
    expect_delivery(&owner, &invitation, "sent", "").await;
    let message_id = sink.mail_to(email).await.header("Message-ID").expect("a Message-ID");
    let raw = bounce_report(&message_id, email).into_bytes();
    client.report_bounce(with_token(&token, ReportBounceRequest { raw })).await.expect(email);
    expect_delivery(&owner, &invitation, "bounced", "address").await;
    let page = visitor.open_with_cookie(&format!("/organisations/{root}"), &cookie).await;
    let chart = page.split_once("Emails not delivered <strong>1</strong>").expect(&page).1;
    assert!(chart.contains("<svg") && chart.contains("<td>1</td></tr>"), "{chart}");
    assert!(page.contains("<strong>1 of 4</strong>"), "{page}");

    // People can also allow their own mails.
    visitor.enrol(&platform.link_mailed_to(email).await, "Ada", PASSWORD).await;
    let own = visitor.sign_in_at_the_page(email, PASSWORD).await;
    assert!(visitor.open_with_cookie("/account", &own).await.contains("Allow emails again"));
    visitor.submit_with_cookie(&visitor.url("/account/mails"), &[], &own).await;
    assert!(!visitor.open_with_cookie("/account", &own).await.contains("Allow emails again"));
}
