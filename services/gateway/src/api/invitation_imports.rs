//! Imports of files with people to invite.

mod change;
mod create;
mod delete;
mod get;
mod list;
mod list_rows;

use api::organisation::v1::{
    InvitationImport as ProtoInvitationImport, InvitationImportRowState, InvitationImportState,
};
use axum::{extract::DefaultBodyLimit, handler::Handler as _};
use serde::Serialize;
use utoipa::ToSchema;

use super::openapi::{Routes, words};
use crate::http::{
    clients::Gateway,
    input::word_of,
    problem::Problem,
    timestamp::{Stamp, stamp_of},
};

pub(crate) fn routes() -> Routes<Gateway> {
    let (all, one) = ("/api/organisations/{id}/invitation-imports", "/api/invitation-imports/{id}");
    let large = DefaultBodyLimit::max(create::MAX_BODY_BYTES);
    Routes::new()
        .post(all, create::create.layer(large), create::about())
        .get(all, list::list, list::about())
        .get(one, get::get, get::about())
        .delete(one, delete::delete, delete::about())
        .get("/api/invitation-imports/{id}/rows", list_rows::list_rows, list_rows::about())
        .post("/api/invitation-imports/{id}/start", change::start, change::about_start())
        .post("/api/invitation-imports/{id}/stop", change::stop, change::about_stop())
        .tagged("invitations")
}

/// A file with people to invite, and the number of its rows in each state.
#[derive(Serialize, ToSchema)]
struct InvitationImport {
    id: String,
    organisation_id: String,
    file_name: String,
    #[schema(schema_with = states)]
    status: &'static str,
    /// The reason of an import that has stopped by itself; `null` for others.
    stop_reason: Option<String>,
    /// The user or service account in whose name people are invited.
    inviter_id: String,
    unchecked_rows: i32,
    invitable_rows: i32,
    invited_rows: i32,
    existing_rows: i32,
    differing_rows: i32,
    refused_rows: i32,
    /// The headers of the columns that are ignored.
    ignored_columns: Vec<String>,
    /// The numbers of the first 20 lines that have text but no person.
    skipped_lines: Vec<i32>,
    /// The number of all such lines.
    skipped_line_count: i32,
    /// The first 20 values that are no language. Their rows get the default language.
    unknown_languages: Vec<String>,
    /// The number of invitable rows for each set of roles. Empty in lists.
    role_counts: Vec<ImportRoleCount>,
    /// The time at which the import goes on, if a limit on invitations has been reached.
    paused_until: Option<Stamp>,
    created_at: Option<Stamp>,
    /// The time at which the import is deleted.
    expires_at: Option<Stamp>,
}

/// The people of an import who will get the same roles.
#[derive(Serialize, ToSchema)]
struct ImportRoleCount {
    roles: Vec<String>,
    rows: i32,
    /// The rows that name a role above the default by its display name, and need `confirm_roles`.
    unconfirmed_rows: i32,
}

const STATES: [(&str, InvitationImportState); 5] = [
    ("checking", InvitationImportState::Checking),
    ("ready", InvitationImportState::Ready),
    ("running", InvitationImportState::Running),
    ("stopped", InvitationImportState::Stopped),
    ("finished", InvitationImportState::Finished),
];

const ROW_STATES: [(&str, InvitationImportRowState); 6] = [
    ("unchecked", InvitationImportRowState::Unchecked),
    ("invitable", InvitationImportRowState::Invitable),
    ("invited", InvitationImportRowState::Invited),
    ("existing", InvitationImportRowState::Existing),
    ("differing", InvitationImportRowState::Differing),
    ("refused", InvitationImportRowState::Refused),
];

fn states() -> utoipa::openapi::Object {
    words(&STATES)
}

/// Converts the import of an answer.
fn converted(import: Option<ProtoInvitationImport>) -> Result<InvitationImport, Problem> {
    import.map(InvitationImport::from).ok_or_else(Problem::internal)
}

impl From<ProtoInvitationImport> for InvitationImport {
    fn from(import: ProtoInvitationImport) -> Self {
        let status = word_of(import.state(), &STATES);
        let role_counts = import.role_counts.into_iter().map(|count| ImportRoleCount {
            roles: count.roles,
            rows: count.rows,
            unconfirmed_rows: count.unconfirmed_rows,
        });
        Self {
            status,
            id: import.id,
            organisation_id: import.organisation_id,
            file_name: import.file_name,
            stop_reason: Some(import.stop_reason).filter(|reason| !reason.is_empty()),
            inviter_id: import.inviter_id,
            unchecked_rows: import.unchecked_rows,
            invitable_rows: import.invitable_rows,
            invited_rows: import.invited_rows,
            existing_rows: import.existing_rows,
            differing_rows: import.differing_rows,
            refused_rows: import.refused_rows,
            ignored_columns: import.ignored_columns,
            skipped_lines: import.skipped_lines.iter().map(|skipped| skipped.line).collect(),
            skipped_line_count: import.skipped_line_count,
            unknown_languages: import.unknown_languages,
            role_counts: role_counts.collect(),
            paused_until: stamp_of(import.paused_until),
            created_at: stamp_of(import.created_at),
            expires_at: stamp_of(import.expires_at),
        }
    }
}
