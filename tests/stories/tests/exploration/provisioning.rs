//! Changes at the providers, and the SCIM requests that report them.

use api::identity::v1::{AnswerScimRequestRequest, scim_service_client::ScimServiceClient};
use serde_json::{Value, json};
use stories::{Answer, ScimClient};

use crate::{
    identifiers::Identifiers,
    oracle::{Outcome, REUSED_USER, Stop},
    steps::Report,
    truth::{Address, Person, Provider, Random, Record},
    world::{World, call, hyphenated, trace},
};

/// The way in which a record differs from the usual one.
#[derive(Clone, Copy)]
enum Quirk {
    None,
    /// The `externalId` is in upper case.
    Capitals,
    /// The record has this `userName`, and no name.
    UserName(Address),
    /// The `userName` is no address.
    LoginName,
    FurtherEmail(Address),
}

impl World {
    pub async fn employ(&mut self, who: Person, address: Address, report: Report) -> Outcome {
        let provider = self.truth.owner_of(address).expect("a work address");
        self.truth.employ(who, provider, address);
        self.report(who, provider, report).await
    }

    pub async fn dismiss(&mut self, who: Person, provider: Provider, report: Report) -> Outcome {
        self.truth.dismiss(who, provider);
        self.report(who, provider, report).await
    }

    pub async fn recreate(&mut self, who: Person, address: Address) -> Outcome {
        let provider = self.truth.owner_of(address).expect("a work address");
        if self.truth.user(who, provider).scim_id.is_some() {
            self.send_delete(who, provider).await?;
        }
        self.truth.user(who, provider).is_recreated = true;
        self.employ(who, address, Report::Reported).await
    }

    pub async fn send_predecessor(&mut self, who: Person, address: Address) -> Outcome {
        let provider = self.truth.owner_of(address).expect("a work address");
        self.truth.employ(who, provider, address);
        self.dismiss(who, provider, Report::Reported).await
    }

    async fn report(&mut self, who: Person, provider: Provider, report: Report) -> Outcome {
        match report {
            Report::Reported => self.send(who, provider).await,
            Report::Unreported => Ok(()),
        }
    }

    pub async fn send(&mut self, who: Person, provider: Provider) -> Outcome {
        self.write(who, provider, Quirk::None).await
    }

    pub async fn send_with_user_name(&mut self, who: Person, user_name: Address) -> Outcome {
        let provider = self.truth.owner_of(user_name).expect("a work address");
        self.write(who, provider, Quirk::UserName(user_name)).await
    }

    pub async fn send_with_login_name(&mut self, who: Person, provider: Provider) -> Outcome {
        self.write(who, provider, Quirk::LoginName).await
    }

    pub async fn dismiss_with_alias(&mut self, who: Person, alias: Address) -> Outcome {
        let provider = self.truth.owner_of(alias).expect("a work address");
        self.truth.dismiss(who, provider);
        self.write(who, provider, Quirk::FurtherEmail(alias)).await
    }

    pub async fn send_in_capitals(&mut self, who: Person, provider: Provider) -> Outcome {
        self.write(who, provider, Quirk::Capitals).await
    }

    pub async fn send_by_name(&mut self, who: Person, provider: Provider) -> Outcome {
        let name = self.truth.user(who, provider).address.email();
        let found = self
            .scim(provider, "GET", &format!("/Users?filter=userName%20eq%20%22{name}%22"), None)
            .await?;
        let found = &found.body["Resources"][0];
        let id = found["id"].as_str().ok_or(Stop::Refused)?;
        if found["active"] == true && self.truth.identifiers == Identifiers::Nicknames {
            // This request looks exactly like a change of the colleague's name.
            return Err(REUSED_USER);
        }
        self.change_group(who.colleague(), provider, "remove", id).await?;
        let colleague = self.truth.user(who.colleague(), provider);
        colleague.scim_id = None;
        colleague.account = None;
        colleague.record = None;
        self.truth.user(who, provider).scim_id = Some(Random(id.to_owned()));
        let outcome = self.write(who, provider, Quirk::None).await;
        if outcome.is_ok() {
            self.change_group(who, provider, "add", id).await?;
        }
        outcome
    }

    pub async fn send_delete(&mut self, who: Person, provider: Provider) -> Outcome {
        let before = self.truth.clone();
        let user = self.truth.user(who, provider).clone();
        let path = format!("/Users/{}", user.scim_id.expect("a SCIM user").0);
        let answer = self.scim(provider, "DELETE", &path, None).await?;
        self.settle().await;
        self.truth.judge_reach(&before, provider)?;
        if let Some(record) = user.record.filter(|_| answer.status != 404) {
            let record = Record { user_name: None, is_active: false, ..record };
            if answer.status != 204 {
                return self.truth.judge_refusal(who, provider, record, answer.status);
            }
            self.truth.note_report(&before, who, provider, record);
        }
        self.truth.user(who, provider).scim_id = None;
        Ok(())
    }

