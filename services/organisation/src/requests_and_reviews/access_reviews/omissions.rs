//! The archived organisations in a review's scope, and the memberships that it has no item for.

use api::organisation::v1::AccessReview;
use sea_orm::{
    ExprTrait as _, IntoActiveModel as _, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
};

use crate::entity::{
    access_review::{Model, State},
    access_review_item as item, access_review_omission as omission, ancestor,
    application_access::{self, Column as Access},
    membership::{self, Column as Member},
    organisation::{self, Column as Place},
};

/// Organisations that an access review's evidence names as left out.
const MAX_OMISSIONS: usize = 500;

/// Freezes the omissions of a locked review at closing. The caller saves the review.
pub(super) async fn record(tx: &db::Connection, review: &mut Model) -> Result<(), DbErr> {
    let (rows, count) = find(tx, review).await?;
    review.omitted_count = Some(count);
    let rows = Vec::from_iter(rows.into_iter().map(|it| it.into_active_model()));
    db::insert_all(tx, rows).await.map(drop)
}

/// Adds the present omissions, or those at closing, to a review's protobuf form.
pub(super) async fn show(
    connection: &db::Connection,
    review: &Model,
    shown: &mut AccessReview,
) -> Result<(), DbErr> {
    let (mut rows, count) = match (review.state, review.omitted_count) {
        (State::Open | State::Closing, _) => find(connection, review).await?,
        (_, Some(count)) => {
            let rows = omission::Entity::find().filter(omission::Column::ReviewId.eq(review.id));
            (rows.all(connection).await?, count)
        }
        (_, None) => return Ok(()),
    };
    rows.sort_by_key(|it| (!it.is_archived, it.organisation_id));
    shown.omissions = rows.into_iter().map(omission::Model::into_proto).collect();
    shown.omitted_count = Some(count);
    Ok(())
}

/// Returns the first organisations with omissions, and the number of all omitted memberships.
async fn find(
    connection: &db::Connection,
    review: &Model,
) -> Result<(Vec<omission::Model>, i32), DbErr> {
    let members = omitted_members(review)
        .filter(Member::OrganisationId.into_expr().eq(Place::Id.into_expr()));
    let members = Expr::from(members.select_only().expr(Member::SubjectId.count()).into_query());
    let is_archived = Place::ArchivedBy.is_not_null();
    let places = organisation::Entity::find()
        .select_only()
        .column_as(Expr::value(review.id), "review_id")
        .column_as(Place::Id, "organisation_id")
        .column_as(Place::DisplayName, "organisation_name")
        .column_as(is_archived.clone(), "is_archived")
        .column_as(members.clone(), "member_count")
        .filter(is_in_scope(Place::Id, review))
        .filter(is_archived.clone().or(members.gt(0)))
        .order_by_desc(is_archived)
        .order_by_asc(Place::Id)
        .limit(MAX_OMISSIONS as u64);
    let rows = places.into_model::<omission::Model>().all(connection).await?;
    let mut count: u64 = rows.iter().map(|it| it.member_count.unsigned_abs()).sum();
    if rows.len() == MAX_OMISSIONS {
        let all = omitted_members(review).filter(is_in_scope(Member::OrganisationId, review));
        count = PaginatorTrait::count(all, connection).await?;
    }
    Ok((rows, i32::try_from(count).unwrap_or(i32::MAX)))
}

/// Selects the memberships of any organisation that have the reviewed access, but no item.
fn omitted_members(review: &Model) -> Select<membership::Entity> {
    let items = item::of(review.id)
        .filter(item::Column::OrganisationId.into_expr().eq(Member::OrganisationId.into_expr()))
        .filter(item::Column::SubjectId.into_expr().eq(Member::SubjectId.into_expr()));
    let members = membership::Entity::find().filter(first_id(items).is_null());
    members.apply_if(review.application_id, |members, id| {
        let access = application_access::Entity::find()
            .filter(Access::ApplicationId.eq(id))
            .filter(Access::OrganisationId.into_expr().eq(Member::OrganisationId.into_expr()))
            .filter(Access::SubjectId.into_expr().eq(Member::SubjectId.into_expr()));
        members.filter(Expr::exists(access.into_query()))
    })
}

/// Returns the identifier of one of these items, or null. For `EXISTS`, PostgreSQL could read all items each time.
fn first_id(items: Select<item::Entity>) -> Expr {
    Expr::from(items.select_only().column(item::Column::Id).limit(1).into_query())
}

fn is_in_scope(column: impl ColumnTrait, review: &Model) -> Expr {
    let top = review.organisation_id;
    if review.is_recursive { ancestor::is_within(column, top) } else { column.eq(top) }
}
