use api::{
    identity::v1::{DirectoryChanged, DirectoryState, UserChange, UserChanged, UserStatus},
    organisation::v1::InvitationState,
};
use db::full_sync;
use kernel::Duration;
use sea_orm::{ConnectionTrait as _, EntityTrait as _};
use testkit::TestInfra;

use super::{
    full_sync::{RUN_TIME, advance, compare_page},
    repairs,
    users::{AccountRead, Trigger},
};
use crate::{
    applications::tests as applications,
    consumers::{remote_audit, user_changed},
    entity::{audit_record, feed_queue, person},
    invitations::tests::{accept, get},
    testing::{Account, TestService, whole_name},
};

testkit::on_both_databases!(
    a_repair_has_consequences_only_where_a_copy_differs,
    an_event_that_a_repair_has_overtaken_sends_no_second_webhook,
    removed_and_unknown_accounts_lose_all_that_they_had,
    a_failing_account_is_not_taken_for_gone_and_stalls_no_other,
    an_identity_service_with_another_database_ends_nothing,
    missing_accounts_have_no_rights_until_they_are_back,
    an_older_state_waits_a_day_and_never_lifts_a_suspension,
    a_run_waits_for_first_attempts_but_not_for_retries,
    a_run_is_weekly_or_after_a_gap_and_resumes_at_its_page,
    the_state_that_was_read_last_wins_whatever_its_time,
    a_token_from_a_fast_clock_brings_back_no_name,
    #[long_on_postgres]
    a_suspension_that_cannot_be_repeated_stays_in_the_copy,
    #[long_on_postgres]
    a_misrouted_peer_fails_a_full_sync_and_a_directorys_deletion,
);

/// The number of the last full sync, and those of the repairs.
struct Outcome {
    run: i64,
    repaired: usize,
    failed: u64,
}

impl TestService {
    /// Runs a full sync. Returns the numbers of repaired copies and of failures.
    pub(crate) async fn sync_copies(&self) -> (usize, u64) {
        full_sync::request(self.service.database.write()).await.unwrap();
        let row = self.finish_due_sync().await;
        (row.repaired, row.failed)
    }

    /// Runs the full sync that `usher after-restore` requests.
    pub(crate) async fn sync_restored_copies(&self) -> (usize, u64) {
        let restore = crate::AfterRestore::open(&self.test_infra.infra).await.unwrap();
        restore.finish(None).await.unwrap();
        self.sync_copies().await
    }

    async fn finish_due_sync(&self) -> Outcome {
        let service = &self.service;
        let mut repaired = 0;
        loop {
            repaired +=
                repairs::run_due(service, std::time::Duration::from_secs(600)).await.unwrap();
            Box::pin(compare_page(service)).await.unwrap();
            let row = full_sync::read(service.database.read()).await.unwrap();
            if row.after_id.is_none() {
                let failed = repairs::count_failed(service).await.unwrap();
                return Outcome { run: row.run, repaired, failed };
            }
        }
    }

    async fn copy_of(&self, who: &Account) -> person::Model {
        person::Entity::find_by_id(who.id).one(self.service.database.read()).await.unwrap().unwrap()
    }
}

/// Returns a service without timers, a root's owner, and the root.
async fn start(test_infra: TestInfra) -> (TestService, Account, String) {
    let mut fixture = TestService::set(test_infra).await;
    fixture.serve_only_rpcs().await;
    fixture.tell_originals(Vec::new());
    let (owner, root) = fixture.root("ABC").await;
    (fixture, owner, root)
}

/// Returns a member with access to an application that has an access webhook.
async fn member_with_webhook(fixture: &TestService, owner: &Account, root: &str) -> Account {
    let ada = fixture.member("ada@example.com", root, &["admin"]).await;
    let application = applications::create(owner, root).await.id;
    let request = applications::grant(&application, root, &ada, &[]);
    owner.applications().grant_application_access(request).await.unwrap();
    let database = fixture.service.database.write();
    let listen = "UPDATE applications SET access_url = 'https://timetable.example/access'";
    database.execute_unprepared(listen).await.unwrap();
    ada
}

