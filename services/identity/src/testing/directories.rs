//! The steps of an SSO sign-in.

use api::identity::v1::{begin_directory_sign_in_request::Person, *};
use kernel::Uuid;
use sea_orm::{ColumnTrait, EntityTrait, IntoActiveModel, QueryFilter};
use serde_json::{Value, json};
use testkit::{Issuer, Signature};
use tonic::Status;

use super::{Caller, OWNER, TestService};
use crate::entity::{directory, user};

/// The email address and the password of a person at the directory's domain.
pub(crate) const STAFF: (&str, &str) = ("ada@staff.example", OWNER.1);

/// Returns the claims with which a directory vouches for that address.
pub(crate) fn staff() -> Value {
    json!({"sub": "ada", "email": STAFF.0, "email_verified": true})
}

impl TestService {
    pub(crate) async fn owner(&self) -> Caller {
        self.caller(&self.sign_in(OWNER).await.unwrap().tokens.unwrap().access_token)
    }

    /// Creates a directory for the domain of [`STAFF`], and an account with that address and password.
    pub(crate) async fn with_directory(&self, trusts_mfa: bool) -> (Issuer, Directory) {
        let issuer = Issuer::start("", self.test_infra.infra.clock.clone()).await;
        let directory = Directory {
            display_name: "Staff".to_owned(),
            issuer: issuer.url.clone(),
            client_id: Issuer::CLIENT_ID.to_owned(),
            client_secret: Issuer::CLIENT_SECRET.to_owned(),
            domains: vec!["staff.example".to_owned()],
            trusts_mfa,
            ..Default::default()
        };
        let created = self
            .owner()
            .await
            .directories()
            .create_directory(CreateDirectoryRequest {
                directory: Some(directory),
                ..Default::default()
            })
            .await;
        let owner = user::Entity::find().filter(user::Column::IsPlatformOwner.eq(true));
        let owner = owner.one(self.database.read()).await.unwrap().unwrap();
        let ada = user::Model {
            id: self.new_id(),
            email: STAFF.0.to_owned(),
            is_platform_owner: false,
            ..owner
        };
        user::Entity::insert(ada.into_active_model())
            .exec_without_returning(self.database.write())
            .await
            .unwrap();
        (issuer, created.unwrap().into_inner().directory.unwrap())
    }

    /// Stores directories without domains. Their issuers are no URLs, so nothing is ever sent to them.
    pub(crate) async fn add_directories(
        &self,
        count: usize,
        change: impl Fn(&mut directory::Model),
    ) -> Vec<Uuid> {
        let mut ids = Vec::from_iter((0..count).map(|_| self.new_id()));
        ids.sort();
        let rows = Vec::from_iter(ids.iter().enumerate().map(|(index, &id)| {
            let display_name = format!("Tenant {index}");
            let mut row = directory::Model {
                id,
                display_name,
                unique_issuer: id.to_string(),
                ..Default::default()
            };
            change(&mut row);
            row.into_active_model()
        }));
        for batch in rows.chunks(100) {
            let insert = directory::Entity::insert_many(batch.to_vec());
            insert.exec_without_returning(self.database.write()).await.unwrap();
        }
        ids
    }

    /// Sends a browser to a directory. Returns the request with which it comes back.
    pub(crate) async fn sso_callback(&self, issuer: &Issuer) -> FinishDirectorySignInRequest {
        self.sso_callback_of(issuer, Person::Email(STAFF.0.to_owned())).await
    }

    /// Sends a browser to a directory as [`Self::sso_callback`] does, from any beginning.
    pub(crate) async fn sso_callback_of(
        &self,
        issuer: &Issuer,
        person: Person,
    ) -> FinishDirectorySignInRequest {
        self.sso_callback_as(&self.person(), issuer, person).await
    }

    /// Sends the browser of a caller to a directory, as [`Self::sso_callback_of`] does.
    pub(crate) async fn sso_callback_as(
        &self,
        caller: &super::Caller,
        issuer: &Issuer,
        person: Person,
    ) -> FinishDirectorySignInRequest {
        let request = BeginDirectorySignInRequest { person: Some(person), ..Default::default() };
        let begun =
            caller.directories().begin_directory_sign_in(request).await.unwrap().into_inner();
        let (code, state) = issuer.visit(&begun.url);
        FinishDirectorySignInRequest {
            directory_id: issuer
                .parameter("redirect_uri")
                .unwrap()
                .rsplit('/')
                .nth(1)
                .unwrap()
                .to_owned(),
            browser_token: begun.browser_token,
            code,
            state,
            device: Some(Device { is_browser: true, ..Default::default() }),
            ..Default::default()
        }
    }

    pub(crate) async fn come_back(
        &self,
        request: FinishDirectorySignInRequest,
    ) -> Result<FinishDirectorySignInResponse, Status> {
        Ok(self.person().directories().finish_directory_sign_in(request).await?.into_inner())
    }

    /// Returns Usher's answer to a provider's token with these claims.
    pub(crate) async fn return_from(
        &self,
        issuer: &Issuer,
        claims: Value,
    ) -> FinishDirectorySignInResponse {
        issuer.answer_with(claims, Signature::Genuine);
        self.come_back(self.sso_callback(issuer).await).await.unwrap()
    }

    /// Signs in the person with these claims. If Usher asks for the holder's proof, they give the password of [`STAFF`].
    pub(crate) async fn sign_in_at(
        &self,
        issuer: &Issuer,
        claims: Value,
    ) -> FinishDirectorySignInResponse {
        let answer = self.return_from(issuer, claims).await;
        let token = &answer.challenge_token;
        if token.is_empty() || !self.read(token).await.unwrap().proves_holder {
            return answer;
        }
        let password = answer_factor_challenge_request::Answer::Password(STAFF.1.to_owned());
        let next = self.answer(token, password).await.unwrap().challenge.unwrap();
        if next.step() != FactorStep::Done {
            return answer;
        }
        let CompleteFactorChallengeResponse { user, tokens, .. } =
            self.complete(token).await.unwrap();
        FinishDirectorySignInResponse { user, tokens, challenge_token: String::new(), ..answer }
    }
}
