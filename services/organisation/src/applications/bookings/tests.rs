//! A limited application, which North has booked and South has not.

use std::{collections::BTreeSet, sync::Arc};

use api::organisation::v1::*;
use prost::Message as _;
use prost_types::FieldMask;
use testkit::{HttpSink, TestInfra, eventually};
use tonic::Status;

use crate::{
    applications::tests::{add_role, create, get_client, grant, new},
    entity::{onboarding, organisation::PLATFORM},
    invitations::tests::{accept, invite_with},
    testing::{Account, TestService, reason, violations},
    tests::attributes::{set_member, set_organisation},
    tree::organisations::tests::{archive, move_organisation, preview},
};

testkit::on_both_databases!(
    another_root_neither_sees_nor_gets_the_application,
    a_cancellation_ends_access_and_keeps_the_roles,
    #[long_on_postgres]
    an_invitation_waits_for_the_next_booking,
    #[long_on_postgres]
    a_moved_organisation_follows_its_new_root,
    #[long_on_postgres]
    a_preview_names_the_lost_applications,
    only_the_platform_limits_and_books,
    #[long_on_postgres]
    an_onboarding_books_applications,
    #[long_on_postgres]
    attributes_reach_an_application_only_from_roots_that_book_it,
);

pub(crate) fn limited() -> CreateApplicationRequest {
    CreateApplicationRequest { limited: true, ..new(&PLATFORM.to_string()) }
}

pub(crate) async fn create_limited(by: &Account) -> String {
    let created = by.applications().create_application(limited()).await.unwrap();
    created.into_inner().application.unwrap().id
}

pub(crate) async fn book(by: &Account, application: &str, root: &str) -> Result<(), Status> {
    let request = BookApplicationRequest {
        application_id: application.to_owned(),
        organisation_id: root.to_owned(),
        ..Default::default()
    };
    by.applications().book_application(request).await.map(drop)
}

pub(crate) async fn cancel(by: &Account, application: &str, root: &str) -> Result<(), Status> {
    let request = CancelBookingRequest {
        application_id: application.to_owned(),
        organisation_id: root.to_owned(),
        ..Default::default()
    };
    by.applications().cancel_booking(request).await.map(drop)
}

/// Reads all bookings, one on each page.
pub(crate) async fn list(
    by: &Account,
    application: &str,
    root: &str,
) -> Result<Vec<Booking>, Status> {
    let mut request = ListBookingsRequest {
        application_id: application.to_owned(),
        organisation_id: root.to_owned(),
        page_size: 1,
        ..Default::default()
    };
    let mut all = Vec::new();
    loop {
        let page = by.applications().list_bookings(request.clone()).await?.into_inner();
        all.extend(page.bookings);
        if page.next_page_token.is_empty() {
            return Ok(all);
        }
        request.page_token = page.next_page_token;
    }
}

/// Sets `limited` or `open`.
async fn set(by: &Account, id: &str, field: &str, to: bool) -> Result<(), Status> {
    let application =
        Application { id: id.to_owned(), limited: to, open: to, ..Default::default() };
    let request = UpdateApplicationRequest {
        application: Some(application),
        update_mask: Some(FieldMask { paths: vec![field.to_owned()] }),
        ..Default::default()
    };
    by.applications().update_application(request).await.map(drop)
}

struct Scene {
    fixture: TestService,
    staff: Account,
    billing: Account,
    north: String,
    /// A sub-organisation of North.
    school: String,
    south: String,
    id: String,
    /// An owner of the school, with access.
    ada: Account,
    sink: HttpSink,
}

impl Scene {
    async fn set(mut test_infra: TestInfra) -> Self {
        let (sink, hook) = HttpSink::start(&[]).await;
        Arc::make_mut(&mut test_infra.infra.settings).callback_private_networks = true;
        let fixture = TestService::of_depth(test_infra, 3).await;
        let staff = fixture.platform_owner().await;
        let billing = fixture.account("billing", kernel::BILLING_SCOPE);
        let (_, north) = fixture.root("North").await;
        let (_, south) = fixture.root("South").await;
        let school = fixture.organisation(&staff, "School", &north).await;
        let request = CreateApplicationRequest {
            callback_hosts: vec![hook.split('/').nth(2).unwrap().to_owned()],
            access_url: hook,
            attribute_keys: vec!["platform.plan".to_owned(), "room".to_owned()],
            ..limited()
        };
        let created = staff.applications().create_application(request).await.unwrap();
        let id = created.into_inner().application.unwrap().id;
        book(&billing, &id, &north).await.unwrap();
        let ada = fixture.member("ada@example.com", &school, &["owner"]).await;
        staff
            .applications()
            .grant_application_access(grant(&id, &school, &ada, &[]))
            .await
            .unwrap();
        Self { fixture, staff, billing, north, school, south, id, ada, sink }
    }

