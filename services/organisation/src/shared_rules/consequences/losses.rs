//! Finds what a grant has cost a member, and takes that from all that waits for them.

use std::collections::BTreeSet;

use sea_orm::{QuerySelect as _, entity::prelude::*};

use super::{
    endings,
    waiting::{self, Loss},
};
use crate::{
    entity::{invitation, membership, removal},
    foundation::{
        change::Change,
        grants::{Difference, Effect, MemberKey},
    },
};

/// Takes what a demotion or an earlier end has cost the member from all that waits for them.
pub(super) async fn take_losses(change: &Change<'_>, difference: &Difference) -> Result<(), DbErr> {
    for (member, effect) in &difference.0 {
        let loss = match effect {
            Effect::Updated { before, roles, earlier_end, .. } => {
                if let Some(end) = *earlier_end {
                    endings::end_pending_after(change, *member, end).await?;
                    removal::delete_moves_to(change, *member).await?;
                }
                Loss::between(change, *member, before, roles).await?
            }
            Effect::AccessGranted { lost, is_demotion: true, .. } => {
                Some(Loss::ApplicationRoles(lost))
            }
            _ => None,
        };
        if let Some(loss) = loss {
            waiting::take(change, *member, &loss).await?;
        }
    }
    Ok(())
}

/// Ends the older offers that would outlast these memberships, which have just got their dates.
pub(super) async fn end_outlasting(
    change: &Change<'_>,
    members: BTreeSet<MemberKey>,
) -> Result<(), DbErr> {
    if members.is_empty() {
        return Ok(());
    }
    let key = [membership::Column::SubjectId, membership::Column::OrganisationId];
    let members = db::by_keys::<membership::Entity, _>(change, &key, members);
    for member in members.all(change.connection()).await? {
        if let Some(end) = member.expires_at {
            let key = (member.subject_id, member.organisation_id);
            endings::end_pending_after(change, key, end).await?;
        }
    }
    Ok(())
}

/// Returns the members who are new or have an earlier end, and were ever invited. Most imported people were not.
pub(super) async fn find_invited_with_new_dates(
    connection: &db::Connection,
    difference: &Difference,
) -> Result<BTreeSet<MemberKey>, DbErr> {
    let dated = difference.0.iter().filter(|(_, effect)| {
        matches!(effect, Effect::Created { .. } | Effect::Updated { earlier_end: Some(_), .. })
    });
    let mut members = BTreeSet::from_iter(dated.map(|(member, _)| *member));
    let invitee = invitation::Column::InviteeId;
    let subjects = BTreeSet::from_iter(members.iter().map(|(subject, _)| *subject));
    let invited = db::by_keys::<invitation::Entity, _>(connection, &[invitee], subjects);
    let invited = invited.select_only().column(invitee).into_tuple().all(connection).await?;
    let invited = BTreeSet::<Uuid>::from_iter(invited);
    members.retain(|(subject, _)| invited.contains(subject));
    Ok(members)
}
