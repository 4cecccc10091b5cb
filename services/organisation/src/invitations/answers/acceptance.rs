//! Decides if an invitation can be accepted now. Accepting, the link's page and the lists of invitations all use this.

pub(crate) mod inviter_recheck;
mod member_dates;
mod view;

use std::collections::{BTreeSet, HashMap};

use kernel::{Time, Uuid};
use sea_orm::entity::prelude::*;

pub(crate) use self::view::{build_proto, build_protos, for_invitee};
use crate::{
    domain::{
        invitation_policy::InvitationPolicy,
        rights::{Denied, GrantorKind, Rights},
        role::{BuiltIn, Roles},
    },
    entity::{
        application::{self, UsableApplication},
        invitation::{self, InviterKind, Model, State},
        membership, onboarding,
        organisation::{self, PLATFORM},
        role,
    },
    error::Error,
    foundation::{
        facts,
        grants::{Holding, ResolvedOffer},
    },
    shared_rules::offers::{join_links::Origins, require_domain},
};

/// The result of accepting an offer.
pub(crate) struct Acceptance {
    /// The roles, application access and attributes that the invitee gets.
    pub offer: Holding,
    pub needs_approval: bool,
    /// True for the first owner of a newly onboarded root. The inviter then needs no rights, and nobody must approve.
    pub is_first_owner: bool,
    pub inviter_kind: GrantorKind,
}

/// The rights of inviters, by inviter and organisation.
pub(crate) type InviterRights = HashMap<(Uuid, Uuid), Rights>;

/// The data needed to evaluate invitations. Loading it takes the same number of queries for one or for a hundred.
struct AcceptanceContext {
    /// Each organisation with all organisations above it, the nearest first.
    chains: HashMap<Uuid, Vec<organisation::Model>>,
    /// The memberships of invitees, by invitee and organisation.
    members: HashMap<(Uuid, Uuid), membership::Model>,
    /// The keys of the members who are offered dates, and have a role that no group gives.
    direct_members: Vec<(Uuid, Uuid)>,
    roles: Vec<role::Model>,
    /// The applications that are offered, by organisation and application.
    applications: HashMap<(Uuid, Uuid), UsableApplication>,
    /// The application roles that the invitations offer.
    application_roles: role::ByPlace,
    /// The ids of the invitations that are for the first owner of a root.
    first_owners: Vec<Uuid>,
    /// The inviters that are service accounts.
    accounts: facts::AccountStates,
    join_links: Origins,
}

/// Returns for each invitation what accepting it would grant now, or the error that prevents accepting it.
///
/// An invitation can be accepted if all of this is true:
///
/// - The invitation is pending, and the offered last day is not over.
/// - The organisation is not archived or suspended, and its policy still allows the invited address.
/// - The invitee is not a suspended member, nor a member for longer than offered.
/// - The offered roles still exist.
/// - The inviter is not a disabled or deleted service account.
/// - The inviter may still grant the whole offer, for as long as the membership will last. For a root's first owner,
///   the inviter's rights do not matter, but the offered application roles must be invitable.
/// - If the invitation comes from a join link, the link has a use left for it, and no offered role is administrative.
pub(crate) async fn evaluate(
    connection: &db::Connection,
    offers: &[Model],
    inviters: &InviterRights,
    now: Time,
) -> Result<Vec<Result<Acceptance, Error>>, DbErr> {
    let context = AcceptanceContext::read(connection, offers, now).await?;
    let nothing = Rights::default();
    let decide = |offer: &Model| {
        let inviter = inviters.get(&(offer.inviter_id, offer.organisation_id));
        context.evaluate(offer, inviter.unwrap_or(&nothing), now)
    };
    Ok(offers.iter().map(decide).collect())
}

