//! The events about a directory and its people are late or lost.

use api::{
    identity::v1::{DirectoryState, SuspensionCause, UserChange, UserChanged, UserStatus},
    organisation::v1::CreateAccessRequestRequest,
};
use kernel::Duration;
use sea_orm::{EntityTrait as _, IntoActiveModel};
use testkit::TestInfra;

use super::Trust;
use crate::{
    consumers::user_changed,
    data_care::copies::deleted_directories,
    directory_groups::groups::cleanup,
    entity::{access_request, directory, group, invitation, person},
    invitations::tests::{accept, invite},
    testing::Account,
};

testkit::on_both_databases!(
    a_late_deactivation_takes_nothing_that_was_granted_since,
    a_late_deactivation_revokes_only_earlier_invitations,
    a_late_deactivation_ends_only_earlier_application_access,
    later_access_outlasts_a_lapse_and_a_late_deactivation,
    a_full_sync_finds_joiners_leavers_and_released_people,
    a_directorys_deletion_that_overtakes_a_leaver_leaves_them_no_role,
    a_directory_follows_a_restored_identity_service,
    a_late_deactivation_withdraws_only_earlier_requests,
    a_large_directorys_roles_become_direct_in_pages,
    #[long_on_postgres]
    a_late_deactivation_spares_an_invitation_taken_over_since,
);

/// Returns a trust without timers, and the members of a group that gives the role `user`.
async fn teachers(test_infra: TestInfra) -> (Trust, [Account; 2]) {
    let mut trust = Trust::new(test_infra).await;
    trust.fixture.serve_only_rpcs().await;
    trust.owner = trust.fixture.renew(&trust.owner);
    trust.fixture.tell_originals(vec![DirectoryState {
        id: trust.directory.to_string(),
        version: 1,
        domains: vec!["example.com".to_owned()],
        display_name: "Staff".to_owned(),
        ..Default::default()
    }]);
    let people = [trust.person("ada").await, trust.person("bob").await];
    trust.map("Teachers", &["user"]).await;
    trust.group("Teachers", &people.each_ref()).await;
    (trust, people)
}

fn set_active_silently(trust: &Trust, who: &Account, is_active: bool) {
    trust.fixture.pass(Duration::seconds(1));
    trust.fixture.change_account(who, |user| {
        user.provisioned_by_id = trust.directory.to_string();
        user.updated_at = Some(api::timestamp(trust.fixture.now()));
        user.set_status(if is_active { UserStatus::Active } else { UserStatus::Suspended });
        user.suspension_causes.clear();
        if !is_active {
            user.push_suspension_causes(SuspensionCause::Directory);
            user.deactivated_at = user.updated_at;
        }
    });
}

async fn a_late_deactivation_takes_nothing_that_was_granted_since(test_infra: TestInfra) {
    let (trust, [ada, _]) = teachers(test_infra).await;
    let application = trust.application().await;
    assert_eq!(trust.grant_access(&application, &ada, &["chief"]).await, "OK");
    set_active_silently(&trust, &ada, false);
    set_active_silently(&trust, &ada, true);
    trust.fixture.report_account(&ada, trust.directory, UserChange::Resumed).await;
    assert_eq!(trust.held(&ada).await, "user*", "the access from before has ended");

    assert_eq!(trust.grant_access(&application, &ada, &["chief"]).await, "OK");
    trust.fixture.report_account(&ada, trust.directory, UserChange::Suspended).await;
    assert_eq!(trust.held(&ada).await, "user* app:chief");
}

async fn a_full_sync_finds_joiners_leavers_and_released_people(test_infra: TestInfra) {
    let (trust, [leaver, released]) = teachers(test_infra).await;
    let fixture = &trust.fixture;
    let joiner = fixture.person("eve@example.com");
    set_active_silently(&trust, &joiner, true);
    set_active_silently(&trust, &leaver, false);
    fixture.change_account(&released, |user| user.provisioned_by_id.clear());
    assert_eq!(fixture.sync_copies().await, (3, 0));
    trust.map("Cooks", &["user"]).await;
    trust.group("Cooks", &[&joiner]).await;
    for (who, held) in [(&joiner, "user*"), (&leaver, "none"), (&released, "none")] {
        assert_eq!(trust.held(who).await, held, "{}", who.email);
    }

    // The directory is deleted.
    fixture.tell_originals(Vec::new());
    fixture.change_account(&joiner, |user| user.provisioned_by_id.clear());
    fixture.change_account(&leaver, |user| user.provisioned_by_id.clear());
    assert_eq!(fixture.sync_copies().await, (0, 1));
    assert_eq!(trust.held(&joiner).await, "user*", "the directory may come back");
    assert_eq!(fixture.sync_restored_copies().await, (1, 0));
    fixture.finish_deletions().await;
    assert_eq!(trust.held(&joiner).await, "user");
    assert_eq!(fixture.history("directories.delete", &trust.directory.to_string()).await, 1);
    fixture.report_directory(trust.directory, 3, &["late.example"]).await;
    for domain in ["example.com", "late.example"] {
        assert!(!directory::has_domain(fixture.service.database.read(), domain).await.unwrap());
    }
}

