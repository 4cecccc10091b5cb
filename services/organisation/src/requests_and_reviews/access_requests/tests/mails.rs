use std::collections::HashSet;

use api::organisation::v1::{AccessRequestMail::*, *};
use testkit::TestInfra;

use super::*;
use crate::{
    invitations::tests::application,
    testing::{reason, violations},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_mail_fits_the_state_of_the_request_and_its_recipient,
    #[long_on_sqlite]
    a_mail_has_the_language_of_the_newest_accepted_invitation,
    #[long_on_postgres]
    only_the_mailer_can_read_mails,
    #[long_on_postgres]
    the_mails_of_one_request_do_not_delay_each_other,
    #[long_on_postgres]
    the_mail_about_an_approval_links_to_the_application,
);

fn mail_of(request: &str, to: &Account, mail: AccessRequestMail) -> GetAccessRequestMailRequest {
    GetAccessRequestMailRequest {
        access_request_id: request.to_owned(),
        recipient_id: to.id.to_string(),
        mail: mail.into(),
    }
}

async fn a_mail_fits_the_state_of_the_request_and_its_recipient(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = root_of(&fixture, "ABC Holdings").await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let bob = fixture.member("bob@example.com", &root, &["user"]).await;
    let mailer = fixture.account("mailer", "access_requests.mail");
    let access_request = ask(&ada, &root, "approver").await.unwrap();
    let sent = async |to: &Account, mail| {
        let request = mail_of(&access_request.id, to, mail);
        let answer = mailer.access_requests().get_access_request_mail(request).await;
        let answer = answer.unwrap().into_inner();
        (!answer.superseded).then_some(answer)
    };
    let ask_for = sent(&owner, Asked).await.unwrap();
    assert_eq!(ask_for.recipient_email, owner.email);
    assert_eq!(ask_for.organisation_display_name, "ABC Holdings");
    assert_eq!(
        ask_for.link,
        format!("http://127.0.0.1:8080/access-requests/{}", access_request.id)
    );
    let request = ask_for.access_request.unwrap();
    assert_eq!(
        (request.requester_display_name, request.reason),
        ("ada".to_owned(), access_request.reason.clone())
    );
    assert!(sent(&owner, Reminded).await.is_some() && sent(&ada, Received).await.is_some());
    // There is no outcome yet, and other people may not read these emails.
    assert!(sent(&ada, Decided).await.is_none() && sent(&owner, Settled).await.is_none());
    assert!(sent(&bob, Asked).await.is_none() && sent(&bob, Received).await.is_none());
    assert!(sent(&ada, Asked).await.is_none() && sent(&owner, Received).await.is_none());

    reject(&owner, &access_request.id).await.unwrap();
    let decided = sent(&ada, Decided).await.unwrap();
    assert_eq!(decided.decided_by_display_name, "abc-holdings-owner");
    assert_eq!(decided.access_request.unwrap().state(), AccessRequestState::Rejected);
    assert!(sent(&owner, Settled).await.is_some());
    for stale in [Asked, Reminded] {
        assert!(sent(&owner, stale).await.is_none(), "{stale:?}");
    }
    assert!(sent(&ada, Received).await.is_none() && sent(&bob, Decided).await.is_none());
    // Approvers who were demoted get no more emails.
    demote(&fixture, &owner, &root).await;
    assert!(sent(&owner, Settled).await.is_none());
}

