//! The rules that a join link passes on to its invitations. Nobody has chosen their invitees.

mod exclusions;

use std::collections::HashMap;

use kernel::{Duration, Time, Uuid};
use sea_orm::{QuerySelect as _, entity::prelude::*, sea_query::LockType};

pub(crate) use self::exclusions::admit_until;
use crate::{
    Organisations,
    domain::{
        permission::Permission,
        rights::{Denied, GrantorKind, Rights},
        role::{Role, Roles},
    },
    entity::{
        invitation,
        join_link::{self, Uses},
    },
    error::Error,
    foundation::{
        change::Change,
        grants::{Grantor, ResolvedOffer},
        writers::Update,
    },
};

/// Longest lifetime of an invitation from a join link.
pub(crate) const JOIN_INVITATION_LIFETIME: Duration = Duration::days(1);

/// Refuses the administrative roles of an organisation.
pub(crate) fn require_plain_roles(roles: &Roles) -> Result<(), Error> {
    if roles.iter().any(Role::is_administrative) {
        Err(Error::JoinLinkRoleAdministrative)
    } else {
        Ok(())
    }
}

/// Requires that somebody with these rights could invite people with a link's offer.
pub(crate) fn require_to_offer(
    offer: &ResolvedOffer,
    kind: GrantorKind,
    rights: &Rights,
) -> Result<(), Denied> {
    rights.require(Permission::InvitationsCreate)?;
    let kind = kind.without_appointing();
    offer.clone().authorise(&Grantor { kind, rights, to_self: false }, None).map(drop)
}

/// Returns the grantor as it counts for an invitation. A back office's scope never counts for one from a link.
pub(crate) fn limit_grantor<'a>(grantor: Grantor<'a>, offer: &invitation::Model) -> Grantor<'a> {
    match offer.join_link_id {
        Some(_) => Grantor { kind: grantor.kind.without_appointing(), ..grantor },
        None => grantor,
    }
}

/// Locks a link, if there is one. Its revocation and the acceptances of its invitations then come before or after.
pub(crate) async fn lock(change: &Change<'_>, link: Option<Uuid>) -> Result<(), DbErr> {
    if let Some(id) = link {
        let link = join_link::Entity::find_by_id(id).lock(LockType::NoKeyUpdate);
        link.one(change.connection()).await?;
    }
    Ok(())
}

/// Requires that a link still sends this offer to its invitee. It passes an invitation that is not from a link.
pub(crate) async fn require_to_send(
    service: &Organisations,
    connection: &db::Connection,
    offer: &invitation::Model,
) -> Result<(), Error> {
    let Some(id) = offer.join_link_id else { return Ok(()) };
    require_active(service, connection, id).await?;
    admit_until(service, connection, offer, service.clock.now()).await.map(drop)
}

/// Requires that a link admits an invitee now, and shortens their offer to a last day that they have got since.
pub(crate) async fn admit(change: &Change<'_>, offer: &mut invitation::Model) -> Result<(), Error> {
    let end = admit_until(change.service, change, offer, change.now).await?;
    offer.membership_expires_at = offer.membership_expires_at.into_iter().chain(end).min();
    Ok(())
}

/// Requires that a link has not ended, and that links are turned on.
pub(crate) async fn require_active(
    service: &Organisations,
    connection: &db::Connection,
    id: Uuid,
) -> Result<(), Error> {
    if !service.allows_join_links {
        return Err(Error::JoinLinksDisabled);
    }
    let now = service.clock.now();
    let link = join_link::active(now).filter(join_link::Column::Id.eq(id));
    link.one(connection).await?.map(drop).ok_or(Error::JoinLinkEnded)
}

/// Lets the pending invitations of a locked link expire if it is full. Otherwise they would be in the way of others.
pub(crate) async fn expire_if_full(change: &Change<'_>, link: Option<Uuid>) -> Result<(), DbErr> {
    use invitation::{Column, State};
    let Some(id) = link else { return Ok(()) };
    let link = join_link::Entity::find_by_id(id).one(change.connection()).await?;
    let mut uses = join_link::count_uses(change, &[id], &[], change.now).await?;
    let uses = uses.remove(&id).unwrap_or_default();
    if link.is_some_and(|link| link.is_full(uses)) {
        Update::new(invitation::Entity, Column::JoinLinkId.eq(id), change.now)
            .set(Column::ExpiresAt, change.now)
            .filter(Column::State.eq(State::Pending))
            .exec(change)
            .await?;
    }
    Ok(())
}

/// The links of some invitations that still exist, each with the uses by its other invitations.
#[derive(Default)]
pub(crate) struct Origins(HashMap<Uuid, (join_link::Model, Uses)>);

impl Origins {
    /// It makes no query if no invitation is from a link.
    pub(crate) async fn read(
        connection: &db::Connection,
        offers: &[invitation::Model],
        now: Time,
    ) -> Result<Self, DbErr> {
        let (offers, links): (Vec<_>, Vec<_>) =
            offers.iter().filter_map(|offer| Some((offer.id, offer.join_link_id?))).unzip();
        if links.is_empty() {
            return Ok(Self::default());
        }
        let mut uses = join_link::count_uses(connection, &links, &offers, now).await?;
        let links = join_link::Entity::find().filter(join_link::Column::Id.is_in(links));
        let with_uses = |link: join_link::Model| {
            let uses = uses.remove(&link.id).unwrap_or_default();
            (link.id, (link, uses))
        };
        Ok(Self(links.all(connection).await?.into_iter().map(with_uses).collect()))
    }

    /// Returns the error with which an invitation's link prevents its acceptance, if it has a link.
    pub(crate) fn require_to_accept(
        &self,
        offer: &invitation::Model,
        roles: &Roles,
        now: Time,
    ) -> Result<(), Error> {
        if self.has_no_use_for(offer, now) {
            return Err(Error::JoinLinkFull);
        }
        if offer.join_link_id.is_some() { require_plain_roles(roles) } else { Ok(()) }
    }

    /// Returns true if an invitation is from a link, and other invitations have taken or reserved all its uses.
    ///
    /// A reservation holds back only those who have none, and never lifts the maximum.
    pub(crate) fn has_no_use_for(&self, offer: &invitation::Model, now: Time) -> bool {
        let Some((link, uses)) = offer.join_link_id.and_then(|id| self.0.get(&id)) else {
            return false;
        };
        let has_reservation = offer.use_reserved_until.is_some_and(|until| until > now);
        let ahead = if has_reservation { uses.accepted } else { uses.accepted + uses.reserved };
        ahead >= link.max_uses
    }

    pub(crate) fn has_ended(&self, link: Uuid, now: Time) -> bool {
        self.0.get(&link).is_none_or(|(link, _)| !link.is_active(now))
    }
}
