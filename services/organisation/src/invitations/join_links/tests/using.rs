//! What a visitor gets, and the limits on that.

use std::sync::Arc;

use api::organisation::v1::*;
use futures::future::join_all;
use kernel::Duration;
use sea_orm::EntityTrait as _;
use testkit::TestInfra;

use super::{Scene, create, token, use_link};
use crate::{
    domain::role::BuiltIn,
    entity::invitation,
    invitations::answers::approval_required::is_first_approver,
    invitations::tests::{
        accept, decline, invite, membership_of, policy, refuse_accounts, renew, revoke,
    },
    testing::{TestService, metadata, reason},
};

testkit::on_both_databases!(
    a_visitor_gets_an_ordinary_invitation_in_the_creators_name,
    members_and_refused_people_get_the_same_answer,
    an_unanswered_invitation_takes_no_use_and_gets_no_further_email,
    acceptances_at_the_same_time_do_not_exceed_the_uses,
    somebody_else_approves_even_after_the_policy_has_changed,
    a_visitor_is_never_the_first_approver,
);

async fn a_visitor_gets_an_ordinary_invitation_in_the_creators_name(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, teacher, school, .. } = &scene;
    let link = scene.link().await;
    let inspect = async |link_token| {
        owner.join_links().inspect_join_link(InspectJoinLinkRequest { link_token }).await
    };
    let page = inspect(token(&link)).await.unwrap().into_inner();
    assert_eq!(page.organisation_display_name, "school");
    assert_eq!(page.allowed_domains, ["school.example"]);
    let of_invitations = kernel::Sealed { id: link.id.parse().unwrap(), generation: 1 };
    assert_eq!(
        reason(inspect(fixture.service.link_key.seal(of_invitations)).await),
        "LINK_INVALID"
    );
    assert_eq!(reason(use_link(owner, &link, "ada@school.example", "").await), "SCOPE_MISSING");

    let ada = fixture.person("ada@school.example");
    let invited = scene.invited(&link, &ada.email).await;
    assert_eq!([&invited.inviter_id, &invited.join_link_id], [&teacher.id.to_string(), &link.id]);
    assert_eq!(invited.application_id, scene.application);
    assert_eq!(fixture.history("invitations.create", &invited.id).await, 1);
    assert_eq!(membership_of(fixture, &ada, school).await, None);
    accept(&ada, &invited.id).await.unwrap();
    assert_eq!(membership_of(fixture, &ada, school).await.unwrap().1, ["pupil"]);

    for email in ["eve@elsewhere.example", "eve@sub.school.example"] {
        assert_eq!(scene.enter(&link, email).await, "DOMAIN_NOT_ALLOWED");
    }
    scene.invited(&link, "bob@school.example").await;
    let JoinLink { accepted_count, pending_count, .. } = scene.get(&link).await;
    assert_eq!([accepted_count, pending_count], [1, 1]);
}

async fn members_and_refused_people_get_the_same_answer(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, teacher, root, school, .. } = &scene;
    let link = scene.link().await;
    let member = scene.join(&scene.link().await, "member@school.example").await;
    scene.is_ignored(&link, &member.email).await;
    scene.is_ignored(&link, &teacher.email).await;

    let personal = invite(owner, school, "invited@school.example", &["admin"]).await.unwrap();
    assert_eq!(scene.invited(&link, &personal.email).await.id, personal.id);

    let revoked = scene.invited(&link, "revoked@school.example").await;
    revoke(teacher, &revoked.id).await.unwrap();
    scene.is_ignored(&link, &revoked.email).await;
    let declined = scene.invited(&link, "declined@school.example").await;
    decline(&fixture.person(&declined.email), &declined.id).await.unwrap();
    scene.is_ignored(&link, &declined.email).await;

    policy(fixture, root, refuse_accounts).await;
    scene.is_ignored(&link, &fixture.person("known@school.example").email).await;
}

