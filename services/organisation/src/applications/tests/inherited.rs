//! Roles that apply below the organisation where they are held.

use std::sync::atomic::Ordering;

use sea_orm::{ConnectionTrait as _, QueryTrait as _, Set};
use testkit::TestInfra;
use transfer::Record;

use super::*;
use crate::{
    Exporter, Importer,
    applications::bookings::tests::{book, cancel, create_limited},
    entity::{
        ancestor,
        application_access::is_of,
        applies_below, audit_record,
        organisation::{self, PLATFORM},
    },
    invitations::tests::{self as invitations, policy},
    testing::{reason, violations},
    tests::attributes::{pairs, set_member, set_organisation},
    tree::organisations::tests::{
        archive,
        sign_in::{factor_of, set_factor},
    },
};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_marked_role_counts_only_downward,
    #[long_on_postgres]
    nothing_passes_from_the_platform,
    #[long_on_postgres]
    marking_is_like_adding_a_permission,
    #[long_on_postgres]
    approval_is_needed_only_where_it_is_held,
    direct_entries_come_first,
    an_entry_has_its_own_policy_and_attributes,
    administrators_see_nobody_from_above,
    a_transfer_keeps_the_mark,
    #[long_on_postgres]
    an_invitation_says_that_its_role_applies_below,
    a_large_tree_costs_no_more_statements,
    a_role_from_above_is_diagnosed_as_unbooked,
);

/// A group with a trust and its school. Ada holds the marked role `head` at the trust.
struct Scene {
    fixture: TestService,
    owner: Account,
    ada: Account,
    root: String,
    trust: String,
    school: String,
    application: String,
    role: String,
}

impl Scene {
    async fn set(test_infra: TestInfra) -> Self {
        let fixture = TestService::of_depth(test_infra, 4).await;
        let (owner, root) = fixture.root("Group").await;
        let trust = fixture.organisation(&owner, "Trust", &root).await;
        let application = create(&owner, &root).await.id;
        let role = owner.roles().create_role(head(&application)).await.unwrap();
        let role = role.into_inner().role.unwrap().id;
        let ada = fixture.member("ada@example.com", &trust, &["user"]).await;
        let request = grant(&application, &trust, &ada, &["head", "user"]);
        owner.applications().grant_application_access(request).await.unwrap();
        let school = fixture.organisation(&owner, "School", &trust).await;
        Self { fixture, owner, ada, root, trust, school, application, role }
    }

    /// Makes an account a member, with one role of the application.
    async fn admit(&self, who: &Account, at: &str, role: &str) {
        self.fixture.grant(who, id(at), &["user"]).await;
        let request = grant(&self.application, at, who, &[role]);
        self.owner.applications().grant_application_access(request).await.unwrap();
    }

    async fn suspend_ada(&self, at: &str) {
        let request = SuspendMembershipRequest {
            organisation_id: at.to_owned(),
            user_id: self.ada.id.to_string(),
            ..Default::default()
        };
        self.owner.memberships().suspend_membership(request).await.unwrap();
    }

    async fn update_application(&self, path: &str, values: Application) {
        let request = UpdateApplicationRequest {
            application: Some(Application { id: self.application.clone(), ..values }),
            update_mask: Some(FieldMask { paths: vec![path.to_owned()] }),
            ..Default::default()
        };
        self.owner.applications().update_application(request).await.unwrap();
    }

    fn sign_in(&self, who: &Account, at: &str) -> GetClientRequest {
        GetClientRequest {
            client_id: self.application.clone(),
            user_id: who.id.to_string(),
            organisation_id: at.to_owned(),
            ..Default::default()
        }
    }

    async fn client(&self, who: &Account, at: &str) -> GetClientResponse {
        get_client(&self.fixture, self.sign_in(who, at)).await.unwrap()
    }

    fn check(&self, who: &Account, at: &str) -> CheckPermissionRequest {
        CheckPermissionRequest {
            subject_id: who.id.to_string(),
            organisation_id: at.to_owned(),
            permission: format!("{}:things.read", self.application),
        }
    }

