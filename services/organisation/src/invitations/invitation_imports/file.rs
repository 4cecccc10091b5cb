//! Reads an uploaded file into rows.

use std::collections::HashMap;

use api::organisation::v1::{ImportInvitationsRequest, Invitation, InvitationImport, Role};
use kernel::{Clock, EmailAddress, Fields, Malformed, Uuid, misleads, visible};
use prost::Message as _;
use sheet::{Directory, InvalidRow, Row, RowError, Sheet, SheetError};

use super::hidden;
use crate::{
    entity::invitation_import_row::{Model, State},
    error::Error,
};

/// Size of an import file.
pub(crate) const MAX_BYTES: usize = 3 * 1_024 * 1_024;
/// Rows of an import file.
const MAX_ROWS: usize = 10_000;
/// Ignored columns, and unknown languages, that the summary of an import names.
const MAX_NAMED: usize = 20;

/// An uploaded file.
pub(crate) struct File {
    /// The rows in their order. Wrong ones are refused already.
    pub rows: Vec<Model>,
    /// The headers of the ignored columns, one a line.
    pub ignored_columns: String,
    /// The first lines without a person, one a line: the number, a space and the text.
    pub skipped_lines: String,
    pub skipped_line_count: i32,
    /// The first values that are no language, one a line.
    pub unknown_languages: String,
    /// An encoded `InvitationImport` that has only `notices`.
    pub notices: Vec<u8>,
}

/// Reads a file on another thread. `defaults` has the values for empty fields.
///
/// The thread stops when the future is dropped, so the work does not outlive its call.
///
/// If an address is in several rows of one organisation, only the first one counts. The others are refused, so
/// that the person who wrote the file can decide.
pub(crate) async fn read(
    clock: Clock,
    import: Uuid,
    sheet: Sheet,
    defaults: Invitation,
) -> Result<File, Error> {
    let _guard = sheet.cancellation.on_drop();
    let reading = tokio::task::spawn_blocking(move || read_rows(&clock, import, &sheet, &defaults));
    reading.await.map_err(|error| Error::Internal(error.to_string()))?
}

fn read_rows(
    clock: &Clock,
    import: Uuid,
    sheet: &Sheet,
    defaults: &Invitation,
) -> Result<File, Error> {
    let mut people = sheet.open().map_err(|error| unusable(&error))?;
    let below = sheet.directory.organisations.iter().filter(|it| it.id != sheet.organisation);
    let names: HashMap<_, _> = below.map(|it| (&*it.id, &*it.display_name)).collect();
    let mut rows = Vec::new();
    for row in &mut people {
        if rows.len() == MAX_ROWS {
            return Err(Error::ImportFileUnusable { problem: "too_many_rows" });
        }
        let row = match row {
            Ok(row) => {
                let name = names.get(&*row.invitation.organisation_id).copied().unwrap_or_default();
                Model {
                    organisation_name: name.to_owned(),
                    ..invitable(row, defaults, &sheet.directory)
                }
            }
            Err(wrong) => refused(&wrong),
        };
        rows.push(Model { id: clock.new_id(), import_id: import, ..row });
    }
    if rows.is_empty() {
        return Err(Error::ImportFileUnusable { problem: "empty" });
    }
    let summary = people.summary();
    let skipped =
        summary.skipped.iter().map(|it| format!("{} {}", it.line, storable(&it.text, 100)));
    Ok(File {
        rows,
        ignored_columns: first_as_lines(people.ignored_columns()),
        skipped_lines: skipped.collect::<Vec<_>>().join("\n"),
        skipped_line_count: i32::try_from(summary.skipped_count).unwrap_or(i32::MAX),
        unknown_languages: first_as_lines(&summary.unknown_languages),
        notices: InvitationImport { notices: summary.notices.clone(), ..Default::default() }
            .encode_to_vec(),
    })
}

fn first_as_lines(texts: &[String]) -> String {
    texts.iter().take(MAX_NAMED).map(|text| storable(text, 100)).collect::<Vec<_>>().join("\n")
}

fn unusable(error: &SheetError) -> Error {
    let invalid = |field: &str, expected| {
        let mut fields = Fields::default();
        fields.reject(field, Malformed(expected));
        Error::Invalid(fields)
    };
    let problem = match error {
        SheetError::Empty => "empty",
        SheetError::Workbook => "workbook",
        SheetError::WorkbookTooLarge | SheetError::WorkbookTooComplex => "too_large",
        SheetError::NoAddresses { .. } => "no_email_column",
        SheetError::ColumnRepeated { .. }
        | SheetError::HeaderUnclear { .. }
        | SheetError::SeveralAddresses { .. } => "column_repeated",
        SheetError::Unreadable(_) | SheetError::TooManyColumns | SheetError::Cancelled => {
            "unreadable"
        }
        SheetError::UnknownColumn { .. } | SheetError::HeaderMissing(_) => {
            return invalid(
                "columns",
                "Usher's names, such as email or attributes.staff_number, with headers that the file has; \
                 an attribute's key is in lower case, without spaces",
            );
        }
        SheetError::SheetMissing(_) => return invalid("sheet", "a visible sheet of the workbook"),
    };
    Error::ImportFileUnusable { problem }
}

