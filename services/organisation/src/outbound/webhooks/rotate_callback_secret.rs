use api::organisation::v1::{RotateCallbackSecretRequest, RotateCallbackSecretResponse};
use kernel::{Fields, parse_id};
use sea_orm::ColumnTrait as _;

use crate::{
    Organisations,
    entity::{
        application::{self, Column},
        callback_rotation::next_generation,
    },
    error::Error,
    foundation::{
        application_lookup::find_managed, audit::write::Record, call::Call, writers::Update,
    },
};

/// Replaces the callback secret. The earlier one no longer signs callbacks.
///
/// Only the first answer contains the new secret: it is not stored, and a repeated request returns none.
///
/// Needs `applications.manage` at its organisation.
pub(crate) async fn rotate_callback_secret(
    service: &Organisations,
    call: &Call,
    request: RotateCallbackSecretRequest,
) -> Result<RotateCallbackSecretResponse, Error> {
    let RotateCallbackSecretRequest { id, request_id: _ } = request;
    let id = Fields::only("id", parse_id(&id))?;

    let change = service.begin(call).await?;
    let found = find_managed(&change, call, id).await?;
    let update = Update::new(application::Entity, Column::Id.eq(id), change.now)
        .set(Column::SecretGeneration, next_generation(change.now));
    let rotated =
        update.exec_without_webhook(&change).await?.pop().ok_or(Error::ApplicationNotFound)?;
    change.record(Record::of("application", id, found.organisation_id)).await?;
    // The answer is stored for repeated requests. The secret must not be stored.
    change.commit(RotateCallbackSecretResponse { callback_secret: String::new() }).await?;
    let callback_secret = rotated.callback_secret(&service.callback_key);
    Ok(RotateCallbackSecretResponse { callback_secret })
}
