//! What people and administrators do in Usher.

use api::identity::v1::{
    AnswerFactorChallengeRequest, BeginDirectorySignInRequest, CompleteFactorChallengeRequest,
    DirectoryFailure, FinishDirectorySignInRequest, FinishDirectorySignInResponse,
    RequestPasswordResetRequest, ResetPasswordRequest, User,
    answer_factor_challenge_request::Answer, begin_directory_sign_in_request::Person,
    challenge_service_client::ChallengeServiceClient,
    directory_service_client::DirectoryServiceClient, factor_service_client::FactorServiceClient,
};
use serde_json::json;
use stories::{PASSWORD, Process};
use testkit::Signature;

use super::Lives;
use crate::openid::scene::text;

impl Lives {
    /// Imports four employees, half of them with a verified address, and provisions them.
    pub(super) async fn import(&mut self) {
        let mut lines = String::new();
        for is_verified in [true, false, true, false] {
            let email = self.new_address();
            let who = self.employ(email.clone(), email.clone());
            // The subject becomes the account's identifier.
            let id = format!("11111111-0000-4000-8000-{who:012}");
            lines += &format!(
                "{}\n",
                json!({ "type": "person", "subject": id, "email": email, "email_verified": is_verified })
            );
            self.enter(who, &id, true);
        }
        let folder = self.platform.folder();
        std::fs::write(folder.join("in.jsonl"), lines).expect("a file");
        let arguments = ["users", "import", "in.jsonl", "--source", "old", "--data-dir", "."];
        let mut process = Process::start(&folder, "users", &arguments, &[]);
        assert!(process.exit().await.success(), "{}{}", process.stdout(), process.stderr());
        assert!(process.stderr().contains("unverified address: 2."));
        for who in 0..self.people.len() {
            self.provision(who).await;
        }
    }

    /// A person enrols with a password before the directory sends them, perhaps with another primary address.
    pub(super) async fn invite_and_hire(&mut self) {
        let user_name = self.new_address();
        let email = if self.roll(2) == 0 { self.new_address() } else { user_name.clone() };
        let member = self.platform.member(&self.staff.owner, &self.root, &user_name, "admin").await;
        let who = self.employ(user_name, email);
        self.log.push(format!("P{who} enrols"));
        let id = text(&member.get("/api/me").await.expect(200)["id"]);
        assert!(self.has_rights(&id).await);
        let person = &mut self.people[who];
        person.alias_account = (person.email != person.user_name).then(|| id.clone());
        self.enter(who, &id, true);
        self.provision(who).await;
    }

    pub(super) async fn grant(&mut self, who: usize) {
        let Some(id) = self.bound_account(who).await else { return };
        let member = json!({ "user_id": id, "roles": ["admin"] });
        let answer = self
            .staff
            .owner
            .post(&format!("/api/organisations/{}/members", self.root), &member)
            .await;
        self.log.push(format!("P{who} becomes an administrator: {}", answer.status));
        self.enter(who, &id, answer.status == 201);
    }

    /// Signs a person in with SSO. Returns false if they are refused, which must be listed.
    pub(super) async fn sign_in(&mut self, who: usize) -> bool {
        self.provision(who).await;
        let is_in = self.try_sign_in(who).await;
        if !is_in {
            self.assert_listed(who).await;
        }
        is_in
    }

    pub(super) async fn try_sign_in(&mut self, who: usize) -> bool {
        let mut answer = self.visit_provider(who).await;
        if !answer.challenge_token.is_empty() {
            answer.user = self.prove(who, &answer.challenge_token).await;
        }
        self.log.push(format!("P{who} signs in: {:?}", answer.failure()));
        // Every refusal must list a conflict, except `NoAccount`: SCIM has yet to create that account.
        if !matches!(answer.failure(), DirectoryFailure::Unspecified | DirectoryFailure::NoAccount)
        {
            self.assert_listed(who).await;
        }
        if let Some(user) = &answer.user {
            self.enter(who, &user.id, true);
            self.end_own_method(&user.id);
        }
        answer.user.is_some()
    }

