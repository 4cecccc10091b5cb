use api::identity::v1::{RotateServiceAccountSecretRequest, RotateServiceAccountSecretResponse};
use kernel::{Fields, parse_id};
use service::{Caller, parse_overlap};

use super::{commit_secret, lock, require_owner};
use crate::{Identity, error::Error};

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
    let overlap = fields.read("overlap", parse_overlap(overlap.unwrap_or_default().seconds));
    let (Some(id), Some(overlap)) = (id, overlap) else { return Err(Error::Invalid(fields)) };
    require_owner(identity, caller).await?;

    let secret = kernel::random_secret();
    let tx = identity.database.begin().await?;
    let (before, _) = lock(&tx, id).await?.ok_or(Error::ServiceAccountNotFound)?;
    let after = commit_secret(identity, tx, before, &secret, overlap, caller).await?;
    Ok(RotateServiceAccountSecretResponse { service_account: Some(after.into()), secret })
}
