//! The API form of invitations, with what prevents their acceptance and what the caller may do with them.

use std::collections::BTreeSet;

use api::organisation::v1::{self as proto, DiagnosisReason, ErrorReason};
use kernel::Time;
use sea_orm::DbErr;

use super::{Acceptance, AcceptanceContext};
use crate::{
    Organisations,
    domain::{permission::Permission, rights::Rights},
    entity::{
        application, applies_below,
        invitation::{self, Model, State, find_roles},
        membership, onboarding,
    },
    error::Error,
    foundation::{
        call::{Call, application_limits::Bounds},
        grants::{Holding, ResolvedOffer},
    },
    invitations::{
        answers::approval_required::is_first_approver, diagnosis, inviters_own, platform_callback,
    },
};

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
    let delayed = diagnosis::find_delayed(connection, &open, cutoff).await?;
    let to_proto = |row: Model| proto::Invitation {
        diagnosis: diagnosis::of_state(&row, &delayed, now).into(),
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
    let context = AcceptanceContext::read(connection, &open, now).await?;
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
            let as_revoker = rights.clone().for_action(kernel::AuditAction::InvitationsRevoke);
            invitation.may_revoke = is_own || as_revoker.allow(Permission::InvitationsRevoke);
            sees_only_own = is_own && !rights.allow(Permission::InvitationsRead);
        }
        if let Some(id) = offer.application_id
            && context.applications.contains_key(&(offer.organisation_id, id))
        {
            invitation.assigned_role_display_name =
                application_roles.names(id, offer.default_role().split_whitespace()).concat();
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
                    invitation.set_diagnosis(diagnosis::of_obstacle(&error));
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
        !application::admits_invitee(usable, !offer.offered_application_roles().is_empty())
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
}
