//! Imported accounts whose address is unverified.

use kernel::Uuid;
use prost::Message as _;
use sea_orm::{ActiveModelTrait, IntoActiveModel, PaginatorTrait};
use serde_json::json;
use testkit::{Issuer, eventually};

use super::*;
use crate::{
    Identity,
    entity::{factor, session, user},
    foundation::keys::encryption,
    testing::{STAFF, staff},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    t03_the_first_sign_in_needs_the_password_the_mailbox_and_the_factor,
    #[long_on_postgres]
    without_a_factor_an_emailed_reset_link_verifies_the_address,
    t24_a_mailbox_without_the_imported_factor_gets_a_new_account,
    t23_sso_skips_neither_the_mailbox_nor_the_imported_factor,
    #[long_on_postgres]
    t32_a_replaced_unverified_address_gets_no_undo_link,
);

const NEW: &str = "an old grey mare";

/// The service after an import of the unverified account [`STAFF`].
struct Imported {
    fixture: TestService,
    issuer: Issuer,
    id: Uuid,
}

impl Imported {
    async fn set(mut test_infra: TestInfra) -> Self {
        // A directory on this machine needs a public URL on this machine.
        let settings = Arc::make_mut(&mut test_infra.infra.settings);
        settings.public_url = "http://localhost:8080".to_owned();
        let fixture = TestService::set(test_infra).await;
        let (issuer, _) = fixture.with_directory(true).await;
        let id = fixture.id_of(STAFF.0).await.parse().unwrap();
        let imported = Self { fixture, issuer, id };
        imported
            .change(|user| {
                user.is_email_unverified = true;
                user.display_name = "Imported Name".to_owned();
                user.phone = PHONE.to_owned();
            })
            .await;
        imported
    }

    async fn row(&self) -> user::Model {
        let row = user::Entity::find_by_id(self.id).one(self.fixture.database.read()).await;
        row.unwrap().unwrap()
    }

    async fn change(&self, change: impl FnOnce(&mut user::Model)) {
        let mut row = self.row().await;
        change(&mut row);
        row.into_active_model().reset_all().update(self.fixture.database.write()).await.unwrap();
    }

    /// Gives the account an authenticator app, without recovery codes.
    async fn add_app(&self) -> Totp {
        let TestService { test_infra, database, .. } = &self.fixture;
        let identity = Identity::open(&test_infra.infra, database.clone()).unwrap();
        let secret = vec![7; 20];
        let mut app = factor::Model::new(&identity.clock, self.id, factor::Kind::App, Vec::new());
        app.data = encryption::encrypt(&identity.totp_key, app.id, secret.clone()).unwrap();
        let insert = factor::Entity::insert(app.into_active_model());
        insert.exec_without_returning(database.write()).await.unwrap();
        self.change(|user| user.first_factor_at = Some(identity.clock.now())).await;
        totp_rs::Builder::new().with_secret(secret).build_noncompliant()
    }

    async fn sessions(&self) -> u64 {
        let own = session::Entity::find().filter(session::Column::UserId.eq(self.id));
        own.count(self.fixture.database.read()).await.unwrap()
    }

    /// Returns the only change of the account that was published.
    async fn published(&self) -> UserChanged {
        let events = db::outbox::Entity::find()
            .filter(db::outbox::Column::RoutingKey.eq("identity.user.changed.v1"))
            .filter(db::outbox::Column::Subject.eq(self.id));
        let events = events.all(self.fixture.database.read()).await.unwrap();
        assert_eq!(events.len(), 1);
        UserChanged::decode(&*events[0].payload).unwrap()
    }

    async fn ask_for_link(&self, email: &str) {
        let request = RequestPasswordResetRequest { email: email.to_owned(), ..Default::default() };
        self.fixture.links().request_password_reset(request).await.unwrap();
    }

    async fn emailed_link(&self) -> String {
        self.ask_for_link(STAFF.0).await;
        self.fixture.link(Purpose::Password, AccountMail::PasswordReset).await
    }

    async fn printed_link(&self) -> String {
        let url = crate::recover(&self.fixture.test_infra.infra, STAFF.0).await.unwrap();
        url.rsplit('/').next().unwrap().to_owned()
    }

    async fn reset(&self, link: &str, challenge: &str) -> Result<User, Status> {
        let request = ResetPasswordRequest {
            link_token: link.to_owned(),
            challenge_token: challenge.to_owned(),
            password: NEW.to_owned(),
            device: None,
        };
        Ok(self.fixture.links().reset_password(request).await?.into_inner().user.unwrap())
    }

    async fn new_account(&self, token: &str) -> Result<FactorChallenge, Status> {
        Ok(self.fixture.answer(token, Answer::NewAccount(true)).await?.challenge.unwrap())
    }

