use api::{identity::v1::User, organisation::v1::*};
use kernel::{Duration, Time};
use testkit::{TestInfra, eventually};

use super::*;
use crate::{
    entity::person,
    invitations::tests::{accept, invite},
    shared_rules::people::sign_in,
    testing::{Account, TestService, violations},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    a_member_with_sso_is_not_said_to_lack_mfa,
    #[long_on_postgres]
    a_member_shows_the_day_of_their_sign_in_and_their_mfa,
    #[long_on_postgres]
    filters_and_overview_find_inactive_members_and_those_without_mfa,
    #[long_on_postgres]
    nothing_tells_of_the_sign_in_of_a_person_who_has_not_agreed,
    copies_without_an_event_are_unknown_until_the_timer_reads_them,
    #[long_on_postgres]
    a_member_without_a_known_sign_in_is_inactive_only_after_90_days,
    the_memberships_of_one_person_are_listed_within_the_subtree,
);

/// A person signs in, and the identity service reports it. Returns the day.
async fn sign_in_now(fixture: &TestService, who: &Account, has_mfa: bool) -> String {
    let at = fixture.now();
    let signed_in_at = Some(api::timestamp(at));
    fixture.change_account(who, |user| set_sign_in(user, Some(at), has_mfa));
    fixture.pass(Duration::seconds(1));
    fixture.tell_sign_ins();
    let message = Message {
        id: fixture.service.clock.new_id(),
        routing_key: QUEUE.bindings[0].to_owned(),
        source: "usher/identity".to_owned(),
        subject: who.id,
        time: at,
        payload: UserSignedIn { user_id: who.id.to_string(), signed_in_at }.encode_to_vec(),
        traceparent: None,
        attempt: 1,
        must_arrive: false,
        queue: None,
        redelivered: false,
        has_priority: false,
    };
    handle(&fixture.service, message).await.unwrap();
    at.date_naive().to_string()
}

fn set_sign_in(user: &mut User, at: Option<Time>, has_mfa: bool) {
    user.last_sign_in_at = at.map(api::timestamp);
    user.has_mfa = Some(has_mfa);
}

fn everybody(organisation: &str) -> ListMembershipsRequest {
    ListMembershipsRequest {
        organisation_id: organisation.to_owned(),
        recursive: true,
        show_total: true,
        ..Default::default()
    }
}

async fn list(by: &Account, request: ListMembershipsRequest) -> Vec<Membership> {
    let found = by.memberships().list_memberships(request).await.unwrap().into_inner();
    assert_eq!(usize::try_from(found.total_size), Ok(found.memberships.len()));
    found.memberships
}

/// Returns what the list shows of a person's sign-in.
async fn shown(by: &Account, organisation: &str, who: &Account) -> (String, Option<bool>) {
    let listed = list(by, everybody(organisation)).await;
    let member = listed.into_iter().find(|it| it.email == who.email).unwrap();
    (member.last_sign_in_date, member.has_mfa)
}

/// Returns the names of the inactive members, and of those without MFA. The overview must count the same.
async fn found(by: &Account, organisation: &str) -> [String; 2] {
    let inactive = ListMembershipsRequest { inactive_days: 90, ..everybody(organisation) };
    let without_mfa = ListMembershipsRequest { without_mfa: true, ..everybody(organisation) };
    let lists = [list(by, inactive).await, list(by, without_mfa).await];
    let id = organisation.to_owned();
    let request = GetOrganisationOverviewRequest { id, ..Default::default() };
    let counted = by.organisations().get_organisation_overview(request).await.unwrap().into_inner();
    assert_eq!(
        [counted.inactive_members, counted.members_without_mfa],
        lists.each_ref().map(|it| i32::try_from(it.len()).unwrap())
    );
    lists.map(|it| it.into_iter().map(|it| it.display_name).collect::<Vec<_>>().join(" "))
}

async fn a_member_shows_the_day_of_their_sign_in_and_their_mfa(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let first = sign_in_now(&fixture, &ada, false).await;
    assert_eq!(shown(&owner, &root, &ada).await, (first, Some(false)));

    let database = fixture.service.database.write();
    let earlier = person::of(database, &[ada.id]).await.unwrap().remove(&ada.id).unwrap();
    fixture.pass(Duration::days(1));
    let second = sign_in_now(&fixture, &ada, true).await;
    // An answer that was read earlier is stored late.
    assert!(!sign_in::store(database, &earlier, &User::default(), fixture.now()).await.unwrap());
    assert_eq!(shown(&fixture.renew(&owner), &root, &ada).await, (second, Some(true)));

    let checker = fixture.account("checker", "permissions.check");
    for (caller, expected) in [(fixture.renew(&ada), Some(true)), (checker, None)] {
        let request =
            ListSubjectMembershipsRequest { user_id: ada.id.to_string(), ..Default::default() };
        let answer = caller.memberships().list_subject_memberships(request).await.unwrap();
        let member = answer.into_inner().memberships.remove(0);
        assert_eq!(member.has_mfa, expected);
        assert_eq!(member.last_sign_in_date.is_empty(), expected.is_none());
    }
}

