//! What ends when a person or a directory goes, and what returns.

use api::{
    identity::v1::{UserChange, UserStatus},
    organisation::v1::*,
};
use sea_orm::{ConnectionTrait as _, EntityTrait as _};
use testkit::{TestInfra, eventually};

use super::{Trust, get_mapping, new_group, no_change};
use crate::{
    directory_groups::groups::reconciler,
    entity::{
        access_request, directory_loss, group_queue, invitation, lapsed_membership, membership,
    },
    testing::{Account, reason},
    tests::attributes::{get_member, pairs, set_member},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    no_directory_lifts_the_suspension_of_a_membership,
    direct_access_returns_with_the_group_but_not_after_a_deactivation,
    #[long_on_postgres]
    a_deactivation_ends_invitations_and_requests_but_no_direct_role,
    #[long_on_postgres]
    a_deleted_user_leaves_all_groups,
    an_erased_account_leaves_its_groups_and_no_trace,
    #[long_on_postgres]
    the_roles_of_a_deleted_directory_stay_as_direct_ones,
    #[long_on_postgres]
    an_event_that_overtakes_a_directorys_deletion_takes_no_role,
    directories_take_turns_and_a_failing_change_holds_up_nobody_else,
    only_a_person_who_had_access_counts_as_a_loss,
    #[long_on_postgres]
    a_name_that_is_taken_does_not_keep_a_leaver_in_the_group,
    #[long_on_postgres]
    the_deletion_of_another_directory_makes_no_role_direct,
    a_suspended_membership_that_expires_returns_suspended,
    #[long_on_postgres]
    attributes_return_for_a_day_but_not_after_a_deactivation,
);

async fn suspend(trust: &Trust, who: &Account) {
    let request = SuspendMembershipRequest {
        organisation_id: trust.root.clone(),
        user_id: who.id.to_string(),
        request_id: String::new(),
    };
    trust.owner.memberships().suspend_membership(request).await.unwrap();
}

/// Returns a person, and the group that makes her a user of the root.
async fn teacher(trust: &Trust) -> (Account, String) {
    let ada = trust.person("ada").await;
    trust.map("Teachers", &["user"]).await;
    let group = trust.group("Teachers", &[&ada]).await;
    (ada, group)
}

/// Returns the number of members of each group.
async fn sizes(trust: &Trust) -> Vec<i32> {
    let groups = trust.find(trust.all_groups()).await.groups;
    assert!(groups.iter().all(|it| it.member_count as usize == it.member_ids.len()), "{groups:?}");
    groups.iter().map(|it| it.member_count).collect()
}

async fn no_directory_lifts_the_suspension_of_a_membership(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let (ada, group) = teacher(&trust).await;
    suspend(&trust, &ada).await;

    trust.leave(&group, &ada).await;
    assert_eq!(trust.held(&ada).await, "none");
    let much_later = trust.fixture.now() + kernel::Duration::days(400);
    lapsed_membership::prune(&trust.fixture.service.database, much_later).await.unwrap();
    trust.join(&group, &ada).await;
    assert_eq!(trust.held(&ada).await, "user* (suspended)");

    trust.set_active(&ada, false).await;
    trust.set_active(&ada, true).await;
    assert_eq!(trust.held(&ada).await, "user* (suspended)");

    trust.fixture.change_account(&ada, |user| user.provisioned_by_id.clear());
    trust.fixture.report_account(&ada, trust.directory, UserChange::Updated).await;
    assert_eq!(trust.held(&ada).await, "none", "the directory has released her");
    trust.set_active(&ada, true).await;
    assert_eq!(trust.held(&ada).await, "user* (suspended)");
}

async fn direct_access_returns_with_the_group_but_not_after_a_deactivation(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let application = trust.application().await;
    let (ada, group) = teacher(&trust).await;
    assert_eq!(trust.grant_access(&application, &ada, &["chief"]).await, "OK");

    trust.leave(&group, &ada).await;
    trust.join(&group, &ada).await;
    assert_eq!(trust.held(&ada).await, "user* app:chief");

    trust.set_active(&ada, false).await;
    assert_eq!(trust.held(&ada).await, "none");
    trust.set_active(&ada, true).await;
    assert_eq!(trust.held(&ada).await, "user*");

    // An identity provider may remove a leaver from the groups first.
    assert_eq!(trust.grant_access(&application, &ada, &["chief"]).await, "OK");
    trust.leave(&group, &ada).await;
    trust.set_active(&ada, false).await;
    trust.set_active(&ada, true).await;
    trust.join(&group, &ada).await;
    assert_eq!(trust.held(&ada).await, "user*");
}

