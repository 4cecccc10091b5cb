use std::collections::HashSet;

use api::{
    identity::v1::{UserChange, UserChanged, UserStatus},
    notification::v1::{self as notification, DeliveryChanged, DeliveryHeld},
    organisation::v1::*,
};
use kernel::Duration;
use prost::Message as _;
use service::MailPace;
use testkit::{TestInfra, eventually};

use super::{backlog::Backlog, *};
use crate::{
    consumers,
    directory_groups::groups::tests::create_mapping,
    entity::invitation::{DeliveryState, DeliveryUpdate, MAIL_EVENTS, State},
    foundation::writers::invitations::apply_delivery_updates,
    invitations::{emails::remind::remind, expire::expire, tests::request_for},
    testing::{Account, ReceivedEvents, TestService},
    tree::suspension::tests::{resume, suspend},
};

testkit::on_both_databases!(
    many_instances_release_each_email_once_and_a_few_at_a_time,
    #[long_on_postgres]
    roots_take_turns_and_a_single_invitation_passes_a_flood,
    #[long_on_postgres]
    the_wait_extends_the_link_and_neither_expires_nor_reminds,
    #[long_on_postgres]
    the_emails_of_a_suspended_root_wait_and_their_links_last,
    #[long_on_postgres]
    a_new_expiry_is_extended_only_by_the_wait_after_it,
    #[long_on_postgres]
    a_held_event_is_published_once_if_its_invitation_changes,
    an_email_that_an_earlier_release_has_sent_is_not_asked_for_again,
    #[long_on_postgres]
    only_a_sent_email_takes_silent_ones_out_of_the_window,
    #[long_on_postgres]
    a_greylisted_email_makes_room_at_once,
    #[long_on_postgres]
    a_late_reminder_is_dropped_and_a_held_notice_keeps_the_account,
    #[long_on_postgres]
    revoking_suppresses_an_email_that_waits_in_a_mailer,
    #[long_on_postgres]
    an_erased_or_corrected_address_gets_no_held_email,
    a_wave_of_resends_leaves_by_progress_and_no_link_expires,
    #[long_on_postgres]
    a_repeated_resend_keeps_the_wait_of_its_link,
    #[long_on_postgres]
    a_wait_that_the_send_rate_explains_is_no_delay,
    #[long_on_postgres]
    a_resend_repeats_its_own_event_or_is_superseded,
    #[long_on_postgres]
    an_import_knows_when_its_last_email_leaves,
    a_queued_notice_is_not_sent_once_a_group_covers_the_invitation,
);

const CREATED: &str = MAIL_EVENTS[0];

impl TestService {
    /// Forgets the held emails and those in flight, so that the next ones are published at once.
    pub(crate) async fn empty_mail_queue(&self) {
        self.service.mail_queue.local().direct.clear();
        Entity::delete_many().exec(self.service.database.write()).await.unwrap();
    }
}

/// A service whose mailers send one email an hour, so that the window is a [`HANDFUL`].
pub(crate) struct SlowMail {
    pub fixture: TestService,
    received: ReceivedEvents,
    owner: Account,
    pub root: String,
}

impl SlowMail {
    pub(crate) async fn set(test_infra: TestInfra) -> Self {
        let fixture = TestService::set(test_infra).await;
        let (_, root) = fixture.root("ABC").await;
        let owner = fixture.platform_owner().await;
        // The mailers' report, which must outlast the test.
        let hour = std::time::Duration::from_secs(3_600);
        let cache = &fixture.service.cache;
        cache.set("usher:mail:interval", 3_600_000_000, hour).await.unwrap();
        cache.mark("usher:mail:long-wait", hour).await.unwrap();
        assert!(MailPace::read(cache).await.has_long_wait);
        let has_pace = async || fixture.service.mail_queue.local().window.interval;
        eventually("the timer knows the rate", has_pace).await;
        Self { received: fixture.listen(), fixture, owner, root }
    }

    fn owner(&self) -> Account {
        self.fixture.renew(&self.owner)
    }

