//! The effect of a deletion on each table.

use std::collections::BTreeMap;

use api::organisation::v1::{CreateAccessReviewRequest, CreateRoleRequest};
use sea_orm::{ConnectionTrait as _, Statement};
use testkit::TestInfra;

use super::{applications, finish, map_staff, schedule};
use crate::{TABLES, testing::TestService};

testkit::on_both_databases!(a_deletion_empties_each_table_of_only_its_own_tree);

/// The tables that lose all rows of the tree.
const DELETED: &str = "access_requests access_review_items access_review_omissions access_reviews
    application_access application_words applications bookings failed_callbacks former_mailboxes
    group_mapping_changes group_mappings imported_memberships imported_roles invitation_import_rows invitation_imports
    invitation_words invitations join_links lapsed_memberships logos mail_queue mapped_applications membership_roles
    memberships onboardings organisation_ancestors organisation_words organisations ownerless_roots removals roles";
/// The audit log, the facts and the tombstones.
const KEPT: &str =
    "audit_chain audit_facts audit_records facts feed_entries resource_keys root_deletions";
/// Queues, and the rows of an application's last webhook. Timers delete them.
const DRAINED: &str =
    "callback_rotations change_webhooks feed_queue orphaned_accounts removed_applications settlement_queue
    webhook_endpoints";
/// The tables about people, directories and the platform.
const UNRELATED: &str =
    "directories directory_groups directory_losses former_subjects group_members group_queue
    mail_progress mailbox_keys people person_words pruned_locales repairs";

/// Rows for the tables whose use cases need much preparation. `INVITATION` is the tenant's invitation.
const ROWS: &str = "
    INSERT INTO access_requests (id, organisation_id, requester_id, roles, target, reason, state, overdue,
        no_approvers, decision_reason, created_at, remind_at, due_at, expires_at)
        SELECT id, organisation_id, id, '', '', '', 'rejected', false, false, '', created_at, created_at, created_at,
        created_at INVITATION;
    INSERT INTO access_review_omissions SELECT DISTINCT review_id, organisation_id, '', false, 1
        FROM access_review_items WHERE organisation_id IN (SELECT organisation_id INVITATION);
    INSERT INTO bookings SELECT application_id, organisation_id, created_at
        FROM application_access WHERE organisation_id IN (SELECT organisation_id INVITATION);
    INSERT INTO failed_callbacks
        SELECT id, id, '', id, id, '', '', search_name, 1, '', created_at, created_at, false INVITATION;
    INSERT INTO former_mailboxes SELECT search_name, id, organisation_id INVITATION;
    INSERT INTO group_mapping_changes
        SELECT id, id, id, 1, created_at, search_name, true, '', 0, organisation_id INVITATION;
    INSERT INTO imported_memberships SELECT id, organisation_id, '' INVITATION;
    INSERT INTO imported_roles SELECT owner_id, folded_key FROM roles WHERE key = 'NAME';
    INSERT INTO invitation_imports (id, organisation_id, file_name, state, stop_reason, inviter_id, inviter_kind,
        ignored_columns, unchecked_rows, invitable_rows, invited_rows, existing_rows, differing_rows, refused_rows,
        batches, created_at, expires_at)
        SELECT id, organisation_id, '', '', '', id, '', '', 0, 0, 0, 0, 0, 0, 0, created_at, created_at INVITATION;
    INSERT INTO invitation_import_rows (id, import_id, line, email, display_name, content, state, reason,
        wrong_column, message) SELECT id, id, 1, email, '', search_name, '', '', '', '' INVITATION;
    INSERT INTO join_links
        SELECT id, organisation_id, id, 'person', '', NULL, '', '', 1, created_at, created_at, NULL, '', NULL INVITATION;
    INSERT INTO lapsed_memberships SELECT id, organisation_id, false, '', created_at, '' INVITATION;
    INSERT INTO logos SELECT organisation_id, search_name INVITATION;
    UPDATE organisations SET logo_id = id WHERE id IN (SELECT organisation_id INVITATION);
    INSERT INTO mail_queue (id, kind, invitation_id, issue, organisation_id, root_id, is_bulk, is_resend, created_at,
        extended_at) SELECT id, 'link', id, 1, organisation_id, id, true, false, created_at, created_at INVITATION;
    INSERT INTO mapped_applications SELECT id, application_id, '' FROM group_mappings
        JOIN application_access USING (organisation_id) WHERE organisation_id IN (SELECT organisation_id INVITATION);
    INSERT INTO onboardings SELECT organisation_id, id, id, true INVITATION;
    INSERT INTO ownerless_roots SELECT organisation_id, id, created_at INVITATION;
    INSERT INTO removals
        SELECT id, organisation_id, 'active', false, '', '', created_at, created_at, created_at, id, created_at, false, '',
        id INVITATION";

