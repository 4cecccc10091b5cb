//! An offer gives the default role that it had when it was made.

use api::organisation::v1::*;
use sea_orm::ConnectionTrait as _;
use testkit::TestInfra;

use super::{Scene, texts};
use crate::{
    entity::{invitation, role},
    invitations::{
        invitation_imports::{
            run::run,
            tests::{rows, start, upload, wait},
        },
        join_links::tests::{create, use_link},
        tests::{accept, get, invite, policy, update},
    },
    testing::{TestService, reason},
    tree::organisations::tests::{move_organisation, preview},
};

testkit::on_both_databases!(
    a_later_default_changes_no_offer,
    an_offer_without_access_gains_none,
    a_stored_default_follows_only_its_replacement,
    an_import_gives_the_roles_of_its_preview,
    an_import_follows_no_key_that_was_created_again,
    an_import_stops_where_its_organisation_has_moved,
    the_offers_of_the_last_release_keep_their_default,
    the_default_application_leaves_out_withdrawn_access,
);

impl Scene {
    async fn set_default(&self, role: &str, assign_on_invite: bool) {
        let wanted =
            Application { default_role: role.to_owned(), assign_on_invite, ..Default::default() };
        let paths = ["default_role", "assign_on_invite"];
        self.change_application(&self.owner, wanted, &paths).await.unwrap();
    }

    async fn make_default_application(&self) {
        let id = self.payroll.parse().ok();
        policy(&self.fixture, &self.root, |policy| policy.default_application_id = id).await;
    }

    async fn link(&self) -> JoinLink {
        let request = CreateJoinLinkRequest {
            organisation_id: self.school.clone(),
            application_id: self.payroll.clone(),
            allowed_domains: texts(&["example.com"]),
            ..Default::default()
        };
        create(&self.owner, request).await.unwrap()
    }

    async fn enter(&self, link: &JoinLink, email: &str) {
        let gateway = self.fixture.account("gateway", "sessions.forward");
        use_link(&gateway, link, email, "").await.unwrap();
    }

    /// Uploads a file to the school, and waits for its preview.
    async fn preview(&self, file: &str) -> String {
        let id = upload(&self.owner, &self.school, file).await.unwrap().id;
        wait(&self.owner, &id, InvitationImportState::Ready).await.id
    }

    async fn run(&self, import: &str, end: InvitationImportState) -> InvitationImport {
        start(&self.owner, import).await.unwrap();
        wait(&self.owner, import, end).await
    }

    async fn pending(&self, email: &str) -> Invitation {
        let database = self.fixture.service.database.read();
        let school = self.school.parse().unwrap();
        let found = invitation::find_pending(database, school, email).await;
        let request = GetInvitationRequest { id: found.unwrap().id.to_string() };
        self.owner
            .invitations()
            .get_invitation(request)
            .await
            .unwrap()
            .into_inner()
            .invitation
            .unwrap()
    }

    /// Accepts the pending invitation of an address, and returns the roles in the application.
    async fn join(&self, email: &str) -> Vec<String> {
        let person = self.fixture.person(email);
        accept(&person, &self.pending(email).await.id).await.unwrap();
        self.access(&person, &self.school).await
    }

    async fn delete_role(&self, id: String, replacement: &str) -> String {
        let request =
            DeleteRoleRequest { id, replacement: replacement.to_owned(), ..Default::default() };
        reason(self.owner.roles().delete_role(request).await)
    }
}

