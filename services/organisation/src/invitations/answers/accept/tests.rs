use api::organisation::v1::{
    AcceptInvitationRequest, InvitationState, Membership, UpdateMembershipRequest,
};
use kernel::{Duration, Uuid};
use prost_types::FieldMask;
use sea_orm::{
    ColumnTrait as _, EntityTrait as _, QueryFilter as _, QueryOrder as _, sea_query::Expr,
};
use testkit::{TestInfra, race};

use crate::{
    entity::{access_request, application_access, invitation, membership, organisation::PLATFORM},
    invitations::tests::{
        EventCounter, accept, application, count_ok, decline, demote, get, invite, invite_with,
        membership_of, policy, reissue, revoke, update,
    },
    testing::{Account, TestService, reason},
};

mod addresses;

testkit::on_both_databases!(
    #[long_on_postgres]
    a_password_from_after_the_invitation_does_not_replace_the_directory,
    #[long_on_postgres]
    the_invitee_becomes_a_member_with_exactly_the_offered_roles,
    t05_fifty_acceptances_make_one_member_and_one_event,
    #[long_on_postgres]
    t02_only_the_invitee_accepts,
    #[long_on_postgres]
    t07_a_domain_that_is_no_longer_allowed_is_refused_at_acceptance,
    t08_if_an_approval_is_required_acceptance_only_requests_it,
    an_application_is_assigned_only_if_it_is_configured_so,
    a_new_member_goes_to_the_start_of_a_sign_in,
    an_invitation_never_reduces_the_rights_of_a_member,
    #[long_on_postgres]
    an_invitation_does_not_reactivate_a_suspended_member,
    #[long_on_postgres]
    t06_an_offer_cannot_be_accepted_after_its_inviter_lost_the_right,
    #[long_on_postgres]
    t06_nobody_offers_a_membership_that_lasts_longer_than_their_own,
    #[long_on_postgres]
    t06_an_inviter_needs_both_the_right_to_invite_and_the_offered_roles,
    an_expired_invitation_cannot_be_answered_even_before_it_is_marked,
    #[long_on_postgres]
    nobody_can_join_an_archived_organisation,
    an_acceptance_settles_other_invitations_that_offer_nothing_new,
    two_simultaneous_acceptances_have_the_effect_of_one,
    one_of_simultaneous_accept_and_revoke_succeeds,
    one_of_simultaneous_accept_and_decline_succeeds,
    a_reissue_does_not_reopen_an_accepted_invitation,
    an_acceptance_during_an_update_gets_the_old_offer_or_the_new_one,
    nobody_joins_by_an_invitation_of_a_removed_inviter,
);

async fn the_invitee_becomes_a_member_with_exactly_the_offered_roles(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let child = fixture.organisation(&owner, "Child", &root).await;
    let from = fixture.now() + Duration::minutes(1);
    let until = fixture.now() + Duration::minutes(5);
    let offered = invite_with(&owner, &child, "ada@example.com", |request| {
        request.roles = vec!["user".to_owned(), "approver".to_owned()];
        request.membership_valid_from = Some(api::timestamp(from));
        request.membership_expires_at = Some(api::timestamp(until));
    });
    let offered = offered.await.unwrap();
    let ada = fixture.person("ada@example.com");
    assert_eq!(accept(&ada, &offered.id).await.unwrap().state(), InvitationState::Accepted);
    let (membership, roles) = membership_of(&fixture, &ada, &child).await.unwrap();
    assert_eq!(roles, ["approver", "user"]);
    assert_eq!((membership.valid_from, membership.expires_at), (Some(from), Some(until)));
    assert!(!fixture.allows(&ada, &child, "members.read").await, "not yet");
    fixture.pass(Duration::minutes(1));
    assert!(fixture.allows(&ada, &child, "members.read").await);
    assert!(!fixture.allows(&ada, &child, "invitations.create").await);
    assert!(!fixture.allows(&ada, &root, "organisations.read").await);
}

