//! A root's own directory signs in no staff. Its vouches and its MFA count only for people who use nothing outside it.
//!
//! All that can change after the provider has answered. These are remote calls, so no transaction may be open.

use std::mem;

use kernel::Uuid;
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _, sea_query::Expr};

use crate::{
    Identity,
    authentication::{
        sessions::methods::{Method, Methods},
        sign_in::Challenge,
    },
    entity::{client_session, directory, session, user},
    error::Error,
    foundation::standings::Standings,
};

/// Refuses the end of a sign-in at a root's directory if the account is staff's, or if only an outdated vouch opens it.
pub(crate) async fn require_to_end(
    identity: &Identity,
    challenge: &Challenge,
) -> Result<(), Error> {
    let Challenge { user, progress, .. } = challenge;
    let Some(login) = &progress.federated_login else { return Ok(()) };
    let Some(standings) = standings(identity, login.directory, user).await? else { return Ok(()) };
    if standings.of(user).is_none() {
        return Err(Error::AccountIsStaff);
    }
    let is_holder = login.was_linked || login.needs_proof || login.is_connecting;
    let database = identity.database.read();
    let now = identity.clock.now();
    if !is_holder && !standings.honours_vouch(database, login.directory, user, now).await? {
        return Err(Error::ChallengeInvalid);
    }
    Ok(())
}

/// Takes the provider's MFA out of `methods` if it no longer counts, and out of the person's sessions that have them.
pub(crate) async fn recheck_mfa(
    identity: &Identity,
    account: Uuid,
    methods: &mut String,
) -> Result<(), Error> {
    let mut proved = Methods::read(methods);
    if !proved.has(Method::DirectoryFactor) {
        return Ok(());
    }
    let user = user::Entity::find_by_id(account).one(identity.database.read()).await?;
    let Some(user @ user::Model { directory_id: Some(directory), .. }) = user else {
        return Ok(());
    };
    let standings = standings(identity, directory, &user).await?;
    if standings.is_none_or(|standings| standings.is_exclusive(&user)) {
        return Ok(());
    }
    proved.remove(Method::DirectoryFactor);
    let former = mem::replace(methods, proved.to_string());

    let tx = identity.database.begin().await?;
    user::lock(&tx, user.id).await?;
    let sessions = session::Entity::update_many()
        .col_expr(session::Column::Methods, Expr::value(methods.as_str()))
        .filter(session::Column::UserId.eq(user.id))
        .filter(session::Column::Methods.eq(&former));
    sessions.exec(&*tx).await?;
    let grants = client_session::Entity::update_many()
        .col_expr(client_session::Column::Methods, Expr::value(methods.as_str()))
        .filter(client_session::Column::UserId.eq(user.id))
        .filter(client_session::Column::Methods.eq(former));
    grants.exec(&*tx).await?;
    Ok(tx.commit().await?)
}

/// Returns `None` for a directory of the platform.
async fn standings(
    identity: &Identity,
    directory: Uuid,
    user: &user::Model,
) -> Result<Option<Standings>, Error> {
    let row = directory::by_id(directory).one(identity.database.read()).await?;
    let Some(root) = row.and_then(|row| row.root_id) else { return Ok(None) };
    Standings::of_one(identity, root, user.id).await.map(Some)
}
