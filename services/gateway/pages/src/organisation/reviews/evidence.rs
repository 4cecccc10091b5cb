//! The evidence for an auditor: a page to print, and a CSV file.

use api::organisation::v1::{AccessReview, AccessReviewState, ListAccessReviewItemsRequest};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use gateway_web::{
    SignedIn,
    http::{clients::Gateway, input::Query, problem::Problem, timestamp::moment},
    language::counted,
    page, translate,
};
use service::Auth;
use tonic::Status;

use super::{
    figures,
    item::{Row, or_unnamed, roles_and_state},
    path, read, state, title,
};
use crate::{lists, organisation::members::state_in_words, tabs::Tabs};

/// Rows on one page of an access review's evidence.
const MAX_EVIDENCE_ROWS: usize = 1_000;

#[derive(Template)]
#[template(path = "organisation/review/evidence.html")]
struct Evidence {
    tabs: Tabs,
    review: AccessReview,
    rows: Vec<Row>,
    is_continued: bool,
    /// The page token of the next page.
    token: String,
}

/// An organisation with members whom the review has left out, in words.
#[derive(Clone)]
struct Omission {
    organisation: String,
    text: String,
}

/// A line of the CSV file.
enum Line {
    Item(Box<Row>),
    Omission(Omission),
}

/// `GET /organisations/{id}/reviews/{review_id}/evidence?page_token=`: shows who held what, and who decided what.
///
/// Errors: 303 to the sign-in page without a session; 404 if the person may not see the whole review.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path((organisation, id)): Path<(String, String)>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let (tabs, review) = tokio::try_join!(
        Tabs::read(&gateway, &person, &organisation, "reviews"),
        read(&gateway, &person, &id, ""),
    )?;
    let mut rows = Vec::new();
    let mut token = parameters.text("page_token");
    let is_continued = !token.is_empty();
    loop {
        let (more, next) = read_rows(gateway.clone(), person.clone(), id.clone(), token).await?;
        rows.extend(more);
        token = next;
        if token.is_empty() || rows.len() >= MAX_EVIDENCE_ROWS {
            return Ok(page(StatusCode::OK, Evidence { tabs, review, rows, is_continued, token }));
        }
    }
}

/// `GET /organisations/{id}/reviews/{review_id}/evidence.csv`: returns all items, and then the omissions.
///
/// Errors: those of [`show`].
pub(super) async fn export(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path((_, id)): Path<(String, String)>,
) -> Result<Response, Problem> {
    let review = read(&gateway, &person, &id, "").await?;
    let titles = [
        "organisation",
        "import-name",
        "address",
        "role",
        "applications",
        "review-decision",
        stands_title(&review),
        "review-decision.by",
        "review-decision.at",
        "state",
        "review-evidence.member-id",
        "review-evidence.decider-id",
        "review-closing.roles",
        "review-closing.applications",
    ];
    let omissions = omissions(&review);
    let lines = move |token| {
        let page = read_rows(gateway.clone(), person.clone(), id.clone(), token);
        let omissions = omissions.clone();
        async move {
            let (rows, next) = page.await?;
            let mut lines = Vec::from_iter(rows.into_iter().map(Box::new).map(Line::Item));
            if next.is_empty() {
                lines.extend(omissions.into_iter().map(Line::Omission));
            }
            Ok::<_, Status>((lines, next))
        }
    };
    let name = match review.state() {
        AccessReviewState::Closed => "access-review",
        AccessReviewState::Filling => "access-review-incomplete",
        _ => "access-review-draft",
    };
    lists::export(name, titles, lines, |line, _| cells(line)).await
}

fn cells(line: Line) -> [String; 14] {
    match line {
        Line::Item(row) => [
            row.member.organisation_display_name.clone(),
            row.name(),
            row.member.email.clone(),
            row.roles(),
            row.applications(),
            row.decision(),
            row.stands(),
            row.decider(),
            moment(row.item.decided_at).map(|at| api::stamp(&at)).unwrap_or_default(),
            state_in_words(&row.member),
            row.member.user_id.clone(),
            row.item.decider_id.clone(),
            row.closing_roles(),
            row.closing_applications(),
        ],
        Line::Omission(omission) => {
            let mut cells = <[String; 14]>::default();
            let [organisation, _, _, _, _, decision, ..] = &mut cells;
            *organisation = omission.organisation;
            *decision = omission.text;
            cells
        }
    }
}

fn omissions(review: &AccessReview) -> Vec<Omission> {
    let mut rest = review.omitted_count();
    let mut all = Vec::new();
    for it in &review.omissions {
        let message =
            if it.is_archived { "review-omitted.archived" } else { "review-omitted.late" };
        let text = counted(message, &it.member_count);
        all.push(Omission { organisation: it.organisation_display_name.clone(), text });
        rest -= it.member_count;
    }
    if rest > 0 {
        let text = counted("review-omitted.members", &rest);
        all.push(Omission { organisation: translate("review-omitted.others"), text });
    }
    all
}

/// Returns the random end of a person's identifier or, if no name stands beside it, all of it.
fn short_id<'a>(id: &'a str, name: &str) -> &'a str {
    if name.is_empty() { id } else { id.get(id.len().saturating_sub(8)..).unwrap_or(id) }
}

async fn read_rows(
    gateway: Gateway,
    person: Auth,
    id: String,
    page_token: String,
) -> Result<(Vec<Row>, String), Status> {
    let request =
        ListAccessReviewItemsRequest { id, page_size: 100, page_token, ..Default::default() };
    let listed = gateway.access_reviews(person).list_access_review_items(request).await?;
    let listed = listed.into_inner();
    Ok((listed.items.into_iter().map(Row::of).collect(), listed.next_page_token))
}

fn stands_title(review: &AccessReview) -> &'static str {
    if review.closed_at.is_some() { "review-stands.closed" } else { "review-stands" }
}