async fn an_unanswered_invitation_takes_no_use_and_gets_no_further_email(test_infra: TestInfra) {
    let mut scene = Scene::set(test_infra).await;
    let events = scene.fixture.listen();
    let link = create(&scene.teacher, CreateJoinLinkRequest { max_uses: 1, ..scene.request() })
        .await
        .unwrap();
    let typo = scene.invited(&link, "adda@school.example").await;
    assert_eq!(typo.expires_at, Some(api::timestamp(scene.fixture.now() + Duration::days(1))));
    let ada = scene.invited(&link, "ada@school.example").await;

    let expires_at = Some(api::timestamp(scene.fixture.now() + Duration::days(3)));
    let longer = Invitation { expires_at, ..typo.clone() };
    crate::invitations::tests::update(&scene.owner, longer, &["expires_at"]).await.unwrap();
    let row = invitation::Entity::find_by_id(typo.id.parse::<kernel::Uuid>().unwrap());
    assert_eq!(
        row.one(scene.fixture.service.database.read()).await.unwrap().unwrap().remind_at,
        None
    );

    scene.pass(Duration::days(3)).await;
    // The person counts as informed, so the removal of their unused account sends no email.
    let request =
        FindUnusedUsersRequest { user_ids: vec![typo.invitee_id.clone()], ..Default::default() };
    let mut identity = scene.fixture.account("identity", "users.dispose").memberships();
    let unused = identity.find_unused_users(request).await.unwrap().into_inner().users;
    assert!(unused[0].informed_at.is_some());
    renew(&scene.fixture, &ada).await.unwrap();
    let renewed = scene.pending(&ada.email).await.unwrap();
    assert_eq!(renewed.expires_at, Some(api::timestamp(scene.fixture.now() + Duration::days(1))));
    accept(&scene.fixture.person(&ada.email), &ada.id).await.unwrap();
    assert_eq!(reason(renew(&scene.fixture, &typo).await), "JOIN_LINK_FULL");
    scene.fixture.wait_for_relay().await;
    assert_eq!(events.messages(api::events::INVITATION_EXPIRED).len(), 0);
}

async fn acceptances_at_the_same_time_do_not_exceed_the_uses(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let link = create(&scene.teacher, CreateJoinLinkRequest { max_uses: 3, ..scene.request() })
        .await
        .unwrap();
    let mut invited = Vec::new();
    for number in 0..8 {
        let pupil = scene.fixture.person(&format!("pupil{number}@school.example"));
        invited.push((scene.invited(&link, &pupil.email).await.id, pupil));
    }
    let answers = join_all(invited.iter().map(|(id, pupil)| accept(pupil, id))).await;
    let late = &invited[answers.iter().position(Result::is_err).unwrap()].1;
    let mut reasons = Vec::from_iter(answers.into_iter().map(reason));
    reasons.sort();
    assert_eq!(reasons, [["INVITATION_EXPIRED"; 5].as_slice(), &["OK"; 3]].concat());
    // The invitation that came too late is not in the way of another link.
    scene.join(&scene.link().await, &late.email).await;
    assert_eq!(scene.enter(&link, "ada@school.example").await, "JOIN_LINK_FULL");
}

async fn somebody_else_approves_even_after_the_policy_has_changed(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, root, school, .. } = &scene;
    // With this role, an invitee of the only approver would count as the first approver.
    let request = CreateRoleRequest {
        organisation_id: root.clone(),
        key: "user".to_owned(),
        display_name: "Member".to_owned(),
        permissions: vec!["organisations.read".to_owned(), "requests.decide".to_owned()],
        ..Default::default()
    };
    owner.roles().create_role(request).await.unwrap();
    policy(fixture, school, |row| row.approval_required = true).await;
    let request =
        CreateJoinLinkRequest { allowed_domains: Vec::new(), roles: Vec::new(), ..scene.request() };
    let link = create(owner, request).await.unwrap();
    let eve = fixture.person("eve@elsewhere.example");
    let invited = scene.invited(&link, &eve.email).await;

    policy(fixture, school, |row| row.approval_required = false).await;
    assert_eq!(scene.enter(&link, "bob@elsewhere.example").await, "JOIN_LINK_PAUSED");
    assert!(scene.pending(&eve.email).await.unwrap().approval_required);
    let id = accept(&eve, &invited.id).await.unwrap().access_request_id;
    assert_eq!(membership_of(fixture, &eve, school).await, None);
    let approval = ApproveAccessRequestRequest { id, ..Default::default() };
    assert_eq!(
        reason(owner.access_requests().approve_access_request(approval.clone()).await),
        "OWN_REQUEST"
    );
    let admin = fixture.member("admin@school.example", school, &["admin"]).await;
    admin.access_requests().approve_access_request(approval).await.unwrap();
    assert_eq!(membership_of(fixture, &eve, school).await.unwrap().1, ["user"]);
}

