//! Emails, recurrence, and how other features affect a review.

use api::organisation::v1::{
    AccessReviewDecision::{Gone, Keep, Remove},
    AccessReviewMail::{Asked, Ended, Reminded},
    *,
};
use kernel::Duration;
use prost::Message as _;
use sea_orm::{
    ColumnTrait as _, EntityTrait as _, PaginatorTrait as _, QueryFilter as _, sea_query::Expr,
};
use testkit::TestInfra;

use super::{Scene, close, create, decide, finish_scans, get, item_of, items, member, new, remove};
use crate::{
    applications::{bookings::tests as bookings, tests as applications},
    data_care::retention,
    entity::access_review_item,
    requests_and_reviews::access_reviews::schedule,
    testing::{Account, reason},
    tree::organisations::tests::{archive, move_organisation, preview, restore},
};

testkit::on_both_databases!(
    each_reviewer_gets_one_email_and_one_reminder,
    a_platform_review_hides_a_moved_school_from_its_old_tenant,
    a_round_of_emails_survives_a_restart_and_a_second_process,
    the_starter_reminds_at_most_once_a_day,
    a_failing_review_stops_neither_the_timer_nor_a_reader,
    the_overview_and_the_reminder_make_up_for_a_lost_email,
    a_passed_on_address_inherits_neither_a_row_nor_an_email,
    a_review_repeats_without_its_starter_until_it_is_stopped,
    a_review_stops_repeating_when_its_application_is_removed,
    #[long_on_postgres]
    a_review_repeats_while_its_applications_booking_is_cancelled,
    emails_wait_for_a_restore,
    after_a_move_the_old_tenant_sees_and_decides_nothing_new,
    retention_prunes_only_old_closed_reviews_that_do_not_repeat,
);

impl Scene {
    pub(super) async fn without_timers(test_infra: TestInfra) -> Self {
        let mut scene = Self::set(test_infra).await;
        scene.fixture.serve_only_rpcs().await;
        scene.pass_days(0);
        scene
    }

    /// Moves the clock, and renews the tokens.
    pub(super) fn pass_days(&mut self, days: i64) {
        self.fixture.pass(Duration::days(days));
        for who in [&mut self.owner, &mut self.head, &mut self.ada] {
            *who = self.fixture.renew(who);
        }
    }

    pub(super) async fn start_at(&self, organisation: &str, repeat_months: i32) -> String {
        let request =
            CreateAccessReviewRequest { repeat_months, ..new(&self.fixture, organisation) };
        create(&self.owner, request).await.unwrap().id
    }

    async fn take_steps(&self) {
        finish_scans(&self.fixture).await;
    }

    /// Takes all due steps, and returns the kinds of all emails to a person, sorted.
    pub(super) async fn mails_to(&self, who: &Account) -> Vec<AccessReviewMail> {
        self.take_steps().await;
        let events =
            self.mail_events().await.into_iter().filter(|it| it.recipient_id == who.id.to_string());
        let mut kinds = Vec::from_iter(events.map(|it| it.mail()));
        kinds.sort_unstable();
        kinds
    }

    async fn mail_events(&self) -> Vec<AccessReviewMailDue> {
        let rows = db::outbox::Entity::find()
            .filter(db::outbox::Column::RoutingKey.eq(api::events::ACCESS_REVIEW_MAIL));
        let rows = rows.all(self.fixture.service.database.read()).await.unwrap();
        rows.iter().map(|it| AccessReviewMailDue::decode(it.payload.as_slice()).unwrap()).collect()
    }

    pub(super) async fn contents(
        &self,
        id: &str,
        to: &Account,
        mail: AccessReviewMail,
    ) -> GetAccessReviewMailResponse {
        let request = GetAccessReviewMailRequest {
            access_review_id: id.to_owned(),
            recipient_id: to.id.to_string(),
            mail: mail.into(),
        };
        assert!(self.owner.access_reviews().get_access_review_mail(request.clone()).await.is_err());
        let mut mailer = self.fixture.account("mailer", "members.mail").access_reviews();
        mailer.get_access_review_mail(request).await.unwrap().into_inner()
    }