async fn a_later_default_changes_no_offer(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, school, .. } = &scene;
    scene.offer(owner, school, "invited@example.com", "user", &[]).await;
    let edited = scene.offer(owner, school, "edited@example.com", "user", &[]).await;
    let mistyped = scene.offer(owner, school, "mistyped@example.com", "user", &[]).await;
    let link = scene.link().await;
    scene.enter(&link, "early@example.com").await;
    let viewer = fixture.member("viewer@example.com", school, &["user"]).await;
    scene.grant(&viewer, school, &["viewer"]).await.unwrap();
    scene.offer(owner, school, &viewer.email, "approver", &[]).await;

    scene.set_default("chief", true).await;
    scene.enter(&link, "late@example.com").await;
    update(owner, edited, &["personal_message", "application_id", "application_roles"])
        .await
        .unwrap();
    let email = "corrected@example.com".to_owned();
    let request = CorrectInvitationEmailRequest { id: mistyped.id, email, ..Default::default() };
    owner.invitations().correct_invitation_email(request).await.unwrap();
    let shown = scene.pending("invited@example.com").await;
    assert_eq!((&*shown.assigned_role_display_name, shown.application_roles.len()), ("user", 0));
    for name in ["invited", "edited", "corrected", "early", "late"] {
        assert_eq!(scene.join(&format!("{name}@example.com")).await, ["user"], "{name}");
    }
    assert_eq!(
        scene.join(&viewer.email).await,
        ["viewer"],
        "a default is for people without access"
    );

    policy(fixture, school, |policy| policy.approval_required = true).await;
    let bob = fixture.person("bob@example.com");
    let offer = scene.offer(&scene.ada, school, &bob.email, "user", &[]).await;
    accept(&bob, &offer.id).await.unwrap();
    scene.set_default("viewer", true).await;
    let id = get(owner, &offer.id).await.access_request_id;
    let request = ApproveAccessRequestRequest { id, ..Default::default() };
    owner.access_requests().approve_access_request(request).await.unwrap();
    assert_eq!(scene.access(&bob, school).await, ["chief"]);
}

async fn an_offer_without_access_gains_none(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.set_default("user", false).await;
    let offer = scene.offer(&scene.owner, &scene.school, "bob@example.com", "user", &[]).await;
    assert!(offer.gives_no_access);
    let link = scene.link().await;

    scene.set_default("chief", true).await;
    scene.enter(&link, "eve@example.com").await;
    for email in ["bob@example.com", "eve@example.com"] {
        assert!(scene.pending(email).await.gives_no_access, "{email}");
        assert_eq!(scene.join(email).await, [""; 0], "{email}");
    }
}

async fn a_stored_default_follows_only_its_replacement(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, school, payroll, .. } = &scene;
    scene.set_default("viewer", true).await;
    scene.offer(owner, school, "bob@example.com", "user", &[]).await;
    let link = scene.link().await;
    scene.set_default("chief", true).await;

    let among = role::of_application(payroll.parse().unwrap());
    let viewer = role::find_stored(fixture.service.database.read(), among, "viewer").await;
    let viewer = viewer.unwrap().unwrap().iter().next().unwrap().id.to_string();
    assert_eq!(scene.delete_role(viewer.clone(), "").await, "ROLE_HELD");
    assert_eq!(scene.delete_role(viewer, "user").await, "OK");
    assert_eq!(scene.join("bob@example.com").await, ["user"]);
    let link = owner.join_links().get_join_link(GetJoinLinkRequest { id: link.id }).await;
    assert_eq!(link.unwrap().into_inner().join_link.unwrap().state(), JoinLinkState::Revoked);
}

async fn an_import_gives_the_roles_of_its_preview(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let without_application = scene.preview("email\nplain@example.com").await;
    scene.make_default_application().await;
    let with_application = scene.preview("email\nbob@example.com").await;

    policy(&scene.fixture, &scene.root, |policy| policy.default_role = "admin".to_owned()).await;
    scene.set_default("chief", true).await;
    for import in [without_application, with_application] {
        assert_eq!(scene.run(&import, InvitationImportState::Finished).await.invited_rows, 1);
    }
    let plain = scene.pending("plain@example.com").await;
    assert_eq!((plain.roles, &*plain.application_id), (texts(&["user"]), ""));
    assert_eq!(scene.pending("bob@example.com").await.roles, ["user"]);
    assert_eq!(scene.join("bob@example.com").await, ["user"]);
}

async fn an_import_follows_no_key_that_was_created_again(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let clerk = scene.create_role("clerk", &["organisations.read"]).await;
    let import = scene.preview("email,role\nbob@example.com,clerk\neve@example.com,user").await;
    assert_eq!(scene.delete_role(clerk, "").await, "OK");
    scene.create_role("clerk", &["organisations.read", "members.remove"]).await;

    assert_eq!(scene.run(&import, InvitationImportState::Finished).await.invited_rows, 1);
    let refused = rows(&scene.owner, &import, &[InvitationImportRowState::Refused]).await;
    assert_eq!((&*refused[0].email, &*refused[0].reason), ("bob@example.com", "ROLE_NOT_FOUND"));
}

