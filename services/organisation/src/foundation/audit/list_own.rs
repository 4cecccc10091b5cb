use api::{
    identity::v1::{
        CheckRecentSignInRequest, CheckRecentSignInResponse,
        session_service_client::SessionServiceClient,
    },
    organisation::v1::{ListOwnAuditRecordsRequest, ListOwnAuditRecordsResponse, OwnAuditRecord},
};
use db::PageRequest;
use kernel::{AuditDetail, Fields, Uuid};
use sea_orm::{EntityTrait as _, QueryFilter as _};
use tonic::Code;

use super::filter::is_about;
use crate::{
    Organisations,
    entity::audit_record::{self, Column},
    error::Error,
    foundation::call::Call,
};

/// Lists what the caller has done, and what was done to them, the newest first. No record identifies anybody else.
///
/// Needs no permission, but a recent sign-in, which the identity service confirms.
pub(crate) async fn list_own(
    service: &Organisations,
    call: &Call,
    request: ListOwnAuditRecordsRequest,
) -> Result<ListOwnAuditRecordsResponse, Error> {
    let ListOwnAuditRecordsRequest { page_size, page_token } = request;
    let mut fields = Fields::default();
    let page =
        PageRequest::parse_ordered(&mut fields, page_size, &page_token, "created_at desc", &[]);
    let Some(page) = page else { return Err(Error::Invalid(fields)) };
    require_recent_sign_in(service, call).await?;

    let own = audit_record::Entity::find().filter(is_about(service.database.read(), call.subject));
    let rows = page.apply(own, None::<Column>, Column::Id).all(service.database.read()).await?;
    let page = page.cut(rows, |row| row.id);
    Ok(ListOwnAuditRecordsResponse {
        records: page.rows.into_iter().map(|row| build_own(row, call.subject)).collect(),
        next_page_token: page.next_page_token,
    })
}

/// Returns the caller's account if the identity service confirms a recent sign-in.
pub(crate) async fn require_recent_sign_in(
    service: &Organisations,
    call: &Call,
) -> Result<CheckRecentSignInResponse, Error> {
    let mut sessions = SessionServiceClient::new(service.peers.identity(call.auth()));
    let checked = sessions.check_recent_sign_in(CheckRecentSignInRequest {}).await;
    checked.map(tonic::Response::into_inner).map_err(|status| match status.code() {
        Code::FailedPrecondition | Code::Unauthenticated => Error::RecentSignInRequired,
        _ => Error::Peer(Box::new(status)),
    })
}

fn build_own(row: audit_record::Model, person: Uuid) -> OwnAuditRecord {
    let is_own_action = row.actor_id == Some(person);
    // The details of what the person has done to others, such as their roles, are the data of those people.
    let is_about_person = !is_own_action || row.target_id == Some(person);
    let details =
        row.details.lines().filter(|line| is_about_person && !AuditDetail::has_id_value(line));
    // The place of a refusal would reveal a resource that the person may not see.
    let organisation = row.organisation_id.filter(|_| row.refusal.is_empty());
    OwnAuditRecord {
        id: row.id.to_string(),
        at: Some(api::timestamp(row.at)),
        organisation_id: organisation.map(|id| id.to_string()).unwrap_or_default(),
        is_own_action,
        details: details.map(str::to_owned).collect(),
        action: row.action,
        refusal: row.refusal,
    }
}
