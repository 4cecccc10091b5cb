//! Searches for a sequence of calls that grants too much, or harms another tenant.
//!
//! Owners, administrators, approvers, members and service accounts of two roots make random changes with the real
//! service, and so do a directory and the operator who maps its groups. The test does not predict which calls succeed.
//! It compares the tables before and after each call:
//!
//! - `snapshot`: reads the rights and the sign-in policies.
//! - `steps`: draws a step, and makes its call.
//! - `invariants`: the three rules that must hold after each step.
//! - `directory`: the steps of SCIM, and a model of what its groups give.
//! - `origins`: the rules about the roles that groups give.
//! - `ledger`: what was taken away, and the tries to get it back.
//! - `shown`: what each offer showed to its grantor. Nobody may get more, whatever default changes meanwhile.
//! - `imports`: lists that are uploaded, and started later.
//! - `removals`: removals from all organisations of a subtree, also from closed ones.
//! - `audit_replay`: the audit log alone tells each person's rights.
//! - `join_links`: links that people make, use and revoke. None may bring an account back.
//! - `adoption`: edits and take-overs of invitations.
//! - `definitions`: changed, replaced and default roles.
//! - `credentials`: an API credential, and the rotation of its secret.
//! - `managing`: an application with the scope `api.manage` tries steps first, and must keep to its limits.
//! - `reviews`: the decisions of access reviews, and their rules.
//! - `billing`: the platform limits its application and suspends a root, and the steps go on.
//! - `inheritance`: the same steps in a deeper tree, with a model of the roles that apply below.
//!
//! The seeds are fixed. `USHER_TEST_SEEDS=100..200` runs others, or more. A failure prints its seed and its steps.

mod adoption;
mod audit_replay;
mod billing;
mod consequences;
mod credentials;
mod definitions;
mod directory;
mod imports;
mod inheritance;
mod invariants;
mod join_links;
mod ledger;
mod managing;
mod origins;
mod removals;
mod reviews;
mod shown;
mod snapshot;
mod steps;
mod waiting;

use std::{
    collections::{BTreeMap, BTreeSet, HashSet, VecDeque},
    ops::Range,
};

use api::organisation::v1::{
    CreateApplicationRequest, Membership, SignInFactor, UpdateMembershipRequest,
};
use kernel::{Duration, Uuid};
use prost_types::FieldMask;
use testkit::{TestInfra, size};

use self::{
    directory::Directory,
    join_links::Links,
    ledger::Ledger,
    shown::Shown,
    snapshot::Snapshot,
    steps::{Kind, Target},
};
use crate::{
    applications::tests::{create, grant, new},
    entity::organisation::PLATFORM,
    invitations::tests::policy,
    testing::{Account, Dice, TestService},
    tree::organisations::tests::sign_in::set_factor,
};

/// The number of steps for each seed.
const STEPS: usize = 160;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn t06_t10_random_calls_grant_too_much_to_nobody_and_harm_no_stranger() {
    let requested = std::env::var("USHER_TEST_SEEDS").ok();
    let seeds: Range<u64> = requested.as_deref().map_or(1..size(3, 13), crate::tests::range);
    let mut done = BTreeMap::<Kind, usize>::new();
    let mut by_applications = 0;
    let mut tries_to_return = 0;
    for seed in seeds.clone() {
        let mut world = World::create(seed).await;
        let mut before = Snapshot::read(&world, None).await;
        world.shown.note_first(&before);
        let mut audit_log = audit_replay::AuditReplay::begin(&world, &before);
        let mut story = Vec::new();
        for number in 0..STEPS {
            for (_, decision) in billing::SCHEDULE.into_iter().filter(|it| it.0 == number) {
                let root = *world.organisations.iter().find(|it| it.1 == "north").unwrap().0;
                assert_eq!(
                    Box::pin(world.bill(decision, root, &before)).await,
                    "OK",
                    "seed {seed}"
                );
                story.push(format!("the platform: {decision:?}"));
                world.fixture.follow_groups().await;
                let after = Snapshot::read(&world, None).await;
                world.note_consent_by_groups(&before, &after);
                before = after;
            }
            let step = world.draw(&before);
            let attempt = world.try_as_application(&step, &before).await;
            let answer = match &attempt {
                Some(attempt) if attempt.answer == "OK" => {
                    by_applications += 1;
                    attempt.answer.clone()
                }
                _ => world.call(&step, &before).await,
            };
            world.fixture.follow_groups().await;
            let after = Snapshot::read(&world, Some(&before)).await;
            if answer == "OK" {
                *done.entry(step.kind).or_default() += 1;
                world.succeeded.insert(step.kind);
                story.push(world.describe(&step));
                world.directory.note_moves(&before, &after);
                world.note_consent(&step, &before, &after);
            }
            let limits = attempt.map_or(Ok(()), |it| it.check(&step, &answer, &before, &after));
            let limits = limits.and(audit_log.check(&world, &after).await);
            if let Err(why) = limits.and(world.check(&step, &answer, &before, &after).await) {
                let last = world.describe(&step);
                panic!("seed {seed}: {why}\nafter {last} ({answer})\nand {story:#?}");
            }
            if answer == "OK" && world.ledger.note(&step, &before, &after) {
                world.plan_tries(step.subject, &before);
            }
            if answer == "OK" {
                world.note_shown(&step, &before, &after);
                world.plan_after_closing(&before, &after);
                world.plan_after_leaving(&step, &before, &after);
            }
            world.note_for_links(&step, &before, &after);
            world.note_lapses(&step, &before, &after);
            before = after;
        }
        tries_to_return += world.links.tries_to_return;
    }
    let succeeded: usize = done.values().sum();
    println!("{} steps, of which {succeeded} succeeded: {done:?}", seeds.count() * STEPS);
    // Two seeds are too few for every kind of step to succeed.
    if requested.is_none() && size(false, true) {
        let never = Vec::from_iter(steps::kinds().filter(|kind| !done.contains_key(kind)));
        assert!(never.is_empty(), "these steps never succeeded: {never:?}");
        assert!(tries_to_return >= 3, "removed people tried only {tries_to_return} links");
        assert!(by_applications >= 10, "applications took only {by_applications} steps");
    }
}

