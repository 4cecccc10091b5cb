use api::organisation::v1::{AccessReviewDecision, AccessReviewItem, Membership};
use prost::Message as _;
use sea_orm::{ExprTrait as _, QuerySelect as _, QueryTrait as _, entity::prelude::*};

/// One membership in an access review. Lock the review before changing it.
#[derive(Clone, Debug, Default, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "access_review_items")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub review_id: Uuid,
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub organisation_id: Uuid,
    pub subject_id: Uuid,
    /// The organisation that is asked to decide. `None` if nobody may.
    pub reviewer_organisation_id: Option<Uuid>,
    /// One person there who may decide. A change of their rights makes Usher assign the item again.
    pub reviewer_id: Option<Uuid>,
    /// The sort key: one byte that is 0 for inactive people, and one that is 0 for administrators.
    pub priority: Vec<u8>,
    /// The encoded [`Self::recorded`].
    pub rights: Vec<u8>,
    pub decision: Decision,
    pub decider_id: Option<Uuid>,
    pub decided_at: Option<DateTimeUtc>,
    /// True if the decision is no longer valid: the member is back, or has different rights.
    pub is_outdated: bool,
    /// True if the member has moved to another organisation.
    pub is_moved: bool,
    /// The rights at closing, encoded like `rights`. Empty if the access had ended, and `None` if they are unknown.
    pub closing_rights: Option<Vec<u8>>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, EnumIter, DeriveActiveEnum)]
#[sea_orm(rs_type = "String", db_type = "String(StringLen::N(16))", rename_all = "snake_case")]
pub(crate) enum Decision {
    #[default]
    Undecided,
    Keep,
    Remove,
    Suspend,
    NotReviewable,
    Gone,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    /// Returns an item without rights or a reviewer.
    pub(crate) fn new(
        review_id: Uuid,
        id: Uuid,
        member: &crate::entity::membership::Model,
    ) -> Self {
        let crate::entity::membership::Model { organisation_id, subject_id, .. } = *member;
        Self { review_id, id, organisation_id, subject_id, ..Default::default() }
    }

    /// The key of the membership.
    pub(crate) fn member(&self) -> (Uuid, Uuid) {
        (self.subject_id, self.organisation_id)
    }

    /// Returns the stored fields, without the membership and the decider.
    pub(crate) fn to_proto(&self) -> Result<AccessReviewItem, DbErr> {
        let decision = match self.decision {
            Decision::Undecided => AccessReviewDecision::Undecided,
            Decision::Keep => AccessReviewDecision::Keep,
            Decision::Remove => AccessReviewDecision::Remove,
            Decision::Suspend => AccessReviewDecision::Suspend,
            Decision::NotReviewable => AccessReviewDecision::NotReviewable,
            Decision::Gone => AccessReviewDecision::Gone,
        };
        let closing_rights = self.closing_rights.as_deref().filter(|it| !it.is_empty());
        Ok(AccessReviewItem {
            id: self.id.to_string(),
            decision: decision.into(),
            decided_at: self.decided_at.map(api::timestamp),
            is_outdated: self.is_outdated,
            is_not_renewable: self.is_outdated && self.reviewer_organisation_id.is_none(),
            is_inactive: matches!(self.priority[..], [0, _]),
            is_administrator: matches!(self.priority[..], [_, 0]),
            is_moved: self.is_moved,
            closing_membership: closing_rights.map(|it| self.decode(it)).transpose()?,
            is_closing_recorded: self.closing_rights.is_some(),
            ..Default::default()
        })
    }

    /// Returns the membership at the decision or, without one, at the start. It has no name, address or sign-in.
    pub(crate) fn recorded(&self) -> Result<Membership, DbErr> {
        self.decode(&self.rights)
    }

    fn decode(&self, rights: &[u8]) -> Result<Membership, DbErr> {
        let rights = Membership::decode(rights);
        Ok(Membership {
            organisation_id: self.organisation_id.to_string(),
            user_id: self.subject_id.to_string(),
            ..rights.map_err(|error| DbErr::Custom(error.to_string()))?
        })
    }
}

/// Selects the items of a review.
pub(crate) fn of(review: Uuid) -> Select<Entity> {
    Entity::find().filter(Column::ReviewId.eq(review))
}

/// Selects the items that an organisation decides or, without one, all items.
pub(crate) fn assigned(review: Uuid, reviewer: Option<Uuid>) -> Select<Entity> {
    let Some(id) = reviewer else { return of(review) };
    // An item can keep its reviewer although its organisation has moved to another tenant.
    let is_below = crate::entity::ancestor::is_within(Column::OrganisationId, id);
    of(review).filter(Column::ReviewerOrganisationId.eq(id)).filter(is_below)
}

/// Selects the items of several reviews.
pub(crate) fn of_all(reviews: Select<crate::entity::access_review::Entity>) -> Select<Entity> {
    let ids = reviews.select_only().column(crate::entity::access_review::Column::Id);
    Entity::find().filter(Column::ReviewId.in_subquery(ids.into_query()))
}

/// Returns the condition that an item is undecided, or that its decision is outdated.
pub(crate) fn is_pending() -> Expr {
    Column::Decision.eq(Decision::Undecided).or(Column::IsOutdated.eq(true))
}