async fn t05_fifty_acceptances_make_one_member_and_one_event(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let offered = invite(&owner, &root, "ada@example.com", &["user"]).await.unwrap();
    let ada = fixture.person("ada@example.com");
    let events = EventCounter::listen(&fixture);
    let answers = race(50, |_| {
        let ada = ada.clone();
        let id = offered.id.clone();
        async move { accept(&ada, &id).await }
    })
    .await;
    // Accepting twice has the same effect as once, so all calls succeed.
    assert_eq!(count_ok(&answers), 50);
    assert_eq!(membership_of(&fixture, &ada, &root).await.unwrap().1, ["user"]);
    assert_eq!(events.count(&fixture, "organisation.invitation.settled.v1").await, 1);
    assert_eq!(events.count(&fixture, "organisation.membership.created.v1").await, 1);
    assert_eq!(events.count(&fixture, "organisation.membership.updated.v1").await, 0);
}

async fn t02_only_the_invitee_accepts(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let offered = invite(&owner, &root, "ada@example.com", &["user"]).await.unwrap();
    let eve = fixture.person("eve@example.com");
    let robot = fixture.account("robot", "");
    fixture.grant(&robot, root.parse().unwrap(), &["owner"]).await;
    assert_eq!(reason(accept(&eve, &offered.id).await), "INVITATION_NOT_FOUND");
    assert_eq!(reason(accept(&owner, &offered.id).await), "INVITEE_REQUIRED");
    assert_eq!(reason(accept(&robot, &offered.id).await), "INVITEE_REQUIRED");
    assert_eq!(get(&owner, &offered.id).await.state(), InvitationState::Pending);
    assert_eq!(membership_of(&fixture, &eve, &root).await, None);
}

async fn t07_a_domain_that_is_no_longer_allowed_is_refused_at_acceptance(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let child = fixture.organisation(&owner, "Child", &root).await;
    let offered = invite(&owner, &child, "ada@example.com", &["user"]).await.unwrap();
    policy(&fixture, &root, |row| row.allowed_domains = "abc.example".to_owned()).await;
    let ada = fixture.person("ada@example.com");
    assert_eq!(reason(accept(&ada, &offered.id).await), "DOMAIN_NOT_ALLOWED");
    assert_eq!(membership_of(&fixture, &ada, &child).await, None);
    assert_eq!(get(&owner, &offered.id).await.state(), InvitationState::Pending);
    policy(&fixture, &root, |row| row.allowed_domains = "example.com".to_owned()).await;
    accept(&ada, &offered.id).await.unwrap();
}

async fn t08_if_an_approval_is_required_acceptance_only_requests_it(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let child = fixture.organisation(&owner, "Child", &root).await;
    let shop = application(&fixture, &root, "Shop", true).await;
    // The approval is required by the organisation above.
    policy(&fixture, &root, |row| row.approval_required = true).await;
    let offered = invite_with(&owner, &child, "ada@example.com", |request| {
        request.roles = vec!["admin".to_owned()];
        request.application_id = shop;
    });
    let offered = offered.await.unwrap();
    let ada = fixture.person("ada@example.com");
    let events = EventCounter::listen(&fixture);
    for _ in 0..2 {
        let accepted = accept(&ada, &offered.id).await.unwrap();
        assert_eq!(accepted.state(), InvitationState::Accepted);
        assert!(!accepted.access_request_id.is_empty());
    }
    assert_eq!(membership_of(&fixture, &ada, &child).await, None);
    assert!(!fixture.allows(&ada, &child, "organisations.read").await);
    let database = fixture.service.database.read();
    let request = access_request::Entity::find().one(database).await.unwrap().unwrap();
    assert_eq!(request.state, access_request::State::Pending);
    assert_eq!((request.requester_id, request.roles.as_str()), (ada.id, "admin"));
    assert_eq!(request.invitation_id.unwrap().to_string(), offered.id);
    let accepted = get(&owner, &offered.id).await;
    assert_eq!(accepted.access_request_id, request.id.to_string());
    let access = application_access::Entity::find().one(database).await.unwrap();
    assert_eq!(access, None);
    assert_eq!(events.count(&fixture, "organisation.membership.created.v1").await, 0);
    assert_eq!(events.count(&fixture, "organisation.access_request.created.v1").await, 1);
}

