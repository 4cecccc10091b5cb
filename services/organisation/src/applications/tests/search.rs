use api::organisation::v1::*;
use sea_orm::ConnectionTrait as _;
use testkit::{TestInfra, eventually};

use super::{create, renaming};
use crate::{
    data_care::reindex::reindex,
    testing::{Account, TestService},
};

testkit::on_both_databases!(
    a_search_follows_names_that_any_release_writes,
    each_match_names_the_readers_highest_organisation,
);

async fn a_search_follows_names_that_any_release_writes(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let application = create(&owner, &root).await;
    assert_eq!(search(&owner, "pay").await, ["Payroll at ABC"]);

    let request = renaming(&application.id, "Büro Plan");
    owner.applications().update_application(request).await.unwrap();
    assert_eq!(search(&owner, "pl buero").await, ["Büro Plan at ABC"]);
    assert!(search(&owner, "pay").await.is_empty());

    let database = &fixture.service.database;
    let renamed = "UPDATE applications SET display_name = 'Library'";
    let created = "DELETE FROM application_words; UPDATE applications SET indexed_name = ''";
    for sql in [renamed, created] {
        database.write().execute_unprepared(sql).await.unwrap();
        reindex(database.clone()).await.unwrap();
        // The service's own timer may have taken the row.
        eventually("the name is indexed", async || search(&owner, "lib").await.pop()).await;
        assert!(search(&owner, "plan").await.is_empty());
        assert!(!reindex(database.clone()).await.unwrap());
    }
}

async fn each_match_names_the_readers_highest_organisation(test_infra: TestInfra) {
    let fixture = TestService::of_depth(test_infra, 3).await;
    let (owner, root) = fixture.root("ABC").await;
    let school = fixture.organisation(&owner, "School", &root).await;
    let class = fixture.organisation(&owner, "Class", &school).await;
    create(&owner, &root).await;
    create(&owner, &class).await;

    let staff = fixture.platform_owner().await;
    assert_eq!(search(&staff, "pay").await, ["Payroll at ABC", "Payroll at Class"]);
    let head = fixture.member("head@example.com", &school, &["admin"]).await;
    assert_eq!(search(&head, "pay").await, ["Payroll at School", "Payroll at Class"]);
}

async fn search(by: &Account, query: &str) -> Vec<String> {
    let request = ListApplicationsRequest { query: query.to_owned(), ..Default::default() };
    let found = by.applications().list_applications(request).await.unwrap().into_inner();
    let pairs = found.applications.into_iter().zip(found.organisations);
    pairs.map(|(it, at)| format!("{} at {}", it.display_name, at.display_name)).collect()
}
