//! The inviter is the grantor, so they must still have the rights for their offer when it is accepted.

use db::DbErr;
use kernel::Time;

use super::AcceptanceContext;
use crate::{
    domain::{
        permission::Permission,
        rights::{GrantorKind, Rights},
    },
    entity::{invitation::Model, membership},
    foundation::grants::{Grantor, Holding, ResolvedOffer},
};

/// The permissions to create, change and reissue an invitation. Each of these calls makes its caller the
/// inviter.
const MAKE_INVITER: [Permission; 3] =
    [Permission::InvitationsCreate, Permission::InvitationsUpdate, Permission::InvitationsReissue];

impl AcceptanceContext {
    /// Returns all that an offer gives. `None` if its inviter may not offer it now.
    pub(super) fn authorise(&self, offer: &Model, inviter: &Rights, now: Time) -> Option<Holding> {
        // An existing membership keeps its own end.
        let until = self.member(offer, now).map_or(offer.membership_expires_at, |it| it.expires_at);
        let resolved = self.resolve(offer, self.chains.get(&offer.organisation_id)?)?;
        let is_first_owner = self.first_owners.contains(&offer.id);
        let grantor = if is_first_owner {
            Grantor::of_first_owner()
        } else {
            grantor_of(offer, self.inviter_kind(offer), inviter)
        };
        if self.accounts.stopped.contains(&offer.inviter_id)
            || is_first_owner && resolved.access.iter().any(|role| !role.invitable)
            || !MAKE_INVITER.into_iter().any(|permission| grantor.rights.allow(permission))
        {
            return None;
        }
        grantor.require_to_offer_attributes(&offer.attributes()).ok()?;
        resolved.authorise(&grantor, until).ok()
    }

    /// Returns the kind of grantor that an inviter is now. A service account may have lost its scope, which
    /// never counts for a join link.
    pub(super) fn inviter_kind(&self, offer: &Model) -> GrantorKind {
        match offer.join_link_id.is_none() && self.accounts.appointing.contains(&offer.inviter_id) {
            true => GrantorKind::BackOffice,
            false => offer.inviter_kind.into(),
        }
    }
}

/// Returns true if the inviter may not offer this now, whatever other obstacle it has.
pub(crate) async fn is_orphan(
    connection: &db::Connection,
    offer: &Model,
    now: Time,
) -> Result<bool, DbErr> {
    let rights =
        membership::rights(connection, offer.inviter_id, offer.organisation_id, now).await?;
    let context = AcceptanceContext::read(connection, std::slice::from_ref(offer), now).await?;
    Ok(context.authorise(offer, &rights, now).is_none())
}

/// Returns the roles and the application of each offer as they are now. `None` if one of its roles no longer exists.
pub(crate) async fn resolve_all(
    connection: &db::Connection,
    offers: &[Model],
    now: Time,
) -> Result<Vec<Option<ResolvedOffer>>, DbErr> {
    let context = AcceptanceContext::read(connection, offers, now).await?;
    let resolve =
        |offer: &Model| context.resolve(offer, context.chains.get(&offer.organisation_id)?);
    Ok(offers.iter().map(resolve).collect())
}

/// Returns the inviter as the grantor of an offer. `rights` are the inviter's.
pub(crate) fn grantor_of<'a>(offer: &Model, kind: GrantorKind, rights: &'a Rights) -> Grantor<'a> {
    if offer.inviter_id == kernel::PROVISIONING_ID {
        return Grantor::of_provisioning();
    }
    Grantor { kind, rights, to_self: offer.is_to_inviter() }
}