async fn an_application_is_assigned_only_if_it_is_configured_so(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (_, school) = fixture.root("School").await;
    let experience = fixture.account("manage-school", "");
    fixture.grant(&experience, school.parse().unwrap(), &["admin"]).await;
    let quiet = application(&fixture, &school, "Quiet", false).await;
    let shop = application(&fixture, &school, "Shop", true).await;
    let events = EventCounter::listen(&fixture);
    for (email, application, has_access) in [
        ("ada@example.com", "", false),
        ("bob@example.com", quiet.as_str(), false),
        ("cyd@example.com", shop.as_str(), true),
    ] {
        let offered = invite_with(&experience, &school, email, |request| {
            request.application_id = application.to_owned();
        });
        let who = fixture.person(email);
        accept(&who, &offered.await.unwrap().id).await.unwrap();
        let access = application_access::Entity::find()
            .filter(application_access::Column::SubjectId.eq(who.id))
            .all(fixture.service.database.read())
            .await
            .unwrap();
        assert_eq!(access.len(), usize::from(has_access), "{email}");
        assert!(access.iter().all(|it| it.application_id.to_string() == application));
    }
    assert_eq!(events.count(&fixture, "organisation.application_access.granted.v1").await, 1);
}

async fn a_new_member_goes_to_the_start_of_a_sign_in(test_infra: TestInfra) {
    use crate::entity::application::{Column, Entity};
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let shop = application(&fixture, &root, "Shop", true).await;
    let start = "https://shop.example.com/login";
    let with_issuer = format!("{start}?iss=");
    for (url, expected) in [("", "https://shop.example.com/start"), (start, &*with_issuer)] {
        let set = Entity::update_many().col_expr(Column::InitiateLoginUrl, Expr::value(url));
        set.exec(fixture.service.database.write()).await.unwrap();
        let email = format!("ada{}@example.com", url.len());
        let offered = invite_with(&owner, &root, &email, |request| {
            request.application_id = shop.clone();
        });
        let id = offered.await.unwrap().id;
        let request = AcceptInvitationRequest { id, ..Default::default() };
        let accepted = fixture.person(&email).invitations().accept_invitation(request).await;
        let accepted = accepted.unwrap().into_inner();
        assert_eq!(accepted.organisation_display_name, "ABC Holdings");
        let landing = accepted.redirect_url;
        assert!(landing.starts_with(expected), "{landing}");
    }
}

async fn an_invitation_never_reduces_the_rights_of_a_member(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let ada = fixture.member("ada@example.com", &root, &["admin"]).await;
    let offered = invite(&owner, &root, &ada.email, &["user"]).await.unwrap();
    let events = EventCounter::listen(&fixture);
    accept(&ada, &offered.id).await.unwrap();
    let (membership, roles) = membership_of(&fixture, &ada, &root).await.unwrap();
    assert_eq!(roles, ["admin", "user"]);
    assert_eq!((membership.valid_from, membership.expires_at), (None, None));
    assert_eq!(events.count(&fixture, "organisation.membership.updated.v1").await, 1);
    assert_eq!(events.count(&fixture, "organisation.membership.created.v1").await, 0);
}

async fn an_invitation_does_not_reactivate_a_suspended_member(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let suspended = sea_orm::sea_query::Expr::value(membership::State::Suspended);
    membership::Entity::update_many()
        .col_expr(membership::Column::State, suspended)
        .filter(membership::Column::SubjectId.eq(ada.id))
        .exec(fixture.service.database.write())
        .await
        .unwrap();
    let offered = invite(&owner, &root, &ada.email, &["admin"]).await.unwrap();
    assert_eq!(get(&owner, &offered.id).await.obstacle, "MEMBERSHIP_SUSPENDED");
    assert_eq!(reason(accept(&ada, &offered.id).await), "MEMBERSHIP_SUSPENDED");
    assert!(!fixture.allows(&ada, &root, "organisations.read").await);
}

async fn t06_an_offer_cannot_be_accepted_after_its_inviter_lost_the_right(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let child = fixture.organisation(&owner, "Child", &root).await;
    let inviter = fixture.member("inviter@example.com", &root, &["admin", "user"]).await;
    let offered = invite(&inviter, &child, "ada@example.com", &["admin"]).await.unwrap();
    let ada = fixture.person("ada@example.com");
    demote(&fixture, &inviter, &root).await;
    assert_eq!(reason(accept(&ada, &offered.id).await), "INVITER_LOST_RIGHT");
    assert_eq!(membership_of(&fixture, &ada, &child).await, None);
    // A reissue makes a person with the right the new inviter.
    reissue(&owner, &offered.id).await.unwrap();
    accept(&ada, &offered.id).await.unwrap();
}

