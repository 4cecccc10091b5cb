use api::identity::v1::{ChallengeState, StartDeviceLoginRequest};
use kernel::Duration;
use testkit::TestInfra;

use super::*;
use crate::testing::{OWNER, TestService};

testkit::on_both_databases!(
    a_dry_run_counts_what_a_run_ends_in_batches,
    links_expire_unless_they_are_new_or_protect_the_owner,
);

async fn a_dry_run_counts_what_a_run_ends_in_batches(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    let infra = &fixture.test_infra.infra;
    let now = infra.clock.now();
    fixture.sign_in(OWNER).await.unwrap();
    let login = StartDeviceLoginRequest { device_name: "usher".to_owned() };
    fixture.device_logins().start_device_login(login).await.unwrap();
    let tx = fixture.database.begin().await.unwrap();
    let first = session::Entity::find().one(&*tx).await.unwrap().unwrap();
    let copy = |_| session::Model { id: fixture.new_id(), ..first.clone() }.into_active_model();
    let copies = session::Entity::insert_many((0..session::PART).map(copy));
    copies.exec_without_returning(&*tx).await.unwrap();
    let browser = remembered_browser::Model {
        id: fixture.new_id(),
        user_id: first.user_id,
        is_strong: true,
        created_at: now,
    };
    let browser = remembered_browser::Entity::insert(browser.into_active_model());
    browser.exec_without_returning(&*tx).await.unwrap();
    let waiting = user::Entity::update_many()
        .col_expr(user::Column::ResetDueAt, Expr::value(now + Duration::hours(1)))
        .col_expr(user::Column::DisputeEndsAt, Expr::value(now + Duration::hours(1)))
        .col_expr(user::Column::FormerEmail, Expr::value("former@example.com"));
    waiting.exec(&*tx).await.unwrap();
    tx.commit().await.unwrap();

    let all = [session::PART + 1, 0, 0, 1, 1, 0, 0, 1, 1];
    for (is_dry_run, expected) in [(true, all), (false, all), (false, [0; 9])] {
        let counts = after_restore(infra, now, is_dry_run).await.unwrap();
        assert_eq!(Vec::from_iter(counts.iter().map(|it| it.1)), expected, "{counts:?}");
    }
}

async fn links_expire_unless_they_are_new_or_protect_the_owner(test_infra: TestInfra) {
    use ChallengeState::{Expired, Pending, Used};
    let fixture = TestService::without_jobs(test_infra).await;
    let infra = &fixture.test_infra.infra;
    let restored_at = infra.clock.now();
    fixture.pass(Duration::minutes(1));
    let link = |purpose| ticket::Model::new(fixture.new_id(), purpose, String::new(), restored_at);
    let replacement = "new@example.com".to_owned();
    let links = [
        (link(Purpose::Password), Expired),
        (link(Purpose::Registration), Expired),
        (link(Purpose::UndoEmail), Pending),
        (link(Purpose::FactorNotice), Pending),
        (ticket::Model { replacement, ..link(Purpose::UndoEmail) }, Used),
        (ticket::Model { created_at: infra.clock.now(), ..link(Purpose::Password) }, Pending),
    ];
    let rows = links.iter().map(|(link, _)| link.clone().into_active_model());
    let database = fixture.database.write();
    ticket::Entity::insert_many(rows).exec_without_returning(database).await.unwrap();

    after_restore(infra, restored_at, false).await.unwrap();
    for (link, expected) in links {
        let stored = ticket::Entity::find_by_id(link.id).one(database).await.unwrap().unwrap();
        assert_eq!(stored.state_at(infra.clock.now()), expected, "{link:?}");
    }
}
