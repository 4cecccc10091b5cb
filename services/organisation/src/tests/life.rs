use std::collections::BTreeSet;

use kernel::Duration;
use prost_types::Timestamp;
use sea_orm::{ColumnTrait as _, EntityTrait as _, PaginatorTrait as _, QueryFilter as _};
use testkit::{TestInfra, eventually};
use tonic::Status;

use super::{
    model::{Hours, MAX_DEPTH, Membership, Model, OWNER, PEOPLE, PROVISIONING, Role, Roles},
    steps::{Deed, Step},
};
use crate::{
    domain::role::BuiltIn,
    entity::{invitation, membership},
    invitations::expire::expire,
    members::memberships::begin_and_end::begin_and_end,
    testing::{Account, Dice, Replica, TestService, reason},
};

/// A tree of organisations in the service, and the same tree in the model.
pub(super) struct Life {
    pub fixture: TestService,
    pub model: Model,
    people: Vec<Account>,
    pub replicas: Vec<Replica>,
    /// Decides which replica follows the feed after a step.
    pub dice: Dice,
    /// The steps so far, which a failure prints.
    pub story: Vec<String>,
}

/// A description of a difference between the service and the model.
pub(super) type Disagreement = String;

impl Life {
    /// Begins a life with two roots, of which one has a child and a grandchild, and with people who have
    /// roles.
    pub(super) async fn begin(test_infra: TestInfra) -> Self {
        let fixture = TestService::of_depth(test_infra, u32::try_from(MAX_DEPTH).unwrap()).await;
        fixture.platform_owner().await;
        let people = with_tokens(&fixture);
        let mut life = Self {
            fixture,
            model: Model::default(),
            people,
            replicas: Vec::new(),
            dice: Dice(0),
            story: Vec::new(),
        };
        life.set_out().await.unwrap();
        life.begin_to_follow().await;
        life
    }

    async fn set_out(&mut self) -> Result<(), Disagreement> {
        for parent in [None, Some(0), Some(1), None] {
            self.create(OWNER, parent).await?;
        }
        self.create_role(OWNER, 0, BuiltIn::Admin.permissions()).await?;
        let custom = *self.model.custom.keys().next().unwrap();
        for (person, node, role) in [
            (1, 0, Role::BuiltIn(BuiltIn::Owner)),
            (2, 0, Role::BuiltIn(BuiltIn::Admin)),
            (3, 0, Role::BuiltIn(BuiltIn::Approver)),
            (4, 1, Role::Custom(custom)),
        ] {
            let roles = Roles::from([role]);
            // The first members cannot be added by a call, because they do not belong to the root yet.
            let (at, held) = (self.id(node).parse().unwrap(), keys(&roles));
            let held: Vec<_> = held.iter().map(String::as_str).collect();
            self.fixture.grant(self.who(person), at, &held).await;
            let new = Membership {
                roles,
                suspended: false,
                lacks_consent: false,
                from: None,
                until: None,
            };
            self.model.memberships.insert((person, node), new);
        }
        for role in [Role::BuiltIn(BuiltIn::Approver), Role::Custom(custom)] {
            self.invite(PROVISIONING, 2, 3, Roles::from([role])).await?;
        }
        Ok(())
    }

    /// Takes all steps, and returns which of them were done. A disagreement comes with the steps that led to
    /// it.
    pub(super) async fn live(&mut self, steps: &[Step]) -> Result<Vec<(Deed, bool)>, String> {
        let done = self.live_through(steps).await;
        done.map_err(|disagreement| format!("{disagreement}\n{}", self.story.join("\n")))
    }

    async fn live_through(&mut self, steps: &[Step]) -> Result<Vec<(Deed, bool)>, Disagreement> {
        let mut done = Vec::new();
        for step in steps {
            let before = self.story.len();
            let is_done = self.take(step).await?;
            // A step without a story line found nothing to do.
            if self.story.len() > before {
                done.push((step.deed, is_done));
                self.compare_checks().await?;
                self.follow_a_little().await?;
            }
        }
        self.compare_listings().await?;
        self.compare_replicas().await?;
        Ok(done)
    }

    /// Compares the outcome of a step with the model's expectation, and returns the service's answer.
    pub(super) fn agree<T>(
        &mut self,
        what: String,
        expected: bool,
        answer: Result<T, Status>,
    ) -> Result<Option<T>, Disagreement> {
        let (done, answered) = match answer {
            Ok(done) => (Some(done), "done".to_owned()),
            Err(refused) => (None, reason(Err::<(), _>(refused))),
        };
        self.story.push(format!("{what}: {answered}"));
        if done.is_some() == expected {
            return Ok(done);
        }
        Err(format!("the model says {}", if expected { "it is done" } else { "it is refused" }))
    }

    pub(super) async fn pass(&mut self, hours: Hours) {
        self.story.push(format!("{hours} hours pass"));
        self.fixture.pass(Duration::hours(hours));
        self.people = with_tokens(&self.fixture);
        self.model.pass(hours);
        self.do_what_is_due().await;
    }

    /// Does the work of the timers at once. The service's own timers may have begun with it, so this waits
    /// until nothing is due.
    async fn do_what_is_due(&self) {
        let (service, now) = (&self.fixture.service, self.fixture.now());
        while begin_and_end(service).await.unwrap() {}
        while expire(service).await.unwrap() {}
        let database = service.database.read();
        let over = membership::Entity::find().filter(membership::Column::NextChangeAt.lte(now));
        let out = invitation::due(invitation::Column::ExpiresAt, now);
        eventually("nothing is due", async || {
            let due = over.clone().count(database).await.unwrap();
            (due + out.clone().count(database).await.unwrap() == 0).then_some(())
        })
        .await;
        self.fixture.settle_deferred().await;
    }

    pub(super) fn who(&self, person: usize) -> &Account {
        &self.people[person]
    }

    pub(super) fn id(&self, node: usize) -> String {
        self.model.nodes[node].id.clone()
    }

    pub(super) fn time(&self, at: Option<Hours>) -> Option<Timestamp> {
        let after = |at| Duration::hours(at - self.model.now);
        at.map(|at| api::timestamp(self.fixture.now() + after(at)))
    }
}

/// Prints the steps after a panic, because a panic message does not contain them.
impl Drop for Life {
    fn drop(&mut self) {
        if std::thread::panicking() {
            eprintln!("{}", self.story.join("\n"));
        }
    }
}

/// Returns all people and the provisioning account, with new access tokens.
fn with_tokens(fixture: &TestService) -> Vec<Account> {
    let people = (0..PEOPLE).map(|person| fixture.person(&email(person)));
    people.chain([fixture.provisioning()]).collect()
}

pub(super) fn email(person: usize) -> String {
    match person {
        OWNER => "owner@example.com".to_owned(),
        _ => format!("person-{person}@example.com"),
    }
}

/// Returns the sorted keys of roles.
pub(super) fn keys(roles: &Roles) -> Vec<String> {
    let keys: BTreeSet<_> = roles.iter().map(|role| role.key()).collect();
    keys.into_iter().collect()
}
