//! The MFA check that every route to a session passes.

use api::identity::v1::UserChange;
use db::Transaction;
use kernel::{Time, Uuid};
use serde::{Deserialize, Serialize};

use super::{Challenge, ChallengeProgress, Policy, grounds, sso::consent, unverified_addresses};
use crate::{
    Identity,
    authentication::{
        authenticators::changes::{self, Change},
        sessions::methods::{Method, Methods},
    },
    domain::required_factors::{Goal, Step},
    entity::{session, user},
    error::Error,
    foundation::{events::publish_names, links::single_use},
};

/// The evidence that a person has proved all that their policy requires. Only this file can make one.
pub(crate) struct Proof {
    methods: Methods,
    proved_at: Option<Time>,
    upstream_session: Option<UpstreamSession>,
    social_sign_in_at: Option<Time>,
}

/// The times of an SSO sign-in.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub(crate) struct UpstreamSession {
    /// `None` if the directory does not say when the person has signed in.
    pub authenticated_at: Option<Time>,
    /// The latest end of all sessions and tokens that rest on it.
    pub ends_at: Time,
}

impl Proof {
    pub(crate) fn methods(&self) -> &Methods {
        &self.methods
    }

    /// Returns the time of the proof. `None` if another session or a remembered browser stands for it.
    pub(crate) fn proved_at(&self) -> Option<Time> {
        self.proved_at
    }

    /// Returns the time of the sign-in at a directory or a social provider, if that is known.
    pub(crate) fn authenticated_at(&self) -> Option<Time> {
        self.upstream_session.and_then(|it| it.authenticated_at).or(self.social_sign_in_at)
    }

    pub(crate) fn upstream_session(&self) -> Option<UpstreamSession> {
        self.upstream_session
    }
}

/// The outcome of a challenge that is done.
pub(crate) struct Authenticated {
    /// The transaction, to go on with.
    pub tx: Transaction,
    /// The user, with the changes of the challenge.
    pub user: user::Model,
    pub proof: Proof,
    /// The sessions that these changes have ended.
    pub ended: Vec<Uuid>,
    /// True if the account was not in use before.
    pub is_new: bool,
}

/// Authenticates a person if their challenge lacks no step. Then it is used up, and its new factor or number is stored.
///
/// That also verifies an unverified address. The user's row must be locked.
///
/// Errors: [`Error::SecondFactorRequired`], after the transaction was committed with the challenge. So call this before
/// any change that must wait for the factor. For a new session, also those of [`grounds::require_way_in`].
pub(crate) async fn authenticate(
    identity: &Identity,
    tx: Transaction,
    mut challenge: Challenge,
) -> Result<Authenticated, Error> {
    if challenge.row.session_id.is_none() {
        match grounds::require_way_in(&tx, &challenge).await {
            Err(Error::DirectoryRequired)
                if consent::may_leave_instead(&tx, &challenge).await? =>
            {
                challenge.progress.may_only_leave = true;
            }
            outcome => outcome?,
        }
    }
    if challenge.step(identity) != Step::Done {
        challenge.save(&tx).await?;
        tx.commit().await?;
        return Err(Error::SecondFactorRequired(challenge.token(identity)));
    }
    if challenge.is_stored()
        && !single_use::use_one(&tx, challenge.row.id, identity.clock.now()).await?
    {
        return Err(Error::ChallengeInvalid);
    }
    let is_new = challenge.user.is_new();
    unverified_addresses::verify(identity, &tx, &mut challenge).await?;
    let mut ended = store_factors(identity, &tx, &mut challenge).await?;
    let is_passwordless = challenge.progress.is_passwordless;
    let ChallengeProgress {
        goal,
        mut methods,
        is_by_reset_link,
        proved_at,
        federated_login,
        social_login,
        ..
    } = challenge.progress;
    if is_by_reset_link {
        methods.add(Method::ResetLink);
    }
    let upstream_session = federated_login.as_ref().map(|it| it.upstream_session);
    let social_sign_in_at = social_login
        .as_ref()
        .and_then(|it| if it.needs_factor { proved_at } else { it.authenticated_at });
    if let Some(social_login) = social_login {
        social_login.apply(identity, &tx, &mut challenge.user).await?;
    }
    if let Some(federated_login) = federated_login {
        ended.extend(federated_login.apply(identity, &tx, &mut challenge.user).await?);
    }
    if goal == Goal::UseLink && !is_passwordless {
        // The call that has the link sets the password.
        methods.add(Method::Password);
    }
    Ok(Authenticated {
        tx,
        user: challenge.user,
        proof: Proof { methods, proved_at, upstream_session, social_sign_in_at },
        ended,
        is_new,
    })
}

/// Authenticates a device login with the proof of the session that has approved it. `None` if that session is too weak.
pub(crate) fn authenticate_device(
    policy: Policy,
    user: &user::Model,
    approver: &session::Model,
) -> Option<Proof> {
    let methods = Methods::read(&approver.methods);
    let upstream_session = approver
        .ends_at
        .map(|ends_at| UpstreamSession { authenticated_at: approver.authenticated_at, ends_at });
    (methods.strength() >= policy.strength_for(user)).then_some(Proof {
        methods,
        proved_at: None,
        upstream_session,
        social_sign_in_at: None,
    })
}

/// Stores the number and the factor that the person has entered in a challenge. Returns the sessions that have ended.
///
/// The first strong factor ends the other sessions, because a thief of the password may have one.
async fn store_factors(
    identity: &Identity,
    tx: &Transaction,
    challenge: &mut Challenge,
) -> Result<Vec<Uuid>, Error> {
    let Challenge { row, user, progress } = challenge;
    let before = user.clone();
    if let Some(phone) = progress.phone.take() {
        if progress.is_phone_confirmed {
            user.confirmed_phone.clone_from(&phone);
        } else if phone != user.phone {
            user.confirmed_phone.clear();
        }
        user.phone = phone;
    }
    user.first_factor_at =
        user.first_factor_at.or(progress.new_factors.first().map(|it| it.created_at));
    if *user != before {
        user.updated_at = user.updated_at.max(identity.clock.now());
        user::save(tx, &before, user).await?;
    }

    if user.confirmed_phone != before.confirmed_phone {
        changes::announce(identity, tx, user, Change::Phone, None).await?;
    }
    if user.phone != before.phone && user.status == user::Status::Active {
        publish_names(identity, tx, UserChange::Updated, user.id, vec!["phone".to_owned()], None)
            .await?;
    }
    if let Some(added) = progress.new_factors.first() {
        changes::insert(tx, &progress.new_factors).await?;
        changes::announce(identity, tx, user, Change::Added(&added.display_name), None).await?;
    }
    if user.has_strong_factor() == before.has_strong_factor() {
        return Ok(Vec::new());
    }
    Ok(identity.end_sessions(tx, user.id, row.session_id).await?)
}
