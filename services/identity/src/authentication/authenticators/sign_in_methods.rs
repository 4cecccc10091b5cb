//! The sign-in methods beside the password: passkeys and linked identities. Lock the user's row for every change.

use db::{Connection, Transaction};
use kernel::Uuid;
use sea_orm::{DbErr, EntityTrait as _};

use super::{
    changes::{self, Change},
    passkey::is_undiscoverable,
};
use crate::{
    Identity,
    entity::{directory_domain, factor, linked_identity, social_provider, ticket::Purpose, user},
    foundation::{
        events::{Actor, publish_linked, publish_unlinked},
        links::revocation,
    },
};

/// Returns the passkey or linked identity that is the person's only sign-in method. They cannot remove it.
pub(crate) async fn last(
    identity: &Identity,
    connection: &Connection,
    user: &user::Model,
) -> Result<Option<Uuid>, DbErr> {
    if !user.is_passwordless() {
        return Ok(None);
    }
    let methods = usable(identity, connection, user).await?;
    Ok(if let [only] = methods.as_slice() { Some(*only) } else { None })
}

/// Returns the passkeys and linked identities with which a person who needs no directory can sign in.
pub(crate) async fn usable(
    identity: &Identity,
    connection: &Connection,
    user: &user::Model,
) -> Result<Vec<Uuid>, DbErr> {
    let mut usable = Vec::new();
    if !user.has_own_way_in() {
        return Ok(usable);
    }
    if identity.webauthn.is_some() {
        let factors = factor::of_user(connection, user.id).await?;
        let passkeys = factors.iter().filter(|it| it.kind == factor::Kind::Passkey);
        usable.extend(passkeys.filter(|it| !is_undiscoverable(it)).map(|it| it.id));
    }
    // No social provider signs in at a directory's domains.
    if directory_domain::holder(connection, user).await?.is_none() {
        let links = linked_identity::of_user(user.id).all(connection).await?;
        usable.extend(links.iter().map(|it| it.id));
    }
    Ok(usable)
}

/// Announces the new linked identity of an active account, which has an own way in from now on.
///
/// Events: `identity.user.changed.v1`, `identity.account.mail.v1`.
pub(crate) async fn announce_link(
    identity: &Identity,
    tx: &Transaction,
    user: &user::Model,
    link: &linked_identity::Model,
) -> Result<(), DbErr> {
    if user.is_passwordless() && !user.has_own_way_in() {
        let after = user::Model { passwordless_since: Some(link.created_at), ..user.clone() };
        user::save(tx, user, &after).await?;
    }
    publish_linked(identity, tx, user.id, link.id).await?;
    let provider = provider_name(tx, link).await?;
    changes::notify(identity, tx, user, Change::Linked(&provider)).await
}

/// Removes a linked identity. Open challenges end, because one may have begun with it.
///
/// Events: `identity.user.changed.v1`, `identity.account.mail.v1`.
pub(crate) async fn unlink(
    identity: &Identity,
    tx: &Transaction,
    user: &user::Model,
    link: &linked_identity::Model,
    by: Option<Actor<'_>>,
) -> Result<(), DbErr> {
    linked_identity::Entity::delete_by_id(link.id).exec(&**tx).await?;
    revocation::end_purpose(tx, user.id, Purpose::SecondFactor, identity.clock.now()).await?;
    publish_unlinked(identity, tx, user.id, link.id, by).await?;
    // A leaver's mailbox may have passed to somebody else.
    if matches!(by, Some(Actor::Directory(_))) {
        return Ok(());
    }
    let provider = provider_name(tx, link).await?;
    changes::notify(identity, tx, user, Change::Unlinked(&provider)).await
}

/// Removes all linked identities of a user, as [`unlink`] does.
///
/// Call it wherever the password is removed or distrusted. Otherwise a leaver or an intruder keeps a way in.
pub(crate) async fn remove_links(
    identity: &Identity,
    tx: &Transaction,
    user: &user::Model,
    by: Option<Actor<'_>>,
) -> Result<(), DbErr> {
    for link in linked_identity::of_user(user.id).all(&**tx).await? {
        unlink(identity, tx, user, &link, by).await?;
    }
    Ok(())
}

/// Returns the name of an identity's provider. Empty if that was deleted a moment ago.
async fn provider_name(
    connection: &Connection,
    link: &linked_identity::Model,
) -> Result<String, DbErr> {
    let provider = social_provider::Entity::find_by_id(link.provider_id).one(connection).await?;
    Ok(provider.map(|it| it.display_name).unwrap_or_default())
}
