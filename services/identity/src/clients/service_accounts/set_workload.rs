use api::identity::v1::{
    ServiceAccountChange, ServiceAccountChanged, SetServiceAccountWorkloadRequest,
    SetServiceAccountWorkloadResponse,
};
use kernel::{Fields, Malformed, parse_id};
use sea_orm::{ActiveModelTrait as _, EntityTrait as _, IntoActiveModel as _};
use service::Caller;

use super::{
    begin_session, change_event, lock_unchanged, publish_event, require_operator, workload,
};
use crate::{
    Identity,
    entity::{
        service_account::{self, Entity},
        session,
    },
    error::Error,
};

/// Binds a service account to a workload, or removes its binding. Only the operator may do this.
///
/// A former workload loses its tokens at once. A first binding interrupts no client that has the secret.
///
/// Event: `identity.service_account.changed.v1`.
pub(crate) async fn set_workload(
    identity: &Identity,
    caller: &Caller,
    request: SetServiceAccountWorkloadRequest,
) -> Result<SetServiceAccountWorkloadResponse, Error> {
    let SetServiceAccountWorkloadRequest { id, workload_issuer, workload_subject, etag } = request;
    let mut fields = Fields::default();
    let id = fields.read("id", parse_id(&id));
    workload::check_binding(identity, &mut fields, &workload_issuer, &workload_subject);
    let (Some(id), []) = (id, fields.violations()) else { return Err(Error::Invalid(fields)) };
    require_operator(identity, caller).await?;

    let tx = identity.database.begin().await?;
    let (before, session) = lock_unchanged(&tx, id, &etag).await?;
    // The root's owners would not see a workload, and a new secret would not lock it out.
    if before.is_api_credential() && !workload_issuer.is_empty() {
        let expected = Malformed("no workload for an API credential");
        return Err(Error::Invalid(Fields::rejected("workload_issuer", expected)));
    }
    let mut after = service_account::Model { workload_issuer, workload_subject, ..before.clone() };
    if after == before {
        return Ok(SetServiceAccountWorkloadResponse { service_account: Some(before.into()) });
    }
    let mut ended = Vec::new();
    if !before.workload_issuer.is_empty() {
        after.session_id = Some(begin_session(identity, &tx, id).await?);
        session::end(&tx, session, identity.clock.now()).await?;
        ended.push(session);
    }
    Entity::update(after.clone().into_active_model().reset_all()).exec(&*tx).await?;
    let event = ServiceAccountChanged {
        workload_issuer: after.workload_issuer.clone(),
        workload_subject: after.workload_subject.clone(),
        ..change_event(&after, ServiceAccountChange::Workload, caller)
    };
    publish_event(identity, &tx, id, &event).await?;
    tx.commit().await?;
    identity.mark_ended(&ended).await;
    Ok(SetServiceAccountWorkloadResponse { service_account: Some(after.into()) })
}
