//! The places where a right can wait. Whoever takes a right away, or checks what somebody holds, covers them all.
//!
//! `tests/architecture` fails for a table that stores roles, until it is classified as live, waiting or history.

use kernel::{AuditReason, Time};
use sea_orm::{
    ExprTrait as _, Iterable as _, QueryOrder as _, QuerySelect as _, entity::prelude::*,
};

use super::{requests, settlement};
use crate::{
    domain::{
        MAX_UNDO_TIME,
        permission::Permissions,
        rights::Rights,
        role::{BuiltIn, Roles},
    },
    entity::{
        access_request, ancestor,
        invitation::{self, State},
        lapsed_membership, membership, removal, role,
    },
    foundation::{
        change::Change,
        facts::{self, Fact, Kind},
        grants::{Holding, Member, MemberKey},
    },
};

/// A place where a right can wait, in the [lock order](super).
#[derive(Clone, Copy, EnumIter)]
enum Place {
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

/// What a decision has taken from a person at an organisation.
pub(super) enum Loss<'a> {
    /// The membership has ended or is suspended.
    Membership,
    /// These permissions. The second are those of the root's own `user`, which some built-in roles include.
    Permissions(Permissions, Permissions),
    /// These roles in an application.
    ApplicationRoles(&'a Roles),
    /// All access to this application, with these roles.
    Application(Uuid, &'a Roles),
}

impl Loss<'_> {
    /// Returns the loss of a member whose roles have changed. `None` if the new roles allow as much.
    pub(super) async fn between(
        connection: &db::Connection,
        organisation: Uuid,
        before: &Roles,
        after: &Roles,
    ) -> Result<Option<Self>, DbErr> {
        if before.iter().all(|role| after.contains(role.id)) {
            return Ok(None);
        }
        let among = role::assignable_at(organisation);
        let user = role::find_stored(connection, among, BuiltIn::User.key()).await?;
        let of_users = user.unwrap_or_default().permissions();
        let lost = given_by(before, of_users).without(given_by(after, of_users));
        Ok((lost != Permissions::NONE).then_some(Self::Permissions(lost, of_users)))
    }

    /// Returns true if a holding has a lost permission or role.
    fn is_in(&self, holding: &Holding) -> bool {
        let has_any = |lost: &Roles| holding.role_ids().iter().any(|id| lost.contains(*id));
        match *self {
            Self::Membership => true,
            Self::Permissions(lost, of_users) => {
                given_by(&holding.roles, of_users).intersection(lost) != Permissions::NONE
            }
            Self::ApplicationRoles(lost) | Self::Application(_, lost) => has_any(lost),
        }
    }

    /// Returns the roles in applications that stay. `None` if all do. `is_there` is false below the loss.
    fn trim_access(&self, holding: &Holding, is_there: bool) -> Option<Vec<Uuid>> {
        let is_lost = |(application, role): &(Uuid, Uuid)| match *self {
            Self::Membership => true,
            Self::Permissions(..) => false,
            Self::Application(id, _) if is_there => *application == id,
            Self::Application(_, lost) | Self::ApplicationRoles(lost) => lost.contains(*role),
        };
        let all = holding.access.iter();
        let all = all.flat_map(|(id, access)| access.roles.iter().map(|role| (*id, role.id)));
        let (lost, kept): (Vec<_>, Vec<_>) = all.partition(is_lost);
        (!lost.is_empty()).then(|| kept.into_iter().map(|(_, role)| role).collect())
    }

    fn reason(&self) -> AuditReason {
        match self {
            Self::Membership => AuditReason::MembershipEnded,
            Self::Permissions(..) | Self::ApplicationRoles(_) => AuditReason::RoleLost,
            Self::Application(..) => AuditReason::AccessWithdrawn,
        }
    }
}

fn given_by(roles: &Roles, user_permissions: Permissions) -> Permissions {
    Rights { user_permissions, ..Rights::default() }.given_by_all(roles)
}

/// Takes a loss from all that waits for a person at an organisation and below it, member or not.
///
/// The caller has locked their invitations. Returns true if a removal or a lapsed membership has lost access, which
/// leaves no record in the audit log.
pub(super) async fn take(
    change: &Change<'_>,
    member: MemberKey,
    loss: &Loss<'_>,
) -> Result<bool, DbErr> {
    let mut has_trimmed = false;
    for place in Place::iter() {
        match place {
            // A row names an address. Its invitation is a new offer, in the name of whoever has started the import.
            Place::ImportRow => {}
            Place::Invitation => revoke_invitations(change, member, loss).await?,
            // The decision has changed these rows itself.
            Place::DormantRole => {}
            Place::Removal => has_trimmed |= trim_removals(change, member, loss).await?,
            Place::LapsedMembership => has_trimmed |= trim_lapsed(change, member, loss).await?,
            Place::AccessRequest => end_requests(change, member, loss).await?,
        }
    }
    Ok(has_trimmed)
}

/// Returns all that these subjects hold or can get back, at an organisation and below it.
///
/// It reads at most `limit` rows from each place.
pub(crate) async fn read_with_held(
    connection: &db::Connection,
    subjects: &[Uuid],
    top: Uuid,
    limit: Option<u64>,
    now: Time,
) -> Result<Vec<(MemberKey, Holding)>, DbErr> {
    let mut found = Vec::new();
    for place in Place::iter() {
        match place {
            // Only the reader of the mailbox gets the link, which is also true for an expired invitation.
            Place::ImportRow => {}
            Place::Invitation => {
                use invitation::Column::{InviteeId, OrganisationId, State as Stored};
                let rows =
                    of_subjects::<invitation::Entity>(InviteeId, subjects, OrganisationId, top)
                        .filter(Stored.eq(State::Pending))
                        .filter(invitation::is_unexpired(now));
                for row in rows.limit(limit).all(connection).await? {
                    let offer = Holding::of_invitation(connection, &row).await?;
                    found.push(((row.invitee_id, row.organisation_id), offer));
                }
            }
            Place::DormantRole => {
                use membership::Column::{OrganisationId, SubjectId};
                let rows =
                    of_subjects::<membership::Entity>(SubjectId, subjects, OrganisationId, top);
                for row in rows.limit(limit).all(connection).await? {
                    let key = (row.subject_id, row.organisation_id);
                    let member = Member::read(connection, key.0, key.1).await?;
                    found.extend(member.map(|member| (key, member.holding().clone())));
                }
            }
            Place::Removal => {
                for row in removals(subjects, top, now).limit(limit).all(connection).await? {
                    let holding = Holding::of_removal(connection, &row).await?;
                    found.push(((row.subject_id, row.organisation_id), holding));
                }
            }
            Place::LapsedMembership => {
                for row in lapsed(subjects, top).limit(limit).all(connection).await? {
                    let holding = Holding::of_lapsed(connection, &row, now).await?;
                    let key = (row.subject_id, row.organisation_id);
                    found.extend((!holding.access.is_empty()).then_some((key, holding)));
                }
            }
            Place::AccessRequest => {
                for row in open_requests(subjects, top, now).limit(limit).all(connection).await? {
                    let offer = Holding::of_request(connection, &row).await?;
                    found.push(((row.requester_id, row.organisation_id), offer));
                }
            }
        }
    }
    Ok(found)
}

/// Revokes whole invitations, because one that names no role would give the default role.
async fn revoke_invitations(
    change: &Change<'_>,
    (subject, top): MemberKey,
    loss: &Loss<'_>,
) -> Result<(), DbErr> {
    use invitation::Column::{Id, InviteeId, OrganisationId, State as Stored};
    let open = of_subjects::<invitation::Entity>(InviteeId, &[subject], OrganisationId, top)
        .filter(Stored.is_in([State::Pending, State::Expired]));
    let mut ending = Vec::new();
    for row in open.order_by_asc(Id).all(change.connection()).await? {
        let is_there = row.organisation_id == top;
        let ends = match *loss {
            // An administrator can still resend an expired one. The facts keep the invitee from renewing it.
            Loss::Membership => row.state == State::Pending,
            // The application may assign its default role by the time of the acceptance.
            Loss::Application(id, _) if is_there => row.application_id == Some(id),
            _ => loss.is_in(&Holding::of_invitation(change, &row).await?),
        };
        ending.extend(ends.then_some(row));
    }
    settlement::revoke_each(change, ending, loss.reason()).await
}

async fn trim_removals(
    change: &Change<'_>,
    (subject, top): MemberKey,
    loss: &Loss<'_>,
) -> Result<bool, DbErr> {
    // Each of several removals can be undone by itself, whatever their order.
    if matches!(loss, Loss::Membership) {
        return Ok(false);
    }
    let mut has_trimmed = false;
    let rows = removals(&[subject], top, change.now).lock_exclusive();
    for row in rows.all(change.connection()).await? {
        let holding = Holding::of_removal(change, &row).await?;
        if matches!(loss, Loss::Permissions(..)) && loss.is_in(&holding) {
            row.delete(change.connection()).await?;
        } else if let Some(kept) = loss.trim_access(&holding, row.organisation_id == top) {
            has_trimmed = true;
            let kept = Expr::value(Vec::from_iter(kept.iter().map(Uuid::to_string)).join(" "));
            let update = removal::Entity::update_many()
                .col_expr(removal::Column::ApplicationRoles, kept)
                .filter(removal::Column::SubjectId.eq(subject))
                .filter(removal::Column::OrganisationId.eq(row.organisation_id));
            update.exec(change.connection()).await?;
        }
    }
    Ok(has_trimmed)
}

async fn trim_lapsed(
    change: &Change<'_>,
    (subject, top): MemberKey,
    loss: &Loss<'_>,
) -> Result<bool, DbErr> {
    let mut has_trimmed = false;
    for row in lapsed(&[subject], top).lock_exclusive().all(change.connection()).await? {
        let holding = Holding::of_lapsed(change, &row, change.now).await?;
        if let Some(kept) = loss.trim_access(&holding, row.organisation_id == top) {
            has_trimmed = true;
            let mut roles = row.returning_roles(change.now);
            roles.retain(|id, _| kept.contains(id));
            let application_roles = lapsed_membership::format_roles(&roles);
            lapsed_membership::Model { application_roles, ..row }.keep(change).await?;
        }
    }
    Ok(has_trimmed)
}

/// Withdraws the pending requests. A rejected one stays as it is, but nobody can reopen it.
async fn end_requests(
    change: &Change<'_>,
    (subject, top): MemberKey,
    loss: &Loss<'_>,
) -> Result<(), DbErr> {
    for row in open_requests(&[subject], top, change.now).all(change.connection()).await? {
        let is_there = row.organisation_id == top;
        let ends = match *loss {
            Loss::Membership => true,
            Loss::Application(id, _) if is_there => {
                requests::application_of(change, &row).await? == Some(id)
            }
            _ => loss.is_in(&Holding::of_request(change, &row).await?),
        };
        if ends && row.state == access_request::State::Rejected {
            let organisation = row.organisation_id;
            let fact = Fact {
                kind: Kind::RequestOverruled,
                subject: row.id,
                organisation,
                at: change.now,
            };
            facts::write(change, &[fact]).await?;
        } else if ends {
            requests::withdraw_each(change, &[row], loss.reason()).await?;
        }
    }
    Ok(())
}

fn removals(subjects: &[Uuid], top: Uuid, now: Time) -> Select<removal::Entity> {
    removal::undoable(now)
        .filter(removal::Column::SubjectId.is_in(subjects.iter().copied()))
        .filter(ancestor::is_within(removal::Column::OrganisationId, top))
}

fn lapsed(subjects: &[Uuid], top: Uuid) -> Select<lapsed_membership::Entity> {
    use lapsed_membership::Column::{ApplicationRoles, OrganisationId, SubjectId};
    of_subjects(SubjectId, subjects, OrganisationId, top).filter(ApplicationRoles.ne(""))
}

fn open_requests(subjects: &[Uuid], top: Uuid, now: Time) -> Select<access_request::Entity> {
    use access_request::{Column, State};
    let is_undoable =
        Column::State.eq(State::Rejected).and(Column::DecidedAt.gt(now - MAX_UNDO_TIME));
    of_subjects(Column::RequesterId, subjects, Column::OrganisationId, top)
        .filter(Column::State.eq(State::Pending).or(is_undoable))
}

fn of_subjects<E: EntityTrait>(
    subject: E::Column,
    subjects: &[Uuid],
    organisation: E::Column,
    top: Uuid,
) -> Select<E> {
    E::find()
        .filter(ColumnTrait::is_in(&subject, subjects.iter().copied()))
        .filter(ancestor::is_within(organisation, top))
}
