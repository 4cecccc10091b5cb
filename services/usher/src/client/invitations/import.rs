mod arguments;
mod directory;
mod preview;

use std::{collections::VecDeque, fs::File, io, path::PathBuf};

use anyhow::Context as _;
use api::{
    Reason,
    organisation::v1::{
        ImportInvitationsRequest, ImportInvitationsResponse, ImportOutcome,
        invitation_service_client::InvitationServiceClient,
    },
};
use indicatif::{ProgressBar, ProgressStyle};
use serde_json::json;
use sheet::{InvalidRow, Row, Sheet};
use tonic::{Code, Status};

pub use arguments::ImportArguments;

use crate::{
    client::{
        output::{Out, Output, Table, json_line, plain},
        refusal,
        session::Session,
    },
    plural::counted,
};

/// The largest number of rows in one call. The service accepts no more.
const ROWS_PER_CALL: usize = 10_000;

/// An import of a file that was checked before.
struct Import {
    sheet: Sheet,
    /// The application of rows that name none, and their roles in it.
    application_id: String,
    application_roles: Vec<String>,
    skip_default_application: bool,
    dry_run: bool,
    /// False if rows are refused whose roles need a confirmation.
    confirm_roles: bool,
    results: Option<PathBuf>,
    /// The number of rows in the file.
    rows: u64,
    output: Output,
}

/// A row whose outcome is not reported yet.
struct PendingRow {
    email: String,
    /// The request for the service, or the refusal of a row that is not sent.
    request: Result<ImportInvitationsRequest, ImportInvitationsResponse>,
}

/// The outcomes so far, and the outputs that they are written to.
struct Report<'a> {
    out: Out<'a>,
    results: Option<Results>,
    progress: ProgressBar,
    totals: Totals,
}

/// The number of rows for each outcome.
#[derive(Default)]
struct Totals {
    created: u64,
    exists: u64,
    /// People who are already invited to something else.
    differs: u64,
    refused: u64,
    /// The rows among `created` that give no access to their application.
    no_access: u64,
}

impl Totals {
    fn count(&mut self, answer: &ImportInvitationsResponse) {
        self.no_access += u64::from(answer.gives_no_access);
        match answer.outcome() {
            ImportOutcome::Created => self.created += 1,
            ImportOutcome::Exists => self.exists += 1,
            ImportOutcome::Differs => self.differs += 1,
            ImportOutcome::Refused | ImportOutcome::Unspecified => self.refused += 1,
        }
    }

    fn all(&self) -> u64 {
        self.created + self.exists + self.differs + self.refused
    }
}

impl Import {
    /// Sends the rows, and prints the outcome of each as soon as it arrives.
    async fn run(self, session: &mut Session, out: Out<'_>) -> anyhow::Result<()> {
        let results = self.results.as_ref().map(Results::create).transpose()?;
        let progress = ProgressBar::new(self.rows);
        let style = ProgressStyle::with_template("{bar:40} row {pos} of {len}, {eta} left")?;
        progress.set_style(style);
        let mut report = Report { out, results, progress, totals: Totals::default() };
        let outcome = self.send_all(session, &mut report).await;
        report.progress.finish_and_clear();
        let Report { out, totals, .. } = report;
        // Without any answer, a summary would say nothing.
        if outcome.is_ok() || totals.all() > 0 {
            self.print_summary(&totals, out)?;
        }
        let Totals { refused, differs, no_access, .. } = totals;
        let answered = totals.all();
        let all = self.rows;
        if totals.created > 0 && !self.dry_run {
            eprintln!(
                "The emails are queued, and leave as fast as the mail server allows. `usher invitations list` \
                 with `--state pending --delivery-state queued` shows the unsent ones, \
                 and `usher status` the expected end."
            );
        }
        if no_access > 0 {
            let first = if self.dry_run { "" } else { "revoke their invitations, " };
            eprintln!(
                "warning: rows that give no access to their application: {no_access} of {all}. To give access, \
                 {first}name a role in the column application_roles or with --application-role, and import the \
                 file again"
            );
        }
        outcome.with_context(|| {
            let rows = counted(all, "row was", "rows were");
            format!("{answered} of {rows} processed; you can run the import again")
        })?;
        anyhow::ensure!(refused == 0, "rows refused: {refused} of {all}");
        anyhow::ensure!(
            differs == 0,
            "people with a different invitation: {differs} of {all}. To change the offer, revoke these \
             invitations and import the file again"
        );
        Ok(())
    }