fn invitable(row: Row, defaults: &Invitation, directory: &Directory) -> Model {
    let display_name = row.name();
    let time_zone = row.time_zone.name().to_owned();
    let Row { line, mut invitation, life, roles_to_confirm, application_roles, exclusion, .. } =
        row;
    let needs_confirmation = !roles_to_confirm.is_empty();
    let email = searchable(&invitation.email);
    if invitation.roles.is_empty() {
        invitation.roles.clone_from(&defaults.roles);
        let has_other_application = !invitation.application_id.is_empty()
            && !invitation.application_id.eq_ignore_ascii_case(&defaults.application_id);
        // A default that names a role of the application yields to the row's own.
        if has_other_application || !invitation.application_roles.is_empty() {
            invitation.roles.retain(|key| !is_application_role(directory, key));
        }
    }
    if invitation.application_id.is_empty() && invitation.application_roles.is_empty() {
        invitation.application_roles.clone_from(&defaults.application_roles);
    }
    for (text, default) in [
        (&mut invitation.institution, &defaults.institution),
        (&mut invitation.locale, &defaults.locale),
        (&mut invitation.application_id, &defaults.application_id),
        (&mut invitation.personal_message, &defaults.personal_message),
    ] {
        if text.is_empty() {
            text.clone_from(default);
        }
    }
    invitation.skip_default_application = defaults.skip_default_application;
    let invitation = Some(invitation);
    let content = ImportInvitationsRequest { dry_run: false, row: line, invitation, life };
    let content = content.encode_to_vec();
    let row = Model {
        line,
        email,
        display_name,
        content,
        needs_confirmation,
        application_role_names: Vec::from_iter(application_roles.into_values()).join("\n"),
        time_zone,
        ..empty(State::Unchecked)
    };
    match exclusion {
        Some(exclusion) => hidden::leave_out(row, exclusion),
        None => row,
    }
}

/// Returns true if only the import's application has a role with this key.
fn is_application_role(directory: &Directory, key: &str) -> bool {
    let has_key = |roles: &[Role]| roles.iter().any(|it| it.key.eq_ignore_ascii_case(key));
    directory.application.as_ref().is_some_and(|it| has_key(&it.roles))
        && !has_key(&directory.roles)
}

fn refused(wrong: &InvalidRow) -> Model {
    let column = |error: &RowError| match error.column {
        // The same name as when the check of the invitation refuses a role.
        Some((_, "role")) => "roles",
        Some((_, name)) => name,
        None => "",
    };
    let cell = |name: &str| {
        let error = wrong.errors.iter().find(|error| column(error) == name);
        error.map(|error| storable(&error.text, 100))
    };
    let invitation =
        cell("roles").map(|role| Invitation { roles: vec![role], ..Default::default() });
    Model {
        line: i32::try_from(wrong.line).unwrap_or(i32::MAX),
        email: storable(&searchable(&wrong.email), 254),
        display_name: storable(&wrong.name, 200),
        content: ImportInvitationsRequest { invitation, ..Default::default() }.encode_to_vec(),
        organisation_name: cell("organisation").unwrap_or_default(),
        reason: wrong.reason().to_string(),
        wrong_column: wrong.errors.first().map_or("", column).to_owned(),
        message: storable(&wrong.message(), 1_000),
        ..empty(State::Refused)
    }
}

/// Returns the beginning of a text, without characters that a database refuses or that mislead people.
pub(crate) fn storable(text: &str, most: usize) -> String {
    visible(text).chars().filter(|c| !misleads(*c)).take(most).collect()
}

fn empty(state: State) -> Model {
    Model {
        id: Uuid::nil(),
        import_id: Uuid::nil(),
        line: 0,
        email: String::new(),
        display_name: String::new(),
        content: Vec::new(),
        state,
        invitation_id: None,
        reason: String::new(),
        wrong_column: String::new(),
        message: String::new(),
        roles: String::new(),
        default_application_id: None,
        default_application_role: None,
        application_role_names: String::new(),
        needs_confirmation: false,
        organisation_name: String::new(),
        reserved_role: String::new(),
        reserved_for: String::new(),
        time_zone: String::new(),
    }
}

/// Normalises an address that is not ASCII. Otherwise the lower case of SQL would not find it for an erasure.
fn searchable(email: &str) -> String {
    match EmailAddress::parse(email) {
        Ok(normalised) if !email.is_ascii() => normalised.into(),
        _ => email.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc;

    use futures::FutureExt as _;
    use sheet::Content;

    use super::*;

    #[test]
    fn the_reading_is_cancelled_when_its_call_ends() {
        let runtime =
            tokio::runtime::Builder::new_current_thread().max_blocking_threads(1).build().unwrap();
        let _context = runtime.enter();
        // The only thread is busy, so the reading cannot finish first.
        let (_release, released) = mpsc::channel::<()>();
        let _busy = runtime.spawn_blocking(move || released.recv());
        let content = Content::Bytes("email\nada@example.com".as_bytes().into());
        let sheet = Sheet::new(content, String::new());
        let cancellation = sheet.cancellation.clone();

        let mut call = Box::pin(read(Clock::System, Uuid::nil(), sheet, Invitation::default()));
        assert!(call.as_mut().now_or_never().is_none());
        assert!(cancellation.check().is_ok());
        drop(call);
        assert!(cancellation.check().is_err());
    }
}
