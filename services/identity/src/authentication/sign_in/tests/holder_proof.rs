//! An SSO sign-in meets an account in use, whose holder must prove once that it is theirs.

use sea_orm::sea_query::Expr;
use serde_json::json;
use testkit::Issuer;

use super::{sso::local_fixture, *};
use crate::{
    entity::user,
    foundation::rate_limits::PASSWORDS_PER_ACCOUNT_AND_NETWORK,
    testing::{STAFF, staff},
};

testkit::on_both_databases!(
    the_password_proves_the_holder_once_and_an_emailed_code_does_not,
    #[long_on_postgres]
    wrong_passwords_count_towards_the_lockout_of_the_sign_in,
    #[long_on_postgres]
    only_the_accounts_own_passkey_proves_the_holder,
    #[long_on_postgres]
    a_person_who_cannot_prove_lists_a_conflict_and_may_still_remember,
    #[long_on_postgres]
    a_proof_ends_with_its_grounds,
    #[long_on_postgres]
    a_password_that_must_be_changed_is_no_proof,
);

fn password(text: &str) -> Answer {
    Answer::Password(text.to_owned())
}

/// The service with a directory, which the account of [`STAFF`] has not used yet.
struct Unbound {
    fixture: TestService,
    issuer: Issuer,
    directory: Directory,
}

impl Unbound {
    async fn set(test_infra: TestInfra) -> Self {
        let fixture = local_fixture(test_infra).await;
        let (issuer, directory) = fixture.with_directory(true).await;
        Self { fixture, issuer, directory }
    }

    /// Comes back from the provider, which has asked for MFA. Returns the challenge.
    async fn challenge(&self, subject: &str) -> String {
        let mut claims = staff();
        claims["sub"] = json!(subject);
        claims["amr"] = json!(["pwd", "mfa"]);
        let answer = self.fixture.return_from(&self.issuer, claims).await;
        assert_eq!((answer.tokens, answer.user), (None, None));
        answer.challenge_token
    }

    async fn conflicts(&self) -> Vec<DirectoryConflict> {
        let directory_id = self.directory.id.clone();
        let request = ListDirectoryConflictsRequest { directory_id, ..Default::default() };
        let mut directories = self.fixture.owner().await.directories();
        directories.list_directory_conflicts(request).await.unwrap().into_inner().conflicts
    }
}

async fn the_password_proves_the_holder_once_and_an_emailed_code_does_not(test_infra: TestInfra) {
    let scene = Unbound::set(test_infra).await;
    let fixture = &scene.fixture;
    let token = scene.challenge("ada").await;
    let challenge = fixture.read(&token).await.unwrap();
    assert_eq!((challenge.step(), &*challenge.account_email), (FactorStep::Password, STAFF.0));
    assert!(challenge.proves_holder && challenge.has_password);
    assert_eq!(reason(fixture.send(&token).await), "CHALLENGE_STEP_WRONG");
    assert_eq!(reason(fixture.answer(&token, code("123456")).await), "CHALLENGE_STEP_WRONG");
    assert!(fixture.answer(&token, password("a guess")).await.is_err());
    assert_eq!(reason(fixture.complete(&token).await), "CHALLENGE_STEP_WRONG");

    fixture.answer(&token, password(STAFF.1)).await.unwrap();
    let user = fixture.complete(&token).await.unwrap().user.unwrap();
    assert_eq!((&user.directory_id, user.has_password), (&scene.directory.id, Some(false)));
    assert!(fixture.return_from(&scene.issuer, staff()).await.tokens.is_some());
    assert_eq!(scene.conflicts().await, []);
}

async fn wrong_passwords_count_towards_the_lockout_of_the_sign_in(test_infra: TestInfra) {
    let scene = Unbound::set(test_infra).await;
    let fixture = &scene.fixture;
    for _ in 0..PASSWORDS_PER_ACCOUNT_AND_NETWORK.maximum / 2 {
        let token = scene.challenge("alan").await;
        assert!(fixture.answer(&token, password("a guess")).await.is_err());
        assert!(fixture.sign_in((STAFF.0, "a guess")).await.is_err());
    }
    let locked_out = fixture.sign_in(STAFF).await.unwrap_err();
    assert_eq!(locked_out.code(), tonic::Code::ResourceExhausted);
    let refusal = fixture.answer(&scene.challenge("alan").await, password(STAFF.1)).await;
    assert_eq!(reason(refusal), reason::<()>(Err(locked_out)));
}

