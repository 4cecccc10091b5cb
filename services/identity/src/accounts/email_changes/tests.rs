//! Tests of changed addresses.

use api::identity::v1::*;
use kernel::Duration;
use prost::Message as _;
use sea_orm::{EntityTrait as _, QueryFilter as _, QueryOrder as _, entity::prelude::*};
use testkit::TestInfra;
use tonic::Status;

use crate::{
    entity::{
        ticket::{self, Purpose},
        user,
    },
    testing::{Caller, OWNER, STAFF, TestService, reason, violations},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    only_staff_let_an_undo_take_an_account_from_a_work_domain,
    only_the_platform_owner_changes_their_own_work_address,
    a_work_mailbox_undoes_nothing,
    a_work_mailbox_can_object_to_a_replacement,
    a_replacement_revokes_invitations_and_vouches_for_the_new_mailbox,
    #[long_on_postgres]
    a_new_address_counts_after_its_confirmation,
    the_earliest_undo_link_wins,
    a_waiting_address_is_sent_again_or_cancelled_by_its_person,
    a_recovery_address_gets_the_link_for_a_new_password,
    t03_a_confirmed_address_belongs_to_one_account,
    #[long_on_postgres]
    t03_nobody_confirms_an_address_for_somebody_else,
    #[long_on_postgres]
    a_new_password_ends_links_that_confirm_an_address,
    a_person_who_has_come_back_to_an_address_keeps_it,
    #[long_on_postgres]
    a_link_for_a_new_password_ends_with_its_address,
);

pub(crate) const NEW: &str = "new@example.com";

async fn owner(fixture: &TestService) -> Caller {
    sign_in(fixture, OWNER.0).await
}

async fn sign_in(fixture: &TestService, email: &str) -> Caller {
    let tokens = fixture.sign_in((email, OWNER.1)).await.unwrap().tokens.unwrap();
    fixture.caller(&tokens.access_token)
}

async fn request(who: &Caller, email: &str, is_recovery: bool) -> Result<(), Status> {
    let request = RequestEmailChangeRequest {
        email: email.to_owned(),
        password: OWNER.1.to_owned(),
        is_recovery,
    };
    who.links().request_email_change(request).await.map(|_| ())
}

/// Returns the email with the newest link for a purpose.
pub(crate) async fn mail(
    fixture: &TestService,
    purpose: Purpose,
    mail: AccountMail,
) -> GetAccountMailResponse {
    let found = ticket::Entity::find().filter(ticket::Column::Purpose.eq(purpose));
    let found = found.order_by_desc(ticket::Column::Id).one(fixture.database.read()).await;
    let subject_id = found.unwrap().unwrap().id.to_string();
    let request = GetAccountMailRequest { mail: mail.into(), subject_id };
    let mut mailer = fixture.account("accounts.mail").users();
    mailer.get_account_mail(request).await.unwrap().into_inner()
}

pub(crate) fn token(mail: &GetAccountMailResponse) -> String {
    mail.variables["link"].rsplit('/').next().unwrap().to_owned()
}

async fn confirm(who: &Caller, link_token: &str) -> Result<(), Status> {
    let request = ConfirmEmailRequest { link_token: link_token.to_owned() };
    who.links().confirm_email(request).await.map(|_| ())
}

pub(crate) async fn undo(fixture: &TestService, link_token: &str) -> Result<(), Status> {
    let request = UndoEmailChangeRequest { link_token: link_token.to_owned() };
    fixture.links().undo_email_change(request).await.map(|_| ())
}

/// Changes the address of the platform owner. Returns the token of the link that undoes it.
async fn change(fixture: &TestService, email: &str, is_recovery: bool) -> String {
    change_of(fixture, OWNER.0, email, is_recovery).await
}

/// Changes the address of a person who has the password of the platform owner, too.
pub(crate) async fn change_of(
    fixture: &TestService,
    who: &str,
    email: &str,
    is_recovery: bool,
) -> String {
    let caller = sign_in(fixture, who).await;
    request(&caller, email, is_recovery).await.unwrap();
    let purpose = if is_recovery { Purpose::RecoveryEmail } else { Purpose::Email };
    let link = mail(fixture, purpose, AccountMail::EmailConfirmation).await;
    assert_eq!((&*link.template, &*link.recipient_email), ("address-confirmation", email));
    assert_eq!(link.account_email, "", "the reader may be a stranger");
    confirm(&caller, &token(&link)).await.unwrap();
    token(&mail(fixture, Purpose::UndoEmail, AccountMail::EmailChanged).await)
}

