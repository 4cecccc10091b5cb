//! Step-up authentication of an existing session: a policy has become stricter, or a call needs a recent factor.

use db::Transaction;
use kernel::{Strength, Time, Uuid};
use sea_orm::{ColumnTrait, EntityTrait, QueryFilter, QueryOrder, sea_query::Expr};
use service::Caller;

use super::{Challenge, ChallengeProgress, Policy, Proof, sso};
use crate::{
    Identity,
    authentication::sessions::{
        RECENT_PROOF_LIFETIME,
        methods::{Method, Methods},
        own_session,
    },
    domain::required_factors::{Goal, Step, needs_set_up},
    entity::{session, ticket, user},
    error::Error,
};

/// The methods that only the sign-in proves. A session keeps them, but they are as old as it is.
const FIRST_METHODS: [Method; 4] =
    [Method::Password, Method::Directory, Method::DirectoryFactor, Method::Social];

/// Unanswered MFA challenges of one kind in one session. A client may retry a refused call for ever.
const MAX_UNANSWERED: usize = 20;

/// Requires that a session has proved all that its person needs now.
///
/// Errors: [`Error::SecondFactorRequired`] with a challenge that strengthens the session.
/// [`Error::RefreshTokenInvalid`] if it has ended, because it began without SSO ([`sso::required`]).
pub(crate) async fn require_strength(
    identity: &Identity,
    session: &session::Model,
    user: &user::Model,
) -> Result<(), Error> {
    let proved = Methods::read(&session.methods).strength();
    // A strong session meets every MFA policy, so it refreshes even while the organisation service is unavailable.
    let policy = match proved {
        Strength::Strong => None,
        _ => Some(Policy::fetch(identity, user.id, None).await?),
    };
    let lacks_sso = match policy {
        _ if session.ends_at.is_some() => false,
        Some(policy) => sso::required::applies(identity.database.read(), policy, user).await?,
        None => sso::required::fetch(identity, user).await?,
    };
    if lacks_sso {
        sso::required::end_other_sessions(identity, user.id).await?;
        return Err(Error::RefreshTokenInvalid);
    }
    let policy = policy.unwrap_or_default();
    if proved >= policy.strength_for(user) {
        return Ok(());
    }
    let challenge = begin(identity, session, user.clone(), Goal::Strengthen, policy);
    Err(Error::SecondFactorRequired(store(identity, challenge).await?.token(identity)))
}

/// Requires that the caller has proved their second factor in the last five minutes, if they have one. Returns their
/// policy. A passwordless person without one needs an emailed code.
///
/// Errors: [`Error::SecondFactorRequired`] with the challenge for that.
pub(crate) async fn require_recent_factor(
    identity: &Identity,
    caller: &Caller,
) -> Result<Policy, Error> {
    let challenge = begin_own(identity, caller, Goal::Confirm, Policy::default()).await?;
    if challenge.step(identity) == Step::Done {
        return Ok(challenge.progress.policy);
    }
    Err(Error::SecondFactorRequired(store(identity, challenge).await?.token(identity)))
}

/// Creates a challenge for the caller's session, with the person's policy and `more`.
pub(crate) async fn begin_own(
    identity: &Identity,
    caller: &Caller,
    goal: Goal,
    more: Policy,
) -> Result<Challenge, Error> {
    let signed_in = identity.find_signed_in(own_session(caller)?).await?;
    let (session, user) = signed_in.ok_or(Error::TokenInvalid)?;
    let policy = Policy::fetch(identity, user.id, None).await?.and(more);
    Ok(begin(identity, &session, user, goal, policy))
}

