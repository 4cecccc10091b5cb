use api::identity::v1::{AccountMail, RequestFactorResetRequest, RequestFactorResetResponse};
use kernel::{Fields, Malformed, parse_id};
use sea_orm::{ColumnTrait as _, QueryFilter as _};
use service::Caller;

use super::{reset_proposals, reset_state};
use crate::{
    Identity,
    authentication::{authenticators::changes, sessions::own_session},
    entity::{
        ticket::{self, Purpose},
        user,
    },
    error::Error,
    foundation::{links, permissions::require_manager},
};

/// Asks to remove all factors of a person who has lost them.
///
/// It takes two different people, because one can be deceived. Both need `users.manage` at the platform, unless the
/// request of an organisation counts as the first ([`reset_proposals`]). Then all addresses of the person get a link
/// that stops it for 24 hours ([`super::reset_due`]). A reset that nobody could confirm does not begin.
///
/// Events: `identity.user.changed.v1`, `identity.account.mail.v1`.
pub(crate) async fn request_reset(
    identity: &Identity,
    caller: &Caller,
    request: RequestFactorResetRequest,
) -> Result<RequestFactorResetResponse, Error> {
    let RequestFactorResetRequest { user_id } = request;
    let id = Fields::only("user_id", parse_id(&user_id))?;
    require_manager(identity, caller).await?;
    own_session(caller)?;
    if id == caller.subject {
        return Err(Fields::rejected("user_id", Malformed("another person than you")).into());
    }
    let needs_operator = reset_state::needs_operator(identity, id).await?;
    let proposals = reset_proposals::evaluate(identity, id).await?;

    let now = identity.clock.now();
    let tx = identity.database.begin().await?;
    let mut user = user::lock(&tx, id).await?.ok_or(Error::UserNotFound)?;
    if !reset_state::has_factors(&user) {
        return Err(Error::FactorNotFound);
    }
    let mut proposer = reset_proposals::first_administrator(&proposals, caller.subject);
    if let Some(first) = proposer {
        // The person may have objected before their row was locked.
        let proposal =
            reset_proposals::waiting(id, now).filter(ticket::Column::RequesterId.eq(first));
        proposer = proposal.one(&*tx).await?.map(|_| first);
    }
    if needs_operator && proposer.is_none() && reset_state::can_begin(&user, now) {
        return Err(Error::NoSecondAdministrator);
    }
    let requester = proposer.or(reset_state::requester(&user, now));
    if user.reset_due_at.is_none() && requester != Some(caller.subject) {
        let before = user.clone();
        user.reset_requester_id = requester.is_none().then_some(caller.subject);
        user.reset_requested_at = Some(now);
        if requester.is_some() {
            for link in changes::to_all_addresses(identity, &user, Purpose::KeepFactors) {
                user.reset_due_at = Some(link.expires_at);
                links::send(identity, &tx, link, AccountMail::FactorReset).await?;
            }
        }
        reset_state::save(identity, &tx, &before, &user, Some(caller)).await?;
    }
    tx.commit().await?;
    Ok(RequestFactorResetResponse { reset: reset_state::of(&user, now) })
}
