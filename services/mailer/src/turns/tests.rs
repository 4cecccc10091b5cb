use api::{
    identity::v1::AccountMail, notification::v1::AttemptOutcome,
    organisation::v1::InvitationCreated,
};
use futures::future::join_all;
use prost::Message as _;
use service::MailPace;
use testkit::{Reply, eventually};

use super::*;
use crate::testing::{TestService, World};

const THROTTLE: Reply = Reply::Line("454 Throttling failure: Maximum sending rate exceeded");

async fn at_rate(rate: &str) -> TestService {
    TestService::set_with(World::default(), &[("mail_rate", rate)]).await
}

/// An invitation of a tenant, each in another of its organisations.
fn invitation(fixture: &TestService, tenant: &str, bulk: bool) -> Message {
    let event = fixture.event();
    let data = InvitationCreated {
        root_id: tenant.to_owned(),
        organisation_id: event.id.to_string(),
        bulk,
        ..Default::default()
    };
    Message { payload: data.encode_to_vec(), ..event }
}

/// A scheduler with one queue. Time then passes only while everything waits.
fn scheduler(fixture: &TestService, slots: u16, waiting: u16) -> Turns {
    tokio::time::pause();
    let queue = Capacity { slots, waiting };
    Turns::start(&fixture.infra, &[queue], CancellationToken::new())
}

async fn wait(turns: &Turns, event: &Message) -> Result<Turn, HandlerError> {
    turns.wait(0, Flow::of(event), event.time, event.time, deadline(event)).await
}

/// Returns the indices of the events in the order of their turns, without the deferred ones.
async fn order(turns: &Turns, events: &[Message]) -> Vec<usize> {
    let order = std::cell::RefCell::new(Vec::new());
    join_all((0..events.len()).map(async |index| {
        if let Ok(turn) = wait(turns, &events[index]).await {
            turn.report(Outcome::Accepted);
            order.borrow_mut().push(index);
        }
    }))
    .await;
    order.into_inner()
}

#[tokio::test]
async fn codes_go_before_single_invitations_before_bulk_and_tenants_take_turns() {
    for settings in [&[("mail_rate", "30/min")][..], &[]] {
        let fixture = TestService::set_with(World::default(), settings).await;
        let events = [
            invitation(&fixture, "large", true),
            invitation(&fixture, "large", true),
            fixture.reminder(),
            invitation(&fixture, "large", false),
            invitation(&fixture, "large", false),
            invitation(&fixture, "small", false),
            fixture.account(AccountMail::PasswordReset),
            fixture.account(AccountMail::PasswordReset),
            fixture.account(AccountMail::SignInCode),
        ];
        assert_eq!(order(&scheduler(&fixture, 1, 16), &events).await, [6, 8, 7, 3, 5, 4, 0, 2, 1]);
        tokio::time::resume();
    }
}

#[tokio::test]
async fn a_flood_waits_at_the_broker_and_leaves_room_for_other_tenants() {
    let fixture = at_rate("30/min").await;
    let mut events = vec![invitation(&fixture, "large", false); 10];
    events.push(invitation(&fixture, "small", false));
    assert_eq!(order(&scheduler(&fixture, 1, 4), &events).await, [0, 10, 1, 2]);
}

#[tokio::test]
async fn without_a_rate_a_flood_makes_room_only_if_the_mail_server_is_slow() {
    let fixture = TestService::set(World::default()).await;
    let turns = scheduler(&fixture, 1, 4);
    let resets = vec![fixture.account(AccountMail::PasswordReset); 3];
    for (seconds, kept) in [(1, 3), (3, 2)] {
        let sending = wait(&turns, &resets[0]).await.unwrap();
        let code = async {
            tokio::time::advance(Duration::from_secs(seconds)).await;
            let code = [fixture.account(AccountMail::SignInCode)];
            tokio::join!(biased; order(&turns, &code), async { drop(sending) }).0
        };
        let (resets, code) = tokio::join!(biased; order(&turns, &resets), code);
        assert_eq!((resets.len(), code.len()), (kept, 1));
    }
}

