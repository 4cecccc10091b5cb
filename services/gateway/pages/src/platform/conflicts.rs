//! The open conflicts of a directory: people who may or may not own an existing account.

use api::identity::v1::{
    ConflictDecision, DirectoryConflict, DirectoryConflictKind as Kind,
    ListDirectoryConflictsRequest, User,
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::Response,
};
use gateway_web::{
    SignedIn,
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
    language::find_message,
    page, translate,
};
use service::Auth;
use tonic::Status;

use super::{provisioning::Place, users::status_in_words};
use crate::tabs::name_or_address;

/// The number of conflicts on the pages that are about something else.
const FIRST_FEW: usize = 3;
/// The number of empty pages that are skipped. The service leaves out conflicts whose cause has gone.
const SKIPPED_PAGES: usize = 10;

#[derive(Default, Template)]
#[template(path = "parts/conflicts.html")]
pub(super) struct Conflicts {
    /// The path of the page with all of them.
    path: String,
    open: Vec<DirectoryConflict>,
    next_page_token: String,
    /// True if only the first few are shown.
    is_cut: bool,
    is_staff: bool,
}

impl Conflicts {
    /// Reads the first few conflicts of a directory.
    pub async fn first(
        gateway: &Gateway,
        person: &Auth,
        directory: &str,
        is_staff: bool,
    ) -> Result<Self, Status> {
        let mut first = Self::read(gateway, person, directory, is_staff, String::new()).await?;
        first.is_cut = first.open.len() > FIRST_FEW || !first.next_page_token.is_empty();
        first.open.truncate(FIRST_FEW);
        Ok(first)
    }

    pub fn is_empty(&self) -> bool {
        self.open.is_empty() && self.next_page_token.is_empty()
    }

    async fn read(
        gateway: &Gateway,
        person: &Auth,
        directory: &str,
        is_staff: bool,
        mut page_token: String,
    ) -> Result<Self, Status> {
        let mut service = gateway.directories(person.clone());
        let mut open = Vec::new();
        for _ in 0..=SKIPPED_PAGES {
            let request = ListDirectoryConflictsRequest {
                directory_id: directory.to_owned(),
                page_token,
                ..Default::default()
            };
            let listed = service.list_directory_conflicts(request).await?.into_inner();
            open = listed.conflicts;
            page_token = listed.next_page_token;
            if !open.is_empty() || page_token.is_empty() {
                break;
            }
        }
        let path = format!("/platform/directories/{directory}/conflicts");
        Ok(Self { path, open, next_page_token: page_token, is_cut: false, is_staff })
    }
}

/// The cause of a conflict, the directory's person, and the accounts.
#[derive(Template)]
#[template(path = "parts/conflict.html")]
struct Sides<'a> {
    conflict: &'a DirectoryConflict,
    is_staff: bool,
}

pub(super) fn sides<'a>(
    conflict: &'a DirectoryConflict,
    is_staff: &bool,
) -> impl Template + use<'a> {
    Sides { conflict, is_staff: *is_staff }
}

impl Sides<'_> {
    fn cause(&self) -> String {
        translate(match self.conflict.kind() {
            Kind::LateDelete => "conflict-cause.late-delete",
            Kind::Deactivation => "conflict-cause.deactivation",
            Kind::Successor | Kind::Unspecified => "conflict-cause",
        })
    }

    /// Returns the accounts, each with its title.
    fn accounts(&self) -> Vec<(String, &User)> {
        let DirectoryConflict { account, own_account, needs_staff: false, .. } = self.conflict
        else {
            return Vec::new();
        };
        let both = [("conflicts.account", account), ("conflicts.own-account", own_account)];
        both.into_iter().filter_map(|(title, it)| Some((translate(title), it.as_ref()?))).collect()
    }
}

/// A decision that resolves a conflict.
pub(super) struct Choice {
    pub decision: ConflictDecision,
    /// The value of the parameter `decision`.
    pub value: &'static str,
    /// The message of its label, which has the attributes `question` and `button`.
    pub message: &'static str,
}

/// Returns true if the question is whether the account's holder has left, and not who gets the account.
pub(super) fn is_about_leaving(conflict: &DirectoryConflict) -> bool {
    matches!(conflict.kind(), Kind::LateDelete | Kind::Deactivation)
}

pub(super) fn choices(conflict: &DirectoryConflict) -> Vec<Choice> {
    let [same, different] = match is_about_leaving(conflict) {
        true => ["conflict-left", "conflict-stayed"],
        false => ["conflict-same", "conflict-different"],
    };
    let both = [
        (conflict.can_be_same, ConflictDecision::SamePerson, "same", same),
        (conflict.can_be_different, ConflictDecision::DifferentPerson, "different", different),
    ];
    let offered = both.into_iter().filter(|(is_offered, ..)| *is_offered);
    offered.map(|(_, decision, value, message)| Choice { decision, value, message }).collect()
}

/// Says what to do where the buttons do not help.
fn next_step(conflict: &DirectoryConflict) -> Option<String> {
    if conflict.needs_staff {
        return Some(translate("conflict-next.staff"));
    }
    let account = conflict.account.as_ref().filter(|_| !is_about_leaving(conflict))?;
    Some(translate(match (conflict.can_be_same, conflict.can_be_different) {
        (false, false) if account.email_dispute.is_some() => "conflict-next.disputed",
        (false, false) if account.is_platform_owner => "conflict-next.owner",
        (false, _) if conflict.own_account.is_some() => "conflict-next.twins",
        (_, false) => "conflict-next",
        (false, _) if !account.is_platform_owner => "conflict-next.same",
        _ => return None,
    }))
}

#[derive(Template)]
#[template(path = "platform/conflicts.html")]
struct ConflictsPage {
    place: Place,
    conflicts: Conflicts,
    /// The next step after a decision.
    resolved: Option<String>,
    /// True if a decision has come too late.
    is_outdated: bool,
}

/// `GET /platform/directories/{id}/conflicts?page_token=&outcome=`: lists the open conflicts of a directory.
///
/// Errors: 303 to the sign-in page without a session; 403 for everybody but the directory's managers.
pub(super) async fn list(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let page_token = parameters.text("page_token");
    let outcome = parameters.text("outcome");
    ensure_valid([parameters.fields])?;
    let place = Place::read(&gateway, &person, &id).await?;
    let content = ConflictsPage {
        conflicts: Conflicts::read(&gateway, &person, &id, place.is_staff(), page_token).await?,
        place,
        resolved: find_message(&format!("conflict-resolved.{outcome}")),
        is_outdated: outcome == "outdated",
    };
    Ok(page(StatusCode::OK, content))
}
