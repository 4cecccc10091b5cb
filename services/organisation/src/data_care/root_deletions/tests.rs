//! Tests for the deletion of roots, and their shared functions.

mod accounts;
mod races;
mod remains;
mod tables;

use api::{
    operations::v1::{AdoptResourceRequest, ProtectResourceRequest, RotateResourceSecretsRequest},
    organisation::v1::*,
};
use kernel::Duration;
use testkit::TestInfra;
use tonic::Status;

use super::run::run;
use crate::{
    applications::tests as applications,
    directory_groups::groups::tests::create_mapping,
    entity::organisation::PLATFORM,
    testing::{Account, TestService, reason, violations},
    tree::organisations::tests::{self as organisations, archive, get, restore},
};

testkit::on_both_databases!(
    only_the_platform_owner_deletes_an_archived_root_by_its_name,
    a_deletion_waits_seven_days_and_is_cancelled_only_before,
    nothing_enters_or_leaves_a_tree_that_is_to_be_deleted,
    a_failing_peer_loses_nothing_and_holds_up_no_other_deletion,
    accounts_are_erased_on_request_unless_they_belong_elsewhere,
    followers_hear_of_a_deletion_and_keep_their_cursors,
    keys_and_client_ids_of_a_deleted_root_stay_taken,
    a_root_that_a_released_process_has_restored_is_kept,
);

/// The root `Trust` with its school `Hillside`, and the root `Other`. No timer runs.
struct Scene {
    fixture: TestService,
    owner: Account,
    root: String,
    school: String,
    other: String,
}

impl Scene {
    async fn set(test_infra: TestInfra) -> Self {
        let mut fixture = TestService::set(test_infra).await;
        fixture.serve_only_rpcs().await;
        let (_, other) = fixture.root("Other").await;
        let (owner, root) = fixture.root("Trust").await;
        let school = fixture.organisation(&owner, "Hillside", &root).await;
        Self { fixture, owner, root, school, other }
    }
}

async fn preview(by: &Account, root: &str) -> Result<PreviewRootDeletionResponse, Status> {
    let request =
        PreviewRootDeletionRequest { organisation_id: root.to_owned(), ..Default::default() };
    Ok(by.root_deletions().preview_root_deletion(request).await?.into_inner())
}

/// Archives a root, and returns the request for its deletion.
async fn confirmation(fixture: &TestService, root: &str) -> CreateRootDeletionRequest {
    archive(&fixture.operator(), root).await.unwrap();
    let PreviewRootDeletionResponse { display_name, etag, .. } =
        preview(&fixture.operator(), root).await.unwrap();
    CreateRootDeletionRequest {
        organisation_id: root.to_owned(),
        display_name,
        etag,
        ..Default::default()
    }
}

async fn create(by: &Account, request: CreateRootDeletionRequest) -> Result<(), Status> {
    by.root_deletions().create_root_deletion(request).await.map(drop)
}

pub(crate) async fn schedule(fixture: &TestService, root: &str) {
    create(&fixture.operator(), confirmation(fixture, root).await).await.unwrap();
}

pub(crate) async fn cancel(by: &Account, root: &str) -> String {
    let request =
        CancelRootDeletionRequest { organisation_id: root.to_owned(), ..Default::default() };
    reason(by.root_deletions().cancel_root_deletion(request).await)
}

async fn state(fixture: &TestService, root: &str) -> RootDeletionState {
    let request = GetRootDeletionRequest { organisation_id: root.to_owned() };
    let answer = fixture.operator().root_deletions().get_root_deletion(request).await;
    answer.unwrap().into_inner().root_deletion.unwrap().state()
}

/// Lets seven days pass, and runs all batches.
pub(crate) async fn finish(fixture: &TestService) {
    fixture.pass(Duration::days(7));
    while run(&fixture.service).await.unwrap() {}
}

async fn adopt(fixture: &TestService, organisation: &str) -> String {
    let request = AdoptResourceRequest {
        kind: "organisation".to_owned(),
        key: "school".to_owned(),
        resource_id: organisation.to_owned(),
    };
    reason(fixture.provisioning().resource_keys().adopt_resource(request).await)
}

