//! Rows of a spreadsheet that are pasted into the invitation form.

use axum::response::Response;
use gateway_web::{
    Form,
    form::Upload,
    http::{clients::Gateway, problem::Problem},
    translate,
};
use service::Auth;
use sheet::{Row, Sheet};

use super::{preview::inspect, upload::store_or_ask};

/// Returns the rows if they have only names and addresses, below clear headers. Otherwise they need a [`preview`].
pub(in super::super) async fn plain_rows(text: &str) -> Result<Option<Vec<Row>>, Problem> {
    let read = |sheet: Sheet| {
        let mut rows = sheet.open().ok()?;
        let people = rows.by_ref().map(Result::ok).collect::<Option<_>>()?;
        let is_plain = rows.used_columns().iter().all(|it| *it == "email" || it.contains("_name"))
            && rows.ignored_columns().is_empty()
            && rows.summary().notices.is_empty()
            && rows.summary().skipped.is_empty();
        is_plain.then_some(people)
    };
    inspect(text.as_bytes(), read).await
}

/// Treats the rows in the field for addresses as an uploaded file. The other fields of the form are its defaults.
pub(in super::super) async fn preview(
    gateway: &Gateway,
    person: Auth,
    organisation: String,
    form: Form,
    rows: String,
) -> Result<Response, Problem> {
    let content = Some(rows.into_bytes());
    let upload = Upload { person, form, file_name: translate("import-pasted"), content };
    store_or_ask(gateway, organisation, upload).await
}
