use api::identity::v1::{ReceiveSamlResponseRequest, ReceiveSamlResponseResponse};
use kernel::{Fields, parse_id};
use saml::{Expected, Refusal};

use super::{certificates, provider_hash, request_id, rollover, service};
use crate::{
    Identity,
    entity::directory,
    error::Error,
    sso_and_scim::directories::{
        find_by_id,
        pending_authorisation::{PendingAuthorisation, SamlAnswer},
    },
};

/// Verifies a provider's response, and keeps the outcome for the browser that began. Each request is answered once.
///
/// A response whose `RelayState` is not one of ours is unsolicited. It is not read, and the answer has no `state`.
pub(crate) async fn receive_response(
    identity: &Identity,
    request: ReceiveSamlResponseRequest,
) -> Result<ReceiveSamlResponseResponse, Error> {
    let ReceiveSamlResponseRequest { directory_id, saml_response, relay_state } = request;
    let id = Fields::only("directory_id", parse_id(&directory_id))?;
    if identity.directories.state_key.open(&relay_state).is_none() {
        return Ok(ReceiveSamlResponseResponse::default());
    }
    let row = directory::by_id(id).one(identity.database.read()).await?;
    let row = row.filter(|row| row.is_saml).ok_or(Error::ChallengeInvalid)?;
    let state = PendingAuthorisation::answer(identity, &relay_state, id, async |pending| {
        let answer = verify(identity, &row, pending, saml_response.clone()).await?;
        if answer.outcome != Err(Refusal::UnknownKey) {
            return Ok(answer);
        }
        rollover::after_unknown_key(identity, &row).await;
        let renewed = find_by_id(identity, id).await?;
        match renewed.saml_certificates == row.saml_certificates {
            true => Ok(answer),
            false => verify(identity, &renewed, pending, saml_response).await,
        }
    });
    Ok(ReceiveSamlResponseResponse { state: state.await? })
}

/// A large response takes too long for a thread that serves other calls. The call's deadline ends the wait for a permit.
async fn verify(
    identity: &Identity,
    row: &directory::Model,
    pending: &PendingAuthorisation,
    response: String,
) -> Result<SamlAnswer, Error> {
    let expected = Expected {
        issuer: row.issuer().to_owned(),
        certificates: certificates(row),
        service: service(identity, row.id),
        request_id: request_id(identity, pending),
        now: identity.clock.now(),
    };
    let permit = identity.directories.saml_verifications.clone().acquire_owned().await;
    let task = tokio::task::spawn_blocking(move || {
        let _permit = permit;
        saml::verify(&response, &expected)
    });
    let outcome = task.await.map_err(|error| Error::Internal(error.to_string()))?;
    Ok(SamlAnswer { outcome, provider_hash: provider_hash(row) })
}