async fn email(fixture: &TestService) -> String {
    let owner = user::Entity::find().filter(user::Column::IsPlatformOwner.eq(true));
    owner.one(fixture.database.read()).await.unwrap().unwrap().email
}

async fn a_new_address_counts_after_its_confirmation(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let caller = owner(&fixture).await;
    let wrong = RequestEmailChangeRequest { email: NEW.to_owned(), ..Default::default() };
    let refused = caller.links().request_email_change(wrong).await;
    assert_eq!(violations(refused), ["password"]);
    request(&caller, "first@example.com", false).await.unwrap();
    let first = token(&mail(&fixture, Purpose::Email, AccountMail::EmailConfirmation).await);
    request(&caller, NEW, false).await.unwrap();
    assert_eq!(email(&fixture).await, OWNER.0);
    assert_eq!(reason(confirm(&caller, &first).await), "LINK_USED", "another one was asked for");

    let link = token(&mail(&fixture, Purpose::Email, AccountMail::EmailConfirmation).await);
    let elsewhere = reason(undo(&fixture, &link).await);
    assert_eq!(elsewhere, "LINK_INVALID", "a link has one purpose");
    confirm(&caller, &link).await.unwrap();
    assert_eq!(reason(confirm(&caller, &link).await), "LINK_USED");
    fixture.sign_in((NEW, OWNER.1)).await.unwrap();
    assert_eq!(reason(fixture.sign_in(OWNER).await), "CREDENTIALS_INVALID");
    let told = mail(&fixture, Purpose::UndoEmail, AccountMail::EmailChanged).await;
    assert_eq!((&*told.template, &*told.recipient_email), ("address-changed", OWNER.0));
    assert_eq!(told.variables["new_address"], NEW);
    assert_eq!(told.account_email, OWNER.0);
    fixture.pass(Duration::days(7));
    assert_eq!(reason(undo(&fixture, &token(&told)).await), "LINK_EXPIRED");
}

async fn the_earliest_undo_link_wins(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let first = change(&fixture, NEW, false).await;
    fixture.pass(Duration::seconds(1));
    let second = change_of(&fixture, NEW, "third@example.com", false).await;
    // A second change of the address does not disable the first link.
    undo(&fixture, &second).await.unwrap();
    let request = InspectChallengeLinkRequest { link_token: first.clone() };
    let found = fixture.links().inspect_challenge_link(request).await.unwrap().into_inner();
    assert_eq!(found.challenge.unwrap().email_dispute, None, "the page offers to undo the change");
    undo(&fixture, &first).await.unwrap();
    assert_eq!(reason(undo(&fixture, &second).await), "LINK_USED");
    assert_eq!(email(&fixture).await, "third@example.com");
    fixture.pass(Duration::hours(24));
    testkit::eventually("the earliest address wins", async || {
        (email(&fixture).await == OWNER.0).then_some(())
    })
    .await;
}

async fn a_recovery_address_gets_the_link_for_a_new_password(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let back = change(&fixture, NEW, true).await;
    assert_eq!(email(&fixture).await, OWNER.0);
    assert_eq!(reason(fixture.sign_in((NEW, OWNER.1)).await), "CREDENTIALS_INVALID");
    let forgotten = async || {
        let request = RequestPasswordResetRequest { email: NEW.to_owned(), ..Default::default() };
        fixture.links().request_password_reset(request).await.unwrap();
        mail(&fixture, Purpose::Password, AccountMail::PasswordReset).await
    };
    let link = forgotten().await;
    assert_eq!(link.recipient_email, NEW);
    fixture.give_linked_identity(OWNER.0).await;
    undo(&fixture, &back).await.unwrap();
    assert_eq!(fixture.linked_identity_count().await, 0);
    let request = ResetPasswordRequest {
        challenge_token: String::new(),
        link_token: token(&link),
        password: "an old grey mare".to_owned(),
        device: None,
    };
    assert_eq!(reason(fixture.links().reset_password(request).await), "LINK_USED");
    assert!(forgotten().await.superseded);
}

