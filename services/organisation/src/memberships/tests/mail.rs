//! Tests for the mail to a person who was added.

use std::sync::Arc;

use api::organisation::v1::*;
use prost::Message as _;
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _};
use testkit::Bench;

use super::*;
use crate::testing::{Stage, reason, violations};

testkit::on_both_databases!(
    an_added_person_gets_a_mail_and_a_service_account_does_not,
    the_mail_is_superseded_unless_the_membership_is_active,
    mails_about_additions_count_towards_the_limits_of_invitations,
);

async fn due(stage: &Stage) -> Vec<MembershipMailDue> {
    let rows = db::outbox::Entity::find()
        .filter(db::outbox::Column::RoutingKey.eq("organisation.membership.mail.v1"))
        .all(stage.service.database.read())
        .await
        .unwrap();
    rows.into_iter().map(|row| MembershipMailDue::decode(&*row.payload).unwrap()).collect()
}

async fn an_added_person_gets_a_mail_and_a_service_account_does_not(bench: Bench) {
    let stage = Stage::set(bench).await;
    let (owner, root) = stage.root("ABC").await;
    let eve = stage.neighbour("eve@example.com", &owner, &root).await;
    create(&owner, &root, &stage.account("robot", ""), &[]).await.unwrap();
    assert_eq!(due(&stage).await, []);
    create(&owner, &root, &eve, &["user"]).await.unwrap();
    assert_eq!(reason(create(&owner, &root, &eve, &["user"]).await), "ALREADY_MEMBER");
    let expected = MembershipMailDue {
        invitation_id: String::new(),
        organisation_id: root,
        user_id: eve.id.to_string(),
        added_by_id: owner.id.to_string(),
    };
    assert_eq!(due(&stage).await, [expected]);
}

async fn the_mail_is_superseded_unless_the_membership_is_active(bench: Bench) {
    let stage = Stage::set(bench).await;
    let (owner, root) = stage.root("ABC").await;
    let eve = stage.neighbour("eve@example.com", &owner, &root).await;
    create(&owner, &root, &eve, &["user"]).await.unwrap();
    let MembershipMailDue { organisation_id, user_id, added_by_id, invitation_id } =
        due(&stage).await.remove(0);
    let request = GetMembershipMailRequest { organisation_id, user_id, added_by_id, invitation_id };
    let mailer = stage.account("mailer", "members.mail");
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

    for who in [&owner, &eve, &stage.account("other", "invitations.mail")] {
        let refused = who.memberships().get_membership_mail(request.clone()).await;
        assert_eq!(reason(refused), "SCOPE_MISSING");
    }
    let nothing = GetMembershipMailRequest::default();
    let refused = mailer.memberships().get_membership_mail(nothing).await;
    assert_eq!(violations(refused), ["organisation_id", "user_id", "added_by_id"]);
}

async fn mails_about_additions_count_towards_the_limits_of_invitations(mut bench: Bench) {
    Arc::make_mut(&mut bench.infra.settings).mails_per_recipient_day = 2;
    let stage = Stage::set(bench).await;
    let (owner, root) = stage.root("ABC").await;
    let eve = stage.neighbour("eve@example.com", &owner, &root).await;
    for _ in 0..2 {
        create(&owner, &root, &eve, &["user"]).await.unwrap();
        // Nothing is counted if no mail is sent.
        assert_eq!(reason(create(&owner, &root, &eve, &["user"]).await), "ALREADY_MEMBER");
        remove(&owner, &root, &eve).await.unwrap();
    }
    assert_eq!(reason(create(&owner, &root, &eve, &["user"]).await), "TOO_MANY_INVITATIONS");
    assert_eq!(due(&stage).await.len(), 2);
}