    /// Imports people. Returns their invitations, the released ones first.
    pub(crate) async fn import(&self, organisation: &str, count: usize) -> Vec<String> {
        let rows = Vec::from_iter((0..count).map(|number| ImportInvitationsRequest {
            invitation:
                request_for(organisation, &format!("{number}@example.com"), |_| {}).invitation,
            ..Default::default()
        }));
        let mut client = self.owner().invitations();
        let results = client.import_invitations(futures::stream::iter(rows)).await;
        let mut results = results.unwrap().into_inner();
        let mut ids = Vec::new();
        while let Some(result) = results.message().await.unwrap() {
            ids.push(result.invitation_id);
        }
        let released = self.released().await;
        ids.sort_by_key(|id| (!released.contains(id), id.clone()));
        ids
    }

    async fn events(&self, key: &str) -> Vec<InvitationCreated> {
        self.fixture.wait_for_relay().await;
        let messages = self.received.messages(key);
        messages.iter().map(|it| InvitationCreated::decode(&*it.payload).unwrap()).collect()
    }

    async fn released(&self) -> Vec<String> {
        self.events(CREATED).await.into_iter().map(|it| it.invitation_id).collect()
    }

    pub(crate) async fn report(&self, ids: &[String], state: DeliveryState) {
        let changed_at = self.fixture.now();
        let update =
            DeliveryUpdate { issue: Some(1), state, reason: String::new(), changed_at, version: 1 };
        let updates = ids.iter().map(|id| (id.parse().unwrap(), update.clone())).collect();
        let tx = self.fixture.service.database.begin().await.unwrap();
        apply_delivery_updates(&tx, updates).await.unwrap();
        tx.commit().await.unwrap();
        self.fixture.wait_for_relay().await;
    }

    /// Sends the links until none is left.
    async fn send_all(&self) {
        while self.backlog().await.count() > 0 {
            self.report(&self.released().await, DeliveryState::Sent).await;
        }
    }

    async fn revoke(&self, id: &str) -> Invitation {
        let request = RevokeInvitationRequest { id: id.to_owned(), ..Default::default() };
        let answer = self.owner().invitations().revoke_invitation(request).await;
        answer.unwrap().into_inner().invitation.unwrap()
    }

    fn message(&self, payload: Vec<u8>) -> service::Message {
        service::Message {
            id: self.fixture.service.clock.new_id(),
            routing_key: String::new(),
            source: String::new(),
            subject: Uuid::nil(),
            time: self.fixture.now(),
            payload,
            traceparent: None,
            must_arrive: true,
            attempt: 1,
            queue: None,
            redelivered: false,
            has_priority: false,
        }
    }

    /// Reports that a bulk resend has queued the email of an invitation's event.
    async fn resend(&self, id: &str, key: &str) {
        let delivery = DeliveryChanged {
            event_id: self.row(id).await.mail_event_id.unwrap().to_string(),
            organisation_id: self.root.clone(),
            invitation_id: id.to_owned(),
            state: notification::DeliveryState::Queued.into(),
            issue: 1,
            changed_at: Some(api::timestamp(self.fixture.now())),
            version: 2,
            ..Default::default()
        };
        let event = DeliveryHeld { delivery: Some(delivery), cause_routing_key: key.to_owned() };
        let message = self.message(event.encode_to_vec());
        consumers::delivery_held::handle(&self.fixture.service, message).await.unwrap();
    }

    async fn backlog(&self) -> Backlog {
        Backlog::read(&self.fixture.service).await.unwrap()
    }

    async fn row(&self, id: &str) -> invitation::Model {
        let row = invitation::Entity::find_by_id(id.parse::<Uuid>().unwrap());
        row.one(self.fixture.service.database.read()).await.unwrap().unwrap()
    }
}