    /// Takes all due steps, and returns the school's reviews, the newest first.
    async fn reviews_of_school(&self) -> Vec<AccessReview> {
        self.take_steps().await;
        let request =
            ListAccessReviewsRequest { organisation_id: self.school.clone(), ..Default::default() };
        self.head
            .access_reviews()
            .list_access_reviews(request)
            .await
            .unwrap()
            .into_inner()
            .access_reviews
    }
}

async fn each_reviewer_gets_one_email_and_one_reminder(test_infra: TestInfra) {
    let mut scene = Scene::without_timers(test_infra).await;
    let second = scene.fixture.organisation(&scene.owner, "Oakwood", &scene.root).await;
    scene.fixture.grant(&scene.head, second.parse().unwrap(), &["admin"]).await;
    scene.fixture.member("bob@example.com", &second, &["user"]).await;
    let third = scene.fixture.organisation(&scene.owner, "Riverside", &scene.root).await;
    let prompt = scene.fixture.member("prompt@example.com", &third, &["admin"]).await;
    let eve = scene.fixture.member("eve@example.com", &third, &["user"]).await;
    let id = scene.start_at(&scene.root, 0).await;
    let link = scene.contents(&id, &prompt, Asked).await.link;
    assert!(link.ends_with(&format!("/organisations/{third}/reviews/{id}")), "{link}");
    scene.take_steps().await;
    assert_eq!(decide(&prompt, &id, &[&item_of(&scene.owner, &id, &eve).await], Keep).await, "OK");
    assert!(scene.contents(&id, &prompt, Asked).await.superseded);

    scene.pass_days(10);
    assert_eq!(scene.mails_to(&scene.head).await, [Asked]);
    for days in [1, 3, 30] {
        scene.pass_days(days);
        assert_eq!(scene.mails_to(&scene.head).await, [Asked, Reminded]);
    }
    assert_eq!(scene.mails_to(&prompt).await, [Asked]);
    assert!(scene.mails_to(&scene.ada).await.is_empty());
    assert_eq!(scene.mails_to(&scene.owner).await, [Asked, Reminded, Ended]);
    assert!(scene.contents(&id, &scene.owner, Ended).await.link.ends_with("/progress"));
    assert!(scene.contents(&id, &scene.head, Ended).await.superseded);
    assert!(item_of(&scene.owner, &id, &scene.ada).await.is_pending);
    assert!(scene.fixture.allows(&scene.ada, &scene.school, "organisations.read").await);

    // A delayed email links to the recipient's remaining items.
    remove(&scene.owner, &scene.school, &scene.head).await;
    assert_eq!(scene.contents(&id, &scene.head, Reminded).await.organisation_id, second);
    close(&scene.owner, &id).await.unwrap();
    assert!(scene.contents(&id, &scene.head, Reminded).await.superseded);
}

async fn a_round_of_emails_survives_a_restart_and_a_second_process(test_infra: TestInfra) {
    let mut scene = Scene::without_timers(test_infra).await;
    for number in 0..100 {
        scene
            .fixture
            .member(&format!("admin{number}@example.com"), &scene.school, &["admin"])
            .await;
    }
    scene.start_at(&scene.school, 0).await;
    assert!(schedule::run(&scene.fixture.service).await.unwrap());
    assert_eq!(scene.mail_events().await.len(), 100);
    scene.fixture.halt().await;
    tokio::join!(scene.take_steps(), scene.take_steps());
    let events = scene.mail_events().await;
    let people =
        std::collections::HashSet::<_>::from_iter(events.iter().map(|it| &it.recipient_id));
    assert_eq!([events.len(), people.len()], [101; 2]);
}

async fn the_overview_and_the_reminder_make_up_for_a_lost_email(test_infra: TestInfra) {
    let mut scene = Scene::without_timers(test_infra).await;
    let id = scene.start_at(&scene.root, 0).await;
    assert_eq!(scene.mails_to(&scene.head).await, [Asked]);
    db::outbox::Entity::delete_many().exec(scene.fixture.service.database.write()).await.unwrap();
    assert_eq!(super::reading::pending(&scene.head, &scene.school).await, [1]);
    scene.pass_days(11);
    assert_eq!(scene.mails_to(&scene.head).await, [Reminded]);
    assert!(scene.contents(&id, &scene.head, Reminded).await.link.ends_with(&id));
}

