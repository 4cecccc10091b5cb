use api::identity::v1::{CancelFactorResetRequest, CancelFactorResetResponse};
use sea_orm::EntityTrait;
use service::Caller;

use super::{reset_proposals, reset_state};
use crate::{
    Identity,
    entity::{
        ticket::{self, Purpose},
        user,
    },
    error::Error,
    foundation::{
        links::single_use::{find_by_token, require_pending},
        permissions::own_or_managed,
    },
};

/// Stops the removal of a person's factors.
///
/// Needs the emailed link, the person's own token, or `users.manage` at the platform. Event:
/// `identity.user.changed.v1`.
pub(crate) async fn cancel_reset(
    identity: &Identity,
    caller: Option<Caller>,
    request: CancelFactorResetRequest,
) -> Result<CancelFactorResetResponse, Error> {
    let CancelFactorResetRequest { user_id, link_token } = request;
    let caller = caller.filter(|_| link_token.is_empty());
    let mut link = None;
    let id = match &caller {
        Some(caller) => own_or_managed(identity, caller, &user_id).await?,
        None => {
            let found = find_by_token(identity, &link_token, &[Purpose::KeepFactors]).await?;
            link = Some(found.id);
            found.user_id.ok_or(Error::LinkInvalid)?
        }
    };

    let now = identity.clock.now();
    let tx = identity.database.begin().await?;
    let user = user::lock(&tx, id).await?.ok_or(Error::UserNotFound)?;
    if let Some(link) = link {
        let link = ticket::Entity::find_by_id(link).one(&*tx).await?;
        require_pending(&link.ok_or(Error::LinkInvalid)?, now)?;
    }
    if reset_state::of(&user, now).is_some()
        || reset_proposals::waiting(id, now).one(&*tx).await?.is_some()
    {
        let after = reset_state::end(&tx, &user, now).await?;
        reset_state::save(identity, &tx, &user, &after, caller.as_ref()).await?;
    }
    tx.commit().await?;
    Ok(CancelFactorResetResponse {})
}
