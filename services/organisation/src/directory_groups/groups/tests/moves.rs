//! What a former tenant keeps in an organisation that has moved to another root.

use api::organisation::v1::*;
use sea_orm::ConnectionTrait as _;
use testkit::TestInfra;
use tonic::Status;

use super::{Trust, create_mapping, delete_mapping, get_mapping, texts, undo, update_mapping};
use crate::{
    entity::group_mapping_change::possibly_below,
    testing::{Account, reason},
    tree::organisations::tests::{locks::hold, move_organisation, preview},
};

testkit::on_both_databases!(
    t10_a_move_to_another_root_disables_mappings_until_confirmed,
    #[long_on_postgres]
    t10_no_undo_and_no_new_group_revives_a_mapping_after_a_move,
    a_move_reads_only_its_mapping_changes_and_those_of_0_3_0,
    t10_a_move_ends_the_memberships_of_bound_accounts_left_behind,
    #[long_on_postgres]
    an_owner_through_a_group_is_not_enough_for_a_new_root,
);

/// Returns a trust whose `root` is a class in a school, the school, and another root.
async fn school(test_infra: TestInfra) -> (Trust, String, String) {
    let mut trust = Trust::new(test_infra).await;
    let (_, elsewhere) = trust.fixture.root("Elsewhere").await;
    let school = trust.fixture.organisation(&trust.owner, "Hillside", &trust.root).await;
    trust.root = trust.fixture.organisation(&trust.owner, "Class", &school).await;
    (trust, school, elsewhere)
}

/// Moves an organisation, and returns the preview.
async fn move_to(trust: &Trust, id: &str, parent: &str) -> PreviewOrganisationMoveResponse {
    let operator = trust.fixture.operator();
    let seen = preview(&operator, id, parent).await.unwrap();
    move_organisation(&operator, id, parent, &seen.etag).await.unwrap();
    seen
}

async fn confirm(by: &Account, id: &str, validate_only: bool) -> Result<i32, Status> {
    let request =
        ConfirmGroupMappingRequest { id: id.to_owned(), validate_only, etag: String::new() };
    let answer = by.group_mappings().confirm_group_mapping(request).await?;
    Ok(answer.into_inner().impact.unwrap().gaining)
}

async fn t10_a_move_to_another_root_disables_mappings_until_confirmed(test_infra: TestInfra) {
    let (trust, school, elsewhere) = school(test_infra).await;
    let operator = trust.fixture.operator();
    let provisioning = trust.fixture.provisioning();
    let ada = trust.person("ada").await;
    let bob = trust.person("bob").await;
    let group = trust.group("Heads", &[&ada]).await;
    let mapping = trust.map("Heads", &["admin"]).await;

    let seen = move_to(&trust, &school, &elsewhere).await;

    trust.join(&group, &bob).await;
    assert_eq!([trust.held(&ada).await, trust.held(&bob).await], ["none", "none"]);
    assert_eq!(seen.disabled_group_mappings, std::slice::from_ref(&mapping));
    let stored = get_mapping(&operator, &mapping.id).await.unwrap();
    assert_eq!((stored.disabled, &stored.group_id), (true, &group));

    // The calls of `usher apply`.
    let again = create_mapping(&provisioning, trust.mapping("Heads", &["admin"]), false).await;
    assert_eq!(reason(again), "GROUP_MAPPING_EXISTS");
    assert_eq!(trust.rename(&group, "Leaders").await, "OK");
    let changed = GroupMapping { roles: texts(&["approver"]), disabled: false, ..stored };
    update_mapping(&provisioning, changed, false).await.unwrap();
    assert_eq!(reason(confirm(&provisioning, &mapping.id, false).await), "PROVISIONING_REFUSED");
    assert_eq!(reason(confirm(&trust.owner, &mapping.id, false).await), "SCOPE_MISSING");
    assert_eq!(confirm(&operator, &mapping.id, true).await.unwrap(), 2);
    assert_eq!(trust.held(&ada).await, "none");

    assert_eq!(confirm(&operator, &mapping.id, false).await.unwrap(), 2);
    assert_eq!(trust.held(&ada).await, "approver*");
    assert_eq!(confirm(&operator, &mapping.id, false).await.unwrap(), 0);
    assert_eq!(trust.fixture.history("group_mappings.update", &mapping.id).await, 3);
}