async fn a_passed_on_address_inherits_neither_a_row_nor_an_email(test_infra: TestInfra) {
    let scene = Scene::without_timers(test_infra).await;
    let Scene { fixture, owner, school, head, .. } = &scene;
    let id = scene.start_at(school, 0).await;
    fixture.pass(Duration::seconds(1));
    fixture.change_address(head, "renamed@example.com");
    fixture.member("renamed@example.com", school, &["user"]).await;
    let successor = fixture.member(&head.email, school, &["user"]).await;
    assert_eq!(scene.contents(&id, head, Asked).await.recipient_email, "renamed@example.com");
    assert!(scene.mails_to(&successor).await.is_empty());
    let item = item_of(owner, &id, head).await;
    assert_eq!(member(&item).email, "renamed@example.com");
    assert_eq!(decide(owner, &id, &[&item], Remove).await, "OK");
    assert!(fixture.allows(&successor, school, "organisations.read").await);
}

async fn a_failing_review_stops_neither_the_timer_nor_a_reader(test_infra: TestInfra) {
    let mut scene = Scene::without_timers(test_infra).await;
    let id = scene.start_at(&scene.school, 0).await;
    let of_ada = item_of(&scene.owner, &id, &scene.ada).await;
    assert_eq!(decide(&scene.owner, &id, &[&of_ada], Keep).await, "OK");
    scene.pass_days(30);
    scene.take_steps().await;
    let damage = access_review_item::Entity::update_many()
        .col_expr(access_review_item::Column::Rights, Expr::value(vec![0xff_u8]))
        .filter(access_review_item::Column::SubjectId.eq(scene.ada.id));
    damage.exec(scene.fixture.service.database.write()).await.unwrap();
    scene.fixture.grant(&scene.ada, scene.school.parse().unwrap(), &["approver"]).await;
    scene.pass_days(2);
    assert!(schedule::run(&scene.fixture.service).await.is_err());
    assert!(!schedule::run(&scene.fixture.service).await.unwrap());
    remove(&scene.owner, &scene.school, &scene.head).await;
    assert_eq!(items(&scene.owner, &id, &scene.root).await.unwrap()[0].decision(), Gone);
}

async fn the_starter_reminds_at_most_once_a_day(test_infra: TestInfra) {
    let mut scene = Scene::without_timers(test_infra).await;
    let id = scene.start_at(&scene.root, 0).await;
    let remind = async |by: &Account| {
        let request = RemindAccessReviewRequest { id: id.clone(), ..Default::default() };
        reason(by.access_reviews().remind_access_review(request).await)
    };
    assert_eq!(remind(&scene.head).await, "ACCESS_REVIEW_NOT_FOUND");
    for _ in 0..2 {
        assert_eq!(remind(&scene.owner).await, "OK");
        assert_eq!(remind(&scene.owner).await, "TOO_MANY_REMINDERS");
        scene.take_steps().await;
        scene.pass_days(1);
    }
    assert_eq!(scene.mails_to(&scene.head).await, [Asked, Reminded, Reminded]);
    close(&scene.owner, &id).await.unwrap();
    assert_eq!(remind(&scene.owner).await, "ACCESS_REVIEW_NOT_OPEN");
}

