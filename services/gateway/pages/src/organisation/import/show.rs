use api::{
    Reason,
    organisation::v1::{
        DeleteInvitationImportRequest, GetInvitationImportRequest, InvitationImport,
        InvitationImportRoleCount, InvitationImportRow, InvitationImportRowState as RowState,
        InvitationImportState, ListInvitationImportRowsRequest, ListRolesRequest, Role,
        StartInvitationImportRequest, StopInvitationImportRequest,
    },
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::{
        HeaderValue, StatusCode,
        header::{LOCATION, REFRESH},
    },
    response::{IntoResponse as _, Response},
};
use gateway_web::{
    SignedIn,
    form::{Submitted, request_id_for},
    http::{
        clients::Gateway,
        input::{Query, ensure_valid},
        problem::Problem,
        timestamp::moment,
    },
    language, page, time, translate, translate_count, translate_with,
};

use super::{
    name,
    notices::{dates_in_words, notice_in_words},
    row_in_words, state_in_words,
};
use crate::{
    organisation::typos::{self, Typo},
    rights::{application_role_list, list_roles, role_names},
    tabs::Tabs,
};

/// The parts of the file that the page can show: the value of `rows`, the words, and the states of the rows.
const PARTS: [(&str, &str, &[RowState]); 5] = [
    ("problems", "import-problems", &[RowState::Refused, RowState::Differing]),
    ("open", "import-open", &[RowState::Unchecked, RowState::Invitable]),
    ("invited", "import-invited", &[RowState::Invited]),
    ("existing", "import-existing", &[RowState::Existing]),
    ("all", "import-all", &[]),
];

#[derive(Template)]
#[template(path = "organisation/import.html")]
struct Import {
    tabs: Tabs,
    file: InvitationImport,
    /// The roles of the organisation, for their names.
    roles: Vec<Role>,
    /// The chosen value of [`PARTS`].
    chosen: &'static str,
    rows: Vec<InvitationImportRow>,
    typos: Vec<Typo>,
    next_page_token: String,
    /// True if the page loads itself again while the import is being processed.
    refreshes: bool,
    /// Sent with the forms, so that a second click does nothing more.
    request_id: String,
}

impl Import {
    /// Returns the parts that have rows: value, words and number.
    fn parts(&self) -> impl Iterator<Item = (&'static str, String, i32)> {
        let parts =
            PARTS.map(|(part, words, states)| (part, translate(words), count(&self.file, states)));
        parts.into_iter().filter(|(part, _, count)| *count > 0 || *part == self.chosen)
    }

    /// Returns the number of rows that are done and of all rows in the current step, and the words for both.
    fn progress(&self) -> Option<(i32, i32, String)> {
        let (message, done, left) = match self.file.state() {
            InvitationImportState::Checking => {
                let left = self.file.unchecked_rows;
                ("import-progress-checked", count(&self.file, &[]) - left, left)
            }
            InvitationImportState::Running => {
                ("import-progress-invited", self.file.invited_rows, self.file.invitable_rows)
            }
            _ => return None,
        };
        let all = done + left;
        let words = translate_with(message, "numbers", &format!("{done} / {all}"));
        Some((done, all, words))
    }

    fn is_running(&self) -> bool {
        self.file.state() == InvitationImportState::Running
    }

    /// Returns true if the person can correct the file now, and upload it again.
    fn has_wrong_rows(&self) -> bool {
        self.file.state() == InvitationImportState::Finished
            && self.file.refused_rows > self.file.hidden_rows
    }

    /// Returns true if choosing the columns could help: one is ignored or was a choice, or one refuses rows on this page.
    fn may_need_other_columns(&self) -> bool {
        !self.file.ignored_columns.is_empty()
            || self.file.notices.iter().any(|it| !it.alternatives.is_empty())
            || self.rows.iter().any(|row| !matches!(&*row.column, "" | "email"))
    }

    /// Returns the label of the box that adds the rows which are left out.
    fn include_hidden(&self) -> String {
        translate_count(
            "import-include-hidden",
            usize::try_from(self.file.hidden_rows).unwrap_or_default(),
        )
    }