async fn a_repair_has_consequences_only_where_a_copy_differs(test_infra: TestInfra) {
    let (fixture, owner, root) = start(test_infra).await;
    let ada = member_with_webhook(&fixture, &owner, &root).await;
    let database = fixture.service.database.write();
    let consequences = async || {
        [
            db::outbox::Entity::find().all(database).await.unwrap().len(),
            feed_queue::Entity::find().all(database).await.unwrap().len(),
            audit_record::Entity::find().all(database).await.unwrap().len(),
        ]
    };

    for (status, name, action) in [
        (UserStatus::Suspended, "ada", "users.suspend"),
        (UserStatus::Active, "ada", "users.resume"),
        (UserStatus::Active, "king", "users.update"),
    ] {
        let before = consequences().await;
        let has_mfa = Some(action == "users.resume");
        fixture.change_account(&ada, |user| user.has_mfa = has_mfa);
        assert_eq!(fixture.sync_copies().await, (0, 0));
        assert_eq!((consequences().await, fixture.copy_of(&ada).await.has_mfa), (before, has_mfa));

        let email = format!("{name}@example.com");
        fixture.change_account(&ada, |user| {
            user.set_status(status);
            user.display_name = name.to_owned();
            user.email.clone_from(&email);
        });
        assert_eq!(fixture.sync_copies().await, (1, 0));
        assert!(consequences().await.into_iter().zip(before).all(|(now, then)| now > then));
        assert!(fixture.copy_of(&ada).await.has(&email, &whole_name(name)));
        assert_eq!(fixture.allows(&ada, &root, "members.read").await, status == UserStatus::Active);
        assert_eq!(fixture.history(action, &ada.id.to_string()).await, 1, "{action}");
    }
}

async fn removed_and_unknown_accounts_lose_all_that_they_had(test_infra: TestInfra) {
    let (fixture, owner, root) = start(test_infra).await;
    let successor = fixture.person("successor@example.com");
    let mut invitations = Vec::new();
    // The member was erased by a release that does not record it.
    for name in ["erased", "member", "unused", "replaced"] {
        let who = fixture.person(&format!("{name}@example.com"));
        let id = fixture.invite(&owner, &root, &who.email).await;
        if name == "member" {
            accept(&who, &id).await.unwrap();
        }
        fixture.delete_account(&who);
        fixture.change_account(&who, |user| {
            user.set_status(UserStatus::Disposed);
            user.erased = name == "erased";
            user.replaced_by_id.extend((name == "replaced").then(|| successor.id.to_string()));
        });
        invitations.push(id);
    }
    let unknown = fixture.member("unknown@example.com", &root, &["admin"]).await;
    fixture.remove_account(&unknown.email);
    let robots = ["deleted", "kept"].map(|name| fixture.account(name, ""));
    for robot in &robots {
        fixture.grant(robot, root.parse().unwrap(), &["admin"]).await;
    }
    fixture.remove_service_account(robots[0].id);

    assert_eq!(fixture.sync_restored_copies().await, (6, 0));
    for (who, may) in [(&unknown, false), (&robots[0], false), (&robots[1], true)] {
        assert_eq!(fixture.allows(who, &root, "members.read").await, may);
    }
    assert!(fixture.copy_of(&unknown).await.has("", &whole_name("")));
    let expected = [
        (InvitationState::Revoked, ""),
        (InvitationState::Accepted, ""),
        (InvitationState::Revoked, "unused@example.com"),
        (InvitationState::Pending, "replaced@example.com"),
    ];
    for (id, expected) in invitations.iter().zip(expected) {
        let left = get(&owner, id).await;
        assert_eq!((left.state(), &*left.email), expected);
    }
    assert_eq!(fixture.sync_copies().await, (0, 0));
}

