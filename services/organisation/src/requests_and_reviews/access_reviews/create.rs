use api::organisation::v1::{CreateAccessReviewRequest, CreateAccessReviewResponse};
use kernel::{Duration, Fields, parse_id};
use sea_orm::{ExprTrait as _, entity::prelude::*};

use super::{read_due_date, read_repetition, require_to_manage, scan, view};
use crate::{
    Organisations,
    entity::{
        access_review::{Column, Entity, Model},
        application, organisation,
    },
    error::Error,
    foundation::call::Call,
};

/// Access reviews of one organisation that are open, repeat, or began within a day.
const MAX_ACTIVE_REVIEWS: i32 = 10;

/// Starts a review. Needs `members.read` and `members.remove` at the organisation.
pub(crate) async fn create(
    service: &Organisations,
    call: &Call,
    request: CreateAccessReviewRequest,
) -> Result<CreateAccessReviewResponse, Error> {
    let place = Fields::only("organisation_id", parse_id(&request.organisation_id))?;

    let change = service.begin(call).await?;
    require_to_manage(&service.rights(call, &change, place).await?)?;
    let mut fields = Fields::default();
    let application = fields.read_optional("application_id", &request.application_id, parse_id);
    let due_at = read_due_date(&mut fields, request.due_at, change.now);
    let months = read_repetition(&mut fields, request.repeat_months);
    let ((application_id, due_at), months) = application.zip(due_at).zip(months).ok_or(fields)?;
    // The organisation must not learn about an application that it cannot use.
    if let Some(id) = application_id {
        application::find_usable(&change, id, place).await?.ok_or(Error::ApplicationNotFound)?;
    }
    let draft = Model {
        organisation_id: place,
        is_recursive: request.recursive,
        application_id,
        starter_id: call.subject,
        due_at,
        repeat_months: months,
        ..Default::default()
    };
    organisation::lock_organisation(&change, place).await?;
    let own = Entity::find().filter(Column::OrganisationId.eq(place));
    let is_new = Column::CreatedAt.gt(change.now - Duration::days(1));
    let is_active = Column::ClosedAt.is_null().or(Column::RepeatMonths.gt(0)).or(is_new);
    if db::count(&change, own.filter(is_active)).await? >= MAX_ACTIVE_REVIEWS {
        return Err(Error::TooManyAccessReviews);
    }
    let review = scan::start(&change, draft).await?.ok_or(Error::ApplicationNotFound)?;
    let access_review = view::build_protos(&change, call, &[review], change.now).await?.pop();
    change.commit(CreateAccessReviewResponse { access_review }).await
}
