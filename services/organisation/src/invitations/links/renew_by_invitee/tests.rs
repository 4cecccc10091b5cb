use api::organisation::v1::*;
use kernel::Duration;
use sea_orm::EntityTrait as _;
use testkit::TestInfra;

use crate::{
    entity::invitation,
    invitations::tests::{accept, demote, get, invite, policy, reissue, renew, revoke},
    testing::{TestService, reason},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_link_is_renewed_once_with_the_life_of_the_organisation,
    #[long_on_postgres]
    t06_a_new_link_needs_the_rights_that_the_inviter_has_today,
    #[long_on_postgres]
    t12_an_old_link_undoes_no_later_decision_about_the_person,
    #[long_on_postgres]
    t12_an_old_link_undoes_no_change_of_roles,
    #[long_on_postgres]
    refused_renewals_do_not_use_up_the_limits_of_the_inviter,
    #[long_on_postgres]
    an_expired_invitation_ends_when_its_invitee_joins,
    #[long_on_postgres]
    invitations_are_counted_by_the_week_of_their_creation,
);

async fn a_link_is_renewed_once_with_the_life_of_the_organisation(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let school = fixture.organisation(&owner, "School", &root).await;
    policy(&fixture, &root, |row| row.life_hours = 5).await;
    let end = || Some(api::timestamp(fixture.now() + Duration::hours(5)));
    let first = invite(&owner, &school, "ada@example.com", &["user"]).await.unwrap();
    assert_eq!(first.expires_at, end());
    assert_eq!(reason(renew(&fixture, &first).await), "LINK_INVALID");

    fixture.pass(Duration::hours(5));
    let owner = fixture.person(&owner.email);
    renew(&fixture, &first).await.unwrap();
    renew(&fixture, &first).await.unwrap();
    let second = get(&owner, &first.id).await;
    assert_eq!(second.issue, 2);
    assert_eq!(second.expires_at, end());
    assert_eq!(second.inviter_id, first.inviter_id);
    fixture.pass(Duration::hours(5));
    assert_eq!(reason(renew(&fixture, &first).await), "LINK_INVALID");
}

async fn t06_a_new_link_needs_the_rights_that_the_inviter_has_today(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let admin = fixture.member("admin@example.com", &root, &["admin", "user"]).await;
    let ada = invite(&admin, &root, "ada@example.com", &["user"]).await.unwrap();
    let bob = invite(&owner, &root, "bob@example.com", &["user"]).await.unwrap();
    fixture.pass(Duration::days(3));
    let owner = fixture.person(&owner.email);
    demote(&fixture, &admin, &root).await;
    revoke(&owner, &bob.id).await.unwrap();
    assert_eq!(reason(renew(&fixture, &ada).await), "INVITER_LOST_RIGHT");
    let counted =
        fixture.service.cache.value(&format!("usher:invitations:inviter:{}", admin.id)).await;
    assert_eq!(counted.unwrap(), 1, "only the invitation counts against the inviter");
    assert_eq!(reason(renew(&fixture, &bob).await), "INVITATION_REVOKED");
}

async fn t12_an_old_link_undoes_no_later_decision_about_the_person(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let as_admin = invite(&owner, &root, "ada@example.com", &["admin"]).await.unwrap();
    let bob = invite(&owner, &root, "bob@example.com", &["admin"]).await.unwrap();
    fixture.pass(Duration::days(3));
    let owner = fixture.person(&owner.email);
    let later = invite(&owner, &root, "bob@example.com", &["user"]).await.unwrap();
    revoke(&owner, &later.id).await.unwrap();
    assert_eq!(reason(renew(&fixture, &bob).await), "INVITATION_SUPERSEDED");

    let is_marked =
        async || (fixture.history("invitations.expire", &as_admin.id).await == 1).then_some(());
    testkit::eventually("the timer marks the invitation", is_marked).await;
    let request = RemoveMembershipRequest {
        organisation_id: root,
        user_id: ada.id.to_string(),
        ..Default::default()
    };
    owner.memberships().remove_membership(request).await.unwrap();
    assert_eq!(reason(renew(&fixture, &as_admin).await), "INVITATION_SUPERSEDED");
}

async fn t12_an_old_link_undoes_no_change_of_roles(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let as_admin = invite(&owner, &root, "ada@example.com", &["admin"]).await.unwrap();
    let membership = Membership {
        organisation_id: root,
        user_id: ada.id.to_string(),
        roles: vec!["approver".to_owned()],
        ..Default::default()
    };
    let request = UpdateMembershipRequest {
        membership: Some(membership),
        update_mask: Some(prost_types::FieldMask { paths: vec!["roles".to_owned()] }),
        ..Default::default()
    };
    owner.memberships().update_membership(request).await.unwrap();
    fixture.pass(Duration::days(3));
    assert_eq!(reason(renew(&fixture, &as_admin).await), "INVITATION_SUPERSEDED");
}

async fn refused_renewals_do_not_use_up_the_limits_of_the_inviter(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let ada = invite(&owner, &root, "ada@example.com", &["user"]).await.unwrap();
    let found = invitation::Entity::find_by_id(ada.id.parse::<kernel::Uuid>().unwrap());
    let found = found.one(fixture.service.database.read()).await.unwrap().unwrap();
    for number in 1..=10 {
        assert_eq!(fixture.service.count_renewal(&found).await.is_some(), number > 3);
    }
    let cache = &fixture.service.cache;
    let counted = cache.value(&format!("usher:invitations:inviter:{}", owner.id)).await;
    assert_eq!(counted.unwrap(), 1 + 3);
}

async fn an_expired_invitation_ends_when_its_invitee_joins(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let first = invite(&owner, &root, "ada@example.com", &["admin"]).await.unwrap();
    fixture.pass(Duration::days(3));
    let owner = fixture.person(&owner.email);
    let second = invite(&owner, &root, "ada@example.com", &["user"]).await.unwrap();
    accept(&fixture.person("ada@example.com"), &second.id).await.unwrap();
    assert_eq!(reason(reissue(&owner, &first.id).await), "INVITATION_REVOKED");
}

async fn invitations_are_counted_by_the_week_of_their_creation(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let (other, elsewhere) = fixture.root("Others").await;
    invite(&owner, &root, "old@example.com", &["user"]).await.unwrap();
    fixture.pass(Duration::weeks(10));
    let owner = fixture.person(&owner.email);
    let ada = invite(&owner, &root, "ada@example.com", &["user"]).await.unwrap();
    accept(&fixture.person("ada@example.com"), &ada.id).await.unwrap();
    invite(&owner, &root, "bob@example.com", &["user"]).await.unwrap();
    fixture.pass(Duration::weeks(2));
    let owner = fixture.person(&owner.email);
    let other = fixture.person(&other.email);
    invite(&owner, &root, "eve@example.com", &["user"]).await.unwrap();
    invite(&other, &elsewhere, "eve@example.com", &["user"]).await.unwrap();

    let request = CountInvitationsRequest {
        organisation_id: root,
        time_zone: "Europe/Berlin".to_owned(),
        recursive: false,
    };
    let weeks = owner.invitations().count_invitations(request).await.unwrap().into_inner().weeks;
    assert_eq!(
        Vec::from_iter(weeks.iter().map(|it| it.created)),
        [0, 0, 0, 0, 0, 0, 0, 0, 0, 2, 0, 1]
    );
    assert_eq!(
        Vec::from_iter(weeks.iter().map(|it| it.accepted)),
        [0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0]
    );
}
