use api::identity::v1::{CheckRecentSignInRequest, CheckRecentSignInResponse};
use service::Caller;

use super::{
    Policy,
    recent_factor_step_up::{begin_own, store},
};
use crate::{
    Identity,
    authentication::sessions::methods::Methods,
    domain::required_factors::{Goal, Step},
    entity::{former_address, former_user, scim_user},
    error::Error,
};

/// Returns the caller's account and SCIM records if they have signed in, or proved their second factor, in the last
/// five minutes.
///
/// A remembered browser does not count, and neither does a device login, which any session can approve.
///
/// Errors: [`Error::SecondFactorRequired`] with a challenge; [`Error::RecentSignInRequired`] without a second factor.
pub(crate) async fn check_recent(
    identity: &Identity,
    caller: &Caller,
    request: CheckRecentSignInRequest,
) -> Result<CheckRecentSignInResponse, Error> {
    let CheckRecentSignInRequest {} = request;
    let challenge = begin_own(identity, caller, Goal::Confirm, Policy::default()).await?;
    if challenge.step(identity) != Step::Done {
        return Err(Error::SecondFactorRequired(store(identity, challenge).await?.token(identity)));
    }
    // A new challenge has only the methods that its session has proved in the last minutes.
    if challenge.progress.methods == Methods::default() {
        return Err(Error::RecentSignInRequired);
    }
    let database = identity.database.read();
    let user = challenge.user;
    let replaced = former_user::replaced_by(database, user.id).await?;
    Ok(CheckRecentSignInResponse {
        replaced_user_ids: replaced.iter().map(|it| it.id.to_string()).collect(),
        scim_records: scim_user::records_of(database, user.id).await?,
        addresses: former_address::periods_until(database, &user, identity.clock.now()).await?,
        directory_subject: user.subject().unwrap_or_default().to_owned(),
        name_in_directory: user.directory_name.clone(),
        user: Some(user.into()),
    })
}