async fn filters_and_overview_find_inactive_members_and_those_without_mfa(test_infra: TestInfra) {
    let fixture = TestService::of_depth(test_infra, 3).await;
    let (owner, root) = fixture.root("Trust").await;
    let school = fixture.organisation(&owner, "School", &root).await;
    let class = fixture.organisation(&owner, "Class", &school).await;
    let ada = fixture.member("ada@example.com", &school, &["user"]).await;
    let bob = fixture.member("bob@example.com", &class, &["user"]).await;
    let eve = fixture.member("eve@example.com", &root, &["user"]).await;
    fixture.grant(&fixture.account("robot", ""), school.parse().unwrap(), &["user"]).await;
    sign_in_now(&fixture, &ada, true).await;
    sign_in_now(&fixture, &bob, false).await;
    sign_in_now(&fixture, &eve, false).await;
    fixture.pass(Duration::days(89));
    assert_eq!(found(&fixture.renew(&owner), &school).await, ["", "bob"]);
    sign_in_now(&fixture, &bob, false).await;
    fixture.pass(Duration::days(2));
    let owner = fixture.renew(&owner);
    assert_eq!(found(&owner, &school).await, ["ada", "bob"]);

    for inactive_days in [-1, 3_651] {
        let request = ListMembershipsRequest { inactive_days, ..everybody(&school) };
        let refused = owner.memberships().list_memberships(request).await;
        assert_eq!(violations(refused), ["inactive_days"]);
    }
    // Without `members.read`, nothing is counted.
    let request = GetOrganisationOverviewRequest { id: school, ..Default::default() };
    let answer = fixture.renew(&ada).organisations().get_organisation_overview(request).await;
    let counted = answer.unwrap().into_inner();
    assert_eq!((counted.inactive_members, counted.members_without_mfa), (0, 0));
}

async fn nothing_tells_of_the_sign_in_of_a_person_who_has_not_agreed(test_infra: TestInfra) {
    let fixture = TestService::of_depth(test_infra, 3).await;
    let (owner, root) = fixture.root("Trust").await;
    let a = fixture.organisation(&owner, "School A", &root).await;
    let b = fixture.organisation(&owner, "School B", &root).await;
    let eve = fixture.member("eve@example.com", &a, &["admin"]).await;
    let ada = fixture.member("ada@example.com", &b, &["user"]).await;
    let bob = fixture.member("bob@example.com", &b, &["user"]).await;
    let day = sign_in_now(&fixture, &ada, false).await;
    sign_in_now(&fixture, &bob, false).await;
    fixture.pass(Duration::days(100));
    sign_in_now(&fixture, &eve, true).await;
    let eve = fixture.renew(&eve);
    let invitation = invite(&eve, &a, &ada.email, &[]).await.unwrap();
    let request = CreateMembershipRequest {
        organisation_id: a.clone(),
        user_id: bob.id.to_string(),
        ..Default::default()
    };
    let added = eve.memberships().create_membership(request).await.unwrap().into_inner();
    assert_eq!(added.membership.unwrap().has_mfa, None);
    for who in [&ada, &bob] {
        assert_eq!(shown(&eve, &a, who).await, (String::new(), None));
    }
    assert_eq!(found(&eve, &a).await, ["", ""]);
    assert_eq!(found(&fixture.renew(&owner), &b).await, ["ada bob", "ada bob"]);

    accept(&fixture.renew(&ada), &invitation.id).await.unwrap();
    assert_eq!(shown(&eve, &a, &ada).await, (day, Some(false)));
}

async fn copies_without_an_event_are_unknown_until_the_timer_reads_them(test_infra: TestInfra) {
    let mut fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    assert_eq!(shown(&owner, &root, &ada).await, (String::new(), None));
    assert_eq!(found(&owner, &root).await, ["", ""]);
    let at = fixture.now();
    fixture.change_account(&ada, |user| set_sign_in(user, Some(at), false));
    fixture.tell_sign_ins();
    fixture.restart_after(Duration::zero()).await;
    let owner = fixture.renew(&owner);
    let expected = (at.date_naive().to_string(), Some(false));
    eventually("the copy is read", async || {
        (shown(&owner, &root, &ada).await == expected).then_some(())
    })
    .await;
}

async fn a_member_without_a_known_sign_in_is_inactive_only_after_90_days(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let school = fixture.organisation(&owner, "School", &root).await;
    let ada = fixture.member("ada@example.com", &school, &["user"]).await;
    fixture.change_account(&ada, |user| set_sign_in(user, None, true));
    fixture.tell_sign_ins();
    for (days, inactive) in [(0, ""), (89, ""), (2, "ada")] {
        fixture.pass(Duration::days(days));
        users::refresh(&fixture.service, &[ada.id], Trigger::Refresh).await.unwrap();
        assert_eq!(found(&fixture.renew(&owner), &school).await, [inactive, ""]);
    }
}

async fn the_memberships_of_one_person_are_listed_within_the_subtree(test_infra: TestInfra) {
    let fixture = TestService::of_depth(test_infra, 3).await;
    let (owner, root) = fixture.root("Trust").await;
    let school = fixture.organisation(&owner, "School", &root).await;
    let class = fixture.organisation(&owner, "Class", &school).await;
    let club = fixture.organisation(&owner, "Club", &school).await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    for at in [&school, &class] {
        fixture.member(&ada.email, at, &["user"]).await;
        fixture.member("bob@example.com", at, &["user"]).await;
    }
    fixture.invite(&owner, &club, &ada.email).await;
    let request = ListMembershipsRequest { user_id: ada.id.to_string(), ..everybody(&school) };
    let places = list(&owner, request).await.into_iter().map(|it| it.organisation_display_name);
    assert_eq!(places.collect::<Vec<_>>(), ["School", "Class"]);
}

async fn a_member_with_sso_is_not_said_to_lack_mfa(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    fixture.change_account(&ada, |user| user.directory_id = "a directory".to_owned());
    for (has_mfa, expected) in [(false, None), (true, Some(true))] {
        let day = sign_in_now(&fixture, &ada, has_mfa).await;
        assert_eq!(shown(&owner, &root, &ada).await, (day, expected));
    }
}
