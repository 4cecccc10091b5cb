mod choices;

use std::sync::Arc;

use api::organisation::v1::{
    InvitationImportRowState as RowState, InvitationImportState as State, *,
};
use kernel::{AuditAction, Duration};
use sea_orm::{ConnectionTrait as _, EntityTrait as _, PaginatorTrait as _};
use service::Caller;
use testkit::{TestInfra, eventually};
use tonic::Status;
use tonic_types::StatusExt as _;

use super::{
    call_of_inviter,
    run::{Batch, claim, run},
};
use crate::{
    entity::{invitation, invitation_import, invitation_import_row},
    foundation::call::Call,
    shared_rules::{consequences::erasure, people},
    testing::{Account, TestService, reason, violations},
    tree::suspension::{suspend::suspend, tests::resume},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_file_is_checked_first_and_then_its_people_are_invited,
    #[long_on_postgres]
    a_batch_that_was_interrupted_is_repeated_and_invites_everybody_once,
    #[long_on_postgres]
    a_batch_is_dropped_if_another_person_has_started_the_import_again,
    #[long_on_postgres]
    a_batch_is_dropped_if_its_inviter_has_lost_the_right,
    an_import_waits_while_its_root_is_suspended,
    an_import_leaves_out_a_person_who_was_removed_since_its_upload,
    many_instances_invite_everybody_once,
    #[long_on_postgres]
    an_import_waits_at_a_limit_and_stops_when_its_inviter_loses_the_right,
    #[long_on_postgres]
    a_stopped_import_goes_on_in_the_name_of_another_person,
    nobody_else_resumes_the_row_of_the_inviter,
    #[long_on_sqlite]
    files_that_cannot_be_imported_are_refused_with_the_problem,
    #[long_on_postgres]
    the_values_for_empty_fields_have_the_limits_of_an_invitation,
    #[long_on_postgres]
    an_erased_person_is_forgotten_in_all_files,
    an_erasure_finds_the_address_inside_a_refused_cell,
    only_inviters_see_an_import_and_it_is_deleted_after_thirty_days,
);

pub(crate) async fn upload(
    who: &Account,
    organisation: &str,
    content: impl Into<Vec<u8>>,
) -> Result<InvitationImport, Status> {
    let request = CreateInvitationImportRequest {
        organisation_id: organisation.to_owned(),
        file_name: "people.csv".to_owned(),
        content: content.into(),
        ..Default::default()
    };
    let answer = who.invitation_imports().create_invitation_import(request).await?;
    Ok(answer.into_inner().invitation_import.unwrap())
}

pub(crate) async fn get(who: &Account, id: &str) -> Result<InvitationImport, Status> {
    let request = GetInvitationImportRequest { id: id.to_owned() };
    let answer = who.invitation_imports().get_invitation_import(request).await?;
    Ok(answer.into_inner().invitation_import.unwrap())
}

pub(crate) async fn start(who: &Account, id: &str) -> Result<InvitationImport, Status> {
    let request = StartInvitationImportRequest { id: id.to_owned(), ..Default::default() };
    let answer = who.invitation_imports().start_invitation_import(request).await?;
    Ok(answer.into_inner().invitation_import.unwrap())
}

/// Waits until the import is in a state.
pub(crate) async fn wait(who: &Account, id: &str, state: State) -> InvitationImport {
    eventually(&format!("the import is {state:?}"), async || {
        get(who, id).await.ok().filter(|import| import.state() == state)
    })
    .await
}

/// Returns a file with this many people.
fn people(count: usize) -> String {
    let rows: String = (0..count).map(|number| format!("{number}@example.com\n")).collect();
    format!("email\n{rows}")
}

async fn invitations(fixture: &TestService) -> u64 {
    invitation::Entity::find().count(fixture.service.database.read()).await.unwrap()
}

