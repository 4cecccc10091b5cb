//! A model test of account matching. An employer hires, renames, dismisses and rehires people, and passes their
//! addresses on. The model knows the true person behind each account.
//!
//! It has what the test `exploration` lacks: long histories, many people, imports, and two addresses for one person.
//!
//! It leaves out what Usher cannot know: `docs/admin/account-matching.md` lists those cases.

mod employer;
pub mod passwordless;
mod people;

use std::collections::BTreeMap;

use api::identity::v1::{
    ConflictDecision, DirectoryConflict, DirectoryConflictKind, ResolveDirectoryConflictRequest,
    directory_service_client::DirectoryServiceClient,
};
use serde_json::json;
use service::RawSettings;
use stories::{Platform, Provisioning};
use testkit::{eventually, size, with_token};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn random_lives_with_stable_identifiers_mix_nobody_up() {
    for seed in 0..5 {
        Lives::start(seed, true).await.run(80).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn random_lives_with_nicknames_mix_nobody_up() {
    for seed in size(5..6, 5..10) {
        Lives::start(seed, false).await.run(size(30, 80)).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_successors_invitation_does_not_stay_with_the_old_account() {
    let mut lives = Lives::start(0, false).await;
    assert!(!lives.try_sign_in(0).await);
    lives.resolve_all().await;
    assert!(lives.try_sign_in(0).await);
    lives.dismiss(0).await;
    let email = lives.free.pop().expect("an address");
    let invitation = lives.staff.owner.invite(&lives.root, &email, "owner").await;
    let hire = lives.employ(email.clone(), email);
    assert!(!lives.provision(hire).await);
    lives.resolve_all().await;

    eventually("the invitation is revoked", async || {
        (lives.staff.owner.state_of(&invitation).await == "revoked").then_some(())
    })
    .await;
    assert!(lives.provision(hire).await);
    let path = format!("/api/directories/{}/provisioned-people", lives.staff.directory);
    let people = lives.staff.owner.get(&path).await.expect(200);
    assert_eq!(people["total_size"], 1, "the retired account is not listed: {people}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_its_link_accepts_an_invitation_to_a_work_address() {
    let mut lives = Lives::start(0, false).await;
    let email = lives.new_address();
    let ann = lives.platform.member(&lives.staff.owner, &lives.root, &email, "admin").await;
    let who = lives.employ(email.clone(), email.clone());
    lives.rename(who).await;
    let owner = &lives.staff.owner;
    let other = owner.create_organisation("Hillside", None).await;
    let invitation = owner.invite(&other, &email, "owner").await;

    for state in ["accepted", "declined"] {
        assert_eq!(ann.set_state(&invitation, state).await.reason(), "INVITEE_REQUIRED");
    }
    let browser = lives.platform.anonymous();
    let cookie = browser.sign_in_at_the_page(&email, stories::PASSWORD).await;

    let link = eventually("the invitation arrives", async || {
        let mails = lives.platform.texts_mailed_to(&email).await;
        let mail = mails.iter().find(|it| it.contains("Hillside"))?;
        mail.split_whitespace().find(|it| it.contains("/invitations/")).map(str::to_owned)
    })
    .await;
    let answer = browser.submit_with_cookie(&format!("{link}/accept"), &[], &cookie).await;
    assert_eq!(owner.state_of(&invitation).await, "accepted", "{}", answer.page);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_passkey_or_identity_proves_the_holder_and_ends_like_a_password() {
    let mut lives = Lives::on(Platform::on_localhost().await, 0, true).await;
    let people = lives.buy_company().await;
    for &who in &people[..2] {
        assert!(lives.sign_in(who).await);
    }
    for &who in &people[2..4] {
        lives.dismiss(who).await;
        lives.rehire(who).await;
    }
    lives.reset_password(people[4]).await;
    for who in people {
        assert_eq!(lives.use_own_method(who).await, who == people[5], "P{who}: {:#?}", lives.log);
    }
}

/// A true person.
#[derive(Clone, Debug, Default)]
struct Person {
    name: String,
    subject: String,
    external_id: String,
    /// The two addresses whose mailboxes they read. They may be equal.
    user_name: String,
    email: String,
    is_employed: bool,
    /// The identifier of their SCIM user, as far as the provider knows it.
    scim_id: Option<String>,
    /// Their account at an address that has never been their primary one.
    alias_account: Option<String>,
}

/// The truth about an account.
#[derive(Debug)]
struct Account {
    person: usize,
    /// False while the account holds nothing that a successor must not get.
    is_personal: bool,
}

struct Lives {
    platform: Platform,
    staff: Provisioning,
    root: String,
    /// True if `externalId` is the subject, and false if it is the mail nickname.
    has_stable_ids: bool,
    people: Vec<Person>,
    accounts: BTreeMap<String, Account>,
    social: Option<passwordless::Social>,
    /// The passkey or linked identity of each person who has enrolled without a password.
    own_methods: BTreeMap<usize, passwordless::OwnMethod>,
    /// The addresses that somebody has had.
    free: Vec<String>,
    addresses: usize,
    dice: u64,
    /// The steps so far, for the message of a failure.
    log: Vec<String>,
}

impl Lives {
    async fn start(seed: u64, has_stable_ids: bool) -> Self {
        Self::on(Platform::embedded(RawSettings::default(), None).await, seed, has_stable_ids).await
    }

    async fn on(platform: Platform, seed: u64, has_stable_ids: bool) -> Self {
        let staff = Provisioning::at(&platform).await;
        let mut lives = Self {
            root: staff.owner.create_organisation("Trust", None).await,
            platform,
            staff,
            has_stable_ids,
            people: Vec::new(),
            accounts: BTreeMap::new(),
            social: None,
            own_methods: BTreeMap::new(),
            free: Vec::new(),
            addresses: 0,
            dice: seed,
            log: vec![format!("seed {seed}")],
        };
        lives.import().await;
        lives
    }

    async fn run(&mut self, steps: usize) {
        for _ in 0..steps {
            let who = self.roll(self.people.len());
            let step = self.roll(12);
            match (step, self.people[who].is_employed) {
                (0, _) => self.hire().await,
                (1 | 2, _) => self.invite_and_hire().await,
                (3, _) => self.resolve_one().await,
                (4..=6, false) => self.rehire(who).await,
                (_, false) => {}
                (4 | 5, true) => self.rename(who).await,
                (6 | 7, true) => self.dismiss(who).await,
                (8, true) => self.grant(who).await,
                (9, true) => self.reset_password(who).await,
                (_, true) => drop(self.sign_in(who).await),
            }
            self.assert_leavers_are_out().await;
            // Most faults need an address that passes on before anything else happens.
            if !self.free.is_empty() && self.roll(2) == 0 {
                self.hire().await;
                self.assert_leavers_are_out().await;
            }
        }
        // With the platform owner's help, everybody gets in.
        for who in 0..self.people.len() {
            let mut is_in = !self.people[who].is_employed;
            for _ in 0..5 {
                is_in = is_in || self.sign_in(who).await && self.provision(who).await;
                if !is_in {
                    self.resolve_all().await;
                }
            }
            assert!(
                is_in,
                "{:?} stays out: {:#?} {:#?}",
                self.people[who],
                self.staff.conflicts().await,
                self.log
            );
        }
        for who in 0..self.people.len() {
            if self.people[who].is_employed {
                self.dismiss(who).await;
            }
        }
        self.assert_leavers_are_out().await;
    }

    fn roll(&mut self, sides: usize) -> usize {
        self.dice = self
            .dice
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(self.dice >> 33).unwrap() % sides
    }

    /// Notes that a person has got an account, which must be nobody else's.
    fn enter(&mut self, who: usize, id: &str, is_personal: bool) {
        let account =
            self.accounts.entry(id.to_owned()).or_insert(Account { person: who, is_personal });
        let holder = &mut self.people[account.person];
        let is_held = holder.scim_id.as_deref() == Some(id);
        let is_vacant = !(account.is_personal || is_held && holder.is_employed);
        assert!(account.person == who || is_vacant, "P{who} is in {account:?}: {:#?}", self.log);
        if account.person != who && is_held {
            holder.scim_id = None;
        }
        account.person = who;
        account.is_personal |= is_personal;
    }

    async fn assert_leavers_are_out(&self) {
        let owner = &self.staff.owner;
        for (id, account) in self.accounts.iter().filter(|it| !self.people[it.1.person].is_employed)
        {
            let user = owner.get(&format!("/api/users/{id}")).await.expect(200);
            let leaver = &self.people[account.person];
            // The provider reports such an account only while it sends that address.
            if leaver.alias_account.as_ref() == Some(id) && user["email"] != leaver.user_name {
                continue;
            }
            assert_eq!(user["status"], "suspended", "a leaver is in {account:?}: {:#?}", self.log);
            let is_out = async || (!self.has_rights(id).await).then_some(());
            eventually("a leaver's rights end", is_out).await;
        }
    }

    async fn has_rights(&self, id: &str) -> bool {
        let check =
            json!({ "organisation_id": self.root, "permission": "members.read", "subject_id": id });
        let checks = json!({ "checks": [check] });
        let answer = self.staff.owner.post("/api/permission-checks", &checks).await.expect(200);
        answer["allowed"][0].as_bool().expect("a result")
    }

    /// Asserts that the platform owner can see why a person was refused: a conflict names them, or their account.
    async fn assert_listed(&self, who: usize) {
        let name = &self.people[who].name;
        let is_listed = self.staff.conflicts().await.iter().any(|conflict| {
            conflict.display_name == *name || self.holder_of(conflict) == Some(who)
        });
        assert!(is_listed, "{name} is locked out without a conflict: {:#?}", self.log);
    }

    fn holder_of(&self, conflict: &DirectoryConflict) -> Option<usize> {
        self.accounts.get(&conflict.account.as_ref()?.id).map(|account| account.person)
    }

    async fn resolve_one(&mut self) {
        let mut conflicts = self.staff.conflicts().await;
        if !conflicts.is_empty() {
            let index = self.roll(conflicts.len());
            let who = self.resolve(conflicts.remove(index)).await;
            if self.people[who].is_employed {
                self.provision(who).await;
            }
        }
    }

    async fn resolve_all(&mut self) {
        for listed in self.staff.conflicts().await {
            // An earlier decision may have ended or changed it.
            if let Some(conflict) =
                self.staff.conflicts().await.into_iter().find(|it| it.id == listed.id)
            {
                self.resolve(conflict).await;
            }
        }
    }

    /// Decides a conflict truthfully, if that decision is offered, or erases a twin. Returns the person.
    async fn resolve(&mut self, conflict: DirectoryConflict) -> usize {
        let who =
            self.people.iter().position(|it| it.name == conflict.display_name).expect("a person");
        let account = conflict.account.as_ref().expect("an account");
        let Some(holder) = self.holder_of(&conflict) else { return who };
        let Person { is_employed, email, .. } = &self.people[holder];
        let is_same = match conflict.kind() {
            DirectoryConflictKind::Successor => holder == who,
            _ => !is_employed,
        };
        // The address has passed to the holder since the attempt, so the person no longer wants it.
        let is_outdated = conflict.kind() == DirectoryConflictKind::Successor
            && !is_same
            && *is_employed
            && *email == account.email;
        let (is_offered, decision) = match is_same {
            true => (conflict.can_be_same, ConflictDecision::SamePerson),
            false => (conflict.can_be_different, ConflictDecision::DifferentPerson),
        };
        if is_offered && !is_outdated {
            self.log.push(format!("P{who} and P{holder}, {:?}: {decision:?}", conflict.kind()));
            let request = ResolveDirectoryConflictRequest {
                id: conflict.id.clone(),
                decision: decision.into(),
            };
            let mut client = DirectoryServiceClient::new(self.platform.identity());
            let outcome = client
                .resolve_directory_conflict(with_token(self.staff.owner.token(), request))
                .await;
            assert!(outcome.is_ok(), "{outcome:?} {:#?}", self.log);
        } else if let Some(own) = conflict.own_account.as_ref().filter(|_| holder == who) {
            let is_provisioned = self.people[who].scim_id.as_ref() == Some(&account.id);
            let spare = if is_provisioned { &own.id } else { &account.id };
            self.log.push(format!("P{who}'s second account is erased"));
            self.staff.owner.delete(&format!("/api/users/{spare}")).await.expect(204);
            self.accounts.remove(spare);
        }
        who
    }
}