    /// Calls the service until every row is answered.
    ///
    /// One call takes a limited number of rows, so a long file needs several. If the token expires, the call
    /// times out or the service becomes unavailable, the next call continues after the last answered row. The
    /// import stops at any other error, and at the first call without any answer.
    async fn send_all(&self, session: &mut Session, report: &mut Report<'_>) -> anyhow::Result<()> {
        let mut rows = preview::open(&self.sheet)?.filter(is_included).map(|row| self.pending(row));
        let mut queue = VecDeque::new();
        while report.totals.all() < self.rows {
            queue.extend(rows.by_ref().take(ROWS_PER_CALL - queue.len()));
            let before = report.totals.all();
            let ended = self.call(session, &mut queue, report).await;
            let has_progressed = report.totals.all() > before;
            match ended {
                Ok(()) if has_progressed => {}
                Ok(()) => anyhow::bail!("the service stopped responding; try again later"),
                Err(error) => match error.downcast_ref::<Status>() {
                    Some(status) => {
                        let can_continue = match status.code() {
                            Code::Unauthenticated => session.discard_token(),
                            Code::DeadlineExceeded | Code::Unavailable => true,
                            _ => false,
                        };
                        if !has_progressed || !can_continue {
                            return Err(refusal::to_error(status));
                        }
                    }
                    None => return Err(error),
                },
            }
        }
        Ok(())
    }

    fn pending(&self, row: Result<Row, InvalidRow>) -> PendingRow {
        let refusal = |row, reason: Reason, message| ImportInvitationsResponse {
            row,
            outcome: ImportOutcome::Refused.into(),
            invitation_id: String::new(),
            reason: reason.to_string(),
            message,
            gives_no_access: false,
        };
        match row {
            Err(wrong) => {
                let line = i32::try_from(wrong.line).unwrap_or(i32::MAX);
                let mut message = wrong.message();
                if wrong.errors.last().is_some_and(|it| matches!(it.column, Some((_, "role")))) {
                    message.push_str(" (--column role= grants everyone the default role)");
                }
                PendingRow {
                    request: Err(refusal(line, wrong.reason(), message)),
                    email: wrong.email,
                }
            }
            Ok(row) if !self.confirm_roles && !row.roles_to_confirm.is_empty() => {
                let message = format!(
                    "the role {} has more permissions than the default role. To grant it, add --confirm-roles",
                    row.roles_to_confirm.join(", ")
                );
                let request = Err(refusal(row.line, Reason::RoleNotConfirmed, message));
                PendingRow { email: row.invitation.email, request }
            }
            Ok(Row { line, mut invitation, life, .. }) => {
                invitation.skip_default_application = self.skip_default_application;
                if invitation.application_id.is_empty() {
                    invitation.application_id.clone_from(&self.application_id);
                    if invitation.application_roles.is_empty() {
                        invitation.application_roles.clone_from(&self.application_roles);
                    }
                }
                PendingRow {
                    email: invitation.email.clone(),
                    request: Ok(ImportInvitationsRequest {
                        dry_run: self.dry_run,
                        row: line,
                        invitation: Some(invitation),
                        life,
                    }),
                }
            }
        }
    }

    /// Sends the good rows of the queue, and reports all rows in their order. Rows without an answer stay.
    async fn call(
        &self,
        session: &mut Session,
        queue: &mut VecDeque<PendingRow>,
        report: &mut Report<'_>,
    ) -> anyhow::Result<()> {
        self.report_refusals(queue, report)?;
        if queue.is_empty() {
            return Ok(());
        }
        let requests: Vec<_> = queue.iter().flat_map(|it| &it.request).cloned().collect();
        let mut client = InvitationServiceClient::new(session.organisation().await?);
        let mut answers =
            client.import_invitations(tokio_stream::iter(requests)).await?.into_inner();
        while let Some(answer) = answers.message().await? {
            let row = queue.pop_front().context("the service answered a row that was not sent")?;
            self.report(&answer, &row.email, report)?;
            self.report_refusals(queue, report)?;
        }
        Ok(())
    }

    /// Reports the rows at the front of the queue that are not sent.
    fn report_refusals(
        &self,
        queue: &mut VecDeque<PendingRow>,
        report: &mut Report<'_>,
    ) -> anyhow::Result<()> {
        while let Some(PendingRow { email, request: Err(refusal) }) = queue.front() {
            self.report(refusal, email, report)?;
            queue.pop_front();
        }
        Ok(())
    }

