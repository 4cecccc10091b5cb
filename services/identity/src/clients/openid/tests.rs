//! The tests stand where an application stands: they know only what it gets.

mod authorise;
mod back_channel;
mod batches;
mod client_credentials;
mod client_id;
mod former_subjects;
mod inherited;
mod keys;
mod listed_apis;
mod logout;
mod manage_scope;
mod organisations_claim;
mod preview;
mod rotation;
mod sso_required;
mod tokens;
mod webhook;

use api::{
    identity::v1::{authorise_response::Next, *},
    organisation::v1::{Application, ClientAccess},
};
use aws_lc_rs::signature::{
    ECDSA_P256_SHA256_FIXED, RSA_PKCS1_2048_8192_SHA256, RsaPublicKeyComponents, UnparsedPublicKey,
};
use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use kernel::{Uuid, sha256};
use serde_json::Value;
use testkit::TestInfra;
use tonic::Status;

use crate::{
    Identity,
    entity::id_token_key::Algorithm,
    testing::{Caller, FakeClient, OWNER, TestService, reason},
};

const PORTAL: &str = "00000000-0000-0000-0000-000000000007";
const SHOP: &str = "00000000-0000-0000-0000-000000000009";
/// The redirect URL of both applications.
const URL: &str = "https://portal.example/back";
/// What both applications may ask people for.
const SCOPES: [&str; 5] = ["profile", "email", "phone", "organisations", "offline_access"];
const VERIFIER: &str = "a-verifier-that-only-the-application-knows";

/// The RSA key of every test, because creating one takes long.
const RSA_KEY: &[u8] = include_bytes!("tests/rsa.pk8");

/// A person who is signed in to Usher, and two applications.
struct Scene {
    fixture: TestService,
    /// A second instance of the service, for calls to its parts.
    identity: Identity,
    /// The tokens of the person's browser.
    browser: SessionTokens,
}

impl Scene {
    async fn set(test_infra: TestInfra) -> Self {
        let fixture = TestService::without_jobs(test_infra).await;
        let identity = Identity::open(&fixture.test_infra.infra, fixture.database.clone()).unwrap();
        super::keys::store(&identity, Algorithm::Rs256, RSA_KEY.to_vec()).await.unwrap();
        for id in [PORTAL, SHOP] {
            let application = Application {
                id: id.to_owned(),
                display_name: "Portal".to_owned(),
                redirect_urls: vec![URL.to_owned()],
                logout_urls: vec!["https://portal.example/bye".to_owned()],
                scopes: SCOPES.map(str::to_owned).to_vec(),
                ..Default::default()
            };
            let (secret, access) = (format!("the secret of {id}"), vec![access(1)]);
            let client = FakeClient { application, secret, access };
            fixture.organisations().clients.insert(id.to_owned(), client);
        }
        let browser = fixture.sign_in(OWNER).await.unwrap().tokens.unwrap();
        Self { fixture, identity, browser }
    }

    /// Changes the portal.
    fn change(&self, change: impl FnOnce(&mut FakeClient)) {
        change(self.fixture.organisations().clients.get_mut(PORTAL).unwrap());
    }

    /// Sets the former subject that every person has for an application.
    fn set_former_subject(&self, application: &str, subject: &str) {
        let mut state = self.fixture.organisations();
        state.former_subjects.insert(application.to_owned(), subject.to_owned());
    }

    /// The person, with a new access token.
    async fn person(&self) -> Caller {
        let refresh_token = self.browser.refresh_token.clone();
        let request = RefreshSessionRequest { refresh_token };
        let answer = self.fixture.sessions().refresh_session(request).await.unwrap().into_inner();
        self.fixture.caller(&answer.tokens.unwrap().access_token)
    }

    /// Signs another person in, at the same browser.
    async fn sign_in_stranger(&self) -> SessionTokens {
        use crate::entity::user;
        use sea_orm::{EntityTrait as _, IntoActiveModel as _};
        let database = self.fixture.database.write();
        let owner = user::Entity::find().one(database).await.unwrap().unwrap();
        let (id, email) = (self.fixture.new_id(), "eve@example.com".to_owned());
        let eve = user::Model { id, email, is_platform_owner: false, ..owner }.into_active_model();
        user::Entity::insert(eve).exec_without_returning(database).await.unwrap();
        self.fixture.sign_in(("eve@example.com", OWNER.1)).await.unwrap().tokens.unwrap()
    }

    /// What happens when an application sends the person to Usher.
    async fn next(&self, request: AuthoriseRequest) -> Next {
        let answer = self.person().await.open_id().authorise(request).await.unwrap();
        answer.into_inner().next.unwrap()
    }

    async fn code(&self, request: AuthoriseRequest) -> String {
        match self.next(request).await {
            Next::Code(code) => code,
            other => panic!("no code, but {other:?}"),
        }
    }

    async fn issue(&self, request: IssueTokensRequest) -> Result<IssueTokensResponse, Status> {
        Ok(self.fixture.open_id().issue_tokens(request).await?.into_inner())
    }