    async fn explain(&self, by: &Account, who: &Account, at: &str) -> ExplainPermissionResponse {
        let CheckPermissionRequest { subject_id, organisation_id, permission } =
            self.check(who, at);
        let request = ExplainPermissionRequest { subject_id, organisation_id, permission };
        by.permissions().explain_permission(request).await.unwrap().into_inner()
    }

    /// Returns the reasons why Ada cannot get in at the school.
    async fn diagnose(&self, by: &Account) -> Vec<DiagnosisReason> {
        let request = ExplainAccessRequest {
            user_id: self.ada.id.to_string(),
            organisation_id: self.school.clone(),
            application_id: self.application.clone(),
            ..Default::default()
        };
        let answer = by.permissions().explain_access(request).await.unwrap().into_inner();
        answer.diagnoses.iter().map(Diagnosis::reason).collect()
    }

    async fn person_access(&self, who: &Account) -> Vec<ClientAccess> {
        let request = GetPersonAccessRequest {
            application_id: self.application.clone(),
            user_id: who.id.to_string(),
            ..Default::default()
        };
        let answer = self.owner.applications().get_person_access(request).await;
        answer.map(|it| it.into_inner().organisations).unwrap_or_default()
    }

    async fn may_have_access_from_above(&self, at: &str) -> bool {
        let request = ListApplicationAccessRequest {
            application_id: self.application.clone(),
            organisation_id: at.to_owned(),
            ..Default::default()
        };
        let answer = self.owner.applications().list_application_access(request).await.unwrap();
        answer.into_inner().may_have_access_from_above
    }

    /// Returns true if `head` counts at an organisation. All readers must agree.
    async fn counts(&self, who: &Account, at: &str) -> bool {
        let reader = self.fixture.account("identity", "clients.read permissions.check");
        let check = self.check(who, at);
        let list = ListPermittedOrganisationsRequest {
            subject_id: check.subject_id.clone(),
            permission: check.permission.clone(),
            ..Default::default()
        };
        let list = reader.permissions().list_permitted_organisations(list).await.unwrap();
        let sign_ins = vec![ClientSignIn {
            id: "first".to_owned(),
            application_id: self.application.clone(),
            user_id: who.id.to_string(),
            organisation_id: at.to_owned(),
        }];
        let lost = reader.applications().find_lost_access(FindLostAccessRequest { sign_ins }).await;
        let batch = BatchCheckPermissionsRequest { checks: vec![check.clone()] };
        let batch = reader.permissions().batch_check_permissions(batch).await.unwrap();
        let has_entry = |access: &[ClientAccess]| access.iter().any(|it| it.organisation_id == at);
        let answers = [
            reader.permissions().check_permission(check).await.unwrap().into_inner().allowed,
            list.into_inner().organisation_ids.iter().any(|it| it == at),
            batch.into_inner().allowed[0],
            lost.unwrap().into_inner().ids.is_empty(),
            self.explain(&reader, who, at).await.allowed,
            has_entry(&self.client(who, at).await.access),
            has_entry(&self.client(who, "").await.access),
            has_entry(&self.person_access(who).await),
        ];
        assert_eq!(answers, [answers[0]; 8]);
        answers[0]
    }

    /// Returns the marked role as an export has it.
    async fn export_role(&self) -> transfer::Role {
        let infra = &self.fixture.test_infra.infra;
        let mut marked = Vec::new();
        let write = |record| {
            if let Record::Role(role) = record
                && role.applies_below
            {
                marked.push(role);
            }
            Ok(())
        };
        Exporter::open(infra, false, None).await.unwrap().catalogue(write).await.unwrap();
        marked.remove(0)
    }

    /// Writes a thousand schools of the trust.
    async fn add_schools(&self) {
        let service = &self.fixture.service;
        let ids = Vec::from_iter((0..1000).map(|_| service.clock.new_id()));
        let schools = ids.iter().map(|school| organisation::ActiveModel {
            id: Set(*school),
            parent_id: Set(Some(id(&self.trust))),
            depth: Set(3),
            root_id: Set(id(&self.root)),
            display_name: Set(school.to_string()),
            search_name: Set(school.to_string().into_bytes()),
            version: Set(1),
            created_at: Set(self.fixture.now()),
            updated_at: Set(self.fixture.now()),
            ..Default::default()
        });
        let mut ancestors = Vec::new();
        for &organisation_id in &ids {
            let chain = [organisation_id, id(&self.trust), id(&self.root), PLATFORM];
            for (distance, ancestor_id) in (0..).zip(chain) {
                let row = ancestor::Model { organisation_id, ancestor_id, distance };
                ancestors.push(row.into_active_model());
            }
        }
        let database = service.database.write();
        organisation::Entity::insert_many(schools).exec_without_returning(database).await.unwrap();
        ancestor::Entity::insert_many(ancestors).exec_without_returning(database).await.unwrap();
    }
}

