use api::identity::v1::{begin_directory_sign_in_request::Person, *};
use prost_types::FieldMask;
use sea_orm::{
    ColumnTrait as _, EntityTrait as _, IntoActiveModel as _, PaginatorTrait as _, QueryFilter as _,
};
use testkit::{Issuer, Signature, TestInfra};

use crate::{
    entity::{directory, directory_domain},
    testing::{STAFF, TestService, reason, staff},
};

testkit::on_both_databases!(
    a_draft_affects_nobody_until_its_trial_has_passed_and_it_is_activated,
    a_draft_that_got_domains_after_a_rollback_becomes_active
);

async fn a_draft_affects_nobody_until_its_trial_has_passed_and_it_is_activated(
    test_infra: TestInfra,
) {
    let fixture = TestService::without_jobs(test_infra).await;
    let (issuer, earlier) = fixture.with_directory(false).await;
    let owner = fixture.owner().await;
    let client_secret = Issuer::CLIENT_SECRET.to_owned();
    let mistyped =
        Directory { issuer: format!("{}/x", issuer.url), client_secret, ..earlier.clone() };
    let request = CreateDirectoryDraftRequest { directory: Some(mistyped), ..Default::default() };
    assert_eq!(
        reason(owner.directories().create_directory_draft(request.clone()).await),
        "DIRECTORY_DOMAIN_TAKEN"
    );
    owner.directories().delete_directory(DeleteDirectoryRequest { id: earlier.id }).await.unwrap();
    let draft = owner
        .directories()
        .create_directory_draft(request)
        .await
        .unwrap()
        .into_inner()
        .directory
        .unwrap();
    let id = draft.id.clone();
    assert_eq!((draft.is_draft, &draft.domains), (true, &earlier.domains));

    let update = async |field: &str, directory: Directory| {
        let update_mask = Some(FieldMask { paths: vec![field.to_owned()] });
        let directory = Some(Directory { id: id.clone(), ..directory });
        let request = UpdateDirectoryRequest { directory, update_mask, ..Default::default() };
        reason(owner.directories().update_directory(request).await)
    };
    let with_issuer = |issuer: &str| Directory { issuer: issuer.to_owned(), ..Default::default() };
    let activate = async || {
        reason(
            owner
                .directories()
                .activate_directory(ActivateDirectoryRequest {
                    id: id.clone(),
                    replaced_directory_id: String::new(),
                })
                .await,
        )
    };
    let effects = async || {
        let found = owner
            .directories()
            .find_directory(FindDirectoryRequest { email: STAFF.0.to_owned() })
            .await;
        let events = db::outbox::Entity::find()
            .filter(db::outbox::Column::Subject.eq(kernel::parse_id(&id).unwrap()));
        (
            found.unwrap().into_inner().has_directories,
            events.count(fixture.database.read()).await.unwrap(),
        )
    };
    let trial = async || {
        issuer.answer_with(staff(), Signature::Genuine);
        let callback =
            fixture.sso_callback_as(&owner, &issuer, Person::TrialDirectoryId(id.clone())).await;
        fixture.come_back(callback).await.unwrap();
    };
    assert_eq!(activate().await, "TRIAL_REQUIRED");
    let token = RotateScimTokenRequest { directory_id: id.clone(), overlap: None };
    assert_eq!(reason(owner.scim().rotate_scim_token(token).await), "DIRECTORY_IS_DRAFT");
    assert_eq!(update("issuer", with_issuer("https://other.example")).await, "INVALID_ARGUMENT");
    assert_eq!(update("issuer", with_issuer(&issuer.url)).await, "OK");
    trial().await;
    for domain in ["other.example", "staff.example"] {
        assert_eq!(
            update("domains", Directory { domains: vec![domain.to_owned()], ..Default::default() })
                .await,
            "OK"
        );
        assert_eq!(activate().await, "TRIAL_REQUIRED");
    }
    trial().await;
    assert_eq!(effects().await, (false, 0));

    assert_eq!([activate().await, activate().await], ["OK", "OK"]);
    assert_eq!(effects().await, (true, 1));
    assert!(fixture.sign_in_at(&issuer, staff()).await.user.is_some());
    assert_eq!(update("issuer", with_issuer(&issuer.url)).await, "INVALID_ARGUMENT");
}

async fn a_draft_that_got_domains_after_a_rollback_becomes_active(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    let ids = fixture.add_directories(2, |it| it.draft_domains = "a.example".to_owned()).await;
    let saved = directory_domain::Model { domain: "b.example".to_owned(), directory_id: ids[0] };
    let insert = directory_domain::Entity::insert(saved.into_active_model());
    insert.exec_without_returning(fixture.database.write()).await.unwrap();
    crate::build(&fixture.test_infra.infra).await.unwrap();
    let rows = directory::all(fixture.database.read()).await.unwrap();
    assert_eq!([rows[0].is_draft(), rows[1].is_draft()], [false, true]);
}