async fn a_review_repeats_without_its_starter_until_it_is_stopped(test_infra: TestInfra) {
    let mut scene = Scene::without_timers(test_infra).await;
    let leaver = scene.fixture.member("leaver@example.com", &scene.school, &["admin"]).await;
    let request =
        CreateAccessReviewRequest { repeat_months: 3, ..new(&scene.fixture, &scene.school) };
    let etag = create(&leaver, request).await.unwrap().etag;
    remove(&scene.owner, &scene.school, &leaver).await;
    scene.pass_days(88);
    assert_eq!(scene.reviews_of_school().await.len(), 1);

    scene.pass_days(5);
    let [next, first] = <[_; 2]>::try_from(scene.reviews_of_school().await).unwrap();
    assert_eq!((first.state(), first.repeat_months), (AccessReviewState::Closed, 0));
    assert_eq!((next.state(), next.repeat_months), (AccessReviewState::Open, 3));
    assert_eq!(next.due_at, new(&scene.fixture, &scene.school).due_at);
    assert_eq!(scene.mails_to(&scene.head).await, [Asked, Asked, Reminded, Ended]);
    assert!(scene.mails_to(&leaver).await.is_empty());

    let stale = UpdateAccessReviewRequest { id: first.id, etag, ..Default::default() };
    let answer = scene.head.access_reviews().update_access_review(stale).await;
    assert_eq!(reason(answer), "ETAG_MISMATCH");

    close(&scene.head, &next.id).await.unwrap();
    scene.pass_days(93);
    let id = scene.reviews_of_school().await.remove(0).id;
    let stop = UpdateAccessReviewRequest { id, repeat_months: Some(0), ..Default::default() };
    scene.head.access_reviews().update_access_review(stop).await.unwrap();
    scene.pass_days(400);
    assert_eq!(scene.reviews_of_school().await.len(), 3);
}

async fn a_review_stops_repeating_when_its_application_is_removed(test_infra: TestInfra) {
    let mut scene = Scene::without_timers(test_infra).await;
    let application = applications::create(&scene.owner, &scene.root).await;
    let access = applications::grant(&application.id, &scene.school, &scene.ada, &[]);
    scene.owner.applications().grant_application_access(access).await.unwrap();
    let request = CreateAccessReviewRequest {
        application_id: application.id.clone(),
        repeat_months: 6,
        ..new(&scene.fixture, &scene.school)
    };
    let id = create(&scene.owner, request).await.unwrap().id;
    let removal = RemoveApplicationRequest { id: application.id, ..Default::default() };
    scene.owner.applications().remove_application(removal).await.unwrap();
    scene.pass_days(185);
    let [review] = <[_; 1]>::try_from(scene.reviews_of_school().await).unwrap();
    assert_eq!((review.state(), review.repeat_months), (AccessReviewState::Closed, 0));
    assert_eq!(review.application_display_name, application.display_name);
    let item = item_of(&scene.head, &id, &scene.ada).await;
    assert_eq!((item.decision(), member(&item).applications.len()), (Gone, 1));
}

async fn a_review_repeats_while_its_applications_booking_is_cancelled(test_infra: TestInfra) {
    let mut scene = Scene::without_timers(test_infra).await;
    let operator = scene.fixture.operator();
    let application_id = bookings::create_limited(&operator).await;
    bookings::book(&operator, &application_id, &scene.root).await.unwrap();
    let request = CreateAccessReviewRequest {
        application_id: application_id.clone(),
        repeat_months: 6,
        ..new(&scene.fixture, &scene.school)
    };
    create(&scene.owner, request.clone()).await.unwrap();
    bookings::cancel(&operator, &application_id, &scene.root).await.unwrap();
    assert_eq!(reason(create(&scene.owner, request).await), "APPLICATION_NOT_FOUND");

    scene.pass_days(185);
    let reviews = scene.reviews_of_school().await;
    let open = reviews.iter().filter(|review| review.state() == AccessReviewState::Open);
    assert_eq!(Vec::from_iter(open.map(|review| review.repeat_months)), [6]);
}

async fn emails_wait_for_a_restore(test_infra: TestInfra) {
    let mut scene = Scene::without_timers(test_infra).await;
    let id = scene.start_at(&scene.school, 0).await;
    let item = item_of(&scene.head, &id, &scene.ada).await;
    archive(&scene.owner, &scene.school).await.unwrap();
    assert!(scene.mails_to(&scene.head).await.is_empty());
    assert!(scene.contents(&id, &scene.head, Asked).await.superseded);
    assert_ne!(decide(&scene.owner, &id, &[&item], Remove).await, "OK");
    restore(&scene.owner, &scene.school).await.unwrap();
    scene.pass_days(1);
    assert_eq!(scene.mails_to(&scene.head).await, [Asked]);
}