fn head(application: &str) -> CreateRoleRequest {
    CreateRoleRequest {
        application_id: application.to_owned(),
        key: "head".to_owned(),
        permissions: vec!["things.read".to_owned()],
        invitable: true,
        applies_below: true,
        ..Default::default()
    }
}

/// Marks or unmarks a role. Returns the reason of the answer.
pub(crate) async fn mark(by: &Account, role: &str, applies_below: bool) -> String {
    let request = UpdateRoleRequest {
        role: Some(Role { id: role.to_owned(), applies_below, ..Default::default() }),
        update_mask: Some(FieldMask { paths: vec!["applies_below".to_owned()] }),
        ..Default::default()
    };
    reason(by.roles().update_role(request).await)
}

async fn a_marked_role_counts_only_downward(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, ada, root, trust, school, role, .. } = &scene;
    let class = fixture.organisation(owner, "Class", school).await;
    let beside = fixture.organisation(owner, "Beside", root).await;
    for (at, expected) in [(trust, true), (&class, true), (root, false), (&beside, false)] {
        assert_eq!(scene.counts(ada, at).await, expected);
    }
    for (at, expected) in [(trust, 0), (school, 1)] {
        let inherited = applies_below::applications_inherited_at(id(at)).into_tuple::<Uuid>();
        assert_eq!(inherited.all(fixture.service.database.read()).await.unwrap().len(), expected);
    }
    archive(owner, &class).await.unwrap();
    assert!(!scene.counts(ada, &class).await);
    assert_eq!(scene.explain(ada, ada, &class).await.missing(), Missing::Archived);
    for is_marked in [false, true] {
        assert_eq!(mark(owner, role, is_marked).await, "OK");
        assert_eq!(scene.counts(ada, school).await, is_marked);
        assert_eq!(scene.may_have_access_from_above(school).await, is_marked);
    }

    fixture.grant(ada, id(school), &["user"]).await;
    scene.suspend_ada(school).await;
    assert!(scene.counts(ada, school).await, "only the membership with the role matters");
    scene.suspend_ada(trust).await;
    assert!(!scene.counts(ada, school).await);

    let robot = fixture.account("robot", "");
    scene.admit(&robot, root, "head").await;
    assert!(scene.counts(&robot, school).await);
    let closed = Application { for_organisations_below: Some(false), ..Default::default() };
    scene.update_application("for_organisations_below", closed).await;
    assert!(!scene.counts(&robot, school).await);
}

async fn nothing_passes_from_the_platform(test_infra: TestInfra) {
    let mut scene = Scene::set(test_infra).await;
    let platform = PLATFORM.to_string();
    scene.owner = scene.fixture.platform_owner().await;
    scene.application = create(&scene.owner, &platform).await.id;
    let Scene { owner, ada, root, school, application, .. } = &scene;
    owner.roles().create_role(head(application)).await.unwrap();
    let request = grant(application, &platform, owner, &["head"]);
    owner.applications().grant_application_access(request).await.unwrap();
    assert!(scene.counts(owner, &platform).await);
    assert!(!scene.counts(owner, root).await);
    assert!(!scene.may_have_access_from_above(root).await);
    scene.admit(ada, root, "head").await;
    assert!(scene.counts(ada, school).await);

    for (at, expected) in [(&platform, 0), (root, 1)] {
        let request = ListMembershipsRequest {
            organisation_id: at.clone(),
            show_applications: true,
            ..Default::default()
        };
        let listed = owner.memberships().list_memberships(request).await.unwrap().into_inner();
        let held = listed.memberships.iter().flat_map(|it| &it.applications);
        assert_eq!(Vec::from_iter(held.map(|it| it.roles_applying_below.len())), [expected]);
    }
}

