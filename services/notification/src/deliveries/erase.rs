use std::collections::BTreeSet;

use api::{
    notification::v1::{EraseDeliveriesRequest, EraseDeliveriesResponse},
    operations::v1::HeldAddress,
    organisation::v1::AccessRequestMailDue,
};
use db::Transaction;
use kernel::{Fields, Time, parse_id};
use prost::Message as _;
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*};
use service::Caller;

use super::{mailbox_retention::prune_mailbox, publish};
use crate::{
    Notification,
    domain::{delivery::Reason, template::Template},
    entity::{
        attempt,
        delivery::{self, Column, Entity, Model, State},
        suppression,
    },
    error::Error,
};

/// The most deliveries that one transaction deletes.
const BATCH_SIZE: u64 = 200;
/// The most other accounts that a response names.
const OTHER_USERS: usize = 100;
/// The emails that name no account, or a removed one. Only their address tells whose they are.
const WITHOUT_ACCOUNT: [Template; 5] = [
    Template::AccountCreation,
    Template::AccountExists,
    Template::AnonymousRegistration,
    Template::RegistrationExpired,
    Template::VerificationCode,
];

/// Deletes the deliveries to an erased person, also from the mailbox, and hashes the addresses of their suppressions.
///
/// Only the organisation service may call it. Each batch is committed, so a call that is cut off is continued by the
/// next one. Event: `notification.delivery.suppressed.v1` for each email that was still to be sent.
pub(crate) async fn erase_deliveries(
    notification: &Notification,
    caller: &Caller,
    request: EraseDeliveriesRequest,
) -> Result<EraseDeliveriesResponse, Error> {
    if !caller.is_organisation_service() {
        return Err(Error::ScopeMissing("users.invite"));
    }
    let person = ErasedPerson::parse(request)?;
    let database = &notification.database;
    let mut recipients = BTreeSet::new();
    for held in &person.addresses {
        let texts = std::slice::from_ref(&held.email);
        db::idempotency::erase(database, texts, held.period(), |_, _| None).await?;
        recipients.insert(held.email.clone());
    }
    for own in [
        Column::UserId.eq(person.id),
        Column::InviteeId.eq(person.id),
        Column::InvitationId.is_in(person.invitations.clone()),
    ] {
        let found = Entity::find().select_only().column(Column::Recipient).distinct().filter(own);
        recipients.extend(found.into_tuple::<String>().all(database.read()).await?);
    }
    let mut is_done = true;
    for email in &recipients {
        is_done &= erase_recipient(notification, &person, email).await?;
    }
    prune_mailbox(notification).await?;
    let other_user_ids = find_other_users(database.read(), &person).await?;
    Ok(EraseDeliveriesResponse { is_done, other_user_ids })
}

/// Returns the other accounts that were emailed at the person's addresses. Only the identity service knows their state.
async fn find_other_users(
    connection: &db::Connection,
    person: &ErasedPerson,
) -> Result<Vec<String>, DbErr> {
    let mut ids = Vec::new();
    for held in &person.addresses {
        let (since, until) = held.period().into_inner();
        let others = Entity::find()
            .select_only()
            .column(Column::UserId)
            .distinct()
            .filter(Column::Recipient.eq(&held.email))
            .filter(Column::EventAt.between(since, until))
            // Any account can have this email sent to a stranger.
            .filter(Column::Template.ne(Template::AddressConfirmation.key()))
            .limit((OTHER_USERS - ids.len()) as u64);
        let others: Vec<Option<Uuid>> = others.into_tuple().all(connection).await?;
        ids.extend(others.iter().flatten().map(Uuid::to_string));
    }
    Ok(ids)
}

/// All that tells a person's rows from those of other holders of their addresses.
struct ErasedPerson {
    id: Uuid,
    removed_at: Time,
    addresses: Vec<HeldAddress>,
    invitations: BTreeSet<Uuid>,
    other_invitations: BTreeSet<Uuid>,
}

