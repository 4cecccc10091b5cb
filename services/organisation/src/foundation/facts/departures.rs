//! How people have lost a membership or an invitation at each organisation.

use std::collections::BTreeMap;

use sea_orm::entity::prelude::*;

use super::{Kind, questions::about};
use crate::foundation::grants::MemberKey;

/// The identifiers of the newest facts about one person at one organisation. They are ordered by time.
#[derive(Clone, Copy, Default)]
pub(crate) struct Departures {
    excluded: Option<Uuid>,
    ended: Option<Uuid>,
    moved: Option<Uuid>,
    revoked: Option<Uuid>,
}

impl Departures {
    /// Returns true if the person was ever suspended or removed, or has left. A move does not count.
    pub(crate) fn was_excluded(self) -> bool {
        self.excluded > self.moved
    }

    /// Returns true if their last membership has ended, other than by a move. Ask only about people who have none.
    pub(crate) fn has_ended(self) -> bool {
        self.ended > self.moved
    }

    /// Returns true if an invitation of theirs was revoked after this identifier was made.
    pub(crate) fn was_revoked_since(self, since: Uuid) -> bool {
        self.revoked > Some(since)
    }
}

/// Returns the departures of these people, by person and organisation.
pub(crate) async fn find_departures(
    connection: &db::Connection,
    people: &[Uuid],
) -> Result<BTreeMap<MemberKey, Departures>, DbErr> {
    let kinds =
        [Kind::MemberExcluded, Kind::MembershipEnded, Kind::MemberMoved, Kind::InvitationRevoked];
    let mut all = BTreeMap::<_, Departures>::new();
    for fact in about(connection, people, &kinds).all(connection).await? {
        let Departures { excluded, ended, moved, revoked } =
            all.entry((fact.subject_id, fact.organisation_id)).or_default();
        for (kind, newest) in kinds.into_iter().zip([excluded, ended, moved, revoked]) {
            if kind.key() == fact.kind {
                *newest = Some(fact.id).max(*newest);
            }
        }
    }
    Ok(all)
}
