//! Random gifts of application roles, over every path, compared with the rule in its simplest form.

use api::organisation::v1::*;
use futures::stream;
use proptest::{
    collection::vec,
    prelude::*,
    sample::{Index, select, subsequence},
    strategy::ValueTree as _,
    test_runner::{Config, RngAlgorithm, TestRng, TestRunner},
};
use sea_orm::{ActiveModelTrait as _, ActiveValue::Set};
use testkit::TestInfra;
use tonic::Status;

use super::{add_role, grant, id, new};
use crate::{
    entity::{application, application_access, role},
    invitations::tests::{accept, invite_with, request_for},
    testing::{Account, TestService},
};

/// Most of the 400 gifts are on SQLite, which is quicker.
#[tokio::test]
#[ignore = "long: cargo xtask test --all"]
async fn t31_nobody_gives_roles_of_applications_above_their_own_on_sqlite() {
    give_all(TestInfra::sqlite().await, 300, 31).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn t31_nobody_gives_roles_of_applications_above_their_own_on_postgres() {
    give_all(TestInfra::postgres().await, 100, 32).await;
}

/// The roles of each application. The first one is the default role at the beginning.
const ROLES: [&str; 4] = ["user", "clerk", "chief", "guest"];

/// The ways to grant somebody a role of an application.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Path {
    /// These roles take the place of those that the member has.
    Direct,
    /// Access without named roles.
    Default,
    Invitation,
    Import,
    /// The member asks for the first of the roles, and the grantor approves.
    Request,
}

const PATHS: [Path; 5] =
    [Path::Direct, Path::Default, Path::Invitation, Path::Import, Path::Request];

/// A gift, and the settings of the application at that time. Organisations are numbered from the root down.
#[derive(Clone, Debug)]
struct Gift {
    path: Path,
    /// The organisation where the grantor is an administrator.
    by: usize,
    /// The organisation whose member gets the roles.
    at: usize,
    /// The organisation that runs the application.
    run_by: usize,
    member: usize,
    roles: Vec<usize>,
    default: usize,
    given_below: [Option<bool>; ROLES.len()],
}

fn gift() -> impl Strategy<Value = Gift> {
    let given_below = proptest::array::uniform4(select(vec![None, Some(true), Some(false)]));
    let roles = subsequence((0..ROLES.len()).collect::<Vec<_>>(), 1..=3);
    let places = (0..3_usize, 0..3_usize, any::<Index>());
    (select(&PATHS[..]), places, 0..3_usize, roles, 0..ROLES.len(), given_below).prop_map(
        |(path, (by, at, run_by), member, roles, default, given_below)| {
            let run_by = run_by.index(at + 1);
            Gift { path, by, at, run_by, member, roles, default, given_below }
        },
    )
}

impl Gift {
    /// The rule: the grantor manages access at or above the application's organisation, or the role is for
    /// everybody below.
    fn may_add(&self, role: usize) -> bool {
        let is_for_all = self.given_below[role].unwrap_or(role == self.default);
        self.by <= self.at && (self.by <= self.run_by || is_for_all)
    }
}

/// The tree and its people: an administrator and three members of each organisation.
struct Scene {
    fixture: TestService,
    nodes: Vec<String>,
    applications: Vec<String>,
    givers: Vec<Account>,
    members: Vec<Vec<Account>>,
}

impl Scene {
    async fn set(test_infra: TestInfra) -> Self {
        let fixture = TestService::of_depth(test_infra, 3).await;
        let (owner, root) = fixture.root("Trust").await;
        let school = fixture.organisation(&owner, "School", &root).await;
        let class = fixture.organisation(&owner, "Class", &school).await;
        let nodes = vec![root, school, class];
        let (mut applications, mut givers, mut members) = (Vec::new(), Vec::new(), Vec::new());
        for (number, node) in nodes.iter().enumerate() {
            let request = CreateApplicationRequest { assign_on_invite: true, ..new(node) };
            let created = owner.applications().create_application(request).await.unwrap();
            let created = created.into_inner().application.unwrap().id;
            for key in &ROLES[1..] {
                add_role(&fixture, &created, key, false).await;
            }
            applications.push(created);
            givers.push(
                fixture.member(&format!("admin{number}@example.com"), node, &["admin"]).await,
            );
            let mut here = Vec::new();
            for member in 0..3 {
                let email = format!("member{number}{member}@example.com");
                here.push(fixture.member(&email, node, &["user"]).await);
            }
            members.push(here);
        }
        Self { fixture, nodes, applications, givers, members }
    }

    /// Stores the default role of the application, and who can grant each role.
    async fn apply(&self, gift: &Gift) {
        let database = self.fixture.service.database.write();
        let of = id(&self.applications[gift.run_by]);
        for row in role::of_application(of).all(database).await.unwrap() {
            let number = ROLES.iter().position(|key| *key == row.key).unwrap();
            if number == gift.default {
                let default_role_id = Set(row.id);
                let row =
                    application::ActiveModel { id: Set(of), default_role_id, ..Default::default() };
                row.update(database).await.unwrap();
            }
            let given_below = Set(gift.given_below[number]);
            let row = role::ActiveModel { id: Set(row.id), given_below, ..Default::default() };
            row.update(database).await.unwrap();
        }
    }

