use api::identity::v1::{VouchForAccountsRequest, VouchForAccountsResponse};
use kernel::{Fields, Uuid, parse_id};
use service::{Caller, batch};

use super::{changes::Change, claims::Claims};
use crate::{
    Identity,
    entity::{directory_conflict::vouches::address_hash, directory_domain},
    error::Error,
    foundation::{
        directory_managers::{Manager, find_managed},
        standings::Standings,
    },
    sso_and_scim::scim_provisioning::waiting_users,
};

/// Opens accounts to the people who want them, or else to their addresses. Needs a manager.
///
/// Each account has its own transaction, and a repeated call skips those that are done.
///
/// Events: `identity.user.changed.v1`, `identity.session.logout.v1`.
pub(crate) async fn vouch(
    identity: &Identity,
    caller: &Caller,
    request: VouchForAccountsRequest,
) -> Result<VouchForAccountsResponse, Error> {
    let VouchForAccountsRequest { directory_id, vouches } = request;
    batch::require_at_most(&vouches, batch::MAX_REQUESTS)?;
    let mut fields = Fields::default();
    let directory = fields.read("directory_id", parse_id(&directory_id));
    let ids = vouches.iter().enumerate();
    let ids = ids
        .map(|(index, it)| fields.read(format!("vouches[{index}].user_id"), parse_id(&it.user_id)));
    let ids = Vec::from_iter(ids.flatten());
    let (Some(directory), []) = (directory, fields.violations()) else {
        return Err(Error::Invalid(fields));
    };
    let (row, manager) = find_managed(identity, caller, directory).await?;
    manager.require_on(&row)?;
    let limits = Standings::limiting(identity, manager, &row, &ids).await?;

    let mut skipped_user_ids = Vec::new();
    for (id, wanted) in ids.into_iter().zip(vouches) {
        if !open(identity, (caller, manager), limits.as_ref(), directory, id, &wanted.etag).await? {
            skipped_user_ids.push(wanted.user_id);
        }
    }
    Ok(VouchForAccountsResponse { skipped_user_ids })
}

/// Returns false if the account or its claims are not as they were listed, or if several people want it.
///
/// With `limits`, it must also be the root's alone.
async fn open(
    identity: &Identity,
    by: (&Caller, Manager),
    limits: Option<&Standings>,
    directory: Uuid,
    id: Uuid,
    etag: &str,
) -> Result<bool, Error> {
    let tx = identity.database.begin().await?;
    let Some(mut change) = Change::lock(identity, &tx, by, directory, id).await? else {
        return Ok(false);
    };
    if limits.is_some_and(|limits| !limits.is_own(directory, &change.account)) {
        return Ok(false);
    }
    let domains = directory_domain::of(&tx, directory).await?;
    let claims = Claims::read(&tx, directory, &domains, vec![change.account.clone()]).await?.pop();
    let claims = claims.filter(|claims| claims.etag() == etag && !claims.is_contested(directory));
    let Some(Claims { account, sign_ins, users }) = claims else { return Ok(false) };
    let user = users.first();
    if let Some((_, user)) = user {
        change.vouch_for_user(user.hash(), &user.id).await?;
    }
    if let Some(sign_in) = sign_ins.first() {
        change.vouch_for_subject(sign_in.hash()).await?;
    } else if user.is_none() {
        change.vouch(address_hash(true, &account.email)).await?;
        change.vouch(address_hash(false, &account.email)).await?;
    }
    let ended = change.finish().await?;
    tx.commit().await?;
    identity.mark_ended(&ended).await;
    if let Some((user, _)) = user {
        waiting_users::match_user(identity, directory, *user).await?;
    }
    Ok(true)
}
