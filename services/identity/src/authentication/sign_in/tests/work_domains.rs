//! Mailboxes at work domains, and *Require SSO*.

use api::organisation::v1::PasswordAccountPolicy;
use sea_orm::{ActiveModelTrait, IntoActiveModel};
use serde_json::json;
use testkit::Issuer;

use super::*;
use crate::{
    Identity,
    entity::{
        directory_conflict::{self, Claimant},
        directory_domain, factor, user,
    },
    foundation::{keys::encryption, links::link_token},
    testing::{STAFF, metadata, staff},
};

testkit::on_both_databases!(
    a_work_mailbox_resets_a_password_only_with_a_strong_factor,
    the_mailbox_of_the_link_counts_and_not_the_account,
    a_demanded_change_sends_no_link_to_a_work_mailbox,
    a_reset_from_staff_works_alone_unless_a_conflict_names_the_account,
    the_operator_lets_the_platform_owner_in_at_a_work_domain,
    a_domain_is_a_work_domain_from_each_claim_until_its_release,
    require_sso_refuses_a_password_and_a_reset,
    require_sso_ends_the_sessions_that_began_without_it,
    require_sso_stops_an_approved_device_login,
    a_held_invitee_neither_enrols_nor_signs_up,
    only_a_work_address_is_in_doubt,
);

const NEW: &str = "an old grey mare";
const HOME: &str = "ada@home.example";
const DOMAIN: &str = "staff.example";

/// The service with a directory, and the account [`STAFF`] at its domain.
struct Company {
    fixture: TestService,
    identity: Identity,
    issuer: Issuer,
    directory: Directory,
    id: kernel::Uuid,
}

impl Company {
    async fn set(mut test_infra: TestInfra) -> Self {
        // A directory on this machine needs a public URL on this machine.
        let settings = Arc::make_mut(&mut test_infra.infra.settings);
        settings.public_url = "http://localhost:8080".to_owned();
        let fixture = TestService::set(test_infra).await;
        let identity = Identity::open(&fixture.test_infra.infra, fixture.database.clone()).unwrap();
        let (issuer, directory) = fixture.with_directory(false).await;
        let id = fixture.id_of(STAFF.0).await.parse().unwrap();
        Self { fixture, identity, issuer, directory, id }
    }

    async fn change(&self, id: kernel::Uuid, change: impl FnOnce(&mut user::Model)) -> user::Model {
        let database = self.fixture.database.write();
        let mut row = user::Entity::find_by_id(id).one(database).await.unwrap().unwrap();
        change(&mut row);
        row.into_active_model().reset_all().update(database).await.unwrap()
    }

    async fn add_app(&self) -> Totp {
        let clock = &self.identity.clock;
        let secret = vec![7; 20];
        let mut app = factor::Model::new(clock, self.id, factor::Kind::App, Vec::new());
        app.data = encryption::encrypt(&self.identity.totp_key, app.id, secret.clone()).unwrap();
        let insert = factor::Entity::insert(app.into_active_model());
        insert.exec_without_returning(self.fixture.database.write()).await.unwrap();
        self.change(self.id, |user| user.first_factor_at = Some(clock.now())).await;
        totp_rs::Builder::new().with_secret(secret).build_noncompliant()
    }

    fn require_sso(&self) {
        let policy = &mut self.fixture.organisations().sign_in_policy;
        policy.set_password_accounts(PasswordAccountPolicy::Refused);
    }

    /// Returns the template of the newest reset email, and the token of its ticket, even if the email leaves that out.
    async fn last_reset(&self) -> (String, String) {
        let mut mails = self.fixture.messages(Purpose::Password, AccountMail::PasswordReset).await;
        let mail = mails.pop().unwrap();
        assert_eq!(mail.variables.contains_key("link"), mail.template == "password-reset");
        let tickets = ticket::Entity::find().filter(ticket::Column::Purpose.eq(Purpose::Password));
        let newest = tickets.order_by_desc(ticket::Column::Id).one(self.fixture.database.read());
        (mail.template, link_token(&self.identity, newest.await.unwrap().unwrap().id))
    }

