//! The end of pending invitations: the state changes and events that several use cases share.

use api::organisation::v1::InvitationSettled;
use kernel::{AuditAction, Time, Uuid};
use sea_orm::{
    ExprTrait as _, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Expr, LockType},
};
use service::Event;

use crate::{
    audit::write::Record,
    change::Change,
    entity::{
        ancestor,
        invitation::{self, Column, Cover, Entity, Model, State},
        organisation, person,
        queued_mail::Kind,
    },
    mail_queue,
    writers::{Update, invitations::settle},
};

/// Publishes that an invitation is no longer pending.
///
/// Events: `organisation.invitation.settled.v1`, and `organisation.invitation.callback.v1` if the invitation
/// has a callback URL. The first is dropped if no service consumes it; the second must arrive.
pub(crate) async fn publish_settled(
    change: &Change<'_>,
    invitation: &Model,
    state: State,
) -> Result<(), DbErr> {
    mail_queue::supersede(change, invitation.id).await?;
    let event = InvitationSettled {
        invitation_id: invitation.id.to_string(),
        organisation_id: invitation.organisation_id.to_string(),
        state: state.as_str().to_owned(),
    };
    change
        .publish([Event::optional(api::events::INVITATION_SETTLED, invitation.id, &event)])
        .await?;
    if invitation.callback_url.is_empty() {
        return Ok(());
    }
    change.publish([Event::required(api::events::INVITATION_CALLBACK, invitation.id, &event)]).await
}

/// Declines a pending invitation if `is_meant` is true for its row. Returns false if nothing changed.
pub(crate) async fn decline(change: &Change<'_>, id: Uuid, is_meant: Expr) -> Result<bool, DbErr> {
    settle(id, State::Declined, change.now)
        .set(Column::DeletedAt, change.now)
        .filter(is_meant)
        .filter(Column::State.eq(State::Pending))
        .filter(Column::ExpiresAt.gt(change.now))
        .exec(change)
        .await
}

/// Revokes a pending or expired invitation. Returns false if it is neither.
pub(crate) async fn revoke(change: &Change<'_>, id: Uuid) -> Result<bool, DbErr> {
    settle(id, State::Revoked, change.now)
        .set(Column::DeletedAt, change.now)
        .filter(Column::State.is_in([State::Pending, State::Expired]))
        .exec(change)
        .await
}

/// Revokes the invitations of a user in an organisation and below it, because their membership there ended or
/// was suspended. The caller has locked them with [`lock_offered_below`].
pub(super) async fn revoke_offered(
    change: &Change<'_>,
    invitee: Uuid,
    organisation: Uuid,
) -> Result<(), DbErr> {
    revoke_each(
        change,
        offered_below(invitee, organisation).all(change.connection()).await?,
        "membership_ended",
    )
    .await
}

/// Revokes all pending invitations of a user whose account ends, except those created after `until`.
pub(super) async fn revoke_all_offered(
    change: &Change<'_>,
    invitee: Uuid,
    until: Option<Time>,
) -> Result<(), DbErr> {
    let offered = Entity::find()
        .apply_if(until, |rows, until| rows.filter(Column::CreatedAt.lte(until)))
        .filter(Column::InviteeId.eq(invitee))
        .filter(Column::State.eq(State::Pending))
        .order_by_asc(Column::Id)
        .lock(LockType::NoKeyUpdate);
    revoke_each(change, offered.all(change.connection()).await?, "membership_ended").await
}

/// Revokes each of these invitations that is pending or expired.
pub(crate) async fn revoke_each(
    change: &Change<'_>,
    offers: Vec<Model>,
    reason: &str,
) -> Result<(), DbErr> {
    for offered in offers {
        if revoke(change, offered.id).await? {
            publish_settled(change, &offered, State::Revoked).await?;
            let record = Record::of("invitation", offered.id, offered.organisation_id);
            let why = format!("state=revoked\nreason={reason}");
            change.record(record.invitation(offered.id).detail(why)).await?;
        }
    }
    Ok(())
}

/// Marks a pending invitation as expired. Returns false if it is no longer pending, or its time is not over.
///
/// The audit record names Usher as the actor. Events: those of [`publish_settled`], and
/// `organisation.invitation.expired.v1` at its turn in the [`mail_queue`].
pub(crate) async fn expire(change: &Change<'_>, invitation: &Model) -> Result<bool, DbErr> {
    let expired = settle(invitation.id, State::Expired, change.now);
    if !expired.filter(invitation::is_due(Column::ExpiresAt, change.now)).exec(change).await? {
        return Ok(false);
    }
    publish_settled(change, invitation, State::Expired).await?;
    mail_queue::add_notices(change, Kind::Expiry, &[invitation]).await?;
    let record = Record::of("invitation", invitation.id, invitation.organisation_id);
    change
        .record_as_usher(AuditAction::InvitationsExpire, record.invitation(invitation.id))
        .await?;
    Ok(true)
}

/// Expires overdue invitations for pairs of organisation and address, so that new ones can be created.
///
/// The timer may not have reached them yet.
pub(crate) async fn expire_due(
    change: &Change<'_>,
    recipients: &[(Uuid, &str)],
) -> Result<(), DbErr> {
    let due = invitation::of_recipients(change, recipients)
        .filter(Column::State.eq(State::Pending))
        .filter(Column::ExpiresAt.lte(change.now))
        .order_by_asc(Column::Id)
        .all(change.connection())
        .await?;
    for invitation in &due {
        expire(change, invitation).await?;
    }
    Ok(())
}

