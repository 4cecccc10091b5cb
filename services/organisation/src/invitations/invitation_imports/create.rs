use api::organisation::v1::{CreateInvitationImportRequest, CreateInvitationImportResponse};
use kernel::{Country, Duration, Fields, Malformed, parse_id};
use sea_orm::{
    ColumnTrait as _, EntityTrait as _, IntoActiveModel as _, PaginatorTrait as _, QueryFilter as _,
};
use sheet::{Content, Encoding, Sheet};

use super::{file, known_names, to_proto};
use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{
        invitation_import::{Column, Entity, Model, State},
        invitation_import_row, organisation,
    },
    error::Error,
    foundation::{audit::write::Record, call::Call},
    invitations::offer::Offer,
    shared_rules::people,
};

/// Retention of an invitation import, with the names and email addresses in its rows.
const IMPORT_RETENTION: Duration = Duration::days(30);
/// Invitation imports of one organisation.
const MAX_IMPORTS: u64 = 50;
/// Mapped columns of an import file.
const MAX_COLUMNS: usize = 40;
/// The fields of the defaults.
const DEFAULTS: [&str; 6] =
    ["roles", "institution", "locale", "application_id", "application_roles", "personal_message"];
/// The number of rows in one statement.
const ROWS_PER_INSERT: usize = 1_000;

/// Stores a file with people to invite. The timer of [`super::run`] then checks its rows.
///
/// Needs `invitations.create`.
pub(crate) async fn create(
    service: &Organisations,
    call: &Call,
    request: CreateInvitationImportRequest,
) -> Result<CreateInvitationImportResponse, Error> {
    let CreateInvitationImportRequest {
        organisation_id,
        file_name,
        content,
        defaults,
        columns,
        encoding,
        sheet: worksheet,
        phone_country,
        skip_hidden,
        strict_roles,
        request_id: _,
    } = request;
    let mut fields = Fields::default();
    let organisation = fields.read("organisation_id", parse_id(&organisation_id));
    if content.len() > file::MAX_BYTES {
        fields.reject("content", Malformed("at most 3 MiB"));
    }
    if columns.len() > MAX_COLUMNS {
        fields.reject("columns", Malformed("at most 40 columns"));
    }
    let encoding = fields.read_optional("encoding", &encoding, |name| {
        name.parse::<Encoding>().map_err(|_| Malformed("an encoding such as Windows-1252 or GBK"))
    });
    let phone_country = fields.read_optional("phone_country", &phone_country, Country::parse);
    let (defaults, now) = (defaults.unwrap_or_default(), service.clock.now());
    // Every row gets a copy. Without their limits, a small request would fill the memory.
    for field in DEFAULTS {
        Offer::default().read_field(field, &defaults, now, &mut fields, "defaults.");
    }
    let Some(organisation) = organisation else { return Err(Error::Invalid(fields)) };
    let rights = service.rights(call, service.database.read(), organisation).await?;
    rights.require(Permission::InvitationsCreate)?;
    organisation::require_not_platform(organisation)?;
    if !fields.violations().is_empty() {
        return Err(Error::Invalid(fields));
    }
    let mut sheet = Sheet::new(Content::Bytes(content.into()), organisation.to_string());
    sheet.columns = columns.into_iter().map(|column| (column.name, column.header)).collect();
    sheet.encoding = encoding.flatten();
    sheet.worksheet = worksheet;
    sheet.phone_country = phone_country.flatten();
    sheet.skips_hidden = skip_hidden.unwrap_or(true);
    sheet.has_strict_roles = strict_roles;
    sheet.now = now;
    let with_organisations = sheet.reads_organisations();
    if with_organisations {
        // The rows will tell the names of the organisations below.
        rights.require(Permission::OrganisationsRead)?;
    }
    let database = service.database.read();
    let application = parse_id(&defaults.application_id).ok();
    sheet.directory =
        known_names::load(database, organisation, application, with_organisations).await?.into();
    let id = service.clock.new_id();
    let file = file::read(service.clock.clone(), id, sheet, defaults).await?;

    let change = service.begin(call).await?;
    // Two uploads at the same time must not exceed the limit.
    organisation::lock_organisation(&change, organisation).await?;
    let existing = Entity::find().filter(Column::OrganisationId.eq(organisation));
    if existing.count(change.connection()).await? >= MAX_IMPORTS {
        return Err(Error::TooManyImports);
    }
    let mut import = Model {
        id,
        organisation_id: organisation,
        file_name: file::storable(&file_name, 200),
        state: State::Checking,
        stop_reason: String::new(),
        inviter_id: call.subject,
        inviter_kind: call.grantor_kind().into(),
        ignored_columns: file.ignored_columns,
        skipped_lines: file.skipped_lines,
        skipped_line_count: file.skipped_line_count,
        unknown_languages: file.unknown_languages,
        notices: Some(file.notices),
        unchecked_rows: 0,
        invitable_rows: 0,
        invited_rows: 0,
        existing_rows: 0,
        differing_rows: 0,
        refused_rows: 0,
        batches: 0,
        next_batch_at: Some(change.now),
        paused_until: None,
        created_at: change.now,
        expires_at: change.now + IMPORT_RETENTION,
    };
    for row in &file.rows {
        *import.rows_in(row.state) += 1;
    }
    Entity::insert(import.clone().into_active_model())
        .exec_without_returning(change.connection())
        .await?;
    let mut rows = file.rows.into_iter().map(|row| row.into_active_model()).peekable();
    while rows.peek().is_some() {
        let some = rows.by_ref().take(ROWS_PER_INSERT);
        invitation_import_row::Entity::insert_many(some)
            .exec_without_returning(change.connection())
            .await?;
    }
    // The rows are checked and invited in the name of this person, who may be unknown here so far.
    people::remember_caller(&change, call).await?;
    change.record(Record::of("invitation_import", id, organisation)).await?;
    let invitation_import = to_proto(service, &change, import).await?;
    change.commit(CreateInvitationImportResponse { invitation_import }).await
}
