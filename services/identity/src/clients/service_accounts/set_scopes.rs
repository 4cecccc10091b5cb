use api::identity::v1::{
    ServiceAccountChange, ServiceAccountChanged, SetServiceAccountScopesRequest,
    SetServiceAccountScopesResponse,
};
use kernel::{Fields, Malformed, parse_id};
use sea_orm::{ActiveModelTrait as _, EntityTrait as _, IntoActiveModel as _};
use service::Caller;

use super::{
    begin_session, change_event, lock_unchanged, publish_event, require_operator,
    require_upgrade_for,
};
use crate::{
    Identity,
    domain::service_account_scopes,
    entity::{
        service_account::{self, Entity},
        session,
    },
    error::Error,
};

/// Replaces the scopes of a service account. Only the operator may do this.
///
/// Tokens carry their scopes, so removing one ends all tokens of the account. Adding one interrupts no client.
///
/// Event: `identity.service_account.changed.v1`.
pub(crate) async fn set_scopes(
    identity: &Identity,
    caller: &Caller,
    request: SetServiceAccountScopesRequest,
) -> Result<SetServiceAccountScopesResponse, Error> {
    let SetServiceAccountScopesRequest { id, scopes, etag } = request;
    let id = Fields::only("id", parse_id(&id))?;
    require_operator(identity, caller).await?;

    let tx = identity.database.begin().await?;
    let (before, session) = lock_unchanged(&tx, id, &etag).await?;
    let mut fields = Fields::default();
    let scopes =
        service_account_scopes::read_all(&mut fields, &scopes, before.organisation_id.is_some());
    if before.is_api_credential() && !scopes.is_empty() {
        fields.reject("scopes", Malformed("no scopes for an API credential"));
    }
    if !fields.violations().is_empty() {
        return Err(Error::Invalid(fields));
    }
    if scopes == before.scopes {
        return Ok(SetServiceAccountScopesResponse { service_account: Some(before.into()) });
    }
    let event = ServiceAccountChanged {
        added_scopes: service_account_scopes::difference(&scopes, &before.scopes),
        removed_scopes: service_account_scopes::difference(&before.scopes, &scopes),
        ..change_event(&before, ServiceAccountChange::Scopes, caller)
    };
    require_upgrade_for(&tx, &event.added_scopes).await?;
    let mut after = service_account::Model { scopes, ..before };
    let mut ended = Vec::new();
    if !event.removed_scopes.is_empty() {
        after.session_id = Some(begin_session(identity, &tx, id).await?);
        session::end(&tx, session, identity.clock.now()).await?;
        ended.push(session);
    }
    Entity::update(after.clone().into_active_model().reset_all()).exec(&*tx).await?;
    publish_event(identity, &tx, id, &event).await?;
    tx.commit().await?;
    identity.mark_ended(&ended).await;
    Ok(SetServiceAccountScopesResponse { service_account: Some(after.into()) })
}