    /// Prints one answer, counts it, and writes it to the file of results.
    fn report(
        &self,
        answer: &ImportInvitationsResponse,
        email: &str,
        report: &mut Report<'_>,
    ) -> anyhow::Result<()> {
        let Report { out, results, progress, totals } = report;
        totals.count(answer);
        if let Some(results) = results {
            results.write(answer, email)?;
        }
        progress.suspend(|| self.print(answer, email, *out))?;
        progress.inc(1);
        Ok(())
    }

    fn print(
        &self,
        answer: &ImportInvitationsResponse,
        email: &str,
        out: Out<'_>,
    ) -> io::Result<()> {
        let ImportInvitationsResponse { row, invitation_id, reason, .. } = answer;
        let message = explain(answer);
        let outcome = word(answer);
        match self.output {
            Output::Json => {
                let value = json!({ "line": row, "email": email, "outcome": outcome, "invitation_id": invitation_id, "reason": reason, "message": message });
                json_line(out, &value)
            }
            Output::Table => {
                let would = if self.dry_run && !["exists", "differs"].contains(&outcome) {
                    "would be "
                } else {
                    ""
                };
                let outcome = format!("{would}{outcome}");
                let width = if self.dry_run { 16 } else { 7 };
                let why = plain(format!("{email}  {reason} {message}").trim_end());
                writeln!(out, "line {row:<6} {outcome:<width$}  {why}")
            }
        }
    }

    fn print_summary(&self, totals: &Totals, out: Out<'_>) -> io::Result<()> {
        let Totals { created, exists, differs, refused, no_access: _ } = totals;
        if self.output == Output::Json {
            let summary = json!({ "created": created, "exists": exists, "differs": differs, "refused": refused, "dry_run": self.dry_run });
            return json_line(out, &json!({ "summary": summary }));
        }
        let heading = if self.dry_run { "WOULD BE" } else { "OUTCOME" };
        let mut table = Table::new([heading, "ROWS"]);
        table.row(["created", &created.to_string()]);
        table.row(["exists", &exists.to_string()]);
        table.row(["differs", &differs.to_string()]);
        table.row(["refused", &refused.to_string()]);
        writeln!(out)?;
        table.print(out)
    }
}

/// False for a row that is left out without `--include-hidden`.
fn is_included(row: &Result<Row, InvalidRow>) -> bool {
    row.as_ref().map_or_else(|it| it.exclusion, |it| it.exclusion).is_none()
}

/// Returns the service's message about a row, with a warning if the row gives no access.
fn explain(answer: &ImportInvitationsResponse) -> String {
    const WARNING: &str = "gives no access to the application";
    match (answer.message.as_str(), answer.gives_no_access) {
        (message, false) => message.to_owned(),
        ("", true) => WARNING.to_owned(),
        (message, true) => format!("{message}; {WARNING}"),
    }
}

fn word(answer: &ImportInvitationsResponse) -> &'static str {
    match answer.outcome() {
        ImportOutcome::Created => "created",
        ImportOutcome::Exists => "exists",
        ImportOutcome::Differs => "differs",
        ImportOutcome::Refused | ImportOutcome::Unspecified => "refused",
    }
}

/// A CSV file with the outcome of each row.
struct Results(csv::Writer<File>);

impl Results {
    fn create(path: &PathBuf) -> anyhow::Result<Self> {
        let file = File::create(path).with_context(|| path.display().to_string())?;
        let mut writer = csv::Writer::from_writer(file);
        writer.write_record(["line", "email", "outcome", "invitation_id", "reason", "message"])?;
        Ok(Self(writer))
    }

    /// Writes one outcome. It is flushed at once, so that it stays in the file if the command is killed.
    fn write(&mut self, answer: &ImportInvitationsResponse, email: &str) -> anyhow::Result<()> {
        let ImportInvitationsResponse { row, invitation_id, reason, .. } = answer;
        let message = explain(answer);
        let line = row.to_string();
        // A refused row can have any text, and a spreadsheet would run a formula.
        let guard = if email.starts_with(['=', '+', '-', '@']) { "'" } else { "" };
        let email = format!("{guard}{email}");
        self.0.write_record([&line, &email, word(answer), invitation_id, reason, &message])?;
        Ok(self.0.flush()?)
    }
}

#[cfg(test)]
mod tests;