/// Creates a challenge for a session. The methods that the session has proved in the last minutes count.
fn begin(
    identity: &Identity,
    session: &session::Model,
    user: user::Model,
    goal: Goal,
    policy: Policy,
) -> Challenge {
    let now = identity.clock.now();
    let is_recent = |time: Time| now < time + RECENT_PROOF_LIFETIME;
    let proved = Methods::read(&session.methods);
    let mut progress =
        ChallengeProgress { goal, policy: policy.after(&proved), ..ChallengeProgress::default() };
    if session.proved_at.is_some_and(is_recent) {
        progress.proved_at = session.proved_at;
        // An application that asks for a second factor wants more than the link that began the session.
        progress.methods =
            if goal == Goal::Strengthen { proved.for_applications() } else { proved };
        progress.is_by_reset_link = progress.methods.has(Method::ResetLink);
        progress.methods.remove(Method::ResetLink);
        if !is_recent(session.signed_in_at()) {
            FIRST_METHODS.into_iter().for_each(|it| progress.methods.remove(it));
        }
    }
    let mut challenge = Challenge::new(identity, user, progress);
    challenge.row.session_id = Some(session.id);
    challenge
}

/// Stores a new challenge, unless its session has begun the same one in the last minutes. So two tabs share it.
///
/// A challenge for a new factor or number is never shared: a copy of the session could read the secret of the new app.
pub(crate) async fn store(identity: &Identity, mut new: Challenge) -> Result<Challenge, Error> {
    use ticket::Column;
    let of_session = ticket::Entity::find()
        .filter(Column::UserId.eq(new.user.id))
        .filter(Column::SessionId.eq(new.row.session_id))
        .filter(Column::UsedAt.is_null())
        .order_by_desc(Column::Id);
    if new.progress.goal != Goal::ChangePhone
        && !needs_set_up(&new.progress.facts(identity, &new.user))
    {
        let recent = of_session
            .clone()
            .filter(Column::CreatedAt.gt(identity.clock.now() - RECENT_PROOF_LIFETIME));
        for row in recent.all(identity.database.read()).await? {
            let progress = Challenge::progress_of(&row)?;
            if progress.goal == new.progress.goal && progress.policy == new.progress.policy {
                return Ok(Challenge { row, user: new.user, progress });
            }
        }
    }

    let tx = identity.database.begin().await?;
    new.save(&tx).await?;
    let unanswered = of_session.filter(Column::State.eq(&new.row.state)).all(&*tx).await?;
    if let Some(surplus) = unanswered.get(MAX_UNANSWERED..).filter(|it| !it.is_empty()) {
        let surplus = Column::Id.is_in(surplus.iter().map(|row| row.id));
        ticket::Entity::delete_many().filter(surplus).exec(&*tx).await?;
    }
    tx.commit().await?;
    Ok(new)
}

/// Gives a session the second factors of a proof, in place of its earlier ones. The user's row must be locked.
///
/// The earlier ones go, because they would look recent.
pub(crate) async fn add_proof(tx: &Transaction, id: Uuid, proof: &Proof) -> Result<(), Error> {
    let session =
        session::Entity::find_by_id(id).one(&**tx).await?.ok_or(Error::ChallengeInvalid)?;
    let earlier = Methods::read(&session.methods);
    let mut methods = proof.methods().clone();
    let has_factor = methods.strength() >= Strength::Code;
    methods.take_over(&earlier, &FIRST_METHODS);
    if !has_factor || methods.strength() < earlier.strength() {
        return Ok(());
    }
    session::Entity::update_many()
        .col_expr(session::Column::Methods, Expr::value(methods.to_string()))
        .col_expr(session::Column::ProvedAt, Expr::value(proof.proved_at()))
        .filter(session::Column::Id.eq(id))
        .exec(&**tx)
        .await?;
    Ok(())
}

/// Takes the second factors from a session, because the person has removed their last strong factor.
pub(crate) async fn clear_factors(tx: &Transaction, id: Uuid) -> Result<(), Error> {
    let session = session::Entity::find_by_id(id).one(&**tx).await?.ok_or(Error::TokenInvalid)?;
    let mut methods = Methods::default();
    // A session that began with a passkey has proved no password.
    methods.take_over(&Methods::read(&session.methods), &FIRST_METHODS);
    let update = session::Entity::update_many()
        .col_expr(session::Column::Methods, Expr::value(methods.to_string()));
    update.filter(session::Column::Id.eq(id)).exec(&**tx).await?;
    Ok(())
}
