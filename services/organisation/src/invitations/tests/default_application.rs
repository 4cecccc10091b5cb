//! The application that an invitation gets if it names none.

use api::organisation::v1::*;
use prost_types::FieldMask;
use testkit::TestInfra;

use super::{accept, application, create, invite, invite_with, request_for};
use crate::{
    applications::{
        bookings::tests::{book, cancel, limited},
        tests::create as create_application,
    },
    testing::{Account, TestService, reason, violations},
    tree::organisations::tests::{move_organisation, preview},
};

testkit::on_both_databases!(
    those_below_inherit_the_default_and_a_request_can_opt_out,
    a_default_that_cannot_be_offered_is_left_out,
    a_member_and_a_repeated_row_are_judged_without_the_default,
    only_a_usable_application_is_a_default,
    #[long_on_postgres]
    a_default_ends_with_a_move_and_pauses_without_a_booking,
);

struct Scene {
    fixture: TestService,
    owner: Account,
    root: String,
    school: String,
    /// The root's default application.
    assets: String,
}

impl Scene {
    async fn set(test_infra: TestInfra) -> Self {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("holding").await;
        let school = fixture.organisation(&owner, "school", &root).await;
        let assets = application(&fixture, &root, "Assets", true).await;
        set_default(&owner, &root, &assets).await.unwrap();
        Self { fixture, owner, root, school, assets }
    }

    async fn import(&self, email: &str) -> ImportInvitationsResponse {
        let invitation = request_for(&self.school, email, |_| {}).invitation;
        let row = ImportInvitationsRequest { invitation, ..Default::default() };
        let results =
            self.owner.invitations().import_invitations(futures::stream::iter([row])).await;
        results.unwrap().into_inner().message().await.unwrap().unwrap()
    }

    async fn effective_default(&self) -> String {
        let request = GetOrganisationRequest { id: self.school.clone() };
        let found = self.owner.organisations().get_organisation(request).await.unwrap();
        let policy = found.into_inner().organisation.unwrap().effective_invitation_policy;
        policy.unwrap().default_application_id
    }
}

async fn set_default(by: &Account, id: &str, application: &str) -> Result<(), tonic::Status> {
    let policy =
        InvitationPolicy { default_application_id: application.to_owned(), ..Default::default() };
    let organisation =
        Organisation { id: id.to_owned(), invitation_policy: Some(policy), ..Default::default() };
    let request = UpdateOrganisationRequest {
        organisation: Some(organisation),
        update_mask: Some(FieldMask { paths: vec!["invitation_policy".to_owned()] }),
        ..Default::default()
    };
    by.organisations().update_organisation(request).await.map(drop)
}

async fn those_below_inherit_the_default_and_a_request_can_opt_out(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, root, school, assets } = &scene;
    assert_eq!(scene.effective_default().await, *assets);
    let ada = fixture.person("ada@example.com");
    let invited = invite(owner, school, &ada.email, &["user"]).await.unwrap();
    assert_eq!(invited.application_id, *assets);
    let request = AcceptInvitationRequest { id: invited.id, ..Default::default() };
    let accepted = ada.invitations().accept_invitation(request).await.unwrap().into_inner();
    assert!(accepted.redirect_url.contains("assets.example.com"), "{accepted:?}");
    let row = scene.import("row@example.com").await;
    assert_eq!(super::get(owner, &row.invitation_id).await.application_id, *assets);

    let skip = |invitation: &mut Invitation| invitation.skip_default_application = true;
    let plain = invite_with(owner, school, "plain@example.com", skip).await.unwrap();
    assert_eq!(plain.application_id, "");
    let email = "corrected@example.com".to_owned();
    let request = CorrectInvitationEmailRequest { id: plain.id, email, ..Default::default() };
    let corrected = owner.invitations().correct_invitation_email(request).await.unwrap();
    assert_eq!(corrected.into_inner().invitation.unwrap().application_id, "");

    let applied = CreateInvitationRequest {
        resource_key: "from-file".to_owned(),
        ..request_for(school, "file@example.com", |_| {})
    };
    assert_eq!(create(&fixture.provisioning(), applied).await.unwrap().application_id, "");

    let own = application(fixture, school, "Timetable", true).await;
    set_default(owner, school, &own).await.unwrap();
    assert_eq!(invite(owner, school, "near@example.com", &[]).await.unwrap().application_id, own);
    assert_eq!(invite(owner, root, "top@example.com", &[]).await.unwrap().application_id, *assets);

    let removal = RemoveApplicationRequest { id: own, ..Default::default() };
    owner.applications().remove_application(removal).await.unwrap();
    assert_eq!(scene.effective_default().await, *assets);
}