async fn a_directorys_deletion_that_overtakes_a_leaver_leaves_them_no_role(test_infra: TestInfra) {
    let (trust, mut people) = teachers(test_infra).await;
    let fixture = &trust.fixture;
    people.sort_by_key(|who| who.id);
    // The leaver is on the second page.
    let others = (1..=100).map(|number| person::Model {
        user_id: kernel::Uuid::from_u128(number),
        provisioned_by: Some(trust.directory),
        ..Default::default()
    });
    let others = person::Entity::insert_many(others.map(IntoActiveModel::into_active_model));
    others.exec_without_returning(fixture.service.database.write()).await.unwrap();
    set_active_silently(&trust, &people[0], false);
    fixture.tell_originals(Vec::new());
    for who in &people {
        fixture.change_account(who, |user| user.provisioned_by_id.clear());
    }
    fixture.report_directory(trust.directory, 2, &[]).await;
    assert_eq!([trust.held(&people[0]).await, trust.held(&people[1]).await], ["none", "user"]);
}

async fn a_directory_follows_a_restored_identity_service(test_infra: TestInfra) {
    let (trust, [ada, _]) = teachers(test_infra).await;
    let fixture = &trust.fixture;
    let database = fixture.service.database.read();
    fixture.report_directory(trust.directory, 2, &["lost.example"]).await;
    fixture.report_directory(trust.directory, 3, &[]).await;
    assert_eq!(trust.held(&ada).await, "user*", "the restore has undone the deletion");

    fixture.report_directory(trust.directory, 1, &["example.com"]).await;
    assert_eq!(db::full_sync::read(database).await.unwrap().due_at, Some(kernel::Time::UNIX_EPOCH));
    assert_eq!(fixture.sync_copies().await, (1, 0));
    assert!(directory::has_domain(database, "example.com").await.unwrap());
}

async fn a_late_deactivation_revokes_only_earlier_invitations(test_infra: TestInfra) {
    let (trust, [ada, _]) = teachers(test_infra).await;
    let fixture = &trust.fixture;
    let (owner, root) = fixture.root("Other").await;
    let school = fixture.organisation(&owner, "School", &root).await;
    let earlier = fixture.invite(&owner, &root, &ada.email).await;
    set_active_silently(&trust, &ada, false);
    set_active_silently(&trust, &ada, true);
    let later = fixture.invite(&owner, &school, &ada.email).await;
    fixture.report_account(&ada, trust.directory, UserChange::Suspended).await;
    for (id, state) in [(earlier, invitation::State::Revoked), (later, invitation::State::Pending)]
    {
        let found = invitation::Entity::find_by_id(id.parse::<kernel::Uuid>().unwrap());
        assert_eq!(found.one(fixture.service.database.read()).await.unwrap().unwrap().state, state);
    }
}

async fn a_late_deactivation_ends_only_earlier_application_access(test_infra: TestInfra) {
    let (trust, [ada, bob]) = teachers(test_infra).await;
    let application = trust.application().await;
    let eve = trust.person("eve").await;
    trust.map("Cooks", &["user"]).await;
    let cooks = trust.group("Cooks", &[&eve]).await;
    assert_eq!(trust.grant_access(&application, &eve, &["chief"]).await, "OK");
    assert_eq!(trust.grant_access(&application, &bob, &["user"]).await, "OK");
    for who in [&ada, &bob, &eve] {
        set_active_silently(&trust, who, false);
        set_active_silently(&trust, who, true);
    }
    assert_eq!(trust.grant_access(&application, &ada, &["chief"]).await, "OK");
    assert_eq!(trust.grant_access(&application, &bob, &["chief", "user"]).await, "OK");
    // Eve's earlier access returns with her group, which is no new grant.
    trust.leave(&cooks, &eve).await;
    trust.join(&cooks, &eve).await;

    for (who, held) in [(&ada, "user* app:chief"), (&bob, "user* app:chief"), (&eve, "user*")] {
        trust.fixture.report_account(who, trust.directory, UserChange::Suspended).await;
        assert_eq!(trust.held(who).await, held, "{}", who.email);
    }
}

