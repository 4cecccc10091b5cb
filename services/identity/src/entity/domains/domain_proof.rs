use api::identity::v1::DomainProofState as State;
use sea_orm::{QueryOrder as _, entity::prelude::*};

use crate::entity::domain_claim;

/// A domain that a root's own directory wants or has, with its proof. Several directories can want the same domain.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "domain_proofs")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub directory_id: Uuid,
    #[sea_orm(primary_key, auto_increment = false)]
    pub domain: String,
    /// Random. It is public once it is published, so it proves the domain only for this directory.
    pub token: Uuid,
    /// True if staff have accepted the domain without a record.
    pub is_confirmed: bool,
    /// True if the name server had the record at its last answer.
    pub is_found: bool,
    /// The time of the last check. `None` until the record was first found.
    pub checked_at: Option<DateTimeUtc>,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    pub(crate) fn record_name(&self) -> String {
        format!("_usher-challenge.{}", self.domain)
    }

    pub(crate) fn record_value(&self) -> String {
        format!("token={}", self.token.simple())
    }

    /// Returns the state for a directory of this root. `claim` is the domain's last one.
    pub(crate) fn state(&self, root: Option<Uuid>, claim: Option<&domain_claim::Model>) -> State {
        if self.is_confirmed {
            State::Confirmed
        } else if self.checked_at.is_none() {
            State::Pending
        } else if !self.is_found {
            State::Missing
        } else if claim.is_some_and(|claim| claim.root_id != root) {
            State::NeedsStaff
        } else {
            State::Proved
        }
    }
}

/// Selects the proofs of a directory, sorted by domain.
pub(crate) fn of(directory: Uuid) -> Select<Entity> {
    Entity::find().filter(Column::DirectoryId.eq(directory)).order_by_asc(Column::Domain)
}
