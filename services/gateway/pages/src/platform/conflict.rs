//! The decision of a conflict, after a page that says what it does.

use api::{
    Reason,
    identity::v1::{
        ConflictDecision, DirectoryConflict, DirectoryConflictKind as Kind,
        ListDirectoryConflictsRequest, ResolveDirectoryConflictRequest, User, UserStatus,
    },
    organisation::v1::{ListSubjectMembershipsRequest, ListSubjectMembershipsResponse},
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    SignedIn, Submitted,
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
    },
    language::translate_with_all,
    page, translate,
};
use service::Auth;

use super::{
    conflicts::{Choice, choices, is_about_leaving, sides},
    provisioning::Place,
    users::{is_deactivated, is_resumable},
};

#[derive(Template)]
#[template(path = "platform/conflict.html")]
struct Question {
    place: Place,
    conflict: DirectoryConflict,
    account: User,
    choice: Choice,
    /// The rights and former subjects that pass to the person. `None` if the account does not pass, and for a
    /// root, whose accounts have no rights outside it.
    rights: Option<ListSubjectMembershipsResponse>,
}

impl Question {
    fn title(&self) -> String {
        translate(&format!("{}.question", self.choice.message))
    }

    fn button(&self) -> String {
        translate(&format!("{}.button", self.choice.message))
    }

    /// Returns the message of each effect that the decision has.
    fn effects(&self) -> Vec<&'static str> {
        let Self { conflict, account, .. } = self;
        let is_same = self.choice.decision == ConflictDecision::SamePerson;
        let is_linked = account.directory_id == self.place.directory.id;
        let is_provisioned = account.provisioned_by_id == self.place.directory.id;
        let is_active_user = !conflict.is_sso && !conflict.is_inactive;
        let has_bound_user = is_provisioned && !is_deactivated(account);
        let is_refused_leaver = conflict.is_sso && is_deactivated(account);
        let effects = match conflict.kind() {
            Kind::LateDelete if is_same => vec![(true, "conflict-left.deactivates")],
            Kind::LateDelete => vec![(true, "conflict-different.stays")],
            Kind::Deactivation if is_same => vec![(true, "conflict-left.stays")],
            Kind::Deactivation => vec![(true, "conflict-stayed.resumes")],
            _ if is_same => vec![
                (true, "conflict-same.gets"),
                (conflict.is_sso, "conflict-same.sso"),
                (is_active_user, "conflict-same.scim"),
                (is_active_user && is_linked, "conflict-same.new-link"),
                (is_active_user && has_bound_user, "conflict-same.new-user"),
                (is_active_user && conflict.email != account.email, "conflict-same.address"),
                (conflict.own_account.is_some(), "conflict-same.record"),
                (account.email_unverified, "conflict-same.unverified"),
                (conflict.is_sso && is_linked, "conflict-same.link"),
                (conflict.is_inactive, "conflict-same.inactive"),
                (is_refused_leaver && is_provisioned, "conflict-same.deactivated"),
                (is_refused_leaver && !is_provisioned, "conflict-same.reactivated"),
                (is_resumable(account), "conflict-same.suspended"),
            ],
            _ => {
                let stays = conflict.is_predecessor;
                let moves = !stays && !conflict.recorded_email.is_empty();
                let suspends = !stays && !moves;
                let is_active = account.status() == UserStatus::Active;
                vec![
                    (stays, "conflict-different.stays"),
                    (moves, "conflict-different.moves"),
                    (suspends, "conflict-different.suspends"),
                    (suspends && is_active, "conflict-different.active"),
                    (suspends && is_provisioned, "conflict-different.record"),
                    (conflict.own_account.is_some(), "conflict-different.own"),
                    (conflict.own_account.is_none(), "conflict-different.new"),
                ]
            }
        };
        effects.into_iter().filter_map(|(applies, message)| applies.then_some(message)).collect()
    }

    fn sentence(&self, effect: &str) -> String {
        let values = [
            ("account", &self.account.email),
            ("address", &self.conflict.recorded_email),
            ("claimed", &self.conflict.email),
        ];
        let values = values.map(|(name, value)| (name.to_owned(), value.clone())).into();
        translate_with_all(effect, &values)
    }

    /// Reads a conflict. `None` if it is not open, or does not allow the decision.
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        (directory_id, id): (String, String),
        decision: &str,
    ) -> Result<Option<Self>, Problem> {
        let place = Place::read(gateway, person, &directory_id).await?;
        let request = ListDirectoryConflictsRequest { directory_id, id, ..Default::default() };
        let listed = gateway.directories(person.clone()).list_directory_conflicts(request).await?;
        let Some(conflict) = listed.into_inner().conflicts.pop() else { return Ok(None) };
        let choice = choices(&conflict).into_iter().find(|choice| choice.value == decision);
        let Some(choice) = choice else { return Ok(None) };
        let account = conflict.account.clone().ok_or_else(Problem::internal)?;
        let mut rights = None;
        if choice.decision == ConflictDecision::SamePerson
            && !is_about_leaving(&conflict)
            && place.is_staff()
        {
            let request = ListSubjectMembershipsRequest {
                user_id: account.id.clone(),
                page_size: 100,
                show_applications: true,
                show_former_subjects: true,
                ..Default::default()
            };
            let mut memberships = gateway.memberships(person.clone());
            rights = Some(memberships.list_subject_memberships(request).await?.into_inner());
        }
        Ok(Some(Self { place, conflict, account, choice, rights }))
    }
}

/// `GET /platform/directories/{id}/conflicts/{conflict_id}?decision=`: shows what a decision would do.
///
/// Errors: 303 to the list if the decision is no longer possible; 403 for everybody but the directory's managers.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(ids): Path<(String, String)>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let decision = parameters.text("decision");
    ensure_valid([parameters.fields])?;
    Ok(match Question::read(&gateway, &person, ids.clone(), &decision).await? {
        Some(question) => page(StatusCode::OK, question),
        None => to_list(&ids.0, "outdated"),
    })
}

/// `POST /platform/directories/{id}/conflicts/{conflict_id}`: decides a conflict, and leads to the list (303).
///
/// Errors: 303 to the list if the decision is no longer possible.
pub(super) async fn resolve(
    State(gateway): State<Gateway>,
    Path(ids): Path<(String, String)>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let question = Question::read(&gateway, &person, ids.clone(), form.text("decision")).await?;
    let (directory, id) = ids;
    // A further attempt can change the cause of a conflict, and with it the effects that the page has shown.
    let question = question.filter(|it| it.effects().join(" ") == form.text("effects"));
    let Some(question) = question else { return Ok(to_list(&directory, "outdated")) };
    let request = ResolveDirectoryConflictRequest { id, decision: question.choice.decision.into() };
    let mut service = gateway.directories(person);
    let outcome = match form.submit(service.resolve_directory_conflict(request)).await {
        Ok(_) if question.conflict.is_sso && !is_about_leaving(&question.conflict) => "sso",
        Ok(_) => "done",
        Err(it) if it.is(Reason::ConflictNotFound) || it.is(Reason::ConflictNotResolved) => {
            "outdated"
        }
        Err(rejection) => {
            rejection.fail_unless_kept()?;
            return Ok(page(StatusCode::OK, question));
        }
    };
    Ok(to_list(&directory, outcome))
}

fn to_list(directory: &str, outcome: &str) -> Response {
    let path = format!("/platform/directories/{directory}/conflicts?outcome={outcome}");
    Redirect::to(&path).into_response()
}
