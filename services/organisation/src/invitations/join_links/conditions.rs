//! Decides whether a link works now. Its creation, its page, each use and the lists all use this answer.

use std::slice::from_ref;

use db::DbErr;
use kernel::{Time, Uuid};
use sea_orm::EntityTrait as _;

use crate::{
    Organisations,
    domain::{
        invitation_policy::InvitationPolicy,
        rights::{Denied, Rights},
    },
    entity::{
        join_link::{self, Entity, Model, Uses},
        membership, organisation,
    },
    error::Error,
    foundation::{facts, grants::ResolvedOffer},
    invitations::answers::acceptance::inviter_recheck::{grantor_of, resolve_all},
    shared_rules::offers::join_links::{require_plain_roles, require_to_offer},
};

/// What the platform and an organisation ask of its links at the moment.
pub(super) struct Conditions {
    pub policy: InvitationPolicy,
    is_turned_off: bool,
}

/// A link, with all that can change about it.
pub(super) struct LinkStatus {
    /// `None` if one of its roles no longer exists.
    pub offer: Option<ResolvedOffer>,
    pub uses: Uses,
    pub obstacle: Option<Error>,
}

/// A link that its visitors can use now.
pub(super) struct WorkingLink {
    pub link: Model,
    pub offer: ResolvedOffer,
    pub conditions: Conditions,
}

impl Conditions {
    pub(super) async fn read(
        service: &Organisations,
        connection: &db::Connection,
        organisation: Uuid,
    ) -> Result<Self, DbErr> {
        Ok(Self {
            policy: organisation::invitation_policy(connection, organisation).await?,
            is_turned_off: !service.allows_join_links,
        })
    }

    /// Returns the email domains that both the link and the policy allow. `None` means all.
    pub(super) fn domains<'a>(&'a self, link: &'a Model) -> Option<Vec<&'a str>> {
        let of_policy = self.policy.allowed_domains();
        if link.allowed_domains.is_empty() {
            return of_policy;
        }
        let is_allowed =
            |domain: &&str| of_policy.as_ref().is_none_or(|list| list.contains(domain));
        Some(link.allowed_domains.split_whitespace().filter(is_allowed).collect())
    }

    /// Requires all that a link needs to work, apart from being active and having a use left.
    pub(super) fn require(
        &self,
        link: &Model,
        offer: &ResolvedOffer,
        creator: &Rights,
    ) -> Result<(), Error> {
        if self.is_turned_off {
            return Err(Error::JoinLinksDisabled);
        }
        if self.policy.required_fields().any(|field| field != "role") {
            return Err(Error::JoinLinkFieldsRequired);
        }
        match self.domains(link).as_deref() {
            None if !self.policy.approval_required() => return Err(Error::JoinLinkUnrestricted),
            Some([]) => {
                let domain = link.allowed_domains.split(' ').next().unwrap_or_default().to_owned();
                return Err(Error::DomainNotAllowed { domain });
            }
            _ => {}
        }
        require_plain_roles(&offer.roles)?;
        if link.application_id.is_some() {
            let usable = offer.application.as_ref().ok_or(Error::ApplicationNotFound)?;
            if !usable.takes_invitees() {
                return Err(Error::ApplicationWithoutRedirect);
            }
        }
        let grantor = grantor_of(&link.offer(), link.creator_kind.into(), creator);
        Ok(require_to_offer(offer, grantor.kind, creator)?)
    }

    /// Returns the status of each link of the organisation. The number of queries does not depend on their number.
    pub(super) async fn evaluate(
        &self,
        connection: &db::Connection,
        links: &[Model],
        now: Time,
    ) -> Result<Vec<LinkStatus>, DbErr> {
        let offers =
            resolve_all(connection, &Vec::from_iter(links.iter().map(Model::offer)), now).await?;
        let ids = Vec::from_iter(links.iter().map(|link| link.id));
        let mut uses = join_link::count_uses(connection, &ids, &[], now).await?;
        let mut creators =
            Vec::from_iter(links.iter().map(|link| (link.creator_id, link.organisation_id)));
        creators.sort_unstable();
        creators.dedup();
        let mut rights = membership::rights_of_all(connection, &creators, now).await?;
        let creator_ids = Vec::from_iter(creators.iter().map(|(id, _)| *id));
        let stopped = facts::account_states(connection, &creator_ids).await?.stopped;
        rights.retain(|(creator, _), _| !stopped.contains(creator));

        let no_rights = Rights::default();
        let status = |(link, offer): (&Model, Option<ResolvedOffer>)| {
            let uses = uses.remove(&link.id).unwrap_or_default();
            let creator =
                rights.get(&(link.creator_id, link.organisation_id)).unwrap_or(&no_rights);
            let obstacle = match offer.as_ref().map(|offer| self.require(link, offer, creator)) {
                _ if !link.is_active(now) => Some(Error::JoinLinkEnded),
                None => Some(Error::RoleNotFound),
                Some(Ok(())) => link.is_full(uses).then_some(Error::JoinLinkFull),
                Some(Err(Error::Denied(denied))) if denied != Denied::Suspended => {
                    Some(Error::InviterLostRight)
                }
                Some(Err(error)) => Some(error),
            };
            LinkStatus { offer, uses, obstacle }
        };
        Ok(links.iter().zip(offers).map(status).collect())
    }
}

impl WorkingLink {
    /// Finds the link of a token. A visitor learns only whether it has ended, is full, or has another obstacle.
    pub(super) async fn open(service: &Organisations, token: &str) -> Result<Self, Error> {
        let database = service.database.read();
        let sealed = service.join_link_key.open(token).ok_or(Error::LinkInvalid)?;
        // The token is genuine, so a missing link was deleted.
        let link =
            Entity::find_by_id(sealed.id).one(database).await?.ok_or(Error::JoinLinkEnded)?;
        let conditions = Conditions::read(service, database, link.organisation_id).await?;
        match conditions.evaluate(database, from_ref(&link), service.clock.now()).await?.pop() {
            Some(LinkStatus { offer: Some(offer), obstacle: None, .. }) => {
                Ok(Self { link, offer, conditions })
            }
            Some(LinkStatus {
                obstacle: Some(obstacle @ (Error::JoinLinkEnded | Error::JoinLinkFull)),
                ..
            }) => Err(obstacle),
            _ => Err(Error::JoinLinkPaused),
        }
    }
}
