//! The accounts that a root's export and its deletion may take.

use api::organisation::v1::*;
use kernel::Duration;
use sea_orm::{Set, entity::prelude::*};
use testkit::TestInfra;
use transfer::{Person, Secret};

use super::{
    Scene, applications, archive, cancel, confirmation, create, finish, map_staff, preview,
    remains::schedule_with_erasure, run, schedule, state,
};
use crate::{
    Exporter,
    data_care::root_deletions::orphans::{ACCOUNTS_PER_TURN, check_batch},
    entity::{orphaned_account, root_deletion},
    invitations::tests::{invite, revoke},
    testing::{TestService, reason},
};

testkit::on_both_databases!(
    export_preview_and_deletion_spare_the_users_of_other_tenants,
    #[long_on_postgres]
    use_elsewhere_after_the_start_of_a_deletion_keeps_the_account,
    invitees_who_never_enrolled_go_without_an_email,
    #[long_on_postgres]
    a_deletion_that_a_release_has_scheduled_follows_the_same_rule,
    nobody_is_erased_while_the_identity_service_cannot_tell_their_usage,
    a_deletion_that_a_release_has_started_trusts_no_directory,
    #[long_on_postgres]
    the_people_of_a_deleted_directory_go_with_the_root,
    only_a_deletion_that_erases_accounts_stops_the_expiry_email,
    #[long_on_postgres]
    a_deletion_that_cannot_check_its_accounts_holds_up_no_other,
    #[long_on_postgres]
    many_accounts_are_checked_in_turns,
    a_postponed_check_begins_again,
);

async fn create_application(fixture: &TestService, organisation: &str, open: bool) -> String {
    let request = CreateApplicationRequest { open, ..applications::new(organisation) };
    let answer = fixture.operator().applications().create_application(request).await;
    answer.unwrap().into_inner().application.unwrap().id
}

/// Replaces the stored accounts by one member, as release 0.4.0 stores them.
async fn store_as_released(fixture: &TestService, root: &str, user: Uuid, directory: Uuid) {
    let database = fixture.service.database.write();
    orphaned_account::Entity::delete_many().exec(database).await.unwrap();
    let released = orphaned_account::ActiveModel {
        organisation_id: Set(root.parse().unwrap()),
        user_id: Set(user),
        attempts: Set(0),
        provisioned_by: Set(Some(directory)),
        ..Default::default()
    };
    released.insert(database).await.unwrap();
}

async fn has_expiry_email(fixture: &TestService, invitation: &str) -> bool {
    let notice = GetInvitationMailRequest {
        invitation_id: invitation.to_owned(),
        issue: 1,
        expired: true,
        reminder: false,
    };
    let mut mailer = fixture.account("mailer", "invitations.mail").invitations();
    !mailer.get_invitation_mail(notice).await.unwrap().into_inner().superseded
}

async fn export_preview_and_deletion_spare_the_users_of_other_tenants(test_infra: TestInfra) {
    let Scene { fixture, root, school, other, .. } = Scene::set(test_infra).await;
    let mut cases = Vec::new();
    for (email, organisation, is_open, is_own) in [
        ("own-open@example.com", &root, true, true),
        ("foreign-closed@example.com", &other, false, true),
        ("foreign-open@example.com", &other, true, false),
    ] {
        let member = fixture.member(email, &school, &["user"]).await;
        fixture
            .use_application(member.id, &create_application(&fixture, organisation, is_open).await);
        cases.push((member, is_own));
    }
    let own = map_staff(&fixture, &school).await;
    fixture.provision(&fixture.person("no-group@example.com"), own, true).await;
    for (email, directory, is_own) in [
        ("own-mapped@example.com", own, true),
        ("unmapped@example.com", fixture.directory().await, false),
        ("foreign-mapped@example.com", map_staff(&fixture, &other).await, false),
    ] {
        let member = fixture.member(email, &school, &["user"]).await;
        fixture.provision(&member, directory, true).await;
        cases.push((member, is_own));
    }

    let whole = Person { password_hash: Secret("hash".to_owned()), ..Person::default() };
    let mut people = Vec::from_iter(cases.iter().map(|(it, _)| (it.id, whole.clone())));
    let mut exporter =
        Exporter::open(&fixture.test_infra.infra, true, Some(root.as_str())).await.unwrap();
    exporter.catalogue(|_| Ok(())).await.unwrap();
    exporter.restrict_to_root(&mut people, &fixture.usage()).await.unwrap();
    schedule_with_erasure(&fixture, &root).await;
    let shown = preview(&fixture.operator(), &root).await.unwrap().accounts;
    finish(&fixture).await;
    for (member, is_own) in cases {
        let has_hash = people.contains(&(member.id, whole.clone()));
        let is_shown = shown.iter().any(|it| it.email == member.email);
        let is_erased = fixture.purges(&member.id.to_string()) > 0;
        assert_eq!([has_hash, is_shown, is_erased], [is_own; 3], "{}", member.email);
    }
}

