//! Changes that overtake each other, or that wait in the queue together.

use api::{identity::v1::UserChange, organisation::v1::*};
use kernel::{Duration, Time};
use sea_orm::EntityTrait as _;
use testkit::TestInfra;

use super::{Trust, delete_mapping, texts, undo};
use crate::{
    directory_groups::groups::cleanup,
    entity::{directory, group_mapping, group_queue, invitation},
    invitations::tests::{accept, invite_with},
    testing::{Account, reason},
};

testkit::on_both_databases!(
    a_directorys_deletion_keeps_no_role_that_was_queued_to_go,
    a_group_lends_an_invitation_none_of_its_time,
    an_undo_binds_no_group_that_only_has_the_name,
    owners_are_counted_after_the_whole_batch,
    a_deactivation_counts_although_the_reactivation_has_overtaken_it,
    an_invitation_does_not_postpone_the_end_of_a_groups_membership,
    the_loss_of_a_direct_role_queues_the_person,
);

async fn a_directorys_deletion_keeps_no_role_that_was_queued_to_go(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let ada = trust.person("ada").await;
    let bob = trust.person("bob").await;
    trust.group("Teachers", &[&ada, &bob]).await;
    trust.group("Heads", &[&ada]).await;
    trust.map("Teachers", &["user"]).await;
    let heads: kernel::Uuid = trust.map("Heads", &["admin"]).await.id.parse().unwrap();

    // Both deletions share a transaction, so that the timer cannot come between them.
    let id = trust.directory;
    let change =
        trust.fixture.service.begin_as_usher(kernel::AuditAction::DirectoriesDelete).await.unwrap();
    let deleted = directory::Model { id, version: 2, ..Default::default() };
    directory::remember(&change, deleted).await.unwrap();
    group_mapping::Entity::delete_by_id(heads).exec(change.connection()).await.unwrap();
    // Ada is not in the first batch.
    let queued = [[bob.id; 30].as_slice(), &[ada.id]].concat();
    group_queue::add(&change, id, &queued, change.now).await.unwrap();
    cleanup::after_directory(&change, id).await.unwrap();
    change.commit_as_usher().await.unwrap();

    assert_eq!(trust.held(&ada).await, "user");
    assert_eq!(trust.held(&bob).await, "user");
    assert!(trust.find(trust.all_groups()).await.groups.is_empty());
}

/// Invites a person to be an admin of the root for a time.
async fn invite(trust: &Trust, who: &Account, from: Option<Time>, until: Time) -> String {
    let offer = |it: &mut Invitation| {
        it.roles = texts(&["admin"]);
        it.membership_valid_from = from.map(api::timestamp);
        it.membership_expires_at = Some(api::timestamp(until));
    };
    invite_with(&trust.owner, &trust.root, &who.email, offer).await.unwrap().id
}

async fn a_group_lends_an_invitation_none_of_its_time(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let fixture = &trust.fixture;
    let ada = trust.person("ada").await;
    let bob = trust.person("bob").await;
    let day = Duration::days(1);
    let until_tomorrow = invite(&trust, &ada, None, fixture.now() + day).await;
    let from_tomorrow =
        invite(&trust, &bob, Some(fixture.now() + day), fixture.now() + day * 9).await;
    trust.map("Teachers", &["user"]).await;
    trust.group("Teachers", &[&ada, &bob]).await;

    accept(&ada, &until_tomorrow).await.unwrap();
    assert_eq!(trust.held(&ada).await, "admin user*");
    assert_eq!(reason(accept(&bob, &from_tomorrow).await), "ROLE_FROM_GROUP");

    fixture.pass(day);
    fixture.sweep_memberships().await;
    assert_eq!(trust.held(&ada).await, "user*");
    accept(&fixture.renew(&bob), &from_tomorrow).await.unwrap();
    assert_eq!(trust.held(&bob).await, "admin user*");
}

