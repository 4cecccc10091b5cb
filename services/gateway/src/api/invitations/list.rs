use api::organisation::v1::ListInvitationsRequest;
use axum::{Json, extract::State};
use serde::Serialize;
use utoipa::ToSchema;

use super::{DELIVERY_STATES, InvitationView, STATES, View};
use crate::{
    api::openapi::{Field, Operation},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
};

/// A page of invitations.
#[derive(Serialize, ToSchema)]
pub(super) struct Invitations {
    invitations: Vec<InvitationView>,
    /// Empty on the last page.
    next_page_token: String,
    /// The number of matches on all pages, counted up to 1000. 0 without `show_total`.
    total_size: i32,
}

const OBSTACLE: &str = "Only pending ones that cannot be accepted for this reason, such as \
                        `INVITER_LOST_RIGHT`. A page can then be short or empty even if more \
                        pages follow.";

/// `GET /api/organisation-invitations?organisation_id=&status=&view=…` → 200: lists the invitations of an
/// organisation, newest last.
///
/// `recursive` adds those of the organisations below it. Without `status` the list has invitations in every
/// state.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    mut query: Query,
) -> Result<Json<Invitations>, Problem> {
    let view = View::read(&mut query);
    let request = ListInvitationsRequest {
        organisation_id: query.text("organisation_id"),
        states: chosen(query.one_of("status", &STATES).into()),
        page_size: query.number("page_size"),
        page_token: query.text("page_token"),
        recursive: query.flag("recursive"),
        inviter_id: query.text("inviter_id"),
        email: query.text("email"),
        application_id: query.text("application_id"),
        source_id: query.text("source_id"),
        order_by: query.text("order_by"),
        delivery_states: chosen(query.one_of("delivery_state", &DELIVERY_STATES).into()),
        obstacle: query.text("obstacle"),
        query: query.text("query"),
        show_total: query.flag("show_total"),
    };

    ensure_valid([query.finish()])?;
    let mut invitations = gateway.invitations(bearer.into());
    let answer = invitations.list_invitations(request).await;
    let answer = answer.map_err(|status| Problem::from(status).renaming("states", "status"))?;
    let answer = answer.into_inner();
    let invitations = answer.invitations.into_iter().map(|invitation| view.of(invitation));
    Ok(Json(Invitations {
        invitations: invitations.collect(),
        next_page_token: answer.next_page_token,
        total_size: answer.total_size,
    }))
}

/// Returns the filter for one state. An unspecified state means all.
fn chosen(state: i32) -> Vec<i32> {
    Some(state).filter(|state| *state != 0).into_iter().collect()
}

pub(super) fn about() -> Operation {
    Operation::new("List the invitations of an organisation", 200)
        .query([
            Field::id("organisation_id", "The organisation.").required(),
            Field::one_of("status", &STATES, "Only those with this status."),
            Field::one_of(
                "delivery_state",
                &DELIVERY_STATES,
                "Only those whose mail has this state.",
            ),
            Field::text("obstacle", OBSTACLE),
            Field::flag("recursive", "Also those of the organisations below."),
            Field::id("inviter_id", "Only those that this user has sent."),
            Field::text(
                "query",
                "Words of the name, or the beginning of the address with its `@`.",
            ),
            Field::flag("show_total", "Also count the matches, for `total_size`."),
            Field::text("email", "Only those to this address. Upper and lower case do not matter."),
            Field::id("application_id", "Only those for this application."),
            Field::text("source_id", "Only the one that was created with this `source_id`."),
            Field::text("order_by", "`created_at` (the default), or with ` desc`."),
            View::field(),
        ])
        .query(Field::paging())
        .answers::<Invitations>()
        .refuses(403, &["PERMISSION_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
}
