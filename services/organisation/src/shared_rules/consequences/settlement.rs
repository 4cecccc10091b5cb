//! The end of invitations, and the locks that it needs.

use std::collections::HashSet;

use api::organisation::v1::InvitationSettled;
use kernel::{AuditAction, AuditDetail, AuditReason, Time, Uuid};
use sea_orm::{
    ExprTrait as _, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Expr, LockType},
};
use service::Event;

use crate::{
    entity::{
        ancestor, former_mailbox,
        invitation::{self, Column, Cover, Entity, Model, State},
        organisation, person,
        queued_mail::Kind,
    },
    foundation::{
        audit::write::Record,
        change::Change,
        facts::{self, Fact},
        writers::{self, Update},
    },
    outbound::mail_queue,
};

/// A way in which an invitation ends.
#[derive(Clone, Copy)]
pub(crate) enum Settlement {
    /// Accepted by this user, who must be the invitee.
    AcceptedBy(Uuid),
    /// Accepted because the invitee holds all that it offers.
    Covered,
    /// Declined by this user, who must be the invitee.
    DeclinedBy(Uuid),
    /// Declined with a link, which must be the latest.
    DeclinedByLink {
        issue: i32,
    },
    /// Revoked on request.
    Revoked,
    /// Revoked because another invitation takes its place.
    Replaced,
    /// Revoked as a consequence of another change.
    Obsolete {
        reason: AuditReason,
    },
    Expired,
}

/// Ends an invitation, with its events, emails and audit record. There is no other way to end one.
///
/// Returns the ended invitation, or `None` if it cannot end in this way. Only one of several simultaneous calls gets
/// it: the update compares and sets.
///
/// Events: those of [`publish_settled`], and for an expiry `organisation.invitation.expired.v1` at its turn in the
/// [`mail_queue`].
pub(crate) async fn end(
    change: &Change<'_>,
    id: Uuid,
    settlement: Settlement,
) -> Result<Option<Model>, DbErr> {
    let (state, condition) = settlement.transition(change.now);
    let update = writers::invitations::settle(id, state, change.now).filter(condition);
    let Some(ended) = update.exec_with_returning(change).await?.pop() else { return Ok(None) };
    publish_settled(change, &ended).await?;
    if settlement.is_against_invitee() {
        note_revocation(change, &ended).await?;
    }

    let record = Record::of("invitation", id, ended.organisation_id).invitation(id);
    let record = record.details(ended.join_link_id.map(AuditDetail::JoinLink));
    match settlement {
        // The audit log gets the grant or the access request that follows.
        Settlement::AcceptedBy(_) => {}
        Settlement::Covered => change.record(record.detail(AuditDetail::State("accepted"))).await?,
        Settlement::DeclinedBy(_) | Settlement::Revoked => change.record(record).await?,
        Settlement::DeclinedByLink { .. } => {
            change.record(record.detail(AuditDetail::ByLink)).await?
        }
        Settlement::Replaced => change.record(record.detail(AuditDetail::State("revoked"))).await?,
        Settlement::Obsolete { reason } => {
            let details = [AuditDetail::State("revoked"), AuditDetail::Reason(reason)];
            change.record(record.details(details)).await?;
        }
        Settlement::Expired => {
            // With a join link, strangers could otherwise cause any number of notices.
            if ended.join_link_id.is_none() {
                mail_queue::add_notices(change, Kind::Expiry, &[&ended]).await?;
            }
            change.record_as_usher(AuditAction::InvitationsExpire, record).await?;
        }
    }
    Ok(Some(ended))
}

/// Keeps the join links that exist now from inviting the mailbox again.
async fn note_revocation(change: &Change<'_>, revoked: &Model) -> Result<(), DbErr> {
    let subject = revoked.invitee_id;
    let organisation = revoked.organisation_id;
    let key = &change.service.mailbox_key;
    former_mailbox::remember(change, key, &revoked.email, subject, [organisation]).await?;
    let kind = facts::Kind::InvitationRevoked;
    facts::write(change, &[Fact { kind, subject, organisation, at: change.now }]).await
}

impl Settlement {
    /// Returns true if somebody has decided that the invitee must not have the offer.
    fn is_against_invitee(self) -> bool {
        use AuditReason::{AccessWithdrawn, MembershipEnded, RoleLost};
        matches!(
            self,
            Self::Revoked | Self::Obsolete { reason: MembershipEnded | RoleLost | AccessWithdrawn }
        )
    }

