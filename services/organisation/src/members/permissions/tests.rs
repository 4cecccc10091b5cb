mod applications;

use std::collections::{HashMap, HashSet};

use api::organisation::v1::*;
use kernel::{Duration, Time, Uuid};
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _, sea_query::Expr};
use testkit::TestInfra;

use crate::{
    domain::{
        permission::Permission,
        rights::{HeldRole, Rights},
    },
    entity::{ancestor, membership, membership_role, organisation, role},
    shared_rules::people,
    testing::{Account, Dice, TestService, reason, violations},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    answers_to_a_batch_are_in_the_order_of_its_checks,
    #[long_on_postgres]
    a_batch_names_every_wrong_field,
    #[long_on_postgres]
    t10_both_checks_tell_an_application_only_of_its_organisation,
    #[long_on_sqlite]
    the_list_contains_exactly_the_organisations_where_checks_succeed,
    an_explanation_names_the_deciding_or_the_closest_role,
    #[long_on_postgres]
    an_explanation_hides_roles_above_where_the_caller_reads_no_members,
    #[long_on_sqlite]
    the_permissions_of_a_subject_are_those_that_checks_allow,
    #[long_on_sqlite]
    a_removed_permission_is_gone_at_the_next_check,
    #[long_on_sqlite]
    t13_checks_match_the_tables_after_every_change,
);

fn check(subject: &str, organisation: &str, permission: &str) -> CheckPermissionRequest {
    CheckPermissionRequest {
        subject_id: subject.to_owned(),
        organisation_id: organisation.to_owned(),
        permission: permission.to_owned(),
    }
}

async fn batch(
    by: &Account,
    checks: Vec<CheckPermissionRequest>,
) -> Result<Vec<bool>, tonic::Status> {
    let request = BatchCheckPermissionsRequest { checks };
    Ok(by.permissions().batch_check_permissions(request).await?.into_inner().allowed)
}

async fn answers_to_a_batch_are_in_the_order_of_its_checks(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let child = fixture.organisation(&owner, "Child", &root).await;
    let ada = fixture.member("ada@example.com", &child, &["approver"]).await;
    let checker = fixture.account("checker", "permissions.check");
    let ada_id = ada.id.to_string();
    let owner_id = owner.id.to_string();
    let nowhere = Uuid::from_u128(7).to_string();
    let cases = [
        (&ada_id, &child, "requests.decide", true),
        (&ada_id, &root, "requests.decide", false),
        (&owner_id, &child, "owners.manage", true),
        (&ada_id, &child, "owners.manage", false),
        (&ada_id, &nowhere, "organisations.read", false),
        (&ada_id, &child, "requests.decide", true),
    ];
    let checks = cases.iter().map(|(of, at, what, _)| check(of, at, what)).collect();
    let expected: Vec<_> = cases.iter().map(|(.., allowed)| *allowed).collect();
    assert_eq!(batch(&checker, checks).await.unwrap(), expected);
    // Everybody can ask about themselves.
    let own = vec![check("", &child, "members.read"), check(&ada_id, &root, "members.read")];
    assert_eq!(batch(&ada, own).await.unwrap(), [true, false]);
    let other = vec![check("", &child, "members.read"), check(&owner_id, &root, "members.read")];
    assert_eq!(reason(batch(&ada, other).await), "SCOPE_MISSING");
}

async fn a_batch_names_every_wrong_field(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let ada = fixture.person("ada@example.com");
    let root = Uuid::from_u128(7).to_string();
    let fine = check("", &root, "members.read");
    let wrong =
        vec![fine.clone(), check("me", &root, "members.eat"), check("", "", "members.read")];
    let named = ["checks[1].subject_id", "checks[1].permission", "checks[2].organisation_id"];
    assert_eq!(violations(batch(&ada, wrong).await), named);
    assert_eq!(violations(batch(&ada, Vec::new()).await), ["checks"]);
    assert_eq!(violations(batch(&ada, vec![fine.clone(); 101]).await), ["checks"]);
    assert_eq!(batch(&ada, vec![fine; 100]).await.unwrap(), [false; 100]);
}

async fn permitted(by: &Account, of: &str, permission: &str, size: i32) -> Vec<String> {
    let mut request = ListPermittedOrganisationsRequest {
        subject_id: of.to_owned(),
        permission: permission.to_owned(),
        page_size: size,
        page_token: String::new(),
    };
    let mut ids = Vec::new();
    loop {
        let answer = by.permissions().list_permitted_organisations(request.clone()).await;
        let answer = answer.unwrap().into_inner();
        assert!(answer.organisation_ids.len() <= usize::try_from(size).unwrap());
        ids.extend(answer.organisation_ids);
        request.page_token = answer.next_page_token;
        if request.page_token.is_empty() {
            return ids;
        }
    }
}