impl ErasedPerson {
    fn parse(request: EraseDeliveriesRequest) -> Result<Self, Error> {
        let EraseDeliveriesRequest { erasure, invitation_ids, other_invitation_ids } = request;
        let erasure = erasure.unwrap_or_default();
        let parse_ids = |ids: Vec<String>| {
            ids.iter().map(|it| parse_id(it)).collect::<Result<BTreeSet<_>, _>>()
        };
        Ok(Self {
            id: Fields::only("erasure.user_id", parse_id(&erasure.user_id))?,
            removed_at: erasure.removed_at.as_ref().and_then(api::time).unwrap_or_default(),
            addresses: erasure.addresses,
            invitations: Fields::only("invitation_ids", parse_ids(invitation_ids))?,
            other_invitations: Fields::only(
                "other_invitation_ids",
                parse_ids(other_invitation_ids),
            )?,
        })
    }

    fn has_held(&self, email: &str, at: Time) -> bool {
        self.addresses.iter().any(|it| it.email == email && it.period().contains(&at))
    }

    fn has_received(&self, row: &Model) -> bool {
        let has_held = self.has_held(&row.recipient, row.event_at);
        if let Some(id) = &row.invitation_id {
            row.invitee_id == Some(self.id)
                || self.invitations.contains(id)
                || has_held && !self.other_invitations.contains(id)
        } else if let Some(id) = row.user_id {
            id == self.id || has_held && WITHOUT_ACCOUNT.iter().any(|it| it.key() == row.template)
        } else {
            let cause = AccessRequestMailDue::decode(row.cause_payload.as_slice());
            cause.is_ok_and(|it| it.recipient_id == self.id.to_string())
        }
    }

    /// Returns true if a suppression is the person's. `received` are deliveries of theirs to its address.
    fn owns(&self, entry: &suppression::Model, received: &[Model]) -> bool {
        // Removed accounts and earlier releases keep no addresses. A delivery then shows since when it was theirs.
        let is_unknown = self.addresses.iter().all(|it| it.email != entry.email);
        self.has_held(&entry.email, entry.created_at)
            || received.iter().any(|it| {
                entry.delivery_id == Some(it.id)
                    || is_unknown && (it.event_at..=self.removed_at).contains(&entry.created_at)
            })
    }
}

/// Erases the person's rows with one address. Returns false if a worker is sending one of the emails.
async fn erase_recipient(
    notification: &Notification,
    person: &ErasedPerson,
    email: &str,
) -> Result<bool, DbErr> {
    let mut before = Uuid::max();
    loop {
        let page = Entity::find()
            .filter(Column::Recipient.eq(email))
            .filter(Column::Id.lt(before))
            .order_by_desc(Column::Id)
            .limit(BATCH_SIZE);
        let page = page.all(notification.database.read()).await?;
        let ids = Vec::from_iter(page.iter().filter(|it| person.has_received(it)).map(|it| it.id));

        let now = notification.clock.now();
        let tx = notification.database.begin().await?;
        let rows = delivery::lock_all(&tx, ids.clone()).await?;
        if rows.iter().any(|it| it.claim_time_left(now).is_some()) {
            return Ok(false);
        }
        if let Some(entry) = suppression::lock(&tx, email).await?
            && person.owns(&entry, &rows)
        {
            hash_suppression(notification, &tx, entry).await?;
        }
        for mut row in rows {
            if !row.state.is_final() {
                row.change_state(State::Suppressed, Reason::AccountClosed, now);
                publish(&tx, notification, &row).await?;
            }
        }
        let attempts = attempt::Column::DeliveryId.is_in(ids.clone());
        attempt::Entity::delete_many().filter(attempts).exec(&*tx).await?;
        Entity::delete_many().filter(Column::Id.is_in(ids)).exec(&*tx).await?;
        tx.commit().await?;
        let Some(last) = page.get(BATCH_SIZE as usize - 1) else { return Ok(true) };
        before = last.id;
    }
}

/// Moves the reasons of a locked entry to the hash of its address, which an earlier erasure may have listed already.
async fn hash_suppression(
    notification: &Notification,
    tx: &Transaction,
    entry: suppression::Model,
) -> Result<(), DbErr> {
    suppression::delete(tx, &entry.email).await?;
    for reason in std::iter::once(entry.reason).chain(entry.further_reason) {
        let hashed = suppression::Model {
            email: notification.suppression_key.hash(&entry.email),
            id: notification.clock.new_id(),
            reason,
            further_reason: None,
            note: String::new(),
            delivery_id: None,
            created_at: entry.created_at,
        };
        suppression::insert_if_absent(tx, hashed).await?;
    }
    Ok(())
}

#[cfg(test)]
mod tests;
