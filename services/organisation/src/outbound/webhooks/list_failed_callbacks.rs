use api::organisation::v1::{
    FailedCallback, FailedCallbackState, ListFailedCallbacksRequest, ListFailedCallbacksResponse,
};
use db::PageRequest;
use kernel::{Fields, Uuid, parse_id};

use super::failed_callback::{self, Column, Model};
use crate::{
    Organisations,
    domain::permission::Permission,
    error::Error,
    foundation::{application_lookup::find_visible_to, call::Call},
};

/// Lists the webhooks of an application whose last attempt has failed, the newest first.
///
/// Needs `applications.manage` at its organisation.
pub(crate) async fn list_failed_callbacks(
    service: &Organisations,
    call: &Call,
    request: ListFailedCallbacksRequest,
) -> Result<ListFailedCallbacksResponse, Error> {
    let ListFailedCallbacksRequest { application_id, page_size, page_token } = request;
    let mut fields = Fields::default();
    let id = fields.read("application_id", parse_id(&application_id));
    let order = "created_at desc";
    let page = PageRequest::parse_ordered(&mut fields, page_size, &page_token, order, &[]);
    let (Some(id), Some(page)) = (id, page) else {
        return Err(Error::Invalid(fields));
    };
    let database = service.database.read();
    let visible = find_visible_to(database, id, call, service.clock.now()).await?;
    let (_, rights) = visible.ok_or(Error::ApplicationNotFound)?;
    rights.require_at_known(Permission::ApplicationsManage)?;

    let rows = page.apply(failed_callback::of(id), None::<Column>, Column::Id);
    let page = page.cut(rows.all(database).await?, |row| row.id);
    let retrying = failed_callback::retrying(database, &page.rows).await?;
    let listed = page.rows.into_iter().map(|row| into_proto(retrying.contains(&row.id), row));
    Ok(ListFailedCallbacksResponse {
        failed_callbacks: listed.collect(),
        next_page_token: page.next_page_token,
    })
}

fn into_proto(is_retrying: bool, row: Model) -> FailedCallback {
    let text = |id: Option<Uuid>| id.map(|id| id.to_string()).unwrap_or_default();
    let state =
        if is_retrying { FailedCallbackState::Retrying } else { FailedCallbackState::Failed };
    FailedCallback {
        id: row.id.to_string(),
        r#type: row.kind,
        user_id: text(row.user_id),
        invitation_id: text(row.invitation_id),
        state: state.into(),
        attempts: row.attempts,
        error: row.error,
        created_at: Some(api::timestamp(row.created_at)),
        failed_at: Some(api::timestamp(row.failed_at)),
    }
}