async fn archive(fixture: &TestService, ids: &[&String], by: Option<&String>) {
    let ids: Vec<Uuid> = ids.iter().map(|id| id.parse().unwrap()).collect();
    let by: Option<Uuid> = by.map(|by| by.parse().unwrap());
    organisation::Entity::update_many()
        .col_expr(organisation::Column::ArchivedBy, Expr::value(by))
        .filter(organisation::Column::Id.is_in(ids))
        .exec(fixture.service.database.write())
        .await
        .unwrap();
}

async fn the_list_contains_exactly_the_organisations_where_checks_succeed(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, first) = fixture.root("First").await;
    let (_, second) = fixture.root("Second").await;
    let a = fixture.organisation(&owner, "A", &first).await;
    let b = fixture.organisation(&owner, "B", &first).await;
    let platform = fixture.platform_owner().await;
    let c = fixture.organisation(&platform, "C", &second).await;
    // Ada has the same role at two tiers, and other roles elsewhere.
    let ada = fixture.member("ada@example.com", &first, &["approver"]).await;
    fixture.grant(&ada, a.parse().unwrap(), &["admin", "approver"]).await;
    fixture.grant(&ada, c.parse().unwrap(), &["user"]).await;
    archive(&fixture, &[&a, &b], Some(&a)).await;
    let every = [&first, &second, &a, &b, &c];
    let of_ada = ada.id.to_string();
    let of_owner = platform.id.to_string();
    let checker = fixture.account("checker", "permissions.check");
    for (who, of) in [(&ada, &of_ada), (&platform, &of_owner)] {
        for (_, permission, _) in Permission::CATALOGUE {
            let mut expected = Vec::new();
            for id in every {
                if fixture.allows(who, id, permission).await {
                    expected.push(id.clone());
                }
            }
            expected.sort();
            for size in [1, 1000] {
                assert_eq!(permitted(&checker, of, permission, size).await, expected);
                assert_eq!(permitted(who, "", permission, size).await, expected, "{permission}");
            }
        }
    }
    let request = ListPermittedOrganisationsRequest {
        permission: "members.eat".to_owned(),
        page_size: 1001,
        ..Default::default()
    };
    let answer = ada.permissions().list_permitted_organisations(request).await;
    assert_eq!(violations(answer), ["permission", "page_size"]);
}

async fn explain(
    by: &Account,
    of: &Account,
    organisation: &str,
    permission: &str,
) -> (bool, Missing, Option<Grounds>) {
    let request = ExplainPermissionRequest {
        subject_id: of.id.to_string(),
        organisation_id: organisation.to_owned(),
        permission: permission.to_owned(),
    };
    let answer = by.permissions().explain_permission(request).await.unwrap().into_inner();
    (answer.allowed, answer.missing(), answer.grounds)
}

fn grounds(organisation: &str, distance: i32, role: &str) -> Option<Grounds> {
    let organisation_id = organisation.to_owned();
    let role = role.to_owned();
    Some(Grounds { organisation_id, distance, role })
}

async fn set(
    fixture: &TestService,
    who: &Account,
    organisation: &str,
    change: membership::ActiveModel,
) {
    let subject = who.id;
    let organisation = organisation.parse::<Uuid>().unwrap();
    membership::Entity::update_many()
        .set(change)
        .filter(membership::Column::SubjectId.eq(subject))
        .filter(membership::Column::OrganisationId.eq(organisation))
        .exec(fixture.service.database.write())
        .await
        .unwrap();
}