/// Maps the group `Staff` of a new directory to an organisation.
async fn map_staff(fixture: &TestService, organisation: &str) -> kernel::Uuid {
    let directory = fixture.directory().await;
    let mapping = GroupMapping {
        directory_id: directory.to_string(),
        group_name: "Staff".to_owned(),
        organisation_id: organisation.to_owned(),
        roles: vec!["user".to_owned()],
        ..Default::default()
    };
    create_mapping(&fixture.operator(), mapping, false).await.unwrap();
    directory
}

async fn only_the_platform_owner_deletes_an_archived_root_by_its_name(test_infra: TestInfra) {
    let Scene { fixture, owner, root, school, other } = Scene::set(test_infra).await;
    let operator = fixture.operator();
    let staff = fixture.member("staff@example.com", &PLATFORM.to_string(), &["admin"]).await;
    let request = confirmation(&fixture, &root).await;
    for organisation_id in [other, school, PLATFORM.to_string()] {
        let wrong = CreateRootDeletionRequest { organisation_id, ..request.clone() };
        assert_eq!(reason(create(&operator, wrong).await), "ARCHIVED_ROOT_REQUIRED");
    }
    let misspelt =
        CreateRootDeletionRequest { display_name: "trust".to_owned(), ..request.clone() };
    assert_eq!(violations(create(&operator, misspelt).await), ["display_name"]);
    let unseen = CreateRootDeletionRequest { etag: String::new(), ..request.clone() };
    assert_eq!(reason(create(&operator, unseen).await), "ETAG_MISMATCH");

    create(&operator, request.clone()).await.unwrap();
    assert_eq!(reason(create(&operator, request.clone()).await), "DELETION_SCHEDULED");
    assert!(get(&operator, &root).await.unwrap().may_delete);
    let pipeline = fixture.provisioning();
    for (who, refusal) in
        [(owner, "SCOPE_MISSING"), (staff, "SCOPE_MISSING"), (pipeline, "PROVISIONING_REFUSED")]
    {
        assert_eq!(reason(preview(&who, &root).await), refusal);
        assert_eq!(reason(create(&who, request.clone()).await), refusal);
        assert_eq!(cancel(&who, &root).await, refusal);
        let shown = get(&who, &root).await.unwrap();
        assert!(shown.delete_at.is_some() && !shown.may_delete);
    }
}

async fn a_deletion_waits_seven_days_and_is_cancelled_only_before(test_infra: TestInfra) {
    let Scene { fixture, root, .. } = Scene::set(test_infra).await;
    schedule(&fixture, &root).await;
    fixture.pass(Duration::days(7) - Duration::minutes(1));
    assert!(!run(&fixture.service).await.unwrap());
    assert_eq!(cancel(&fixture.operator(), &root).await, "OK");
    assert_eq!(cancel(&fixture.operator(), &root).await, "DELETION_NOT_FOUND");
    finish(&fixture).await;
    restore(&fixture.operator(), &root).await.unwrap();

    schedule(&fixture, &root).await;
    fixture.pass(Duration::days(7));
    assert!(run(&fixture.service).await.unwrap());
    assert_eq!(cancel(&fixture.operator(), &root).await, "DELETION_STARTED");
    tokio::join!(finish(&fixture), finish(&fixture));
    assert_eq!(state(&fixture, &root).await, RootDeletionState::Done);
    for (verb, count) in
        [("create", 1), ("schedule_deletion", 2), ("cancel_deletion", 1), ("delete", 1)]
    {
        assert_eq!(fixture.history(&format!("organisations.{verb}"), &root).await, count, "{verb}");
    }
}

