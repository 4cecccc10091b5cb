use api::{
    identity::v1::{
        ApiCredential, CreateApiCredentialRequest, CreateApiCredentialResponse,
        ServiceAccountChange,
    },
    organisation::v1::{
        ApiCredentialAction, CheckApiCredentialAccessRequest, CreateMembershipRequest,
        GrantApplicationAccessRequest, application_service_client::ApplicationServiceClient,
        membership_service_client::MembershipServiceClient,
    },
};
use kernel::{DisplayName, Fields, parse_id};
use sea_orm::{EntityTrait as _, IntoActiveModel as _, PaginatorTrait as _};
use service::Caller;

use super::{authorise, lock, of_organisation, of_peer, to_protos};
use crate::{
    Identity,
    clients::service_accounts::{begin_session, commit_deletion, hash, publish_change},
    entity::{
        client_id,
        service_account::{Entity, Model},
    },
    error::Error,
    foundation::idempotency::request_key,
};

/// Creates a credential with roles in an application, and returns its secret, which is shown only once.
///
/// The caller grants the roles as to any member. If that fails after all, the credential is deleted again. One that a
/// crash leaves behind is in the list, and nobody knows its secret. A retry gets the credential without its secret.
pub(crate) async fn create(
    identity: &Identity,
    caller: &Caller,
    request: CreateApiCredentialRequest,
) -> Result<CreateApiCredentialResponse, Error> {
    let mut fields = Fields::default();
    let key = request_key(identity, caller, &request, &request.request_id, &mut fields);
    let CreateApiCredentialRequest { organisation_id, label, application_id, roles, request_id: _ } =
        request;
    let root = fields.read("organisation_id", parse_id(&organisation_id));
    let label = fields.read("label", DisplayName::parse(&label));
    let application = fields.read("application_id", parse_id(&application_id));
    let (Some(root), Some(label), Some(_), []) = (root, label, application, fields.violations())
    else {
        return Err(Error::Invalid(fields));
    };
    let check = CheckApiCredentialAccessRequest {
        organisation_id: organisation_id.clone(),
        action: ApiCredentialAction::Create.into(),
        credential_ids: Vec::new(),
        application_id: application_id.clone(),
        roles: roles.clone(),
    };
    let limit = authorise(identity, caller, check).await?.limit;

    let id = identity.clock.new_id();
    let secret = kernel::random_secret();
    let tx = identity.database.begin().await?;
    if let Some(first) = key.claim::<ApiCredential>(&tx, identity.clock.now()).await? {
        let account = lock(&tx, root, Fields::only("id", parse_id(&first.id))?).await?;
        tx.commit().await?;
        let api_credential = to_protos(identity, vec![account]).await?.pop();
        return Ok(CreateApiCredentialResponse { api_credential, secret: String::new() });
    }
    // A root has no row in this service, so concurrent calls take turns at the lock of its identifier.
    client_id::lock(&tx, &organisation_id, false).await?;
    if of_organisation(root).count(&*tx).await? >= u64::try_from(limit).unwrap_or_default() {
        return Err(Error::TooManyApiCredentials);
    }
    let account = Model {
        id,
        // Names are unique across tenants, so a chosen one would tell of the others.
        name: format!("api-{}", id.simple()),
        secret_hash: hash(&secret),
        earlier_secret_hash: None,
        earlier_secret_expires_at: None,
        scopes: String::new(),
        organisation_id: Some(root),
        workload_issuer: String::new(),
        workload_subject: String::new(),
        is_disabled: false,
        session_id: Some(begin_session(identity, &tx, id).await?),
        created_at: identity.clock.now(),
        label: label.into(),
        creator_id: Some(caller.subject),
        last_used_at: None,
    };
    Entity::insert(account.clone().into_active_model()).exec_without_returning(&*tx).await?;
    publish_change(identity, &tx, &account, ServiceAccountChange::Created, caller).await?;
    key.commit(tx, ApiCredential { id: id.to_string(), ..Default::default() }).await?;

    let access = GrantApplicationAccessRequest {
        application_id,
        organisation_id,
        user_id: id.to_string(),
        roles,
        ..Default::default()
    };
    if let Err(error) = admit(identity, caller, access).await {
        let tx = identity.database.begin().await?;
        let account = lock(&tx, root, id).await?;
        commit_deletion(identity, tx, &account, caller).await?;
        return Err(error);
    }
    let api_credential = to_protos(identity, vec![account]).await?.pop();
    Ok(CreateApiCredentialResponse { api_credential, secret })
}

/// Makes a credential a member, and grants it access.
async fn admit(
    identity: &Identity,
    caller: &Caller,
    access: GrantApplicationAccessRequest,
) -> Result<(), Error> {
    let membership = CreateMembershipRequest {
        organisation_id: access.organisation_id.clone(),
        user_id: access.user_id.clone(),
        roles: vec!["user".to_owned()],
        is_service_account: true,
        ..Default::default()
    };
    let mut memberships = MembershipServiceClient::new(identity.peers.organisation(caller.auth()));
    memberships.create_membership(membership).await.map_err(of_peer)?;
    let mut applications =
        ApplicationServiceClient::new(identity.peers.organisation(caller.auth()));
    applications.grant_application_access(access).await.map(drop).map_err(of_peer)
}
