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
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    FormErrors, SignedIn, Submitted,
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
    conflicts::{Choice, choices, sides},
    provisioning::Place,
    users::{is_deactivated, is_resumable},
};
use crate::form_messages;

#[derive(Template)]
#[template(path = "platform/conflict.html")]
struct Question {
    place: Place,
    conflict: DirectoryConflict,
    account: User,
    choice: Choice,
    /// The rights and former subjects that pass to the person. `None` if the account does not pass.
    rights: Option<ListSubjectMembershipsResponse>,
    errors: FormErrors,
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
        let is_same = match self.choice.decision {
            ConflictDecision::SeparateIdentifiers => {
                return vec!["conflict-separate.effect", "conflict-separate.risk"];
            }
            ConflictDecision::NewIdentifiers => {
                return vec!["conflict-new-ids.effect", "conflict-new-ids.risk"];
            }
            decision => decision == ConflictDecision::SamePerson,
        };
        let kind = conflict.kind();
        let has_new_address = !conflict.recorded_email.is_empty();
        let is_linked = account.directory_id == self.place.directory.id;
        let is_provisioned = account.provisioned_by_id == self.place.directory.id;
        let effects = if kind == Kind::LateDelete {
            vec![(is_same, "conflict-left.deactivates"), (!is_same, "conflict-different.stays")]
        } else if is_same {
            let is_refused_leaver = conflict.is_sso && is_deactivated(account);
            vec![
                (true, "conflict-same.gets"),
                (conflict.own_account.is_some(), "conflict-same.record"),
                (account.email_unverified, "conflict-same.unverified"),
                (is_linked && (conflict.is_sso || kind == Kind::Successor), "conflict-same.link"),
                (kind == Kind::Renamed && has_new_address, "conflict-same.address"),
                (kind == Kind::Alias, "conflict-same.alias"),
                (conflict.is_inactive, "conflict-same.inactive"),
                (is_refused_leaver && is_provisioned, "conflict-same.deactivated"),
                (is_refused_leaver && !is_provisioned, "conflict-same.reactivated"),
                (is_resumable(account), "conflict-same.suspended"),
            ]
        } else {
            let stays = kind == Kind::Alias || conflict.is_predecessor;
            let moves = kind == Kind::FormerAddress && has_new_address;
            let may_be_renamed = matches!(kind, Kind::Successor | Kind::FormerAddress);
            let is_active = account.status() == UserStatus::Active;
            vec![
                (stays, "conflict-different.stays"),
                (moves, "conflict-different.moves"),
                (!stays && !moves, "conflict-different.suspends"),
                (may_be_renamed && is_active && !stays && !moves, "conflict-different.active"),
                (!stays && !moves && is_provisioned, "conflict-different.record"),
                (conflict.own_account.is_some(), "conflict-different.own"),
                (conflict.own_account.is_none(), "conflict-different.new"),
            ]
        };
        effects.into_iter().filter_map(|(applies, message)| applies.then_some(message)).collect()
    }

    fn sentence(&self, effect: &str) -> String {
        let values = [
            ("account", &self.account.email),
            ("address", &self.conflict.recorded_email),
            ("primary", &self.conflict.email),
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
        if choice.decision == ConflictDecision::SamePerson && conflict.kind() != Kind::LateDelete {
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
        Ok(Some(Self { place, conflict, account, choice, rights, errors: FormErrors::default() }))
    }
}

/// `GET /platform/directories/{id}/conflicts/{conflict_id}?decision=`: shows what a decision would do.
///
/// Errors: 303 to the list if the decision is no longer possible; 403 or 404 for everybody but the platform owner.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(ids): Path<(String, String)>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let decision = parameters.text("decision");
    ensure_valid([parameters.fields])?;
    Ok(match Question::read(&gateway, &person, ids.clone(), &decision).await? {
        Some(question) => page(question.errors.status(), question),
        None => to_list(&ids.0, "outdated"),
    })
}

/// `POST /platform/directories/{id}/conflicts/{conflict_id}`: decides a conflict, and leads to the list (303).
///
/// Errors: 303 to the list if the decision is no longer possible; 422 with the question and the reason.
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
        Ok(_) if question.conflict.is_sso => "sso",
        Ok(_) if question.conflict.kind() == Kind::LateDelete => "late-delete",
        Ok(_) => "scim",
        Err(it) if it.is(Reason::ConflictNotFound) || it.is(Reason::ConflictNotResolved) => {
            "outdated"
        }
        Err(rejection) => {
            let errors = rejection.explain(form_messages::CONFLICT)?;
            return Ok(page(errors.status(), Question { errors, ..question }));
        }
    };
    Ok(to_list(&directory, outcome))
}

fn to_list(directory: &str, outcome: &str) -> Response {
    let path = format!("/platform/directories/{directory}/conflicts?outcome={outcome}");
    Redirect::to(&path).into_response()
}
