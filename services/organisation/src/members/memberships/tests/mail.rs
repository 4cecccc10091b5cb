//! Tests for the email to a person who was added.

use std::sync::Arc;

use api::organisation::v1::*;
use prost::Message as _;
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _};
use testkit::TestInfra;

use super::*;
use crate::testing::{TestService, reason, violations};

testkit::on_both_databases!(
    #[long_on_postgres]
    an_added_person_gets_a_mail_and_a_service_account_does_not,
    #[long_on_postgres]
    the_mail_is_superseded_unless_the_membership_is_active,
    #[long_on_postgres]
    mails_about_additions_count_towards_the_limits_of_invitations,
    #[long_on_postgres]
    the_mail_about_a_move_says_so,
);

async fn due(fixture: &TestService) -> Vec<MembershipMailDue> {
    let rows = db::outbox::Entity::find()
        .filter(db::outbox::Column::RoutingKey.eq("organisation.membership.mail.v1"))
        .all(fixture.service.database.read())
        .await
        .unwrap();
    rows.into_iter().map(|row| MembershipMailDue::decode(&*row.payload).unwrap()).collect()
}

async fn an_added_person_gets_a_mail_and_a_service_account_does_not(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let eve = fixture.neighbour("eve@example.com", &owner, &root).await;
    create(&owner, &root, &fixture.account("robot", ""), &[]).await.unwrap();
    assert_eq!(due(&fixture).await, []);
    create(&owner, &root, &eve, &["user"]).await.unwrap();
    assert_eq!(reason(create(&owner, &root, &eve, &["user"]).await), "ALREADY_MEMBER");
    let expected = MembershipMailDue {
        invitation_id: String::new(),
        root_id: root.clone(),
        organisation_id: root,
        user_id: eve.id.to_string(),
        added_by_id: owner.id.to_string(),
        moved: false,
    };
    assert_eq!(due(&fixture).await, [expected]);
}

async fn the_mail_about_a_move_says_so(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let hill = fixture.organisation(&owner, "Hill", &root).await;
    let oak = fixture.organisation(&owner, "Oakwood", &root).await;
    let user_id = fixture.member("ada@example.com", &hill, &["user"]).await.id.to_string();
    let request = MoveMembershipRequest {
        organisation_id: hill,
        user_id: user_id.clone(),
        new_organisation_id: oak,
        ..Default::default()
    };
    owner.memberships().move_membership(request).await.unwrap();
    assert!(due(&fixture).await.into_iter().find(|mail| mail.user_id == user_id).unwrap().moved);
}

async fn the_mail_is_superseded_unless_the_membership_is_active(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let eve = fixture.neighbour("eve@example.com", &owner, &root).await;
    create(&owner, &root, &eve, &["user"]).await.unwrap();
    let MembershipMailDue { organisation_id, user_id, added_by_id, invitation_id, .. } =
        due(&fixture).await.remove(0);
    let request = GetMembershipMailRequest { organisation_id, user_id, added_by_id, invitation_id };
    let mailer = fixture.account("mailer", "members.mail");
    let ask = async || {
        mailer.memberships().get_membership_mail(request.clone()).await.unwrap().into_inner()
    };
    let mail = ask().await;
    let member = mail.membership.unwrap();
    assert_eq!((member.email, member.roles), (eve.email.clone(), vec!["user".to_owned()]));
    assert_eq!(
        (&*mail.organisation_display_name, &*mail.added_by_display_name, &*mail.link),
        ("ABC", "abc-owner", "http://127.0.0.1:8080/"),
    );
    assert_eq!(mail.organisation_path, std::slice::from_ref(&root));

    suspend(&owner, &root, &eve).await.unwrap();
    assert!(ask().await.superseded);
    resume(&owner, &root, &eve).await.unwrap();
    assert!(!ask().await.superseded);
    remove(&owner, &root, &eve).await.unwrap();
    assert!(ask().await.superseded);

    for who in [&owner, &eve, &fixture.account("other", "invitations.mail")] {
        let refused = who.memberships().get_membership_mail(request.clone()).await;
        assert_eq!(reason(refused), "SCOPE_MISSING");
    }
    let nothing = GetMembershipMailRequest::default();
    let refused = mailer.memberships().get_membership_mail(nothing).await;
    assert_eq!(violations(refused), ["organisation_id", "user_id", "added_by_id"]);
}

async fn mails_about_additions_count_towards_the_limits_of_invitations(mut test_infra: TestInfra) {
    Arc::make_mut(&mut test_infra.infra.settings).mails_per_recipient_day = 2;
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let eve = fixture.neighbour("eve@example.com", &owner, &root).await;
    for _ in 0..2 {
        create(&owner, &root, &eve, &["user"]).await.unwrap();
        // Nothing is counted if no email is sent.
        assert_eq!(reason(create(&owner, &root, &eve, &["user"]).await), "ALREADY_MEMBER");
        remove(&owner, &root, &eve).await.unwrap();
    }
    assert_eq!(reason(create(&owner, &root, &eve, &["user"]).await), "TOO_MANY_INVITATIONS");
    assert_eq!(due(&fixture).await.len(), 2);
}