async fn many_instances_release_each_email_once_and_a_few_at_a_time(test_infra: TestInfra) {
    let mail = SlowMail::set(test_infra).await;
    let _another = mail.fixture.start_another().await;
    let child = mail.fixture.organisation(&mail.owner, "Child", &mail.root).await;
    let ids = mail.import(&child, 17).await;
    assert_eq!(mail.released().await.len(), HANDFUL);
    let counted = || mail.fixture.service.database.published()[CREATED];
    assert_eq!(counted(), 17, "held invitations count");
    let before = mail.row(&ids[16]).await;
    mail.fixture.pass(Duration::seconds(59));
    for sent in [2, 4, 6] {
        let runs = testkit::race(4, |_| {
            let service = mail.fixture.service.clone();
            async move {
                for _ in 0..5 {
                    dispatch::dispatch(&service).await.unwrap();
                }
            }
        });
        tokio::join!(mail.report(&ids[..sent], DeliveryState::Sent), runs);
        assert_eq!(mail.released().await.len(), HANDFUL + sent);
    }
    mail.send_all().await;
    let events = mail.events(CREATED).await;
    assert_eq!((events.len(), counted()), (17, 17));
    assert!(events.iter().all(|it| it.bulk && !it.superseded && it.root_id == mail.root));
    assert!(mail.received.messages(CREATED).iter().any(|it| Some(it.id) == before.mail_event_id));
    assert_eq!(mail.row(&ids[16]).await.expires_at, before.expires_at, "the wait is negligible");
}

async fn roots_take_turns_and_a_single_invitation_passes_a_flood(test_infra: TestInfra) {
    let mail = SlowMail::set(test_infra).await;
    let (_, other) = mail.fixture.root("XYZ").await;
    mail.import(&mail.root, 12).await;
    mail.import(&other, 12).await;
    for number in 0..12 {
        mail.fixture.invite(&mail.owner, &mail.root, &format!("s{number}@example.com")).await;
    }
    let counts = async || {
        let events = mail.events(CREATED).await;
        [(&mail.root, true), (&other, true), (&mail.root, false), (&other, false)]
            .map(|lane| events.iter().filter(|it| (&it.root_id, it.bulk) == lane).count())
    };
    assert_eq!(counts().await, [5, 3, 5, 0]);
    let backlog = mail.backlog().await.count();
    mail.fixture.invite(&mail.owner, &other, "ada@example.com").await;
    assert_eq!(mail.backlog().await.count(), backlog, "it was never held");
    mail.report(&mail.released().await, DeliveryState::Sent).await;
    assert_eq!(counts().await, [8, 6, 10, 1]);
    mail.send_all().await;
    assert_eq!(counts().await, [12, 12, 12, 1]);
}

async fn the_wait_extends_the_link_and_neither_expires_nor_reminds(test_infra: TestInfra) {
    let mut mail = SlowMail::set(test_infra).await;
    let ids = mail.import(&mail.root, 9).await;
    mail.fixture.halt().await;
    mail.fixture.pass(Duration::hours(72));
    expire(&mail.fixture.service).await.unwrap();
    mail.fixture.restart_after(Duration::zero()).await;
    let is_as_new = async |id: &str| {
        let row = mail.row(id).await;
        let after = |hours| mail.fixture.now() + Duration::hours(hours);
        assert_eq!((row.state, row.version), (State::Pending, 1));
        assert_eq!((row.remind_at, row.expires_at), (Some(after(24)), after(48)));
    };
    assert_eq!(mail.released().await.len(), HANDFUL + 1, "one probe");
    is_as_new(&ids[0]).await;
    is_as_new(&ids[6]).await;
    let backlog = mail.backlog().await;
    assert_eq!(backlog.moved_at, Some(mail.fixture.now() - Duration::hours(72)));
    assert_eq!(backlog.interval, None, "it has stopped");

    mail.fixture.pass(Duration::hours(1));
    mail.report(&ids[..2], DeliveryState::Sent).await;
    is_as_new(&ids[5]).await;
    assert_eq!(mail.backlog().await.moved_at, Some(mail.fixture.now()));
    let unsent = invitation::unsent(mail.fixture.service.database.read()).await.unwrap();
    assert_eq!(unsent, (7, None), "none of them is late");
}