#[test]
fn the_deletion_of_a_root_considers_every_table() {
    let considered = [DELETED, KEPT, DRAINED, UNRELATED].join(" ");
    let steps = TABLES.steps.iter().flat_map(|it| [it.sql, it.postgres, it.sqlite]);
    for sql in steps.chain([include_str!("../../../migration/tables.sql")]) {
        for table in sql.split("CREATE TABLE ").skip(1).filter_map(|it| it.split(' ').next()) {
            let is_listed = considered.split_whitespace().any(|it| it == table);
            assert!(is_listed, "decide what the deletion of a root does with {table}");
        }
    }
}

async fn a_deletion_empties_each_table_of_only_its_own_tree(test_infra: TestInfra) {
    let mut fixture = TestService::set(test_infra).await;
    fixture.serve_only_rpcs().await;
    add_tenant(&fixture, "staying").await;
    let before = count_rows(&fixture).await;
    let root = add_tenant(&fixture, "leaving").await;
    for (table, rows) in count_rows(&fixture).await {
        assert!(rows > before[table], "the tenant needs a row in {table}");
    }
    schedule(&fixture, &root).await;
    finish(&fixture).await;
    assert_eq!(count_rows(&fixture).await, before);
    fixture.check_tree().await;
}

async fn add_tenant(fixture: &TestService, name: &str) -> String {
    let (owner, root) = fixture.root(name).await;
    let school = fixture.organisation(&owner, "Hillside", &root).await;
    let role = CreateRoleRequest {
        organisation_id: root.clone(),
        key: name.to_owned(),
        permissions: vec!["organisations.read".to_owned()],
        ..Default::default()
    };
    owner.roles().create_role(role).await.unwrap();
    let ada = fixture.member("ada@example.com", &school, &[name]).await;
    let application = applications::create(&owner, &root).await.id;
    let access = applications::grant(&application, &school, &ada, &[]);
    owner.applications().grant_application_access(access).await.unwrap();
    applications::add_role(fixture, &application, name, true).await;
    map_staff(fixture, &school).await;
    let review = CreateAccessReviewRequest {
        organisation_id: root.clone(),
        recursive: true,
        due_at: Some(api::timestamp(fixture.now() + kernel::Duration::days(1))),
        ..Default::default()
    };
    owner.access_reviews().create_access_review(review).await.unwrap();
    fixture.invite(&owner, &school, &format!("{name}@example.com")).await;
    let rows = ROWS.replace("INVITATION", "FROM invitations WHERE email = 'NAME@example.com'");
    fixture.service.database.write().execute_unprepared(&rows.replace("NAME", name)).await.unwrap();
    root
}

async fn count_rows(fixture: &TestService) -> BTreeMap<&'static str, i64> {
    let database = fixture.service.database.read();
    let mut counts = BTreeMap::new();
    for table in DELETED.split_whitespace() {
        let select = format!("SELECT count(*) FROM {table}");
        let select = Statement::from_string(database.get_database_backend(), select);
        let row = database.query_one_raw(select).await.unwrap().unwrap();
        counts.insert(table, row.try_get_by_index(0).unwrap());
    }
    counts
}