pub(crate) async fn rows(who: &Account, id: &str, states: &[RowState]) -> Vec<InvitationImportRow> {
    let states = states.iter().map(|state| (*state).into()).collect();
    let request =
        ListInvitationImportRowsRequest { id: id.to_owned(), states, ..Default::default() };
    let answer = who.invitation_imports().list_invitation_import_rows(request).await;
    answer.unwrap().into_inner().rows
}

async fn a_file_is_checked_first_and_then_its_people_are_invited(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let received = fixture.listen();
    fixture.invite(&owner, &root, "exists@example.com").await;
    // As Excel saves it in Germany: semicolons, and Windows-1252.
    let file = b"E-Mail;Vorname;Rolle;Alter\r\n\
        ada@example.com;Zo\xeb;;36\r\n\
        exists@example.com;;;\r\n\
        exists@example.com;;admin;\r\n\
        nobody;;;\r\n\
        eve@example.com;;teacher;\r\n\
        ADA@example.com;;;\r\n\
        grace@example.com;;admin;\r\n";
    let import = upload(&owner, &root, file.as_slice()).await.unwrap();
    let import = wait(&owner, &import.id, State::Ready).await;
    let counts = (import.invitable_rows, import.existing_rows, import.refused_rows);
    assert_eq!((counts, import.ignored_columns), ((2, 1, 4), vec!["Alter".to_owned()]));
    assert_eq!(invitations(&fixture).await, 1, "nobody is invited yet");
    assert_eq!(import.domains, ["example.com"]);
    let refused = rows(&owner, &import.id, &[RowState::Refused, RowState::Differing]).await;
    let refused: Vec<_> =
        refused.iter().map(|row| (row.line, &*row.reason, &*row.column, &*row.email)).collect();
    let expected = [
        (4, "REPEATED", "", "exists@example.com"),
        (5, "INVALID", "email", "nobody"),
        (6, "INVALID", "roles", "eve@example.com"),
        (7, "REPEATED", "", "ADA@example.com"),
    ];
    assert_eq!(refused, expected);
    let wrong = rows(&owner, &import.id, &[RowState::Refused]).await;
    assert_eq!(wrong[2].roles, ["teacher"], "the page names the unknown role");
    let often = vec![RowState::Refused; 70_000];
    assert_eq!(rows(&owner, &import.id, &often).await.len(), 4);

    start(&owner, &import.id).await.unwrap();
    let import = wait(&owner, &import.id, State::Finished).await;
    assert_eq!((import.invited_rows, import.invitable_rows), (2, 0));
    let invited = rows(&owner, &import.id, &[RowState::Invited]).await;
    assert_eq!((invited.len(), &*invited[0].display_name), (2, "Zoë"));
    fixture.wait_for_relay().await;
    for row in invited {
        let events = received.events("organisation.invitation.created.v1", &row.invitation_id);
        assert_eq!(events.len(), 1);
        assert_eq!(fixture.history("invitations.import", &row.invitation_id).await, 1);
    }
    assert_eq!(reason(start(&owner, &import.id).await), "INVITATION_IMPORT_NOT_READY");
}

async fn stored(fixture: &TestService) -> invitation_import::Model {
    let import = invitation_import::Entity::find().one(fixture.service.database.read()).await;
    import.unwrap().unwrap()
}

/// Uploads a file with this many people, starts it, and prepares its first batch.
///
/// The service is stopped, because its timers could be faster than the test.
async fn first_batch(
    fixture: &mut TestService,
    inviter: &Account,
    organisation: &str,
    count: usize,
) -> (invitation_import::Model, Batch) {
    let import = upload(inviter, organisation, people(count)).await.unwrap();
    wait(inviter, &import.id, State::Ready).await;
    fixture.halt().await;
    let call = call_of_inviter(&fixture.service, &stored(fixture).await).await.unwrap().unwrap();
    let request = StartInvitationImportRequest { id: import.id, ..Default::default() };
    super::start::start(&fixture.service, &call, request).await.unwrap();
    let claimed = claim(&fixture.service).await.unwrap().unwrap();
    let batch = Batch::prepare(&fixture.service, &claimed, call).await.unwrap();
    (claimed, batch)
}

