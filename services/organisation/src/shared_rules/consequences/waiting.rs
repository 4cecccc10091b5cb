//! The places where a right can wait. [`take`] and [`read`] cover them all.
//!
//! `tests/architecture` fails for a table that stores roles, until it is classified as live, waiting or history.

mod loss;

use kernel::Time;
use sea_orm::{
    ExprTrait as _, Iterable as _, QueryOrder as _, QuerySelect as _, entity::prelude::*,
    sea_query::LockType,
};

pub(super) use self::loss::Loss;
use super::{requests, settlement};
use crate::{
    domain::MAX_UNDO_TIME,
    entity::{
        access_request, ancestor,
        invitation::{self, State},
        lapsed_membership, membership, removal,
    },
    foundation::{
        change::Change,
        facts::{self, Fact, Kind},
        grants::{Holding, Member, MemberKey},
    },
};

/// A place where a right can wait, in the [lock order](super).
#[derive(Clone, Copy, PartialEq, Eq, EnumIter)]
pub(crate) enum Place {
    /// `invitation_import_rows`, until the import reaches them.
    ImportRow,
    /// `invitations` that are pending, or expired and renewable.
    Invitation,
    /// `membership_roles` and `application_access` of a membership that is suspended or has not begun. Also the roles
    /// in an application that the organisation cannot use now, such as after a cancelled booking.
    DormantRole,
    /// `removals` that can be undone.
    Removal,
    /// `lapsed_memberships`, whose direct access returns with a group.
    LapsedMembership,
    /// `access_requests` that are pending, or rejected and can be reopened.
    AccessRequest,
}

/// Rights that a subject holds, or that wait for them.
pub(crate) struct Right {
    pub place: Place,
    pub member: MemberKey,
    pub holding: Holding,
}

/// Whose rights are meant, and where.
#[derive(Clone, Copy)]
pub(crate) enum Scope<'a> {
    At(MemberKey),
    /// These subjects, at an organisation and below it.
    Below(&'a [Uuid], Uuid),
}

/// Takes a loss from all that waits for a person at an organisation and below it, member or not.
///
/// The caller has locked their invitations.
pub(super) async fn take(
    change: &Change<'_>,
    (subject, top): MemberKey,
    loss: &Loss<'_>,
) -> Result<(), DbErr> {
    let scope = Scope::Below(&[subject], top);
    for place in Place::iter() {
        match place {
            // A row names only an address, so the import looks for the facts of this loss when it gets there.
            Place::ImportRow => {}
            Place::Invitation => revoke_invitations(change, scope, top, loss).await?,
            Place::AccessRequest => end_requests(change, scope, top, loss).await?,
            // The remaining places cannot begin this membership again after its end.
            _ if matches!(loss, Loss::TimeAfter(_)) => {}
            // The decision has changed these rows itself.
            Place::DormantRole => {}
            // Each of several removals can be undone by itself, whatever their order.
            Place::Removal if matches!(loss, Loss::Membership) => {}
            Place::Removal => trim_removals(change, (subject, top), loss).await?,
            Place::LapsedMembership => trim_lapsed(change, scope, top, loss).await?,
        }
    }
    Ok(())
}