async fn an_undo_binds_no_group_that_only_has_the_name(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let fixture = &trust.fixture;
    let operator = fixture.operator();
    let ada = trust.person("ada").await;
    let eve = trust.person("eve").await;
    let mut group = trust.group("Admins", &[&ada]).await;
    let id = trust.map("Admins", &["admin"]).await.id;
    let delete_both = async |group: String| {
        delete_mapping(&operator, &id, false).await.unwrap();
        let request = DeleteGroupRequest { directory_id: trust.directory.to_string(), id: group };
        fixture.identity().groups().delete_group(request).await.unwrap();
        fixture.notices(trust.directory).await.mapping_changes.remove(0).id
    };

    // A new group of its name takes the place of a deleted one, as for a stored mapping.
    let change = delete_both(group).await;
    group = trust.group("ADMINS", &[&ada]).await;
    undo(&operator, &change).await.unwrap();
    assert_eq!(trust.held(&ada).await, "admin*");

    assert_eq!(trust.rename(&group, "Admins-old").await, "OK");
    trust.group("Admins", &[&eve]).await;
    let cooks = trust.group("Cooks", &[&eve]).await;
    let change = delete_both(group).await;
    assert_eq!(trust.rename(&cooks, "Admins-old").await, "OK");
    let restored = undo(&operator, &change).await.unwrap().group_mapping.unwrap();
    assert_eq!([restored.group_id, restored.group_name], ["", "Admins-old"]);
    assert_eq!(trust.held(&eve).await, "none");
}

async fn owners_are_counted_after_the_whole_batch(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let fixture = &trust.fixture;
    let mut people = [trust.person("ada").await, trust.person("bob").await];
    people.sort_by_key(|it| it.id);
    let [first, second] = &people;
    trust.map("Heads", &["owner"]).await;
    let group = trust.group("Heads", &[first]).await;
    for owner in [&fixture.operator(), &trust.owner] {
        assert_eq!(trust.remove(owner, owner).await, "OK");
    }

    fixture.regroup(trust.directory, &group, &[second.id], &[first.id]).await;
    assert_eq!(trust.held(second).await, "owner*");
    assert_eq!(fixture.history("organisations.lose_last_owner", &trust.root).await, 0);

    // The end of an invitation would become that of the last owner's membership.
    let timed = |it: &mut Invitation| {
        it.roles = texts(&["admin"]);
        it.membership_expires_at = Some(api::timestamp(fixture.now() + Duration::days(1)));
    };
    let invited = invite_with(&fixture.operator(), &trust.root, &second.email, timed).await;
    assert_eq!(reason(accept(second, &invited.unwrap().id).await), "LAST_OWNER");
}

async fn a_deactivation_counts_although_the_reactivation_has_overtaken_it(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let fixture = &trust.fixture;
    let application = trust.application().await;
    let ada = trust.person("ada").await;
    trust.map("Teachers", &["user"]).await;
    trust.group("Teachers", &[&ada]).await;
    assert_eq!(trust.grant_access(&application, &ada, &["chief"]).await, "OK");
    let school = fixture.organisation(&trust.owner, "Hillside", &trust.root).await;
    fixture.invite(&trust.owner, &school, &ada.email).await;
    let database = fixture.service.database.read();

    for (actor, held, state) in [
        (trust.owner.id, "user* app:chief", invitation::State::Pending),
        (trust.directory, "user*", invitation::State::Revoked),
    ] {
        fixture.report_account(&ada, actor, UserChange::Suspended).await;
        assert_eq!(trust.held(&ada).await, held);
        assert_eq!(invitation::Entity::find().one(database).await.unwrap().unwrap().state, state);
    }
}

async fn an_invitation_does_not_postpone_the_end_of_a_groups_membership(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let fixture = &trust.fixture;
    let ada = trust.person("ada").await;
    let day = Duration::days(1);
    trust.make_temporary_teacher(&ada, day).await;
    let only_user = Membership { roles: texts(&["user"]), ..Default::default() };
    assert_eq!(trust.update(&ada, "roles", only_user).await, "OK");
    let offer = invite(&trust, &ada, None, fixture.now() + day * 9).await;

    accept(&ada, &offer).await.unwrap();
    assert_eq!(trust.held(&ada).await, "admin user*");
    fixture.pass(day);
    fixture.sweep_memberships().await;
    assert_eq!(trust.held(&ada).await, "user*");
}

async fn the_loss_of_a_direct_role_queues_the_person(test_infra: TestInfra) {
    let mut trust = Trust::new(test_infra).await;
    trust.fixture.serve_only_rpcs().await;
    trust.owner = trust.fixture.renew(&trust.owner);
    let ada = trust.person("ada").await;
    trust.grant(&ada, &["approver", "user"]).await;
    trust.group("Teachers", &[&ada]).await;
    let only_user = Membership { roles: texts(&["user"]), ..Default::default() };
    assert_eq!(trust.update(&ada, "roles", only_user).await, "OK");
    let queued = group_queue::Entity::find().all(trust.fixture.service.database.read()).await;
    assert_eq!(queued.unwrap().len(), 1, "a simultaneous mapping may give her that role");
}
