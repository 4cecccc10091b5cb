//! Links expire after an hour, and their invitees renew them.

use super::{
    World,
    invariants::{Outcome, require},
    snapshot::{Held, Snapshot},
    steps::{Kind, Step},
};
use crate::entity::invitation::State;

impl World {
    /// Notes the open invitations whose invitee has lost the membership, or the access to the offered application.
    pub(super) fn note_overruled(&mut self, step: &Step, before: &Snapshot, after: &Snapshot) {
        if step.kind == Kind::Reissue {
            // An administrator has made the offer again.
            self.overruled.remove(&step.id);
        }
        if !matches!(step.kind, Kind::Remove | Kind::Suspend | Kind::WithdrawAccess | Kind::Review)
        {
            return;
        }
        for offer in before
            .invitations
            .iter()
            .filter(|it| matches!(it.state, State::Pending | State::Expired))
        {
            let key = (offer.invitee_id, offer.organisation_id);
            let Some(earlier) = before.memberships.get(&key) else { continue };
            let has_access = |held: &Held| {
                held.roles.iter().any(|id| Some(before.roles[id].owner_id) == offer.application_id)
            };
            let has_lost = after.memberships.get(&key).is_none_or(|held| {
                held.is_suspended && !earlier.is_suspended
                    || has_access(earlier) && !has_access(held)
            });
            if has_lost {
                self.overruled.insert(offer.id);
            }
        }
    }

    /// (i) The invitee can neither renew nor accept an overruled invitation.
    pub(super) fn no_link_undid_a_decision(&self, step: &Step) -> Outcome {
        let uses_link = matches!(step.kind, Kind::Renew | Kind::Accept);
        require(!uses_link || !self.overruled.contains(&step.id), || {
            "an old link works despite a later decision".to_owned()
        })
    }
}

/// An invitation that the inviter has sent to themselves passes to nobody else.
pub(super) fn own_invitations_kept_their_inviter(before: &Snapshot, after: &Snapshot) -> Outcome {
    let mut own = before.invitations.iter().filter(|it| it.is_to_inviter());
    let has_passed = own.any(|earlier| {
        after
            .invitations
            .iter()
            .any(|it| it.id == earlier.id && it.inviter_id != earlier.inviter_id)
    });
    require(!has_passed, || "an invitation to its inviter has got another inviter".to_owned())
}
