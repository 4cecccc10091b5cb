use api::operations::v1::{RotateResourceSecretsRequest, RotateResourceSecretsResponse};
use db::resource_keys::raise_secret_version;
use kernel::{AuditAction, Duration, Fields, parse_chosen_secret};
use sea_orm::{IntoActiveModel as _, QuerySelect as _, entity::prelude::*, sea_query::LockType};

use super::{chosen_credentials::parse_callback_secret, client_secret};
use crate::{
    Organisations,
    entity::{
        application::{self, Column, hash_client_secret},
        callback_rotation::{self, CallbackSecret, next_generation, xor},
        root_deletion,
    },
    error::Error,
    foundation::{
        audit::write::Record,
        call::Call,
        change::Change,
        resource_keys::{APPLICATION, require_operator},
        writers::Update,
    },
};

/// Compares the secrets of a file with an application's. With a higher version, it rotates to those that differ.
///
/// Only the operator may do this.
pub(crate) async fn rotate_secrets(
    service: &Organisations,
    call: &Call,
    request: RotateResourceSecretsRequest,
) -> Result<RotateResourceSecretsResponse, Error> {
    let (_, id, overlap) = service::parse_rotation(&request, &[APPLICATION])?;

    let change = service.begin(call).await?;
    require_operator(&change, call, change.now).await?;
    let locked = application::Entity::find_by_id(id).lock(LockType::NoKeyUpdate);
    let found = locked.one(change.connection()).await?.ok_or(Error::ApplicationNotFound)?;
    let previous_version = raise_secret_version(&change, id, request.secret_version).await?;
    let is_due = request.secret_version > previous_version;
    if is_due && root_deletion::covers(&change, found.organisation_id).await? {
        return Err(Error::DeletionScheduled);
    }
    let mut differing_secrets = Vec::new();

    let given = &request.client_secret;
    if !given.is_empty() && found.client_secret_hash != Some(hash_client_secret(given)) {
        differing_secrets.push("client_secret".to_owned());
        if is_due {
            let secret = Fields::only("client_secret", parse_chosen_secret(given))?;
            client_secret::replace(&change, &found, &secret, overlap).await?;
        }
    }

    let first = found.chosen_callback_secret.as_deref();
    let (current, _) =
        callback_rotation::secrets(&change, found.callback_seed(), first, change.now).await?;
    let given = parse_callback_secret(&request.callback_secret);
    let is_same = given.as_ref().is_ok_and(|it| current.keys(&service.callback_key).contains(it));
    if !request.callback_secret.is_empty() && !is_same {
        differing_secrets.push("callback_secret".to_owned());
        if is_due {
            let secret = Fields::only("callback_secret", given)?;
            replace_callback_secret(&change, current, &secret, overlap).await?;
        }
    }
    let answer = RotateResourceSecretsResponse { previous_version, differing_secrets };
    change.commit_unless(request.validate_only, answer).await
}

async fn replace_callback_secret(
    change: &Change<'_>,
    earlier: CallbackSecret,
    secret: &[u8],
    overlap: Duration,
) -> Result<(), Error> {
    let id = earlier.seed.id;
    let update = Update::new(application::Entity, Column::Id.eq(id), change.now)
        .set(Column::SecretGeneration, next_generation(change.now));
    let rotated =
        update.exec_without_webhook(change).await?.pop().ok_or(Error::ApplicationNotFound)?;
    let row = callback_rotation::Model {
        application_id: id,
        generation: rotated.secret_generation,
        secret: xor(change.service.callback_key.secret(rotated.callback_seed()), secret).to_vec(),
        earlier_generation: earlier.seed.generation,
        earlier_secret: earlier.chosen,
        earlier_expires_at: (!overlap.is_zero()).then_some(change.now + overlap),
    };
    callback_rotation::Entity::delete_by_id(id).exec(change.connection()).await?;
    let insert = callback_rotation::Entity::insert(row.into_active_model());
    insert.exec_without_returning(change.connection()).await?;
    let record = Record::of(APPLICATION, id, rotated.organisation_id);
    Ok(change.record(record.action(AuditAction::ApplicationsRotateCallbackSecret)).await?)
}