#[tokio::test]
async fn bulk_leaves_a_slot_free_and_still_gets_its_share_of_the_last_one() {
    let fixture = TestService::set(World::default()).await;
    let turns = scheduler(&fixture, 10, 64);
    let bulk = invitation(&fixture, "large", true);
    let sending = join_all((0..10).map(|_| wait(&turns, &bulk))).await;
    assert_eq!(sending.iter().flatten().count(), 9);
    let mut events = vec![invitation(&fixture, "small", false); 20];
    events.push(bulk);
    assert_eq!(order(&turns, &events).await[9], 20);
}

#[tokio::test]
async fn a_long_wait_is_deferred_and_a_redelivered_message_sooner() {
    let fixture = at_rate("1/h").await;
    let turns = scheduler(&fixture, 1, 4);
    wait(&turns, &fixture.event()).await.unwrap().report(Outcome::Accepted);
    for (redelivered, seconds) in [(false, 180), (true, 1)] {
        let begun = Instant::now();
        let answer = wait(&turns, &Message { redelivered, ..fixture.event() }).await;
        assert!(matches!(answer, Err(HandlerError::Defer(..))));
        assert_eq!(begun.elapsed().as_secs(), seconds);
    }
}

#[tokio::test]
async fn waiting_holds_no_claim_and_an_sms_or_obsolete_email_takes_no_turn() {
    let fixture = at_rate("1/h").await;
    for superseded in [true, true, false] {
        fixture.world().mail.superseded = superseded;
        assert_eq!(fixture.consume(fixture.event()).await, Ok(()));
    }
    let event = fixture.event();
    fixture.pass(kernel::Duration::minutes(2));
    let reported = eventually("the wait is reported", async || {
        Some(MailPace::read(&fixture.infra.cache).await).filter(|it| it.has_long_wait)
    });
    let pace = tokio::select! {
        answer = fixture.consume(event) => panic!("it did not wait: {answer:?}"),
        pace = reported => pace,
    };
    assert_eq!(pace.interval, Some(Duration::from_secs(3_744)));
    assert_eq!((fixture.world().claims.len(), fixture.sink.taken()), (1, 1));

    let payload = InvitationCreated { superseded: true, ..Default::default() }.encode_to_vec();
    // Only a resend has a delivery to withdraw.
    for (queue, withdrawn) in [(None, 2), (Some("mailer.invitations".to_owned()), 3)] {
        let event = Message { payload: payload.clone(), queue, ..fixture.event() };
        assert_eq!(fixture.consume(event).await, Ok(()));
        assert_eq!(fixture.world().withdrawn.len(), withdrawn);
    }
    fixture.world().account_mail.recipient_phone = "+442079460000".to_owned();
    for kind in [AccountMail::SignInCode, AccountMail::VerificationCode] {
        let at_gateway = HandlerError::Reject("no SMS gateway is configured".to_owned());
        assert_eq!(fixture.consume(fixture.account(kind)).await, Err(at_gateway));
    }
}

#[tokio::test]
async fn a_throttled_email_takes_further_turns_and_no_retry_step() {
    let fixture = TestService::set(World::default()).await;
    fixture.sink.reply(&[THROTTLE; 10]);
    let event = fixture.event();
    assert!(matches!(fixture.consume(event.clone()).await, Err(HandlerError::Defer(..))));
    assert_eq!(fixture.consume(event).await, Ok(()));
    let world = fixture.world().clone();
    assert_eq!(world.replies[..10], vec![("throttled".to_owned(), 454, String::new()); 10]);
    assert_eq!((world.recorded[10].0, fixture.sink.taken()), (AttemptOutcome::Sent, 1));
    eventually("a rate is found", async || MailPace::read(&fixture.infra.cache).await.interval)
        .await;
}

#[tokio::test]
async fn a_reply_about_one_email_is_no_throttle() {
    let fixture = TestService::set(World::default()).await;
    for line in [
        "450 4.2.0 Recipient address rejected: Greylisted",
        "452 4.2.2 The email account that you tried to reach is over quota",
        "450 4.2.1 The user you are trying to contact is receiving mail at a rate that prevents delivery",
        "550 The from address does not match a verified Sender Identity",
    ] {
        fixture.sink.reply(&[Reply::Line(line)]);
        let answer = fixture.consume(fixture.event()).await;
        assert!(matches!(answer, Err(HandlerError::Retry(_))), "{line}: {answer:?}");
    }
}