    /// Lets the platform owner replace the address, and returns the link that the new one gets.
    async fn replace_address(&self, email: &str) -> String {
        let request = ReplaceEmailRequest {
            user_id: self.id.to_string(),
            email: email.to_owned(),
            password: OWNER.1.to_owned(),
        };
        self.fixture.owner().await.links().replace_email(request).await.unwrap();
        eventually("the new address counts", async || {
            (self.row().await.email == email).then_some(())
        })
        .await;
        self.fixture.link(Purpose::Password, AccountMail::PasswordReset).await
    }
}

async fn t03_the_first_sign_in_needs_the_password_the_mailbox_and_the_factor(
    test_infra: TestInfra,
) {
    let imported = Imported::set(test_infra).await;
    let fixture = &imported.fixture;
    let before = imported.row().await;
    let request = CreateInvitedUserRequest {
        email: STAFF.0.to_owned(),
        display_name: "Eve".to_owned(),
        random_password: true,
        ..Default::default()
    };
    let invited = fixture.account("users.invite").users().create_invited_user(request).await;
    assert!(invited.unwrap().into_inner().user.unwrap().email_unverified);
    assert_eq!(imported.row().await, before, "an invitation changes nothing");
    assert_eq!(fixture.step(&challenge_of(fixture.sign_in(STAFF).await)).await, FactorStep::Code);

    let app = imported.add_app().await;
    assert_eq!(reason(fixture.sign_in((STAFF.0, NEW)).await), "CREDENTIALS_INVALID");
    let token = challenge_of(fixture.sign_in(STAFF).await);
    assert!(fixture.read(&token).await.unwrap().email_unverified);
    assert_eq!(reason(fixture.answer(&token, fixture.shown_by(&app)).await), "CODE_WRONG");
    let (sent, recipient) = fixture.send(&token).await.unwrap();
    assert_eq!(recipient, STAFF.0);
    let email = fixture.messages(Purpose::SignInCode, AccountMail::SignInCode).await.remove(0);
    assert_eq!(email.variables["confirms_address"], "yes");
    fixture.answer(&token, code(&sent)).await.unwrap();
    assert_eq!(imported.row().await.wrong_codes, 1, "the mailbox buys no guesses at the app");
    assert_eq!(reason(fixture.complete(&token).await), "CHALLENGE_STEP_WRONG");
    assert_eq!(reason(imported.new_account(&token).await), "CHALLENGE_STEP_WRONG");

    fixture.answer(&token, fixture.shown_by(&app)).await.unwrap();
    assert!(imported.row().await.is_email_unverified);
    assert_eq!(imported.sessions().await, 0, "so no token calls the address verified yet");
    fixture.pass(Duration::seconds(1));
    assert!(!fixture.complete(&token).await.unwrap().user.unwrap().email_unverified);
    assert_eq!(imported.published().await.fields, ["email_verified"]);
    let after = imported.row().await;
    assert!(!after.is_email_unverified && after.updated_at > before.updated_at);

    // The mailbox alone does not take a verified address away.
    let token = challenge_of(imported.reset(&imported.emailed_link().await, "").await);
    assert_eq!(reason(imported.new_account(&token).await), "CHALLENGE_STEP_WRONG");
}

async fn without_a_factor_an_emailed_reset_link_verifies_the_address(test_infra: TestInfra) {
    let imported = Imported::set(test_infra).await;
    let fixture = &imported.fixture;
    let printed = imported.printed_link().await;
    for policy in [SignInFactor::Code, SignInFactor::None] {
        fixture.want_factor(policy);
        let token = challenge_of(imported.reset(&printed, "").await);
        assert_eq!(fixture.step(&token).await, FactorStep::Code, "{policy:?}");
    }

    fixture.pass(Duration::days(1));
    let earlier = challenge_of(fixture.sign_in(STAFF).await);
    // The address is at a work domain, so staff must send the link.
    let request = SendPasswordResetRequest { id: imported.id.to_string(), ..Default::default() };
    fixture.manager().users().send_password_reset(request).await.unwrap();
    let link = fixture.link(Purpose::Password, AccountMail::PasswordReset).await;
    let user = imported.reset(&link, "").await.unwrap();
    assert_eq!((user.id, user.email_unverified), (imported.id.to_string(), false));
    let row = imported.row().await;
    assert!(row.first_password_at > Some(row.created_at + Duration::hours(23)));
    assert_eq!(reason(fixture.complete(&earlier).await), "CHALLENGE_INVALID");
    assert_eq!(reason(fixture.sign_in(STAFF).await), "CREDENTIALS_INVALID");
    fixture.sign_in((STAFF.0, NEW)).await.unwrap();
}