    async fn admits(&self, who: &Account) -> bool {
        let request = GetClientRequest {
            client_id: self.id.clone(),
            user_id: who.id.to_string(),
            ..Default::default()
        };
        !get_client(&self.fixture, request).await.unwrap().access.is_empty()
    }

    async fn count_access(&self, by: &Account, at: &str) -> Result<usize, Status> {
        let request = ListApplicationAccessRequest {
            application_id: self.id.clone(),
            organisation_id: at.to_owned(),
            recursive: true,
            ..Default::default()
        };
        Ok(by.applications().list_application_access(request).await?.into_inner().access.len())
    }

    async fn move_to(&self, id: &str, parent: &str) {
        let etag = preview(&self.staff, id, parent).await.unwrap().etag;
        move_organisation(&self.staff, id, parent, &etag).await.unwrap();
    }

    /// Returns the event that has Ada's sign-ins checked.
    fn reduction(&self) -> Vec<u8> {
        let user_ids = vec![self.ada.id.to_string()];
        InheritedAccessReduced { application_id: self.id.clone(), user_ids }.encode_to_vec()
    }
}

async fn another_root_neither_sees_nor_gets_the_application(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, staff, billing, south, id, .. } = &scene;
    let owner = fixture.member("olga@example.com", south, &["owner"]).await;
    let bob = fixture.member("bob@example.com", south, &["user"]).await;
    for is_booked in [false, true] {
        for (at, query) in [(south.as_str(), ""), ("", "Payroll")] {
            let request = ListApplicationsRequest {
                organisation_id: at.to_owned(),
                query: query.to_owned(),
                ..Default::default()
            };
            let listed = owner.applications().list_applications(request).await.unwrap();
            assert_eq!(listed.into_inner().applications.len(), usize::from(is_booked));
        }
        let get = GetApplicationRequest { id: id.clone() };
        let roles = ListRolesRequest { application_id: id.clone(), ..Default::default() };
        let explain = ExplainAccessRequest {
            user_id: bob.id.to_string(),
            organisation_id: south.clone(),
            application_id: id.clone(),
            ..Default::default()
        };
        let ask = CreateAccessRequestRequest {
            organisation_id: south.clone(),
            application_id: id.clone(),
            ..Default::default()
        };
        let offer = |it: &mut Invitation| {
            it.application_id.clone_from(id);
            it.application_roles = vec!["user".to_owned()];
        };
        let give = grant(id, south, &bob, &[]);
        let answers = [
            reason(owner.applications().get_application(get).await),
            reason(owner.roles().list_roles(roles).await),
            reason(owner.permissions().explain_access(explain).await),
            reason(scene.count_access(&owner, south).await),
            reason(bob.access_requests().create_access_request(ask).await),
            reason(invite_with(&owner, south, "eve@example.com", offer).await),
            reason(staff.applications().grant_application_access(give).await),
        ];
        assert!(answers.iter().all(|it| (it == "OK") == is_booked), "{answers:?}");
        book(billing, id, south).await.unwrap();
    }

    let platform = PLATFORM.to_string();
    let sam = fixture.member("sam@example.com", &platform, &["admin"]).await;
    staff.applications().grant_application_access(grant(id, &platform, &sam, &[])).await.unwrap();
    assert!(scene.admits(&sam).await, "staff need no booking");
    assert_eq!(scene.count_access(staff, &platform).await.unwrap(), 3);
}