async fn the_emails_of_a_suspended_root_wait_and_their_links_last(test_infra: TestInfra) {
    let mail = SlowMail::set(test_infra).await;
    let ids = mail.import(&mail.root, HANDFUL + 1).await;
    suspend(&mail.owner(), &mail.root, "").await.unwrap();
    mail.report(&ids[..HANDFUL], DeliveryState::Sent).await;
    mail.fixture.pass(Duration::hours(72));
    assert_eq!(mail.released().await.len(), HANDFUL);
    assert!(mail.row(&ids[HANDFUL]).await.expires_at > mail.fixture.now());
    assert_eq!(mail.backlog().await.moved_at, None, "no alert takes this for a standstill");
    resume(&mail.owner(), &mail.root).await.unwrap();
    assert!(mail.released().await.contains(&ids[HANDFUL]));
}

async fn a_new_expiry_is_extended_only_by_the_wait_after_it(test_infra: TestInfra) {
    let mail = SlowMail::set(test_infra).await;
    let id = mail.import(&mail.root, 6).await.remove(5);
    mail.fixture.pass(Duration::hours(5));
    let chosen = mail.fixture.now() + Duration::hours(1);
    let expires_at = Some(api::timestamp(chosen));
    let request = UpdateInvitationRequest {
        invitation: Some(Invitation { id: id.clone(), expires_at, ..Default::default() }),
        update_mask: Some(prost_types::FieldMask { paths: vec!["expires_at".to_owned()] }),
        ..Default::default()
    };
    mail.owner().invitations().update_invitation(request).await.unwrap();
    mail.fixture.pass(Duration::minutes(20));
    assert!(!mail.released().await.contains(&id));
    assert_eq!(mail.row(&id).await.expires_at, chosen + Duration::minutes(20));
}

async fn a_held_event_is_published_once_if_its_invitation_changes(test_infra: TestInfra) {
    let mail = SlowMail::set(test_infra).await;
    let ids = mail.import(&mail.root, 10).await;
    let mut client = mail.owner().invitations();
    mail.revoke(&ids[5]).await;
    let request = ReissueInvitationRequest { id: ids[6].clone(), ..Default::default() };
    client.reissue_invitation(request).await.unwrap();
    let invitee = mail.fixture.person(&mail.row(&ids[7]).await.email);
    let request = AcceptInvitationRequest { id: ids[7].clone(), ..Default::default() };
    invitee.invitations().accept_invitation(request).await.unwrap();
    let superseded = mail.events(CREATED).await.into_iter().filter(|it| it.superseded);
    let superseded: HashSet<_> = superseded.map(|it| it.invitation_id).collect();
    assert_eq!(superseded, ids[5..8].iter().cloned().collect());
    assert_eq!(mail.row(&ids[5]).await.delivery_state, Some(DeliveryState::Suppressed));
    assert_eq!(mail.row(&ids[6]).await.delivery_state, Some(DeliveryState::Queued));
    let reissued = &mail.received.events(MAIL_EVENTS[1], &ids[6])[0];
    let reissued = InvitationReissued::decode(&**reissued).unwrap();
    assert_eq!((reissued.issue, &reissued.root_id, reissued.superseded), (2, &mail.root, false));

    // Usher 0.3.0 has revoked this one without a look at the queue.
    let revoked = invitation::Model { state: State::Revoked, ..mail.row(&ids[8]).await };
    let database = mail.fixture.service.database.write();
    revoked.into_active_model().reset_all().update(database).await.unwrap();
    mail.send_all().await;
    let events = mail.events(CREATED).await;
    assert_eq!((events.len(), events.iter().filter(|it| it.superseded).count()), (10, 4));
}

async fn an_email_that_an_earlier_release_has_sent_is_not_asked_for_again(test_infra: TestInfra) {
    let mail = SlowMail::set(test_infra).await;
    let ids = mail.import(&mail.root, 8).await;
    // Its reconciler has sent one email, and the event of another is stuck in the outbox.
    let service = &mail.fixture.service;
    let row =
        invitation::Model { reconcile_at: Some(mail.fixture.now()), ..mail.row(&ids[6]).await };
    let link = Model::link(&row, Uuid::nil(), mail.fixture.now());
    let tx = service.database.begin().await.unwrap();
    row.into_active_model().reset_all().update(&*tx).await.unwrap();
    service::republish_all(&tx, &service.clock, vec![link.event(false)]).await.unwrap();
    let stuck = db::outbox::Entity::update_many().filter(db::outbox::Column::Id.eq(link.id));
    stuck.col_expr(db::outbox::Column::Dead, Expr::value("stuck")).exec(&*tx).await.unwrap();
    tx.commit().await.unwrap();
    mail.report(&ids[..6], DeliveryState::Sent).await;
    assert_eq!(mail.released().await[HANDFUL..], ids[7..]);
}