async fn a_late_deactivation_withdraws_only_earlier_requests(test_infra: TestInfra) {
    use access_request::State::{Pending, Withdrawn};

    let (trust, [ada, _]) = teachers(test_infra).await;
    let fixture = &trust.fixture;
    let (_, root) = fixture.root("Other").await;
    fixture.grant(&ada, root.parse().unwrap(), &["user"]).await;
    let ask = async |role: &str| {
        let request = CreateAccessRequestRequest {
            organisation_id: root.clone(),
            role: role.to_owned(),
            ..Default::default()
        };
        let asked = ada.access_requests().create_access_request(request).await.unwrap();
        asked.into_inner().access_request.unwrap().id
    };
    let earlier = ask("approver").await;
    set_active_silently(&trust, &ada, false);
    set_active_silently(&trust, &ada, true);
    let later = ask("admin").await;
    fixture.report_account(&ada, trust.directory, UserChange::Suspended).await;
    for (id, state) in [(earlier, Withdrawn), (later, Pending)] {
        let found = access_request::Entity::find_by_id(id.parse::<kernel::Uuid>().unwrap());
        assert_eq!(found.one(fixture.service.database.read()).await.unwrap().unwrap().state, state);
    }
}

async fn later_access_outlasts_a_lapse_and_a_late_deactivation(test_infra: TestInfra) {
    let (trust, _) = teachers(test_infra).await;
    let application = trust.application().await;
    let eve = trust.person("eve").await;
    trust.map("Cooks", &["user"]).await;
    let cooks = trust.group("Cooks", &[&eve]).await;
    for has_returned in [false, true] {
        assert_eq!(trust.grant_access(&application, &eve, &["user"]).await, "OK");
        set_active_silently(&trust, &eve, false);
        set_active_silently(&trust, &eve, true);
        assert_eq!(trust.grant_access(&application, &eve, &["chief", "user"]).await, "OK");
        trust.leave(&cooks, &eve).await;
        assert_eq!(trust.held(&eve).await, "none");
        if has_returned {
            trust.join(&cooks, &eve).await;
            assert_eq!(trust.held(&eve).await, "user* app:chief app:user");
        }
        trust.fixture.report_account(&eve, trust.directory, UserChange::Suspended).await;
        if !has_returned {
            trust.join(&cooks, &eve).await;
        }
        assert_eq!(trust.held(&eve).await, "user* app:chief", "has returned: {has_returned}");
    }
}

async fn a_large_directorys_roles_become_direct_in_pages(test_infra: TestInfra) {
    let (trust, people) = teachers(test_infra).await;
    let fixture = &trust.fixture;
    let database = fixture.service.database.write();
    let leavers = (1..=cleanup::PAGE as u128).map(|number| person::Model {
        user_id: kernel::Uuid::from_u128(number),
        provisioned_by: Some(trust.directory),
        is_deactivated: true,
        ..Default::default()
    });
    let leavers = person::Entity::insert_many(leavers.map(IntoActiveModel::into_active_model));
    leavers.exec_without_returning(database).await.unwrap();
    fixture.tell_originals(Vec::new());
    let deleted = directory::Model { id: trust.directory, version: 2, ..Default::default() };
    directory::remember(database, deleted.with_unchecked_people()).await.unwrap();

    for (provisioned, groups) in [(2, 1), (0, 0)] {
        assert!(deleted_directories::advance(&fixture.service).await.unwrap());
        let mut copies = person::Entity::find().all(database).await.unwrap();
        copies.retain(|copy| copy.provisioned_by.is_some());
        assert_eq!(copies.len(), provisioned);
        assert_eq!(group::Entity::find().all(database).await.unwrap().len(), groups);
    }
    assert!(!deleted_directories::advance(&fixture.service).await.unwrap());
    for who in &people {
        assert_eq!(trust.held(who).await, "user");
    }
}

async fn a_late_deactivation_spares_an_invitation_taken_over_since(test_infra: TestInfra) {
    let (trust, _) = teachers(test_infra).await;
    let fixture = &trust.fixture;
    let offered = invite(&trust.owner, &trust.root, "eve@example.com", &[]).await.unwrap();
    let staged = fixture.person("staged@example.com");
    set_active_silently(&trust, &staged, false);
    set_active_silently(&trust, &staged, true);
    fixture.remove_account(&offered.email);
    fixture.change_address(&staged, &offered.email);
    let event = UserChanged {
        user_id: offered.invitee_id.clone(),
        change: UserChange::Disposed.into(),
        actor_id: staged.id.to_string(),
        replaced_by_id: staged.id.to_string(),
        ..Default::default()
    };
    let message = fixture.identity_event("identity.user.changed.v1", staged.id, &event);
    user_changed::handle(&fixture.service, message).await.unwrap();
    fixture.report_account(&staged, trust.directory, UserChange::Suspended).await;
    accept(&fixture.person(&offered.email), &offered.id).await.unwrap();
}