    /// A person tries to prove that the account at their address is theirs. Otherwise they ask an administrator.
    async fn prove(&self, who: usize, token: &str) -> Option<User> {
        if let Some(user) = self.prove_with_own_method(who, token).await {
            return Some(user);
        }
        let path = format!("/api/users?query={}", self.people[who].email);
        let found = self.staff.owner.get(&path).await.expect(200);
        let mut users = found["users"].as_array().expect("users").iter();
        let wanted = users.find(|user| user["email"] == self.people[who].email);
        let wanted = wanted.and_then(|user| self.accounts.get(&text(&user["id"])));
        let knows_password = wanted.is_some_and(|account| account.person == who);
        let answer = match knows_password {
            true => Answer::Password(PASSWORD.to_owned()),
            false => Answer::CannotProve(true),
        };
        let request = AnswerFactorChallengeRequest {
            challenge_token: token.to_owned(),
            answer: Some(answer),
            ..Default::default()
        };
        let mut client = FactorServiceClient::new(self.platform.identity());
        let answered = client.answer_factor_challenge(request).await;
        assert!(answered.is_ok(), "{answered:?} {:#?}", self.log);
        self.complete(token).await
    }

    /// Completes a challenge. Returns `None` if it still has a step.
    pub(super) async fn complete(&self, token: &str) -> Option<User> {
        let request = CompleteFactorChallengeRequest {
            challenge_token: token.to_owned(),
            ..Default::default()
        };
        let mut client = FactorServiceClient::new(self.platform.identity());
        client.complete_factor_challenge(request).await.ok()?.into_inner().user
    }

    /// A person types their address, and signs in at the provider.
    async fn visit_provider(&self, who: usize) -> FinishDirectorySignInResponse {
        let person = &self.people[who];
        let claims = json!({ "oid": person.subject, "email": person.email, "xms_edov": true, "name": person.name });
        self.staff.issuer.answer_with(claims, Signature::Genuine);
        let mut client = DirectoryServiceClient::new(self.platform.identity());
        let request = BeginDirectorySignInRequest {
            person: Some(Person::Email(person.email.clone())),
            ..Default::default()
        };
        let begun = client.begin_directory_sign_in(request).await.expect("a sign-in").into_inner();
        let (code, state) = self.staff.issuer.visit(&begun.url);
        let request = FinishDirectorySignInRequest {
            directory_id: self.staff.directory.clone(),
            browser_token: begun.browser_token,
            code,
            state,
            ..Default::default()
        };
        client.finish_directory_sign_in(request).await.expect("an answer").into_inner()
    }

    /// A person asks for a new password at their own mailbox, and uses any link that arrives.
    pub(super) async fn reset_password(&mut self, who: usize) {
        let email = self.people[who].user_name.clone();
        let mut client = ChallengeServiceClient::new(self.platform.identity());
        let request = RequestPasswordResetRequest { email: email.clone(), ..Default::default() };
        client.request_password_reset(request).await.expect("a request");
        self.platform.wait_for_deliveries().await;
        let mails = self.platform.texts_mailed_to(&email).await.join(" ");
        for link in mails.split_whitespace().filter(|it| it.contains("/new-password/")) {
            let token = link.rsplit('/').next().and_then(|it| it.split('?').next());
            let request = ResetPasswordRequest {
                link_token: token.unwrap_or_default().to_owned(),
                password: "seven herons cross the weir".to_owned(),
                ..Default::default()
            };
            if let Ok(answer) = client.reset_password(request).await {
                self.log.push(format!("P{who} resets a password"));
                let id = answer.into_inner().user.expect("a user").id;
                self.enter(who, &id, true);
                self.end_own_method(&id);
            }
        }
    }
}