async fn marking_is_like_adding_a_permission(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, root, trust, application, role, .. } = &scene;
    let admin = fixture.member("admin@example.com", trust, &["admin"]).await;
    let robot = fixture.account("robot", "");
    fixture.grant(&robot, id(root), &["admin"]).await;
    assert_eq!(mark(&robot, role, false).await, "OK");
    assert_eq!(mark(&robot, role, true).await, "ROLE_NOT_INVITABLE");
    assert_eq!(mark(&admin, role, true).await, "PERMISSION_MISSING");
    assert_eq!(mark(owner, role, true).await, "OK");
    let records = audit_record::Entity::find().all(fixture.service.database.read()).await.unwrap();
    let count = |detail: &str| records.iter().filter(|it| it.details.contains(detail)).count();
    assert_eq!([count("applies_below=true"), count("applies_below=false")], [2, 1]);
    let of_root =
        CreateRoleRequest { organisation_id: root.clone(), permissions: Vec::new(), ..head("") };
    assert_eq!(violations(owner.roles().create_role(of_root).await), ["applies_below"]);

    // Holding the same permissions does not allow granting the role.
    let local =
        CreateRoleRequest { key: "local".to_owned(), applies_below: false, ..head(application) };
    owner.roles().create_role(local).await.unwrap();
    let request = grant(application, trust, &admin, &["local"]);
    owner.applications().grant_application_access(request).await.unwrap();
    let bob = fixture.member("bob@example.com", trust, &["user"]).await;
    let request = grant(application, trust, &bob, &["head"]);
    let refused = admin.applications().grant_application_access(request).await;
    assert_eq!(reason(refused), "GRANT_CEILING_EXCEEDED");
}

async fn approval_is_needed_only_where_it_is_held(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, root, trust, school, application, .. } = &scene;
    policy(fixture, trust, |row| row.approval_required = true).await;
    let bob = fixture.member("bob@example.com", trust, &["user"]).await;
    let request = grant(application, trust, &bob, &["head"]);
    let refused = owner.applications().grant_application_access(request).await;
    assert_eq!(reason(refused), "APPROVAL_REQUIRED");
    scene.admit(&bob, root, "head").await;
    assert!(scene.counts(&bob, trust).await && scene.counts(&bob, school).await);
}

async fn direct_entries_come_first(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, ada, root, trust, school, .. } = &scene;
    assert_eq!(scene.client(ada, school).await.roles, ["user"], "the flat claim gains nothing");
    let needed = Application { organisation_needed: true, ..Default::default() };
    scene.update_application("organisation_needed", needed).await;
    assert_eq!(scene.client(ada, school).await.roles, ["head"]);

    scene.admit(ada, &fixture.organisation(owner, "West", trust).await, "user").await;
    scene.admit(ada, root, "head").await;
    let access = scene.client(ada, "").await.access;
    let entries = access.iter().map(|it| {
        format!("{}: {} <{}>", it.organisation_display_name, it.roles.join(" "), it.inherited_from)
    });
    let inherited = format!("School: head <{trust}>");
    let expected = ["Group: head <>", "Trust: head user <>", "West: head user <>", &inherited];
    assert_eq!(Vec::from_iter(entries), expected);
}

async fn an_entry_has_its_own_policy_and_attributes(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, ada, trust, school, .. } = &scene;
    let keys = Application { attribute_keys: vec!["room".to_owned()], ..Default::default() };
    scene.update_application("attribute_keys", keys).await;
    set_organisation(owner, school, "room=1").await.unwrap();
    set_member(owner, trust, ada, "room=2").await.unwrap();
    let usual = factor_of(fixture, ada).await;
    assert_eq!(set_factor(&fixture.renew(owner), school, SignInFactor::Strong).await, "OK");
    for (at, factor) in [("", usual), (trust, usual), (school, SignInFactor::Strong)] {
        assert_eq!(scene.client(ada, at).await.sign_in_policy.unwrap().sign_in_factor(), factor);
    }
    let entry = scene.client(ada, "").await.access.remove(1);
    assert_eq!(entry.sign_in_factor(), SignInFactor::Strong);
    assert_eq!(entry.organisation_attributes, pairs("room=1"));
    assert!(entry.member_attributes.is_empty());
    assert!(scene.person_access(ada).await.contains(&entry));
    let without_mfa = "UPDATE people SET has_mfa = false";
    fixture.service.database.write().execute_unprepared(without_mfa).await.unwrap();
    assert_eq!(scene.diagnose(owner).await, [DiagnosisReason::MfaNotSetUp]);

    fixture.grant(ada, id(school), &["user"]).await;
    set_member(owner, school, ada, "room=3").await.unwrap();
    assert_eq!(scene.client(ada, school).await.access[0].member_attributes, pairs("room=3"));
    scene.suspend_ada(school).await;
    assert_eq!(scene.client(ada, school).await.access, [entry]);
}

