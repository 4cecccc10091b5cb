//! An SSO sign-in that meets an account in use asks once for the account's own password, passkey or social sign-in.
//!
//! An emailed code is no proof, because the address's next holder reads that mailbox.

use api::identity::v1::FactorChallenge;
use db::{Connection, DbErr, Transaction};
use kernel::Uuid;
use secrecy::SecretString;

use crate::{
    Identity,
    authentication::{passwords::lockout::Attempt, sessions::methods::Method, sign_in::Challenge},
    domain::required_factors::Step,
    entity::{directory_conflict, linked_identity, user},
    error::Error,
    foundation::device::Device,
};

/// Verifies the password. Anybody at the provider can begin such a challenge, so it counts like a sign-in.
pub(crate) async fn verify_password(
    identity: &Identity,
    device: &Device,
    user: &user::Model,
    password: SecretString,
) -> Result<(), Error> {
    let known = identity.known_device(device, user.id);
    let key = (user.email.as_str(), user.unlocks);
    let attempt =
        Attempt::new(&identity.cache, key, device.from, known, &identity.unlimited_networks);
    let attempt = attempt.begin().await?;
    match identity.hashing.verify(device.from, password, user.password_hash.clone()).await {
        Ok(true) => attempt.succeed().await,
        Ok(false) => return Err(attempt.fail().await),
        Err(error) => {
            attempt.refund().await;
            return Err(error);
        }
    }
    Ok(())
}

/// Counts a sign-in at a social provider as the proof. Returns false if the identity is another account's.
pub(crate) async fn prove_by_identity(
    identity: &Identity,
    token: &str,
    linked_user: Uuid,
) -> Result<bool, Error> {
    let tx = identity.database.begin().await?;
    let mut challenge = Challenge::lock(identity, &tx, token).await?;
    if challenge.step(identity) != Step::Holder || challenge.user.id != linked_user {
        return Ok(false);
    }
    challenge.progress.methods.add(Method::Social);
    challenge.save(&tx).await?;
    tx.commit().await?;
    Ok(true)
}

/// Lists the conflict of a person who can give no proof.
pub(crate) async fn give_up(
    identity: &Identity,
    tx: &Transaction,
    challenge: &Challenge,
) -> Result<(), Error> {
    let login = challenge.progress.federated_login.as_ref().ok_or(Error::StepWrong)?;
    let mut claimant = login.claimant();
    if claimant.email.is_empty() {
        claimant.email.clone_from(&login.account_email);
    }
    let conflict =
        directory_conflict::Model::new(&identity.clock, &claimant, &challenge.user, None);
    Ok(directory_conflict::store(tx, conflict).await?)
}

/// Adds the proofs that an account offers to the view of its challenge.
pub(crate) async fn describe(
    connection: &Connection,
    user: &user::Model,
    view: &mut FactorChallenge,
) -> Result<(), DbErr> {
    let links = linked_identity::of_user(user.id).all(connection).await?;
    view.social_provider_ids = links.iter().map(|link| link.provider_id.to_string()).collect();
    view.proves_holder = true;
    view.has_password = user.has_password;
    view.account_email.clone_from(&user.email);
    Ok(())
}