async fn t03_a_confirmed_address_belongs_to_one_account(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let invite = async |email: &str| {
        let request = CreateInvitedUserRequest { email: email.to_owned(), ..Default::default() };
        let mut users = fixture.account("users.invite").users();
        users.create_invited_user(request).await.unwrap().into_inner().user.unwrap().id
    };
    let invited = invite(NEW).await;
    change(&fixture, NEW, false).await;
    let request = GetUserRequest { id: invited.clone(), ..Default::default() };
    let former = fixture.account("users.read").users().get_user(request).await.unwrap();
    let former = former.into_inner().user.unwrap();
    assert_eq!((former.status(), &*former.email), (UserStatus::Disposed, ""));
    let events = db::outbox::Entity::find().all(fixture.database.read()).await.unwrap();
    let disposed = events.iter().filter(|it| it.routing_key == "identity.user.changed.v1");
    let disposed = disposed.map(|it| UserChanged::decode(&*it.payload).unwrap());
    let disposed: Vec<_> = disposed.filter(|it| it.user_id == invited).collect();
    assert_eq!(disposed[0].replaced_by_id, invite(NEW).await);
    assert_eq!((former.erased, &former.replaced_by_id), (false, &disposed[0].replaced_by_id));

    // The address of a person who can sign in stays theirs.
    let other = invite("other@example.com").await;
    let active = user::ActiveModel {
        id: sea_orm::ActiveValue::Unchanged(other.parse().unwrap()),
        status: sea_orm::ActiveValue::Set(user::Status::Active),
        password_hash: sea_orm::ActiveValue::Set(Some("x".to_owned())),
        ..Default::default()
    };
    user::Entity::update(active).exec(fixture.database.write()).await.unwrap();
    let tokens = fixture.sign_in((NEW, OWNER.1)).await.unwrap().tokens.unwrap();
    let caller = fixture.caller(&tokens.access_token);
    self::request(&caller, "other@example.com", false).await.unwrap();
    let link = mail(&fixture, Purpose::Email, AccountMail::EmailConfirmation).await;
    assert_eq!(reason(confirm(&caller, &token(&link)).await), "EMAIL_TAKEN");
    assert_eq!(email(&fixture).await, NEW);
}

async fn t03_nobody_confirms_an_address_for_somebody_else(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let caller = owner(&fixture).await;
    request(&caller, NEW, false).await.unwrap();
    let link = token(&mail(&fixture, Purpose::Email, AccountMail::EmailConfirmation).await);
    // A person who is led to the link of a stranger does not lose their address to them.
    assert_eq!(reason(confirm(&fixture.person(), &link).await), "LINK_INVALID");
    let request = ConfirmEmailRequest { link_token: link.clone() };
    let anonymous = fixture.links().confirm_email(request).await;
    assert_eq!(reason(anonymous), "TOKEN_INVALID");
    confirm(&caller, &link).await.unwrap();
}

async fn a_new_password_ends_links_that_confirm_an_address(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let caller = owner(&fixture).await;
    request(&caller, NEW, false).await.unwrap();
    let link = token(&mail(&fixture, Purpose::Email, AccountMail::EmailConfirmation).await);
    let request = ChangePasswordRequest {
        current_password: OWNER.1.to_owned(),
        new_password: "an old grey mare".to_owned(),
    };
    caller.users().change_password(request).await.unwrap();
    assert_eq!(reason(confirm(&caller, &link).await), "LINK_USED");
}

async fn a_person_who_has_come_back_to_an_address_keeps_it(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let first = change(&fixture, NEW, false).await;
    let tokens = fixture.sign_in((NEW, OWNER.1)).await.unwrap().tokens.unwrap();
    let caller = fixture.caller(&tokens.access_token);
    fixture.pass(Duration::seconds(1));
    request(&caller, OWNER.0, false).await.unwrap();
    let link = token(&mail(&fixture, Purpose::Email, AccountMail::EmailConfirmation).await);
    confirm(&caller, &link).await.unwrap();
    assert_eq!(email(&fixture).await, OWNER.0);
    // The address in between got no link to undo this.
    let undoing = ticket::Column::Purpose.eq(Purpose::UndoEmail);
    let links = ticket::Entity::find().filter(undoing).all(fixture.database.read()).await;
    assert_eq!(links.unwrap().len(), 1);
    undo(&fixture, &first).await.unwrap();
    assert_eq!(email(&fixture).await, OWNER.0);
}