/// Two roots with two schools each, and their people. Each root has an application, and so has the platform.
struct World {
    fixture: TestService,
    dice: Dice,
    succeeded: BTreeSet<Kind>,
    organisations: BTreeMap<Uuid, String>,
    /// The people and the service accounts, with their names.
    accounts: BTreeMap<Uuid, (String, Account)>,
    /// The subject and the organisation of each membership that its person, or one of their managers, has wanted.
    /// The directory counts as a manager.
    consents: HashSet<(Uuid, Uuid)>,
    ledger: Ledger,
    shown: Shown,
    links: Links,
    /// The imports that wait for their start.
    uploads: Vec<Target>,
    /// The steps that come before any further one is drawn.
    tries: VecDeque<(Kind, Target)>,
    /// The API credential and its root.
    credential: (Uuid, Uuid),
    /// Each application, with those who have changed its default role.
    default_setters: BTreeSet<(Uuid, Uuid)>,
    directory: Directory,
    /// The open access reviews, each with true if it is about an application.
    reviews: Vec<(String, bool)>,
}

impl World {
    fn empty(fixture: TestService, seed: u64) -> Self {
        Self {
            fixture,
            dice: Dice(seed),
            succeeded: BTreeSet::new(),
            organisations: BTreeMap::new(),
            accounts: BTreeMap::new(),
            consents: HashSet::new(),
            ledger: Ledger::default(),
            shown: Shown::default(),
            links: Links::default(),
            uploads: Vec::new(),
            tries: VecDeque::new(),
            credential: Default::default(),
            default_setters: BTreeSet::new(),
            directory: Directory::default(),
            reviews: Vec::new(),
        }
    }

    async fn create(seed: u64) -> Self {
        let fixture = TestService::of_depth(TestInfra::postgres().await, 3).await;
        let mut world = Self::empty(fixture, seed);
        let shared = create(&world.fixture.platform_owner().await, &PLATFORM.to_string()).await.id;
        inheritance::add_chief(&world.fixture.operator(), &shared).await;
        for root in ["north", "south"] {
            world.create_root(root, &shared).await;
        }
        world.create_directory().await;
        world
    }

    async fn create_root(&mut self, name: &str, shared: &str) {
        let (owner, root) = self.fixture.root(name).await;
        self.join(&format!("{name}-owner"), &owner, name, &root);
        definitions::create_helper(&owner, &root).await;
        let request = CreateApplicationRequest { assign_on_invite: true, ..new(&root) };
        let created = owner.applications().create_application(request).await.unwrap();
        let application = created.into_inner().application.unwrap().id;
        if name == "north" {
            self.create_credential(&owner, name, &root).await;
        }
        inheritance::add_chief(&owner, &application).await;
        for (letter, colleague) in [("a", "approver"), ("b", "program")] {
            let place = format!("{name}-{letter}");
            let school = self.fixture.organisation(&owner, &place, &root).await;
            for role in ["admin", colleague, "user"] {
                let name = format!("{place}-{role}");
                let (who, role) = match role {
                    "program" => (self.fixture.account(&name, ""), "admin"),
                    _ => (self.fixture.person(&format!("{name}@example.com")), role),
                };
                self.fixture.grant(&who, school.parse().unwrap(), &[role]).await;
                self.join(&name, &who, &place, &school);
                if role == "user" {
                    self.make_chief(&owner, &application, &school, &who).await;
                }
                if name.ends_with("b-user") {
                    self.make_chief(&self.fixture.platform_owner().await, shared, &school, &who)
                        .await;
                }
                if name.ends_with("b-admin") && self.dice.roll(2) == 0 {
                    assert_eq!(set_factor(&who, &school, SignInFactor::Code).await, "OK");
                }
            }
        }
        if name == "north" {
            self.invite_by_deputy(&root, &application).await;
        }
        policy(&self.fixture, &root, |it| it.life_hours = 1).await;
        self.start_reviews(&owner, &root, &application).await;
    }

    /// Gives a member a role that their administrator may not grant, for a limited time.
    async fn make_chief(&self, owner: &Account, application: &str, school: &str, who: &Account) {
        let request = grant(application, school, who, &["chief"]);
        owner.applications().grant_application_access(request).await.unwrap();
        let membership = Membership {
            organisation_id: school.to_owned(),
            user_id: who.id.to_string(),
            expires_at: Some(api::timestamp(self.fixture.now() + Duration::days(5))),
            ..Default::default()
        };
        let request = UpdateMembershipRequest {
            membership: Some(membership),
            update_mask: Some(FieldMask { paths: vec!["expires_at".to_owned()] }),
            request_id: String::new(),
        };
        owner.memberships().update_membership(request).await.unwrap();
    }

    fn join(&mut self, name: &str, who: &Account, place: &str, organisation: &str) {
        let organisation = organisation.parse().unwrap();
        self.organisations.insert(organisation, place.to_owned());
        self.accounts.insert(who.id, (name.to_owned(), who.clone()));
        self.consents.insert((who.id, organisation));
    }

    /// Returns an account with a new token.
    fn account(&self, id: Uuid) -> Account {
        self.fixture.renew(&self.accounts[&id].1)
    }

    fn is_person(&self, id: Uuid) -> bool {
        !self.accounts[&id].1.email.is_empty()
    }
}