/// Returns all that is held in a scope, or can return there. It reads at most `limit` rows from each place.
pub(crate) async fn read(
    connection: &db::Connection,
    scope: Scope<'_>,
    limit: Option<u64>,
    now: Time,
) -> Result<Vec<Right>, DbErr> {
    let mut found = Vec::new();
    for place in Place::iter() {
        let mut add = |subject, organisation, holding| {
            found.push(Right { place, member: (subject, organisation), holding });
        };
        match place {
            // Such a row gives nothing without an emailed link. Nor does an expired invitation.
            Place::ImportRow => {}
            Place::Invitation => {
                let rows = scope.invitations().filter(invitation::Column::State.eq(State::Pending));
                let rows = rows.filter(invitation::is_unexpired(now));
                for row in rows.limit(limit).all(connection).await? {
                    let offer = Holding::of_invitation(connection, &row).await?;
                    add(row.invitee_id, row.organisation_id, offer);
                }
            }
            Place::DormantRole => {
                for row in scope.memberships().limit(limit).all(connection).await? {
                    let member = Member::read(connection, row.subject_id, row.organisation_id);
                    let Some(member) = member.await? else { continue };
                    add(row.subject_id, row.organisation_id, member.holding().clone());
                }
            }
            Place::Removal => {
                for row in scope.removals(now).limit(limit).all(connection).await? {
                    let holding = Holding::of_removal(connection, &row).await?;
                    add(row.subject_id, row.organisation_id, holding);
                }
            }
            Place::LapsedMembership => {
                for row in scope.lapsed().limit(limit).all(connection).await? {
                    let holding = Holding::of_lapsed(connection, &row, now).await?;
                    if !holding.access.is_empty() {
                        add(row.subject_id, row.organisation_id, holding);
                    }
                }
            }
            Place::AccessRequest => {
                for row in scope.requests(now).limit(limit).all(connection).await? {
                    let offer = Holding::of_request(connection, &row).await?;
                    add(row.requester_id, row.organisation_id, offer);
                }
            }
        }
    }
    Ok(found)
}

/// Revokes whole invitations, because their emails have promised all their roles.
async fn revoke_invitations(
    change: &Change<'_>,
    scope: Scope<'_>,
    top: Uuid,
    loss: &Loss<'_>,
) -> Result<(), DbErr> {
    let mut ending = Vec::new();
    for row in scope.invitations().all(change.connection()).await? {
        let ends = match *loss {
            // An administrator can still resend an expired one. The facts keep the invitee from renewing it.
            Loss::Membership => row.state == State::Pending,
            // After the end, an acceptance would make the person a member again. That holds even if the link expires
            // earlier, because a resend or an approval can delay the acceptance.
            Loss::TimeAfter(end) => outlasts(&row, top, end),
            Loss::Application(id, _) if row.organisation_id == top => {
                row.application_id == Some(id)
            }
            _ => loss.is_in(&Holding::of_invitation(change, &row).await?),
        };
        ending.extend(ends.then_some(row));
    }
    settlement::revoke_each(change, ending, loss.reason()).await
}

/// Returns true if an invitation at or below `top` would undo a last day there.
///
/// A personal invitation below is a decision about another membership. A join link decides nothing about a person.
fn outlasts(offer: &invitation::Model, top: Uuid, end: Time) -> bool {
    (offer.organisation_id == top || offer.join_link_id.is_some())
        && offer.validity().lasts_beyond(end)
}

async fn trim_removals(
    change: &Change<'_>,
    (subject, top): MemberKey,
    loss: &Loss<'_>,
) -> Result<(), DbErr> {
    use removal::Column::{MovedTo, OrganisationId, SubjectId};
    // Moves and their undos carry rights between organisations, so the loss counts in the whole root.
    let reached = removal::undoable(change.now)
        .filter(SubjectId.eq(subject))
        .filter(removal::is_in_root_of(top).or(ancestor::is_within(MovedTo, top)))
        .order_by_asc(OrganisationId);
    for row in reached.lock_exclusive().all(change.connection()).await? {
        let holding = Holding::of_removal(change, &row).await?;
        if matches!(loss, Loss::Permissions(..)) && loss.is_in(&holding) {
            removal::Entity::delete_by_id((row.subject_id, row.organisation_id))
                .exec(change.connection())
                .await?;
        } else if let Some(kept) = loss.trim_access(&holding, row.organisation_id == top) {
            let kept = Expr::value(Vec::from_iter(kept.iter().map(Uuid::to_string)).join(" "));
            let update = removal::Entity::update_many()
                .col_expr(removal::Column::ApplicationRoles, kept)
                .filter(SubjectId.eq(row.subject_id))
                .filter(OrganisationId.eq(row.organisation_id));
            update.exec(change.connection()).await?;
        }
    }
    Ok(())
}