async fn a_link_for_a_new_password_ends_with_its_address(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let caller = owner(&fixture).await;
    assert_eq!(violations(request(&caller, OWNER.0, true).await), ["email"], "it is the first one");
    let forgotten = RequestPasswordResetRequest { email: OWNER.0.to_owned(), ..Default::default() };
    fixture.links().request_password_reset(forgotten).await.unwrap();
    let link = token(&mail(&fixture, Purpose::Password, AccountMail::PasswordReset).await);
    change(&fixture, NEW, false).await;
    let request = InspectChallengeLinkRequest { link_token: link };
    let found = fixture.links().inspect_challenge_link(request).await.unwrap().into_inner();
    assert_eq!(found.challenge.unwrap().state(), ChallengeState::Used);
}

async fn a_waiting_address_is_sent_again_or_cancelled_by_its_person(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let person = owner(&fixture).await;
    let mut challenges = person.links();
    request(&person, NEW, false).await.unwrap();
    let link = token(&mail(&fixture, Purpose::Email, AccountMail::EmailConfirmation).await);
    let waiting = challenges.list_email_changes(ListEmailChangesRequest::default()).await;
    let Challenge { email, purpose, user_id, .. } =
        waiting.unwrap().into_inner().challenges.remove(0);
    assert_eq!(email, NEW);

    let again = ResendEmailChangeRequest { purpose };
    challenges.resend_email_change(again).await.unwrap();
    challenges.resend_email_change(again).await.unwrap();
    assert_eq!(reason(challenges.resend_email_change(again).await), "TOO_MANY_ATTEMPTS");
    let cancel = CancelEmailChangeRequest { user_id, purpose };
    assert_eq!(
        reason(fixture.person().links().cancel_email_change(cancel.clone()).await),
        "PERMISSION_MISSING"
    );
    challenges.cancel_email_change(cancel).await.unwrap();
    assert_eq!(reason(confirm(&person, &link).await), "LINK_USED");
}

async fn with_directory(mut test_infra: TestInfra) -> TestService {
    // A directory on this machine needs a public URL on this machine.
    std::sync::Arc::make_mut(&mut test_infra.infra.settings).public_url =
        "http://localhost:8080".to_owned();
    let fixture = TestService::set(test_infra).await;
    fixture.with_directory(false).await;
    fixture
}

/// Makes the domain of [`STAFF`] a work domain, or an ordinary one.
async fn set_work_domain(fixture: &TestService, is_work_domain: bool) {
    use crate::entity::domain_claim::{Column, Entity};
    let update = Entity::update_many().col_expr(Column::IsReleased, Expr::value(!is_work_domain));
    update.exec(fixture.database.write()).await.unwrap();
}

/// Counts the events that revoke the invitations to a former address.
async fn reassignments(fixture: &TestService) -> usize {
    let events = db::outbox::Entity::find()
        .filter(db::outbox::Column::RoutingKey.eq("identity.user.changed.v1"));
    let events = events.all(fixture.database.read()).await.unwrap();
    let fields = events.iter().flat_map(|row| UserChanged::decode(&*row.payload).unwrap().fields);
    fields.filter(|field| field == "reassigned_email").count()
}

/// Confirms a new address of a person. Returns the email to their present one.
async fn add(fixture: &TestService, who: &str, email: &str, is_recovery: bool) -> [String; 2] {
    let caller = sign_in(fixture, who).await;
    request(&caller, email, is_recovery).await.unwrap();
    let purpose = if is_recovery { Purpose::RecoveryEmail } else { Purpose::Email };
    let link = mail(fixture, purpose, AccountMail::EmailConfirmation).await;
    confirm(&caller, &token(&link)).await.unwrap();
    let mut notice = mail(fixture, Purpose::UndoEmail, AccountMail::EmailChanged).await;
    let new_address = notice.variables.remove("new_address").unwrap();
    assert!(notice.variables.is_empty(), "it has no link");
    [notice.template, new_address]
}

async fn replace(fixture: &TestService, email: &str) {
    let replacement = ReplaceEmailRequest {
        user_id: fixture.id_of(STAFF.0).await,
        email: email.to_owned(),
        password: OWNER.1.to_owned(),
    };
    owner(fixture).await.links().replace_email(replacement).await.unwrap();
}