    async fn forget_password(&self, email: &str) -> (String, String) {
        let request = RequestPasswordResetRequest { email: email.to_owned(), ..Default::default() };
        self.fixture.links().request_password_reset(request).await.unwrap();
        self.last_reset().await
    }

    async fn send_reset(&self, by: &Caller) -> String {
        let request = SendPasswordResetRequest { id: self.id.to_string(), ..Default::default() };
        reason(by.users().send_password_reset(request).await)
    }

    async fn reset(&self, link: &str, challenge: &str) -> Result<(), Status> {
        let request = ResetPasswordRequest {
            link_token: link.to_owned(),
            challenge_token: challenge.to_owned(),
            password: NEW.to_owned(),
            device: None,
        };
        self.fixture.links().reset_password(request).await.map(drop)
    }

    async fn release(&self, by: &Caller, domain: &str) -> String {
        let request = ReleaseWorkDomainRequest { domain: domain.to_owned() };
        reason(by.directories().release_work_domain(request).await)
    }

    /// Lists the work domains without a directory, one on each page.
    async fn work_domains(&self) -> Vec<String> {
        let mut request = ListWorkDomainsRequest { page_size: 1, page_token: String::new() };
        let mut domains = Vec::new();
        loop {
            let page =
                self.fixture.manager().directories().list_work_domains(request.clone()).await;
            let page = page.unwrap().into_inner();
            domains.extend(page.work_domains.into_iter().map(|row| row.domain));
            if page.next_page_token.is_empty() {
                return domains;
            }
            request.page_token = page.next_page_token;
        }
    }

    /// Gives the directory a domain with the statement that every release uses.
    async fn claim(&self, domain: &str) {
        let directory_id = self.directory.id.parse().unwrap();
        let row = directory_domain::Model { domain: domain.to_owned(), directory_id };
        let insert = directory_domain::Entity::insert(row.into_active_model());
        insert.exec_without_returning(self.fixture.database.write()).await.unwrap();
    }

    async fn drop_domains(&self) {
        directory_domain::Entity::delete_many().exec(self.fixture.database.write()).await.unwrap();
    }
}

async fn a_work_mailbox_resets_a_password_only_with_a_strong_factor(test_infra: TestInfra) {
    let company = Company::set(test_infra).await;
    let fixture = &company.fixture;
    let (template, link) = company.forget_password(STAFF.0).await;
    assert_eq!(template, "work-address");
    // Neither an emailed code nor a factor that the reader sets up is enough.
    for policy in [SignInFactor::Strong, SignInFactor::Code, SignInFactor::None] {
        fixture.want_factor(policy);
        assert_eq!(reason(company.reset(&link, "").await), "LINK_INVALID", "{policy:?}");
    }
    let request = InspectChallengeLinkRequest { link_token: link };
    let found = fixture.links().inspect_challenge_link(request).await.unwrap().into_inner();
    assert_eq!(found.challenge.unwrap().state(), ChallengeState::Expired);

    let app = company.add_app().await;
    let (template, link) = company.forget_password(STAFF.0).await;
    assert_eq!(template, "password-reset");
    let token = challenge_of(company.reset(&link, "").await);
    assert_eq!(fixture.step(&token).await, FactorStep::Strong);
    let factor_at = company.change(company.id, |_| {}).await.first_factor_at;
    company.change(company.id, |user| user.first_factor_at = None).await;
    assert_eq!(reason(company.reset(&link, &token).await), "LINK_INVALID", "after an MFA reset");
    company.change(company.id, |user| user.first_factor_at = factor_at).await;
    fixture.answer(&token, fixture.shown_by(&app)).await.unwrap();
    company.reset(&link, &token).await.unwrap();
}

