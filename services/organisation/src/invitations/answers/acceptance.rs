//! Decides if an invitation can be accepted now. Accepting, the link's page and the lists of invitations all use this.

pub(crate) mod inviter_recheck;
mod member_dates;

use std::collections::{BTreeSet, HashMap};

use api::organisation::v1::{self as proto, DiagnosisReason, ErrorReason};
use kernel::{Time, Uuid};
use sea_orm::entity::prelude::*;

use super::approval_required::is_first_approver;
use crate::{
    Organisations,
    domain::{
        invitation_policy::InvitationPolicy,
        permission::Permission,
        rights::{Denied, Rights},
        role::{BuiltIn, Roles},
    },
    entity::{
        application::{self, UsableApplication},
        applies_below,
        invitation::{self, InviterKind, Model, State, find_roles},
        membership, onboarding,
        organisation::{self, PLATFORM},
        role,
    },
    error::Error,
    foundation::{
        call::{Call, application_limits::Bounds},
        facts,
        grants::{Holding, ResolvedOffer},
    },
    invitations::{inviters_own, platform_callback},
    shared_rules::offers::{join_links::Origins, require_domain},
};

/// The result of accepting an offer.
pub(crate) struct Acceptance {
    /// The roles, application access and attributes that the invitee gets.
    pub offer: Holding,
    pub needs_approval: bool,
    /// True for the first owner of a newly onboarded root. The inviter then needs no rights, and nobody must approve.
    pub is_first_owner: bool,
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
    default_roles: HashMap<Uuid, role::Model>,
    /// The application roles that the invitations offer.
    application_roles: role::ByPlace,
    /// The ids of the invitations that are for the first owner of a root.
    first_owners: Vec<Uuid>,
    /// The inviters that are disabled or deleted service accounts.
    stopped_inviters: Vec<Uuid>,
    join_links: Origins,
}

/// Returns for each invitation what accepting it would grant now, or the error that prevents accepting it.
///
/// An invitation can be accepted if all of this is true:
///
/// - The invitation is pending.
/// - The organisation is not archived or suspended, and its policy still allows the invited address.
/// - The invitee is not a suspended member, nor a member for longer than offered.
/// - The offered roles still exist.
/// - The inviter is not a disabled or deleted service account.
/// - The inviter may still grant the whole offer, for as long as the membership will last. For a root's first owner,
///   the inviter's rights do not matter, but the offered application roles must be invitable.
/// - If the invitation comes from a join link, the link has a use left, and no offered role is administrative.
pub(crate) async fn evaluate(
    connection: &db::Connection,
    offers: &[Model],
    inviters: &InviterRights,
    now: Time,
) -> Result<Vec<Result<Acceptance, Error>>, DbErr> {
    let context = AcceptanceContext::read(connection, offers).await?;
    let nothing = Rights::default();
    let decide = |offer: &Model| {
        let inviter = inviters.get(&(offer.inviter_id, offer.organisation_id));
        context.evaluate(offer, inviter.unwrap_or(&nothing), now)
    };
    Ok(offers.iter().map(decide).collect())
}