async fn a_batch_that_was_interrupted_is_repeated_and_invites_everybody_once(
    test_infra: TestInfra,
) {
    let mut fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let (claimed, late) = first_batch(&mut fixture, &owner, &root, 150).await;
    assert!(claim(&fixture.service).await.unwrap().is_none(), "the batch has been claimed");

    fixture.restart_after(Duration::seconds(60)).await;
    let owner = fixture.person(&owner.email);
    let import = wait(&owner, &claimed.id.to_string(), State::Finished).await;
    assert_eq!((import.invited_rows, invitations(&fixture).await), (150, 150));
    // The first instance was only slow.
    late.store(&fixture.service, &claimed).await.unwrap();
    assert_eq!(get(&owner, &import.id).await.unwrap(), import);
}

async fn a_batch_is_dropped_if_another_person_has_started_the_import_again(test_infra: TestInfra) {
    let mut fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let admin = fixture.member("admin@example.com", &root, &["admin"]).await;
    let (claimed, late) = first_batch(&mut fixture, &admin, &root, 3).await;
    let by_owner = invitation_import::Model { inviter_id: owner.id, ..claimed.clone() };
    let call = call_of_inviter(&fixture.service, &by_owner).await.unwrap().unwrap();
    let id = claimed.id.to_string();
    let request = StopInvitationImportRequest { id: id.clone(), ..Default::default() };
    super::stop::stop(&fixture.service, &call, request).await.unwrap();
    let request = StartInvitationImportRequest { id, ..Default::default() };
    super::start::start(&fixture.service, &call, request).await.unwrap();
    late.store(&fixture.service, &claimed).await.unwrap();
    assert_eq!((stored(&fixture).await.inviter_id, invitations(&fixture).await), (owner.id, 0));
}

async fn a_batch_is_dropped_if_its_inviter_has_lost_the_right(test_infra: TestInfra) {
    let mut fixture = TestService::set(test_infra).await;
    let (_, root) = fixture.root("ABC").await;
    let admin = fixture.member("admin@example.com", &root, &["admin"]).await;
    let (claimed, batch) = first_batch(&mut fixture, &admin, &root, 3).await;
    let database = fixture.service.database.write();
    let _ = people::suspend(database, admin.id, true, fixture.now(), fixture.now()).await.unwrap();
    batch.store(&fixture.service, &claimed).await.unwrap();
    let import = stored(&fixture).await;
    assert_eq!(import.state, invitation_import::State::Stopped);
    assert_eq!((&*import.stop_reason, import.invitable_rows), ("PERMISSION_MISSING", 3));
    assert_eq!(invitations(&fixture).await, 0);
}

async fn an_import_leaves_out_a_person_who_was_removed_since_its_upload(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let school = fixture.organisation(&owner, "School", &root).await;
    let office = fixture.organisation(&owner, "Office", &root).await;
    let remove = async |email, at: &String| {
        let member = fixture.member(email, at, &["user"]).await;
        let request = RemoveMembershipRequest {
            organisation_id: at.clone(),
            user_id: member.id.to_string(),
            ..Default::default()
        };
        owner.memberships().remove_membership(request).await.unwrap();
    };
    remove("0@example.com", &school).await;
    let import = upload(&owner, &school, people(5)).await.unwrap();
    wait(&owner, &import.id, State::Ready).await;
    remove("1@example.com", &root).await;
    remove("2@example.com", &office).await;
    // A last day is a loss, and a further role is none.
    for (email, field) in [("3@example.com", "expires_at"), ("4@example.com", "roles")] {
        let membership = Membership {
            organisation_id: root.clone(),
            user_id: fixture.member(email, &root, &["user"]).await.id.to_string(),
            roles: vec!["user".to_owned(), "approver".to_owned()],
            expires_at: Some(api::timestamp(fixture.now() + Duration::days(1))),
            ..Default::default()
        };
        let request = UpdateMembershipRequest {
            membership: Some(membership),
            update_mask: Some(prost_types::FieldMask { paths: vec![field.to_owned()] }),
            ..Default::default()
        };
        owner.memberships().update_membership(request).await.unwrap();
    }

    start(&owner, &import.id).await.unwrap();
    assert_eq!(wait(&owner, &import.id, State::Finished).await.invited_rows, 3);
    let refused = rows(&owner, &import.id, &[RowState::Refused]).await;
    let refused = Vec::from_iter(refused.iter().map(|row| (&*row.email, &*row.reason)));
    assert_eq!(
        refused,
        ["1@example.com", "3@example.com"].map(|email| (email, "INVITATION_SUPERSEDED"))
    );
}

