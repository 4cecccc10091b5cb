//! Real changes after a backup of the embedded database, and their replay.

use std::sync::Arc;

use api::{
    identity::v1::{UserChange, UserStatus},
    operations::v1::{ProtectResourceRequest, RotateResourceSecretsRequest},
    organisation::v1::*,
};
use kernel::{Duration, Uuid};
use sea_orm::ConnectionTrait as _;
use testkit::TestInfra;

use super::{
    super::{Entry, Loss, mask},
    export, read,
};
use crate::{
    applications::{bookings::tests as bookings, tests as applications},
    data_care::root_deletions::tests::{cancel, schedule},
    directory_groups::groups::tests::{create_mapping, delete_mapping},
    foundation::{audit::chain::hash, grants::Member},
    testing::{Account, TestService, reason},
};

struct Scene {
    fixture: TestService,
    operator: Account,
    owner: Account,
    root: String,
    records: Vec<AuditRecord>,
}

impl Scene {
    async fn new() -> Self {
        let fixture = TestService::of_depth(TestInfra::sqlite().await, 3).await;
        let (owner, root) = fixture.root("Trust").await;
        Self { operator: fixture.operator(), fixture, owner, root, records: Vec::new() }
    }

    async fn member(&self, name: &str, roles: &[&str]) -> Account {
        self.fixture.member(&format!("{name}@example.com"), &self.root, roles).await
    }

    async fn back_up(&self) {
        let folder = self.fixture.test_infra.folder().join("backup");
        std::fs::create_dir(&folder).unwrap();
        let copy = format!("VACUUM INTO '{}/organisation.db'", folder.display());
        self.execute(&copy).await;
    }

    async fn restore(&mut self) {
        self.records = export(&self.fixture).await;
        let url = db::DatabaseUrl::Sqlite(self.fixture.test_infra.folder().join("backup"));
        Arc::make_mut(&mut self.fixture.test_infra.infra.settings).database_url = url;
        self.fixture.restart_after(Duration::seconds(1)).await;
        self.operator = self.fixture.operator();
    }

    /// Returns the kind of each change that was due, or the reason of its refusal.
    async fn replay(&self, is_dry_run: bool) -> String {
        let replay = read(&self.fixture, &self.records, is_dry_run).await.unwrap();
        let mut outcomes = Vec::new();
        for (loss, entry) in replay.losses() {
            match Box::pin(replay.repeat(loss, entry)).await {
                Ok(false) => {}
                Ok(true) => {
                    outcomes.extend(format!("{loss:?}").split(['(', ' ']).next().map(str::to_owned))
                }
                refused => outcomes.push(reason(refused)),
            }
        }
        outcomes.join(" ")
    }

    async fn held(&self, who: &Account) -> String {
        let database = self.fixture.service.database.read();
        let member = Member::read(database, who.id, self.root.parse().unwrap()).await.unwrap();
        let holding = member.map(|it| it.holding().clone()).unwrap_or_default();
        let access = String::from_iter(holding.access.values().map(|it| format!(" +{}", it.roles)));
        format!("{}{access}{}", holding.roles, if holding.is_suspended { " suspended" } else { "" })
    }

    async fn set_roles(&self, who: &Account, roles: &[&str]) {
        let membership = Some(Membership {
            organisation_id: self.root.clone(),
            user_id: who.id.to_string(),
            roles: roles.iter().map(ToString::to_string).collect(),
            ..Default::default()
        });
        let request = UpdateMembershipRequest {
            membership,
            update_mask: mask("roles"),
            ..Default::default()
        };
        self.operator.memberships().update_membership(request).await.unwrap();
    }

    async fn grant(&self, application: &str, who: &Account, roles: &[&str]) {
        let request = applications::grant(application, &self.root, who, roles);
        self.operator.applications().grant_application_access(request).await.unwrap();
    }

    async fn remove(&self, who: &Account) {
        let request = RemoveMembershipRequest {
            organisation_id: self.root.clone(),
            user_id: who.id.to_string(),
            ..Default::default()
        };
        self.operator.memberships().remove_membership(request).await.unwrap();
    }

    async fn withdraw(&self, application: &str, who: &Account) {
        let request = WithdrawApplicationAccessRequest {
            application_id: application.to_owned(),
            organisation_id: self.root.clone(),
            user_id: who.id.to_string(),
            ..Default::default()
        };
        self.operator.applications().withdraw_application_access(request).await.unwrap();
    }