async fn a_mail_has_the_language_of_the_newest_accepted_invitation(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = root_of(&fixture, "ABC Holdings").await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let mailer = fixture.account("mailer", "access_requests.mail");
    let access_request = ask(&ada, &root, "approver").await.unwrap();
    let language = async |to: &Account, mail| {
        let request = mail_of(&access_request.id, to, mail);
        let answer = mailer.access_requests().get_access_request_mail(request).await;
        let answer = answer.unwrap().into_inner();
        assert!(!answer.superseded);
        answer.locale
    };
    assert_eq!(language(&ada, Received).await, "", "nobody has said which");
    // Each invitation is to a new organisation, and later than the ones before.
    for (locale, accepts, expected) in [
        ("de-AT", false, ""),
        ("de", true, "de"),
        ("", true, "de"),
        ("fr", false, "de"),
        ("en", true, "en"),
    ] {
        fixture.pass(kernel::Duration::seconds(1));
        let (other, elsewhere) = fixture.root(&format!("{locale} {accepts}")).await;
        let request = CreateInvitationRequest {
            invitation: Some(Invitation {
                organisation_id: elsewhere,
                email: ada.email.clone(),
                locale: locale.to_owned(),
                ..Default::default()
            }),
            ..Default::default()
        };
        let made = other.invitations().create_invitation(request).await.unwrap().into_inner();
        let made = made.invitation.unwrap();
        let shown = if locale.is_empty() { "en" } else { locale };
        assert_eq!(made.locale, shown);
        if accepts {
            let request = AcceptInvitationRequest { id: made.id, ..Default::default() };
            ada.invitations().accept_invitation(request).await.unwrap();
        }
        assert_eq!(language(&ada, Received).await, expected, "after {locale:?}, {accepts}");
    }
    assert_eq!(language(&owner, Asked).await, "", "everybody has their own");
}

async fn only_the_mailer_can_read_mails(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = root_of(&fixture, "ABC Holdings").await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let access_request = ask(&ada, &root, "approver").await.unwrap();
    for who in [&owner, &ada, &fixture.account("other", "invitations.mail")] {
        let request = mail_of(&access_request.id, &ada, Received);
        let refused = who.access_requests().get_access_request_mail(request).await;
        assert_eq!(reason(refused), "SCOPE_MISSING");
    }
    let mailer = fixture.account("mailer", "access_requests.mail");
    let request = mail_of(&access_request.id, &ada, Unspecified);
    let refused = mailer.access_requests().get_access_request_mail(request).await;
    assert_eq!(violations(refused), ["mail"]);
    let random = fixture.service.clock.new_id().to_string();
    let refused =
        mailer.access_requests().get_access_request_mail(mail_of(&random, &ada, Received)).await;
    assert_eq!(reason(refused), "ACCESS_REQUEST_NOT_FOUND");
}

async fn the_mails_of_one_request_do_not_delay_each_other(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (_owner, root) = root_of(&fixture, "ABC Holdings").await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let request = ask(&ada, &root, "approver").await.unwrap();
    let rows = db::outbox::Entity::find()
        .filter(db::outbox::Column::RoutingKey.eq("organisation.access_request.mail.v1"))
        .all(fixture.service.database.read())
        .await
        .unwrap();
    let events = rows.iter().map(|row| AccessRequestMailDue::decode(&*row.payload).unwrap());
    let about: HashSet<_> = events.map(|event| event.access_request_id).collect();
    assert_eq!(about, HashSet::from([request.id]));
    // Emails with the same subject are sent one after the other.
    let subjects: HashSet<_> = rows.iter().map(|row| row.subject).collect();
    assert_eq!((rows.len(), subjects.len()), (2, 2));
}

async fn the_mail_about_an_approval_links_to_the_application(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = root_of(&fixture, "ABC Holdings").await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let application_id = application(&fixture, &root, "Payroll", false).await;
    let request = CreateAccessRequestRequest { application_id, ..for_role(&root, "") };
    let created = ada.access_requests().create_access_request(request).await.unwrap();
    let approved = approve(&owner, &created.into_inner().access_request.unwrap().id).await.unwrap();
    let mailer = fixture.account("mailer", "access_requests.mail");
    let request = mail_of(&approved.id, &ada, Decided);
    let mail = mailer.access_requests().get_access_request_mail(request).await.unwrap();
    assert_eq!(mail.into_inner().application_link, "https://payroll.example.com");
}