/// Converts invitations to their API form. Adds the names of the roles, and the reason if an invitation cannot be
/// accepted. If `call` is given, also adds whether the caller may update, resend or revoke each invitation.
pub(crate) async fn build_protos(
    service: &Organisations,
    connection: &db::Connection,
    mut rows: Vec<Model>,
    call: Option<&Call>,
    now: Time,
) -> Result<Vec<proto::Invitation>, DbErr> {
    if let Some(call) = call
        && rows.iter().any(|row| row.platform_callback_hash.is_some())
        && platform_callback::may_read(connection, call, now).await?
    {
        rows = rows.into_iter().map(Model::showing_callback).collect();
    }
    let is_open = |row: &&Model| match row.state_at(now) {
        State::Pending => true,
        State::Expired => call.is_some(),
        _ => false,
    };
    let open: Vec<_> = rows.iter().filter(is_open).cloned().collect();
    let roles = find_roles(connection, &rows).await?;
    let application_roles = invitation::find_application_roles(connection, &rows).await?;
    let cutoff = service.mail_queue.delayed_before(now);
    let delayed = crate::invitations::diagnosis::find_delayed(connection, &open, cutoff).await?;
    let to_proto = |row: Model| proto::Invitation {
        diagnosis: crate::invitations::diagnosis::of_state(&row, &delayed, now).into(),
        application_role_display_names: application_roles.names(
            row.application_id.unwrap_or_default(),
            row.application_roles.split_whitespace(),
        ),
        role_display_names: roles.names(row.organisation_id, row.roles.split_whitespace()),
        ..row.into_proto(now)
    };
    let ids: Vec<_> = rows.iter().map(|row| row.id).collect();
    let mut invitations: Vec<_> = rows.into_iter().map(to_proto).collect();
    if open.is_empty() {
        return Ok(invitations);
    }
    let mut pairs = BTreeSet::new();
    for offer in &open {
        pairs.insert((offer.inviter_id, offer.organisation_id));
        if let Some(call) = call {
            pairs.insert((call.subject, offer.organisation_id));
        }
    }
    let rights = membership::rights_of_all(connection, &Vec::from_iter(pairs), now).await?;
    let context = AcceptanceContext::read(connection, &open).await?;
    let organisations = Vec::from_iter(open.iter().map(|offer| offer.organisation_id));
    let bounds = match call {
        Some(call) => call.bounds(connection, &organisations).await?,
        None => Bounds::Everywhere,
    };
    for (id, invitation) in ids.iter().zip(&mut invitations) {
        let Some(offer) = open.iter().find(|it| it.id == *id) else { continue };
        let rights_of = |subject| rights.get(&(subject, offer.organisation_id)).cloned();
        let inviter = rights_of(offer.inviter_id).unwrap_or_default();
        let caller = call.map(|call| {
            let held = rights_of(call.subject).unwrap_or_default();
            (call, bounds.usable(held, offer.organisation_id))
        });
        let mut sees_only_own = false;
        if let Some((call, rights)) = &caller {
            let is_own = inviters_own::applies(call, rights, offer.inviter_id);
            invitation.may_revoke = is_own || rights.allow(Permission::InvitationsRevoke);
            sees_only_own = is_own && !rights.allow(Permission::InvitationsRead);
        }
        if let Some(role) = context.assigned_role(offer) {
            invitation.assigned_role_display_name.clone_from(&role.display_name);
        }
        if invitation.acceptable {
            invitation.gives_no_access = context.gives_no_access(offer);
            invitation.applies_below = context.applies_below(offer);
            match context.evaluate(offer, &inviter, now) {
                Ok(Acceptance { offer: Holding { roles, .. }, needs_approval, .. }) => {
                    invitation.approval_required = needs_approval
                        && !is_first_approver(connection, offer, &roles, now).await?;
                }
                // A caller who can see only their own invitations must not learn that the invitee is suspended. So
                // report the invitation as acceptable, as the `Ok` arm does.
                Err(Error::MembershipSuspended) if sees_only_own => {
                    let mut chain =
                        context.chains.get(&offer.organisation_id).into_iter().flatten();
                    invitation.approval_required = chain.any(|node| node.approval_required);
                }
                Err(error) => {
                    invitation.acceptable = false;
                    invitation.set_diagnosis(crate::invitations::diagnosis::of_obstacle(&error));
                    invitation.obstacle =
                        error.reason().unwrap_or(ErrorReason::InviterLostRight).to_string();
                }
            }
        }
        let Some((call, rights)) = caller else { continue };
        // Updating or resending normally makes the caller the inviter. But somebody who invited themselves stays the
        // inviter. If that person may no longer grant the offer, neither action would help.
        let is_beyond_repair =
            offer.keeps_inviter(call.subject) && context.authorise(offer, &inviter, now).is_none();
        if !is_beyond_repair {
            context.add_allowed(invitation, offer, call, &rights);
            invitation.may_reissue &=
                offer.join_link_id.is_none_or(|id| !context.join_links.has_ended(id, now));
        }
    }
    Ok(invitations)
}

/// Removes the fields that only the inviting application may see. Use it for the invitee, and anyone who has the link.
pub(crate) fn for_invitee(invitation: proto::Invitation) -> proto::Invitation {
    proto::Invitation { callback_url: String::new(), source_id: String::new(), ..invitation }
}

/// Converts one invitation to its API form. See [`build_protos`].
pub(crate) async fn build_proto(
    service: &Organisations,
    connection: &db::Connection,
    row: Model,
    call: Option<&Call>,
    now: Time,
) -> Result<Option<proto::Invitation>, DbErr> {
    Ok(build_protos(service, connection, vec![row], call, now).await?.pop())
}

impl AcceptanceContext {
    async fn read(connection: &db::Connection, offers: &[Model]) -> Result<Self, DbErr> {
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
        let mut context = Self {
            stopped_inviters: facts::stopped_accounts(connection, &accounts).await?,
            chains,
            direct_members: member_dates::find_direct(connection, offers, &members).await?,
            members,
            join_links: Origins::read(connection, offers).await?,
            roles,
            applications: HashMap::new(),
            default_roles: HashMap::new(),
            first_owners: onboarding::first_owners(connection, offers).await?,
            application_roles: invitation::find_application_roles(connection, offers).await?,
        };
        context.read_applications(connection, offers).await?;
        Ok(context)
    }

