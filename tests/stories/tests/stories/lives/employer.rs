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
        if self.provision(who).await {
            self.release_addresses(who);
            self.give_address(who);
            self.provision(who).await;
        }
    }

    pub(super) async fn dismiss(&mut self, who: usize) {
        self.people[who].is_employed = false;
        self.release_addresses(who);
        if self.provision(who).await && self.roll(2) == 0 {
            let id = self.people[who].scim_id.take().expect("a user");
            self.log.push(format!("P{who} is deleted"));
            self.staff.scim.delete(&format!("/Users/{id}")).await.expect(204);
        }
    }

    pub(super) async fn rehire(&mut self, who: usize) {
        // Usher has refused this person, so it knows only their addresses. Those have not passed on.
        let has_kept_addresses = !std::mem::take(&mut self.people[who].released).is_empty();
        if !has_kept_addresses {
            self.give_address(who);
        }
        if self.people[who].scim_id.is_none() {
            self.name_at_provider(who);
        }
        self.people[who].is_employed = true;
        for (id, _) in self.accounts.iter().filter(|it| has_kept_addresses && it.1.person == who) {
            self.staff
                .owner
                .patch(&format!("/api/users/{id}"), &json!({ "status": "active" }))
                .await;
        }
        self.provision(who).await;
    }

    fn release_addresses(&mut self, who: usize) {
        let Person { user_name, email, released, .. } = &mut self.people[who];
        released.extend([user_name.clone(), email.clone()]);
        released.dedup();
    }

    fn give_address(&mut self, who: usize) {
        let address = self.any_address();
        self.people[who].user_name.clone_from(&address);
        self.people[who].email = address;
    }

    /// Sends a person's present state. Returns false if Usher refuses it.
    pub(super) async fn provision(&mut self, who: usize) -> bool {
        let person = self.people[who].clone();
        let record = person.record();
        // Okta looks the `userName` up first, and reuses a leaver's user.
        let reuses = self.has_stable_ids && person.is_employed && self.roll(2) == 0;
        let known = match person.scim_id {
            None if reuses => self.user_named(&person.user_name).await,
            known => known,
        };
        let scim = &self.staff.scim;
        let mut answer = None;
        if let Some(id) = &known {
            answer = Some(scim.put(&format!("/Users/{id}"), &record).await)
                .filter(|it| it.status != 404);
        }
        let answer = match answer {
            Some(answer) => answer,
            None => {
                self.people[who].scim_id = None;
                scim.post("/Users", &record).await
            }
        };
        self.log.push(format!(
            "{} {}, known: {}",
            answer.status,
            summary(&record),
            known.is_some()
        ));
        if answer.status == 409 {
            self.assert_listed(who).await;
            return false;
        }
        assert!(answer.status < 300, "{answer:?} {:#?}", self.log);
        let id = text(&answer.body["id"]);
        self.enter(who, &id, false);
        if !person.is_employed {
            self.end_own_method(&id);
        }
        self.people[who].scim_id = Some(id);
        self.free.append(&mut self.people[who].released);
        true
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