    /// Says how many people will get no access to the application for which they are invited.
    fn no_access(&self) -> String {
        let people = usize::try_from(self.file.no_access_rows).unwrap_or_default();
        translate_count("import-no-access", people)
    }

    /// Says how many lines have no person.
    fn skipped(&self) -> String {
        translate_count(
            "import-skipped",
            usize::try_from(self.file.skipped_line_count).unwrap_or_default(),
        )
    }

    /// Says how many people will get which roles.
    fn role_counts(&self) -> Vec<String> {
        self.file.role_counts.iter().map(|it| self.people_with(it, it.rows)).collect()
    }

    /// Lists the roles that need a confirmation. Empty if there are none, or if rows wait to be checked.
    fn unconfirmed_roles(&self) -> String {
        let counts = self.file.role_counts.iter();
        let counts = counts.filter(|it| it.unconfirmed_rows > 0 && self.file.unchecked_rows == 0);
        counts.map(|it| self.people_with(it, it.unconfirmed_rows)).collect::<Vec<_>>().join("; ")
    }

    fn people_with(&self, group: &InvitationImportRoleCount, count: i32) -> String {
        let people = translate_count("import-people", usize::try_from(count).unwrap_or_default());
        let roles = role_names(&self.roles, &group.roles);
        match &*application_role_list(&group.application_role_display_names) {
            "" => format!("{roles}: {people}"),
            names => format!(
                "{roles}, {}: {people}",
                translate_with("import-in-application", "roles", names)
            ),
        }
    }

    /// Returns the words of the button that starts the import. Empty if it cannot be started.
    fn start(&self) -> String {
        let people = usize::try_from(self.file.invitable_rows).unwrap_or_default();
        match self.file.state() {
            _ if !self.tabs.is_active() => String::new(),
            _ if Reason::named(&self.file.stop_reason) == Reason::OrganisationMoved => {
                String::new()
            }
            InvitationImportState::Stopped if self.file.unchecked_rows > 0 => {
                translate("import-check")
            }
            // The number of people depends on the answer.
            InvitationImportState::Ready if !self.unconfirmed_roles().is_empty() => {
                translate("import-start-chosen")
            }
            InvitationImportState::Ready | InvitationImportState::Finished
                if self.file.hidden_rows > 0 =>
            {
                translate("import-start-chosen")
            }
            InvitationImportState::Ready | InvitationImportState::Stopped => {
                translate_count("import-start", people)
            }
            _ => String::new(),
        }
    }

    /// Returns the reason of a pause or a stop in words. Empty if there is nothing to say.
    fn pause(&self) -> String {
        let until = moment(self.file.paused_until).map(|at| language::date_and_time(&at));
        match (until, Reason::named(&self.file.stop_reason)) {
            (Some(until), _) => translate_with("import-paused", "time", &until),
            (None, _) if self.file.stop_reason.is_empty() => String::new(),
            // An archived organisation hides this page. After it is restored, there is nothing to say.
            (None, Reason::OrganisationArchived) => String::new(),
            (None, Reason::OrganisationMoved) => translate("import-moved"),
            (None, _) => translate("import-stopped-about"),
        }
    }

    /// Says how many emails wait, and when the last should leave.
    fn unsent(&self) -> String {
        let count = language::counted("mail-backlog", &self.file.unsent_count);
        format!("{count} {}", time::backlog_end(moment(self.file.last_email_expected_at)))
    }

    /// Returns the day on which the import is deleted.
    fn last_day(&self) -> String {
        moment(self.file.expires_at).map(|at| language::date(&at)).unwrap_or_default()
    }
}

/// Returns the number of rows in some states. No states mean all.
fn count(import: &InvitationImport, states: &[RowState]) -> i32 {
    let counts = [
        (RowState::Unchecked, import.unchecked_rows),
        (RowState::Invitable, import.invitable_rows),
        (RowState::Invited, import.invited_rows),
        (RowState::Existing, import.existing_rows),
        (RowState::Differing, import.differing_rows),
        (RowState::Refused, import.refused_rows),
    ];
    let counted = counts.iter().filter(|(state, _)| states.is_empty() || states.contains(state));
    counted.map(|(_, count)| count).sum()
}

