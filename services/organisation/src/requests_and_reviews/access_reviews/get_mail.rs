use api::organisation::v1::{
    AccessReviewMail, GetAccessReviewMailRequest, GetAccessReviewMailResponse,
};
use kernel::{Fields, in_language, parse_id};
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*};

use super::{require_to_manage, scan, schedule, view, who_may_review};
use crate::{
    Organisations,
    entity::{
        access_review::{Entity, State},
        invitation, membership,
        membership_role::Column as Holder,
        organisation, person,
    },
    error::Error,
    foundation::call::Call,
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
    let mut pairs = vec![(recipient, review.organisation_id)];
    if !is_report {
        scan::catch_up(service, vec![review.clone()]).await;
        let places = schedule::awaited(database, id, now)
            .columns([Holder::SubjectId, Holder::OrganisationId])
            .filter(Holder::SubjectId.eq(recipient))
            .order_by_asc(Holder::OrganisationId);
        pairs = places.limit(PLACES).into_tuple().all(database).await?;
    }
    let mut rights = membership::rights_of_all(database, &pairs, now).await?;
    rights.retain(|_, it| match is_report {
        true => review.due_at <= now && require_to_manage(it).is_ok(),
        false => who_may_review::require_permissions(&review, it).is_ok(),
    });
    let (_, place) = loop {
        let Some(key) = rights.keys().min().copied() else { return Ok(superseded) };
        let held = rights.remove(&key).unwrap_or_default();
        if is_report || view::count_pending(service, &review, key, &held).await? > 0 {
            break key;
        }
    };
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