async fn the_mailbox_of_the_link_counts_and_not_the_account(test_infra: TestInfra) {
    let company = Company::set(test_infra).await;
    for (main, recovery, expected) in [(HOME, STAFF.0, "LINK_INVALID"), (STAFF.0, HOME, "OK")] {
        let set_addresses = |user: &mut user::Model| {
            user.email = main.to_owned();
            user.recovery_email = recovery.to_owned();
        };
        company.change(company.id, set_addresses).await;
        let (template, link) = company.forget_password(recovery).await;
        assert_eq!(template == "password-reset", expected == "OK");
        assert_eq!(reason(company.reset(&link, "").await), expected);
    }
}

async fn a_demanded_change_sends_no_link_to_a_work_mailbox(test_infra: TestInfra) {
    let company = Company::set(test_infra).await;
    company.change(company.id, |user| user.must_change_password = true).await;
    assert_eq!(reason(company.fixture.sign_in(STAFF).await), "PASSWORD_CHANGE_REQUIRED");
    assert_eq!(company.last_reset().await.0, "work-address");
}

async fn a_reset_from_staff_works_alone_unless_a_conflict_names_the_account(test_infra: TestInfra) {
    let company = Company::set(test_infra).await;
    let fixture = &company.fixture;
    assert_eq!(company.send_reset(&fixture.helpdesk()).await, "PERMISSION_MISSING");
    assert_eq!(company.send_reset(&fixture.manager()).await, "OK");
    let (template, link) = company.last_reset().await;
    assert_eq!(template, "password-reset");

    let alan = Claimant::of_sign_in(company.directory.id.parse().unwrap(), "alan", "Alan", STAFF.0);
    let account = company.change(company.id, |_| {}).await;
    let conflict = directory_conflict::Model::new(&company.identity.clock, &alan, &account, None);
    let insert = directory_conflict::Entity::insert(conflict.into_active_model());
    insert.exec_without_returning(fixture.database.write()).await.unwrap();
    assert_eq!(company.send_reset(&fixture.manager()).await, "CONFLICT_NOT_RESOLVED");
    assert_eq!(reason(company.reset(&link, "").await), "LINK_INVALID");

    directory_conflict::Entity::delete_many().exec(fixture.database.write()).await.unwrap();
    company.reset(&link, "").await.unwrap();
    fixture.sign_in((STAFF.0, NEW)).await.unwrap();
}

async fn the_operator_lets_the_platform_owner_in_at_a_work_domain(test_infra: TestInfra) {
    let company = Company::set(test_infra).await;
    company.claim("example.com").await;
    company.require_sso();
    assert_eq!(company.forget_password(OWNER.0).await.0, "work-address");
    let url = crate::recover(&company.fixture.test_infra.infra, OWNER.0).await.unwrap();
    company.reset(url.rsplit('/').next().unwrap(), "").await.unwrap();
    let tokens = company.fixture.sign_in((OWNER.0, NEW)).await.unwrap().tokens.unwrap();
    company.fixture.refresh(&tokens).await.unwrap();
}

async fn a_domain_is_a_work_domain_from_each_claim_until_its_release(test_infra: TestInfra) {
    let company = Company::set(test_infra).await;
    let fixture = &company.fixture;
    let manager = fixture.manager();
    let helpdesk = fixture.helpdesk();
    company.claim("other.example").await;
    assert!(company.work_domains().await.is_empty());
    assert_eq!(company.release(&manager, DOMAIN).await, "DIRECTORY_DOMAIN_TAKEN");

    company.drop_domains().await;
    assert_eq!(company.work_domains().await, ["other.example", DOMAIN]);
    assert_eq!(company.forget_password(STAFF.0).await.0, "work-address");
    let listed = helpdesk.directories().list_work_domains(ListWorkDomainsRequest::default()).await;
    assert_eq!(reason(listed), "PERMISSION_MISSING");
    assert_eq!(company.release(&helpdesk, DOMAIN).await, "PERMISSION_MISSING");
    for domain in ["Staff.Example", DOMAIN, "unknown.example"] {
        assert_eq!(company.release(&manager, domain).await, "OK");
    }
    assert_eq!(company.work_domains().await, ["other.example"]);
    let events = db::outbox::Entity::find()
        .filter(db::outbox::Column::RoutingKey.eq("identity.directory.changed.v1"))
        .filter(db::outbox::Column::Subject.eq(kernel::Uuid::nil()));
    assert_eq!(events.all(fixture.database.read()).await.unwrap().len(), 1);
    let (template, link) = company.forget_password(STAFF.0).await;
    assert_eq!(template, "password-reset");
    assert_eq!(company.send_reset(&helpdesk).await, "OK");

    company.claim(DOMAIN).await;
    assert_eq!(reason(company.reset(&link, "").await), "LINK_INVALID");
    assert_eq!(company.last_reset().await.0, "work-address", "the help desk cannot vouch");
}