    /// Returns the new state, and the condition that the invitation must meet.
    fn transition(self, now: Time) -> (State, Expr) {
        let is_pending = Column::State.eq(State::Pending);
        let is_valid = is_pending.clone().and(Column::ExpiresAt.gt(now));
        match self {
            Self::AcceptedBy(user) => (State::Accepted, is_valid.and(Column::InviteeId.eq(user))),
            Self::Covered => (State::Accepted, is_pending),
            Self::DeclinedBy(user) => (State::Declined, is_valid.and(Column::InviteeId.eq(user))),
            Self::DeclinedByLink { issue } => {
                (State::Declined, is_valid.and(Column::Issue.eq(issue)))
            }
            Self::Revoked | Self::Replaced | Self::Obsolete { .. } => {
                (State::Revoked, Column::State.is_in([State::Pending, State::Expired]))
            }
            Self::Expired => (State::Expired, invitation::is_due(Column::ExpiresAt, now)),
        }
    }
}

/// Publishes that an invitation is no longer pending.
///
/// Events: `organisation.invitation.settled.v1`, and `organisation.invitation.callback.v1` if the invitation
/// has a callback URL. The first is dropped if no service consumes it; the second must arrive.
async fn publish_settled(change: &Change<'_>, invitation: &Model) -> Result<(), DbErr> {
    mail_queue::supersede(change, invitation.id).await?;
    let event = InvitationSettled {
        invitation_id: invitation.id.to_string(),
        organisation_id: invitation.organisation_id.to_string(),
        state: invitation.state.as_str().to_owned(),
    };
    change
        .publish([Event::optional(api::events::INVITATION_SETTLED, invitation.id, &event)])
        .await?;
    if invitation.callback_url.is_empty() {
        return Ok(());
    }
    change.publish([Event::required(api::events::INVITATION_CALLBACK, invitation.id, &event)]).await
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
    revoke_each(change, offered.all(change.connection()).await?, AuditReason::MembershipEnded).await
}

/// Revokes each of these invitations that is pending or expired.
pub(crate) async fn revoke_each(
    change: &Change<'_>,
    offers: Vec<Model>,
    reason: AuditReason,
) -> Result<(), DbErr> {
    for offered in offers {
        end(change, offered.id, Settlement::Obsolete { reason }).await?;
    }
    Ok(())
}

/// Ends the invitations that would keep these from becoming pending, because they have the same address.
///
/// An overdue one expires: the timer may not have reached it yet. One from a join link yields to a personal one,
/// because anybody may have typed the address.
pub(crate) async fn make_way(change: &Change<'_>, wanted: &[&Model]) -> Result<(), DbErr> {
    fn recipient(row: &Model) -> (Uuid, &str) {
        (row.organisation_id, &row.email)
    }
    let recipients = Vec::from_iter(wanted.iter().copied().map(recipient));
    let personal = wanted.iter().copied().filter(|row| row.join_link_id.is_none());
    let personal = HashSet::<_>::from_iter(personal.map(recipient));
    let in_the_way = invitation::of_recipients(change, &recipients)
        .filter(Column::State.eq(State::Pending))
        .filter(Column::ExpiresAt.lte(change.now).or(Column::JoinLinkId.is_not_null()))
        .order_by_asc(Column::Id);
    for earlier in in_the_way.all(change.connection()).await? {
        let has_expired = end(change, earlier.id, Settlement::Expired).await?.is_some();
        if !has_expired && earlier.join_link_id.is_some() && personal.contains(&recipient(&earlier))
        {
            end(change, earlier.id, Settlement::Replaced).await?;
        }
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

/// Locks the roles of the tree, and the open invitations of a user in an organisation and below it.
///
/// Each change that can take a right away needs these locks. Returns the invitations at the organisation itself.
pub(crate) async fn lock_offered_below(
    tx: &db::Transaction,
    invitee: Uuid,
    organisation: Uuid,
) -> Result<Offered, DbErr> {
    organisation::lock_roles(tx, organisation, false).await?;
    let is_below = ancestor::is_within(Column::OrganisationId, organisation);
    let mut open = lock_open(tx, invitee, is_below).await?;
    open.retain(|offer| offer.organisation_id == organisation);
    Ok(Offered(open))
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

    /// Returns those that offer an application.
    pub(crate) fn for_application(&self, id: Uuid) -> impl Iterator<Item = &Model> {
        self.0.iter().filter(move |offer| offer.application_id == Some(id))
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
                    end(change, offered.id, Settlement::Obsolete { reason: AuditReason::Joined })
                        .await?;
                }
            } else if is_covered {
                end(change, offered.id, Settlement::Covered).await?;
            }
        }
        Ok(())
    }
}