async fn an_import_waits_while_its_root_is_suspended(test_infra: TestInfra) {
    let mut fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let (claimed, batch) = first_batch(&mut fixture, &owner, &root, 3).await;
    let call = Call::in_background(Caller::usher(fixture.now()), AuditAction::OrganisationsSuspend);
    let request = SuspendOrganisationRequest { id: root.clone(), ..Default::default() };
    Box::pin(suspend(&fixture.service, &call, request)).await.unwrap();
    batch.store(&fixture.service, &claimed).await.unwrap();
    fixture.pass(Duration::seconds(60));
    assert!(claim(&fixture.service).await.unwrap().is_none());
    assert_eq!(invitations(&fixture).await, 0);

    fixture.restart_after(Duration::zero()).await;
    resume(&fixture.platform_owner().await, &root).await.unwrap();
    run(&fixture.service).await.unwrap();
    let import = wait(&fixture.renew(&owner), &claimed.id.to_string(), State::Finished).await;
    assert_eq!(import.invited_rows, 3);
}

async fn many_instances_invite_everybody_once(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let _another = fixture.start_another().await;
    let import = upload(&owner, &root, people(450)).await.unwrap();
    wait(&owner, &import.id, State::Ready).await;
    start(&owner, &import.id).await.unwrap();
    let runs = testkit::race(20, |_| {
        let service = fixture.service.clone();
        async move { run(&service).await.map(|_| ()) }
    });
    assert!(runs.await.into_iter().all(|run| run.is_ok()));
    let import = wait(&owner, &import.id, State::Finished).await;
    assert_eq!((import.invited_rows, import.existing_rows), (450, 0));
    assert_eq!(invitations(&fixture).await, 450);
}

async fn limited(mut test_infra: TestInfra) -> TestService {
    Arc::make_mut(&mut test_infra.infra.settings).invitations_per_inviter_hour = 120;
    TestService::set(test_infra).await
}