async fn administrators_see_nobody_from_above(test_infra: TestInfra) {
    use DiagnosisReason::{MembershipSuspended, NoApplicationAccess, NoMembership};
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, ada, trust, school, .. } = &scene;
    let admin = fixture.member("admin@example.com", school, &["admin"]).await;
    let grounds = Grounds { organisation_id: trust.clone(), distance: 1, role: "head".to_owned() };
    assert_eq!(scene.explain(owner, ada, school).await.grounds, Some(grounds));
    assert_eq!(scene.explain(&admin, ada, school).await.grounds, Some(Grounds::default()));
    assert!(scene.diagnose(owner).await.is_empty());
    assert_eq!(scene.diagnose(&admin).await, [NoMembership]);
    let list = async |by: &Account, include_inherited: bool| {
        let request = ListApplicationAccessRequest {
            application_id: scene.application.clone(),
            organisation_id: school.clone(),
            include_inherited,
            ..Default::default()
        };
        by.applications().list_application_access(request).await.unwrap().into_inner().access
    };
    assert!(list(&admin, true).await.is_empty() && list(owner, false).await.is_empty());
    let [from_above] = &list(owner, true).await[..] else { panic!("one entry") };
    assert!(from_above.is_inherited && from_above.etag.is_empty());
    assert!(from_above.organisation_id == *trust && from_above.roles == ["head"]);
    fixture.grant(ada, id(school), &["user"]).await;
    assert!(scene.diagnose(&admin).await.is_empty());

    scene.suspend_ada(trust).await;
    assert_eq!(scene.explain(owner, ada, school).await.missing(), Missing::Suspended);
    assert_eq!(scene.explain(&admin, ada, school).await.missing(), Missing::Access);
    assert_eq!(scene.diagnose(owner).await, [MembershipSuspended, NoApplicationAccess]);
    assert_eq!(scene.diagnose(&admin).await, [NoApplicationAccess]);
}

async fn a_transfer_keeps_the_mark(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let infra = &scene.fixture.test_infra.infra;
    let line = transfer::Role { key: "deputy".to_owned(), ..scene.export_role().await };
    let mut importer = Importer::open(infra, "other", false).await.unwrap();
    importer.role(&line, &mut Vec::new()).await.unwrap();
    let bob = scene.fixture.person("bob@example.com");
    scene.admit(&bob, &scene.trust, "deputy").await;
    assert!(scene.counts(&bob, &scene.school).await);
}

#[tokio::test]
async fn sqlite_reads_only_the_subjects_access() {
    let fixture = TestService::set(TestInfra::sqlite().await).await;
    let database = fixture.service.database.read();
    let whose = is_of(Uuid::max(), Uuid::max());
    let places = applies_below::organisations(database, whose, fixture.now());
    let mut statement = places.build(database.get_database_backend());
    statement.sql.insert_str(0, "EXPLAIN QUERY PLAN ");
    let plan = database.query_all_raw(statement).await.unwrap();
    let steps = plan.iter().map(|row| row.try_get::<String>("", "detail").unwrap());
    let reads = Vec::from_iter(steps.filter(|step| step.contains(" application_access")));
    assert!(!reads.is_empty() && reads.iter().all(|it| it.contains("(subject_id=?")), "{reads:?}");
}