/// The inviter here invites themselves into an organisation below.
async fn t06_nobody_offers_a_membership_that_lasts_longer_than_their_own(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let child = fixture.organisation(&owner, "Child", &root).await;
    let admin = fixture.member("admin@example.com", &root, &["admin"]).await;
    let before = invite(&admin, &child, &admin.email, &["admin"]).await.unwrap();
    let at = |days| Some(api::timestamp(fixture.now() + Duration::days(days)));
    let request = UpdateMembershipRequest {
        membership: Some(Membership {
            organisation_id: root.clone(),
            user_id: admin.id.to_string(),
            expires_at: at(30),
            ..Default::default()
        }),
        update_mask: Some(FieldMask { paths: vec!["expires_at".to_owned()] }),
        ..Default::default()
    };
    owner.memberships().update_membership(request).await.unwrap();
    assert_eq!(reason(accept(&admin, &before.id).await), "INVITER_LOST_RIGHT");
    revoke(&owner, &before.id).await.unwrap();

    let until = async |end| {
        let with = |it: &mut api::organisation::v1::Invitation| {
            (it.roles, it.membership_expires_at) = (vec!["admin".to_owned()], end);
        };
        invite_with(&admin, &child, &admin.email, with).await
    };
    for end in [None, at(31)] {
        assert_eq!(reason(until(end).await), "GRANT_CEILING_EXCEEDED");
    }
    accept(&admin, &until(at(30)).await.unwrap().id).await.unwrap();
}

/// Neither the right to invite nor the offered roles are enough alone.
async fn t06_an_inviter_needs_both_the_right_to_invite_and_the_offered_roles(
    test_infra: TestInfra,
) {
    let fixture = TestService::set(test_infra).await;
    let (_, root) = fixture.root("ABC Holdings").await;
    let platform = fixture.platform_owner().await;
    let inviter = fixture.member("inviter@example.com", &root, &["owner"]).await;
    let ada = fixture.person("ada@example.com");
    for (offers, left) in [("user", "user"), ("owner", "admin")] {
        let offered = invite(&inviter, &root, "ada@example.com", &[offers]).await.unwrap();
        set_roles(&platform, &root, &inviter, &[left]).await;
        assert_eq!(reason(accept(&ada, &offered.id).await), "INVITER_LOST_RIGHT", "{offers}");
        assert_eq!(membership_of(&fixture, &ada, &root).await, None);
        revoke(&platform, &offered.id).await.unwrap();
        set_roles(&platform, &root, &inviter, &["owner"]).await;
    }
}

async fn set_roles(by: &Account, organisation: &str, whom: &Account, roles: &[&str]) {
    let membership = Membership {
        organisation_id: organisation.to_owned(),
        user_id: whom.id.to_string(),
        roles: roles.iter().map(|&role| role.to_owned()).collect(),
        ..Default::default()
    };
    let request = UpdateMembershipRequest {
        membership: Some(membership),
        update_mask: Some(FieldMask { paths: vec!["roles".to_owned()] }),
        ..Default::default()
    };
    by.memberships().update_membership(request).await.unwrap();
}

async fn an_expired_invitation_cannot_be_answered_even_before_it_is_marked(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let ada = fixture.person("ada@example.com");
    for answer in ["accept", "decline"] {
        let id = invite(&owner, &root, "ada@example.com", &["user"]).await.unwrap().id;
        // The timer has probably not marked it yet.
        let over = sea_orm::sea_query::Expr::value(fixture.now());
        invitation::Entity::update_many()
            .col_expr(invitation::Column::ExpiresAt, over)
            .filter(invitation::Column::Id.eq(id.parse::<Uuid>().unwrap()))
            .exec(fixture.service.database.write())
            .await
            .unwrap();
        let refused = match answer {
            "accept" => accept(&ada, &id).await,
            _ => decline(&ada, &id).await,
        };
        assert_eq!(reason(refused), "INVITATION_EXPIRED", "{answer}");
        assert_eq!(membership_of(&fixture, &ada, &root).await, None);
        revoke(&owner, &id).await.unwrap();
    }
}

