//! All that follows from a change of rights: events, facts, audit records, access webhooks, and the end of invitations
//! and access requests.
//!
//! Each write of `grants` returns a [`Difference`]. The use case passes it to [`apply`], with its [`Cause`].
//! A write of `people` returns an [`AccountEffect`], and one of `writers` the applications to [`notify`].
//!
//! # Lock order
//!
//! A transaction takes the locks that it needs in this order, and keeps them until it ends. It locks the rows of one
//! table in the order of their keys.
//!
//! 1. The row of the idempotent request, of the inbox, or of the [`deferred`] settlement.
//! 2. The directory, the invitation import, the join link, or the access review.
//! 3. The shape of trees (`lock_trees`, `lock_trees_shared`): a row for each root.
//! 4. The roles of the root (`lock_roles`).
//! 5. Invitations ([`settlement::lock_offered`]), then their rows in the mail queue.
//! 6. The copies of people.
//! 7. Memberships, also the grantor's (`lock_rights`), then undoable removals and lapsed memberships.
//! 8. Applications, and the organisation that must keep an owner.
//! 9. Access requests, then the inbox rows of the emails that they share.
//! 10. Facts about service accounts. Locks 6 to 8 already guard all other facts.
//!
//! The head of the audit log's chain is locked in transactions that take none of the locks above.
//!
//! A few changes go against the order. If that ends in a deadlock, PostgreSQL aborts one transaction: its call fails as
//! `UNAVAILABLE`, or its event or timer runs again.
//!
//! - A change of an account and the reconciler of groups lock the person before their invitations.
//! - The reconciler locks a leaver's lapsed memberships before their memberships.
//! - A deactivation, and the start or end of several memberships, settle requests before all locks of 7 and 8.
//! - An acceptance, an approval, a restored or moved membership and a new request lock a membership before the person.
//! - `users import`, and the deletion of an application or of one of its roles, lock the application before 5 to 7.
//! - An invitation locks its invitee early, but that lock conflicts only with `orphans::mark`, which takes no other.
//! - An archiving, a move, a role's deletion and an erasure lock join links late.
//! - Several decisions of an access review repeat 8 and 9 for each member.
//! - A batch of a root's deletion locks its archived organisation first.
//! - A move and the replacement of a role keep no order after lock 4, which they take exclusively. That keeps out all
//!   grants, but not the timers or the end of an account.

mod accounts;
pub(crate) mod deferred;
pub(crate) mod endings;
pub(crate) mod erasure;
pub(crate) mod inheritance;
mod losses;
mod new_facts;
mod reports;
pub(crate) mod requests;
pub(crate) mod settlement;
pub(crate) mod unbooked;
pub(crate) mod waiting;

use std::{collections::BTreeSet, pin::Pin};

use api::organisation::v1::MembershipMailDue;
use kernel::{AuditDetail, AuditReason, Mask, Uuid};
use sea_orm::{
    ColumnTrait as _, DbErr, EntityTrait as _, QueryFilter as _,
    sea_query::{Expr, SelectStatement},
};
use service::Event;

pub(crate) use self::{accounts::AccountEffect, reports::action_of};
use self::{
    losses::{end_outlasting, find_invited_with_new_dates, take_losses},
    reports::{announce, records, report},
    settlement::Offered,
    waiting::Loss,
};
use crate::{
    domain::role::Roles,
    entity::{
        access_request, ancestor, application,
        invitation::{self, Column as Invitation, State},
        organisation::PLATFORM,
        removal, role,
    },
    foundation::{
        audit::write::Record,
        change::Change,
        grants::{Difference, Effect, MemberKey},
        writers::Outdated,
    },
    outbound::webhooks,
};

