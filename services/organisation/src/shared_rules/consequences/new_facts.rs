//! The facts that each effect leaves for later rules.

use db::DbErr;
use kernel::Uuid;

use super::Cause;
use crate::foundation::{
    change::Change,
    facts::{self, Fact, Kind},
    grants::{Difference, Effect},
};

/// Writes the facts of a difference.
pub(super) async fn write(
    change: &Change<'_>,
    difference: &Difference,
    cause: &Cause<'_>,
) -> Result<(), DbErr> {
    // `change.now` can be older than a change whose lock this one has waited for.
    let at = change.service.clock.now();
    let is_decision = is_decision(cause, change.caller());
    let mut all = Vec::new();
    for &((subject, organisation), ref effect) in &difference.0 {
        let mut add = |kind| all.push(Fact { kind, subject, organisation, at });
        match *effect {
            Effect::Ended { .. } if !is_decision => add(Kind::MembershipEnded),
            Effect::Ended { .. } => {
                add(Kind::MembershipEnded);
                add(Kind::MemberExcluded);
                if change.caller() == Some(subject) {
                    add(Kind::MemberLeft);
                }
                // This fact comes last, because it excuses those before it. It must not excuse an earlier exclusion.
                if matches!(cause, Cause::MemberMove(_)) {
                    let earlier = facts::find_departures(change, &[subject]).await?;
                    if !earlier.get(&(subject, organisation)).is_some_and(|it| it.was_excluded()) {
                        // It has the time of its audit record, whose identifier it takes when that is pruned.
                        let kind = Kind::MemberMoved;
                        all.push(Fact { kind, subject, organisation, at: change.now });
                    }
                }
            }
            Effect::AccessGranted { application, ref lost, .. } if !lost.is_empty() => {
                add(Kind::AccessReduced(application));
            }
            _ if !is_decision => {}
            Effect::Created { .. } => add(Kind::MemberSet),
            Effect::Updated { ref before, ref roles, .. } => {
                add(Kind::MemberSet);
                for lost in before.iter().filter(|role| !roles.contains(role.id)) {
                    add(Kind::RoleLost(&lost.key));
                }
            }
            Effect::Suspended => add(Kind::MemberExcluded),
            Effect::AccessWithdrawn(application, ..) => add(Kind::AccessWithdrawn(application)),
            Effect::Begun | Effect::Resumed | Effect::AccessGranted { .. } => {}
        }
    }
    facts::write(change, &all).await
}

/// Returns true for a new decision about a member, which older invitations and requests must not undo.
fn is_decision(cause: &Cause<'_>, caller: Option<Uuid>) -> bool {
    match cause {
        Cause::Founding
        | Cause::Addition { .. }
        | Cause::Groups
        | Cause::Import(..)
        | Cause::Withdrawal(..)
        | Cause::Suspension
        | Cause::Removal(_)
        | Cause::MemberMove(_)
        | Cause::GroupsLeft(_)
        | Cause::BindingLeft(_) => true,
        // Attributes are no decision about rights.
        Cause::Update(mask, ..) => !mask.has_only(&["attributes"]),
        // Usher also removes unused accounts, whose invitations can be reissued.
        Cause::Erasure(_) => caller.is_some(),
        // These add rights or bring them back. A grant that takes a role away shows that in its effect.
        Cause::Grant(_) | Cause::Invitation(..) | Cause::Approval(..) => false,
        // Only time has passed.
        Cause::Start | Cause::Expiry | Cause::Renewal => false,
        // These are about a role, a directory, an organisation or an application.
        Cause::Replacement { .. }
        | Cause::Exchange(_)
        | Cause::Redefinition
        | Cause::DirectoryRemoval(_)
        | Cause::TakeOver
        | Cause::Move(_)
        | Cause::Batch(_)
        | Cause::AccessBatch(_)
        | Cause::ApplicationRemoval(_) => false,
    }
}