async fn after_a_move_the_old_tenant_sees_and_decides_nothing_new(test_infra: TestInfra) {
    let mut scene = Scene::without_timers(test_infra).await;
    let (new_owner, new_root) = scene.fixture.root("Other").await;
    let of_trust = scene.start_at(&scene.root, 0).await;
    let of_school = scene.start_at(&scene.school, 0).await;
    let shown = item_of(&scene.owner, &of_trust, &scene.ada).await;
    assert!(!scene.contents(&of_school, &scene.owner, Asked).await.superseded);
    let platform = scene.fixture.platform_owner().await;
    let etag = preview(&platform, &scene.school, &new_root).await.unwrap().etag;
    move_organisation(&platform, &scene.school, &new_root, &etag).await.unwrap();

    for who in [&scene.owner, &scene.head, &new_owner] {
        assert_ne!(decide(who, &of_trust, &[&shown], Remove).await, "OK");
    }
    assert!(scene.contents(&of_school, &scene.owner, Asked).await.superseded);
    assert!(scene.contents(&of_trust, &scene.head, Asked).await.superseded);
    assert_eq!(reason(get(&scene.owner, &of_school, &scene.root).await), "ACCESS_REVIEW_NOT_FOUND");
    assert_eq!(reason(get(&new_owner, &of_trust, &scene.school).await), "ACCESS_REVIEW_NOT_FOUND");
    get(&new_owner, &of_school, "").await.unwrap();

    let frozen = item_of(&scene.owner, &of_trust, &scene.ada).await;
    assert_eq!((frozen.decision(), member(&frozen).email.as_str()), (Gone, ""));
    scene.fixture.grant(&scene.ada, scene.school.parse().unwrap(), &["admin"]).await;
    scene.pass_days(1);
    finish_scans(&scene.fixture).await;
    close(&scene.owner, &of_trust).await.unwrap();
    assert_eq!(item_of(&scene.owner, &of_trust, &scene.ada).await, frozen);
}

async fn a_platform_review_hides_a_moved_school_from_its_old_tenant(test_infra: TestInfra) {
    let Scene { fixture, owner, root, school, .. } = Scene::without_timers(test_infra).await;
    let (_, new_root) = fixture.root("Other").await;
    let platform = fixture.platform_owner().await;
    let id = create(&platform, new(&fixture, &kernel::Uuid::nil().to_string())).await.unwrap().id;
    let sees_school = async || {
        items(&owner, &id, &root)
            .await
            .unwrap()
            .iter()
            .any(|it| member(it).organisation_id == school)
    };
    assert!(sees_school().await);
    let etag = preview(&platform, &school, &new_root).await.unwrap().etag;
    move_organisation(&platform, &school, &new_root, &etag).await.unwrap();
    assert!(!sees_school().await);
}

async fn retention_prunes_only_old_closed_reviews_that_do_not_repeat(test_infra: TestInfra) {
    let mut scene = Scene::without_timers(test_infra).await;
    let old = scene.start_at(&scene.school, 0).await;
    let repeating = scene.start_at(&scene.school, 12).await;
    let recent = scene.start_at(&scene.school, 0).await;
    scene.start_at(&scene.school, 0).await;
    close(&scene.owner, &old).await.unwrap();
    close(&scene.owner, &repeating).await.unwrap();
    scene.pass_days(91);
    close(&scene.owner, &recent).await.unwrap();
    for (limit, reviews) in [(None, 4), (Some(Duration::days(90)), 3)] {
        scene.fixture.service.audit_retention = limit;
        retention::prune(&scene.fixture.service).await.unwrap();
        let items = access_review_item::Entity::find().count(scene.fixture.service.database.read());
        assert_eq!(items.await.unwrap(), 2 * reviews);
    }
    assert_eq!(reason(get(&scene.owner, &old, "").await), "ACCESS_REVIEW_NOT_FOUND");
}