async fn a_cancellation_ends_access_and_keeps_the_roles(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, staff, billing, north, school, id, ada, .. } = &scene;
    let received = fixture.listen();
    let mut feed = ListChangesRequest { organisation_id: school.clone(), ..Default::default() };
    fixture.seal_feed().await;
    feed.after = staff.changes().list_changes(feed.clone()).await.unwrap().into_inner().cursor;

    for _ in 0..2 {
        cancel(billing, id, north).await.unwrap();
    }
    assert_eq!(fixture.history("applications.cancel_booking", id).await, 1);
    assert!(!scene.admits(ada).await);
    for at in [north, &PLATFORM.to_string()] {
        assert_eq!(scene.count_access(staff, at).await.unwrap(), 0);
    }
    fixture.seal_feed().await;
    let changes = staff.changes().list_changes(feed).await.unwrap().into_inner().changes;
    assert!(changes.iter().any(|it| it.application_id == *id), "{changes:?}");
    eventually("the booking, the grant and the cancellation are announced", async || {
        let events = received.events(api::events::APPLICATION_ACCESS_REDUCED, north);
        (events == [scene.reduction()] && scene.sink.got().len() >= 3).then_some(())
    })
    .await;

    for (by, application_id) in [(ada, id.as_str()), (staff, id.as_str()), (staff, "")] {
        let request = ExplainAccessRequest {
            user_id: ada.id.to_string(),
            application_id: application_id.to_owned(),
            ..Default::default()
        };
        let found = by.permissions().explain_access(request).await.unwrap().into_inner().diagnoses;
        let reasons = Vec::from_iter(found.iter().map(Diagnosis::reason));
        assert!(reasons.contains(&DiagnosisReason::ApplicationNotBooked), "{reasons:?}");
        assert!(!reasons.contains(&DiagnosisReason::NoMembership), "{reasons:?}");
    }

    for is_limited in [false, true] {
        set(staff, id, "limited", is_limited).await.unwrap();
        assert_eq!(scene.admits(ada).await, !is_limited);
    }
    for _ in 0..2 {
        book(billing, id, north).await.unwrap();
    }
    assert_eq!(fixture.history("applications.book", id).await, 2);
    assert!(scene.admits(ada).await);
}

async fn attributes_reach_an_application_only_from_roots_that_book_it(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, staff, billing, north, school, south, id, ada, .. } = &scene;
    book(billing, id, south).await.unwrap();
    fixture.grant(ada, south.parse().unwrap(), &["user"]).await;
    staff.applications().grant_application_access(grant(id, south, ada, &[])).await.unwrap();
    set_organisation(staff, south, "platform.plan=free").await.unwrap();
    set_member(staff, school, ada, "room=7").await.unwrap();
    let values = async || {
        let request = GetClientRequest {
            client_id: id.clone(),
            user_id: ada.id.to_string(),
            ..Default::default()
        };
        let mut values: Vec<String> = Vec::new();
        for entry in get_client(fixture, request).await.unwrap().access {
            values.extend(entry.member_attributes.into_values());
            values.extend(entry.organisation_attributes.into_values());
        }
        values.sort();
        values
    };
    cancel(billing, id, north).await.unwrap();
    set_organisation(staff, north, "platform.plan=gold").await.unwrap();
    assert_eq!(values().await, ["free"]);
    book(billing, id, north).await.unwrap();
    assert_eq!(values().await, ["7", "free", "gold"]);
}

async fn an_invitation_waits_for_the_next_booking(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, billing, north, school, id, ada, .. } = &scene;
    let offer = |it: &mut Invitation| {
        it.application_id.clone_from(id);
        it.application_roles = vec!["user".to_owned()];
    };
    let invitation = invite_with(ada, school, "eve@example.com", offer).await.unwrap();
    let eve = fixture.person("eve@example.com");
    cancel(billing, id, north).await.unwrap();
    assert_eq!(reason(accept(&eve, &invitation.id).await), "INVITER_LOST_RIGHT");
    let request = GetInvitationRequest { id: invitation.id.clone() };
    let found = ada.invitations().get_invitation(request).await.unwrap().into_inner();
    assert_eq!(found.invitation.unwrap().diagnosis(), DiagnosisReason::ApplicationUnavailable);
    let request =
        CountOrphanedInvitationsRequest { organisation_id: school.clone(), ..Default::default() };
    let orphans = ada.invitations().count_orphaned_invitations(request).await.unwrap();
    assert_eq!(orphans.into_inner().count, 0, "no take-over would help");
    book(billing, id, north).await.unwrap();
    accept(&eve, &invitation.id).await.unwrap();
    assert!(scene.admits(&eve).await);
}

async fn a_moved_organisation_follows_its_new_root(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, billing, north, school, south, id, ada, .. } = &scene;
    let received = fixture.listen();
    scene.move_to(school, south).await;
    assert!(!scene.admits(ada).await);
    eventually("Ada's sign-ins are checked", async || {
        let events = received.events(api::events::APPLICATION_ACCESS_REDUCED, school);
        (events == [scene.reduction()]).then_some(())
    })
    .await;
    scene.move_to(school, north).await;
    assert!(scene.admits(ada).await);

    for parent in [south.as_str(), ""] {
        scene.move_to(north, parent).await;
        assert!(!scene.admits(ada).await);
        assert!(list(billing, id, "").await.unwrap().is_empty());
    }
}