/// Gives the pending invitations of an account to the user who now has its address.
pub(crate) async fn reassign(
    tx: &db::Transaction,
    invitee: Uuid,
    successor: Uuid,
) -> Result<(), DbErr> {
    let update = Update::keeping_etag(Entity, Column::InviteeId.eq(invitee))
        .set(Column::InviteeId, successor)
        .filter(Column::State.eq(State::Pending));
    update.exec(tx).await.map(drop)
}

/// Selects the pending invitations of a user in an organisation and below it.
pub(crate) fn offered_below(invitee: Uuid, organisation: Uuid) -> Select<Entity> {
    Entity::find()
        .filter(Column::InviteeId.eq(invitee))
        .filter(Column::OrganisationId.in_subquery(ancestor::subtree(organisation)))
        .filter(Column::State.eq(State::Pending))
        .order_by_asc(Column::Id)
}

/// Locks the roles of the tree, and the open invitations of a user in an organisation and below it.
pub(crate) async fn lock_offered_below(
    tx: &db::Transaction,
    invitee: Uuid,
    organisation: Uuid,
) -> Result<(), DbErr> {
    organisation::lock_roles(tx, organisation, false).await?;
    let is_below = Column::OrganisationId.in_subquery(ancestor::subtree(organisation));
    lock_open(tx, invitee, is_below).await.map(drop)
}

/// Locks the pending and expired invitations of a user at some organisations.
async fn lock_open(
    tx: &db::Transaction,
    invitee: Uuid,
    is_there: Expr,
) -> Result<Vec<Model>, DbErr> {
    let open = Entity::find()
        .filter(Column::InviteeId.eq(invitee))
        .filter(is_there)
        .filter(Column::State.is_in([State::Pending, State::Expired]))
        .order_by_asc(Column::Id);
    open.lock(LockType::NoKeyUpdate).all(&**tx).await
}

/// The locked invitations of a user at an organisation that are pending or expired.
///
/// Each cause that grants for good needs them, so no such path can forget their lock.
pub(crate) struct Offered(Vec<Model>);

/// Locks the roles of the tree, and the open invitations of a user in an organisation. See the [lock order](super).
pub(crate) async fn lock_offered(
    tx: &db::Transaction,
    subject: Uuid,
    organisation: Uuid,
) -> Result<Offered, DbErr> {
    organisation::lock_roles(tx, organisation, false).await?;
    lock_open(tx, subject, Column::OrganisationId.eq(organisation)).await.map(Offered)
}

/// Takes the locks of [`lock_offered_below`] at `from` and of [`lock_offered`] at `to`, in the lock order.
pub(crate) async fn lock_offered_for_move(
    tx: &db::Transaction,
    subject: Uuid,
    from: Uuid,
    to: Uuid,
) -> Result<Offered, DbErr> {
    // This keeps out the move of an organisation, which may lock the roles of both trees in the opposite order.
    organisation::lock_trees_shared(tx, &[from, to]).await?;
    for place in [from, to] {
        organisation::lock_roles(tx, place, false).await?;
    }
    let is_there =
        ancestor::is_within(Column::OrganisationId, from).or(Column::OrganisationId.eq(to));
    let mut open = lock_open(tx, subject, is_there).await?;
    open.retain(|it| it.organisation_id == to);
    Ok(Offered(open))
}

impl Offered {
    pub(crate) fn pending(&self, now: Time) -> Option<&Model> {
        self.0.iter().find(|it| it.state_at(now) == State::Pending)
    }

    /// Leaves out an invitation that the transaction has settled.
    pub(crate) fn without(mut self, id: Uuid) -> Self {
        self.0.retain(|it| it.id != id);
        self
    }

    /// Accepts the invitations that are [covered](invitation::find_covered) for good.
    ///
    /// An expired one is revoked instead, and also if the user has just joined.
    pub(super) async fn settle(&self, change: &Change<'_>, has_joined: bool) -> Result<(), DbErr> {
        let covered =
            invitation::find_covered(change, &Vec::from_iter(&self.0), change.now).await?;
        for offered in &self.0 {
            let is_covered = covered.get(&offered.id) == Some(&Cover::ForGood);
            if offered.state_at(change.now) == State::Expired {
                if is_covered
                    || has_joined && !person::is_unverified(change, offered.invitee_id).await?
                {
                    revoke_each(change, vec![offered.clone()], "joined").await?;
                }
            } else if is_covered && accept(change, offered.id).await? {
                publish_settled(change, offered, State::Accepted).await?;
                let record = Record::of("invitation", offered.id, offered.organisation_id);
                change.record(record.invitation(offered.id).detail("state=accepted")).await?;
            }
        }
        Ok(())
    }
}

/// Marks a pending invitation as accepted. Returns false if it is no longer pending.
async fn accept(change: &Change<'_>, id: Uuid) -> Result<bool, DbErr> {
    settle(id, State::Accepted, change.now)
        .filter(Column::State.eq(State::Pending))
        .exec(change)
        .await
}