async fn nothing_enters_or_leaves_a_tree_that_is_to_be_deleted(test_infra: TestInfra) {
    let Scene { fixture, owner, root, school, other } = Scene::set(test_infra).await;
    let operator = fixture.operator();
    let application = applications::create(&owner, &root).await;
    let directory = map_staff(&fixture, &school).await;
    schedule(&fixture, &root).await;

    assert_eq!(reason(restore(&owner, &root).await), "DELETION_SCHEDULED");
    assert_eq!(reason(archive(&owner, &school).await), "DELETION_SCHEDULED");
    assert_eq!(adopt(&fixture, &school).await, "DELETION_SCHEDULED");
    let rotation = RotateResourceSecretsRequest {
        kind: "application".to_owned(),
        resource_id: application.id,
        secret_version: 1,
        client_secret: "1".repeat(32),
        ..Default::default()
    };
    let rotated = operator.resource_keys().rotate_resource_secrets(rotation).await;
    assert_eq!(reason(rotated), "DELETION_SCHEDULED");
    for (id, to) in [(&school, &other), (&other, &root)] {
        assert_eq!(
            reason(organisations::preview(&operator, id, to).await),
            "ORGANISATION_ARCHIVED"
        );
    }
    let ada = fixture.person("ada@example.com");
    fixture.provision(&ada, directory, true).await;
    fixture.group(directory, "Staff", &[ada.id]).await;
    assert_eq!(preview(&operator, &root).await.unwrap().membership_count, 2, "only the owners");
    finish(&fixture).await;
    // The directory goes on working without its mapping.
    fixture.provision(&ada, directory, false).await;
    assert_eq!(reason(restore(&fixture.operator(), &root).await), "ORGANISATION_NOT_FOUND");
}

async fn a_failing_peer_loses_nothing_and_holds_up_no_other_deletion(test_infra: TestInfra) {
    let Scene { mut fixture, owner, root, school, other } = Scene::set(test_infra).await;
    let application = applications::create(&owner, &root).await;
    schedule(&fixture, &root).await;
    schedule(&fixture, &other).await;
    fixture.fail_reading(school.parse().unwrap());
    fixture.pass(Duration::days(7));
    let mut failures = 0;
    for _ in 0..6 {
        fixture.pass(Duration::seconds(1));
        failures += usize::from(run(&fixture.service).await.is_err());
    }
    assert_eq!(failures, 3);
    assert_eq!(state(&fixture, &other).await, RootDeletionState::Done);
    assert_eq!(state(&fixture, &root).await, RootDeletionState::Running);

    fixture.fail_reading(PLATFORM);
    fixture.serve_only_rpcs().await;
    finish(&fixture).await;
    assert_eq!(state(&fixture, &root).await, RootDeletionState::Done);
    for id in [school, application.id] {
        assert_eq!(fixture.purges(&id), 3, "two batches in one service, and one in the other");
    }
    assert_eq!(fixture.purges(&owner.id.to_string()), 0, "erasing was not chosen");
}

async fn accounts_are_erased_on_request_unless_they_belong_elsewhere(test_infra: TestInfra) {
    let Scene { fixture, owner, root, school, other } = Scene::set(test_infra).await;
    let operator = fixture.operator();
    let joining = fixture.member("joining@example.com", &school, &["user"]).await;
    let invited = fixture.member("invited@example.com", &school, &["user"]).await;
    let shared = fixture.member("shared@example.com", &school, &["user"]).await;
    fixture.member(&shared.email, &other, &["user"]).await;
    let provisioning = fixture.directory().await;
    fixture.provision(&shared, provisioning, true).await;
    let mapped = map_staff(&fixture, &school).await;
    map_staff(&fixture, &other).await;
    let request = confirmation(&fixture, &root).await;

    let shown = preview(&operator, &root).await.unwrap();
    let mut emails = Vec::from_iter(shown.accounts.iter().map(|it| &it.email));
    emails.sort();
    assert_eq!(emails, [&invited.email, &joining.email, &owner.email]);
    assert_eq!([shown.organisation_count, shown.membership_count, shown.account_count], [2, 5, 3]);
    let directories = Vec::from_iter(shown.directories.into_iter().map(|it| it.id));
    assert_eq!(
        directories,
        [provisioning.min(mapped).to_string(), provisioning.max(mapped).to_string()]
    );

    create(&operator, CreateRootDeletionRequest { erase_accounts: true, ..request }).await.unwrap();
    fixture.member(&joining.email, &other, &["user"]).await;
    fixture.invite(&operator, &other, &invited.email).await;
    let leave = RemoveMembershipRequest { organisation_id: other, ..Default::default() };
    shared.memberships().remove_membership(leave).await.unwrap();
    finish(&fixture).await;
    let erased =
        [owner, joining, invited, shared, operator].map(|it| fixture.purges(&it.id.to_string()));
    assert_eq!(erased, [1, 0, 0, 0, 0]);
}

