//! The event, the access webhooks and the audit record of each effect.

use api::organisation::v1::{ApplicationAccessChanged, MembershipChanged};
use db::DbErr;
use kernel::{AuditAction, AuditDetail, AuditReason, Mask, Uuid};
use sea_orm::EntityTrait as _;
use service::Event;

use super::{Cause, inheritance, new_facts};
use crate::{
    domain::role::Roles,
    entity::application,
    foundation::{
        audit::{
            rights::AccessKeys,
            write::{self, Record},
        },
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
            Effect::Ended { .. } if matches!(cause, Cause::Expiry | Cause::Renewal) => {
                api::events::MEMBERSHIP_ENDED
            }
            Effect::Ended { .. } => api::events::MEMBERSHIP_REMOVED,
            Effect::AccessGranted { .. } => api::events::APPLICATION_ACCESS_GRANTED,
            Effect::AccessWithdrawn(..) => api::events::APPLICATION_ACCESS_WITHDRAWN,
        };
        let organisation_id = organisation.to_string();
        let subject_id = subject.to_string();
        if let Effect::AccessGranted { application: id, .. } | Effect::AccessWithdrawn(id, _) =
            *effect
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
            Effect::Created { .. } | Effect::Ended { .. } => {}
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

/// Returns the record of a withdrawal from a person for whom these roles only waited.
pub(super) fn withdrawal(member: MemberKey, application: Uuid, roles: &Roles) -> Record {
    let effect = Effect::AccessWithdrawn(application, roles.clone());
    record(member, &effect, &Cause::Withdrawal(member, application, roles)).detail(write::OFFERED)
}

/// Returns the action of the call that has this effect, for changes that no such call has made.
pub(crate) fn action_of(effect: &Effect) -> AuditAction {
    match effect {
        Effect::Created { .. } => AuditAction::MembersCreate,
        Effect::Updated { .. } | Effect::Begun => AuditAction::MembersUpdate,
        Effect::Suspended => AuditAction::MembersSuspend,
        Effect::Resumed => AuditAction::MembersResume,
        Effect::Ended { .. } => AuditAction::MembersRemove,
        Effect::AccessGranted { .. } => AuditAction::ApplicationsGrantAccess,
        Effect::AccessWithdrawn(..) => AuditAction::ApplicationsWithdrawAccess,
    }
}

fn record((subject, organisation): MemberKey, effect: &Effect, cause: &Cause<'_>) -> Record {
    let record = match effect {
        Effect::AccessGranted { application: id, .. } | Effect::AccessWithdrawn(id, _) => {
            Record::of(write::ACCESS, subject, organisation).detail(AuditDetail::Application(*id))
        }
        _ => Record::of("membership", subject, organisation),
    };
    let record = with_changes(record.details(circumstances(effect, cause)), effect);
    match cause {
        Cause::Invitation(accepted, _) => {
            record.invitation(accepted.id).details(accepted.join_link_id.map(AuditDetail::JoinLink))
        }
        Cause::Approval(id, _) => record.access_request(*id),
        Cause::Founding
        | Cause::Groups
        | Cause::Import(..)
        | Cause::BindingLeft(_)
        | Cause::AccessBatch(_)
        | Cause::ApplicationRemoval(_) => record.action(action_of(effect)),
        _ => record,
    }
}

/// Returns the details that depend on the cause: the roles that the call was about, and its reason.
fn circumstances(effect: &Effect, cause: &Cause<'_>) -> Vec<AuditDetail> {
    let keys = |roles: &Roles| AuditDetail::Roles(roles.to_string());
    let with_reason = |roles, reason| vec![keys(roles), AuditDetail::Reason(reason)];
    match (effect, cause) {
        (_, Cause::Exchange(old) | Cause::Replacement { old, .. }) => {
            vec![AuditDetail::Role(old.id), AuditDetail::RoleName(old.display_name.clone())]
        }
        (Effect::Created { roles, .. }, Cause::Addition { is_move: true, .. })
        | (Effect::Ended { .. }, &Cause::MemberMove(roles)) => {
            with_reason(roles, AuditReason::MemberMoved)
        }
        (Effect::Created { roles, .. } | Effect::AccessGranted { roles, .. }, _)
        | (Effect::Updated { roles, .. }, Cause::Invitation(..) | Cause::Approval(..))
        | (Effect::Ended { .. }, &Cause::Removal(roles) | &Cause::GroupsLeft(roles)) => {
            vec![keys(roles)]
        }
        (Effect::Ended { .. }, Cause::Erasure(roles)) => {
            with_reason(roles, AuditReason::AccountDeleted)
        }
        (Effect::Ended { .. }, Cause::BindingLeft(roles)) => {
            with_reason(roles, AuditReason::OrganisationMoved)
        }
        (Effect::Updated { before, after, .. }, _) => {
            let mask = match cause {
                Cause::Update(mask, ..) => Mask::clone(mask),
                _ => Mask::of(&["roles"]),
            };
            vec![AuditDetail::Changed(mask), AuditDetail::Before(before.to_string()), keys(after)]
        }
        _ => Vec::new(),
    }
}

/// Adds all that the member has gained and lost. A reader who follows only these details knows their rights.
fn with_changes(record: Record, effect: &Effect) -> Record {
    match effect {
        Effect::Created { roles, validity, is_suspended, .. } => record
            .role_changes("", &roles.to_string())
            .dates(*validity)
            .details(is_suspended.then_some(AuditDetail::State("suspended"))),
        Effect::Updated { before, after, validity_before, validity, .. } => record
            .role_changes(&before.to_string(), &after.to_string())
            .date_changes(*validity_before, *validity),
        Effect::Ended { roles, access } => {
            let access = access.iter().map(|(id, roles)| (*id, roles.to_string())).collect();
            record.role_changes(&roles.to_string(), "").access_changes(&access, &AccessKeys::new())
        }
        Effect::AccessGranted { added, lost, .. } => {
            record.role_changes(&lost.to_string(), &added.to_string())
        }
        Effect::AccessWithdrawn(_, lost) => record.role_changes(&lost.to_string(), ""),
        Effect::Begun | Effect::Suspended | Effect::Resumed => record,
    }
}