async fn use_elsewhere_after_the_start_of_a_deletion_keeps_the_account(test_infra: TestInfra) {
    let Scene { fixture, owner, root, other, .. } = Scene::set(test_infra).await;
    schedule_with_erasure(&fixture, &root).await;
    fixture.pass(Duration::days(7));
    assert!(run(&fixture.service).await.unwrap());
    fixture.use_application(owner.id, &create_application(&fixture, &other, true).await);
    finish(&fixture).await;
    assert_eq!(fixture.purges(&owner.id.to_string()), 0);
}

async fn invitees_who_never_enrolled_go_without_an_email(test_infra: TestInfra) {
    let Scene { fixture, owner, root, school, other } = Scene::set(test_infra).await;
    let invited = async |email: &str| invite(&owner, &school, email, &["user"]).await.unwrap();
    let pending = invited("pending@example.com").await;
    let revoked = invited("revoked@example.com").await;
    let enrolled = invited("enrolled@example.com").await;
    let shared = invited("shared@example.com").await;
    let later = invited("later@example.com").await;
    fixture.invite(&owner, &root, &pending.email).await;
    revoke(&owner, &revoked.id).await.unwrap();
    fixture.person(&enrolled.email);
    fixture.invite(&fixture.operator(), &other, &shared.email).await;
    schedule_with_erasure(&fixture, &root).await;
    let shown = preview(&fixture.operator(), &root).await.unwrap();
    assert_eq!([shown.account_count, shown.invitee_count], [1, 3]);
    let stored = orphaned_account::Entity::find().count(fixture.service.database.read());
    assert_eq!(stored.await.unwrap(), 1, "invitees are stored only when the deletion is due");

    let request =
        FindUnusedUsersRequest { user_ids: vec![revoked.invitee_id.clone()], ..Default::default() };
    let mut identity = fixture.account("identity", "users.dispose").memberships();
    let unused = identity.find_unused_users(request).await.unwrap().into_inner().users;
    assert!(unused[0].informed_at.is_some(), "no email says that the registration has expired");

    fixture.invite(&fixture.operator(), &other, &later.email).await;
    finish(&fixture).await;
    let purges =
        [pending, revoked, enrolled, shared, later].map(|it| fixture.purges(&it.invitee_id));
    assert_eq!(purges, [1, 1, 0, 0, 0]);
}

async fn only_a_deletion_that_erases_accounts_stops_the_expiry_email(test_infra: TestInfra) {
    let Scene { fixture, owner, root, school, .. } = Scene::set(test_infra).await;
    let invitation = fixture.invite(&owner, &school, "ada@example.com").await;
    archive(&owner, &root).await.unwrap();
    fixture.pass(Duration::days(3));
    assert!(has_expiry_email(&fixture, &invitation).await);
    schedule_with_erasure(&fixture, &root).await;
    assert!(!has_expiry_email(&fixture, &invitation).await);
    assert_eq!(cancel(&fixture.operator(), &root).await, "OK");
    schedule(&fixture, &root).await;
    assert!(has_expiry_email(&fixture, &invitation).await);
}

async fn the_people_of_a_deleted_directory_go_with_the_root(test_infra: TestInfra) {
    let Scene { fixture, owner, root, .. } = Scene::set(test_infra).await;
    fixture.provision(&owner, fixture.directory().await, true).await;
    archive(&fixture.operator(), &root).await.unwrap();
    assert_eq!(preview(&fixture.operator(), &root).await.unwrap().account_count, 0);
    // `DeleteDirectory` does this without a user event.
    fixture.change_account(&owner, |user| user.provisioned_by_id.clear());
    schedule_with_erasure(&fixture, &root).await;
    finish(&fixture).await;
    assert_eq!(fixture.purges(&owner.id.to_string()), 1);
}

async fn a_deletion_that_a_release_has_scheduled_follows_the_same_rule(test_infra: TestInfra) {
    let Scene { fixture, owner, root, .. } = Scene::set(test_infra).await;
    let invitation = invite(&owner, &root, "ada@example.com", &["user"]).await.unwrap();
    let directory = fixture.directory().await;
    fixture.provision(&owner, directory, true).await;
    schedule_with_erasure(&fixture, &root).await;
    store_as_released(&fixture, &root, owner.id, directory).await;
    finish(&fixture).await;
    assert_eq!([owner.id.to_string(), invitation.invitee_id].map(|id| fixture.purges(&id)), [0, 1]);
}

async fn a_deletion_that_a_release_has_started_trusts_no_directory(test_infra: TestInfra) {
    let Scene { fixture, owner, root, .. } = Scene::set(test_infra).await;
    let directory = fixture.directory().await;
    fixture.provision(&owner, directory, true).await;
    schedule_with_erasure(&fixture, &root).await;
    store_as_released(&fixture, &root, owner.id, directory).await;
    let start = "UPDATE root_deletions SET attempted_at = due_at";
    fixture.service.database.write().execute_unprepared(start).await.unwrap();
    finish(&fixture).await;
    assert_eq!(state(&fixture, &root).await, RootDeletionState::Done);
    assert_eq!(fixture.purges(&owner.id.to_string()), 0);
}