async fn an_explanation_names_the_deciding_or_the_closest_role(test_infra: TestInfra) {
    use sea_orm::ActiveValue::Set;
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let child = fixture.organisation(&owner, "Child", &root).await;
    let ada = fixture.member("ada@example.com", &child, &["admin", "user"]).await;
    fixture.grant(&ada, root.parse().unwrap(), &["approver"]).await;
    let of_ada = async |at: &str, what| explain(&ada, &ada, at, what).await;
    let update = "organisations.update";
    // The nearest role with the permission decides.
    let here = grounds(&child, 0, "admin");
    assert_eq!(of_ada(&child, update).await, (true, Missing::Unspecified, here.clone()));
    let above = grounds(&root, 1, "approver");
    assert_eq!(of_ada(&child, "owners.manage").await, (false, Missing::Permission, here.clone()));
    assert_eq!(of_ada(&root, update).await, (false, Missing::Below, grounds(&child, -1, "admin")));
    let now = fixture.now();
    let past = now - Duration::hours(1);
    let ahead = now + Duration::hours(1);
    for (state, valid_from, expires_at, missing) in [
        (membership::State::Suspended, None, None, Missing::Suspended),
        (membership::State::Active, Some(ahead), None, Missing::NotYetValid),
        (membership::State::Active, None, Some(past), Missing::Expired),
    ] {
        let change = membership::ActiveModel {
            state: Set(state),
            valid_from: Set(valid_from),
            expires_at: Set(expires_at),
            ..Default::default()
        };
        set(&fixture, &ada, &child, change).await;
        assert_eq!(of_ada(&child, update).await, (false, missing, here.clone()));
        let decided = of_ada(&child, "requests.decide").await;
        assert_eq!(decided, (true, Missing::Unspecified, above.clone()));
    }
    archive(&fixture, &[&child], Some(&child)).await;
    // The active roles do not include the permission to restore an archived organisation.
    let sees = of_ada(&child, "applications.grant").await;
    assert_eq!(sees, (false, Missing::Expired, here));
    let eve = fixture.member("eve@example.com", &root, &["approver"]).await;
    let answer = explain(&eve, &eve, &child, "requests.decide").await;
    assert_eq!(answer, (false, Missing::Archived, above));
    let nowhere = Uuid::from_u128(7).to_string();
    assert_eq!(of_ada(&nowhere, update).await, (false, Missing::Membership, None));
}

async fn an_explanation_hides_roles_above_where_the_caller_reads_no_members(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let child = fixture.organisation(&owner, "Child", &root).await;
    let admin = fixture.member("admin@example.com", &child, &["admin"]).await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let read = "organisations.read";
    // The admin learns that Ada has the permission, but not which role above gives it.
    let hidden = Some(Grounds::default());
    assert_eq!(explain(&admin, &ada, &child, read).await, (true, Missing::Unspecified, hidden));
    let nothing = (false, Missing::Membership, None);
    assert_eq!(explain(&admin, &ada, &child, "members.read").await, nothing);
    let visible = grounds(&root, 1, "user");
    assert_eq!(
        explain(&owner, &ada, &child, read).await,
        (true, Missing::Unspecified, visible.clone())
    );
    let checker = fixture.account("checker", "permissions.check");
    assert_eq!(explain(&checker, &ada, &child, read).await, (true, Missing::Unspecified, visible));
    // Without `members.read`, a caller can ask only about themselves.
    let request = ExplainPermissionRequest {
        subject_id: owner.id.to_string(),
        organisation_id: child.clone(),
        permission: read.to_owned(),
    };
    let answer = ada.permissions().explain_permission(request.clone()).await;
    assert_eq!(reason(answer), "PERMISSION_MISSING");
    let stranger = fixture.person("eve@example.com");
    let answer = stranger.permissions().explain_permission(request).await;
    assert_eq!(reason(answer), "ORGANISATION_NOT_FOUND");
}

