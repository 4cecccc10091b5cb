//! Describes what a row's steps have left in the database, with names instead of identifiers.

use std::collections::BTreeSet;

use kernel::Uuid;
use prost::encoding::{WireType, decode_key, decode_varint};
use sea_orm::{QueryOrder as _, entity::prelude::*};

use super::Scene;
use crate::{
    entity::{access_request, audit_record, feed_queue, invitation, queued_mail},
    testing::TestService,
};

/// Empties the queues. Returns an identifier that sorts before those of all later audit records.
pub(super) async fn start(fixture: &TestService) -> Result<Uuid, DbErr> {
    let database = fixture.service.database.write();
    db::outbox::Entity::delete_many().exec(database).await?;
    fixture.empty_mail_queue().await;
    feed_queue::Entity::delete_many().exec(database).await?;
    Ok(fixture.service.clock.new_id())
}

/// Returns the lines of the outcome. Events, webhooks and audit records are each in the order of writing.
pub(super) async fn read(scene: &Scene<'_>, start: Uuid) -> Result<Vec<String>, DbErr> {
    let database = scene.fixture.service.database.read();
    let events = db::outbox::Entity::find().order_by_asc(db::outbox::Column::Id);
    let mut lines = Vec::from_iter(events.all(database).await?.iter().map(event));
    lines.sort_by_key(|line| line.starts_with("webhook"));

    let mails = queued_mail::Entity::find().order_by_asc(queued_mail::Column::Id);
    for mail in mails.all(database).await? {
        lines.push(format!("queued email: {:?} {}", mail.kind, mail.invitation_id));
    }
    let records = audit_record::Entity::find()
        .filter(audit_record::Column::Id.gt(start))
        .order_by_asc(audit_record::Column::Id);
    lines.extend(records.all(database).await?.iter().map(record));

    // One statement adds many entries, in no certain order. A repeated entry tells a follower nothing new.
    let entries = feed_queue::Entity::find().all(database).await?;
    lines.extend(BTreeSet::from_iter(entries.iter().map(|it| scene.with_names(&entry(it)))));

    let invitations = invitation::Entity::find()
        .filter(invitation::Column::InviteeId.eq(scene.member.id))
        .order_by_asc(invitation::Column::Id);
    for it in invitations.all(database).await? {
        lines.push(format!("state: {} {:?}", it.id, it.state));
    }
    let requests = access_request::Entity::find()
        .filter(access_request::Column::RequesterId.eq(scene.member.id))
        .order_by_asc(access_request::Column::Id);
    for it in requests.all(database).await? {
        lines.push(format!("state: {} {:?}{}", it.id, it.state, labelled(" by ", it.decided_by)));
    }
    Ok(lines.iter().map(|line| scene.with_names(line.trim_end())).collect())
}

/// The payload shows its texts, and its other fields as `#number=value`.
fn event(row: &db::outbox::Model) -> String {
    let mut payload = row.payload.as_slice();
    let mut fields = Vec::new();
    while !payload.is_empty() {
        let (number, wire_type) = decode_key(&mut payload).unwrap();
        let value = decode_varint(&mut payload).unwrap();
        fields.push(if wire_type == WireType::LengthDelimited {
            String::from_utf8_lossy(payload.split_off(..value as usize).unwrap()).into_owned()
        } else {
            format!("#{number}={value}")
        });
    }
    let key = &row.routing_key;
    let kind = if key.contains(".callback.") { "webhook" } else { "event" };
    let required = if row.must_arrive { " required" } else { "" };
    format!("{kind}: {key} about {} ({}){required}", row.subject, fields.join(", "))
}

fn record(row: &audit_record::Model) -> String {
    [
        format!("audit: {} by {:?}", row.action, row.actor_kind),
        labelled(" ", row.actor_id),
        labelled(" for ", row.on_behalf_of),
        format!(" on {}", row.target_kind),
        labelled(" ", row.target_id),
        labelled(" at ", row.organisation_id),
        labelled(" with ", row.invitation_id),
        labelled(" with ", row.access_request_id),
        format!(
            " ({}) {}",
            Vec::from_iter(row.details.lines().map(timeless)).join(", "),
            row.refusal
        ),
    ]
    .concat()
}

fn timeless(detail: &str) -> String {
    match detail.split_once('=') {
        Some((name, value)) if value.parse::<kernel::Time>().is_ok() => format!("{name}=TIME"),
        _ => detail.to_owned(),
    }
}

fn entry(row: &feed_queue::Model) -> String {
    [
        format!("feed: {:?}", row.kind),
        labelled(" ", row.subject_id),
        labelled(" ", row.resource_id),
        format!(" at {}{}", row.organisation_id, if row.needs_listing { " to list" } else { "" }),
        labelled(" left ", row.left_id),
        labelled(" by ", row.directory_id),
    ]
    .concat()
}

fn labelled(label: &str, id: Option<Uuid>) -> String {
    id.map(|id| format!("{label}{id}")).unwrap_or_default()
}
