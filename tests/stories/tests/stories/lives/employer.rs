//! The employer's changes, and the SCIM requests that its identity provider makes of them.

use serde_json::{Value, json};
use stories::ScimClient;

use super::{Lives, Person};
use crate::openid::scene::text;

impl Lives {
    pub(super) fn new_address(&mut self) -> String {
        self.addresses += 1;
        format!("a{}@staff.example", self.addresses)
    }

    /// Returns the address that was freed last, or sometimes a new one.
    fn any_address(&mut self) -> String {
        let reused = if self.roll(4) > 0 { self.free.pop() } else { None };
        reused.unwrap_or_else(|| self.new_address())
    }

    /// Adds an employee of whom Usher has not heard yet.
    pub(super) fn employ(&mut self, user_name: String, email: String) -> usize {
        let who = self.people.len();
        let subject = format!("00000000-0000-4000-8000-{who:012}");
        self.people.push(Person {
            name: format!("P{who}"),
            subject,
            user_name,
            email,
            is_employed: true,
            ..Person::default()
        });
        self.name_at_provider(who);
        who
    }

    fn name_at_provider(&mut self, who: usize) {
        let person = &mut self.people[who];
        let nickname = person.user_name.split('@').next().unwrap_or_default();
        person.external_id =
            if self.has_stable_ids { &person.subject } else { nickname }.to_owned();
    }

    pub(super) async fn hire(&mut self) {
        let address = self.any_address();
        let who = self.employ(address.clone(), address);
        // The person may be quicker than the provider's next cycle.
        match self.roll(4) {
            0 | 1 => drop(self.try_sign_in(who).await),
            2 => self.reset_password(who).await,
            _ => {}
        }
        self.provision(who).await;
    }

    pub(super) async fn rename(&mut self, who: usize) {
        self.provision(who).await;
        let lost = self.addresses_of(who);
        self.give_address(who);
        self.provision(who).await;
        self.free.extend(lost);
    }

    pub(super) async fn dismiss(&mut self, who: usize) {
        self.people[who].is_employed = false;
        self.provision(who).await;
        self.free.extend(self.addresses_of(who));
        if self.roll(2) == 0 {
            let id = self.people[who].scim_id.take().expect("a user");
            self.log.push(format!("P{who} is deleted"));
            self.staff.scim.delete(&format!("/Users/{id}")).await.expect(204);
        }
    }

    pub(super) async fn rehire(&mut self, who: usize) {
        self.give_address(who);
        if self.people[who].scim_id.is_none() {
            self.name_at_provider(who);
        }
        self.people[who].is_employed = true;
        self.provision(who).await;
    }

    fn addresses_of(&self, who: usize) -> Vec<String> {
        let Person { user_name, email, .. } = &self.people[who];
        let mut addresses = vec![user_name.clone(), email.clone()];
        addresses.dedup();
        addresses
    }

    fn give_address(&mut self, who: usize) {
        let address = self.any_address();
        self.people[who].user_name.clone_from(&address);
        self.people[who].email = address;
    }

    /// Sends a person's present state. Returns true if their user is active, and bound to an active account.
    pub(super) async fn provision(&mut self, who: usize) -> bool {
        self.make_room_for_user_name(who).await;
        let record = self.people[who].record();
        let scim = &self.staff.scim;
        let mut answer = None;
        if let Some(id) = &self.people[who].scim_id {
            answer = Some(scim.put(&format!("/Users/{id}"), &record).await)
                .filter(|it| it.status != 404);
        }
        let answer = match answer {
            Some(answer) => answer,
            None => scim.post("/Users", &record).await,
        };
        self.log.push(format!("{} {}", answer.status, summary(&record)));
        assert!(answer.status < 300, "{answer:?} {:#?}", self.log);
        let id = text(&answer.body["id"]);
        if !self.people[who].is_employed {
            self.end_own_method(&id);
        }
        self.people[who].scim_id = Some(id);
        let bound = self.bound_account(who).await;
        bound.inspect(|account| self.enter(who, account, false)).is_some()
    }

    /// Returns the active account to which SCIM has given a person's name. Their SCIM `id` may be an earlier one.
    pub(super) async fn bound_account(&self, who: usize) -> Option<String> {
        let name = &self.people[who].name;
        let path = format!("/api/users?query={name}&page_size=100");
        let found = self.staff.owner.get(&path).await.expect(200);
        let bound = found["users"].as_array().expect("users").iter().find(|user| {
            user["display_name"] == *name
                && user["status"] == "active"
                && user["provisioned_by_id"] == self.staff.directory
        });
        bound.map(|user| text(&user["id"]))
    }

    /// A leaver's user may still have the person's `userName`. The provider deletes it, or reuses it as Okta does.
    async fn make_room_for_user_name(&mut self, who: usize) {
        let Some(id) = self.user_named(&self.people[who].user_name).await else { return };
        let path = format!("/Users/{id}");
        let name = self.staff.scim.get(&path).await.expect(200)["displayName"].take();
        let earlier = self.people.iter().position(|it| it.name == name).expect("a person");
        if earlier == who {
            self.people[who].scim_id = Some(id);
            return;
        }
        self.people[earlier].scim_id = None;
        if self.people[who].scim_id.is_none() && self.roll(2) == 0 {
            self.log.push(format!("P{who} gets the user of P{earlier}"));
            self.people[who].scim_id = Some(id);
        } else {
            self.log.push(format!("P{earlier} is deleted"));
            self.staff.scim.delete(&path).await.expect(204);
        }
    }

    async fn user_named(&self, user_name: &str) -> Option<String> {
        let found =
            self.staff.scim.get(&format!("/Users?filter=userName eq \"{user_name}\"")).await;
        found.expect(200)["Resources"][0]["id"].as_str().map(str::to_owned)
    }
}

impl Person {
    /// Returns the person as a SCIM user.
    fn record(&self) -> Value {
        json!({
            "schemas": [ScimClient::USER],
            "userName": self.user_name,
            "externalId": self.external_id,
            "displayName": self.name,
            "emails": [{ "value": self.email, "primary": true }],
            "active": self.is_employed,
        })
    }
}

fn summary(record: &Value) -> String {
    let parts = [
        &record["displayName"],
        &record["userName"],
        &record["emails"][0]["value"],
        &record["externalId"],
        &record["active"],
    ];
    parts.map(Value::to_string).join(" ").replace('"', "")
}