/// The reason why rights have changed.
pub(crate) enum Cause<'a> {
    /// The creator of a root, or the platform owner, becomes its first member.
    Founding,
    /// A caller adds a member, or moves one here, who may get this email about it.
    Addition { mail: Option<MembershipMailDue>, offered: Offered, is_move: bool },
    /// A caller restores or resumes a member, or grants them access.
    Grant(Offered),
    /// A caller updates these fields of a membership.
    Update(&'a Mask, Offered),
    /// This invitation was accepted, and needs no further approval.
    Invitation(&'a invitation::Model, Offered),
    /// This access request was approved.
    Approval(Uuid, Offered),
    /// The groups of a member give other roles than before.
    Groups,
    /// `users import`, with its records about accounts, which share the statements of the other records, and its
    /// effects on their copies.
    Import(&'a [Record], &'a [(Uuid, AccountEffect)]),
    /// Another role takes the place of a deleted one. That makes these pending requests duplicates of others.
    Replacement { old: &'a role::Model, duplicates: Vec<access_request::Model> },
    /// One batch of the holders of this role, or of its invitations, gets another one, before the role is deleted.
    Exchange(&'a role::Model),
    /// An organisation's role takes the place of one with the same key.
    Redefinition,
    /// The directory of the selected people is deleted, so their roles count as granted directly.
    DirectoryRemoval(&'a SelectStatement),
    /// A mapping takes over direct roles, which their holders keep for now.
    TakeOver,
    /// A membership reaches its start.
    Start,
    /// A caller withdraws a person's access to this application, with the roles that they held or awaited there.
    Withdrawal(MemberKey, Uuid, &'a Roles),
    /// A caller suspends a member.
    Suspension,
    /// A member with these roles leaves or is removed.
    Removal(&'a Roles),
    /// A member with these roles is moved to another organisation.
    MemberMove(&'a Roles),
    /// The account of a member with these roles is deleted.
    Erasure(&'a Roles),
    /// The groups that gave a member these roles no longer do, so the membership ends.
    GroupsLeft(&'a Roles),
    /// A move takes a service account with these roles away from the organisation that it is bound to.
    BindingLeft(&'a Roles),
    /// A membership reaches its end.
    Expiry,
    /// A new membership replaces an expired one that the timer has not reached.
    Renewal,
    /// An organisation moves away from applications. The condition selects the requests for them.
    Move(Expr),
    /// One batch of invitations loses this platform application, or one of requests gets another of its roles.
    Batch(Uuid),
    /// One batch of the access to this application ends, before the application is removed.
    AccessBatch(Uuid),
    /// This application is being removed.
    ApplicationRemoval(&'a application::Model),
}

/// Carries out the consequences of a difference, in the transaction that has written it.
///
/// The future is boxed, so that those of the use cases do not each contain all consequences.
pub(crate) fn apply<'a>(
    change: &'a Change<'_>,
    difference: Difference,
    cause: Cause<'a>,
) -> Pin<Box<dyn Future<Output = Result<(), DbErr>> + Send + 'a>> {
    Box::pin(async move { derive(change, &difference, &cause).await })
}

/// Sends applications the webhook that asks them to reconcile all their users, and has doubtful sign-ins checked.
pub(crate) async fn notify(change: &Change<'_>, outdated: Outdated) -> Result<(), DbErr> {
    match outdated {
        Outdated::None => Ok(()),
        Outdated::Application(id) => webhooks::access::about_application(change, id).await,
        Outdated::Inheritance(id) => {
            change.publish([inheritance::reduction(id, id, &[])]).await?;
            webhooks::access::about_application(change, id).await
        }
        Outdated::Booking { application, root } => {
            unbooked::announce(change, root, Some(application)).await?;
            webhooks::access::about_root(change, application, root).await
        }
        Outdated::UsedAt(id) => webhooks::access::about_organisation(change, id).await,
        Outdated::UsedInSubtree(id) => webhooks::access::about_subtree(change, id).await,
        Outdated::NamingAttributes(id, keys) => {
            webhooks::access::about_attributes(change, id, &keys).await
        }
        Outdated::DeletedRoot(id) => webhooks::access::about_deletion(change, id).await,
    }
}

async fn derive(
    change: &Change<'_>,
    difference: &Difference,
    cause: &Cause<'_>,
) -> Result<(), DbErr> {
    let members = BTreeSet::from_iter(difference.0.iter().map(|(member, _)| *member));
    match cause {
        // Events, invitations and requests name a role by its key, and no claim has the roles of organisations.
        Cause::Redefinition => {}
        // Only the origin of roles changes, which no event or claim has.
        Cause::TakeOver => {}
        Cause::Addition { offered, .. }
        | Cause::Grant(offered)
        | Cause::Update(_, offered)
        | Cause::Invitation(_, offered)
        | Cause::Approval(_, offered) => {
            // An invitation or an approval only adds roles.
            if matches!(cause, Cause::Grant(_) | Cause::Update(..)) {
                take_losses(change, difference).await?;
            }
            report(change, difference, cause).await?;
            let has_joined = matches!(difference.0[..], [(_, Effect::Created { .. }), ..]);
            offered.settle(change, has_joined).await?;
            if matches!(cause, Cause::Addition { .. }) {
                end_outlasting(change, members.iter().copied().collect()).await?;
            }
            for member in members {
                if let Cause::Addition { mail: Some(mail), .. } = cause {
                    let event = Event::required(api::events::MEMBERSHIP_MAIL, member.0, mail);
                    change.publish([event]).await?;
                }
                requests::close_granted(change, member).await?;
            }
        }
        // A group can take its roles away again, so invitations stay pending.
        Cause::Groups => {
            report(change, difference, cause).await?;
            for member in members {
                requests::close_granted(change, member).await?;
            }
        }
        // The outbox sends the events of one organisation one after another, so an event for each person would hold
        // up invitations. The timer of access requests closes those that are granted.
        Cause::Import(accounts, effects) => {
            new_facts::write(change, difference, cause).await?;
            change.record_each([&records(difference, cause), *accounts].concat()).await?;
            end_outlasting(change, find_invited_with_new_dates(change, difference).await?).await?;
            let key = [Invitation::InviteeId, Invitation::OrganisationId];
            deferred::queue(change, db::by_keys(change, &key, members)).await?;
            let gains = effects.iter().filter(|(_, effect)| *effect == AccountEffect::Gain);
            deferred::queue_invitees(change, gains.map(|(user, _)| *user).collect()).await?;
        }
        // The call may end before its last batch, so each one is reported.
        Cause::Exchange(old) => {
            change.record_each(records(difference, cause)).await?;
            if old.is_application_role {
                webhooks::access::about_application(change, old.owner_id).await?;
            }
        }
        Cause::Replacement { old, duplicates } => {
            change.record_each(records(difference, cause)).await?;
            requests::withdraw_each(change, duplicates, AuditReason::RoleDeleted).await?;
            let may_offer_it = match old.is_application_role {
                true => Invitation::ApplicationId.eq(old.owner_id),
                false => Invitation::OrganisationId.in_subquery(ancestor::subtree(old.owner_id)),
            };
            let pending = invitation::Entity::find().filter(Invitation::State.eq(State::Pending));
            deferred::queue(change, pending.filter(may_offer_it)).await?;
        }
        Cause::DirectoryRemoval(people) => {
            let is_theirs = Invitation::InviteeId.in_subquery((*people).clone());
            deferred::queue(change, invitation::Entity::find().filter(is_theirs)).await?;
        }
        // The timer has locked the membership, so it is too late to lock invitations.
        Cause::Start => {
            announce(change, difference, cause).await?;
            let key = [Invitation::InviteeId, Invitation::OrganisationId];
            for member in members {
                deferred::queue(change, db::by_keys(change, &key, [member])).await?;
                requests::close_granted(change, member).await?;
            }
        }
        Cause::Withdrawal(member, application, roles) => {
            waiting::take(change, *member, &Loss::Application(*application, roles)).await?;
            report(change, difference, cause).await?;
            // Roles that only waited need a record too, so that a replay after a restore takes them again.
            if members.is_empty() && !roles.is_empty() {
                change.record(reports::withdrawal(*member, *application, roles)).await?;
            }
        }
        Cause::Founding | Cause::BindingLeft(_) => {
            report(change, difference, cause).await?;
        }
        Cause::Suspension | Cause::Removal(_) | Cause::MemberMove(_) | Cause::Erasure(_) => {
            for member in members {
                endings::end_pending_below(change, member).await?;
                // To undo a move, an administrator may first remove the new membership. So only a suspension counts.
                if matches!(cause, Cause::Suspension) {
                    removal::delete_moves_to(change, member).await?;
                }
            }
            report(change, difference, cause).await?;
        }
        // Nobody has decided against the person, so their invitations stay pending.
        Cause::GroupsLeft(_) | Cause::Expiry => {
            for member in members {
                requests::withdraw_of_former_member(change, member).await?;
            }
            report(change, difference, cause).await?;
        }
        // The person is a member again at once, so their requests stay.
        Cause::Renewal => {
            announce(change, difference, cause).await?;
            new_facts::write(change, difference, cause).await?;
            for record in records(difference, cause) {
                change.record_as_usher(kernel::AuditAction::MembersEnd, record).await?;
            }
        }
        Cause::Move(is_lost) => {
            announce(change, difference, cause).await?;
            change.record_each(records(difference, cause)).await?;
            requests::withdraw(change, is_lost.clone(), AuditReason::OrganisationMoved).await?;
        }
        // The call may end before its last batch, so each one is reported.
        Cause::Batch(id) => {
            let record = Record::of("application", *id, PLATFORM)
                .detail(AuditDetail::Settings(vec!["access"]));
            change.record(record.action(kernel::AuditAction::ApplicationsUpdate)).await?;
            webhooks::access::about_application(change, *id).await?;
        }
        Cause::AccessBatch(id) => {
            change.record_each(records(difference, cause)).await?;
            webhooks::access::about_application(change, *id).await?;
        }
        Cause::ApplicationRemoval(application) => {
            change.record_each(records(difference, cause)).await?;
            let is_for_it = access_request::Column::ApplicationId.eq(application.id);
            requests::withdraw(change, is_for_it, AuditReason::ApplicationRemoved).await?;
            webhooks::access::about_removal(change, application).await?;
        }
    }
    Ok(())
}
