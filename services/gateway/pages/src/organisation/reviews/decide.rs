//! The page on which an organisation's administrators keep or remove their people.

use api::{
    Reason,
    organisation::v1::{
        AccessReview, AccessReviewChoice, AccessReviewDecision as Decision,
        DecideAccessReviewItemsRequest, GrantApplicationAccessRequest,
        ListAccessReviewItemsRequest, ListMembershipsRequest, RestoreMembershipRequest,
    },
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use gateway_web::{
    Form, FormErrors, FormRejection, SignedIn, Submitted,
    http::{clients::Gateway, input::Query, problem::Problem, timestamp::moment},
    page, request_context, translate, translate_with,
};
use kernel::{Duration, Permission, isolate};
use service::Auth;

use super::{is_open, item::Row, path, read, state, title};
use crate::{
    answers::{Answer, FormResults, MAX_SELECTED_ROWS},
    form_messages,
    lists::List,
    organisation::{
        grant,
        members::{
            key_of,
            removal::Leavers,
            undo::{UndoObstacles, latest_obstacles},
        },
    },
    rights::highest_with,
    tabs::Tabs,
};

#[derive(Template)]
#[template(path = "organisation/review/decide.html")]
struct Decide {
    tabs: Tabs,
    review: AccessReview,
    list: List,
    rows: Vec<Row>,
    /// The fields of a form whose choices were not saved.
    typed: Vec<(String, String)>,
    answers: Vec<Answer>,
    leavers: Leavers,
    undo_obstacles: UndoObstacles,
    request_id: String,
    errors: FormErrors,
}

/// `GET /organisations/{id}/reviews/{review_id}?page_token=`: lists the items that this organisation decides.
///
/// Errors: 303 to the sign-in page without a session; 404 for a review that the person may not see.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(ids): Path<(String, String)>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let token = parameters.text("page_token");
    Ok(page(StatusCode::OK, Decide::read(&gateway, &person, &ids, &token).await?))
}

/// `POST /organisations/{id}/reviews/{review_id}`: saves the choices, and shows the page with an answer for each.
///
/// With `rest`, the undecided people of the form are kept. The button `undo` reverts one removal instead.
///
/// Errors: 422 with the page if nothing is chosen, or if the review is closed.
pub(super) async fn decide(
    State(gateway): State<Gateway>,
    Path(ids): Path<(String, String)>,
    mut parameters: Query,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let token = parameters.text("page_token");
    let before = Decide::read(&gateway, &person, &ids, &token).await?;
    let is_undo = !form.text("undo").is_empty();
    let outcome = match is_undo {
        true => form.submit(before.undo(&gateway, &person, &form)).await,
        false => form.submit(before.save(&gateway, &person, &form)).await,
    };
    let mut content = Decide::read(&gateway, &person, &ids, &token).await?;
    if is_undo || outcome.is_err() {
        content.typed = form.without("undo");
    }
    match outcome {
        Ok(done) => {
            let leavers = Leavers::read(&gateway, &person, &content.tabs, &done).await;
            content.leavers = leavers.unwrap_or_default();
            content.answers = done.answers;
        }
        Err(rejection) => content.errors = rejection.explain(form_messages::REVIEW)?,
    }
    Ok(page(content.errors.status(), content))
}

