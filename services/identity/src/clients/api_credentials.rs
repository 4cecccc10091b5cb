//! API credentials: the service accounts that a root's owners make, to call applications.
//!
//! The organisation service knows the owners and the roles, so it authorises every call.

pub(crate) mod create;
pub(crate) mod delete;
pub(crate) mod list;
pub(crate) mod rotate_secret;

use api::{
    identity::v1::ApiCredential,
    organisation::v1::{
        CheckApiCredentialAccessRequest, CheckApiCredentialAccessResponse,
        application_service_client::ApplicationServiceClient,
    },
};
use kernel::{Duration, Uuid};
use sea_orm::{
    ColumnTrait as _, DbErr, EntityTrait as _, QueryFilter as _, QuerySelect as _, Select,
    sea_query::{Expr, LockType},
};
use service::Caller;
use tonic::{Code, Status};

use crate::{
    Identity,
    entity::{
        service_account::{Column, Entity, Model},
        user,
    },
    error::Error,
};

/// Notes that an account has got a token, if it is a credential. It writes at most once a minute.
pub(crate) async fn note_use(identity: &Identity, account: &Model) -> Result<(), DbErr> {
    let now = identity.clock.now();
    let is_noted = account.last_used_at.is_some_and(|at| now < at + Duration::minutes(1));
    if !account.is_api_credential() || is_noted {
        return Ok(());
    }
    let update = Entity::update_many().col_expr(Column::LastUsedAt, Expr::value(now));
    update.filter(Column::Id.eq(account.id)).exec(identity.database.write()).await.map(drop)
}

/// Selects the credentials of an organisation, without the accounts that the platform has bound to it.
fn of_organisation(organisation: Uuid) -> Select<Entity> {
    Entity::find()
        .filter(Column::OrganisationId.eq(organisation))
        .filter(Column::CreatorId.is_not_null())
}

async fn lock(tx: &db::Transaction, organisation: Uuid, id: Uuid) -> Result<Model, Error> {
    let found = of_organisation(organisation).filter(Column::Id.eq(id)).lock(LockType::Update);
    found.one(&**tx).await?.ok_or(Error::ServiceAccountNotFound)
}

async fn authorise(
    identity: &Identity,
    caller: &Caller,
    request: CheckApiCredentialAccessRequest,
) -> Result<CheckApiCredentialAccessResponse, Error> {
    let mut client = ApplicationServiceClient::new(identity.peers.organisation(caller.auth()));
    Ok(client.check_api_credential_access(request).await.map_err(of_peer)?.into_inner())
}

/// Converts the error of a call that was made in the name of the caller, who gets its refusal.
fn of_peer(status: Status) -> Error {
    match status.code() {
        Code::InvalidArgument
        | Code::NotFound
        | Code::PermissionDenied
        | Code::FailedPrecondition
        | Code::ResourceExhausted
        | Code::Unauthenticated => Error::PeerRefusal(Box::new(status)),
        _ => Error::Peer(Box::new(status)),
    }
}

/// Returns credentials with the names of their creators.
async fn to_protos(identity: &Identity, rows: Vec<Model>) -> Result<Vec<ApiCredential>, DbErr> {
    let ids: Vec<_> = rows.iter().filter_map(|row| row.creator_id).collect();
    let creators = user::Entity::find().filter(user::Column::Id.is_in(ids));
    let creators = creators.all(identity.database.read()).await?;
    let now = identity.clock.now();
    let to_proto = |row: Model| {
        let creator = creators.iter().find(|it| Some(it.id) == row.creator_id);
        let overlap_end = row.earlier_secret_expires_at.filter(|end| *end > now);
        ApiCredential {
            id: row.id.to_string(),
            name: row.name,
            label: row.label,
            organisation_id: row.organisation_id.unwrap_or_default().to_string(),
            creator_id: row.creator_id.unwrap_or_default().to_string(),
            creator_display_name: creator.map(|it| it.display_name.clone()).unwrap_or_default(),
            created_at: Some(api::timestamp(row.created_at)),
            last_used_at: row.last_used_at.map(api::timestamp),
            earlier_secret_expires_at: overlap_end.map(api::timestamp),
            disabled: row.is_disabled,
        }
    };
    Ok(rows.into_iter().map(to_proto).collect())
}
