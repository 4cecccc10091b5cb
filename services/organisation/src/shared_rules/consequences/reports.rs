//! The event, the access webhooks and the audit record of each effect.

use api::organisation::v1::{ApplicationAccessChanged, MembershipChanged};
use db::DbErr;
use kernel::{AuditAction, AuditDetail, AuditReason, Mask};
use sea_orm::EntityTrait as _;
use service::Event;

use super::{Cause, inheritance, new_facts};
use crate::{
    domain::role::Roles,
    entity::application,
    foundation::{
        audit::write::Record,
        change::Change,
        grants::{Difference, Effect, MemberKey},
    },
    outbound::webhooks,
};

/// Announces a difference, and writes its facts and audit records.
pub(super) async fn report(
    change: &Change<'_>,
    difference: &Difference,
    cause: &Cause<'_>,
) -> Result<(), DbErr> {
    announce(change, difference, cause).await?;
    new_facts::write(change, difference, cause).await?;
    change.record_each(records(difference, cause)).await
}

/// Publishes the events of a difference, and calls the applications that it concerns.
pub(super) async fn announce(
    change: &Change<'_>,
    difference: &Difference,
    cause: &Cause<'_>,
) -> Result<(), DbErr> {
    for &((subject, organisation), ref effect) in &difference.0 {
        let key = match effect {
            Effect::Created { .. } => api::events::MEMBERSHIP_CREATED,
            Effect::Updated { .. } => api::events::MEMBERSHIP_UPDATED,
            Effect::Begun => api::events::MEMBERSHIP_BEGUN,
            Effect::Suspended => api::events::MEMBERSHIP_SUSPENDED,
            Effect::Resumed => api::events::MEMBERSHIP_RESUMED,
            Effect::Ended if matches!(cause, Cause::Expiry | Cause::Renewal) => {
                api::events::MEMBERSHIP_ENDED
            }
            Effect::Ended => api::events::MEMBERSHIP_REMOVED,
            Effect::AccessGranted { .. } => api::events::APPLICATION_ACCESS_GRANTED,
            Effect::AccessWithdrawn(_) => api::events::APPLICATION_ACCESS_WITHDRAWN,
        };
        let organisation_id = organisation.to_string();
        let subject_id = subject.to_string();
        if let Effect::AccessGranted { application: id, .. } | Effect::AccessWithdrawn(id) = *effect
        {
            let application_id = id.to_string();
            let event = ApplicationAccessChanged { application_id, organisation_id, subject_id };
            let found = application::Entity::find_by_id(id).one(change.connection()).await?;
            // Under one subject, a customer's sign-outs would wait for the bulk changes of all others.
            let is_shared = found.as_ref().is_some_and(application::Model::is_of_platform);
            let about = if is_shared { organisation } else { id };
            change.publish([Event::optional(key, about, &event)]).await?;
            if let Effect::AccessGranted { lost, .. } = effect
                && lost.iter().any(|role| role.applies_below)
            {
                change.publish([inheritance::reduction(about, id, &[subject])]).await?;
            }
            if let Some(found) = &found {
                webhooks::access::about_access(change, subject, organisation, found).await?;
            }
            continue;
        }
        match effect {
            Effect::Created { has_attributes: true, .. } => {
                webhooks::access::about_new_attributes(change, subject, organisation).await?;
            }
            // A new member's access has effects of its own. That of an ended one is gone: see `endings::end`.
            Effect::Created { .. } | Effect::Ended => {}
            _ => webhooks::access::about_member(change, subject, organisation).await?,
        }
        let event = MembershipChanged { organisation_id, subject_id };
        change.publish([Event::optional(key, organisation, &event)]).await?;
    }
    Ok(())
}

/// Returns the audit records of a difference.
pub(super) fn records(difference: &Difference, cause: &Cause<'_>) -> Vec<Record> {
    difference.0.iter().map(|(member, effect)| record(*member, effect, cause)).collect()
}

/// Returns the action of the call that has this effect, for changes that no such call has made.
pub(crate) fn action_of(effect: &Effect) -> AuditAction {
    match effect {
        Effect::Created { .. } => AuditAction::MembersCreate,
        Effect::Updated { .. } | Effect::Begun => AuditAction::MembersUpdate,
        Effect::Suspended => AuditAction::MembersSuspend,
        Effect::Resumed => AuditAction::MembersResume,
        Effect::Ended => AuditAction::MembersRemove,
        Effect::AccessGranted { .. } => AuditAction::ApplicationsGrantAccess,
        Effect::AccessWithdrawn(_) => AuditAction::ApplicationsWithdrawAccess,
    }
}

pub(super) fn record(
    (subject, organisation): MemberKey,
    effect: &Effect,
    cause: &Cause<'_>,
) -> Record {
    let member = Record::of("membership", subject, organisation);
    let access = |id| {
        Record::of("application_access", subject, organisation).detail(AuditDetail::Application(id))
    };
    let with_reason = |roles: &Roles, reason| {
        [AuditDetail::Roles(roles.to_string()), AuditDetail::Reason(reason)]
    };
    let update = |mask, before: &Roles, roles: &Roles| {
        [
            AuditDetail::Changed(mask),
            AuditDetail::Before(before.to_string()),
            AuditDetail::Roles(roles.to_string()),
        ]
    };
    let record = match (effect, cause) {
        (Effect::Created { roles, .. }, Cause::Addition { is_move: true, .. })
        | (Effect::Ended, &Cause::MemberMove(roles)) => {
            member.details(with_reason(roles, AuditReason::MemberMoved))
        }
        (Effect::Created { roles, .. }, _)
        | (Effect::Updated { roles, .. }, Cause::Invitation(..) | Cause::Approval(..))
        | (Effect::Ended, &Cause::Removal(roles) | &Cause::GroupsLeft(roles)) => {
            member.detail(AuditDetail::Roles(roles.to_string()))
        }
        (Effect::Ended, Cause::Erasure(roles)) => {
            member.details(with_reason(roles, AuditReason::AccountDeleted))
        }
        (Effect::Ended, Cause::BindingLeft(roles)) => {
            member.details(with_reason(roles, AuditReason::OrganisationMoved))
        }
        (Effect::Updated { before, roles, .. }, Cause::Update(mask, validity, _)) => {
            let valid_from = AuditDetail::ValidFrom(validity.valid_from);
            let expires_at = AuditDetail::ExpiresAt(validity.expires_at);
            member
                .details(update(Mask::clone(mask), before, roles))
                .details(mask.has("valid_from").then_some(valid_from))
                .details(mask.has("expires_at").then_some(expires_at))
        }
        (Effect::Updated { before, roles, .. }, _) => {
            member.details(update(Mask::of(&["roles"]), before, roles))
        }
        (Effect::Begun | Effect::Suspended | Effect::Resumed | Effect::Ended, _) => member,
        (Effect::AccessGranted { application: id, roles, .. }, _) => {
            access(*id).detail(AuditDetail::Roles(roles.to_string()))
        }
        (Effect::AccessWithdrawn(id), _) => access(*id),
    };
    match cause {
        Cause::Invitation(id, _) => record.invitation(*id),
        Cause::Approval(id, _) => record.access_request(*id),
        Cause::Founding | Cause::Groups | Cause::Import(..) | Cause::BindingLeft(_) => {
            record.action(action_of(effect))
        }
        _ => record,
    }
}