async fn a_deletion_that_cannot_check_its_accounts_holds_up_no_other(test_infra: TestInfra) {
    let Scene { fixture, root, other, .. } = Scene::set(test_infra).await;
    schedule_with_erasure(&fixture, &root).await;
    schedule(&fixture, &other).await;
    fixture.set_misrouted(true);
    fixture.pass(Duration::days(7));
    let mut failures = 0;
    for _ in 0..6 {
        fixture.pass(Duration::seconds(1));
        failures += usize::from(run(&fixture.service).await.is_err());
    }
    assert_eq!(state(&fixture, &other).await, RootDeletionState::Done);
    assert_eq!(failures, 3);
    assert_eq!(cancel(&fixture.operator(), &root).await, "OK");
}

/// Schedules a deletion whose check needs two turns, and runs the first. Returns an invitee of each turn.
async fn check_first_turn(scene: &Scene) -> [String; 2] {
    let Scene { fixture, owner, root, .. } = scene;
    let first = invite(owner, root, "first@example.com", &["user"]).await.unwrap();
    fixture.pass(Duration::seconds(1));
    // The identity service knows none of these, so the check drops them.
    let unknown = Vec::from_iter((0..ACCOUNTS_PER_TURN).map(|_| orphaned_account::ActiveModel {
        organisation_id: Set(root.parse().unwrap()),
        user_id: Set(fixture.service.clock.new_id()),
        attempts: Set(0),
        ..Default::default()
    }));
    fixture.pass(Duration::seconds(1));
    let second = invite(owner, root, "second@example.com", &["user"]).await.unwrap();
    schedule_with_erasure(fixture, root).await;
    db::insert_all(fixture.service.database.write(), unknown).await.unwrap();
    fixture.pass(Duration::days(7));
    assert!(run(&fixture.service).await.unwrap());
    [first.invitee_id, second.invitee_id]
}

/// Returns the numbers of stored members and invitees.
async fn count_stored(fixture: &TestService) -> [usize; 2] {
    let rows = orphaned_account::Entity::find().all(fixture.service.database.read()).await.unwrap();
    [false, true].map(|is_invitee| rows.iter().filter(|it| it.is_invitee == is_invitee).count())
}

async fn many_accounts_are_checked_in_turns(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let [first, second] = check_first_turn(&scene).await;
    let Scene { fixture, owner, root, .. } = scene;
    assert_eq!(state(&fixture, &root).await, RootDeletionState::Scheduled);
    assert_eq!(count_stored(&fixture).await, [3, 1], "two unknown accounts are unchecked");

    // The second turn would drop the owner if it began at the start.
    let directory = fixture.directory().await.to_string();
    fixture.change_account(&owner, |user| user.provisioned_by_id = directory);
    assert!(run(&fixture.service).await.unwrap());
    assert_eq!(state(&fixture, &root).await, RootDeletionState::Running);
    assert_eq!(count_stored(&fixture).await, [1, 2]);
    finish(&fixture).await;
    assert_eq!([first, second, owner.id.to_string()].map(|id| fixture.purges(&id)), [1, 1, 0]);
}

async fn a_postponed_check_begins_again(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let invitees = check_first_turn(&scene).await;
    let fixture = scene.fixture;
    let database = fixture.service.database.write();
    let outdated = root_deletion::Entity::find().one(database).await.unwrap().unwrap();
    root_deletion::postpone_all(database, fixture.service.clock.now()).await.unwrap();
    assert!(!check_batch(&fixture.service, &outdated).await.unwrap());
    assert_eq!(count_stored(&fixture).await, [3, 0]);
    finish(&fixture).await;
    assert_eq!(invitees.map(|id| fixture.purges(&id)), [1, 1]);
}

async fn nobody_is_erased_while_the_identity_service_cannot_tell_their_usage(
    test_infra: TestInfra,
) {
    let Scene { fixture, owner, root, other, .. } = Scene::set(test_infra).await;
    schedule_with_erasure(&fixture, &root).await;
    let request = confirmation(&fixture, &other).await;
    fixture.set_misrouted(true);
    assert_eq!(reason(preview(&fixture.operator(), &other).await), "PEER_UNAVAILABLE");
    let request = CreateRootDeletionRequest { erase_accounts: true, ..request };
    assert_eq!(reason(create(&fixture.operator(), request).await), "PEER_UNAVAILABLE");
    fixture.pass(Duration::days(7));
    run(&fixture.service).await.unwrap_err();
    assert_eq!(state(&fixture, &root).await, RootDeletionState::Scheduled);

    // The identity service is misrouted after the start.
    fixture.set_misrouted(false);
    assert!(run(&fixture.service).await.unwrap());
    fixture.set_misrouted(true);
    while let Ok(true) = run(&fixture.service).await {}
    assert_eq!(fixture.purges(&owner.id.to_string()), 0);
    fixture.set_misrouted(false);
    finish(&fixture).await;
    assert_eq!(fixture.purges(&owner.id.to_string()), 1);
}
