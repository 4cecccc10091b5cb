use api::identity::v1::{CompleteFactorChallengeRequest, CompleteFactorChallengeResponse};

use crate::{
    Identity,
    authentication::sign_in::{Challenge, completion},
    domain::required_factors::Step,
    entity::directory,
    error::Error,
    foundation::device::Device,
    sso_and_scim::{arrival, scim_provisioning::waiting_users},
};

/// [Ends a challenge](completion::end). If it has proved the holder of an account, their waiting SCIM user is bound
/// first, because that may end a deactivation.
pub(crate) async fn complete_challenge(
    identity: &Identity,
    device: Device,
    request: CompleteFactorChallengeRequest,
) -> Result<CompleteFactorChallengeResponse, Error> {
    let database = identity.database.read();
    let mut found = Challenge::find(identity, &request.challenge_token).await?;
    if let Some(login) = found.progress.federated_login.as_ref().filter(|login| login.needs_proof)
        && found.step(identity) == Step::Done
        && let Some(row) = directory::by_id(login.directory).one(database).await?
        && let account = &found.user
        && let email = login.vouched_email.as_deref()
        && let Some(user) =
            waiting_users::find_for_holder(database, &row, account, &login.subject, email).await?
    {
        waiting_users::bind_for_holder(identity, row.id, user, account.id).await;
        found = Challenge::find(identity, &request.challenge_token).await?;
    }
    let login = found.progress.federated_login.clone();
    let completed = completion::end(identity, device, request, found).await?;
    if let Some(login) = login {
        arrival::complete(identity, &login, completed.tokens.as_ref()).await;
    }
    Ok(completed)
}