async fn only_a_sent_email_takes_silent_ones_out_of_the_window(test_infra: TestInfra) {
    let mail = SlowMail::set(test_infra).await;
    let ids = mail.import(&mail.root, 20).await;
    mail.fixture.pass(Duration::hours(20));
    assert_eq!(mail.released().await[5..], ids[19..], "a probe from the other end");
    mail.report(&ids[19..], DeliveryState::Suppressed).await;
    assert_eq!(mail.released().await[6..], ids[18..19]);
    mail.report(&ids[18..19], DeliveryState::Sent).await;
    assert_eq!(mail.released().await.len(), 7 + 4);
}

async fn a_greylisted_email_makes_room_at_once(test_infra: TestInfra) {
    let mail = SlowMail::set(test_infra).await;
    let ids = mail.import(&mail.root, 7).await;
    let event = mail.row(&ids[0]).await.mail_event_id.unwrap();
    MailPace::note_deferral(&mail.fixture.service.cache, event).await;
    assert_eq!(mail.released().await[HANDFUL..], ids[5..6]);
}

async fn a_late_reminder_is_dropped_and_a_held_notice_keeps_the_account(test_infra: TestInfra) {
    let mail = SlowMail::set(test_infra).await;
    let ids = mail.import(&mail.root, 9).await;
    mail.send_all().await;
    let has_backlog = async || (mail.backlog().await.count() == 9).then_some(());
    mail.fixture.pass(Duration::hours(24));
    eventually("the reminders are due", has_backlog).await;
    let key = "organisation.invitation.reminded.v1";
    let reminded = Vec::from_iter(mail.events(key).await.into_iter().map(|it| it.invitation_id));
    assert_eq!(reminded.len(), HANDFUL);
    mail.fixture.pass(Duration::hours(23));
    mail.report(&reminded, DeliveryState::Sent).await;
    let late = mail.received.messages(key).into_iter().skip(HANDFUL);
    let late = late.map(|it| InvitationReminded::decode(&*it.payload).unwrap().superseded);
    assert_eq!(Vec::from_iter(late), [true; 4]);

    mail.fixture.pass(Duration::hours(1));
    eventually("the invitations have expired", has_backlog).await;
    let key = "organisation.invitation.expired.v1";
    assert_eq!(mail.events(key).await.len(), HANDFUL);
    let notice = InvitationExpired::decode(&*mail.received.messages(key)[0].payload).unwrap();
    assert_eq!(notice.root_id, mail.root);
    mail.fixture.pass(Duration::days(8));
    mail.fixture.wait_for_relay().await;
    let mut user_ids = Vec::new();
    for id in &ids {
        user_ids.push(mail.row(id).await.invitee_id.to_string());
    }
    let mut identity = mail.fixture.account("identity", "users.dispose").memberships();
    let unused =
        identity.find_unused_users(FindUnusedUsersRequest { user_ids, ..Default::default() }).await;
    assert_eq!(unused.unwrap().into_inner().users.len(), HANDFUL);
}

async fn revoking_suppresses_an_email_that_waits_in_a_mailer(test_infra: TestInfra) {
    let mail = SlowMail::set(test_infra).await;
    let ids = mail.import(&mail.root, 3).await;
    let single = mail.fixture.invite(&mail.owner, &mail.root, "ada@example.com").await;
    mail.report(&ids[..1], DeliveryState::Sent).await;
    let moved_at = mail.backlog().await.moved_at;
    mail.fixture.pass(Duration::seconds(1));
    assert_eq!(mail.revoke(&ids[0]).await.delivery_state(), InvitationDeliveryState::Sent);
    for id in [&ids[1], &single] {
        assert_eq!(mail.revoke(id).await.delivery_state(), InvitationDeliveryState::Suppressed);
    }
    mail.fixture.wait_for_relay().await;
    assert_eq!(mail.backlog().await.moved_at, moved_at, "no email has left");
    mail.report(&ids[1..2], DeliveryState::Sent).await;
    assert_eq!(mail.row(&ids[1]).await.delivery_state, Some(DeliveryState::Sent));
}

