//! The overview of an organisation and all below it: what needs attention, some figures, and the sub-organisations.

mod charts;

use api::organisation::v1::{
    AccessReview, GetOrganisationOverviewResponse, ListOrganisationsRequest,
};
use askama::Template;
use axum::{
    extract::{Path, Request, State},
    handler::Handler as _,
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    SignedIn,
    chart::Chart,
    http::{clients::Gateway, input::Query, problem::Problem},
    page, translate_with,
};
use kernel::Permission;

use super::{
    below::{Table, count, figure},
    members,
    orphans::Orphans,
    own, reviews,
    task::Task,
};
use crate::tabs::Tabs;

/// The sub-organisations in the table. Their own page has the rest.
const ROWS: i32 = 20;

#[derive(Template)]
#[template(path = "organisation/overview.html")]
struct Overview {
    tabs: Tabs,
    tasks: Vec<Task>,
    orphans: Orphans,
    counted: GetOrganisationOverviewResponse,
    /// The totals, as a table with the organisation itself as its only row.
    totals: Table,
    charts: Vec<Chart>,
    table: Table,
    has_more: bool,
}

impl Overview {
    /// Returns the figures about sign-ins that are not zero, each with its message and its filter of the members.
    fn sign_ins(&self) -> Vec<(&'static str, &'static str, String)> {
        let figures = [
            ("members-inactive", "inactive", self.counted.inactive_members),
            ("members-without-mfa", "without-mfa", self.counted.members_without_mfa),
        ];
        let shown = figures.into_iter().filter(|(.., number)| *number > 0);
        shown.map(|(message, filter, number)| (message, filter, figure(number))).collect()
    }

    /// Says how many of the members belong to the organisation itself.
    fn own_members(&self) -> String {
        translate_with("overview-own-members", "number", &figure(self.counted.own_members))
    }
}

/// `GET /organisations/{id}?tab=`: shows the overview, or leads to the named tab (303) if the person may use it.
///
/// The platform has no overview, and shows its staff instead.
pub(super) async fn open(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    request: Request,
) -> Response {
    if id == kernel::Uuid::nil().to_string() {
        members::list.call(request, gateway).await
    } else {
        show.call(request, gateway).await
    }
}

/// Shows the overview. Without the permission `members.read`, the page shows the person's own roles instead.
///
/// Errors: 303 to the sign-in page without a session; 404 for an organisation that the person may not see.
async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let tabs = Tabs::read(&gateway, &person, &id, "overview").await?;
    if let Some(path) = tabs.tab_path(&parameters.text("tab")) {
        return Ok(Redirect::to(&path).into_response());
    }
    if !tabs.may(Permission::MembersRead) {
        return own::show(&gateway, &person, tabs, None).await;
    }
    let request = ListOrganisationsRequest {
        parent_id: id.clone(),
        order_by: "display_name".to_owned(),
        page_size: ROWS,
        ..Default::default()
    };
    let counted = async {
        let below = gateway.organisations(person.clone()).list_organisations(request).await?;
        let below = below.into_inner();
        Ok::<_, Problem>((count(&gateway, &person, &id, &below.organisations).await?, below))
    };
    let charts = async {
        // The audit log would record a refused call.
        match tabs.may(Permission::InvitationsRead) {
            true => charts::read(&gateway, &person, &id).await,
            false => Vec::new(),
        }
    };
    let orphans = Orphans::read(&gateway, &person, &tabs, Vec::new());
    let waiting = reviews::waiting(&gateway, &person, &tabs);
    let (counted, charts, orphans, waiting_reviews) =
        tokio::join!(counted, charts, orphans, waiting);
    let (counted, below) = counted?;
    let tasks = tasks(&tabs, &waiting_reviews, &counted);
    let content = Overview {
        orphans,
        tasks,
        totals: Table::new(&tabs, vec![tabs.organisation.clone()], &counted),
        table: Table::new(&tabs, below.organisations, &counted),
        has_more: !below.next_page_token.is_empty(),
        tabs,
        counted,
        charts,
    };
    Ok(page(StatusCode::OK, content))
}

fn tasks(
    tabs: &Tabs,
    waiting_reviews: &[AccessReview],
    counted: &GetOrganisationOverviewResponse,
) -> Vec<Task> {
    let id = &tabs.organisation.id;
    let totals = counted.counts.get(id);
    let expired = counted.expired.as_ref().map_or(0, |it| it.count);
    let undelivered = counted.undelivered.as_ref().map_or(0, |it| it.count);
    let resend = |it: Task| it.offering(tabs, Permission::InvitationsReissue, "invitation-again");
    let correct = |it: Task| it.offering(tabs, Permission::InvitationsUpdate, "overview-correct");
    let mut tasks = Vec::from_iter(waiting_reviews.iter().map(|it| Task::review(id, it)));
    tasks.extend(Task::unanswered(id, totals.map_or(0, |it| it.invitations)).map(resend));
    tasks.extend(Task::expired(id, expired).map(resend));
    tasks.extend(Task::requests(id, totals.map_or(0, |it| it.access_requests)));
    tasks.extend(Task::undelivered(id, undelivered).map(correct));
    tasks
}