    async fn undo_removal(&self, who: &Account) {
        let request = RestoreMembershipRequest {
            organisation_id: self.root.clone(),
            user_id: who.id.to_string(),
            ..Default::default()
        };
        self.operator.memberships().restore_membership(request).await.unwrap();
    }

    async fn execute(&self, sql: &str) {
        self.fixture.service.database.write().execute_unprepared(sql).await.unwrap();
    }

    async fn move_member(&self, who: &Account, from: &str, to: &str) {
        let request = MoveMembershipRequest {
            organisation_id: from.to_owned(),
            user_id: who.id.to_string(),
            new_organisation_id: to.to_owned(),
            ..Default::default()
        };
        self.operator.memberships().move_membership(request).await.unwrap();
    }

    async fn suspend(&self, who: &Account) {
        let request = SuspendMembershipRequest {
            organisation_id: self.root.clone(),
            user_id: who.id.to_string(),
            ..Default::default()
        };
        self.operator.memberships().suspend_membership(request).await.unwrap();
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_cancellation_is_repeated_and_a_deletion_left_to_the_owner() {
    let mut scene = Scene::new().await;
    let (_, other) = scene.fixture.root("Other").await;
    schedule(&scene.fixture, &scene.root).await;
    scene.back_up().await;
    scene.fixture.pass(Duration::seconds(1));
    assert_eq!(cancel(&scene.operator, &scene.root).await, "OK");
    schedule(&scene.fixture, &other).await;
    scene.restore().await;

    assert_eq!(scene.replay(false).await, "DeletionCancellation Archiving Task");
    schedule(&scene.fixture, &scene.root).await;
    assert_eq!(scene.replay(false).await, "Task", "a later deletion stays");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn members_lose_their_rights_again_and_gain_none() {
    let mut scene = Scene::new().await;
    let wiki = applications::create(&scene.owner, &scene.root).await.id;
    applications::add_role(&scene.fixture, &wiki, "chief", false).await;
    let removed = scene.member("removed", &["user"]).await;
    let suspended = scene.member("suspended", &["user"]).await;
    let reduced = scene.member("reduced", &["admin", "user"]).await;
    let demoted = scene.member("demoted", &["admin"]).await;
    let promoted = scene.member("promoted", &["user"]).await;
    scene.grant(&wiki, &reduced, &["chief", "user"]).await;
    scene.grant(&wiki, &scene.owner, &["user"]).await;
    scene.remove(&scene.operator).await;
    scene.back_up().await;

    scene.suspend(&removed).await;
    scene.remove(&removed).await;
    scene.suspend(&suspended).await;
    scene.set_roles(&reduced, &["approver", "user"]).await;
    scene.grant(&wiki, &reduced, &["user"]).await;
    scene.set_roles(&demoted, &["user"]).await;
    scene.set_roles(&promoted, &["owner"]).await;
    scene.remove(&scene.owner).await;
    let newcomer = scene.member("newcomer", &["user"]).await;
    scene.suspend(&newcomer).await;
    scene.restore().await;

    let before = export(&scene.fixture).await;
    assert!(scene.replay(true).await.contains("Rights"));
    assert_eq!(export(&scene.fixture).await, before);
    let outcomes = "MemberSuspension MemberSuspension LAST_OWNER Rights Rights FailedPrecondition";
    assert_eq!(scene.replay(false).await, outcomes);
    for (who, held) in [
        (&scene.owner, "owner"),
        (&removed, ""),
        (&suspended, "user suspended"),
        (&reduced, "user +user"),
        (&demoted, "admin suspended"),
        (&promoted, "user"),
    ] {
        assert_eq!(scene.held(who).await, held, "{}", who.email);
    }
    let written = export(&scene.fixture).await.split_off(before.len());
    assert!(written.iter().any(|it| it.action == "members.remove"));
    assert!(written.iter().all(|it| it.actor_kind() == ActorKind::Usher && it.actor_id.is_empty()));

    // A second run completes the first, and leaves new grants alone.
    scene.member("removed", &["user"]).await;
    scene.member("newcomer", &["user"]).await;
    scene.set_roles(&reduced, &["admin"]).await;
    scene.grant(&wiki, &reduced, &["chief"]).await;
    scene.set_roles(&demoted, &["user"]).await;
    scene.set_roles(&promoted, &["owner"]).await;
    assert_eq!(scene.replay(false).await, "Rights");
    assert_eq!(scene.held(&scene.owner).await, "");
    assert_eq!(scene.replay(false).await, "");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn invitations_applications_roles_and_organisations_end_again() {
    let mut scene = Scene::new().await;
    let Scene { fixture, owner, root, .. } = &scene;
    let school = fixture.organisation(owner, "School", root).await;
    let wiki = applications::create(owner, root).await.id;
    let revoked = fixture.invite(owner, &school, "revoked@example.com").await;
    let invitees = ["left", "stayed"].map(|name| fixture.person(&format!("{name}@example.com")));
    let mut accepted = Vec::new();
    for who in &invitees {
        accepted.push(fixture.invite(owner, root, &who.email).await);
    }
    let decliner = fixture.person("declined@example.com");
    let declined = fixture.invite(owner, root, &decliner.email).await;
    let permissions = |other: &str| vec!["organisations.read".to_owned(), other.to_owned()];
    let mut roles = Vec::new();
    for key in ["clerk", "unused"] {
        let request = CreateRoleRequest {
            organisation_id: root.clone(),
            key: key.to_owned(),
            display_name: key.to_owned(),
            permissions: permissions("audit.read"),
            ..Default::default()
        };
        roles.extend(owner.roles().create_role(request).await.unwrap().into_inner().role);
    }
    scene.back_up().await;

    let request = RevokeInvitationRequest { id: revoked, ..Default::default() };
    owner.invitations().revoke_invitation(request).await.unwrap();
    for (who, id) in invitees.iter().zip(accepted.clone()) {
        let request = AcceptInvitationRequest { id, ..Default::default() };
        who.invitations().accept_invitation(request).await.unwrap();
    }
    scene.remove(&invitees[0]).await;
    let request = DeclineInvitationRequest { id: declined, ..Default::default() };
    decliner.invitations().decline_invitation(request).await.unwrap();
    let request = RemoveApplicationRequest { id: wiki, ..Default::default() };
    owner.applications().remove_application(request).await.unwrap();
    let role = Some(Role { permissions: permissions("members.read"), ..roles[0].clone() });
    let request =
        UpdateRoleRequest { role, update_mask: mask("permissions"), ..Default::default() };
    owner.roles().update_role(request).await.unwrap();
    let request = DeleteRoleRequest { id: roles[1].id.clone(), ..Default::default() };
    owner.roles().delete_role(request).await.unwrap();
    let request = ArchiveOrganisationRequest { id: school, ..Default::default() };
    owner.organisations().archive_organisation(request).await.unwrap();
    let request = SuspendOrganisationRequest { id: scene.root.clone(), ..Default::default() };
    scene.operator.organisations().suspend_organisation(request).await.unwrap();
    scene.restore().await;

    let outcomes = "Revocation Acceptance Decline ApplicationRemoval Permissions RoleDeletion \
        Archiving RootSuspension";
    assert_eq!(scene.replay(true).await, outcomes);
    assert_eq!(scene.replay(false).await, outcomes);
    assert_eq!(scene.replay(false).await, "");
    assert_eq!(
        export(&scene.fixture).await.iter().filter(|it| it.target_id == accepted[0]).count(),
        2
    );
    let request = GetRoleRequest { id: roles[0].id.clone() };
    let role = scene.operator.roles().get_role(request).await.unwrap().into_inner().role;
    assert_eq!(role.unwrap().permissions, ["organisations.read"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_dry_run_lists_no_role_of_an_application_that_it_would_remove() {
    let mut scene = Scene::new().await;
    let wiki = applications::create(&scene.owner, &scene.root).await.id;
    applications::add_role(&scene.fixture, &wiki, "chief", false).await;
    let roles = crate::entity::role::of_application(wiki.parse().unwrap());
    let roles = roles.all(scene.fixture.service.database.read()).await.unwrap();
    let chief = roles.iter().find(|it| it.key == "chief").unwrap().id;
    let ada = scene.member("ada", &["user"]).await;
    scene.grant(&wiki, &ada, &["chief", "user"]).await;
    scene.back_up().await;
    scene.grant(&wiki, &ada, &["user"]).await;
    let deletion = DeleteRoleRequest { id: chief.to_string(), ..Default::default() };
    scene.owner.roles().delete_role(deletion).await.unwrap();
    let removal = RemoveApplicationRequest { id: wiki, ..Default::default() };
    scene.owner.applications().remove_application(removal).await.unwrap();
    scene.restore().await;
    for is_dry_run in [true, false] {
        assert_eq!(scene.replay(is_dry_run).await, "ApplicationRemoval");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_roles_of_groups_go_again_or_are_reported() {
    let mut scene = Scene::new().await;
    let Scene { fixture, operator, root, .. } = &scene;
    let directory = fixture.directory().await;
    let crowd = Vec::from_iter((1..=20).map(|it| Uuid::from_u128(it << 64)));
    let mut people = Vec::new();
    let mut groups = Vec::new();
    let mut mappings = Vec::new();
    for name in ["left", "unmapped", "deleted", "crowded", "deactivated", "unnamed"] {
        let who = fixture.person(&format!("{name}@example.com"));
        fixture.provision(&who, directory, true).await;
        groups.push(fixture.group(directory, name, &[who.id]).await);
        let mapping = GroupMapping {
            directory_id: directory.to_string(),
            group_name: name.to_owned(),
            organisation_id: root.clone(),
            roles: vec!["user".to_owned()],
            ..Default::default()
        };
        mappings.extend(create_mapping(operator, mapping, false).await.unwrap().group_mapping);
        people.push(who);
    }
    fixture.regroup(directory, &groups[3], &crowd, &[]).await;
    scene.back_up().await;

    fixture.regroup(directory, &groups[0], &[], &[people[0].id]).await;
    delete_mapping(operator, &mappings[1].id, false).await.unwrap();
    let request = DeleteGroupRequest { directory_id: directory.to_string(), id: groups[2].clone() };
    fixture.identity().groups().delete_group(request).await.unwrap();
    fixture.regroup(directory, &groups[3], &[], &[crowd, vec![people[3].id]].concat()).await;
    fixture.provision(&people[4], directory, false).await;
    fixture.regroup(directory, &groups[5], &[], &[people[5].id]).await;
    scene.restore().await;
    // Release 0.3.0 only counts the leavers of a large change.
    let unnamed = scene.records.iter_mut().rfind(|it| it.target_id == groups[5]).unwrap();
    unnamed.details.retain(|it| !it.starts_with("removed_ids"));
    let mut last_hash = scene.records[0].previous_hash.clone();
    for record in &mut scene.records {
        record.previous_hash = last_hash;
        record.hash = hash(record).to_vec();
        last_hash = record.hash.clone();
    }

    assert_eq!(
        scene.replay(false).await,
        format!("MappingDeletion GroupDeletion {}ROLE_FROM_GROUP", "GroupMember ".repeat(22))
    );
    for who in &people[..4] {
        assert_eq!(scene.held(who).await, "", "{}", who.email);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_rotation_after_a_restore_repeats_no_webhook_secret() {
    let mut scene = Scene::new().await;
    let id = applications::create(&scene.owner, &scene.root).await.id;
    let rotate = async |by: &Account| {
        let request = RotateCallbackSecretRequest { id: id.clone(), ..Default::default() };
        by.applications().rotate_callback_secret(request).await.unwrap().into_inner()
    };
    scene.back_up().await;
    let lost = [rotate(&scene.operator).await, rotate(&scene.operator).await];
    assert_ne!(lost[0], lost[1]);
    scene.fixture.pass(Duration::seconds(1));
    scene.restore().await;
    assert!(!lost.contains(&rotate(&scene.operator).await));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn invitations_accepted_before_a_late_replay_are_reported() {
    let mut scene = Scene::new().await;
    let mut offers = Vec::new();
    for name in ["revoked", "left", "limited", "stayed"] {
        let who = scene.fixture.person(&format!("{name}@example.com"));
        let id = scene.fixture.invite(&scene.owner, &scene.root, &who.email).await;
        offers.push((who, AcceptInvitationRequest { id, ..Default::default() }));
    }
    scene.back_up().await;

    let request = RevokeInvitationRequest { id: offers[0].1.id.clone(), ..Default::default() };
    scene.owner.invitations().revoke_invitation(request).await.unwrap();
    for (who, request) in &offers[1..] {
        who.invitations().accept_invitation(request.clone()).await.unwrap();
    }
    scene.remove(&offers[1].0).await;
    let membership = Some(Membership {
        organisation_id: scene.root.clone(),
        user_id: offers[2].0.id.to_string(),
        expires_at: Some(api::timestamp(scene.fixture.now() + Duration::days(1))),
        ..Default::default()
    });
    let request = UpdateMembershipRequest {
        membership,
        update_mask: mask("expires_at"),
        ..Default::default()
    };
    scene.owner.memberships().update_membership(request).await.unwrap();
    scene.restore().await;

    assert_eq!(scene.replay(true).await, "Revocation Acceptance Acceptance");
    for (who, request) in offers {
        scene.fixture.renew(&who).invitations().accept_invitation(request).await.unwrap();
    }
    assert_eq!(scene.replay(false).await, ["FailedPrecondition"; 3].join(" "));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leaver_loses_all_invitations_from_before_the_restore() {
    let mut scene = Scene::new().await;
    let Scene { fixture, owner, root, .. } = &scene;
    let school = fixture.organisation(owner, "School", root).await;
    let ada = fixture.person("ada@example.com");
    fixture.invite(owner, root, &ada.email).await;
    fixture.invite(owner, &school, &ada.email).await;
    fixture.invite(owner, root, "bob@example.com").await;
    scene.back_up().await;
    fixture.organisation(owner, "Lost", root).await;
    scene.restore().await;

    let replay = read(&scene.fixture, &scene.records, false).await.unwrap();
    assert_eq!(replay.revoke_invitations(ada.id).await.unwrap(), 2);
    scene.fixture.invite(&scene.operator, &school, &ada.email).await;
    assert_eq!(replay.revoke_invitations(ada.id).await.unwrap(), 0);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_owner_whose_account_is_suspended_again_does_not_count() {
    let mut scene = Scene::new().await;
    let directory = scene.fixture.directory().await;
    let leaver = scene.member("leaver", &["owner"]).await;
    scene.fixture.provision(&leaver, directory, true).await;
    scene.remove(&scene.operator).await;
    scene.back_up().await;

    scene.member("successor", &["owner"]).await;
    scene.fixture.provision(&leaver, directory, false).await;
    scene.suspend(&scene.owner).await;
    scene.remove(&scene.owner).await;
    scene.restore().await;

    assert_eq!(scene.replay(false).await, "LAST_OWNER LAST_OWNER");
    let replay = read(&scene.fixture, &scene.records, false).await.unwrap();
    let erased = Box::pin(replay.repeat(&Loss::Erasure(scene.owner.id), &Entry::default())).await;
    assert_eq!(reason(erased), "LAST_OWNER");
    assert_eq!(scene.held(&scene.owner).await, "owner");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_lost_rotation_and_protection_are_listed_and_applied_again() {
    let mut scene = Scene::new().await;
    let request = CreateApplicationRequest {
        resource_key: "wiki".to_owned(),
        ..applications::new(&scene.root)
    };
    let created = scene.fixture.provisioning().applications().create_application(request).await;
    let id = created.unwrap().into_inner().application.unwrap().id;
    let secret = "1".repeat(32);
    let apply = async |fixture: &TestService| {
        let mut keys = fixture.provisioning().resource_keys();
        let kind = "application".to_owned();
        let request =
            ProtectResourceRequest { kind: kind.clone(), resource_id: id.clone(), protected: true };
        keys.protect_resource(request).await.unwrap();
        let request = RotateResourceSecretsRequest {
            kind,
            resource_id: id.clone(),
            secret_version: 1,
            client_secret: secret.clone(),
            ..Default::default()
        };
        keys.rotate_resource_secrets(request).await.unwrap();
    };
    scene.back_up().await;
    apply(&scene.fixture).await;
    scene.restore().await;

    let replay = read(&scene.fixture, &scene.records, true).await.unwrap();
    let tasks = String::from_iter(replay.losses().iter().map(|(loss, _)| loss.to_string()));
    assert!(
        tasks.contains("rotate the client secret") && tasks.contains("check the settings"),
        "{tasks}"
    );
    assert!(!applications::is_authenticated(&scene.fixture, &id, &secret).await);
    apply(&scene.fixture).await;
    assert!(applications::is_authenticated(&scene.fixture, &id, &secret).await);
    let request = RemoveApplicationRequest { id, ..Default::default() };
    let owner = scene.fixture.renew(&scene.owner);
    assert_eq!(
        reason(owner.applications().remove_application(request).await),
        "RESOURCE_PROTECTED"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_reissue_after_a_replay_revives_no_replaced_link() {
    let mut scene = Scene::new().await;
    let id = scene.fixture.invite(&scene.owner, &scene.root, "ada@example.com").await;
    let reissue = async |by: &Account| {
        let request = ReissueInvitationRequest { id: id.clone(), ..Default::default() };
        let response = by.invitations().reissue_invitation(request).await.unwrap();
        response.into_inner().invitation.unwrap().issue
    };
    scene.back_up().await;
    assert_eq!([reissue(&scene.owner).await, reissue(&scene.owner).await], [2, 3]);
    scene.restore().await;

    assert_eq!(scene.replay(false).await, "Task");
    assert_eq!(reissue(&scene.fixture.renew(&scene.owner)).await, 4);
    assert_eq!(scene.replay(false).await, "");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_reviews_removal_is_repeated_and_a_kept_member_is_asked_again() {
    use AccessReviewDecision::{Gone, Keep, Remove};

    use crate::requests_and_reviews::access_reviews::tests::{create, decide, item_of, new};
    let mut scene = Scene::new().await;
    let ada = scene.member("ada", &["user"]).await;
    let bob = scene.member("bob", &["user"]).await;
    let id = create(&scene.owner, new(&scene.fixture, &scene.root)).await.unwrap().id;
    scene.back_up().await;
    scene.fixture.pass(Duration::seconds(1));
    for (who, decision) in [(&ada, Remove), (&bob, Keep)] {
        let item = item_of(&scene.owner, &id, who).await;
        assert_eq!(decide(&scene.owner, &id, &[&item], decision).await, "OK");
    }
    scene.restore().await;
    assert_eq!(scene.held(&ada).await, "user");

    assert_eq!(scene.replay(false).await, "Rights Task");
    assert_eq!(scene.held(&ada).await, "");
    assert_eq!(item_of(&scene.operator, &id, &ada).await.decision(), Gone);
    assert!(item_of(&scene.operator, &id, &bob).await.is_pending);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_dry_run_revokes_no_invitation_twice() {
    let mut scene = Scene::new().await;
    let [ada, bob] = ["ada@example.com", "bob@example.com"].map(|it| scene.fixture.person(it));
    for who in [&ada, &bob] {
        scene.fixture.invite(&scene.owner, &scene.root, &who.email).await;
    }
    scene.back_up().await;
    scene.fixture.pass(Duration::seconds(1));
    scene.fixture.set_account_status(&ada, UserStatus::Disposed);
    scene.fixture.delete_account(&ada);
    scene.fixture.report_account(&ada, ada.id, UserChange::Erased).await;
    scene.restore().await;

    for is_dry_run in [true, false] {
        assert_eq!(scene.replay(is_dry_run).await, "Erasure");
        let replay = read(&scene.fixture, &scene.records, is_dry_run).await.unwrap();
        for count in [1, 0] {
            assert_eq!(replay.revoke_invitations(bob.id).await.unwrap(), count);
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_move_is_listed_until_it_is_repeated() {
    let mut scene = Scene::new().await;
    let Scene { fixture, owner, root, .. } = &scene;
    let hill = fixture.organisation(owner, "Hillside", root).await;
    let oak = fixture.organisation(owner, "Oakwood", root).await;
    let ada = fixture.member("ada@example.com", &hill, &["user"]).await;
    scene.back_up().await;
    scene.move_member(&ada, &hill, &oak).await;
    scene.move_member(&ada, &oak, root).await;
    scene.restore().await;

    for is_dry_run in [true, false] {
        assert_eq!(scene.replay(is_dry_run).await, "Rights Addition");
    }
    let request = RestoreMembershipRequest {
        organisation_id: hill.clone(),
        user_id: ada.id.to_string(),
        ..Default::default()
    };
    scene.operator.memberships().restore_membership(request).await.unwrap();
    scene.move_member(&ada, &hill, &scene.root).await;
    assert_eq!(scene.replay(false).await, "");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_suspension_moves_with_its_member() {
    let mut scene = Scene::new().await;
    let Scene { fixture, owner, root, .. } = &scene;
    let hill = fixture.organisation(owner, "Hillside", root).await;
    let ada = scene.member("ada", &["user"]).await;
    let bob = scene.member("bob", &["user"]).await;
    let eve = scene.member("eve", &["user"]).await;
    scene.back_up().await;
    scene.suspend(&bob).await;
    scene.suspend(&eve).await;
    for who in [&ada, &bob, &eve] {
        scene.move_member(who, root, &hill).await;
    }
    let request = SuspendMembershipRequest {
        organisation_id: hill.clone(),
        user_id: ada.id.to_string(),
        ..Default::default()
    };
    owner.memberships().suspend_membership(request).await.unwrap();
    let request = ResumeMembershipRequest {
        organisation_id: hill.clone(),
        user_id: eve.id.to_string(),
        ..Default::default()
    };
    owner.memberships().resume_membership(request).await.unwrap();
    for who in [&ada, &bob, &eve] {
        scene.move_member(who, &hill, root).await;
    }
    scene.restore().await;

    assert_eq!(scene.replay(false).await, "MemberSuspension MemberSuspension");
    assert_eq!(scene.held(&ada).await, "user suspended");
    assert_eq!(scene.held(&bob).await, "user suspended");
    assert_eq!(scene.held(&eve).await, "user");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_booking_is_cancelled_again_unless_it_was_renewed() {
    let mut scene = Scene::new().await;
    let staff = scene.fixture.platform_owner().await;
    let lost = bookings::create_limited(&staff).await;
    let renewed = bookings::create_limited(&staff).await;
    for id in [&lost, &renewed] {
        bookings::book(&staff, id, &scene.root).await.unwrap();
    }
    let ada = scene.member("ada", &["user"]).await;
    applications::add_role(&scene.fixture, &lost, "clerk", true).await;
    let root = scene.root.clone();
    let grant = |roles: &[&str]| applications::grant(&lost, &root, &ada, roles);
    staff.applications().grant_application_access(grant(&["clerk", "user"])).await.unwrap();
    scene.back_up().await;
    staff.applications().grant_application_access(grant(&["user"])).await.unwrap();
    for id in [&lost, &renewed] {
        bookings::cancel(&staff, id, &scene.root).await.unwrap();
    }
    bookings::book(&staff, &renewed, &scene.root).await.unwrap();
    scene.restore().await;

    assert_eq!(scene.replay(false).await, "Rights Booking");
    assert_eq!(scene.held(&ada).await, "user +user", "the next booking brings back no lost role");
    assert_eq!(scene.replay(false).await, "");
    let left = bookings::list(&scene.fixture.renew(&staff), "", &scene.root).await.unwrap();
    assert_eq!(Vec::from_iter(left.into_iter().map(|it| it.application_id)), [renewed]);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_demotion_is_repeated_if_the_backup_lacks_the_booking() {
    let mut scene = Scene::new().await;
    let staff = scene.fixture.platform_owner().await;
    let id = bookings::create_limited(&staff).await;
    let root = scene.root.clone();
    bookings::book(&staff, &id, &root).await.unwrap();
    let ada = scene.member("ada", &["user"]).await;
    applications::add_role(&scene.fixture, &id, "clerk", true).await;
    let grant = |roles: &[&str]| applications::grant(&id, &root, &ada, roles);
    staff.applications().grant_application_access(grant(&["clerk", "user"])).await.unwrap();
    bookings::cancel(&staff, &id, &root).await.unwrap();
    scene.back_up().await;
    bookings::book(&staff, &id, &root).await.unwrap();
    staff.applications().grant_application_access(grant(&["user"])).await.unwrap();
    scene.restore().await;

    assert_eq!(scene.replay(false).await, "Rights");
    assert_eq!(scene.held(&ada).await, "user +user");
    assert_eq!(scene.replay(false).await, "");
    let left = bookings::list(&scene.fixture.renew(&staff), "", &root).await.unwrap();
    assert!(left.is_empty(), "the replay books nothing");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_correction_and_a_withdrawal_are_listed() {
    let mut scene = Scene::new().await;
    let wrong = scene.fixture.invite(&scene.owner, &scene.root, "bop@example.com").await;
    let ada = scene.member("ada", &["user"]).await;
    let request = CreateAccessRequestRequest {
        organisation_id: scene.root.clone(),
        application_id: applications::create(&scene.owner, &scene.root).await.id,
        ..Default::default()
    };
    let created = ada.access_requests().create_access_request(request).await.unwrap();
    let id = created.into_inner().access_request.unwrap().id;
    scene.back_up().await;
    let email = "bob@example.com".to_owned();
    let correction = CorrectInvitationEmailRequest { id: wrong, email, ..Default::default() };
    scene.owner.invitations().correct_invitation_email(correction).await.unwrap();
    let withdrawal = WithdrawAccessRequestRequest { id, ..Default::default() };
    ada.access_requests().withdraw_access_request(withdrawal.clone()).await.unwrap();
    scene.restore().await;

    assert_eq!(scene.replay(false).await, "Revocation Task Task");
    scene.fixture.renew(&ada).access_requests().withdraw_access_request(withdrawal).await.unwrap();
    assert_eq!(scene.replay(false).await, "Task");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_withdrawal_is_repeated_for_a_removed_member() {
    let mut scene = Scene::new().await;
    let ada = scene.member("ada", &["user"]).await;
    let wiki = applications::create(&scene.owner, &scene.root).await.id;
    scene.grant(&wiki, &ada, &["user"]).await;
    scene.remove(&ada).await;
    scene.back_up().await;
    scene.withdraw(&wiki, &ada).await;
    scene.restore().await;

    assert_eq!(scene.replay(false).await, "Rights");

    assert_eq!(scene.replay(false).await, "");
    scene.undo_removal(&ada).await;
    assert_eq!(scene.held(&ada).await, "user");
}

#[tokio::test(flavor = "multi_thread")]
async fn the_undo_of_a_repeated_removal_returns_nothing_that_was_lost_before() {
    let mut scene = Scene::new().await;
    let ada = scene.member("ada", &["admin", "user"]).await;
    let wiki = applications::create(&scene.owner, &scene.root).await.id;
    scene.grant(&wiki, &ada, &["user"]).await;
    scene.back_up().await;
    scene.set_roles(&ada, &["user"]).await;
    scene.withdraw(&wiki, &ada).await;
    scene.remove(&ada).await;
    scene.restore().await;

    assert_eq!(scene.replay(false).await, "Rights");
    assert_eq!(scene.replay(false).await, "");
    scene.undo_removal(&ada).await;
    assert_eq!(scene.held(&ada).await, "user");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_removal_waits_for_an_earlier_withdrawal_that_has_failed() {
    let mut scene = Scene::new().await;
    let ada = scene.member("ada", &["admin"]).await;
    let wiki = applications::create(&scene.owner, &scene.root).await.id;
    scene.grant(&wiki, &ada, &["user"]).await;
    scene.back_up().await;
    // The replay refuses this change, because it grants no role. That refusal must not hide the failure after it.
    scene.set_roles(&ada, &["user"]).await;
    scene.withdraw(&wiki, &ada).await;
    scene.remove(&ada).await;
    scene.restore().await;

    let failing = "CREATE TRIGGER failing BEFORE INSERT ON audit_records
        WHEN NEW.action = 'applications.withdraw_access' BEGIN SELECT RAISE(ABORT, 'full'); END";
    scene.execute(failing).await;
    assert_eq!(scene.replay(false).await, "Internal");
    scene.execute("DROP TRIGGER failing").await;

    assert_eq!(scene.replay(false).await, "Rights");
    scene.undo_removal(&ada).await;
    assert_eq!(scene.held(&ada).await, "admin suspended");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_removal_of_a_person_without_a_membership_is_repeated_once() {
    for is_first_removal_lost in [false, true] {
        repeat_an_exclusion(is_first_removal_lost).await;
    }
}

async fn repeat_an_exclusion(is_first_removal_lost: bool) {
    let mut scene = Scene::new().await;
    let school = scene.fixture.organisation(&scene.owner, "School", &scene.root).await;
    let mary = scene.fixture.member("mary@example.com", &school, &["user"]).await;
    let remove_at = async |organisation: &str| {
        let request = RemoveMembershipRequest {
            organisation_id: organisation.to_owned(),
            user_id: mary.id.to_string(),
            recursive: true,
            ..Default::default()
        };
        scene.operator.memberships().remove_membership(request).await.unwrap();
    };
    if is_first_removal_lost {
        scene.back_up().await;
        remove_at(&school).await;
    } else {
        remove_at(&school).await;
        scene.back_up().await;
    }
    remove_at(&scene.root).await;
    scene.restore().await;

    let lost = if is_first_removal_lost { "Rights Exclusion" } else { "Exclusion" };
    for (is_dry_run, expected) in [(true, lost), (false, lost), (false, "")] {
        assert_eq!(scene.replay(is_dry_run).await, expected);
    }
    let undo = RestoreMembershipRequest {
        organisation_id: school,
        user_id: mary.id.to_string(),
        ..Default::default()
    };
    assert_eq!(
        reason(scene.operator.memberships().restore_membership(undo).await),
        "NOTHING_TO_UNDO"
    );
}