async fn nobody_can_join_an_archived_organisation(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let offered = invite(&owner, &root, "ada@example.com", &["user"]).await.unwrap();
    let ada = fixture.person("ada@example.com");
    policy(&fixture, &root, |row| row.archived_by = Some(row.id)).await;
    assert_eq!(reason(accept(&ada, &offered.id).await), "ORGANISATION_ARCHIVED");
    policy(&fixture, &root, |row| row.archived_by = None).await;
    accept(&ada, &offered.id).await.unwrap();
}

/// Example: the person was also invited at an earlier address.
async fn an_acceptance_settles_other_invitations_that_offer_nothing_new(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let first = invite(&owner, &root, "ada@example.com", &["user", "admin"]).await.unwrap();
    let second = invite(&owner, &root, "ada@old.example", &["user"]).await.unwrap();
    let third = invite(&owner, &root, "ada@older.example", &["approver"]).await.unwrap();
    let ada = fixture.person("ada@example.com");
    let database = fixture.service.database.write();
    let theirs = sea_orm::sea_query::Expr::value(ada.id);
    let theirs = invitation::Entity::update_many().col_expr(invitation::Column::InviteeId, theirs);
    theirs.exec(database).await.unwrap();
    accept(&ada, &first.id).await.unwrap();
    assert_eq!(get(&owner, &second.id).await.state(), InvitationState::Accepted);
    assert_eq!(get(&owner, &third.id).await.state(), InvitationState::Pending);
}

/// Runs two calls at the same time. Their answers can have different types.
async fn both<A, B>(
    first: impl Future<Output = A> + Send + 'static,
    second: impl Future<Output = B> + Send + 'static,
) -> (A, B)
where
    A: Send + 'static,
    B: Send + 'static,
{
    let first = tokio::spawn(first);
    let second = tokio::spawn(second);
    (first.await.unwrap(), second.await.unwrap())
}

/// Invites a person as admin. Returns the person and the invitation's id.
async fn offer(
    fixture: &TestService,
    owner: &Account,
    root: &str,
    round: usize,
) -> (Account, String) {
    let email = format!("ada{round}@example.com");
    let offered = invite(owner, root, &email, &["admin"]).await.unwrap();
    (fixture.person(&email), offered.id)
}

async fn two_simultaneous_acceptances_have_the_effect_of_one(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let events = EventCounter::listen(&fixture);
    for round in 0..fixture.test_infra.rounds() {
        let (ada, id) = offer(&fixture, &owner, &root, round).await;
        let ((one, first), (two, second)) = ((ada.clone(), id.clone()), (ada.clone(), id.clone()));
        let row = format!("invitations WHERE id = '{id}'");
        let acceptances =
            both(
                async move { accept(&one, &first).await },
                async move { accept(&two, &second).await },
            );
        let (first, second) = fixture.meet(round, &row, acceptances).await;
        assert_eq!((reason(first), reason(second)), ("OK".to_owned(), "OK".to_owned()));
    }
    let key = "organisation.invitation.settled.v1";
    assert_eq!(events.count(&fixture, key).await, fixture.test_infra.rounds());
    assert_eq!(
        events.count(&fixture, "organisation.membership.created.v1").await,
        fixture.test_infra.rounds()
    );
}

async fn one_of_simultaneous_accept_and_revoke_succeeds(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    for round in 0..fixture.test_infra.rounds() {
        let (ada, id) = offer(&fixture, &owner, &root, round).await;
        let row = format!("invitations WHERE id = '{id}'");
        let (accepted, revoked) = {
            let ((ada, id), (owner, other)) =
                ((ada.clone(), id.clone()), (owner.clone(), id.clone()));
            let calls = both(async move { accept(&ada, &id).await }, async move {
                revoke(&owner, &other).await
            });
            fixture.meet(round, &row, calls).await
        };
        let is_member = membership_of(&fixture, &ada, &root).await.is_some();
        let state = get(&owner, &id).await.state();
        match (reason(accepted).as_str(), reason(revoked).as_str()) {
            ("OK", "INVITATION_ACCEPTED") => {
                assert_eq!((is_member, state), (true, InvitationState::Accepted));
            }
            ("INVITATION_REVOKED", "OK") => {
                assert_eq!((is_member, state), (false, InvitationState::Revoked));
            }
            other => panic!("round {round}: {other:?}"),
        }
    }
}