async fn a_deactivation_ends_invitations_and_requests_but_no_direct_role(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let fixture = &trust.fixture;
    let (ada, group) = teacher(&trust).await;
    let school = fixture.organisation(&trust.owner, "Hillside", &trust.root).await;
    fixture.invite(&trust.owner, &school, &ada.email).await;
    let database = fixture.service.database.read();
    let invited = async || invitation::Entity::find().one(database).await.unwrap().unwrap().state;
    trust.leave(&group, &ada).await;
    assert_eq!(invited().await, invitation::State::Pending, "the group did not give it");

    trust.join(&group, &ada).await;
    trust.grant(&ada, &["approver"]).await;
    let request = CreateAccessRequestRequest {
        organisation_id: trust.root.clone(),
        role: "admin".to_owned(),
        ..Default::default()
    };
    ada.access_requests().create_access_request(request).await.unwrap();
    trust.set_active(&ada, false).await;

    assert_eq!(invited().await, invitation::State::Revoked);
    let request = access_request::Entity::find().one(database).await.unwrap().unwrap();
    assert_eq!(request.state, access_request::State::Withdrawn);
    assert_eq!(trust.held(&ada).await, "approver");
    assert!(!fixture.allows(&ada, &trust.root, "organisations.read").await);
}

async fn a_deleted_user_leaves_all_groups(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let (ada, _) = teacher(&trust).await;
    trust.group("Cooks", &[&ada, &trust.owner]).await;

    for _ in 0..2 {
        let directory_id = trust.directory.to_string();
        let request = RemoveFromGroupsRequest { directory_id, user_id: ada.id.to_string() };
        trust.fixture.identity().groups().remove_from_groups(request).await.unwrap();
        assert_eq!(sizes(&trust).await, [0, 1]);
        assert_eq!(trust.held(&ada).await, "none");
    }
}

async fn an_erased_account_leaves_its_groups_and_no_trace(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let fixture = &trust.fixture;
    let (ada, group) = teacher(&trust).await;
    trust.group("Cooks", &[&ada, &trust.owner]).await;
    suspend(&trust, &ada).await;
    trust.leave(&group, &ada).await;

    fixture.change_account(&ada, |user| {
        user.set_status(UserStatus::Disposed);
        user.provisioned_by_id.clear();
    });
    fixture.delete_account(&ada);
    fixture.report_account(&ada, ada.id, UserChange::Erased).await;
    assert_eq!(sizes(&trust).await, [0, 1]);
    let lapsed = lapsed_membership::Entity::find().all(fixture.service.database.read()).await;
    assert!(lapsed.unwrap().is_empty());
}

async fn the_roles_of_a_deleted_directory_stay_as_direct_ones(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let fixture = &trust.fixture;
    let application = trust.application().await;
    let ada = trust.person("ada").await;
    trust.group("Teachers", &[&ada]).await;
    let mapping = super::with_access(trust.mapping("Teachers", &["user"]), &application, &[]);
    let id = trust.store(mapping).await.id;

    fixture.delete_directory(trust.directory).await;
    fixture.report_account(&ada, trust.directory, UserChange::Updated).await;
    assert_eq!(trust.held(&ada).await, "user app:user");
    assert!(sizes(&trust).await.is_empty());
    assert_eq!(reason(get_mapping(&fixture.operator(), &id).await), "GROUP_MAPPING_NOT_FOUND");
    let late =
        fixture.identity().groups().create_group(new_group(trust.directory, "Late", &[])).await;
    assert_eq!(reason(late), "DIRECTORY_NOT_FOUND");
}

async fn an_event_that_overtakes_a_directorys_deletion_takes_no_role(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let (ada, _) = teacher(&trust).await;
    trust.fixture.change_account(&ada, |user| user.provisioned_by_id.clear());
    trust.fixture.report_account(&ada, ada.id, UserChange::SignedOut).await;
    assert_eq!(trust.held(&ada).await, "user*");
}