async fn the_permissions_of_a_subject_are_those_that_checks_allow(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let child = fixture.organisation(&owner, "Child", &root).await;
    let admin = fixture.member("admin@example.com", &child, &["admin"]).await;
    let ada = fixture.member("ada@example.com", &root, &["approver"]).await;
    fixture.grant(&ada, child.parse().unwrap(), &["user"]).await;
    let checker = fixture.account("checker", "permissions.check");
    let all = async |by: &Account, of: &str, at: &str| {
        let request = ListSubjectPermissionsRequest {
            subject_id: of.to_owned(),
            organisation_id: at.to_owned(),
            ..Default::default()
        };
        let answer = by.permissions().list_subject_permissions(request).await;
        answer.map(|answer| answer.into_inner().permissions)
    };
    let ada_id = ada.id.to_string();
    for is_archived in [false, true] {
        archive(&fixture, &[&child], is_archived.then_some(&child)).await;
        for (who, at) in [(&ada, &child), (&ada, &root), (&admin, &child), (&admin, &root)] {
            let listed = all(who, "", at).await.unwrap();
            assert_eq!(all(&checker, &who.id.to_string(), at).await.unwrap(), listed);
            let mut listed = listed.iter();
            for (_, permission, _) in Permission::CATALOGUE {
                if fixture.allows(who, at, permission).await {
                    let found = listed.next().unwrap();
                    assert_eq!(found.permission, *permission);
                    let (_, _, grounds) = explain(who, who, at, permission).await;
                    assert_eq!(found.grounds, grounds);
                }
            }
            assert_eq!(listed.next(), None);
        }
    }
    archive(&fixture, &[&child], None).await;
    // The admin of the child sees which permissions Ada has there, but not her role at the root.
    for found in all(&admin, &ada_id, &child).await.unwrap() {
        let is_visible = found.permission == "organisations.read";
        let expected =
            if is_visible { grounds(&child, 0, "user") } else { Some(Grounds::default()) };
        assert_eq!(found.grounds, expected, "{}", found.permission);
    }
    let user = fixture.member("user@example.com", &root, &["user"]).await;
    assert_eq!(reason(all(&user, &ada_id, &root).await), "PERMISSION_MISSING");
    let stranger = fixture.person("eve@example.com");
    assert_eq!(reason(all(&stranger, &ada_id, &child).await), "ORGANISATION_NOT_FOUND");
    assert_eq!(violations(all(&ada, "me", "").await), ["subject_id", "organisation_id"]);

    // The memberships of a suspended account are active, but give no rights.
    let _ = people::suspend(
        fixture.service.database.write(),
        ada.id,
        true,
        fixture.now(),
        fixture.now(),
    )
    .await
    .unwrap();
    assert!(!fixture.allows(&ada, &root, "members.read").await);
    assert_eq!(all(&owner, &ada_id, &root).await.unwrap(), []);
    let suspended = (false, Missing::Suspended, grounds(&root, 0, "approver"));
    assert_eq!(explain(&owner, &ada, &root, "members.read").await, suspended);
}

async fn a_removed_permission_is_gone_at_the_next_check(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let child = fixture.organisation(&owner, "Child", &root).await;
    for _ in 0..20 {
        let ada = fixture.member("ada@example.com", &root, &["admin"]).await;
        assert!(fixture.allows(&ada, &child, "members.read").await);
        let request = RemoveMembershipRequest {
            organisation_id: root.clone(),
            user_id: ada.id.to_string(),
            ..Default::default()
        };
        owner.memberships().remove_membership(request).await.unwrap();
        assert!(!fixture.allows(&ada, &child, "members.read").await);
        assert_eq!(permitted(&ada, "", "members.read", 10).await, [""; 0]);
    }
}

/// The rows of all tables that rights depend on.
struct Tables {
    memberships: Vec<membership::Model>,
    roles: Vec<membership_role::Model>,
    catalogue: HashMap<Uuid, role::Model>,
    ancestors: Vec<ancestor::Model>,
    archived: HashSet<Uuid>,
}

impl Tables {
    async fn read(fixture: &TestService) -> Self {
        let database = fixture.service.database.read();
        let catalogue = role::Entity::find().all(database).await.unwrap();
        let organisations = organisation::Entity::find().all(database).await.unwrap();
        let archived = organisations.into_iter().filter(|it| it.archived_by.is_some());
        Self {
            memberships: membership::Entity::find().all(database).await.unwrap(),
            roles: membership_role::Entity::find().all(database).await.unwrap(),
            catalogue: catalogue.into_iter().map(|role| (role.id, role)).collect(),
            ancestors: ancestor::Entity::find().all(database).await.unwrap(),
            archived: archived.map(|it| it.id).collect(),
        }
    }

    /// Applies the rule for permissions in its simplest form.
    fn allow(&self, subject: Uuid, organisation: Uuid, what: Permission, now: Time) -> bool {
        let mut held = Vec::new();
        for above in self.ancestors.iter().filter(|row| row.organisation_id == organisation) {
            for membership in &self.memberships {
                let here = membership.subject_id == subject
                    && membership.organisation_id == above.ancestor_id;
                let begun = membership.valid_from.is_none_or(|from| from <= now);
                let goes_on = membership.expires_at.is_none_or(|until| until > now);
                if !here || !begun || !goes_on || membership.state != membership::State::Active {
                    continue;
                }
                let roles = self.roles.iter().filter(|row| {
                    row.subject_id == subject && row.organisation_id == above.ancestor_id
                });
                held.extend(roles.map(|row| HeldRole {
                    distance: above.distance,
                    role: row.role_id,
                    permissions: self.catalogue[&row.role_id].role().permissions,
                    until: membership.expires_at,
                    is_from_group: row.is_from_group,
                }));
            }
        }
        let archived = self.archived.contains(&organisation);
        // Nobody in these tables has a role at the platform.
        !Permission::AT_PLATFORM.contains(&what)
            && Rights { held, archived, ..Rights::default() }.allow(what)
    }
}