async fn only_the_platform_owner_changes_their_own_work_address(test_infra: TestInfra) {
    let fixture = with_directory(test_infra).await;
    let ada = sign_in(&fixture, STAFF.0).await;
    set_work_domain(&fixture, false).await;
    request(&ada, NEW, false).await.unwrap();
    let earlier = token(&mail(&fixture, Purpose::Email, AccountMail::EmailConfirmation).await);

    set_work_domain(&fixture, true).await;
    assert_eq!(reason(confirm(&ada, &earlier).await), "DIRECTORY_REQUIRED");
    for email in ["ada@home.example", "lovelace@staff.example"] {
        assert_eq!(reason(request(&ada, email, false).await), "DIRECTORY_REQUIRED");
    }
    let recovery = "recovery@home.example";
    assert_eq!(add(&fixture, STAFF.0, recovery, true).await, ["work-address", recovery]);

    change(&fixture, "owner@staff.example", false).await;
    assert_eq!(reassignments(&fixture).await, 0);
    assert_eq!(add(&fixture, "owner@staff.example", NEW, false).await, ["work-address", NEW]);
    assert_eq!(reassignments(&fixture).await, 1);
}

async fn a_work_mailbox_undoes_nothing(test_infra: TestInfra) {
    let fixture = with_directory(test_infra).await;
    set_work_domain(&fixture, false).await;
    let of_recovery = change_of(&fixture, STAFF.0, "recovery@home.example", true).await;
    set_work_domain(&fixture, true).await;
    assert_eq!(reason(undo(&fixture, &of_recovery).await), "LINK_EXPIRED");

    set_work_domain(&fixture, false).await;
    let link_token = change_of(&fixture, STAFF.0, NEW, false).await;
    set_work_domain(&fixture, true).await;
    assert_eq!(reason(undo(&fixture, &link_token).await), "LINK_EXPIRED");
    let found =
        fixture.links().inspect_challenge_link(InspectChallengeLinkRequest { link_token }).await;
    assert_eq!(found.unwrap().into_inner().challenge.unwrap().state(), ChallengeState::Expired);
    sign_in(&fixture, NEW).await;
}

async fn a_work_mailbox_can_object_to_a_replacement(test_infra: TestInfra) {
    let fixture = with_directory(test_infra).await;
    replace(&fixture, NEW).await;
    let warning = mail(&fixture, Purpose::UndoEmail, AccountMail::EmailReplaced).await;
    undo(&fixture, &token(&warning)).await.unwrap();
    assert!(ticket::replacements().one(fixture.database.read()).await.unwrap().is_none());
}

async fn a_replacement_revokes_invitations_and_vouches_for_the_new_mailbox(test_infra: TestInfra) {
    let fixture = with_directory(test_infra).await;
    replace(&fixture, "lovelace@staff.example").await;
    fixture.pass(Duration::hours(24));
    testkit::eventually("the new address counts", async || {
        (reassignments(&fixture).await == 1).then_some(())
    })
    .await;
    let notice = mail(&fixture, Purpose::UndoEmail, AccountMail::EmailReplaced).await;
    assert_eq!([&notice.template, &notice.recipient_email], ["work-address", STAFF.0]);
    let link = mail(&fixture, Purpose::Password, AccountMail::PasswordReset).await;
    assert_eq!(link.template, "password-reset");
}

async fn only_staff_let_an_undo_take_an_account_from_a_work_domain(test_infra: TestInfra) {
    const THIEF: &str = "thief@staff.example";
    let fixture = with_directory(test_infra).await;
    set_work_domain(&fixture, false).await;
    change_of(&fixture, STAFF.0, NEW, false).await;
    set_work_domain(&fixture, true).await;
    let link = change_of(&fixture, NEW, THIEF, false).await;
    undo(&fixture, &link).await.unwrap();
    assert_eq!(reason(fixture.sign_in((THIEF, OWNER.1)).await), "EMAIL_DISPUTED");
    // Otherwise a member could leave the directory by undoing their own move to it.
    let thief = kernel::EmailAddress::parse(THIEF).unwrap();
    let account = user::of_email(&thief).one(fixture.database.read()).await.unwrap().unwrap();
    assert_eq!(account.dispute_ends_at, None, "only staff end the dispute");
    let objection = mail(&fixture, Purpose::UndoEmail, AccountMail::EmailReclaimed).await;
    undo(&fixture, &token(&objection)).await.unwrap();

    let decision = DecideEmailDisputeRequest { id: account.id.to_string(), email: NEW.to_owned() };
    fixture.manager().users().decide_email_dispute(decision).await.unwrap();
    assert_eq!(reassignments(&fixture).await, 1);
}
