use std::collections::BTreeSet;

use super::{Replay, plan::Entry};
use crate::{
    error::Error,
    foundation::grants::MemberKey,
    shared_rules::consequences::waiting::{self, Scope},
};

impl Replay {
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