async fn followers_hear_of_a_deletion_and_keep_their_cursors(test_infra: TestInfra) {
    let Scene { fixture, root, school, other, .. } = Scene::set(test_infra).await;
    let list = async |top: &str, after: &str| {
        fixture.seal_feed().await;
        let request = ListChangesRequest {
            organisation_id: top.to_owned(),
            after: after.to_owned(),
            ..Default::default()
        };
        fixture.operator().changes().list_changes(request).await.unwrap().into_inner()
    };
    let gone = async |top: &str, after: &str| {
        let changes = list(top, after).await.changes.into_iter();
        Vec::from_iter(changes.filter(|it| it.is_gone).map(|it| it.organisation_id))
    };
    let operator = fixture.operator();
    let annex = fixture.organisation(&operator, "Annex", &other).await;
    let before_move = list(&other, "").await.cursor;
    let etag = organisations::preview(&operator, &annex, &root).await.unwrap().etag;
    organisations::move_organisation(&operator, &annex, &root, &etag).await.unwrap();
    schedule(&fixture, &root).await;
    // This cursor is that of an entry of the deleted tree.
    let cursor = list(&other, "").await.cursor;
    finish(&fixture).await;

    let deleted = gone(&PLATFORM.to_string(), &cursor).await;
    assert!([&root, &school, &annex].into_iter().all(|id| deleted.contains(id)), "{deleted:?}");
    assert!(list(&other, &cursor).await.changes.is_empty());
    assert_eq!(gone(&other, &before_move).await, [annex]);
}

async fn keys_and_client_ids_of_a_deleted_root_stay_taken(test_infra: TestInfra) {
    let Scene { fixture, owner, root, school, other } = Scene::set(test_infra).await;
    let client_id = applications::create(&owner, &root).await.id;
    let named =
        CreateApplicationRequest { client_id: "payroll".to_owned(), ..applications::new(&root) };
    fixture.operator().applications().create_application(named).await.unwrap();
    assert_eq!(adopt(&fixture, &school).await, "OK");
    let protection = ProtectResourceRequest {
        kind: "organisation".to_owned(),
        resource_id: school,
        protected: true,
    };
    fixture.operator().resource_keys().protect_resource(protection).await.unwrap();
    schedule(&fixture, &root).await;
    assert!(preview(&fixture.operator(), &root).await.unwrap().protected);
    finish(&fixture).await;

    assert_eq!(adopt(&fixture, &other).await, "RESOURCE_KEY_TAKEN");
    for client_id in [client_id, "payroll".to_owned()] {
        let again = CreateApplicationRequest { client_id, ..applications::new(&other) };
        let created = fixture.operator().applications().create_application(again).await;
        assert_eq!(violations(created), ["client_id"]);
    }
}

async fn a_root_that_a_released_process_has_restored_is_kept(test_infra: TestInfra) {
    let Scene { fixture, root, school, .. } = Scene::set(test_infra).await;
    schedule(&fixture, &root).await;
    let database = fixture.service.database.write();
    let restored = crate::foundation::writers::organisations::restore(
        database,
        root.parse().unwrap(),
        fixture.now(),
    );
    let _ = restored.await.unwrap();
    archive(&fixture.operator(), &root).await.unwrap();
    finish(&fixture).await;
    get(&fixture.operator(), &school).await.unwrap();
    assert_eq!(fixture.history("organisations.cancel_deletion", &root).await, 1);
}
