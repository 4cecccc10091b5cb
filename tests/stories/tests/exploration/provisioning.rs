//! Changes at the providers, and the SCIM requests that report them.

use api::identity::v1::{AnswerScimRequestRequest, scim_service_client::ScimServiceClient};
use serde_json::{Value, json};
use stories::{Answer, ScimClient};

use crate::{
    oracle::{Outcome, Stop},
    steps::Report,
    truth::{Address, Identifiers, Person, Provider},
    world::{World, call, trace},
};

/// The way in which a record differs from the usual one.
#[derive(Clone, Copy)]
enum Quirk {
    None,
    /// The `externalId` is in upper case.
    Capitals,
    UserName(Address),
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
        let known = self.truth.user(who, provider).scim_id;
        self.write(who, provider, known, Quirk::None).await
    }

    pub async fn send_with_user_name(&mut self, who: Person, user_name: Address) -> Outcome {
        let provider = self.truth.owner_of(user_name).expect("a work address");
        self.write(who, provider, None, Quirk::UserName(user_name)).await
    }

    pub async fn dismiss_with_alias(&mut self, who: Person, alias: Address) -> Outcome {
        let provider = self.truth.owner_of(alias).expect("a work address");
        self.truth.dismiss(who, provider);
        let known = self.truth.user(who, provider).scim_id;
        let outcome = self.write(who, provider, known, Quirk::FurtherEmail(alias)).await;
        for account in &mut self.truth.accounts {
            account.is_closed |= account.shown.address == Some(alias);
        }
        outcome
    }

    pub async fn send_in_capitals(&mut self, who: Person, provider: Provider) -> Outcome {
        self.write(who, provider, None, Quirk::Capitals).await
    }

    pub async fn send_by_name(&mut self, who: Person, provider: Provider) -> Outcome {
        let name = self.truth.user(who, provider).address.email();
        let found = self
            .scim(provider, "GET", &format!("/Users?filter=userName%20eq%20%22{name}%22"), None)
            .await?;
        let found =
            self.truth.position_of(found.body["Resources"][0]["id"].as_str().ok_or(Stop::Refused)?);
        let outcome = self.write(who, provider, Some(found), Quirk::None).await;
        let is_active = self.truth.user(who, provider).is_active;
        // A former provider has no say about the account.
        let has_say = !self.truth.is_foreign(&self.truth.accounts[found], provider);
        let account = &mut self.truth.accounts[found];
        account.is_contested |=
            outcome == Err(Stop::Refused) && is_active && has_say && account.holder != Some(who);
        outcome
    }

    pub async fn send_delete(&mut self, who: Person, provider: Provider) -> Outcome {
        let before = self.truth.clone();
        let account = self.truth.user(who, provider).scim_id.take().expect("a SCIM user");
        let path = format!("/Users/{}", self.truth.accounts[account].id.0);
        let answer = self.scim(provider, "DELETE", &path, None).await?;
        self.settle().await;
        let deleted = (answer.status == 204).then_some(account);
        self.truth.judge_scim(&before, who, provider, deleted, false)
    }

    /// Changes a SCIM user in the provider's way, or creates one if Usher has none.
    async fn write(
        &mut self,
        who: Person,
        provider: Provider,
        known: Option<usize>,
        quirk: Quirk,
    ) -> Outcome {
        let before = self.truth.clone();
        self.truth.user(who, provider).is_address_sent = true;
        let user = *self.truth.user(who, provider);
        let external_id = self.truth.external_id(who, provider);
        let mut record = json!({
            "schemas": [ScimClient::USER],
            "userName": user.address.email(),
            "externalId": external_id,
            "displayName": format!("{who:?}"),
            "emails": [{ "value": user.address.email(), "primary": true }],
            "active": user.is_active,
        });
        match quirk {
            Quirk::None => {}
            Quirk::Capitals => record["externalId"] = external_id.to_uppercase().into(),
            Quirk::FurtherEmail(address) => {
                record["emails"] = json!([record["emails"][0], { "value": address.email() }]);
            }
            Quirk::UserName(address) => record["userName"] = address.email().into(),
        }
        let mut answer = Answer { status: 404, body: Value::Null };
        if let Some(account) = known {
            let path = format!("/Users/{}", self.truth.accounts[account].id.0);
            answer = match self.truth.identifiers {
                Identifiers::Okta | Identifiers::Uuids | Identifiers::Broker => {
                    self.scim(provider, "PUT", &path, Some(&record)).await?
                }
                Identifiers::Entra | Identifiers::Nicknames => {
                    let replace =
                        |name| json!({ "op": "Replace", "path": name, "value": record[name] });
                    let names = ["userName", "externalId", "displayName", "emails", "active"];
                    let patch = json!({ "Operations": names.map(replace) });
                    self.scim(provider, "PATCH", &path, Some(&patch)).await?
                }
            };
        }
        let is_update = answer.status != 404;
        if !is_update {
            self.truth.user(who, provider).scim_id = None;
            answer = self.scim(provider, "POST", "/Users", Some(&record)).await?;
        }
        self.settle().await;
        let account = answer.body["id"].as_str().map(|id| self.truth.position_of(id));
        if account.is_some() {
            self.truth.user(who, provider).scim_id = account;
        }
        self.truth.judge_scim(&before, who, provider, account, is_update)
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