async fn t10_no_undo_and_no_new_group_revives_a_mapping_after_a_move(test_infra: TestInfra) {
    let (trust, school, elsewhere) = school(test_infra).await;
    let operator = trust.fixture.operator();
    let ada = trust.person("ada").await;
    trust.group("Heads", &[&ada]).await;
    let deleted = trust.map("Heads", &["admin"]).await;
    delete_mapping(&operator, &deleted.id, false).await.unwrap();
    let change = trust.fixture.notices(trust.directory).await.mapping_changes.remove(0);
    let waiting = trust.map("Cooks", &["user"]).await;
    let id = trust.group("Clerks", &[]).await;
    let renamed = trust.map("Clerks", &["approver"]).await;
    assert_eq!(trust.rename(&id, "Office").await, "OK");

    move_to(&trust, &school, &elsewhere).await;

    assert_eq!(reason(undo(&operator, &change.id).await), "GROUP_MAPPING_NOT_FOUND");
    trust.group("Cooks", &[&ada]).await;
    assert_eq!(trust.held(&ada).await, "none");
    let again = create_mapping(&operator, trust.mapping("Cooks", &["user"]), false).await;
    assert_eq!(reason(again), "GROUP_MAPPING_EXISTS");
    assert_eq!(confirm(&operator, &waiting.id, false).await.unwrap(), 1);

    trust.group("Clerks", &[&ada]).await;
    let request = DeleteGroupRequest { directory_id: trust.directory.to_string(), id };
    trust.fixture.identity().groups().delete_group(request).await.unwrap();
    confirm(&operator, &renamed.id, false).await.unwrap();
    assert_eq!(trust.held(&ada).await, "user*", "the mapping waits for its group's last name");
}

async fn a_move_reads_only_its_mapping_changes_and_those_of_0_3_0(test_infra: TestInfra) {
    let (trust, school, elsewhere) = school(test_infra).await;
    let operator = trust.fixture.operator();
    let unmapped = trust.fixture.organisation(&operator, "Unmapped", &school).await;
    trust.group("Heads", &[&trust.person("ada").await]).await;
    delete_mapping(&operator, &trust.map("Heads", &["admin"]).await.id, false).await.unwrap();
    let database = trust.fixture.service.database.write();
    for (top, expected) in [(&school, 1), (&elsewhere, 0)] {
        let read = possibly_below(database, top.parse().unwrap()).all(database).await.unwrap();
        assert_eq!(read.len(), expected);
    }

    let as_released = "UPDATE group_mapping_changes SET organisation_id = NULL";
    database.execute_unprepared(as_released).await.unwrap();
    for (moved, kept) in [(&unmapped, 1), (&school, 0)] {
        move_to(&trust, moved, &elsewhere).await;
        assert_eq!(trust.fixture.notices(trust.directory).await.mapping_changes.len(), kept);
    }
}

async fn t10_a_move_ends_the_memberships_of_bound_accounts_left_behind(test_infra: TestInfra) {
    let mut trust = Trust::new(test_infra).await;
    let (_, elsewhere) = trust.fixture.root("Elsewhere").await;
    let school = trust.fixture.organisation(&trust.owner, "Hillside", &trust.root).await;
    let accounts = [trust.root.as_str(), school.as_str(), ""]
        .map(|bound_to| trust.fixture.account_for(bound_to, "portal", ""));
    trust.root = trust.fixture.organisation(&trust.owner, "Class", &school).await;
    for account in &accounts {
        trust.grant(account, &["admin"]).await;
    }

    let seen = move_to(&trust, &school, &elsewhere).await;

    for (account, held) in accounts.iter().zip(["none", "admin", "admin"]) {
        assert_eq!(trust.held(account).await, held);
    }
    let ended = accounts[0].id.to_string();
    let named = seen.ending_memberships.into_iter().map(|it| (it.subject_id, it.organisation_id));
    assert_eq!(Vec::from_iter(named), [(ended.clone(), trust.root.clone())]);
    assert_eq!(trust.fixture.history("members.remove", &ended).await, 1);
}

async fn an_owner_through_a_group_is_not_enough_for_a_new_root(test_infra: TestInfra) {
    let (trust, _, _) = school(test_infra).await;
    let operator = trust.fixture.operator();
    let ada = trust.person("ada").await;
    trust.group("Heads", &[&ada]).await;
    trust.map("Heads", &["owner"]).await;

    assert_eq!(reason(preview(&operator, &trust.root, "").await), "LAST_OWNER");
    trust.grant(&trust.owner, &["owner"]).await;
    assert_eq!(reason(preview(&operator, &trust.root, "").await), "OK");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_move_does_not_wait_for_the_directory_of_another_tenant() {
    let (trust, _, elsewhere) = school(TestInfra::postgres().await).await;
    let operator = trust.fixture.operator();
    trust.group("Heads", &[&trust.person("ada").await]).await;
    let deleted = trust.map("Heads", &["admin"]).await;
    delete_mapping(&operator, &deleted.id, false).await.unwrap();
    let (_, west) = trust.fixture.root("West").await;

    let _held = hold(&trust.fixture, "SELECT FROM directories FOR UPDATE").await;
    move_to(&trust, &west, &elsewhere).await;
}