async fn a_large_tree_costs_no_more_statements(test_infra: TestInfra) {
    let mut scene = Scene::set(test_infra).await;
    let bob = scene.fixture.person("bob@example.com");
    scene.admit(&bob, &scene.school, "head").await;
    let statements = scene.fixture.serve_only_rpcs().await;
    for _ in 0..5 {
        scene.add_schools().await;
    }
    let Scene { fixture, ada, trust, school, .. } = &scene;
    let reader = fixture.account("identity", "clients.read permissions.check");
    let count = || statements.swap(0, Ordering::SeqCst);
    let ask = async |request: GetClientRequest| {
        reader.applications().get_client(request).await.unwrap().into_inner()
    };
    count();
    let check = reader.permissions().check_permission(scene.check(ada, school)).await.unwrap();
    assert_eq!((check.into_inner().allowed, count()), (true, 1));

    let all = ask(scene.sign_in(ada, "")).await;
    assert_eq!((all.access.len(), all.has_more_access, count()), (1000, true, 3));
    assert_eq!(all.access[0].organisation_id, *trust);
    assert!(all.access.iter().all(|it| it.organisation_id != *school));
    let chosen = ask(scene.sign_in(ada, school)).await.access;
    assert_eq!((chosen.len(), count()), (1, 3));
    let found = ask(GetClientRequest { query: "SCH".to_owned(), ..scene.sign_in(ada, "") }).await;
    assert_eq!((found.access, count()), (chosen, 3));

    // Nothing is below Bob's school, so only Ada is left out of the batch.
    let narrow = |who| GetClientRequest { access_only: true, ..scene.sign_in(who, "") };
    let batch = BatchGetClientsRequest { requests: vec![narrow(ada), narrow(&bob)] };
    let batch = reader.applications().batch_get_clients(batch).await.unwrap().into_inner();
    assert_eq!((Vec::from_iter(batch.responses.into_keys()), count()), (vec![1], 1));
}

async fn a_role_from_above_is_diagnosed_as_unbooked(test_infra: TestInfra) {
    use DiagnosisReason::ApplicationNotBooked;
    let mut scene = Scene::set(test_infra).await;
    let staff = scene.fixture.platform_owner().await;
    let ledger = create_limited(&staff).await;
    staff.roles().create_role(head(&ledger)).await.unwrap();
    book(&staff, &ledger, &scene.root).await.unwrap();
    let request = grant(&ledger, &scene.trust, &scene.ada, &["head"]);
    staff.applications().grant_application_access(request).await.unwrap();
    cancel(&staff, &ledger, &scene.root).await.unwrap();
    scene.application.clone_from(&ledger);
    for by in [&scene.ada, &staff] {
        assert_eq!(scene.diagnose(by).await, [ApplicationNotBooked]);
    }
    let admin = scene.fixture.member("admin@example.com", &scene.school, &["admin"]).await;
    for (by, expected) in [(&scene.owner, Missing::Access), (&admin, Missing::Membership)] {
        assert_eq!(scene.explain(by, &scene.ada, &scene.school).await.missing(), expected);
    }

    // Administrators meet it as a client's default API. The school's own must not learn of the membership above.
    let client = CreateApplicationRequest {
        apis: vec![ListedApi { application_id: ledger.clone(), client_permissions: false }],
        api_application_id: ledger,
        jwt_access_tokens: true,
        ..new(&PLATFORM.to_string())
    };
    let client = staff.applications().create_application(client).await.unwrap();
    scene.application = client.into_inner().application.unwrap().id;
    scene.admit(&scene.ada, &scene.school, "user").await;
    assert_eq!(scene.diagnose(&scene.owner).await, [ApplicationNotBooked; 2]);
    assert_eq!(scene.diagnose(&admin).await, [ApplicationNotBooked]);
}

async fn an_invitation_says_that_its_role_applies_below(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    for role in ["head", "user"] {
        let email = format!("{role}@example.com");
        let invited = invitations::invite_with(&scene.owner, &scene.trust, &email, |it| {
            it.application_id.clone_from(&scene.application);
            it.application_roles = vec![role.to_owned()];
        });
        let found = invitations::get(&scene.owner, &invited.await.unwrap().id).await;
        assert_eq!(found.applies_below, role == "head");
    }
}