async fn an_erased_or_corrected_address_gets_no_held_email(test_infra: TestInfra) {
    let mail = SlowMail::set(test_infra).await;
    let held = mail.import(&mail.root, HANDFUL + 2).await.split_off(HANDFUL);
    let invitee = mail.fixture.person(&mail.row(&held[0]).await.email);
    mail.fixture.set_account_status(&invitee, UserStatus::Disposed);
    let change = UserChange::Erased.into();
    let erased = UserChanged { user_id: invitee.id.to_string(), change, ..Default::default() };
    let message = mail.message(erased.encode_to_vec());
    consumers::user_changed::handle(&mail.fixture.service, message).await.unwrap();
    assert_eq!(mail.row(&held[0]).await.email, "");

    let email = "right@example.com".to_owned();
    let request =
        CorrectInvitationEmailRequest { id: held[1].clone(), email, ..Default::default() };
    let corrected = mail.owner().invitations().correct_invitation_email(request).await;
    let corrected = corrected.unwrap().into_inner().invitation.unwrap().id;

    let events = mail.events(CREATED).await;
    let later = events[HANDFUL..].iter().map(|it| (&it.invitation_id, it.superseded));
    let expected = HashSet::from([(&held[0], true), (&held[1], true), (&corrected, false)]);
    assert_eq!(later.collect::<HashSet<_>>(), expected);
    assert_eq!(mail.backlog().await.count(), HANDFUL as i64);
}

async fn a_repeated_resend_keeps_the_wait_of_its_link(test_infra: TestInfra) {
    let mail = SlowMail::set(test_infra).await;
    let ids = mail.import(&mail.root, 1).await;
    assert_eq!(mail.released().await, ids);
    let expires_at = mail.row(&ids[0]).await.expires_at;
    mail.fixture.pass(Duration::hours(6));
    mail.resend(&ids[0], CREATED).await;
    mail.released().await;
    assert_eq!(mail.row(&ids[0]).await.expires_at, expires_at + Duration::hours(6));
}

async fn a_wait_that_the_send_rate_explains_is_no_delay(test_infra: TestInfra) {
    let mail = SlowMail::set(test_infra).await;
    let bulk = mail.import(&mail.root, 1).await.remove(0);
    let single = mail.fixture.invite(&mail.owner(), &mail.root, "ada@example.com").await;
    for (hours, expected) in
        [(2, DiagnosisReason::EmailQueued), (19, DiagnosisReason::EmailDelayed)]
    {
        mail.fixture.pass(Duration::hours(hours));
        for id in [&bulk, &single] {
            let request = GetInvitationRequest { id: id.clone() };
            let answer = mail.owner().invitations().get_invitation(request).await.unwrap();
            assert_eq!(answer.into_inner().invitation.unwrap().diagnosis(), expected);
        }
    }
}

