//! The pages that list and start reviews, show their progress, and remind, extend and close.

use api::organisation::v1::{
    AccessReview, CloseAccessReviewRequest, CreateAccessReviewRequest,
    ListAccessReviewProgressRequest, ListAccessReviewProgressResponse, ListAccessReviewsRequest,
    ListAccessReviewsResponse, RemindAccessReviewRequest, UpdateAccessReviewRequest,
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    FormErrors, SignedIn, Submitted, days,
    http::{clients::Gateway, input::Query, problem::Problem},
    page, time,
};
use service::Auth;

use super::{figures, is_open, item::or_unnamed, path, read, state, title};
use crate::{form_messages, lists, tabs::Tabs};

/// The days until the due date that the form proposes.
const DEFAULT_DAYS: i64 = 14;
static REPEAT_MONTHS: [i32; 4] = [0, 3, 6, 12];

#[derive(Template)]
#[template(path = "organisation/review/list.html")]
struct Reviews {
    tabs: Tabs,
    listed: ListAccessReviewsResponse,
    applications: lists::Choices,
    typed: CreateAccessReviewRequest,
    due: String,
    request_id: String,
    errors: FormErrors,
}

impl Reviews {
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        id: String,
        page_token: String,
    ) -> Result<Self, Problem> {
        let tabs = Tabs::read(gateway, person, &id, "reviews").await?;
        let request =
            ListAccessReviewsRequest { organisation_id: id, page_token, ..Default::default() };
        let mut service = gateway.access_reviews(person.clone());
        let (listed, applications) = tokio::try_join!(
            service.list_access_reviews(request),
            lists::applications(gateway, person, &tabs),
        )?;
        Ok(Self {
            tabs,
            listed: listed.into_inner(),
            applications,
            typed: CreateAccessReviewRequest { recursive: true, ..Default::default() },
            due: time::field_before(-DEFAULT_DAYS),
            request_id: gateway.clock.new_id().to_string(),
            errors: FormErrors::default(),
        })
    }
}

/// `GET /organisations/{id}/reviews?page_token=`: lists the reviews that an organisation has started or takes part in.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 if the person may not see them.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let page_token = parameters.text("page_token");
    Ok(page(StatusCode::OK, Reviews::read(&gateway, &person, id, page_token).await?))
}

/// `POST /organisations/{id}/reviews`: starts a review, and redirects to its progress page (303).
///
/// Errors: 422 with the page and the typed values.
pub(super) async fn start(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let typed = CreateAccessReviewRequest {
        organisation_id: id.clone(),
        recursive: !form.text("below").is_empty(),
        application_id: form.text("application").to_owned(),
        due_at: days::end_of(form.text("due")),
        repeat_months: form.text("repeat").parse().unwrap_or_default(),
        request_id: form.text("request_id").to_owned(),
    };
    let mut service = gateway.access_reviews(person.clone());
    let errors = match form.submit(service.create_access_review(typed.clone())).await {
        Ok(created) => {
            let review = created.into_inner().access_review.unwrap_or_default();
            return Ok(Redirect::to(&format!("{}/progress", path(&review))).into_response());
        }
        Err(rejection) => rejection.explain(form_messages::REVIEW)?,
    };
    let reviews = Reviews::read(&gateway, &person, id, String::new()).await?;
    let due = form.text("due").to_owned();
    Ok(page(errors.status(), Reviews { typed, due, errors, ..reviews }))
}

#[derive(Template)]
#[template(path = "organisation/review/progress.html")]
struct Progress {
    tabs: Tabs,
    review: AccessReview,
    listed: ListAccessReviewProgressResponse,
    /// True if the organisation that has started the review decides some of its items.
    has_own_items: bool,
    is_reminded: bool,
    due: String,
    request_id: String,
    errors: FormErrors,
}

impl Progress {
    fn stored_due(&self) -> String {
        days::field(self.review.due_at)
    }

    async fn read(
        gateway: &Gateway,
        person: &Auth,
        (organisation, id): &(String, String),
        mut parameters: Query,
    ) -> Result<Self, Problem> {
        let page_token = parameters.text("page_token");
        let request =
            ListAccessReviewProgressRequest { id: id.clone(), page_size: 100, page_token };
        let mut service = gateway.access_reviews(person.clone());
        let (tabs, review, listed) = tokio::try_join!(
            Tabs::read(gateway, person, organisation, "reviews"),
            read(gateway, person, id, ""),
            service.list_access_review_progress(request),
        )?;
        let own = read(gateway, person, id, &review.organisation_id).await?;
        Ok(Self {
            tabs,
            due: days::field(review.due_at),
            review,
            listed: listed.into_inner(),
            has_own_items: own.counts.is_some_and(|it| it.total > 0),
            is_reminded: !parameters.text("reminded").is_empty(),
            request_id: gateway.clock.new_id().to_string(),
            errors: FormErrors::default(),
        })
    }
}

/// `GET /organisations/{id}/reviews/{review_id}/progress?page_token=`: shows the counts of each organisation.
///
/// Errors: 303 to the sign-in page without a session; 404 if the person may not see the whole review.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(ids): Path<(String, String)>,
    parameters: Query,
) -> Result<Response, Problem> {
    Ok(page(StatusCode::OK, Progress::read(&gateway, &person, &ids, parameters).await?))
}

/// `POST /organisations/{id}/reviews/{review_id}/progress`: does the `action` of the pressed button (303).
///
/// Errors: 422 with the page and the reason.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Path(ids): Path<(String, String)>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let id = ids.1.clone();
    let path = format!("/organisations/{}/reviews/{id}", ids.0);
    let request_id = form.text("request_id").to_owned();
    let mut service = gateway.access_reviews(person.clone());
    let call = async {
        let mut update = UpdateAccessReviewRequest::default();
        match form.text("action") {
            "remind" => {
                service.remind_access_review(RemindAccessReviewRequest { id, request_id }).await?;
                return Ok("progress?reminded=1");
            }
            "close" => {
                service.close_access_review(CloseAccessReviewRequest { id, request_id }).await?;
                return Ok("evidence");
            }
            // An untouched day must not move a deadline that has another time.
            "extend" if form.texts("shown_due").any(|it| it == form.text("due")) => {
                return Ok("progress");
            }
            "stop" => update.repeat_months = Some(0),
            // The service refuses the default, which is in the past.
            _ => update.due_at = Some(days::end_of(form.text("due")).unwrap_or_default()),
        }
        let etag = form.text("etag").to_owned();
        let update = UpdateAccessReviewRequest { id, etag, request_id, ..update };
        service.update_access_review(update).await?;
        Ok::<_, tonic::Status>("progress?saved=1")
    };
    let errors = match form.submit(call).await {
        Ok(next) => return Ok(Redirect::to(&format!("{path}/{next}")).into_response()),
        Err(rejection) => rejection.explain(form_messages::REVIEW)?,
    };
    let mut progress = Progress::read(&gateway, &person, &ids, Query::default()).await?;
    if form.text("action") == "extend" {
        form.text("due").clone_into(&mut progress.due);
    }
    Ok(page(errors.status(), Progress { errors, ..progress }))
}