async fn only_the_accounts_own_passkey_proves_the_holder(test_infra: TestInfra) {
    let scene = Unbound::set(test_infra).await;
    let fixture = &scene.fixture;
    let own = fixture.add_passkey(&fixture.sign_in(STAFF).await.unwrap().tokens.unwrap()).await;
    let other = fixture.add_passkey(&fixture.sign_in(OWNER).await.unwrap().tokens.unwrap()).await;
    fixture.make_passwordless(STAFF.0).await;
    let token = scene.challenge("ada").await;
    let challenge = fixture.read(&token).await.unwrap();
    assert!(challenge.proves_holder && !challenge.has_password);
    assert!(challenge.kinds().any(|kind| kind == FactorKind::Passkey));

    let request = PreparePasskeyRequest { challenge_token: token.clone(), device: None };
    let prepared = fixture.factors().prepare_passkey(request).await.unwrap().into_inner();
    let foreign = other.get(&serde_json::from_str(&prepared.options).unwrap());
    assert!(fixture.answer(&token, Answer::Passkey(foreign)).await.is_err());
    assert_eq!(reason(fixture.complete(&token).await), "CHALLENGE_STEP_WRONG");

    fixture.use_passkey(&token, |options| own.get(options)).await;
    let user = fixture.complete(&token).await.unwrap().user.unwrap();
    assert_eq!((&*user.email, &user.directory_id), (STAFF.0, &scene.directory.id));
}

async fn a_person_who_cannot_prove_lists_a_conflict_and_may_still_remember(test_infra: TestInfra) {
    let scene = Unbound::set(test_infra).await;
    let fixture = &scene.fixture;
    let token = scene.challenge("ada").await;
    assert_eq!(scene.conflicts().await, []);
    for _ in 0..2 {
        fixture.answer(&token, Answer::CannotProve(true)).await.unwrap();
    }
    assert_eq!(reason(fixture.complete(&token).await), "CHALLENGE_STEP_WRONG");
    let [conflict] = scene.conflicts().await.try_into().unwrap();
    assert!(conflict.is_sso && conflict.can_be_same && conflict.can_be_different);
    assert_eq!((&*conflict.external_id, &*conflict.account.unwrap().email), ("ada", STAFF.0));

    fixture.answer(&token, password(STAFF.1)).await.unwrap();
    let late = fixture.answer(&token, Answer::CannotProve(true)).await;
    assert_eq!(reason(late), "CHALLENGE_STEP_WRONG");
    fixture.complete(&token).await.unwrap();
    assert_eq!(scene.conflicts().await, []);
}

async fn a_proof_ends_with_its_grounds(test_infra: TestInfra) {
    let scene = Unbound::set(test_infra).await;
    let fixture = &scene.fixture;
    let prove = async |subject: &str, text: &str| {
        let token = scene.challenge(subject).await;
        fixture.answer(&token, password(text)).await.unwrap();
        token
    };
    let thief = prove("alan", STAFF.1).await;
    let tokens = fixture.sign_in(STAFF).await.unwrap().tokens.unwrap();
    fixture.pass(Duration::seconds(1));
    let new = "an old grey mare";
    let change = ChangePasswordRequest {
        current_password: STAFF.1.to_owned(),
        new_password: new.to_owned(),
    };
    fixture.own(&tokens).users().change_password(change).await.unwrap();
    assert_eq!(reason(fixture.complete(&thief).await), "CHALLENGE_INVALID");

    let second = prove("second", new).await;
    fixture.complete(&prove("first", new).await).await.unwrap();
    assert_eq!(reason(fixture.complete(&second).await), "CHALLENGE_INVALID");
}

async fn a_password_that_must_be_changed_is_no_proof(test_infra: TestInfra) {
    let scene = Unbound::set(test_infra).await;
    let demand = user::Entity::update_many()
        .col_expr(user::Column::MustChangePassword, Expr::value(true))
        .filter(user::Column::Email.eq(STAFF.0));
    demand.exec(scene.fixture.database.write()).await.unwrap();
    let answer = scene.fixture.return_from(&scene.issuer, staff()).await;
    assert_eq!(answer.failure(), DirectoryFailure::AddressReused);
    assert_eq!(scene.conflicts().await.len(), 1);
}
