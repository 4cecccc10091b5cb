use api::{
    identity::v1::{RotateApiCredentialSecretRequest, RotateApiCredentialSecretResponse},
    organisation::v1::{ApiCredentialAction, CheckApiCredentialAccessRequest},
};
use kernel::{Fields, parse_id};
use service::{Caller, parse_overlap};

use super::{authorise, lock, to_protos};
use crate::{Identity, clients::service_accounts::commit_secret, error::Error};

/// Gives a credential a new secret, and returns it. Needs an owner who could grant all of its roles.
///
/// A role that is granted during the call counts as granted after it, because no grant depends on who has the secret.
pub(crate) async fn rotate_secret(
    identity: &Identity,
    caller: &Caller,
    request: RotateApiCredentialSecretRequest,
) -> Result<RotateApiCredentialSecretResponse, Error> {
    let RotateApiCredentialSecretRequest { organisation_id, credential_id, overlap } = request;
    let mut fields = Fields::default();
    let organisation = fields.read("organisation_id", parse_id(&organisation_id));
    let id = fields.read("credential_id", parse_id(&credential_id));
    let overlap = fields.read("overlap", parse_overlap(overlap.unwrap_or_default().seconds));
    let (Some(organisation), Some(id), Some(overlap)) = (organisation, id, overlap) else {
        return Err(Error::Invalid(fields));
    };
    let check = CheckApiCredentialAccessRequest {
        organisation_id,
        action: ApiCredentialAction::Rotate.into(),
        credential_ids: vec![credential_id],
        ..Default::default()
    };
    authorise(identity, caller, check).await?;

    let secret = kernel::random_secret();
    let tx = identity.database.begin().await?;
    let before = lock(&tx, organisation, id).await?;
    let after = commit_secret(identity, tx, before, &secret, overlap, caller).await?;
    let api_credential = to_protos(identity, vec![after]).await?.pop();
    Ok(RotateApiCredentialSecretResponse { api_credential, secret })
}
