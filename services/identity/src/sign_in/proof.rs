use db::Transaction;
use kernel::{Time, Uuid};
use serde::{Deserialize, Serialize};

use super::{Challenge, Goal, Progress, Rules, Step};
use crate::{
    Identity,
    authenticators::changes,
    entity::{challenge as table, session, user},
    error::Error,
    sessions::methods::{Method, Methods},
};

/// The evidence that a person has proved all that is wanted of them. Only this file can make one.
pub(crate) struct Proof {
    methods: Methods,
    proved_at: Option<Time>,
    term: Option<Term>,
}

/// The times of a sign-in at a directory.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub(crate) struct Term {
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

    pub(crate) fn term(&self) -> Option<Term> {
        self.term
    }
}

/// The outcome of a challenge that has passed the gate.
pub(crate) struct Passage {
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

/// Lets a challenge pass if no step is missing. Then it is used up, and its new factor or number is stored.
///
/// The user's row must be locked.
///
/// Errors: [`Error::SecondFactorRequired`], after the transaction was committed with the challenge. So call this before
/// any change that must wait for the factor. [`Error::DirectoryRequired`] for any other way into a directory's account.
pub(crate) async fn pass(
    identity: &Identity,
    tx: Transaction,
    mut challenge: Challenge,
) -> Result<Passage, Error> {
    let begins_session = challenge.row.session_id.is_none();
    if begins_session && challenge.user.needs_directory() && challenge.progress.arrival.is_none() {
        return Err(Error::DirectoryRequired);
    }
    if challenge.step(identity) != Step::Done {
        challenge.save(&tx).await?;
        tx.commit().await?;
        return Err(Error::SecondFactorRequired(challenge.token(identity)));
    }
    if challenge.is_stored() && !table::use_one(&tx, challenge.row.id, identity.clock.now()).await?
    {
        return Err(Error::ChallengeInvalid);
    }
    let is_new = challenge.user.status == user::Status::Invited;
    let mut ended = changes::store(identity, &tx, &mut challenge).await?;
    let Progress { goal, mut methods, is_by_reset_link, proved_at, arrival, .. } =
        challenge.progress;
    if is_by_reset_link {
        methods.add(Method::ResetLink);
    }
    let term = arrival.as_ref().map(|it| it.term);
    if let Some(arrival) = arrival {
        ended.extend(arrival.apply(identity, &tx, &mut challenge.user).await?);
    }
    if goal == Goal::UseLink {
        // The call that has the link sets the password.
        methods.add(Method::Password);
    }
    Ok(Passage {
        tx,
        user: challenge.user,
        proof: Proof { methods, proved_at, term },
        ended,
        is_new,
    })
}

/// Lets a program pass with the proof of the session that has approved it. `None` if that session is too weak.
pub(crate) fn pass_program(
    rules: Rules,
    user: &user::Model,
    approver: &session::Model,
) -> Option<Proof> {
    let methods = Methods::read(&approver.methods);
    let term = approver
        .ends_at
        .map(|ends_at| Term { authenticated_at: approver.authenticated_at, ends_at });
    (methods.strength() >= rules.strength_for(user)).then_some(Proof {
        methods,
        proved_at: None,
        term,
    })
}