async fn require_sso_refuses_a_password_and_a_reset(test_infra: TestInfra) {
    let company = Company::set(test_infra).await;
    let fixture = &company.fixture;
    company.change(company.id, |user| user.recovery_email = HOME.to_owned()).await;
    let (_, link) = company.forget_password(HOME).await;
    company.require_sso();
    assert_eq!(reason(fixture.sign_in(STAFF).await), "DIRECTORY_REQUIRED");
    assert_eq!(reason(company.reset(&link, "").await), "DIRECTORY_REQUIRED");
    assert_eq!(company.forget_password(HOME).await.0, "work-address");
    assert_eq!(company.send_reset(&fixture.manager()).await, "DIRECTORY_REQUIRED");

    // Without a directory, nobody could sign in at all.
    company.drop_domains().await;
    fixture.refresh(&fixture.sign_in(STAFF).await.unwrap().tokens.unwrap()).await.unwrap();

    company.claim(DOMAIN).await;
    company.issuer.answer_with(staff(), testkit::Signature::Genuine);
    let callback = fixture.sso_callback(&company.issuer).await;
    let token = fixture.come_back(callback).await.unwrap().challenge_token;
    fixture.answer(&token, Answer::Password(STAFF.1.to_owned())).await.unwrap();
    fixture.refresh(&fixture.complete(&token).await.unwrap().tokens.unwrap()).await.unwrap();
}

async fn require_sso_ends_the_sessions_that_began_without_it(test_infra: TestInfra) {
    let company = Company::set(test_infra).await;
    let fixture = &company.fixture;
    let mut app = None;
    for is_strong in [false, true] {
        fixture.want_factor(SignInFactor::None);
        if is_strong {
            app = Some(company.add_app().await);
        }
        let signed_in = fixture.sign_in(STAFF).await;
        let tokens = match &app {
            Some(app) => {
                let token = challenge_of(signed_in);
                fixture.answer(&token, fixture.shown_by(app)).await.unwrap();
                fixture.complete(&token).await.unwrap().tokens.unwrap()
            }
            None => signed_in.unwrap().tokens.unwrap(),
        };
        fixture.refresh(&tokens).await.unwrap();
        company.require_sso();
        assert_eq!(reason(fixture.refresh(&tokens).await), "REFRESH_TOKEN_INVALID");
        let user = fixture.own(&tokens).users().get_current_user(GetCurrentUserRequest {}).await;
        assert_eq!(reason(user), "TOKEN_INVALID");
    }
}

async fn require_sso_stops_an_approved_device_login(test_infra: TestInfra) {
    let company = Company::set(test_infra).await;
    let fixture = &company.fixture;
    let browser = fixture.own(&fixture.sign_in(STAFF).await.unwrap().tokens.unwrap());
    let request = StartDeviceLoginRequest { device_name: "usher".to_owned() };
    let login = fixture.device_logins().start_device_login(request).await.unwrap().into_inner();
    let request = ApproveDeviceLoginRequest { user_code: login.user_code };
    browser.device_logins().approve_device_login(request).await.unwrap();
    company.require_sso();
    let request = FinishDeviceLoginRequest { device_code: login.device_code };
    let finished = fixture.device_logins().finish_device_login(request).await.unwrap();
    assert_eq!(finished.into_inner().state(), DeviceLoginState::Expired);
}