async fn one_of_simultaneous_accept_and_decline_succeeds(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    for round in 0..fixture.test_infra.rounds() {
        let (ada, id) = offer(&fixture, &owner, &root, round).await;
        let row = format!("invitations WHERE id = '{id}'");
        let (accepted, declined) = {
            let ((one, first), (two, second)) =
                ((ada.clone(), id.clone()), (ada.clone(), id.clone()));
            let calls = both(async move { accept(&one, &first).await }, async move {
                decline(&two, &second).await
            });
            fixture.meet(round, &row, calls).await
        };
        let is_member = membership_of(&fixture, &ada, &root).await.is_some();
        match (reason(accepted).as_str(), reason(declined).as_str()) {
            ("OK", "INVITATION_ACCEPTED") => assert!(is_member),
            ("INVITATION_DECLINED", "OK") => assert!(!is_member),
            other => panic!("round {round}: {other:?}"),
        }
    }
}

async fn a_reissue_does_not_reopen_an_accepted_invitation(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    for round in 0..fixture.test_infra.rounds() {
        let (ada, id) = offer(&fixture, &owner, &root, round).await;
        let row = format!("invitations WHERE id = '{id}'");
        let (accepted, reissued) = {
            let ((ada, id), (owner, other)) =
                ((ada.clone(), id.clone()), (owner.clone(), id.clone()));
            let calls = both(async move { accept(&ada, &id).await }, async move {
                reissue(&owner, &other).await
            });
            fixture.meet(round, &row, calls).await
        };
        assert_eq!(reason(accepted), "OK", "round {round}");
        let after = get(&owner, &id).await;
        assert_eq!(after.state(), InvitationState::Accepted);
        match reissued {
            Ok(_) => assert_eq!(after.issue, 2),
            Err(_) => {
                assert_eq!(after.issue, 1);
                assert_eq!(reason(reissued), "INVITATION_ACCEPTED");
            }
        }
    }
}

/// The owner offers `admin`. An admin changes it to `user`, and so becomes the inviter.
async fn an_acceptance_during_an_update_gets_the_old_offer_or_the_new_one(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let admin = fixture.member("admin@example.com", &root, &["admin"]).await;
    for round in 0..fixture.test_infra.rounds() {
        let email = format!("ada{round}@example.com");
        let mut wanted = invite(&owner, &root, &email, &["admin"]).await.unwrap();
        let ada = fixture.person(&email);
        let id = wanted.id.clone();
        wanted.roles = vec!["user".to_owned()];
        let row = format!("invitations WHERE id = '{id}'");
        let (accepted, updated) = {
            let ada = ada.clone();
            let id = id.clone();
            let admin = admin.clone();
            let calls = both(async move { accept(&ada, &id).await }, async move {
                update(&admin, wanted, &["roles"]).await
            });
            fixture.meet(round, &row, calls).await
        };
        assert_eq!(reason(accepted), "OK", "round {round}");
        let (_, roles) = membership_of(&fixture, &ada, &root).await.unwrap();
        let after = get(&owner, &id).await;
        assert_eq!(after.roles, roles, "round {round}");
        let (offered, inviter) = match updated {
            Ok(_) => ("user", &admin),
            Err(_) => ("admin", &owner),
        };
        assert_eq!(roles, [offered], "round {round}: {updated:?}");
        assert_eq!(after.inviter_id, inviter.id.to_string());
    }
}

