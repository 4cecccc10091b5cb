//! Tests for applications, and their shared functions.

mod access;
mod apis;
mod below;
mod client_id;
mod former_subjects;
mod gifts;
pub(crate) mod inherited;
mod platform;
mod search;
mod secret_urls;
mod settings;
mod withdrawing;

use api::organisation::v1::*;
use kernel::Uuid;
use prost_types::FieldMask;
use sea_orm::{ColumnTrait as _, EntityTrait as _, IntoActiveModel as _, QueryFilter as _};
use tonic::Status;

use crate::{
    entity::role,
    testing::{Account, TestService},
};

fn id(text: &str) -> Uuid {
    text.parse().unwrap()
}

pub(crate) fn new(organisation: &str) -> CreateApplicationRequest {
    CreateApplicationRequest {
        organisation_id: organisation.to_owned(),
        display_name: "Payroll".to_owned(),
        redirect_urls: vec!["https://payroll.example.com/welcome".to_owned()],
        for_organisations_below: Some(true),
        ..Default::default()
    }
}

pub(crate) async fn create(by: &Account, organisation: &str) -> Application {
    let answer = by.applications().create_application(new(organisation)).await;
    answer.unwrap().into_inner().application.unwrap()
}

/// Adds a role to an application.
pub(crate) async fn add_role(fixture: &TestService, application: &str, key: &str, invitable: bool) {
    let database = fixture.service.database.write();
    let default = role::of_application(id(application)).one(database).await.unwrap().unwrap();
    let row = role::Model {
        id: fixture.service.clock.new_id(),
        key: key.to_owned(),
        folded_key: key.to_lowercase(),
        invitable,
        ..default
    };
    role::Entity::insert(row.into_active_model()).exec_without_returning(database).await.unwrap();
}

pub(crate) fn grant(
    application: &str,
    organisation: &str,
    to: &Account,
    roles: &[&str],
) -> GrantApplicationAccessRequest {
    GrantApplicationAccessRequest {
        application_id: application.to_owned(),
        organisation_id: organisation.to_owned(),
        user_id: to.id.to_string(),
        roles: roles.iter().map(|&role| role.to_owned()).collect(),
        ..Default::default()
    }
}

/// Calls `GetClient` as the identity service, and checks that `BatchGetClients` and `access_only` agree.
pub(crate) async fn get_client(
    fixture: &TestService,
    request: GetClientRequest,
) -> Result<GetClientResponse, Status> {
    let identity = fixture.account("identity", "clients.read");
    let batch = BatchGetClientsRequest { requests: vec![request.clone()] };
    let batch = identity.applications().batch_get_clients(batch).await?.into_inner();
    let narrow = GetClientRequest { access_only: true, ..request.clone() };
    let narrow = identity.applications().get_client(narrow).await.map(|it| it.into_inner());
    let alone = identity.applications().get_client(request).await.map(|it| it.into_inner());
    let in_batch = alone.as_ref().ok().filter(|it| !it.has_more_access);
    // A batch leaves out a person who inherits access.
    let marked = role::Entity::find().filter(role::Column::AppliesBelow.eq(true));
    if !batch.responses.is_empty()
        || marked.one(fixture.service.database.read()).await.unwrap().is_none()
    {
        assert_eq!(batch.responses.get(&0), in_batch);
    }
    assert_eq!(
        narrow.as_ref().map(access_fields).map_err(Status::code),
        alone.as_ref().map(access_fields).map_err(Status::code)
    );
    alone
}

/// Returns the fields that `access_only` promises.
pub(crate) fn access_fields(answer: &GetClientResponse) -> GetClientResponse {
    GetClientResponse {
        application: answer.application.clone().map(super::get_client::facts::trim),
        root_id: String::new(),
        former_subject: String::new(),
        api_former_subject: String::new(),
        api_client_id: String::new(),
        ..answer.clone()
    }
}

/// Returns true if an application has this client secret.
pub(crate) async fn is_authenticated(
    fixture: &TestService,
    application: &str,
    secret: &str,
) -> bool {
    let request = GetClientRequest {
        client_id: application.to_owned(),
        client_secret: secret.to_owned(),
        ..Default::default()
    };
    get_client(fixture, request).await.unwrap().authenticated
}

fn renaming(application: &str, name: &str) -> UpdateApplicationRequest {
    UpdateApplicationRequest {
        application: Some(Application {
            id: application.to_owned(),
            display_name: name.to_owned(),
            ..Default::default()
        }),
        update_mask: Some(FieldMask { paths: vec!["display_name".to_owned()] }),
        request_id: String::new(),
        ..Default::default()
    }
}
