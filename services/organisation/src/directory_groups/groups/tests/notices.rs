//! Mass removals, and roots that have lost their last owner.

use kernel::{Duration, Uuid};
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _, sea_query::Expr};
use testkit::TestInfra;

use super::Trust;
use crate::{directory_groups::groups::mass_removal_alert, entity::person};

testkit::on_both_databases!(
    #[long_on_postgres]
    the_21st_loss_is_a_mass_removal_and_is_not_delayed,
    a_fifth_of_the_people_can_lose_access_without_a_notice,
    #[long_on_postgres]
    only_the_losses_of_the_last_hour_count,
    a_deactivated_last_owner_is_noticed_until_they_return,
    #[long_on_postgres]
    a_last_owner_who_leaves_the_group_is_noticed_until_replaced,
);

/// Stores the copies of many provisioned people, without an event for each.
async fn crowd(trust: &Trust, count: u128) -> Vec<Uuid> {
    let ids = Vec::from_iter((1_000..1_000 + count).map(Uuid::from_u128));
    let now = trust.fixture.now();
    for id in &ids {
        trust.fixture.remember(*id, &format!("{id}@example.com"), "Sam", now).await;
    }
    let tx = trust.fixture.service.database.begin().await.unwrap();
    person::Entity::update_many()
        .col_expr(person::Column::ProvisionedBy, Expr::value(trust.directory))
        .filter(person::Column::UserId.is_in(ids.clone()))
        .exec(&*tx)
        .await
        .unwrap();
    tx.commit().await.unwrap();
    ids
}

/// Returns the number of people in the notice of a mass removal.
async fn mass_removal(trust: &Trust) -> Option<i32> {
    trust.fixture.notices(trust.directory).await.mass_removals.first().map(|it| it.people)
}

/// Notes losses as the reconciler does, and returns the mass removal.
async fn lose(trust: &Trust, users: &[Uuid]) -> Option<i32> {
    let change =
        trust.fixture.service.begin_as_usher(kernel::AuditAction::MembersUpdate).await.unwrap();
    mass_removal_alert::note_losses(&change, trust.directory, users).await.unwrap();
    change.commit_as_usher().await.unwrap();
    mass_removal(trust).await
}

async fn ownerless(trust: &Trust) -> Vec<String> {
    let notices = trust.fixture.notices(trust.directory).await;
    notices.ownerless_organisations.into_iter().map(|it| it.display_name).collect()
}

async fn the_21st_loss_is_a_mass_removal_and_is_not_delayed(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let fixture = &trust.fixture;
    let twenty = crowd(&trust, 20).await;
    let ada = trust.person("ada").await;
    trust.map("Teachers", &["user"]).await;
    let group = fixture.group(trust.directory, "Teachers", &twenty).await;
    trust.join(&group, &ada).await;

    fixture.regroup(trust.directory, &group, &[], &twenty).await;
    assert_eq!(mass_removal(&trust).await, None);
    trust.set_active(&ada, false).await;
    assert_eq!(mass_removal(&trust).await, Some(21));
    assert_eq!(trust.held(&ada).await, "none");
    assert!(fixture.notices(Uuid::max()).await.mass_removals.is_empty());

    fixture.pass(Duration::hours(24) - Duration::seconds(1));
    assert_eq!(mass_removal(&trust).await, Some(21));
    fixture.pass(Duration::seconds(1));
    assert_eq!(mass_removal(&trust).await, None);
}

async fn a_fifth_of_the_people_can_lose_access_without_a_notice(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let all = crowd(&trust, 105).await;
    let deactivate = async |ids: &[Uuid]| {
        let update = person::Entity::update_many()
            .col_expr(person::Column::IsDeactivated, Expr::value(true))
            .filter(person::Column::UserId.is_in(ids.to_vec()));
        update.exec(trust.fixture.service.database.write()).await.unwrap();
    };

    deactivate(&all[..21]).await;
    assert_eq!(lose(&trust, &all[..21]).await, None, "21 of 105, with those who have just left");
    deactivate(&all[104..]).await;
    assert_eq!(lose(&trust, &all[..1]).await, Some(21), "21 of 104, without an earlier leaver");
}

async fn only_the_losses_of_the_last_hour_count(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let all = crowd(&trust, 21).await;

    assert_eq!(lose(&trust, &all[..20]).await, None);
    assert_eq!(lose(&trust, &all[..20]).await, None, "each person counts once");
    trust.fixture.pass(Duration::hours(1));
    assert_eq!(lose(&trust, &all[20..]).await, None);
    trust.fixture.pass(Duration::hours(1) - Duration::seconds(1));
    assert_eq!(lose(&trust, &all[..20]).await, Some(21));
}

async fn a_deactivated_last_owner_is_noticed_until_they_return(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let operator = trust.fixture.operator();
    let records =
        async || trust.fixture.history("organisations.lose_last_owner", &trust.root).await;
    trust.set_active(&trust.owner, false).await;
    assert_eq!(records().await, 0, "the platform owner is an owner too");
    trust.set_active(&trust.owner, true).await;
    assert_eq!(trust.remove(&operator, &operator).await, "OK");

    trust.set_active(&trust.owner, false).await;
    assert_eq!(ownerless(&trust).await, ["Trust"]);
    assert_eq!(records().await, 1);
    trust.set_active(&trust.owner, true).await;
    assert!(ownerless(&trust).await.is_empty());
}

async fn a_last_owner_who_leaves_the_group_is_noticed_until_replaced(test_infra: TestInfra) {
    let trust = Trust::new(test_infra).await;
    let ada = trust.person("ada").await;
    trust.map("Heads", &["owner"]).await;
    let group = trust.group("Heads", &[&ada]).await;
    for owner in [&trust.fixture.operator(), &trust.owner] {
        assert_eq!(trust.remove(owner, owner).await, "OK");
    }

    trust.leave(&group, &ada).await;
    assert_eq!(trust.held(&ada).await, "none");
    assert_eq!(ownerless(&trust).await, ["Trust"]);
    trust.grant(&trust.owner, &["owner"]).await;
    assert!(ownerless(&trust).await.is_empty());
}