async fn a_wave_of_resends_leaves_by_progress_and_no_link_expires(test_infra: TestInfra) {
    const WAVE: usize = 200;
    let mail = SlowMail::set(test_infra).await;
    let ids = mail.import(&mail.root, WAVE).await;
    mail.report(&ids, DeliveryState::Failed).await;
    mail.fixture.pass(Duration::hours(8));
    for id in &ids {
        mail.resend(id, CREATED).await;
    }
    assert_eq!(mail.released().await[HANDFUL..].len(), HANDFUL);

    mail.fixture.pass(Duration::hours(72));
    mail.resend(&ids[100], CREATED).await;
    expire(&mail.fixture.service).await.unwrap();
    assert_eq!(mail.released().await[HANDFUL..].len(), HANDFUL + 1, "one probe");
    let row = mail.row(&ids[100]).await;
    assert_eq!((row.state, row.delivery_state), (State::Pending, Some(DeliveryState::Queued)));
    assert_eq!(row.expires_at, mail.fixture.now() + Duration::hours(48 - 8));
    let later = mail.fixture.now() + Duration::minutes(6);
    let database = mail.fixture.service.database.read();
    let limit = later - MAX_USUAL_WAIT;
    let delayed = invitation::delayed(database, limit, later).all(database).await.unwrap();
    assert!(delayed.iter().all(|it| it.id != row.id), "it waits for its turn");
    assert!(invitation::Model { updated_at: later, ..row }.is_delayed(limit), "despite an edit");

    // The provider's block ends, and the rest leaves without waiting for the clock.
    mail.fixture.pass(Duration::seconds(1));
    let hour = std::time::Duration::from_secs(3_600);
    mail.fixture.service.cache.set("usher:mail:interval", 1, hour).await.unwrap();
    // The failure of a reminder cancels no resend.
    mail.report(&ids[100..101], DeliveryState::Failed).await;
    mail.send_all().await;
    let resent = mail.events(CREATED).await.split_off(HANDFUL);
    assert_eq!(resent.len(), WAVE);
    assert!(resent.iter().all(|it| it.bulk && !it.superseded && it.root_id == mail.root));
    assert!(mail.received.messages(CREATED).iter().any(|it| Some(it.id) == row.mail_event_id));
}

async fn a_resend_repeats_its_own_event_or_is_superseded(test_infra: TestInfra) {
    const REMINDED: &str = "organisation.invitation.reminded.v1";
    let mail = SlowMail::set(test_infra).await;
    let ids = mail.import(&mail.root, 3).await;
    mail.resend(&ids[0], CREATED).await;
    assert_eq!(mail.released().await[3..], ids[..1], "the event in flight may be lost");
    mail.report(&ids[1..], DeliveryState::Failed).await;
    mail.resend(&ids[1], REMINDED).await;
    assert_eq!(mail.events(REMINDED).await.len(), 1);
    assert!(mail.received.messages(REMINDED)[0].queue.is_some(), "no other subscriber gets it");
    mail.revoke(&ids[2]).await;
    mail.resend(&ids[2], CREATED).await;
    assert!(mail.events(CREATED).await[4].superseded);
    assert_eq!(mail.row(&ids[2]).await.delivery_state, Some(DeliveryState::Failed));
}

async fn an_import_knows_when_its_last_email_leaves(test_infra: TestInfra) {
    let mail = SlowMail::set(test_infra).await;
    let (_, other) = mail.fixture.root("XYZ").await;
    mail.import(&other, 20).await;
    mail.import(&mail.root, 4).await;
    let request = CreateInvitationImportRequest {
        organisation_id: mail.root.clone(),
        file_name: "people.csv".to_owned(),
        content: "email\nada@example.com\neve@example.com\n".into(),
        ..Default::default()
    };
    let created = mail.owner().invitation_imports().create_invitation_import(request).await;
    let id = created.unwrap().into_inner().invitation_import.unwrap().id;
    let get = async |state| {
        let request = GetInvitationImportRequest { id: id.clone() };
        let answer = mail.owner().invitation_imports().get_invitation_import(request).await;
        let import = answer.unwrap().into_inner().invitation_import.unwrap();
        (import.state() == state).then_some((import.unsent_count, import.last_email_expected_at))
    };
    assert_eq!(
        eventually("ready", async || get(InvitationImportState::Ready).await).await,
        (0, None)
    );
    let request = StartInvitationImportRequest { id: id.clone(), ..Default::default() };
    mail.owner().invitation_imports().start_invitation_import(request).await.unwrap();
    let finished = async || get(InvitationImportState::Finished).await;
    let end = api::timestamp(mail.fixture.now() + Duration::hours(2 * (4 + 2)));
    assert_eq!(eventually("finished", finished).await, (2, Some(end)));
    mail.fixture.pass(Duration::hours(21));
    assert_eq!(finished().await, Some((2, None)), "the backlog has stopped");
    mail.send_all().await;
    assert_eq!(finished().await, Some((0, None)));
}

