use api::organisation::v1::{
    AccessReviewMail, GetAccessReviewMailRequest, GetAccessReviewMailResponse,
};
use kernel::{Fields, Time, in_language, parse_id};
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*};

use super::{require_to_manage, reviewers, schedule};
use crate::{
    Organisations,
    call::Call,
    entity::{
        access_review::{Entity, Model, State},
        access_review_item as item, ancestor, invitation, membership,
        membership_role::Column as Holder,
        organisation, person,
    },
    error::Error,
};

/// The organisations of one reviewer that are searched for a pending item.
const PLACES: u64 = 100;

/// Returns the contents of one email about a review. Needs the scope `members.mail`.
///
/// The answer is `superseded` if the recipient has nothing left to do, or has no confirmed address.
pub(crate) async fn get_mail(
    service: &Organisations,
    call: &Call,
    request: GetAccessReviewMailRequest,
) -> Result<GetAccessReviewMailResponse, Error> {
    let id = Fields::only("access_review_id", parse_id(&request.access_review_id))?;
    let recipient = Fields::only("recipient_id", parse_id(&request.recipient_id))?;
    call.require_scope("members.mail").map_err(Error::ScopeMissing)?;
    let database = service.database.read();
    let now = service.clock.now();
    let superseded = GetAccessReviewMailResponse { superseded: true, ..Default::default() };
    let review = Entity::find_by_id(id).one(database).await?.filter(|it| it.state == State::Open);
    let person = person::Entity::find_by_id(recipient).one(database).await?;
    let person = person.filter(|it| !it.email.is_empty() && !it.is_email_unverified);
    let Some((review, person)) = review.zip(person) else { return Ok(superseded) };
    let is_report = request.mail() == AccessReviewMail::Ended;
    let place = if is_report {
        let rights = membership::rights(database, recipient, review.organisation_id, now).await?;
        let is_due = review.due_at <= now && require_to_manage(&rights).is_ok();
        is_due.then_some(review.organisation_id)
    } else {
        find_place(database, &review, recipient, now).await?
    };
    let Some(place) = place else { return Ok(superseded) };
    let page = if is_report { "/progress" } else { "" };
    let link = format!("{}/organisations/{place}/reviews/{id}{page}", service.public_url);
    let locale = invitation::language_of(database, recipient).await?.unwrap_or_default();
    let mut names = organisation::names(database, &[place]).await?;
    Ok(GetAccessReviewMailResponse {
        superseded: false,
        organisation_id: place.to_string(),
        organisation_display_name: names.remove(&place).unwrap_or_default(),
        organisation_path: organisation::path(database, place).await?,
        recipient_email: person.email,
        link: in_language(link, &locale),
        locale,
        due_at: Some(api::timestamp(review.due_at)),
    })
}

/// Returns the first organisation where an item waits for a reviewer.
async fn find_place(
    connection: &db::Connection,
    review: &Model,
    reviewer: Uuid,
    now: Time,
) -> Result<Option<Uuid>, DbErr> {
    let places = schedule::awaited(connection, review.id, now)
        .column(Holder::OrganisationId)
        .filter(Holder::SubjectId.eq(reviewer))
        .order_by_asc(Holder::OrganisationId);
    for place in places.limit(PLACES).into_tuple::<Uuid>().all(connection).await? {
        let rights = membership::rights(connection, reviewer, place, now).await?;
        // After a move, items keep their reviewers until the next scan.
        let pending = item::assigned(review.id, Some(place))
            .filter(item::is_pending())
            .filter(ancestor::is_within(item::Column::OrganisationId, review.organisation_id));
        let has_items = pending.one(connection).await?.is_some();
        if has_items && reviewers::require_permissions(review, &rights).is_ok() {
            return Ok(Some(place));
        }
    }
    Ok(None)
}
