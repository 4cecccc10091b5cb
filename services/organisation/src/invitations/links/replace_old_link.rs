//! The next link of an invitation. An administrator, the help desk or the invitee can ask for it.

use kernel::{AuditDetail, Time, Uuid};
use sea_orm::{ExprTrait as _, entity::prelude::*, sea_query::Expr};

use crate::{
    Organisations,
    domain::rights::Rights,
    entity::{
        invitation::{self, Column, DeliveryState, InviterKind, Model, State},
        membership, organisation, person, queued_mail,
    },
    error::Error,
    foundation::{audit::write::Record, change::Change, writers::Update},
    invitations::{
        answers::acceptance::{self, InviterRights},
        links::superseded::is_superseded,
    },
    outbound::mail_queue,
    shared_rules::{
        consequences::settlement,
        offers::{self, join_links},
    },
};

/// The inviter of the new link, with their rights at the organisation.
pub(crate) struct Inviter {
    pub id: Uuid,
    pub kind: InviterKind,
    pub rights: Rights,
    /// True if they resend it themselves, and must not learn from a refusal that the invitee is a suspended member.
    pub hides_suspension: bool,
}

/// Checks that an invitation may get a new link in the name of its inviter, and returns them.
///
/// Errors: it is neither pending nor expired, it is superseded, its join link has ended, or nobody could accept it.
pub(crate) async fn keep_inviter(
    service: &Organisations,
    connection: &db::Connection,
    found: &Model,
) -> Result<Inviter, Error> {
    let now = service.clock.now();
    let has_expired = match found.state_at(now) {
        State::Pending => false,
        State::Expired => true,
        state => return Err(Error::NotPending(state)),
    };
    if found.email.is_empty() || is_superseded(connection, found, has_expired).await? {
        return Err(Error::InvitationSuperseded);
    }
    join_links::require_to_send(service, connection, found).await?;
    let rights =
        membership::rights(connection, found.inviter_id, found.organisation_id, now).await?;
    let inviters =
        InviterRights::from([((found.inviter_id, found.organisation_id), rights.clone())]);
    let renewed =
        Model { state: State::Pending, expires_at: now + service.link_lifetime, ..found.clone() };
    acceptance::evaluate(connection, &[renewed], &inviters, now).await?.pop().transpose()?;
    Ok(Inviter { id: found.inviter_id, kind: found.inviter_kind, rights, hides_suspension: false })
}

/// Gives an invitation a new link, and asks for its email. Returns the change and the invitation.
///
/// The caller has locked its join link, and then the invitation.
///
/// Errors: the invitation is neither pending nor expired, its join link has ended, or nobody could accept it.
/// Event: `organisation.invitation.reissued.v1`.
pub(crate) async fn begin<'a>(
    service: &Organisations,
    change: Change<'a>,
    found: &Model,
    inviter: Inviter,
    invitee: Uuid,
) -> Result<(Change<'a>, Model), Error> {
    let id = found.id;
    let now = change.now;
    // An invitation that has expired is a new offer.
    let has_expired = found.state_at(now) == State::Expired;
    if has_expired || invitee != found.invitee_id {
        let copy = person::lock_against_erasure(&[invitee]).one(change.connection()).await?;
        person::require_not_erasing(copy.and_then(|it| it.erasing_until), now)?;
    }
    settlement::make_way(&change, &[found]).await?;
    let policy = organisation::invitation_policy(&change, found.organisation_id).await?;
    let mut life = policy.life().unwrap_or(service.link_lifetime);
    if found.join_link_id.is_some() {
        life = life.min(join_links::JOIN_INVITATION_LIFETIME);
    }
    let expires_at = now + life;
    let reissued = Update::new(invitation::Entity, Column::Id.eq(id), now)
        .set(Column::State, State::Pending)
        .set(Column::Issue, Expr::col(Column::Issue).add(1))
        .set(Column::InviterId, inviter.id)
        .set(Column::InviteeId, invitee)
        .set(Column::InviterKind, inviter.kind)
        .set(Column::ExpiresAt, expires_at)
        .set(Column::RemindAt, service.remind_at(found.join_link_id, now, expires_at))
        // Forget the delivery of earlier emails: their link no longer works.
        .set(Column::DeliveryState, DeliveryState::Queued)
        .set(Column::DeliveryReason, "")
        .set(Column::DeliveryChangedAt, None::<Time>)
        .set(Column::DeliveryVersion, 0)
        .set(Column::MailEventId, service.clock.new_id())
        .set(Column::MailEventIssue, Expr::col(Column::Issue).add(1))
        .set(Column::ReconcileAt, None::<Time>)
        .filter(Column::State.is_in([State::Pending, State::Expired]))
        .exec(&change)
        .await;
    let reissued = match reissued {
        // An address has only one pending invitation here. The error names it, so that the caller can reissue it.
        Err(error) if db::is_unique_violation(&error) => {
            drop(change);
            let database = service.database.read();
            let pending = invitation::find_pending(database, found.organisation_id, &found.email);
            return Err(Error::InvitationPending(pending.await?));
        }
        reissued => reissued?,
    };
    let found = invitation::Entity::find_by_id(id).one(change.connection()).await?;
    let found = found.ok_or(Error::InvitationNotFound)?;
    if !reissued {
        return Err(Error::NotPending(found.state_at(now)));
    }
    join_links::require_to_send(service, &change, &found).await?;
    // A link that nobody can use is not emailed.
    let inviters = InviterRights::from([((inviter.id, found.organisation_id), inviter.rights)]);
    let offer = std::slice::from_ref(&found);
    match acceptance::evaluate(&change, offer, &inviters, now).await?.pop() {
        Some(Err(Error::MembershipSuspended)) if inviter.hides_suspension => {}
        Some(Err(error)) => return Err(error),
        _ => {}
    }
    if has_expired {
        offers::require_address(&change, &policy, &found.email).await?;
    }
    mail_queue::supersede(&change, id).await?;
    mail_queue::add(&change, vec![queued_mail::Model::link(&found, policy.root(), now)]).await?;
    let record = Record::of("invitation", found.id, found.organisation_id).invitation(found.id);
    change.record(record.detail(AuditDetail::Issue(found.issue))).await?;
    Ok((change, found))
}