async fn t24_a_mailbox_without_the_imported_factor_gets_a_new_account(test_infra: TestInfra) {
    let imported = Imported::set(test_infra).await;
    let fixture = &imported.fixture;
    let app = imported.add_app().await;
    let printed = imported.printed_link().await;
    let other = challenge_of(imported.reset(&printed, "").await);
    assert_eq!(reason(imported.new_account(&other).await), "CHALLENGE_STEP_WRONG");
    fixture.enter_code(&other).await;
    assert_eq!(fixture.step(&other).await, FactorStep::Strong);

    fixture.want_factor(SignInFactor::Strong);
    let link = imported.emailed_link().await;
    let token = challenge_of(imported.reset(&link, "").await);
    assert!(fixture.read(&token).await.unwrap().offers_new_account);
    let declined = fixture.answer(&token, Answer::NewAccount(false)).await;
    assert_eq!(reason(declined), "CHALLENGE_STEP_WRONG");
    let before = imported.row().await;
    let challenge = imported.new_account(&token).await;
    assert_eq!(challenge.unwrap().step(), FactorStep::Done, "the old policy stays behind");
    fixture.want_factor(SignInFactor::None);
    assert_eq!(reason(fixture.read(&other).await), "CHALLENGE_INVALID");
    assert_eq!(reason(imported.reset(&printed, "").await), "LINK_USED");
    assert_eq!(reason(fixture.sign_in(STAFF).await), "CREDENTIALS_INVALID");

    let new = imported.reset(&link, &token).await.unwrap();
    assert_ne!(new.id, imported.id.to_string());
    let change = imported.published().await;
    assert_eq!((change.change(), &*change.replaced_by_id), (UserChange::Email, &*new.id));
    assert_eq!([&*new.email, &new.display_name, &new.phone], [STAFF.0, "ada", ""]);
    assert_eq!((new.has_mfa, new.email_unverified), (Some(false), false));
    fixture.sign_in((STAFF.0, NEW)).await.unwrap();

    let old = imported.row().await;
    assert_eq!(old, user::Model { email: old.email.clone(), updated_at: old.updated_at, ..before });
    assert_eq!(imported.sessions().await, 0);
    imported.ask_for_link(&old.email).await;
    let emails = fixture.messages(Purpose::Password, AccountMail::PasswordReset).await;
    assert!(emails.last().unwrap().superseded);

    // Its owner gets it back at their real address, with the factor.
    let link = imported.replace_address("right@example.com").await;
    let token = challenge_of(imported.reset(&link, "").await);
    fixture.answer(&token, fixture.shown_by(&app)).await.unwrap();
    let user = imported.reset(&link, &token).await.unwrap();
    assert_eq!((user.id, user.email_unverified), (imported.id.to_string(), false));
}

async fn t23_sso_skips_neither_the_mailbox_nor_the_imported_factor(test_infra: TestInfra) {
    let imported = Imported::set(test_infra).await;
    let Imported { fixture, issuer, id } = &imported;
    let mut claims = staff();
    claims["amr"] = json!(["pwd", "mfa"]);
    let unlinked = imported.row().await;
    let token = fixture.sign_in_at(issuer, claims.clone()).await.challenge_token;
    assert_eq!(fixture.enter_code(&token).await, STAFF.0);
    assert_eq!(fixture.complete(&token).await.unwrap().user.unwrap().id, id.to_string());
    let linked = imported.row().await;
    assert!(linked.directory_id.is_some() && !linked.is_email_unverified);

    imported.change(|user| *user = unlinked).await;
    imported.add_app().await;
    let token = fixture.sign_in_at(issuer, claims.clone()).await.challenge_token;
    assert_eq!(reason(imported.new_account(&token).await), "CHALLENGE_STEP_WRONG");
    fixture.enter_code(&token).await;
    assert_eq!(reason(fixture.complete(&token).await), "CHALLENGE_STEP_WRONG");
    imported.new_account(&token).await.unwrap();
    let new = fixture.complete(&token).await.unwrap().user.unwrap();
    assert_ne!(new.id, id.to_string());
    assert_eq!((new.status(), &*new.email), (UserStatus::Active, STAFF.0));
    assert_eq!(fixture.sign_in_at(issuer, claims).await.user.unwrap().id, new.id);
    assert_eq!(imported.row().await.directory_id, None);
}

async fn t32_a_replaced_unverified_address_gets_no_undo_link(test_infra: TestInfra) {
    let imported = Imported::set(test_infra).await;
    imported.replace_address("right@example.com").await;
    let emails = imported.fixture.messages(Purpose::UndoEmail, AccountMail::EmailReplaced).await;
    assert!(emails.iter().all(|it| it.superseded));
    assert!(imported.row().await.is_email_unverified);
}
