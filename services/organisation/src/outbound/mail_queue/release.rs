//! Publishes held events, and extends links by their wait.

use std::collections::{HashMap, HashSet};

use kernel::Duration;
use sea_orm::{
    ExprTrait as _, QueryOrder as _, QuerySelect as _,
    entity::prelude::*,
    sea_query::{IntoValueTuple as _, LockBehavior, LockType, TableRef},
};

use crate::{
    entity::{
        invitation::{self, Column, DeliveryState},
        queued_mail::{self, Kind, Model},
    },
    foundation::{change::Change, writers::Update},
};

/// A shorter wait extends no link, so that the expiry stays as the inviter has seen it.
const NEGLIGIBLE_WAIT: Duration = Duration::minutes(1);

/// Publishes the events of `turns`, and extends their links and those of `due`.
///
/// `transit` is the time that an email may still wait in a mailer. An invitation that another transaction has locked
/// is left for the next run.
pub(super) async fn advance(
    change: &Change<'_>,
    turns: &[Model],
    due: &[Model],
    transit: Duration,
) -> Result<(), DbErr> {
    let now = change.now;
    let all = Vec::from_iter(turns.iter().chain(due));
    if all.is_empty() {
        return Ok(());
    }
    let locked = invitation::Entity::find()
        .filter(Column::Id.is_in(all.iter().map(|mail| mail.invitation_id)))
        .order_by_asc(Column::Id)
        .lock_with_behavior(LockType::NoKeyUpdate, LockBehavior::SkipLocked);
    let locked = locked.all(change.connection()).await?;
    let mut locked: HashMap<_, _> = locked.into_iter().map(|row| (row.id, row)).collect();
    // The rows may have changed before the lock. Those that stay are inserted again.
    let ids = all.iter().filter(|it| locked.contains_key(&it.invitation_id)).map(|it| it.id);
    let is_taken = queued_mail::Column::Id.is_in(ids);
    let taken = queued_mail::Entity::delete_many().filter(is_taken);
    let mut taken = taken.exec_with_returning(change.connection()).await?;
    taken.sort_by_key(|mail| mail.id);

    // An invitee who has all that is offered, as through a group, needs no reminder and no notice of the expiry.
    let notices = taken.iter().filter(|mail| mail.kind != Kind::Link);
    let noticed = Vec::from_iter(notices.filter_map(|mail| locked.get(&mail.invitation_id)));
    let covered = invitation::find_covered(change, &noticed, now).await?;

    let turns: HashSet<_> = turns.iter().map(|mail| mail.id).collect();
    let mut events = Vec::new();
    let mut extended = Vec::new();
    let mut staying = Vec::new();
    for mut mail in taken {
        let Some(row) = locked.get_mut(&mail.invitation_id) else { continue };
        let is_link = mail.kind == Kind::Link;
        // The reconciler of Usher 0.3.0 took held events for lost, so an email of that time may have been sent.
        // For a resend, the stored outcome may be a reminder's.
        let has_outcome =
            row.issue == mail.issue && row.delivery_state != Some(DeliveryState::Queued);
        if is_link && has_outcome && !mail.is_resend {
            continue;
        }
        // The invitee has been told the expiry, so a reminder does not move it.
        let is_late = mail.kind == Kind::Reminder && row.expires_at <= now + transit;
        let is_needless = is_late || !is_link && covered.contains_key(&row.id);
        if is_needless || row.email.is_empty() || !mail.is_current(row.state, row.issue) {
            events.extend(mail.released_at.is_none().then(|| mail.event(true)));
            continue;
        }
        let wait = now - mail.extended_at;
        if is_link && wait >= NEGLIGIBLE_WAIT {
            row.expires_at += wait;
            let remind_at = row.remind_at.map(|at| at + wait);
            extended.push((row.id, row.expires_at, remind_at).into_value_tuple());
            mail.extended_at = now;
        }
        mail.extend_at = is_link.then(|| queued_mail::extend_at(row, now));
        if turns.contains(&mail.id) {
            mail.released_at = Some(now);
            events.push(mail.event(false));
        }
        staying.push(mail);
    }
    if !extended.is_empty() {
        let is_extended = Column::Id.into_expr().equals(("extended", "column1"));
        let update = Update::keeping_etag(invitation::Entity, is_extended)
            .join(TableRef::ValuesList(extended, "extended".into()))
            .set(Column::ExpiresAt, Expr::col(("extended", "column2")))
            .set(Column::RemindAt, Expr::col(("extended", "column3")))
            .set(Column::UpdatedAt, now);
        update.exec(change).await?;
    }
    service::republish_all(change, &change.service.clock, events).await?;
    super::insert(change, staying).await
}