async fn an_import_stops_where_its_organisation_has_moved(test_infra: TestInfra) {
    let fixture = TestService::of_depth(test_infra, 3).await;
    let (owner, root) = fixture.root("Trust").await;
    let school = fixture.organisation(&owner, "School", &root).await;
    let region = fixture.organisation(&owner, "Region", &root).await;
    let of_school = upload(&owner, &school, "email\nbob@example.com").await.unwrap().id;
    let column =
        InvitationImportColumn { name: "organisation".to_owned(), header: "school".to_owned() };
    let request = CreateInvitationImportRequest {
        organisation_id: root,
        content: "email,school\nada@example.com,School\neve@example.com,Region".into(),
        columns: vec![column],
        ..Default::default()
    };
    let of_trust = owner.invitation_imports().create_invitation_import(request).await.unwrap();
    let of_trust = of_trust.into_inner().invitation_import.unwrap().id;
    for id in [&of_school, &of_trust] {
        wait(&owner, id, InvitationImportState::Ready).await;
    }
    let etag = preview(&owner, &school, &region).await.unwrap().etag;
    move_organisation(&owner, &school, &region, &etag).await.unwrap();

    start(&owner, &of_school).await.unwrap();
    let stopped = wait(&owner, &of_school, InvitationImportState::Stopped).await;
    assert_eq!((&*stopped.stop_reason, stopped.invited_rows), ("ORGANISATION_MOVED", 0));
    start(&owner, &of_trust).await.unwrap();
    assert_eq!(wait(&owner, &of_trust, InvitationImportState::Finished).await.invited_rows, 1);
    let refused = rows(&owner, &of_trust, &[InvitationImportRowState::Refused]).await;
    assert_eq!(
        (&*refused[0].email, &*refused[0].reason),
        ("ada@example.com", "ORGANISATION_MOVED")
    );
}

/// 0.6.0 knows no column for the default, so its statements leave that empty or unchanged.
async fn the_offers_of_the_last_release_keep_their_default(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, school, .. } = &scene;
    let database = fixture.service.database.write();
    let execute = async |sql: &str| database.execute_unprepared(sql).await.unwrap();
    let insert_again = async |table: &str| {
        execute(&format!(
            "CREATE TABLE copied AS SELECT * FROM {table};
            UPDATE copied SET default_application_role = NULL;
            DELETE FROM {table};
            INSERT INTO {table} SELECT * FROM copied;
            DROP TABLE copied"
        ))
        .await;
    };
    let link = scene.link().await;
    insert_again("join_links").await;
    scene.set_default("viewer", true).await;
    scene.enter(&link, "visitor@example.com").await;
    scene.offer(owner, school, "invited@example.com", "user", &[]).await;
    scene.offer(owner, school, "edited@example.com", "user", &["chief"]).await;
    insert_again("invitations").await;
    execute("UPDATE invitations SET application_roles = ''").await;
    scene.make_default_application().await;
    let import = scene.preview("email\nlisted@example.com").await;
    execute(
        "UPDATE invitation_import_rows SET default_application_id = NULL, default_application_role = NULL",
    )
    .await;
    while run(&fixture.service).await.unwrap() {}

    scene.set_default("chief", true).await;
    scene.run(&import, InvitationImportState::Finished).await;
    assert_eq!(scene.join("visitor@example.com").await, ["user"]);
    for name in ["invited", "edited", "listed"] {
        assert_eq!(scene.join(&format!("{name}@example.com")).await, ["viewer"], "{name}");
    }
}

async fn the_default_application_leaves_out_withdrawn_access(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, root, school, payroll, .. } = &scene;
    scene.make_default_application().await;
    let office = fixture.organisation(owner, "Office", root).await;
    for (name, place, expected) in
        [("there", school, ""), ("above", root, ""), ("beside", &office, payroll)]
    {
        let person = fixture.member(&format!("{name}@example.com"), place, &["user"]).await;
        scene.grant(&person, place, &["user"]).await.unwrap();
        scene.withdraw(&person, place).await;
        let invited = invite(owner, school, &person.email, &["approver"]).await;
        assert_eq!(invited.unwrap().application_id, expected, "{name}");
    }
    assert_eq!(scene.join("there@example.com").await, [""; 0]);
}