async fn directories_take_turns_and_a_failing_change_holds_up_nobody_else(test_infra: TestInfra) {
    let mut trust = Trust::new(test_infra).await;
    let others = [trust.fixture.directory().await, trust.fixture.directory().await];
    let service = &trust.fixture.service;
    let (ada, group) = teacher(&trust).await;
    let bob = trust.person("bob").await;
    let eve = trust.person("eve").await;
    trust.join(&group, &bob).await;
    trust.leave(&group, &bob).await;
    // From now on, no further loss can be noted.
    let fault = "CREATE UNIQUE INDEX one_loss ON directory_losses (directory_id)";
    service.database.write().execute_unprepared(fault).await.unwrap();

    let leave = no_change(trust.directory, &group);
    let leave = ChangeGroupRequest { removed_ids: vec![ada.id.to_string()], ..leave };
    trust.fixture.identity().groups().change_group(leave).await.unwrap();
    let join = no_change(trust.directory, &group);
    // So many people wait for the timer.
    let crowd = (1..=10).map(kernel::Uuid::from_u128).chain([eve.id]);
    let join = ChangeGroupRequest { added_ids: crowd.map(|id| id.to_string()).collect(), ..join };
    trust.fixture.identity().groups().change_group(join).await.unwrap();

    let root = trust.root.parse().unwrap();
    eventually("Eve is a member", async || {
        let _ = reconciler::run_oldest(service).await;
        membership::Entity::find_by_id((eve.id, root)).one(service.database.read()).await.unwrap()
    })
    .await;
    assert_ne!(trust.fixture.notices(trust.directory).await.pending_changes, 0);

    // The timer would take further turns.
    trust.fixture.halt().await;
    let service = &trust.fixture.service;
    let now = trust.fixture.now();
    let people = Vec::from_iter((1..=100).map(kernel::Uuid::from_u128));
    for directory in others {
        group_queue::add(service.database.write(), directory, &people, now).await.unwrap();
    }
    assert!(reconciler::run_oldest(service).await.unwrap(), "the next run follows at once");
    let queued = group_queue::Entity::find().all(service.database.read()).await.unwrap();
    for directory in others {
        let left = queued.iter().filter(|it| it.directory_id == directory).count();
        assert!((1..people.len()).contains(&left), "{left}");
    }
}

async fn only_a_person_who_had_access_counts_as_a_loss(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let active = trust.person("ada").await;
    let stranger = trust.fixture.person("bob@example.com");
    let member = trust.fixture.member("eve@example.com", &trust.root, &["user"]).await;
    for who in [&active, &stranger, &member] {
        trust.set_active(who, false).await;
    }
    let losses = directory_loss::Entity::find().all(trust.fixture.service.database.read()).await;
    let losers = std::collections::BTreeSet::from_iter(losses.unwrap().iter().map(|it| it.user_id));
    assert_eq!(losers, [active.id, member.id].into());
}

async fn a_name_that_is_taken_does_not_keep_a_leaver_in_the_group(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let (ada, group) = teacher(&trust).await;
    trust.group("Cooks", &[]).await;
    let request = ChangeGroupRequest {
        display_name: Some("Cooks".to_owned()),
        replaces_members: true,
        ..no_change(trust.directory, &group)
    };
    let answer = trust.fixture.identity().groups().change_group(request).await.unwrap();
    assert_eq!(answer.into_inner().group.unwrap().display_name, "Teachers");
    assert_eq!(trust.held(&ada).await, "none");
}

async fn the_deletion_of_another_directory_makes_no_role_direct(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let fixture = &trust.fixture;
    let ada = trust.person("ada").await;
    let application = trust.application().await;
    trust.group("Teachers", &[&ada]).await;
    trust.store(super::with_access(trust.mapping("Teachers", &["user"]), &application, &[])).await;

    let other = fixture.service.clock.new_id();
    fixture.report_directory(other, 1, &["other.example"]).await;
    fixture.provision(&fixture.person("bob@other.example"), other, true).await;
    fixture.delete_directory(other).await;
    assert_eq!(trust.held(&ada).await, "user* app:user*");
}

async fn a_suspended_membership_that_expires_returns_suspended(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let fixture = &trust.fixture;
    let ada = trust.person("ada").await;
    let day = kernel::Duration::days(1);
    trust.make_temporary_teacher(&ada, day).await;
    suspend(&trust, &ada).await;

    fixture.pass(day);
    fixture.sweep_memberships().await;
    assert_eq!(trust.held(&ada).await, "user* (suspended)");
}

async fn attributes_return_for_a_day_but_not_after_a_deactivation(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let (ada, group) = teacher(&trust).await;
    let set = async || set_member(&trust.owner, &trust.root, &ada, "room=7").await.unwrap();
    let held = async || get_member(&trust.owner, &trust.root, &ada).await.membership.unwrap();
    set().await;
    trust.leave(&group, &ada).await;
    trust.join(&group, &ada).await;
    assert_eq!(held().await.attributes, pairs("room=7"));

    trust.set_active(&ada, false).await;
    trust.set_active(&ada, true).await;
    assert_eq!(held().await.attributes, pairs(""));

    // A suspension is kept for longer than they are.
    set().await;
    suspend(&trust, &ada).await;
    trust.leave(&group, &ada).await;
    let tomorrow = trust.fixture.now() + kernel::Duration::days(1);
    lapsed_membership::prune(&trust.fixture.service.database, tomorrow).await.unwrap();
    trust.join(&group, &ada).await;
    assert_eq!(held().await.attributes, pairs(""));
}
