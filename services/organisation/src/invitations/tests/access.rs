//! Every answer agrees on whether an invitation gives access to its application.

use kernel::{Duration, Sealed};
use testkit::TestInfra;

use super::*;

testkit::on_both_databases!(
    every_answer_says_whether_the_invitee_will_get_in,
    the_answer_follows_the_application_until_the_invitation_is_accepted,
    #[long_on_postgres]
    an_inviter_does_not_learn_that_the_invitee_has_access_elsewhere,
    the_default_role_is_offered_only_to_those_who_may_grant_it,
);

async fn change(by: &Account, id: &str, path: &str, set: impl FnOnce(&mut Application)) {
    let mut application = Application { id: id.to_owned(), ..Default::default() };
    set(&mut application);
    let request = UpdateApplicationRequest {
        application: Some(application),
        update_mask: Some(prost_types::FieldMask { paths: vec![path.to_owned()] }),
        ..Default::default()
    };
    by.applications().update_application(request).await.unwrap();
}

/// Returns the application that an email names. Reminders make the same call as first emails.
async fn promised(fixture: &TestService, invitation: &Invitation, expired: bool) -> String {
    let invitation_id = invitation.id.clone();
    let request = GetInvitationMailRequest {
        invitation_id,
        issue: invitation.issue,
        expired,
        reminder: false,
    };
    let mut mailer = fixture.account("mailer", "invitations.mail").invitations();
    let mail = mailer.get_invitation_mail(request).await.unwrap().into_inner();
    assert!(!mail.superseded);
    mail.application_display_name
}

async fn every_answer_says_whether_the_invitee_will_get_in(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    for name in ["assigned", "named", "open", "closed"] {
        let id = application(&fixture, &root, name, name == "assigned").await;
        change(&owner, &id, "open", |it| it.open = name == "open").await;
        let mistyped = format!("{name}@example.org");
        let created = invite_with(&owner, &root, &mistyped, |it| {
            it.application_id = id;
            it.application_roles.extend((name == "named").then(|| "customer".to_owned()));
        });
        let created = created.await.unwrap();
        let ada = fixture.person(&format!("{name}@example.com"));
        let request = CorrectInvitationEmailRequest {
            id: created.id.clone(),
            email: ada.email.clone(),
            ..Default::default()
        };
        let corrected = owner.invitations().correct_invitation_email(request).await.unwrap();
        let corrected = corrected.into_inner().invitation.unwrap();
        let resent = reissue(&owner, &corrected.id).await.unwrap();
        let read = get(&owner, &resent.id).await;
        let sealed = Sealed { id: resent.id.parse().unwrap(), generation: resent.issue };
        let request =
            InspectInvitationLinkRequest { link_token: fixture.service.link_key.seal(sealed) };
        let inspected = fixture.anybody().inspect_invitation_link(request).await.unwrap();
        let inspected = inspected.into_inner().invitation.unwrap();

        let is_closed = name == "closed";
        let answers = [&created, &corrected, &resent, &read, &inspected];
        assert_eq!(answers.map(|it| it.gives_no_access), [is_closed; 5], "{name}");
        assert_eq!(promised(&fixture, &resent, false).await, if is_closed { "" } else { name });
        // After the acceptance, only a member who can enter the application gets an email that leads there.
        accept(&ada, &resent.id).await.unwrap();
        let again = reissue(&owner, &resent.id).await;
        assert_eq!(again.is_err(), is_closed, "{name}: {again:?}");
    }
    let plain = invite(&owner, &root, "plain@example.com", &[]).await.unwrap();
    assert!(!plain.gives_no_access && !get(&owner, &plain.id).await.gives_no_access);
}

async fn the_answer_follows_the_application_until_the_invitation_is_accepted(
    test_infra: TestInfra,
) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let child = fixture.organisation(&owner, "Child", &root).await;
    let shop = application(&fixture, &root, "Shop", true).await;
    let invite_to = async |organisation: &str| {
        let for_shop = |it: &mut Invitation| it.application_id = shop.clone();
        invite_with(&owner, organisation, "ada@example.com", for_shop).await.unwrap()
    };
    let above = invite_to(&root).await;
    let below = invite_to(&child).await;

    change(&owner, &shop, "for_organisations_below", |it| it.for_organisations_below = Some(false))
        .await;
    assert!(get(&owner, &below.id).await.gives_no_access);
    assert!(!get(&owner, &above.id).await.gives_no_access);

    change(&owner, &shop, "assign_on_invite", |it| it.assign_on_invite = false).await;
    assert!(!get(&owner, &above.id).await.gives_no_access, "it keeps its role");
    assert_eq!(promised(&fixture, &above, false).await, "Shop");
    assert_eq!(promised(&fixture, &below, false).await, "", "a late email, or a reminder");
    fixture.pass(Duration::hours(48));
    assert_eq!(promised(&fixture, &below, true).await, "");
}

async fn an_inviter_does_not_learn_that_the_invitee_has_access_elsewhere(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let child = fixture.organisation(&owner, "Child", &root).await;
    let admin = fixture.member("grace@example.com", &child, &["admin"]).await;
    let shop = application(&fixture, &root, "Shop", false).await;
    let ada = fixture.person("ada@example.com");
    let first = invite_with(&owner, &root, &ada.email, |it| {
        it.application_id = shop.clone();
        it.application_roles = vec!["customer".to_owned()];
    });
    accept(&ada, &first.await.unwrap().id).await.unwrap();

    let second =
        invite_with(&admin, &child, &ada.email, |it| it.application_id = shop).await.unwrap();
    assert!(second.gives_no_access && get(&admin, &second.id).await.gives_no_access);
}

async fn the_default_role_is_offered_only_to_those_who_may_grant_it(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let child = fixture.organisation(&owner, "Child", &root).await;
    let admin = fixture.member("grace@example.com", &child, &["admin"]).await;
    let user = fixture.member("ada@example.com", &child, &["user"]).await;
    let shop = application(&fixture, &root, "Shop", false).await;
    let offer_of = async |who: &Account| {
        let request =
            ListApplicationsRequest { organisation_id: child.clone(), ..Default::default() };
        who.applications().list_applications(request).await.unwrap().into_inner().offers.remove(0)
    };
    let expected = ApplicationOffer {
        application_id: shop.clone(),
        default_role_display_name: "Customer".to_owned(),
        may_grant_default_role: true,
        needs_role: true,
        default_role_applies_below: false,
        may_grant_to_self: false,
    };
    assert_eq!(offer_of(&admin).await, expected);
    assert!(offer_of(&owner).await.may_grant_to_self);
    assert!(!offer_of(&user).await.may_grant_default_role);

    let reserve = role::Entity::update_many()
        .col_expr(role::Column::GivenBelow, false.into())
        .filter(role::Column::Key.eq("customer"));
    reserve.exec(fixture.service.database.write()).await.unwrap();
    assert!(!offer_of(&admin).await.may_grant_default_role);
    assert!(offer_of(&owner).await.may_grant_default_role);

    change(&owner, &shop, "open", |it| it.open = true).await;
    assert!(!offer_of(&admin).await.needs_role);
}