    /// Changes a SCIM user in the provider's way. If Usher has none, creates one, and adds it to the person's group.
    async fn write(&mut self, who: Person, provider: Provider, quirk: Quirk) -> Outcome {
        let before = self.truth.clone();
        let user = self.truth.user(who, provider).clone();
        let mut record = Record {
            address: user.address,
            alias: None,
            user_name: before.identifiers.has_address_as_user_name().then_some(user.address),
            is_active: user.is_active,
        };
        let external_id = before.external_id(who, provider);
        let mut body = json!({
            "schemas": [ScimClient::USER],
            "externalId": external_id,
            "displayName": format!("{who:?}"),
            "emails": [{ "value": user.address.email(), "primary": true }],
            "active": user.is_active,
        });
        match quirk {
            Quirk::None => {}
            Quirk::Capitals => body["externalId"] = external_id.to_uppercase().into(),
            Quirk::LoginName => record.user_name = None,
            Quirk::FurtherEmail(address) => {
                record.alias = Some(address);
                body["emails"] = json!([body["emails"][0], { "value": address.email() }]);
            }
            Quirk::UserName(address) => {
                record.user_name = Some(address);
                body["displayName"] = Value::Null;
            }
        }
        body["userName"] = record.user_name.map_or(format!("{who:?}"), Address::email).into();

        let mut answer = match user.scim_id {
            Some(Random(id)) => self.update(who, provider, &id, &body).await?,
            None => Answer { status: 404, body: Value::Null },
        };
        if answer.status == 404 {
            answer = self.scim(provider, "POST", "/Users", Some(&body)).await?;
            let id = answer.body["id"].as_str();
            let user = self.truth.user(who, provider);
            user.scim_id = id.map(|id| Random(id.to_owned()));
            user.record = None;
            user.first_address = Some(record.address);
            if let Some(id) = id {
                self.settle().await;
                self.change_group(who, provider, "add", id).await?;
            }
        }
        self.settle().await;
        self.truth.judge_reach(&before, provider)?;
        let Some(id) = answer.body["id"].as_str() else {
            return self.truth.judge_refusal(who, provider, record, answer.status);
        };
        let holder = format!(
            "SELECT hex(user_id) FROM scim_users WHERE hex(ifnull(scim_id, user_id)) = upper(replace('{id}', '-', ''))"
        );
        let [holder] = self.services.identity_tables.select(&holder).await.remove(0);
        self.truth.user(who, provider).account = Some(self.truth.position_of(&hyphenated(&holder)));
        self.truth.note_report(&before, who, provider, record);
        Ok(())
    }

    async fn update(
        &mut self,
        who: Person,
        provider: Provider,
        id: &str,
        body: &Value,
    ) -> Outcome<Answer> {
        let path = format!("/Users/{id}");
        let patch = |names: &[&str]| {
            let replace =
                |name: &&str| json!({ "op": "Replace", "path": name, "value": body[name] });
            json!({ "Operations": Vec::from_iter(names.iter().map(replace)) })
        };
        let all = patch(&["userName", "externalId", "displayName", "emails", "active"]);
        match self.truth.identifiers {
            Identifiers::Entra => self.scim(provider, "PATCH", &path, Some(&all)).await,
            Identifiers::Nicknames => {
                // This provider activates a user before it says who they are.
                if body["active"] == true {
                    let answer =
                        self.scim(provider, "PATCH", &path, Some(&patch(&["active"]))).await?;
                    if let Some(record) = &mut self.truth.user(who, provider).record {
                        record.is_active |= answer.status == 200;
                    }
                }
                self.scim(provider, "PATCH", &path, Some(&all)).await
            }
            _ => self.scim(provider, "PUT", &path, Some(body)).await,
        }
    }

    /// Creates the group of which this person is the only true member, and returns its `id`.
    pub async fn create_group(&self, who: Person, provider: Provider) -> Outcome<String> {
        let group = json!({ "displayName": format!("{who:?}") });
        let created = self.scim(provider, "POST", "/Groups", Some(&group)).await?;
        Ok(created.body["id"].as_str().expect("a group").to_owned())
    }

    async fn change_group(&self, who: Person, provider: Provider, op: &str, id: &str) -> Outcome {
        let path = format!("/Groups/{}", self.directory(provider).groups[who as usize]);
        let patch =
            json!({ "Operations": [{ "op": op, "path": "members", "value": [{ "value": id }] }] });
        let answer = self.scim(provider, "PATCH", &path, Some(&patch)).await?;
        assert_eq!(answer.status, 204, "{}", answer.body);
        Ok(())
    }

    async fn scim(
        &self,
        provider: Provider,
        method: &str,
        url: &str,
        body: Option<&Value>,
    ) -> Outcome<Answer> {
        let (path, query) = url.split_once('?').unwrap_or((url, ""));
        let answer = call!(
            self.services.anonymous(),
            ScimServiceClient::answer_scim_request,
            AnswerScimRequestRequest {
                token: self.directory(provider).scim_token.clone(),
                method: method.to_owned(),
                path: path.to_owned(),
                query: query.to_owned(),
                body: body.map_or_else(Vec::new, |body| body.to_string().into_bytes()),
            }
        )?;
        let body = serde_json::from_slice(&answer.body).unwrap_or(Value::Null);
        trace(format_args!("SCIM {method} of {provider:?}: {} {}", answer.status, body["detail"]));
        assert!(answer.status < 429, "SCIM fails: {body}");
        Ok(Answer { status: answer.status as u16, body })
    }
}