async fn a_preview_names_the_lost_applications(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, staff, billing, north, school, south, id, .. } = &scene;
    let lost = async |moved: &str, parent: &str| {
        let found = preview(staff, moved, parent).await.unwrap().lost_applications;
        BTreeSet::from_iter(found.into_iter().map(|it| (it.id, it.needs_booking)))
    };
    // No move loses these: one is for all, one is the school's own, and North has not booked the third.
    create(staff, &PLATFORM.to_string()).await;
    create(staff, school).await;
    create_limited(staff).await;
    let of_north = (create(staff, north).await.id, false);
    let booked = (id.clone(), true);
    let both = BTreeSet::from([of_north.clone(), booked.clone()]);

    let office = fixture.organisation(staff, "Office", north).await;
    assert!(lost(school, &office).await.is_empty());
    assert_eq!(lost(school, south).await, both);
    assert_eq!(lost(north, south).await, BTreeSet::from([booked]));
    book(billing, id, south).await.unwrap();
    let branch = fixture.organisation(staff, "Branch", south).await;
    assert_eq!(lost(school, &branch).await, BTreeSet::from([of_north]));
    assert_eq!(lost(school, "").await, both);
}

async fn only_the_platform_limits_and_books(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, staff, billing, north, school, south, id, .. } = &scene;
    let owner = fixture.member("olga@example.com", south, &["owner"]).await;
    assert_eq!(reason(book(&owner, id, south).await), "PERMISSION_MISSING");
    assert_eq!(reason(cancel(&owner, id, north).await), "PERMISSION_MISSING");
    assert_eq!(reason(list(&owner, id, "").await), "PERMISSION_MISSING");
    assert_eq!(violations(list(billing, "", "").await), ["application_id"]);
    for at in [school, &PLATFORM.to_string(), id] {
        assert_eq!(reason(book(billing, id, at).await), "ORGANISATION_NOT_FOUND");
    }
    let own = create(&owner, south).await.id;
    assert_eq!(reason(book(billing, &own, north).await), "APPLICATION_NOT_FOUND");
    assert_eq!(violations(set(&owner, &own, "limited", true).await), ["application.limited"]);

    assert_eq!(violations(set(staff, id, "open", true).await), ["application.open"]);
    let both = CreateApplicationRequest { open: true, ..limited() };
    assert_eq!(violations(staff.applications().create_application(both).await), ["open"]);
    let open = create(staff, &PLATFORM.to_string()).await.id;
    set(staff, &open, "open", true).await.unwrap();
    assert_eq!(violations(set(staff, &open, "limited", true).await), ["application.limited"]);

    archive(&owner, south).await.unwrap();
    for application in [id, &open] {
        book(staff, application, south).await.unwrap();
    }
    let roots = list(billing, id, "").await.unwrap().into_iter();
    let mut names = Vec::from_iter(roots.map(|it| it.organisation_display_name));
    names.sort();
    assert_eq!(names, ["North", "South"]);
    assert_eq!(list(billing, "", south).await.unwrap().len(), 2);
}

async fn an_onboarding_books_applications(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, staff, south, id, .. } = &scene;
    add_role(fixture, id, "chief", true).await;
    let shop = fixture.account("shop", onboarding::SCOPE);
    let onboard = async |booked_application_ids: Vec<String>| {
        let owner = FirstOwner {
            email: "eve@example.com".to_owned(),
            application_id: id.clone(),
            application_roles: vec!["chief".to_owned()],
            ..Default::default()
        };
        let request = OnboardOrganisationRequest {
            display_name: "Acme".to_owned(),
            owner: Some(owner),
            booked_application_ids,
            ..Default::default()
        };
        shop.onboarding().onboard_organisation(request).await
    };
    assert_eq!(violations(onboard(Vec::new()).await)[0], "owner.application_id");
    let with_foreign = vec![id.clone(), create(staff, south).await.id];
    assert_eq!(violations(onboard(with_foreign).await), ["booked_application_ids[1]"]);
    assert_eq!(violations(onboard(vec![id.clone(); 101]).await), ["booked_application_ids"]);

    let invitation = onboard(vec![id.clone(); 2]).await.unwrap().into_inner().invitation.unwrap();
    let eve = fixture.person("eve@example.com");
    accept(&eve, &invitation.id).await.unwrap();
    assert!(scene.admits(&eve).await);
}
