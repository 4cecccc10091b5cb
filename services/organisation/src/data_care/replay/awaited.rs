use std::collections::BTreeSet;

use tonic::Status;

use super::{Replay, plan::Entry};
use crate::{
    error::Error,
    foundation::grants::MemberKey,
    shared_rules::consequences::waiting::{self, Scope},
};

impl Replay {
    /// Takes away all that a member has lost, in the original order. So an undo of their removal returns no more.
    pub(super) async fn repeat_losses(
        &self,
        (id, organisation): MemberKey,
        entry: &Entry,
    ) -> Result<bool, Status> {
        let mut has_changed = false;
        if let Some(earlier) = entry.before_end.as_ref().filter(|_| entry.is_removed()) {
            // A refusal must not stop the removal. It has either suspended the member, or will refuse that too.
            has_changed = self.remove_rights(id, organisation, earlier).await.unwrap_or(false);
        }
        Ok(self.remove_rights(id, organisation, entry).await? || has_changed)
    }

    /// Repeats the withdrawals from a person who is no member in the backup. Returns false if no such access waits.
    pub(super) async fn withdraw_awaited(
        &self,
        member: MemberKey,
        entry: &Entry,
    ) -> Result<bool, Error> {
        let database = self.service.database.read();
        let now = self.service.clock.now();
        let awaited = waiting::read(database, Scope::At(member), None, now).await?;
        let applications = awaited.iter().flat_map(|right| right.holding.access.keys().copied());
        let withdrawn = BTreeSet::from_iter(applications.filter(|id| entry.has_withdrawn(*id)));
        for application in &withdrawn {
            self.set_roles(member.0, member.1, Some(*application), Vec::new()).await?;
        }
        Ok(!withdrawn.is_empty())
    }
}