async fn an_import_waits_at_a_limit_and_stops_when_its_inviter_loses_the_right(
    test_infra: TestInfra,
) {
    let fixture = limited(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let admin = fixture.member("admin@example.com", &root, &["admin"]).await;
    let import = upload(&admin, &root, people(150)).await.unwrap();
    wait(&admin, &import.id, State::Ready).await;
    start(&admin, &import.id).await.unwrap();
    let import = eventually("the import waits", async || {
        get(&admin, &import.id).await.ok().filter(|import| import.paused_until.is_some())
    })
    .await;
    assert_eq!((import.invited_rows, import.invitable_rows), (120, 30));

    let request = RemoveMembershipRequest {
        organisation_id: root.clone(),
        user_id: admin.id.to_string(),
        ..Default::default()
    };
    owner.memberships().remove_membership(request).await.unwrap();
    fixture.pass(Duration::hours(1));
    let owner = fixture.person(&owner.email);
    let import = wait(&owner, &import.id, State::Stopped).await;
    assert_eq!((&*import.stop_reason, import.invited_rows), ("PERMISSION_MISSING", 120));
    assert_eq!(invitations(&fixture).await, 120);
    assert_eq!(fixture.history("invitation_imports.stop", &import.id).await, 1);
}

async fn a_stopped_import_goes_on_in_the_name_of_another_person(test_infra: TestInfra) {
    let fixture = limited(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let admin = fixture.member("admin@example.com", &root, &["admin"]).await;
    let import = upload(&admin, &root, people(150)).await.unwrap();
    wait(&admin, &import.id, State::Ready).await;
    start(&admin, &import.id).await.unwrap();
    eventually("the import waits", async || {
        get(&admin, &import.id).await.ok().filter(|import| import.paused_until.is_some())
    })
    .await;
    let request = StopInvitationImportRequest { id: import.id.clone(), ..Default::default() };
    admin.invitation_imports().stop_invitation_import(request).await.unwrap();
    let stopped = get(&admin, &import.id).await.unwrap();
    assert_eq!((stopped.state(), stopped.paused_until), (State::Stopped, None));

    start(&owner, &import.id).await.unwrap();
    let import = wait(&owner, &import.id, State::Finished).await;
    assert_eq!((import.invited_rows, import.inviter_id), (150, owner.id.to_string()));
}

async fn files_that_cannot_be_imported_are_refused_with_the_problem(mut test_infra: TestInfra) {
    // A debug build on a busy machine needs longer for 10,000 rows than a call may usually take.
    std::sync::Arc::make_mut(&mut test_infra.infra.settings).rpc_timeout *= 6;
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    for (file, problem) in [
        (String::new(), "empty"),
        ("email\n".to_owned(), "empty"),
        ("PK\u{3}\u{4}".to_owned(), "workbook"),
        ("name\nAda\n".to_owned(), "no_email_column"),
        ("email,mail\na@example.com,b@example.com".to_owned(), "column_repeated"),
        (people(10_001), "too_many_rows"),
    ] {
        let refused = upload(&owner, &root, file).await.unwrap_err();
        let info = refused.get_details_error_info().unwrap();
        assert_eq!((&*info.reason, &*info.metadata["problem"]), ("IMPORT_FILE_UNUSABLE", problem));
    }
    let import = upload(&owner, &root, people(10_000)).await.unwrap();
    assert_eq!(import.unchecked_rows, 10_000);
}

async fn the_values_for_empty_fields_have_the_limits_of_an_invitation(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let defaults = Invitation {
        roles: vec!["user".to_owned(), "r".repeat(65)],
        personal_message: "x".repeat(1_001),
        ..Default::default()
    };
    let request = CreateInvitationImportRequest {
        organisation_id: root,
        content: people(1).into(),
        defaults: Some(defaults),
        ..Default::default()
    };
    let refused = owner.invitation_imports().create_invitation_import(request).await;
    assert_eq!(violations(refused), ["defaults.roles[1]", "defaults.personal_message"]);
}

async fn an_erased_person_is_forgotten_in_all_files(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let file = "email,name\nAda@example.com,Ada\neve@example.com,Eve\n";
    let first = upload(&owner, &root, file).await.unwrap();
    wait(&owner, &first.id, State::Ready).await;
    start(&owner, &first.id).await.unwrap();
    wait(&owner, &first.id, State::Finished).await;
    let ada = fixture.person("ada@example.com");
    let invited = rows(&owner, &first.id, &[RowState::Invited]).await;
    let id = invited[0].invitation_id.clone();
    let request = AcceptInvitationRequest { id, ..Default::default() };
    ada.invitations().accept_invitation(request).await.unwrap();
    fixture.pass(Duration::seconds(1));
    // Here the row has no invitation, because she is a member already.
    let second = upload(&owner, &root, file.replace("Ada@", "Ａda@")).await.unwrap();
    wait(&owner, &second.id, State::Finished).await;
    let held = kernel::Time::UNIX_EPOCH..=fixture.now();
    fixture.pass(Duration::seconds(1));
    let of_successor = upload(&owner, &root, file).await.unwrap();
    wait(&owner, &of_successor.id, State::Finished).await;

    let tx = fixture.service.database.begin().await.unwrap();
    erasure::erase_user(&tx, ada.id, fixture.now()).await.unwrap();
    erasure::erase_address(&tx, &ada.email, held).await.unwrap();
    tx.commit().await.unwrap();
    assert_eq!(rows(&owner, &of_successor.id, &[]).await[0].display_name, "Ada");
    for import in [first, second] {
        let left = rows(&owner, &import.id, &[]).await;
        let left: Vec<_> = left.iter().map(|row| (&*row.email, &*row.display_name)).collect();
        assert_eq!(left, [("", ""), ("eve@example.com", "Eve")]);
    }
}

async fn an_erasure_finds_the_address_inside_a_refused_cell(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let theirs = [
        "Ada Byron <Ada@example.com>",
        "Ada [mailto:ada@example.com]",
        "Äda <Ａda@example.com>",
        "ada@example.com ada@home.example",
    ];
    let others = ["Näda <nada@example.com>", "Ada <ada@example.com.au>"];
    let lines = Vec::from_iter(theirs.iter().chain(&others).map(|it| format!("{it},Ada,?!")));
    let file = format!("email,name,role\neve@example.com,Eve,user\n{}", lines.join("\n"));
    let import = upload(&owner, &root, file).await.unwrap();
    wait(&owner, &import.id, State::Ready).await;

    let held = kernel::Time::UNIX_EPOCH..=fixture.now();
    erasure::erase_address(fixture.service.database.write(), "ada@example.com", held)
        .await
        .unwrap();
    let left = rows(&owner, &import.id, &[RowState::Refused]).await;
    let (cleared, kept) = left.split_at(theirs.len());
    for row in cleared {
        assert_eq!([&row.email, &row.display_name, &row.message], [""; 3]);
    }
    assert_eq!(Vec::from_iter(kept.iter().map(|it| &it.email)), others);
}

async fn only_inviters_see_an_import_and_it_is_deleted_after_thirty_days(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let approver = fixture.member("approver@example.com", &root, &["approver"]).await;
    assert_eq!(reason(upload(&approver, &root, people(1)).await), "PERMISSION_MISSING");
    let import = upload(&owner, &root, people(3)).await.unwrap();
    assert_eq!(reason(get(&approver, &import.id).await), "INVITATION_IMPORT_NOT_FOUND");
    let kept = upload(&owner, &root, people(1)).await.unwrap();
    let request = DeleteInvitationImportRequest { id: kept.id.clone(), ..Default::default() };
    owner.invitation_imports().delete_invitation_import(request).await.unwrap();

    fixture.pass(Duration::days(30) - Duration::minutes(1));
    super::expire::expire(&fixture.service).await.unwrap();
    let owner = fixture.person(&owner.email);
    assert_eq!(get(&owner, &import.id).await.unwrap().id, import.id);
    let request =
        ListInvitationImportsRequest { organisation_id: root.clone(), ..Default::default() };
    let listed = owner.invitation_imports().list_invitation_imports(request).await.unwrap();
    assert_eq!(listed.into_inner().invitation_imports.len(), 1);
    fixture.pass(Duration::minutes(1));
    super::expire::expire(&fixture.service).await.unwrap();
    assert_eq!(reason(get(&owner, &import.id).await), "INVITATION_IMPORT_NOT_FOUND");
    let left = invitation_import_row::Entity::find().count(fixture.service.database.read()).await;
    assert_eq!(left.unwrap(), 0);
}

async fn nobody_else_resumes_the_row_of_the_inviter(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let admin = fixture.member("admin@example.com", &root, &["admin"]).await;
    for (name, by, expected) in [("Hillside", &owner, (1, 1)), ("Oakwood", &admin, (2, 0))] {
        let school = fixture.organisation(&owner, name, &root).await;
        let file = "email,role\nAdmin@example.com,admin\nada@example.com,user\n";
        let id = upload(&admin, &school, file).await.unwrap().id;
        assert_eq!(wait(&admin, &id, State::Ready).await.invitable_rows, 2);
        let stop = "UPDATE invitation_imports SET state = 'stopped'";
        fixture.service.database.write().execute_unprepared(stop).await.unwrap();
        start(by, &id).await.unwrap();
        let import = wait(by, &id, State::Finished).await;
        assert_eq!((import.invited_rows, import.refused_rows), expected);
    }
}
