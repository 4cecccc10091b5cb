//! A root's own directory binds an account in use only once its holder has seen who will manage it.
//!
//! Under *Require SSO*, refusing would lock them out of their other organisations. So they can leave that root instead,
//! also after their own password or a reset link: the root's provider may not know them.

use api::{
    identity::v1::FactorChallenge,
    organisation::v1::{LeaveRootRequest, membership_service_client::MembershipServiceClient},
};
use db::DbErr;
use kernel::Uuid;
use tonic::Code;

use crate::{
    Identity,
    authentication::sign_in::Challenge,
    domain::required_factors::{Goal, Step},
    entity::{directory, user},
    error::Error,
    foundation::{links::single_use, standings},
};

/// Adds the names of the roots to the view of a challenge. No transaction may be open.
pub(crate) async fn describe(
    identity: &Identity,
    challenge: &Challenge,
    view: &mut FactorChallenge,
) -> Result<(), Error> {
    let user = challenge.user.id;
    let answer =
        standings::ask(identity, root_of(identity, challenge).await?, &[user], true).await?;
    view.managing_root_name = answer.root_name;
    view.other_organisation_names = answer
        .standings
        .into_values()
        .flat_map(|standing| standing.other_organisation_names)
        .collect();
    view.proves_holder = challenge.progress.federated_login.is_some();
    view.may_leave_root = challenge.progress.policy.requires_sso;
    Ok(())
}

/// Ends the person's memberships in the directory's root, and the challenge. They then sign in as they did before.
pub(crate) async fn leave_root(identity: &Identity, token: &str) -> Result<(), Error> {
    let challenge = Challenge::find(identity, token).await?;
    if challenge.step(identity) != Step::Consent || !challenge.progress.policy.requires_sso {
        return Err(Error::StepWrong);
    }
    let request = LeaveRootRequest {
        root_id: root_of(identity, &challenge).await?.to_string(),
        user_id: challenge.user.id.to_string(),
    };
    let peer = identity.peers.organisation(identity.own_auth("clients.read")?);
    MembershipServiceClient::new(peer).leave_root(request).await.map_err(|status| match status
        .code()
    {
        Code::FailedPrecondition => Error::PeerRefusal(Box::new(status)),
        _ => Error::Peer(Box::new(status)),
    })?;
    let tx = identity.database.begin().await?;
    single_use::use_one(&tx, challenge.row.id, identity.clock.now()).await?;
    Ok(tx.commit().await?)
}

/// Returns true if only a root's *Require SSO* refuses a person, whose account its directory has not bound.
pub(crate) async fn may_leave_instead(
    connection: &db::Connection,
    challenge: &Challenge,
) -> Result<bool, Error> {
    let Challenge { user, progress, .. } = challenge;
    let is_own_way = match progress.goal {
        Goal::SignIn => user.has_own_way_in(),
        // The link resets a password.
        Goal::UseLink => user.status == user::Status::Active && !user.needs_directory(),
        _ => false,
    };
    Ok(is_own_way
        && progress.enrolment_link.is_none()
        && is_free_to_leave(connection, user).await?)
}

/// Returns true if the address has a root's own directory, which has not bound the account.
pub(crate) async fn is_free_to_leave(
    connection: &db::Connection,
    user: &user::Model,
) -> Result<bool, DbErr> {
    let found = directory::owner_of_domain(connection, user.domain()).await?;
    Ok(found.is_some_and(|(id, root)| root.is_some() && !user.is_bound_to(id)))
}

async fn root_of(identity: &Identity, challenge: &Challenge) -> Result<Uuid, Error> {
    let database = identity.database.read();
    let root = match &challenge.progress.federated_login {
        Some(login) => {
            directory::by_id(login.directory).one(database).await?.and_then(|row| row.root_id)
        }
        None => directory::owner_of_domain(database, challenge.user.domain())
            .await?
            .and_then(|(_, root)| root),
    };
    root.ok_or(Error::ChallengeInvalid)
}