async fn a_default_that_cannot_be_offered_is_left_out(test_infra: TestInfra) {
    let Scene { fixture, owner, root, school, assets } = Scene::set(test_infra).await;
    let role = CreateRoleRequest {
        organisation_id: root.clone(),
        key: "inviter".to_owned(),
        display_name: "Inviter".to_owned(),
        permissions: vec!["organisations.read".to_owned(), "invitations.create".to_owned()],
        ..Default::default()
    };
    owner.roles().create_role(role).await.unwrap();
    let inviter = fixture.member("inviter@example.com", &school, &["inviter"]).await;
    let invited = invite(&inviter, &school, "ada@example.com", &[]).await.unwrap();
    assert_eq!(invited.application_id, "", "the inviter lacks applications.grant");
    assert_eq!(reason(accept(&fixture.person("ada@example.com"), &invited.id).await), "OK");

    // A calling application comes first.
    let caller = application(&fixture, &root, "Portal", true).await;
    let portal = fixture.managing(&caller, &owner, &root, kernel::Strength::Password);
    assert_eq!(
        invite(&portal, &school, "bob@example.com", &[]).await.unwrap().application_id,
        caller
    );

    // The roles of the default are not known to a request that does not name it.
    let refused = invite(&owner, &school, "eve@example.com", &["customer"]).await;
    assert_eq!(violations(refused), ["invitation.roles[0]"]);
    assert_eq!(
        invite(&owner, &school, "eve@example.com", &[]).await.unwrap().application_id,
        assets
    );

    let unassigned = application(&fixture, &root, "Payroll", false).await;
    set_default(&owner, &root, &unassigned).await.unwrap();
    assert_eq!(invite(&owner, &school, "ray@example.com", &[]).await.unwrap().application_id, "");
}

async fn a_member_and_a_repeated_row_are_judged_without_the_default(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let Scene { fixture, owner, school, .. } = &scene;
    let member = fixture.member("ada@example.com", school, &["user"]).await;
    assert_eq!(reason(invite(owner, school, &member.email, &["user"]).await), "ALREADY_MEMBER");
    assert_eq!(scene.import(&member.email).await.outcome(), ImportOutcome::Exists);

    let skip = |invitation: &mut Invitation| invitation.skip_default_application = true;
    invite_with(owner, school, "bob@example.com", skip).await.unwrap();
    assert_eq!(scene.import("bob@example.com").await.outcome(), ImportOutcome::Exists);
}

async fn only_a_usable_application_is_a_default(test_infra: TestInfra) {
    let Scene { fixture, owner, root, assets, .. } = Scene::set(test_infra).await;
    let (stranger, other_root) = fixture.root("other").await;
    let foreign = create_application(&stranger, &other_root).await.id;
    let refused = set_default(&owner, &root, &foreign).await;
    assert_eq!(violations(refused), ["organisation.invitation_policy.default_application_id"]);

    for (application, expected) in [(foreign, "INVALID_ARGUMENT"), (assets, "OK")] {
        let policy = InvitationPolicy { default_application_id: application, ..Default::default() };
        let request = CreateOrganisationRequest {
            display_name: "new".to_owned(),
            parent_id: root.clone(),
            invitation_policy: Some(policy),
            ..Default::default()
        };
        assert_eq!(reason(owner.organisations().create_organisation(request).await), expected);
    }
}

async fn a_default_ends_with_a_move_and_pauses_without_a_booking(test_infra: TestInfra) {
    let Scene { fixture, owner, root, school, assets } = Scene::set(test_infra).await;
    let staff = fixture.platform_owner().await;
    let request = CreateApplicationRequest { assign_on_invite: true, ..limited() };
    let created = staff.applications().create_application(request).await.unwrap();
    let booked = created.into_inner().application.unwrap().id;
    book(&staff, &booked, &root).await.unwrap();
    set_default(&owner, &root, &booked).await.unwrap();
    let invited = invite(&owner, &root, "ada@example.com", &[]).await.unwrap();
    assert_eq!(invited.application_id, booked);
    cancel(&staff, &booked, &root).await.unwrap();
    assert_eq!(invite(&owner, &root, "bob@example.com", &[]).await.unwrap().application_id, "");
    accept(&fixture.person("ada@example.com"), &invited.id).await.unwrap();

    // The new root's default counts, because the school's own stays with the old root.
    set_default(&owner, &school, &assets).await.unwrap();
    let (buyer, other_root) = fixture.root("other").await;
    let theirs = application(&fixture, &other_root, "Timetable", true).await;
    set_default(&buyer, &other_root, &theirs).await.unwrap();
    let etag = preview(&staff, &school, &other_root).await.unwrap().etag;
    move_organisation(&staff, &school, &other_root, &etag).await.unwrap();
    assert_eq!(
        invite(&buyer, &school, "eve@example.com", &[]).await.unwrap().application_id,
        theirs
    );
}