/// `GET /organisations/{id}/imports/{import_id}?rows=&page_token=&refresh=`: shows an import and its rows, first
/// those with problems.
///
/// While the import is being processed, the browser loads the page again every two seconds, except with
/// `refresh=no`.
///
/// Errors: 303 to the sign-in page without a session; 404 if the person may not see the import.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path((organisation, id)): Path<(String, String)>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let wanted = parameters.text("rows");
    let page_token = parameters.text("page_token");
    let refreshes = parameters.text("refresh") != "no";
    ensure_valid([parameters.fields])?;
    let mut imports = gateway.invitation_imports(person.clone());
    let of_roles = ListRolesRequest { organisation_id: organisation.clone(), ..Default::default() };
    let (tabs, roles, found) = tokio::try_join!(
        Tabs::read(&gateway, &person, &organisation, "invitations"),
        list_roles(&gateway, &person, of_roles),
        imports.get_invitation_import(GetInvitationImportRequest { id: id.clone() }),
    )?;
    let file = found.into_inner().invitation_import.ok_or_else(Problem::internal)?;
    let asked_part = PARTS.iter().find(|(part, ..)| *part == wanted);
    let first = || PARTS.iter().find(|(_, _, states)| count(&file, states) > 0);
    let (chosen, _, states) = *asked_part.or_else(first).unwrap_or(&PARTS[4]);
    let request = ListInvitationImportRowsRequest {
        id,
        states: states.iter().map(|state| (*state).into()).collect(),
        page_token,
        page_size: 0,
    };
    let listed = imports.list_invitation_import_rows(request).await?.into_inner();
    let typos = typos::find(&gateway, &person, &tabs, file.domains.iter().cloned().collect()).await;
    let request_id = gateway.clock.new_id().to_string();
    let rows = listed.rows;
    let next_page_token = listed.next_page_token;
    let content =
        Import { tabs, file, roles, chosen, rows, typos, next_page_token, refreshes, request_id };
    let is_running = content.progress().is_some();
    let is_paused = content.file.paused_until.is_some();
    let mut answer = page(StatusCode::OK, content);
    if refreshes && is_running {
        let seconds = HeaderValue::from_static(if is_paused { "60" } else { "2" });
        answer.headers_mut().insert(REFRESH, seconds);
    }
    Ok(answer)
}

/// `POST /organisations/{id}/imports/{import_id}`: starts, stops or deletes an import, and leads back to its page
/// or to the list (303).
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Path((organisation, id)): Path<(String, String)>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let mut imports = gateway.invitation_imports(person);
    let mut next = format!("/organisations/{organisation}/imports/{id}");
    let action = form.text("action");
    let request_id = request_id_for(form.text("request_id"), action);
    let change = async {
        match action {
            "start" => {
                let confirm_roles = form.text("confirm_roles") == "yes";
                let include_hidden = !form.text("include_hidden").is_empty();
                let request =
                    StartInvitationImportRequest { id, request_id, confirm_roles, include_hidden };
                imports.start_invitation_import(request).await.map(drop)
            }
            "stop" => {
                let request = StopInvitationImportRequest { id, request_id };
                imports.stop_invitation_import(request).await.map(drop)
            }
            "delete" => {
                next = format!("/organisations/{organisation}/imports");
                let request = DeleteInvitationImportRequest { id, request_id };
                imports.delete_invitation_import(request).await.map(drop)
            }
            _ => Ok(()),
        }
    };
    // The page shows the state that the import has now.
    if let Err(rejection) = form.submit(change).await
        && !rejection.is(Reason::InvitationImportNotReady)
    {
        rejection.fail_unless_kept()?;
    }
    Ok((StatusCode::SEE_OTHER, [(LOCATION, next)]).into_response())
}