async fn trim_lapsed(
    change: &Change<'_>,
    scope: Scope<'_>,
    top: Uuid,
    loss: &Loss<'_>,
) -> Result<(), DbErr> {
    for row in scope.lapsed().lock_exclusive().all(change.connection()).await? {
        let holding = Holding::of_lapsed(change, &row, change.now).await?;
        if let Some(kept) = loss.trim_access(&holding, row.organisation_id == top) {
            let mut roles = row.returning_roles(change.now);
            roles.retain(|id, _| kept.contains(id));
            let application_roles = lapsed_membership::format_roles(&roles);
            lapsed_membership::Model { application_roles, ..row }.keep(change).await?;
        }
    }
    Ok(())
}

/// Withdraws the pending requests. A rejected one stays as it is, but nobody can reopen it.
async fn end_requests(
    change: &Change<'_>,
    scope: Scope<'_>,
    top: Uuid,
    loss: &Loss<'_>,
) -> Result<(), DbErr> {
    let open = scope.requests(change.now).lock(LockType::NoKeyUpdate);
    for row in open.all(change.connection()).await? {
        let organisation = row.organisation_id;
        let ends = match *loss {
            Loss::Membership => true,
            // The end itself withdraws all other requests, which only add to a membership.
            Loss::TimeAfter(end) => {
                let offer = match row.invitation_id {
                    Some(id) => invitation::Entity::find_by_id(id).one(change.connection()).await?,
                    None => None,
                };
                offer.is_some_and(|offer| outlasts(&offer, top, end))
            }
            Loss::Application(id, _) if organisation == top => {
                requests::application_of(change, &row).await? == Some(id)
            }
            _ => loss.is_in(&Holding::of_request(change, &row).await?),
        };
        if ends && row.state == access_request::State::Rejected {
            let kind = Kind::RequestOverruled;
            facts::write(change, &[Fact { kind, subject: row.id, organisation, at: change.now }])
                .await?;
        } else if ends {
            requests::withdraw_each(change, &[row], loss.reason()).await?;
        }
    }
    Ok(())
}

impl Scope<'_> {
    fn invitations(self) -> Select<invitation::Entity> {
        use invitation::Column;
        let open = invitation::Entity::find()
            .filter(Column::State.is_in([State::Pending, State::Expired]));
        open.filter(self.contains(Column::InviteeId, Column::OrganisationId))
            .order_by_asc(Column::Id)
    }

    fn memberships(self) -> Select<membership::Entity> {
        use membership::Column::{OrganisationId, SubjectId};
        membership::Entity::find().filter(self.contains(SubjectId, OrganisationId))
    }

    fn removals(self, now: Time) -> Select<removal::Entity> {
        use removal::Column::{OrganisationId, SubjectId};
        removal::undoable(now)
            .filter(self.contains(SubjectId, OrganisationId))
            .order_by_asc(OrganisationId)
    }

    fn lapsed(self) -> Select<lapsed_membership::Entity> {
        use lapsed_membership::Column::{ApplicationRoles, OrganisationId, SubjectId};
        let with_access = lapsed_membership::Entity::find().filter(ApplicationRoles.ne(""));
        with_access.filter(self.contains(SubjectId, OrganisationId)).order_by_asc(OrganisationId)
    }

    fn requests(self, now: Time) -> Select<access_request::Entity> {
        use access_request::{Column, State};
        let is_recent = Column::DecidedAt.gt(now - MAX_UNDO_TIME);
        access_request::Entity::find()
            .filter(self.contains(Column::RequesterId, Column::OrganisationId))
            .filter(
                Column::State
                    .eq(State::Pending)
                    .or(Column::State.eq(State::Rejected).and(is_recent)),
            )
            .order_by_asc(Column::Id)
    }

    fn contains<C: ColumnTrait>(self, subject: C, organisation: C) -> Expr {
        match self {
            Self::At((id, at)) => {
                ColumnTrait::eq(&subject, id).and(ColumnTrait::eq(&organisation, at))
            }
            Self::Below(ids, top) => ColumnTrait::is_in(&subject, ids.iter().copied())
                .and(ancestor::is_within(organisation, top)),
        }
    }
}