async fn a_failing_account_is_not_taken_for_gone_and_stalls_no_other(test_infra: TestInfra) {
    let (fixture, _, root) = start(test_infra).await;
    let mut people = Vec::new();
    for email in ["ada@example.com", "bob@example.com"] {
        people.push(fixture.member(email, &root, &["admin"]).await);
        fixture.remove_account(email);
    }
    people.sort_by_key(|who| who.id);
    fixture.fail_reading(people[0].id);
    assert_eq!(fixture.sync_restored_copies().await, (1, 1));
    assert!(fixture.allows(&people[0], &root, "members.read").await);
    assert!(repairs::require_none_failed(&fixture.service).await.is_err(), "the status shows it");

    fixture.fail_reading(kernel::Uuid::nil());
    let run = fixture.finish_due_sync().await.run;
    fixture.pass(Duration::minutes(10));
    let retried = fixture.finish_due_sync().await;
    assert_eq!((retried.run, retried.repaired), (run, 1), "a retry needs no further run");
    assert!(!advance(&fixture.service, RUN_TIME).await.unwrap());
    repairs::require_none_failed(&fixture.service).await.unwrap();
}

async fn an_identity_service_with_another_database_ends_nothing(test_infra: TestInfra) {
    let (fixture, owner, root) = start(test_infra).await;
    fixture.directory().await;
    let robot = fixture.account("robot", "");
    fixture.grant(&robot, root.parse().unwrap(), &["admin"]).await;
    fixture.remove_service_account(robot.id);
    fixture.remove_account("owner@example.com");
    fixture.remove_account(&owner.email);
    assert_eq!(fixture.sync_restored_copies().await, (0, 4));
    assert!(fixture.allows(&owner, &root, "members.read").await);
}

async fn missing_accounts_have_no_rights_until_they_are_back(test_infra: TestInfra) {
    let (fixture, _, root) = start(test_infra).await;
    let ada = fixture.member("ada@example.com", &root, &["admin"]).await;
    let robot = fixture.account("robot", "");
    fixture.grant(&robot, root.parse().unwrap(), &["admin"]).await;
    // The second absence has a grace period of its own.
    for _ in 0..2 {
        let both = [&ada, &robot].map(|who| fixture.renew(who));
        let bring_back = fixture.back_up_accounts();
        fixture.remove_account(&ada.email);
        fixture.remove_service_account(robot.id);
        fixture.report_account(&ada, ada.id, UserChange::SignedOut).await;
        assert_eq!(fixture.sync_copies().await, (0, 2));
        for who in &both {
            assert!(!fixture.allows(who, &root, "members.read").await);
        }
        bring_back();
        assert_eq!(fixture.sync_copies().await, (2, 0));
        for who in &both {
            assert!(fixture.allows(who, &root, "members.read").await);
        }
        fixture.pass(Duration::days(1));
    }
}

async fn an_older_state_waits_a_day_and_never_lifts_a_suspension(test_infra: TestInfra) {
    let (fixture, owner, root) = start(test_infra).await;
    let ada = fixture.member("ada@example.com", &root, &["admin"]).await;
    let set = |who: &Account, status, name: &str, hours| {
        fixture.change_account(who, |user| {
            user.set_status(status);
            user.display_name = name.to_owned();
            user.updated_at = Some(api::timestamp(fixture.now() + Duration::hours(hours)));
        });
    };
    set(&ada, UserStatus::Suspended, "New", 0);
    set(&owner, UserStatus::Active, "New", 0);
    fixture.sync_copies().await;
    set(&ada, UserStatus::Active, "Old", -1);
    set(&owner, UserStatus::Active, "Old", -1);
    for (outcome, name) in [((0, 2), "New"), ((1, 1), "Old")] {
        assert_eq!(fixture.sync_copies().await, outcome);
        assert_eq!(fixture.copy_of(&owner).await.display_name, name);
        assert!(fixture.copy_of(&ada).await.is_suspended);
        fixture.pass(Duration::days(1));
    }
    set(&ada, UserStatus::Invited, "Old", -49);
    assert_eq!(fixture.sync_copies().await, (0, 0), "nobody could suspend this account again");
    assert!(fixture.copy_of(&ada).await.is_suspended);
    set(&ada, UserStatus::Active, "Old", 0);
    fixture.report_account(&ada, owner.id, UserChange::Resumed).await;
    assert!(!fixture.copy_of(&ada).await.is_suspended);
}