#[test]
fn the_rate_is_measured_anew_after_a_pause() {
    let mut progress = mail_progress::Model::default();
    let mut now = Time::UNIX_EPOCH;
    for rate in [48, 3] {
        now += Duration::minutes(1);
        for _ in 0..300 {
            now += Duration::seconds(1);
            progress.note_outcomes(rate, now, Duration::seconds(16));
        }
        assert_eq!(progress.per_second().map(f64::round), Some(rate as f64));
        assert!(progress.recent_at(now) >= rate as f64, "the window grows");
        assert!(progress.recent_at(now + Duration::seconds(3)) < 1.0);
    }
}

async fn a_queued_notice_is_not_sent_once_a_group_covers_the_invitation(test_infra: TestInfra) {
    let mut fixture = TestService::set(test_infra).await;
    fixture.serve_only_rpcs().await;
    let service = &fixture.service;
    let (owner, root) = fixture.root("ABC").await;
    let ada = fixture.person("ada@example.com");
    let covered = fixture.invite(&owner, &root, &ada.email).await;
    let other = fixture.invite(&owner, &root, "bob@example.com").await;
    let directory = fixture.directory().await;
    let mapping = GroupMapping {
        directory_id: directory.to_string(),
        group_name: "Staff".to_owned(),
        organisation_id: root,
        roles: vec!["user".to_owned()],
        ..Default::default()
    };
    create_mapping(&fixture.operator(), mapping, false).await.unwrap();
    fixture.provision(&ada, directory, true).await;
    fixture.pass(Duration::hours(24));
    remind(service).await.unwrap();
    fixture.group(directory, "Staff", &[ada.id]).await;

    // If the reminders have left the queue already, the mailer drops Ada's, and it leaves the window.
    let mut mailer = fixture.account("mailer", "invitations.mail").invitations();
    let mut released = queued_mail::held().all(service.database.read()).await.unwrap();
    for mail in &mut released {
        mail.released_at = Some(fixture.now());
    }
    let window = Window { now: fixture.now() + Duration::hours(12), ..Window::default() };
    let finished = outcome::find_finished(service, &released, &window).await.unwrap();
    for mail in released {
        let id = mail.invitation_id.to_string();
        assert_eq!(finished.ids.contains(&mail.id), id == covered);
        for reminder in [false, true] {
            let request = GetInvitationMailRequest {
                invitation_id: id.clone(),
                issue: 1,
                expired: false,
                reminder,
            };
            let answer = mailer.get_invitation_mail(request).await.unwrap().into_inner();
            assert_eq!(answer.superseded, reminder && id == covered);
        }
    }

    for kind in [Kind::Reminder, Kind::Expiry] {
        let change = service.begin_as_usher(kernel::AuditAction::InvitationsRemind).await.unwrap();
        let held = queued_mail::held().all(change.connection()).await.unwrap();
        assert_eq!(Vec::from_iter(held.iter().map(|it| it.kind)), [kind; 2]);
        release::advance(&change, &held, &[], Duration::zero()).await.unwrap();
        let events = db::outbox::Entity::find().all(change.connection()).await.unwrap();
        for mail in held {
            let event = events.iter().find(|it| it.id == mail.id).unwrap();
            let event = InvitationCreated::decode(&*event.payload).unwrap();
            assert_eq!(event.superseded, event.invitation_id == covered, "{kind:?}");
        }
        change.commit_as_usher().await.unwrap();
        fixture.pass(Duration::hours(24));
        expire(service).await.unwrap();
    }
    // The mailer's own call gets the same answer as the event.
    let mut mailer = fixture.account("mailer", "invitations.mail").invitations();
    for (invitation_id, is_covered) in [(covered, true), (other, false)] {
        let request =
            GetInvitationMailRequest { invitation_id, issue: 1, expired: true, reminder: false };
        let answer = mailer.get_invitation_mail(request).await.unwrap().into_inner();
        assert_eq!(answer.superseded, is_covered);
    }
}