impl AcceptanceContext {
    async fn read(connection: &db::Connection, offers: &[Model], now: Time) -> Result<Self, DbErr> {
        let chains =
            organisation::chains(connection, offers.iter().map(|it| it.organisation_id)).await?;
        let key = [membership::Column::SubjectId, membership::Column::OrganisationId];
        let invitees = offers.iter().map(|it| (it.invitee_id, it.organisation_id));
        let members = db::by_keys::<membership::Entity, _>(connection, &key, invitees);
        let members = members.all(connection).await?;
        let roots = chains.values().filter_map(|chain| chain.last()).map(|root| root.id);
        let roots: BTreeSet<_> = roots.chain(BuiltIn::ALL.map(role::owner_of)).collect();
        let keys = offers.iter().flat_map(|it| it.roles.split_whitespace());
        let keys: BTreeSet<_> = keys.map(str::to_ascii_lowercase).collect();
        let roles = role::Entity::find()
            .filter(role::Column::OwnerId.is_in(roots))
            .filter(role::Column::IsApplicationRole.eq(false))
            .filter(role::Column::FoldedKey.is_in(keys))
            .all(connection)
            .await?;
        let members = members.into_iter().map(|it| ((it.subject_id, it.organisation_id), it));
        let members = members.collect();
        let by_accounts = offers.iter().filter(|it| it.inviter_kind == InviterKind::ServiceAccount);
        let accounts = Vec::from_iter(by_accounts.map(|it| it.inviter_id));
        let places = offers.iter().filter_map(|it| Some((it.organisation_id, it.application_id?)));
        let places = Vec::from_iter(places);
        Ok(Self {
            accounts: facts::account_states(connection, &accounts).await?,
            chains,
            direct_members: member_dates::find_direct(connection, offers, &members).await?,
            members,
            join_links: Origins::read(connection, offers, now).await?,
            roles,
            applications: application::find_usable_at_each(connection, &places).await?,
            first_owners: onboarding::first_owners(connection, offers).await?,
            application_roles: invitation::find_application_roles(connection, offers).await?,
        })
    }

    fn evaluate(&self, offer: &Model, inviter: &Rights, now: Time) -> Result<Acceptance, Error> {
        let state = offer.state_at(now);
        if state != State::Pending {
            return Err(Error::NotPending(state));
        }
        let chain = self.chains.get(&offer.organisation_id).ok_or(Error::OrganisationNotFound)?;
        if chain.first().is_none_or(|node| node.archived_by.is_some()) {
            return Err(Denied::Archived.into());
        }
        if chain.iter().any(|node| node.is_suspended) {
            return Err(Denied::Suspended.into());
        }
        let policy = InvitationPolicy::of(chain.iter().cloned().map(Into::into));
        require_domain(&policy, &offer.email)?;
        if self.member(offer, now).is_some_and(|it| it.state == membership::State::Suspended) {
            return Err(Error::MembershipSuspended);
        }
        if let Some(id) = offer.application_id.filter(|_| !offer.application_roles.is_empty())
            && !self.applications.contains_key(&(offer.organisation_id, id))
        {
            return Err(Error::ApplicationUnavailable);
        }
        let is_first_owner = self.first_owners.contains(&offer.id);
        let granted = self.authorise(offer, inviter, now).ok_or(Error::InviterLostRight)?;
        self.require_member_within_dates(offer, now)?;
        if !offer.validity().lasts_beyond(now) {
            return Err(Error::InvitationSuperseded);
        }
        self.join_links.require_to_accept(offer, &granted.roles, now)?;
        let needs_approval =
            (policy.approval_required() || offer.needs_approval) && !is_first_owner;
        let granted = Holding { attributes: offer.attributes(), ..granted };
        let inviter_kind = self.inviter_kind(offer);
        Ok(Acceptance { offer: granted, needs_approval, is_first_owner, inviter_kind })
    }

    /// Returns the invitee's membership, unless it has ended.
    fn member(&self, offer: &Model, now: Time) -> Option<&membership::Model> {
        let member = self.members.get(&(offer.invitee_id, offer.organisation_id));
        member.filter(|it| it.expires_at.is_none_or(|end| end > now))
    }

    /// Looks up the roles and the application of an offer. Returns `None` if one of the roles no longer exists, or if
    /// the offer names roles in an application that the organisation can no longer use.
    fn resolve(&self, offer: &Model, chain: &[organisation::Model]) -> Option<ResolvedOffer> {
        let root = chain.last()?.id;
        let role = |key: &str| {
            let mut named = self.roles.iter().filter(|role| {
                let built_in = BuiltIn::of(role.id);
                role.folded_key.eq_ignore_ascii_case(key)
                    && built_in.is_none_or(|built_in| built_in.can_be_given(root == PLATFORM))
            });
            // If a custom role of the root has the same key as a built-in role, the custom role wins.
            let own = named.clone().find(|it| it.owner_id == root);
            own.or_else(|| named.find(|it| BuiltIn::of(it.id).is_some())).map(|it| it.role())
        };
        let roles: Option<Roles> = offer.roles.split_whitespace().map(role).collect();
        let key = (offer.organisation_id, offer.application_id.unwrap_or_default());
        let application = self.applications.get(&key).cloned();
        let keys = offer.offered_application_roles().split_whitespace();
        let access = match &application {
            Some(usable) => self.application_roles.find(usable.application.id, keys)?,
            None if offer.application_id.is_some() && !offer.application_roles.is_empty() => {
                return None;
            }
            None => Roles::default(),
        };
        Some(ResolvedOffer { roles: roles?, application, access })
    }
}
