use api::identity::v1::{
    RotateServiceAccountSecretRequest, RotateServiceAccountSecretResponse, ServiceAccountChange,
};
use kernel::{Duration, Fields, Malformed, parse_id};
use sea_orm::{ActiveModelTrait as _, EntityTrait as _, IntoActiveModel as _};
use service::Caller;

use super::{begin_session, hash, lock, new_secret, publish_change, require_owner};
use crate::{
    Identity,
    entity::{
        service_account::{self, Entity},
        session,
    },
    error::Error,
};

/// Time for which a service account's earlier secret stays valid after a rotation.
const MAX_OVERLAP: Duration = Duration::days(30);

/// Gives a service account a new secret, and returns it. Only the platform owner may do this.
///
/// The earlier secret stays valid for the chosen time. Without such a time, it and all tokens of the account
/// are invalid at once, because it may have been stolen.
pub(crate) async fn rotate_secret(
    identity: &Identity,
    caller: &Caller,
    request: RotateServiceAccountSecretRequest,
) -> Result<RotateServiceAccountSecretResponse, Error> {
    let RotateServiceAccountSecretRequest { id, overlap } = request;
    let mut fields = Fields::default();
    let id = fields.read("id", parse_id(&id));
    let overlap =
        Duration::seconds(overlap.map_or(0, |overlap| overlap.seconds).clamp(-1, 1 << 40));
    let overlap = match overlap >= Duration::zero() && overlap <= MAX_OVERLAP {
        true => Ok(overlap),
        false => Err(Malformed("0 to 30 days")),
    };
    let overlap = fields.read("overlap", overlap);
    let (Some(id), Some(overlap)) = (id, overlap) else { return Err(Error::Invalid(fields)) };
    require_owner(identity, caller).await?;

    let (secret, now) = (new_secret()?, identity.clock.now());
    let tx = identity.database.begin().await?;
    let (before, session) = lock(&tx, id).await?.ok_or(Error::ServiceAccountNotFound)?;
    let mut after = service_account::Model { secret_hash: hash(&secret), ..before.clone() };
    let mut ended = Vec::new();
    if overlap.is_zero() {
        (after.earlier_secret_hash, after.earlier_secret_expires_at) = (None, None);
        after.session_id = Some(begin_session(identity, &tx, id).await?);
        session::end(&tx, session, now).await?;
        ended.push(session);
    } else {
        after.earlier_secret_hash = Some(before.secret_hash);
        after.earlier_secret_expires_at = Some(now + overlap);
    }
    Entity::update(after.clone().into_active_model().reset_all()).exec(&*tx).await?;
    publish_change(identity, &tx, &after, ServiceAccountChange::SecretRotated, caller).await?;
    tx.commit().await?;
    identity.mark_ended(&ended).await;
    Ok(RotateServiceAccountSecretResponse { service_account: Some(after.into()), secret })
}