    /// Signs the person in to the portal.
    async fn sign_in(&self, scope: &str) -> IssueTokensResponse {
        let (scope, confirmed) = (scope.to_owned(), true);
        let request = AuthoriseRequest { scope, confirmed, ..request() };
        self.issue(exchange(&self.code(request).await)).await.unwrap()
    }

    async fn user_info(&self, access_token: &str) -> Result<GetUserInfoResponse, Status> {
        let request = GetUserInfoRequest { access_token: access_token.to_owned() };
        Ok(self.fixture.open_id().get_user_info(request).await?.into_inner())
    }

    /// Uses both tokens. Returns the reasons why they do not work.
    async fn use_both(&self, tokens: &IssueTokensResponse) -> [String; 2] {
        let access = reason(self.user_info(&tokens.access_token).await);
        [access, reason(self.issue(refresh(&tokens.refresh_token)).await)]
    }

    async fn published_keys(&self) -> Vec<IdTokenKey> {
        let answer = self.fixture.open_id().list_id_token_keys(ListIdTokenKeysRequest {}).await;
        answer.unwrap().into_inner().keys
    }

    /// Verifies an ID token with the published keys, and returns its claims.
    async fn verify(&self, token: &str) -> Value {
        self.verify_as("JWT", token).await
    }

    /// Verifies a token of this type with the published keys, and returns its claims.
    async fn verify_as(&self, kind: &str, token: &str) -> Value {
        let (signed, signature) = token.rsplit_once('.').unwrap();
        let (header, claims) = signed.split_once('.').unwrap();
        let (header, signature) = (decode(header), URL_SAFE_NO_PAD.decode(signature).unwrap());
        let keys = self.published_keys().await;
        let key = keys.iter().find(|key| header["kid"] == key.key_id).unwrap();
        assert_eq!(
            (&header["alg"], &header["typ"]),
            (&key.algorithm.as_str().into(), &kind.into())
        );
        let verified = if key.algorithm == "RS256" {
            let numbers = RsaPublicKeyComponents { n: &key.n, e: &key.e };
            numbers.verify(&RSA_PKCS1_2048_8192_SHA256, signed.as_bytes(), &signature)
        } else {
            let point = [&[4][..], &key.x, &key.y].concat();
            let key = UnparsedPublicKey::new(&ECDSA_P256_SHA256_FIXED, point);
            key.verify(signed.as_bytes(), &signature)
        };
        verified.unwrap();
        decode(claims)
    }
}

/// The access of the person on behalf of one organisation.
fn access(organisation: u128) -> ClientAccess {
    ClientAccess {
        organisation_id: Uuid::from_u128(organisation).to_string(),
        organisation_display_name: format!("School {organisation}"),
        roles: vec!["user".to_owned()],
        organisation_external_id: format!("URN-{organisation}"),
        permissions: vec!["people.read".to_owned()],
        sign_in_factor: 0,
        root_id: Uuid::from_u128(1000 + organisation).to_string(),
        member_attributes: Default::default(),
        organisation_attributes: Default::default(),
        inherited_from: String::new(),
        max_sign_in_hours: 0,
    }
}

fn decode(part: &str) -> Value {
    serde_json::from_slice(&URL_SAFE_NO_PAD.decode(part).unwrap()).unwrap()
}

fn challenge() -> String {
    URL_SAFE_NO_PAD.encode(sha256(VERIFIER.as_bytes()))
}

/// A request of the portal that has no mistakes.
fn request() -> AuthoriseRequest {
    AuthoriseRequest {
        client_id: PORTAL.to_owned(),
        redirect_uri: URL.to_owned(),
        response_type: "code".to_owned(),
        scope: "openid".to_owned(),
        code_challenge: challenge(),
        code_challenge_method: "S256".to_owned(),
        ..Default::default()
    }
}

/// The page on which the person agrees to these scopes.
fn confirmation(scope: &str) -> Next {
    let uses_api = scope.split(' ').any(|it| it.starts_with("api"));
    Next::Confirmation(ConfirmationNeeded {
        uses_api,
        scope: scope.to_owned(),
        ..Default::default()
    })
}

/// The exchange of a code by the portal.
fn exchange(code: &str) -> IssueTokensRequest {
    IssueTokensRequest {
        client_id: PORTAL.to_owned(),
        client_secret: format!("the secret of {PORTAL}"),
        grant_type: "authorization_code".to_owned(),
        code: code.to_owned(),
        redirect_uri: URL.to_owned(),
        code_verifier: VERIFIER.to_owned(),
        ..Default::default()
    }
}

fn refresh(refresh_token: &str) -> IssueTokensRequest {
    IssueTokensRequest {
        client_id: PORTAL.to_owned(),
        client_secret: format!("the secret of {PORTAL}"),
        grant_type: "refresh_token".to_owned(),
        refresh_token: refresh_token.to_owned(),
        ..Default::default()
    }
}
