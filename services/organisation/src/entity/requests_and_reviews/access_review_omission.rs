use api::organisation::v1::AccessReviewOmission;
use sea_orm::entity::prelude::*;

/// An organisation that was archived, or had members without an item, when a review closed.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "access_review_omissions")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub review_id: Uuid,
    #[sea_orm(primary_key, auto_increment = false)]
    pub organisation_id: Uuid,
    pub organisation_name: String,
    pub is_archived: bool,
    pub member_count: i64,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    pub(crate) fn into_proto(self) -> AccessReviewOmission {
        AccessReviewOmission {
            organisation_id: self.organisation_id.to_string(),
            organisation_display_name: self.organisation_name,
            is_archived: self.is_archived,
            member_count: i32::try_from(self.member_count).unwrap_or(i32::MAX),
        }
    }
}
