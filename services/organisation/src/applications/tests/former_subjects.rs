//! Applications that know imported people by the `sub` of another system.

use testkit::TestInfra;

use super::*;
use crate::testing::{Replica, reason, violations};

testkit::on_both_databases!(
    only_the_platform_changes_the_source_of_subjects,
    #[long_on_sqlite]
    an_application_gets_and_finds_only_the_subjects_of_its_source,
);

fn with_source(application: &str, source: &str) -> UpdateApplicationRequest {
    UpdateApplicationRequest {
        application: Some(Application {
            id: application.to_owned(),
            subject_source: source.to_owned(),
            ..Default::default()
        }),
        update_mask: Some(FieldMask { paths: vec!["subject_source".to_owned()] }),
        ..Default::default()
    }
}

async fn only_the_platform_changes_the_source_of_subjects(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let platform = fixture.platform_owner().await;
    let provisioning = fixture.provisioning();
    let create = async |who: &Account, source: &str| {
        let request = CreateApplicationRequest { subject_source: source.to_owned(), ..new(&root) };
        who.applications().create_application(request).await
    };
    assert_eq!(reason(create(&owner, "auth0").await), "SUBJECT_SOURCE_RESERVED");
    assert_eq!(violations(create(&platform, "auth 0").await), ["subject_source"]);
    let id = create(&provisioning, "auth0").await.unwrap().into_inner().application.unwrap().id;

    let update = async |who: &Account, request: UpdateApplicationRequest| {
        let updated = who.applications().update_application(request).await;
        updated.map(|it| it.into_inner().application.unwrap().subject_source)
    };
    for source in ["django", ""] {
        let refused = update(&owner, with_source(&id, source)).await;
        assert_eq!(reason(refused), "SUBJECT_SOURCE_RESERVED");
    }
    for keeping in [with_source(&id, "auth0"), renaming(&id, "Rota")] {
        assert_eq!(update(&owner, keeping).await.unwrap(), "auth0");
    }
    assert_eq!(update(&provisioning, with_source(&id, "django")).await.unwrap(), "django");

    // A form that sends the old source does not undo a concurrent change.
    for round in 0..fixture.test_infra.rounds() {
        update(&platform, with_source(&id, "auth0")).await.unwrap();
        let answers = testkit::race(2, |index| {
            let who = [&platform, &owner][index].clone();
            let request = with_source(&id, ["", "auth0"][index]);
            async move { reason(who.applications().update_application(request).await) }
        });
        let answers =
            fixture.meet(round, &format!("applications WHERE id = '{id}'"), answers).await;
        let left = update(&owner, renaming(&id, "Rota")).await.unwrap();
        assert_eq!(left.is_empty(), answers[0] == "OK", "{round}: {answers:?}");
    }
}

async fn an_application_gets_and_finds_only_the_subjects_of_its_source(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let platform = fixture.platform_owner().await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let eve = fixture.person("eve@example.com");
    fixture.add_former_subject(&ada, "auth0", "auth0|1").await;
    fixture.add_former_subject(&ada, "django", "42").await;
    fixture.add_former_subject(&owner, "django", "auth0|1").await;
    fixture.add_former_subject(&eve, "auth0", "auth0|2").await;
    let api = CreateApplicationRequest { subject_source: "django".to_owned(), ..new(&root) };
    let api = platform.applications().create_application(api).await.unwrap();
    let api = api.into_inner().application.unwrap().id;
    let portal = CreateApplicationRequest { api_application_id: api.clone(), ..new(&root) };
    let portal = owner.applications().create_application(portal).await.unwrap();
    let portal = portal.into_inner().application.unwrap().id;
    let ada_id = ada.id.to_string();
    let owner_id = owner.id.to_string();
    for (application, who, subject) in
        [(&portal, &ada, &*ada_id), (&portal, &owner, &*owner_id), (&api, &ada, "42")]
    {
        let request = grant(application, &root, who, &[]);
        let granted = owner.applications().grant_application_access(request).await.unwrap();
        assert_eq!(granted.into_inner().access.unwrap().subject, subject);
    }
    let for_tokens = async |who: &Account| {
        let request = GetClientRequest {
            client_id: portal.clone(),
            user_id: who.id.to_string(),
            ..Default::default()
        };
        let client = get_client(&fixture, request).await.unwrap();
        [client.former_subject, client.api_former_subject]
    };
    let find = async |subject: &str, user_id: &str| {
        let request = GetPersonAccessRequest {
            application_id: portal.clone(),
            subject: subject.to_owned(),
            user_id: user_id.to_owned(),
            ..Default::default()
        };
        let found = owner.applications().get_person_access(request).await;
        found.map(|it| it.into_inner()).map(|it| [it.subject, it.user_id])
    };
    assert_eq!(for_tokens(&ada).await, ["", "42"]);
    assert_eq!(find(&ada_id, "").await.unwrap(), [&*ada_id; 2]);
    assert_eq!(reason(find("auth0|1", "").await), "ACCESS_NOT_FOUND");

    fixture.seal_feed().await;
    let mut replica = Replica::new(owner.clone(), &root).await;
    platform.applications().update_application(with_source(&portal, "auth0")).await.unwrap();
    fixture.seal_feed().await;
    assert_eq!(replica.differences().await.unwrap(), [""; 0]);
    assert_eq!(for_tokens(&ada).await, ["auth0|1", "42"]);
    assert_eq!(for_tokens(&eve).await, ["auth0|2", ""], "an open application needs no access");
    assert_eq!(find("auth0|1", "").await.unwrap(), ["auth0|1", &ada_id]);
    assert_eq!(find("", &ada_id).await.unwrap(), ["auth0|1", &ada_id]);
    assert_eq!(find(&owner_id, "").await.unwrap(), [&*owner_id; 2]);
    for unknown in ["42", "AUTH0|1", "auth0|2", "auth0|3", &ada_id] {
        assert_eq!(reason(find(unknown, "").await), "ACCESS_NOT_FOUND", "{unknown}");
    }
    for (subject, user_id) in [("auth0|1", &*ada_id), ("a\0", ""), (&"a".repeat(256), "")] {
        assert_eq!(violations(find(subject, user_id).await), ["subject"]);
    }

    let invitation = Invitation {
        organisation_id: root.clone(),
        email: eve.email.clone(),
        application_id: portal.clone(),
        ..Default::default()
    };
    let request = CreateInvitationRequest { invitation: Some(invitation), ..Default::default() };
    owner.invitations().create_invitation(request).await.unwrap();
    let list = async |application: &str, user: &str| {
        let request = ListApplicationAccessRequest {
            application_id: application.to_owned(),
            organisation_id: root.clone(),
            user_id: user.to_owned(),
            include_invited: !application.is_empty(),
            ..Default::default()
        };
        let listed = owner.applications().list_application_access(request).await.unwrap();
        let access = listed.into_inner().access;
        let mut subjects = Vec::from_iter(access.into_iter().map(|it| it.subject));
        subjects.sort();
        subjects
    };
    assert_eq!(list(&portal, "").await, ["", &owner_id, "auth0|1"], "Eve is only invited");
    assert_eq!(list("", &ada_id).await, ["42", "auth0|1"]);
}