async fn a_run_waits_for_first_attempts_but_not_for_retries(test_infra: TestInfra) {
    let (fixture, ..) = start(test_infra).await;
    let state = |domain: &str| DirectoryState {
        id: fixture.service.clock.new_id().to_string(),
        version: 1,
        domains: vec![domain.to_owned()],
        display_name: "Staff".to_owned(),
        ..Default::default()
    };
    fixture.tell_originals(["a.example", "b.example", "c.example"].map(state).into());
    let database = &fixture.service.database;
    let position = async || {
        Box::pin(advance(&fixture.service, std::time::Duration::ZERO)).await.unwrap();
        full_sync::read(database.read()).await.unwrap().after_id
    };
    full_sync::request(database.write()).await.unwrap();
    let after_directories = position().await;
    assert_eq!(position().await, after_directories);
    let fail = "UPDATE repairs SET has_failed = true";
    database.write().execute_unprepared(fail).await.unwrap();
    assert_ne!(position().await, after_directories);
    assert_eq!(fixture.finish_due_sync().await.repaired, 1);
    assert_eq!(fixture.sync_copies().await, (0, 0));
}

async fn a_run_is_weekly_or_after_a_gap_and_resumes_at_its_page(test_infra: TestInfra) {
    let (mut fixture, ..) = start(test_infra).await;
    fixture.sync_copies().await;
    let first = fixture.finish_due_sync().await.run;
    for (days, runs) in [(6, 0), (1, 1)] {
        fixture.pass(Duration::days(days));
        assert_eq!(fixture.finish_due_sync().await.run, first + runs);
    }

    let people = (0..120).map(|number| fixture.person(&format!("{number}@example.com")));
    let last = people.max_by_key(|who| who.id).unwrap();
    fixture.set_account_status(&last, UserStatus::Suspended);
    let database = &fixture.service.database;
    let cursor = db::catch_up::cursor(database, "identity").await.unwrap();
    db::catch_up::advance(database, "identity", cursor, cursor, true, Vec::new()).await.unwrap();
    for _ in 0..2 {
        assert!(advance(&fixture.service, RUN_TIME).await.unwrap());
    }
    full_sync::request(database.write()).await.unwrap();
    fixture.halt().await;
    // The request has come too late for the first page, so it gets a run of its own.
    for expected in [(first + 2, 1), (first + 3, 0), (first + 3, 0)] {
        let row = fixture.finish_due_sync().await;
        assert_eq!((row.run, row.repaired), expected);
    }

    crate::build(&fixture.test_infra.infra).await.unwrap();
    fixture.pass(Duration::minutes(10));
    assert_eq!(fixture.finish_due_sync().await.run, first + 4, "a start schedules a run");
}

async fn the_state_that_was_read_last_wins_whatever_its_time(test_infra: TestInfra) {
    let (fixture, _, root) = start(test_infra).await;
    let ada = fixture.member("ada@example.com", &root, &["admin"]).await;
    let report = async |status, hours| {
        fixture.change_account(&ada, |user| {
            user.set_status(status);
            user.updated_at = Some(api::timestamp(fixture.now() + Duration::hours(hours)));
        });
        fixture.report_account(&ada, ada.id, UserChange::SignedOut).await;
    };
    report(UserStatus::Active, 1).await;
    let slow = AccountRead::new(&fixture.service, ada.id, Trigger::FullSync).await;
    // The identity service was restored, or this replica's clock is behind.
    report(UserStatus::Suspended, -1).await;
    assert_eq!(Box::pin(slow.unwrap().unwrap().store(&fixture.service)).await.unwrap(), None);
    assert!(!fixture.allows(&ada, &root, "members.read").await);
}