async fn a_held_invitee_neither_enrols_nor_signs_up(test_infra: TestInfra) {
    use api::organisation::v1::{Application, ApplicationRegistration};
    const IDA: &str = "ida@staff.example";
    let company = Company::set(test_infra).await;
    let fixture = &company.fixture;
    let id = fixture.invite_by_link(IDA).await.parse().unwrap();
    company.change(id, |user| user.is_held = true).await;
    let enrolment = EnrolUserRequest {
        link_token: "link".to_owned(),
        display_name: "Ida".to_owned(),
        password: NEW.to_owned(),
        ..Default::default()
    };
    let enrolled = fixture.person().users().enrol_user(enrolment.clone()).await;
    assert_eq!(metadata(enrolled, "account").unwrap(), "suspended");

    let application_id = fixture.new_id().to_string();
    let application = Application {
        id: application_id.clone(),
        registration: ApplicationRegistration::Everybody.into(),
        ..Default::default()
    };
    let client =
        crate::testing::FakeClient { application, secret: String::new(), access: Vec::new() };
    fixture.organisations().clients.insert(application_id.clone(), client);
    let request =
        RequestSignUpRequest { email: IDA.to_owned(), application_id, ..Default::default() };
    fixture.links().request_sign_up(request).await.unwrap();
    let request = CompleteSignUpRequest {
        link_token: fixture.link(Purpose::SignUp, AccountMail::SignUp).await,
        display_name: "Ida".to_owned(),
        password: NEW.to_owned(),
        ..Default::default()
    };
    let signed_up = fixture.links().complete_sign_up(request).await;
    assert_eq!(metadata(signed_up, "account").unwrap(), "suspended");

    company.change(id, |user| user.is_held = false).await;
    fixture.person().users().enrol_user(enrolment).await.unwrap();
}

async fn only_a_work_address_is_in_doubt(test_infra: TestInfra) {
    const IDA: &str = "ida@staff.example";
    let company = Company::set(test_infra).await;
    let fixture = &company.fixture;
    let doubt = async |id: String| {
        let request = GetUserRequest { id, show_email_doubt: true };
        let answer = fixture.account("users.read").users().get_user(request).await;
        let answer = answer.unwrap().into_inner();
        (answer.is_email_in_doubt, answer.email_verified_at.is_some())
    };
    assert_eq!(doubt(fixture.id_of(OWNER.0).await).await, (Some(false), false));
    let id = fixture.invite_by_link(IDA).await;
    assert_eq!(doubt(id.clone()).await, (Some(true), false));
    let claims = json!({"sub": "ida", "email": IDA, "email_verified": true});
    enrol_with_sso(&company, claims).await;
    assert_eq!(doubt(id.clone()).await, (Some(true), true));

    // The sign-in says nothing about a later address.
    let request = ReplaceEmailRequest {
        user_id: id.clone(),
        email: "noether@staff.example".to_owned(),
        password: OWNER.1.to_owned(),
    };
    fixture.owner().await.links().replace_email(request).await.unwrap();
    fixture.pass(Duration::hours(24));
    testkit::eventually("the new address is not verified", async || {
        (doubt(id.clone()).await == (Some(true), false)).then_some(())
    })
    .await;
}

/// Enrols the invitee with their link and SSO.
async fn enrol_with_sso(company: &Company, claims: serde_json::Value) {
    company.issuer.answer_with(claims, testkit::Signature::Genuine);
    let link = begin_directory_sign_in_request::Person::LinkToken("link".to_owned());
    let callback = company.fixture.sso_callback_of(&company.issuer, link).await;
    assert!(company.fixture.come_back(callback).await.unwrap().tokens.is_some());
}
