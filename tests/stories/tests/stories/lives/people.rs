//! What people and administrators do in Usher.

use api::identity::v1::{
    BeginDirectorySignInRequest, DirectoryFailure, FinishDirectorySignInRequest,
    FinishDirectorySignInResponse, RequestPasswordResetRequest, ResetPasswordRequest,
    begin_directory_sign_in_request::Person, challenge_service_client::ChallengeServiceClient,
    directory_service_client::DirectoryServiceClient,
};
use serde_json::json;
use stories::Process;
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
        assert!(process.stderr().contains("unverified address: 2. SCIM lists a conflict"));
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
        self.enter(who, &id, true);
        self.provision(who).await;
    }

    pub(super) async fn grant(&mut self, who: usize) {
        let Some(id) = self.people[who].scim_id.clone() else { return };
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
            answer.user = self.answer_with_passkey(who, &answer.challenge_token).await;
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
        // A challenge asks for an emailed code, so it is no refusal.
        answer.user.is_some() || !answer.challenge_token.is_empty()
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