    /// Loads the offered applications. For those that grant their default role to invitees, also loads that role.
    async fn read_applications(
        &mut self,
        connection: &db::Connection,
        offers: &[Model],
    ) -> Result<(), DbErr> {
        let places = offers.iter().filter_map(|it| Some((it.organisation_id, it.application_id?)));
        let found = application::find_usable_at_each(connection, &Vec::from_iter(places)).await?;
        let assigned = found.values().filter(|it| it.application.assign_on_invite);
        let defaults: Vec<_> = assigned.map(|it| it.application.default_role_id).collect();
        if !defaults.is_empty() {
            let defaults = role::Entity::find().filter(role::Column::Id.is_in(defaults));
            let defaults = defaults.all(connection).await?;
            self.default_roles = defaults.into_iter().map(|role| (role.id, role)).collect();
        }
        self.applications = found;
        Ok(())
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
        self.join_links.require_to_accept(offer, &granted.roles)?;
        let needs_approval =
            (policy.approval_required() || offer.needs_approval) && !is_first_owner;
        let granted = Holding { attributes: offer.attributes(), ..granted };
        Ok(Acceptance { offer: granted, needs_approval, is_first_owner })
    }

    /// Returns the invitee's membership, unless it has ended.
    fn member(&self, offer: &Model, now: Time) -> Option<&membership::Model> {
        let member = self.members.get(&(offer.invitee_id, offer.organisation_id));
        member.filter(|it| it.expires_at.is_none_or(|end| end > now))
    }

    /// Returns the application's default role, if the invitee gets it because the offer names no application role.
    fn assigned_role(&self, offer: &Model) -> Option<&role::Model> {
        let id = offer.application_id.filter(|_| offer.application_roles.is_empty())?;
        let usable = self.applications.get(&(offer.organisation_id, id))?;
        self.default_roles.get(&usable.application.default_role_id)
    }

    fn applies_below(&self, offer: &Model) -> bool {
        let at = offer.organisation_id;
        let resolved = self.chains.get(&at).and_then(|chain| self.resolve(offer, chain));
        let Some(ResolvedOffer { application: Some(usable), access, .. }) = resolved else {
            return false;
        };
        access.iter().any(|role| applies_below::is_passed_down(role, &usable.application, at))
    }

    fn gives_no_access(&self, offer: &Model) -> bool {
        let Some(id) = offer.application_id else { return false };
        let usable = self.applications.get(&(offer.organisation_id, id)).map(|it| &it.application);
        !application::admits_invitee(usable, !offer.application_roles.is_empty())
    }

    /// Sets `may_update` and `may_reissue` of a pending or expired invitation, for a caller with these rights.
    fn add_allowed(
        &self,
        invitation: &mut proto::Invitation,
        offer: &Model,
        call: &Call,
        rights: &Rights,
    ) {
        let chain = self.chains.get(&offer.organisation_id);
        let chain = chain.filter(|chain| chain.iter().all(|node| !node.is_suspended));
        let Some(resolved) = chain.and_then(|chain| self.resolve(offer, chain)) else { return };
        let until = offer.membership_expires_at;
        let grantor = call.grantor(rights, offer.invitee_id);
        let may_offer_attributes = grantor.require_to_offer_attributes(&offer.attributes()).is_ok();
        // The caller need not be able to grant the application roles, because an update can remove the application.
        invitation.may_update = invitation.state() == proto::InvitationState::Pending
            && rights.allow(Permission::InvitationsUpdate)
            && may_offer_attributes
            && rights.require_to_give(&resolved.roles, call.grantor_kind(), until).is_ok();
        let is_onboarding = self.first_owners.contains(&offer.id)
            && offer.inviter_id == call.subject
            && call.has_scope(onboarding::SCOPE);
        let is_own = inviters_own::applies(call, rights, offer.inviter_id);
        let may_offer = (is_own || rights.allow(Permission::InvitationsReissue))
            && may_offer_attributes
            && resolved.authorise(&grantor, until).is_ok();
        // Resending does not help in these cases: the new link could not be accepted either.
        let is_futile = matches!(
            invitation.diagnosis(),
            DiagnosisReason::DomainNotAllowed
                | DiagnosisReason::MembershipSuspended
                | DiagnosisReason::JoinLinkUnusable
        );
        invitation.may_reissue =
            !offer.email.is_empty() && !is_futile && (is_onboarding || may_offer);
    }

    /// Looks up the roles and the application of an offer. Returns `None` if one of the roles no longer exists, or if
    /// the offer has roles in an application that the organisation can no longer use.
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
        let access = match offer.application_roles.as_str() {
            "" => self.assigned_role(offer).into_iter().map(|it| it.role()).collect(),
            // An earlier release could store application roles without an application. Ignore such leftover roles.
            _ if offer.application_id.is_none() => Roles::default(),
            keys => self
                .application_roles
                .find(application.as_ref()?.application.id, keys.split_whitespace())?,
        };
        Some(ResolvedOffer { roles: roles?, application, access })
    }
}