    /// Returns the roles that a member has in the application, by their numbers.
    async fn held(&self, gift: &Gift, member: &Account) -> Vec<usize> {
        let (at, of) = (id(&self.nodes[gift.at]), id(&self.applications[gift.run_by]));
        let held = application_access::of(member.id, at, of).find_also_related(role::Entity);
        let held = held.all(self.fixture.service.database.read()).await.unwrap();
        let number = |key: &str| ROLES.iter().position(|it| *it == key).unwrap();
        let mut held: Vec<_> =
            held.iter().map(|(_, it)| number(&it.as_ref().unwrap().key)).collect();
        held.sort_unstable();
        held
    }

    /// Tries to grant the roles. Returns the roles that the person should have then if all is allowed.
    async fn give(
        &self,
        gift: &Gift,
        to: &Account,
        held: &[usize],
    ) -> (Vec<usize>, Result<(), Status>) {
        let (by, at) = (&self.givers[gift.by], &self.nodes[gift.at]);
        let application = &self.applications[gift.run_by];
        let invitation = |it: &mut Invitation| it.application_id = application.clone();
        let keys = |roles: &[usize]| roles.iter().map(|role| ROLES[*role]).collect::<Vec<_>>();
        match gift.path {
            Path::Direct => {
                let request = grant(application, at, to, &keys(&gift.roles));
                let given = by.applications().grant_application_access(request).await;
                (gift.roles.clone(), given.map(drop))
            }
            Path::Default => {
                let request = grant(application, at, to, &[]);
                let given = by.applications().grant_application_access(request).await;
                (vec![gift.default], given.map(drop))
            }
            Path::Invitation => {
                let invited = invite_with(by, at, &to.email, invitation).await;
                let given = match invited {
                    Ok(invited) => accept(to, &invited.id).await.map(drop),
                    Err(refused) => Err(refused),
                };
                (vec![gift.default], given)
            }
            Path::Import => {
                let invitation = request_for(at, &to.email, invitation).invitation;
                let row = ImportInvitationsRequest { invitation, ..Default::default() };
                let given = match by.invitations().import_invitations(stream::iter([row])).await {
                    Ok(answer) => {
                        let row = answer.into_inner().message().await.unwrap().unwrap();
                        match row.outcome() {
                            ImportOutcome::Created => {
                                accept(to, &row.invitation_id).await.map(drop)
                            }
                            _ => Err(Status::permission_denied(row.reason)),
                        }
                    }
                    Err(refused) => Err(refused),
                };
                (vec![gift.default], given)
            }
            Path::Request => {
                let request = CreateAccessRequestRequest {
                    organisation_id: at.clone(),
                    application_id: application.clone(),
                    role: ROLES[gift.roles[0]].to_owned(),
                    ..Default::default()
                };
                let asked = to.access_requests().create_access_request(request).await.unwrap();
                let id = asked.into_inner().access_request.unwrap().id;
                let request = ApproveAccessRequestRequest { id: id.clone(), ..Default::default() };
                let given = by.access_requests().approve_access_request(request).await;
                if given.is_err() {
                    let request = WithdrawAccessRequestRequest { id, ..Default::default() };
                    to.access_requests().withdraw_access_request(request).await.unwrap();
                }
                let mut roles = [held, &gift.roles[..1]].concat();
                roles.sort_unstable();
                (roles, given.map(drop))
            }
        }
    }
}

/// Tries random gifts, and compares each outcome with the rule.
async fn give_all(test_infra: TestInfra, number: usize, seed: u8) {
    let scene = Scene::set(test_infra).await;
    let rng = TestRng::from_seed(RngAlgorithm::ChaCha, &[seed; 32]);
    let mut runner = TestRunner::new_with_rng(Config::default(), rng);
    let gifts = vec(gift(), number).new_tree(&mut runner).unwrap().current();
    let mut outcomes = [[0; 2]; PATHS.len()];
    for (number, gift) in gifts.iter().enumerate() {
        scene.apply(gift).await;
        let invited = matches!(gift.path, Path::Invitation | Path::Import);
        let to = match invited {
            true => scene.fixture.person(&format!("new{number}@example.com")),
            false => scene.members[gift.at][gift.member].clone(),
        };
        let before = scene.held(gift, &to).await;
        if gift.path == Path::Request && before.contains(&gift.roles[0]) {
            continue;
        }
        let (wanted, given) = scene.give(gift, &to, &before).await;
        let may = gift.by <= gift.at
            && wanted.iter().all(|role| before.contains(role) || gift.may_add(*role));
        let after = scene.held(gift, &to).await;
        assert_eq!(given.is_ok(), may, "{number}: {gift:?}, {before:?}: {given:?}");
        assert_eq!(after, if may { wanted } else { before }, "{number}: {gift:?}");
        let path = PATHS.iter().position(|path| *path == gift.path).unwrap();
        outcomes[path][usize::from(may)] += 1;
    }
    // A path proves little if nearly all gifts on it are allowed, or none.
    assert!(outcomes.as_flattened().iter().all(|times| *times >= 3), "{outcomes:?}");
}