async fn a_token_from_a_fast_clock_brings_back_no_name(test_infra: TestInfra) {
    let (fixture, owner, root) = start(test_infra).await;
    fixture.change_account(&owner, |user| {
        user.display_name = "Renamed".to_owned();
        user.has_mfa = Some(false);
        user.updated_at = Some(api::timestamp(fixture.now() - Duration::minutes(1)));
    });
    fixture.report_account(&owner, owner.id, UserChange::Updated).await;
    fixture.invite(&owner, &root, "ada@example.com").await;
    let copy = fixture.copy_of(&owner).await;
    assert_eq!((&*copy.display_name, copy.sign_in_as_of), ("Renamed", person::UNREAD));

    // A name that another path has dated too late is read again, too.
    fixture.sync_copies().await;
    fixture.grant(&owner, root.parse().unwrap(), &["user"]).await;
    assert_eq!(fixture.copy_of(&owner).await.sign_in_as_of, person::UNREAD);
}

async fn an_event_that_a_repair_has_overtaken_sends_no_second_webhook(test_infra: TestInfra) {
    let (fixture, owner, root) = start(test_infra).await;
    let ada = member_with_webhook(&fixture, &owner, &root).await;
    let database = fixture.service.database.write();
    let published = async || db::outbox::Entity::find().all(database).await.unwrap().len();
    let before = published().await;

    fixture.change_account(&ada, |user| {
        user.set_status(UserStatus::Suspended);
        user.updated_at = Some(api::timestamp(fixture.now()));
    });
    let event = UserChanged {
        user_id: ada.id.to_string(),
        change: UserChange::Suspended.into(),
        ..Default::default()
    };
    let overtaken = fixture.identity_event(api::events::USER_CHANGED, ada.id, &event);
    fixture.pass(Duration::seconds(1));
    assert_eq!(fixture.sync_copies().await, (1, 0));
    user_changed::handle(&fixture.service, overtaken).await.unwrap();
    assert_eq!(published().await, before + 1);

    fixture.report_account(&ada, owner.id, UserChange::Suspended).await;
    assert_eq!(published().await, before + 2, "the repair stands for no later event");
}

async fn a_suspension_that_cannot_be_repeated_stays_in_the_copy(test_infra: TestInfra) {
    let (fixture, _, root) = start(test_infra).await;
    let ada = fixture.member("ada@example.com", &root, &["admin"]).await;
    fixture.change_account(&ada, |user| {
        user.set_status(UserStatus::Suspended);
        user.suspended_at = Some(api::timestamp(fixture.now()));
    });
    assert_eq!(fixture.sync_copies().await, (1, 0));

    // The identity service loses the suspension, and answers `RepeatSuspension` with `UNIMPLEMENTED`.
    fixture.change_account(&ada, |user| {
        user.set_status(UserStatus::Active);
        user.suspended_at = None;
    });
    assert_eq!(fixture.sync_copies().await, (0, 1));
    assert!(!fixture.allows(&ada, &root, "members.read").await);
}

async fn a_misrouted_peer_fails_a_full_sync_and_a_directorys_deletion(test_infra: TestInfra) {
    let mut fixture = TestService::set(test_infra).await;
    fixture.serve_only_rpcs().await;
    // Without `tell_originals`, `ExportUserIds` answers `UNIMPLEMENTED`.
    full_sync::request(fixture.service.database.write()).await.unwrap();
    Box::pin(compare_page(&fixture.service)).await.unwrap_err();

    let id = fixture.directory().await;
    let deletion = DirectoryChanged {
        directory_id: id.to_string(),
        version: 2,
        actor_id: id.to_string(),
        ..Default::default()
    };
    let message = fixture.identity_event(api::events::DIRECTORY_CHANGED, id, &deletion);
    fixture.set_misrouted(true);
    remote_audit::handle(&fixture.service, message.clone()).await.unwrap_err();
    fixture.set_misrouted(false);
    remote_audit::handle(&fixture.service, message).await.unwrap();
}