/// If the removal of the inviter is committed first, the acceptance fails.
async fn nobody_joins_by_an_invitation_of_a_removed_inviter(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (_, root) = fixture.root("ABC Holdings").await;
    let id: Uuid = root.parse().unwrap();
    assert_ne!(id, PLATFORM);
    for round in 0..fixture.test_infra.rounds() {
        let email = format!("inviter{round}@example.com");
        let inviter = fixture.member(&email, &root, &["admin"]).await;
        let (ada, offered) = offer(&fixture, &inviter, &root, round).await;
        let database = fixture.service.database.clone();
        let (accepted, removed_first) = {
            let ada = ada.clone();
            let subject = inviter.id;
            let invitation = offered.clone();
            let same = offered.clone();
            let calls = both(async move { accept(&ada, &invitation).await }, async move {
                let tx = database.begin().await.unwrap();
                membership::Entity::delete_by_id((subject, id)).exec(&*tx).await.unwrap();
                // If the acceptance is visible here, it was committed before the removal.
                let id_to_find: Uuid = same.parse().unwrap();
                let found =
                    invitation::Entity::find_by_id(id_to_find).one(&*tx).await.unwrap().unwrap();
                tx.commit().await.unwrap();
                found.state == invitation::State::Pending
            });
            let row = format!("memberships WHERE subject_id = '{}'", inviter.id);
            fixture.meet(round, &row, calls).await
        };
        let is_member = membership_of(&fixture, &ada, &root).await.is_some();
        if removed_first {
            assert_eq!(reason(accepted), "INVITER_LOST_RIGHT", "round {round}");
            assert!(!is_member, "round {round}");
        } else {
            accepted.unwrap();
            assert!(is_member, "round {round}");
        }
    }
    let left = membership::Entity::find().order_by_asc(membership::Column::Id);
    assert!(!left.all(fixture.service.database.read()).await.unwrap().is_empty());
}

/// The removal is written but not committed when the acceptance comes. The acceptance waits for it and then
/// fails.
#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn an_acceptance_waits_for_the_removal_of_the_inviter() {
    let fixture = TestService::set(TestInfra::postgres().await).await;
    let (_, root) = fixture.root("ABC Holdings").await;
    let inviter = fixture.member("inviter@example.com", &root, &["admin", "user"]).await;
    let (ada, offered) = offer(&fixture, &inviter, &root, 0).await;
    let tx = testkit::begin_blocking(&fixture.service.database).await;
    crate::entity::membership_role::Entity::delete_many()
        .filter(crate::entity::membership_role::Column::SubjectId.eq(inviter.id))
        .exec(&*tx)
        .await
        .unwrap();
    let accepting = tokio::spawn({
        let ada = ada.clone();
        async move { accept(&ada, &offered).await }
    });
    testkit::until_waiting(&fixture.service.database, 1).await;
    tx.commit().await.unwrap();
    assert_eq!(reason(accepting.await.unwrap()), "INVITER_LOST_RIGHT");
    assert_eq!(membership_of(&fixture, &ada, &root).await, None);
}

async fn a_password_from_after_the_invitation_does_not_replace_the_directory(
    test_infra: TestInfra,
) {
    use crate::entity::{directory, organisation};
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let outsider = invite(&owner, &root, "eve@elsewhere.example", &[]).await.unwrap();
    let staff = directory::Model {
        id: Uuid::max(),
        version: 1,
        domains: "example.com".to_owned(),
        ..Default::default()
    };
    directory::remember(fixture.service.database.write(), staff).await.unwrap();
    let refuse = |row: &mut organisation::Model| row.password_accounts = 2;
    crate::invitations::tests::policy(&fixture, &root, refuse).await;
    let choose_password = |email: &str| {
        let who = fixture.person(email);
        fixture.pass(kernel::Duration::seconds(1));
        let now = Some(api::timestamp(fixture.now()));
        fixture.change_account(&who, |user| user.password_since = now);
        fixture.pass(kernel::Duration::seconds(1));
        who
    };

    let early = choose_password("early@example.com");
    accept(&early, &invite(&owner, &root, &early.email, &[]).await.unwrap().id).await.unwrap();
    accept(&choose_password("eve@elsewhere.example"), &outsider.id).await.unwrap();

    let id = invite(&owner, &root, "late@example.com", &[]).await.unwrap().id;
    let late = choose_password("late@example.com");
    reissue(&owner, &id).await.unwrap();
    assert_eq!(reason(accept(&late, &id).await), "DIRECTORY_REQUIRED");
    assert_eq!(get(&owner, &id).await.state(), InvitationState::Pending);
    fixture.change_account(&late, |user| user.directory_id = Uuid::max().to_string());
    accept(&late, &id).await.unwrap();
}