/// There is no cache. If there is ever one, it must pass this test.
async fn t13_checks_match_the_tables_after_every_change(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, first) = fixture.root("First").await;
    let (_, second) = fixture.root("Second").await;
    let mut organisations = vec![first.clone(), second.clone()];
    for name in ["A", "B"] {
        organisations.push(fixture.organisation(&owner, name, &first).await);
    }
    let people: Vec<_> = (0..3).map(|n| format!("{n}@example.com")).collect();
    let mut dice = Dice(42);
    for step in 0..150 {
        let email = dice.pick(&people).clone();
        let at = dice.pick(&organisations).clone();
        let who = fixture.person(&email);
        disturb(&fixture, &mut dice, &who, &at, &organisations).await;
        let tables = Tables::read(&fixture).await;
        // The clock may have moved on, so the person needs a new token.
        let who = fixture.person(&email);
        let now = fixture.now();
        let mut checks = Vec::new();
        for _ in 0..10 {
            let (at, (_, permission, _)) =
                (dice.pick(&organisations), dice.pick(Permission::CATALOGUE));
            checks.push(check("", at, permission));
        }
        let batched = batch(&who, checks.clone()).await.unwrap();
        let alone = fixture.allows(&who, &checks[0].organisation_id, &checks[0].permission).await;
        assert_eq!(alone, batched[0], "step {step}: {:?}", checks[0]);
        for (check, batched) in checks.into_iter().zip(batched) {
            let permission = Permission::parse(&check.permission).unwrap();
            let organisation = check.organisation_id.parse().unwrap();
            let expected = tables.allow(who.id, organisation, permission, now);
            assert_eq!(batched, expected, "step {step}: {check:?}");
        }
    }
}

/// Makes a random change: to a membership or to the clock, or it archives or restores an organisation.
async fn disturb(
    fixture: &TestService,
    dice: &mut Dice,
    who: &Account,
    at: &str,
    organisations: &[String],
) {
    use sea_orm::ActiveValue::Set;
    let id: Uuid = at.parse().unwrap();
    let within = |hours: usize| fixture.now() + Duration::hours(i64::try_from(hours).unwrap());
    let database = fixture.service.database.write();
    match dice.roll(8) {
        0..=2 => {
            fixture.grant(who, id, &[*dice.pick(&["owner", "admin", "approver", "user"])]).await
        }
        3 => {
            membership::Entity::delete_by_id((who.id, id)).exec(database).await.unwrap();
        }
        4 => {
            let states = [membership::State::Active, membership::State::Suspended];
            let state = Set(*dice.pick(&states));
            set(fixture, who, at, membership::ActiveModel { state, ..Default::default() }).await;
        }
        5 => {
            let from = within(dice.roll(3));
            let until = from + Duration::hours(1);
            let change = membership::ActiveModel {
                valid_from: Set(Some(from)),
                expires_at: Set(Some(until)),
                ..Default::default()
            };
            set(fixture, who, at, change).await;
        }
        6 => {
            let archived = dice.pick(organisations).clone();
            let by = (dice.roll(2) == 0).then_some(&archived);
            archive(fixture, &[&archived], by).await;
        }
        _ => fixture.pass(Duration::minutes(30)),
    }
}

async fn t10_both_checks_tell_an_application_only_of_its_organisation(test_infra: TestInfra) {
    let fixture = TestService::of_depth(test_infra, 3).await;
    let (owner, root) = fixture.root("Trust").await;
    let school = fixture.organisation(&owner, "School", &root).await;
    let class = fixture.organisation(&owner, "Class", &school).await;
    let application = fixture.application_for(&owner, &school);
    let mut checks = Vec::new();
    for at in [&root, &school, &class] {
        assert_eq!(fixture.allows(&application, at, "members.read").await, *at == school);
        checks.push(CheckPermissionRequest {
            subject_id: String::new(),
            organisation_id: at.clone(),
            permission: "members.read".to_owned(),
        });
    }
    let request = BatchCheckPermissionsRequest { checks };
    let answer = application.permissions().batch_check_permissions(request).await.unwrap();
    assert_eq!(answer.into_inner().allowed, [false, true, false]);
}
