use api::organisation::v1::{ResendFailedCallbacksRequest, ResendFailedCallbacksResponse};
use db::outbox;
use kernel::{AuditDetail, Fields, Malformed, Uuid, parse_id};
use sea_orm::{
    ColumnTrait as _, EntityTrait as _, QueryFilter as _, QueryOrder as _, QuerySelect as _,
    sea_query::LockType,
};

use super::failed_callback::{self, Column, Model};
use crate::{
    Organisations,
    error::Error,
    foundation::{application_lookup::find_managed, audit::write::Record, call::Call},
};

/// Failed webhooks that one call resends.
const MAX_RESENT_WEBHOOKS: usize = 100;

/// Resends failed webhooks of an application. Skips those that it does not have: they may be delivered by now.
///
/// An event cannot be taken out of the broker's delay queue, so a resend adds a copy. A webhook that was resent gets
/// no further copy until one is dead-lettered. So at most two are alive.
///
/// Needs `applications.manage` at its organisation. Event: that of each webhook, under its own identifier. So a retry
/// or an operator's replay that comes after the delivery sends nothing.
pub(crate) async fn resend_failed_callbacks(
    service: &Organisations,
    call: &Call,
    request: ResendFailedCallbacksRequest,
) -> Result<ResendFailedCallbacksResponse, Error> {
    let ResendFailedCallbacksRequest { application_id, ids, request_id: _ } = request;
    let mut fields = Fields::default();
    let id = fields.read("application_id", parse_id(&application_id));
    let ids = fields.read("ids", parse_ids(&ids));
    let (Some(id), Some(ids)) = (id, ids) else {
        return Err(Error::Invalid(fields));
    };

    let change = service.begin(call).await?;
    let application = find_managed(&change, call, id).await?;
    // All calls lock in the same order, so that they cannot deadlock.
    let rows = failed_callback::of(id).filter(Column::Id.is_in(ids)).order_by_asc(Column::Id);
    let rows = rows.lock(LockType::NoKeyUpdate).all(change.connection()).await?;
    let retrying = failed_callback::retrying(change.connection(), &rows).await?;
    let mut resent_ids = Vec::new();
    let mut in_backoff = Vec::new();
    for row in rows {
        let event_id = row.id;
        let is_retrying = retrying.contains(&event_id);
        let may_copy = !is_retrying || !row.is_resent;
        if may_copy && outbox::insert_again(&change, event(row.clone())).await? {
            failed_callback::mark_resent(change.connection(), event_id).await?;
            if !is_retrying {
                failed_callback::restart(change.connection(), &row, service.clock.now()).await?;
            }
        } else if is_retrying
            && outbox::Entity::find_by_id(event_id).one(change.connection()).await?.is_some()
        {
            // Without a broker, an event waits in the outbox for its next attempt.
            in_backoff.push(event_id);
        } else {
            continue;
        }
        resent_ids.push(event_id.to_string());
    }
    if !resent_ids.is_empty() {
        let record = Record::of("application", id, application.organisation_id);
        change.record(record.detail(AuditDetail::Webhooks(resent_ids.len()))).await?;
    }
    let response = change.commit(ResendFailedCallbacksResponse { resent_ids }).await?;
    for event_id in in_backoff {
        outbox::retry(&service.database, Some(event_id), service.clock.now()).await?;
    }
    Ok(response)
}

fn parse_ids(ids: &[String]) -> Result<Vec<Uuid>, Malformed> {
    let parsed = ids.iter().map(|id| parse_id(id).ok()).collect::<Option<Vec<_>>>();
    parsed.filter(|it| it.len() <= MAX_RESENT_WEBHOOKS).ok_or(Malformed("at most 100 UUIDs"))
}

fn event(row: Model) -> outbox::Event {
    outbox::Event {
        id: row.id,
        routing_key: row.routing_key,
        subject: row.invitation_id.unwrap_or(row.application_id),
        payload: row.payload,
        traceparent: service::current_traceparent(),
        // The body has this time.
        at: row.created_at,
        must_arrive: true,
        // Only the webhook's own queue gets the copy.
        queue: Some(row.queue),
        source: None,
        has_priority: false,
    }
}
