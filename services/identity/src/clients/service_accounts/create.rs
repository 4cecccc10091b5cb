use api::identity::v1::{
    CreateServiceAccountRequest, CreateServiceAccountResponse, ServiceAccountChange,
    ServiceAccountChanged,
};
use kernel::{Fields, Malformed, parse_chosen_secret, parse_id, parse_key};
use sea_orm::{IntoActiveModel as _, entity::prelude::*, sea_query::OnConflict};
use service::Caller;
use tonic::Code;

use super::{
    begin_session, change_event, hash, publish_event, require_operator, require_upgrade_for,
    workload,
};
use crate::{
    Identity,
    accounts::users::organisation_path,
    domain::service_account_scopes,
    entity::{client_id, resource_key, service_account},
    error::Error,
};

const NOT_RESERVED: Malformed =
    Malformed("a name that is not reserved as the client ID of an application");

/// Creates a service account and returns its secret, which is shown only once. Only the operator may do this.
///
/// An account for one organisation has no scopes that hold on the whole platform.
pub(crate) async fn create(
    identity: &Identity,
    caller: &Caller,
    request: CreateServiceAccountRequest,
) -> Result<CreateServiceAccountResponse, Error> {
    let CreateServiceAccountRequest {
        name,
        scopes,
        organisation_id,
        resource_key,
        secret,
        workload_issuer,
        workload_subject,
    } = request;
    let mut fields = Fields::default();
    let name = fields.read("name", service_account_scopes::parse_account_name(&name));
    let organisation = fields.read_optional("organisation_id", &organisation_id, parse_id);
    let scopes =
        service_account_scopes::read_all(&mut fields, &scopes, !organisation_id.is_empty());
    let key = fields.read_optional("resource_key", &resource_key, parse_key).flatten();
    let secret = fields.read_optional("secret", &secret, parse_chosen_secret).flatten();
    workload::check_binding(identity, &mut fields, &workload_issuer, &workload_subject);
    // The operator gets all wrong fields in one answer.
    let authorised = require_operator(identity, caller).await;
    if let Some(name) = &name
        && authorised.is_ok()
        && client_id::is_reserved(identity.database.read(), name).await?
    {
        fields.reject("name", NOT_RESERVED);
    }
    let (Some(name), Some(organisation_id), true) =
        (name, organisation, fields.violations().is_empty())
    else {
        return Err(Error::Invalid(fields));
    };
    authorised?;
    if let Some(id) = organisation_id {
        organisation_path(identity, id).await.map_err(|error| match error {
            Error::Peer(status) if status.code() == Code::NotFound => {
                Fields::rejected("organisation_id", Malformed("an organisation that exists")).into()
            }
            error => error,
        })?;
    }

    let id = identity.clock.new_id();
    let secret = secret.unwrap_or_else(kernel::random_secret);
    let tx = identity.database.begin().await?;
    client_id::lock(&tx, &name, false).await?;
    if client_id::is_reserved(&tx, &name).await? {
        return Err(Fields::rejected("name", NOT_RESERVED).into());
    }
    resource_key::claim(&tx, resource_key::SERVICE_ACCOUNT, key.as_deref(), id).await?;
    let account = service_account::Model {
        id,
        name,
        secret_hash: hash(&secret),
        earlier_secret_hash: None,
        earlier_secret_expires_at: None,
        scopes,
        organisation_id,
        workload_issuer,
        workload_subject,
        is_disabled: false,
        session_id: Some(begin_session(identity, &tx, id).await?),
        created_at: identity.clock.now(),
        label: String::new(),
        creator_id: None,
        last_used_at: None,
    };
    let row = account.clone().into_active_model();
    let taken = OnConflict::column(service_account::Column::Name).do_nothing().to_owned();
    let insert = service_account::Entity::insert(row).on_conflict(taken);
    if insert.exec_without_returning(&*tx).await? == 0 {
        let existing = service_account::of_name(&account.name).one(&*tx).await?;
        return Err(Error::ServiceAccountExists(existing.map(|it| it.id)));
    }
    let event = ServiceAccountChanged {
        added_scopes: service_account_scopes::difference(&account.scopes, ""),
        workload_issuer: account.workload_issuer.clone(),
        workload_subject: account.workload_subject.clone(),
        ..change_event(&account, ServiceAccountChange::Created, caller)
    };
    require_upgrade_for(&tx, &event.added_scopes).await?;
    publish_event(identity, &tx, account.id, &event).await?;
    tx.commit().await?;
    Ok(CreateServiceAccountResponse { service_account: Some(account.into()), secret })
}