async fn a_visitor_is_never_the_first_approver(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    // The platform is empty, so nobody could approve.
    let database = fixture.service.database.read();
    for join_link_id in [None, Some(kernel::Uuid::max())] {
        let offer = invitation::Model { join_link_id, ..Default::default() };
        let is_first =
            is_first_approver(database, &offer, &BuiltIn::Approver.into(), fixture.now()).await;
        assert_eq!(is_first.unwrap(), join_link_id.is_none());
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn strangers_use_up_no_quota_and_a_class_gets_through() {
    let mut test_infra = TestInfra::sqlite().await;
    let settings = Arc::make_mut(&mut test_infra.infra.settings);
    settings.invitations_per_inviter_hour = 110;
    settings.mails_per_recipient_day = 1;
    let scene = Scene::set(test_infra).await;
    let Scene { teacher, gateway, school, .. } = &scene;
    let link = scene.link().await;
    for number in 0..30 {
        scene.invited(&link, &format!("pupil{number}@school.example")).await;
    }

    // One IPv6 network floods one address.
    let flood = async |ip: String| use_link(gateway, &link, "victim@school.example", &ip).await;
    for number in 0..80 {
        flood(format!("2001:db8::{number}")).await.unwrap();
    }
    for number in 80..100 {
        assert_eq!(
            metadata(flood(format!("2001:db8::{number}")).await, "limit").unwrap(),
            "inviter"
        );
    }
    assert_eq!(metadata(flood("2001:db8::ffff".to_owned()).await, "limit").unwrap(), "network");
    revoke(teacher, &scene.pending("victim@school.example").await.unwrap().id).await.unwrap();
    invite(teacher, school, "victim@school.example", &["pupil"]).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_unlimited_network_meets_only_the_limit_of_the_link() {
    let mut test_infra = TestInfra::sqlite().await;
    let settings = Arc::make_mut(&mut test_infra.infra.settings);
    settings.unlimited_networks = vec!["192.0.2.0/24".parse().unwrap()];
    let scene = Scene::set(test_infra).await;
    let link = create(&scene.teacher, CreateJoinLinkRequest { max_uses: 1, ..scene.request() })
        .await
        .unwrap();
    let enter = async || use_link(&scene.gateway, &link, "ada@school.example", "192.0.2.1").await;
    for _ in 0..104 {
        enter().await.unwrap();
    }
    assert_eq!(metadata(enter().await, "limit").unwrap(), "link");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_links_of_a_root_send_one_address_ten_emails_a_day() {
    let scene = Scene::set(TestInfra::sqlite().await).await;
    let link = scene.link().await;
    // A repetition sends nothing, and does not count.
    for _ in 0..12 {
        scene.invited(&link, "victim@school.example").await;
    }
    for _ in 0..9 {
        revoke(&scene.teacher, &scene.pending("victim@school.example").await.unwrap().id)
            .await
            .unwrap();
        scene.invited(&scene.link().await, "victim@school.example").await;
    }
    revoke(&scene.teacher, &scene.pending("victim@school.example").await.unwrap().id)
        .await
        .unwrap();
    scene.is_ignored(&scene.link().await, "victim@school.example").await;

    // Another root still reaches the address, until all have sent thirty.
    let mut counts = Vec::new();
    for name in ["second", "third", "fourth"] {
        let (owner, root) = scene.fixture.root(name).await;
        let request = CreateJoinLinkRequest {
            organisation_id: root.clone(),
            allowed_domains: vec!["school.example".to_owned()],
            ..Default::default()
        };
        let mut count = 0;
        for _ in 0..10 {
            let link = create(&owner, request.clone()).await.unwrap();
            scene.enter(&link, "victim@school.example").await;
            count += super::get(&owner, &link).await.unwrap().pending_count;
            super::revoke(&owner, &link, true).await.unwrap();
        }
        counts.push(count);
    }
    assert_eq!(counts, [10, 10, 0]);
}