impl Decide {
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        (organisation, id): &(String, String),
        page_token: &str,
    ) -> Result<Self, Problem> {
        let request = ListAccessReviewItemsRequest {
            id: id.clone(),
            reviewer_organisation_id: organisation.clone(),
            page_size: 100,
            page_token: page_token.to_owned(),
        };
        let mut service = gateway.access_reviews(person.clone());
        let (tabs, review, listed) = tokio::try_join!(
            Tabs::read(gateway, person, organisation, "reviews"),
            read(gateway, person, id, organisation),
            service.list_access_review_items(request),
        )?;
        let listed = listed.into_inner();
        let mut rows = Vec::from_iter(listed.items.into_iter().map(Row::of));
        rows.sort_by_cached_key(|it| {
            (!it.item.is_inactive, !it.item.is_administrator, kernel::sort_key(&it.name()))
        });
        let path = format!("/organisations/{organisation}/reviews/{id}");
        let list = List::read(path, Query::default(), &[], &[])?.found(0, listed.next_page_token);
        let mut content = Self {
            tabs,
            review,
            list: List { page_token: page_token.to_owned(), ..list },
            rows,
            typed: Vec::new(),
            answers: Vec::new(),
            leavers: Leavers::default(),
            request_id: gateway.clock.new_id().to_string(),
            undo_obstacles: UndoObstacles::new(),
            errors: FormErrors::default(),
        };
        if content.review.application_id.is_empty()
            && content.rows.iter().any(|it| content.may_undo(it))
        {
            content.undo_obstacles = latest_obstacles(gateway, person, &content.tabs).await;
        }
        Ok(content)
    }

    async fn save(
        &self,
        gateway: &Gateway,
        person: &Auth,
        form: &Form,
    ) -> Result<FormResults, FormRejection> {
        let choices = read_choices(form);
        if choices.is_empty() {
            return Err(FormErrors::one("review", translate("review-choice")).into());
        }
        let request = DecideAccessReviewItemsRequest {
            id: self.review.id.clone(),
            choices: choices.clone(),
            request_id: form.text("request_id").to_owned(),
        };
        let here = &self.tabs.organisation;
        let top = highest_with(gateway, person, Permission::MembersRead, here).await?;
        let mut service = gateway.access_reviews(person.clone());
        let refusals = service.decide_access_review_items(request).await?.into_inner().refusals;
        let mut done = FormResults::default();
        for choice in choices {
            let refusal = refusals.iter().find(|it| it.item_id == choice.item_id);
            let reason = refusal.map(|it| Reason::named(&it.reason));
            let mut words = translate(match (reason, choice.decision()) {
                (None, Decision::Remove) => "answer-removed",
                (None, Decision::Suspend) => "review-answer.suspended",
                (None, _) => "review-answer",
                (Some(Reason::EtagMismatch), _) => "review-answer.changed",
                (Some(Reason::MembershipNotFound), _) => "answer-gone",
                (Some(Reason::LastOwner), _) => "removal-last-owner",
                (Some(Reason::RoleFromGroup), _) => "problem-role-from-group",
                (Some(Reason::OrganisationArchived), _) => "removal-archived",
                (Some(_), _) => "review-answer.refused",
            });
            let row = self.rows.iter().find(|it| it.item.id == choice.item_id);
            let name = row.map_or_else(|| translate("history-somebody"), Row::name);
            let member = row.map(|it| it.member.clone()).unwrap_or_default();
            let key = format!("{} {}", member.user_id, member.organisation_id);
            let is_removed = refusal.is_none() && choice.decision() == Decision::Remove;
            if is_removed && row.is_some() && self.review.application_id.is_empty() {
                let request = ListMembershipsRequest {
                    organisation_id: top.id.clone(),
                    user_id: member.user_id,
                    recursive: !self.tabs.is_platform,
                    ..Default::default()
                };
                // An error must not hide the result of the removal.
                let others = gateway.memberships(person.clone()).list_memberships(request).await;
                let others = others.map(|it| it.into_inner().memberships).unwrap_or_default();
                let places = others.iter().map(|it| isolate(&it.organisation_display_name));
                let places = Vec::from_iter(places.map(|it| it.to_string()));
                if !places.is_empty() {
                    words = translate_with("removal-stays", "places", &places.join(", "));
                    done.members_elsewhere.push(key.clone());
                }
            }
            done.answers.push(Answer { key, name, is_done: refusal.is_none(), words });
        }
        Ok(done)
    }

    /// Restores the membership or, in an application's review, grants the recorded roles again.
    async fn undo(
        &self,
        gateway: &Gateway,
        person: &Auth,
        form: &Form,
    ) -> Result<FormResults, FormRejection> {
        let row = self.rows.iter().find(|it| it.item.id == form.text("undo") && self.may_undo(it));
        let row = row.ok_or_else(|| FormErrors::one("review", translate("review-answer.late")))?;
        let organisation = row.member.organisation_id.as_str();
        let application = self.review.application_id.as_str();
        let outcome = async {
            let mut message = "review-answer.undone";
            if application.is_empty() {
                let request = RestoreMembershipRequest {
                    organisation_id: organisation.to_owned(),
                    user_id: row.member.user_id.clone(),
                    request_id: form.text("request_id").to_owned(),
                };
                gateway.memberships(person.clone()).restore_membership(request).await?;
            }
            let held = row.member.applications.iter().find(|it| it.id == application);
            if let Some(held) = held.filter(|held| !held.roles.is_empty()) {
                let request = GrantApplicationAccessRequest {
                    application_id: application.to_owned(),
                    organisation_id: organisation.to_owned(),
                    user_id: row.member.user_id.clone(),
                    roles: held.roles.clone(),
                    ..Default::default()
                };
                message = grant::add_roles(gateway, person, request).await?.message_or(message);
            }
            Ok::<_, Problem>(translate(message))
        };
        let outcome = outcome.await;
        let rows = [form_messages::RESTORE, form_messages::APPLICATION_ACCESS].concat();
        let answers = vec![Answer::of(&row.member.user_id, &row.name(), outcome, &rows)];
        Ok(FormResults { answers, ..Default::default() })
    }

    fn offers_undo(&self, row: &Row) -> bool {
        let key = key_of(&row.member, &self.tabs.organisation.id);
        self.may_undo(row) && !self.undo_obstacles.contains_key(&key)
    }

    fn may_undo(&self, row: &Row) -> bool {
        let permission = match self.review.application_id.is_empty() {
            true => Permission::MembersCreate,
            false => Permission::ApplicationsGrant,
        };
        let yesterday = request_context::now() - Duration::days(1);
        row.item.decision() == Decision::Remove
            && !row.item.is_outdated
            && moment(row.item.decided_at) > Some(yesterday)
            && is_open(&self.review)
            && self.tabs.may_add(permission)
    }

    fn is_chosen(&self, row: &Row, choice: &str) -> bool {
        self.typed.contains(&(row.key(), choice.to_owned()))
    }

    /// Counts the people on this page who wait for the reader's decision.
    fn waiting(&self) -> usize {
        self.rows.iter().filter(|it| it.item.is_pending && it.item.may_keep).count()
    }
}

/// Reads the decisions for the rows that the form has shown, each with the etag that it had then.
fn read_choices(form: &Form) -> Vec<AccessReviewChoice> {
    let choice = |key: &str, keeps_by_default: bool| {
        let decision = match form.text(key) {
            "keep" => Decision::Keep,
            "remove" => Decision::Remove,
            "suspend" => Decision::Suspend,
            "" if keeps_by_default => Decision::Keep,
            _ => return None,
        };
        let (id, etag) = key.split_once(' ')?;
        Some(AccessReviewChoice {
            item_id: id.into(),
            decision: decision.into(),
            etag: etag.into(),
        })
    };
    let keeps_rest = !form.text("rest").is_empty();
    let pending = form.texts("pending").map(|key| choice(key, keeps_rest));
    let decided = form.texts("decided").map(|key| choice(key, false));
    pending.chain(decided).take(MAX_SELECTED_ROWS).flatten().collect()
}
