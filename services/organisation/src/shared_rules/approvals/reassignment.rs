//! Pending requests go to the staff when their role is reserved, and return when it no longer is.
//!
//! A tree can have many, so a change only queues them for the timer of access requests.

use api::organisation::v1::AccessRequestMail;
use kernel::Time;
use sea_orm::entity::prelude::*;

use super::{approver_search::find_approvers, lifecycle::publish_shared_mails};
use crate::{
    entity::{
        access_request::{Column, Entity, Model, is_pending},
        ancestor,
    },
    foundation::change::Change,
};

/// The `next_change_at` of a queued request.
pub(crate) const QUEUED: Time = Time::UNIX_EPOCH;

/// Queues the pending requests for roles and memberships at an organisation and below it.
pub(crate) async fn queue_below(change: &Change<'_>, top: Uuid) -> Result<(), DbErr> {
    let queued = Entity::update_many()
        .col_expr(Column::NextChangeAt, Expr::value(QUEUED))
        .filter(is_pending(change.now))
        .filter(Column::ApplicationId.is_null())
        .filter(Column::OrganisationId.in_subquery(ancestor::subtree(top)));
    queued.exec(change.connection()).await.map(drop)
}

/// Emails the new approvers if a locked request has changed hands, and plans its next step again.
pub(crate) async fn hand_over(change: &Change<'_>, request: &Model) -> Result<(), DbErr> {
    let approvers = find_approvers(change, request, change.now).await?;
    if approvers.none_near != request.no_approvers {
        publish_shared_mails(change, request, &approvers.people, AccessRequestMail::Asked).await?;
    }
    let next = if request.overdue {
        request.expires_at
    } else if change.now < request.remind_at {
        request.remind_at
    } else {
        request.due_at
    };
    let planned = Entity::update_many()
        .col_expr(Column::NoApprovers, Expr::value(approvers.none_near))
        .col_expr(Column::NextChangeAt, Expr::value(next))
        .filter(Column::Id.eq(request.id));
    planned.exec(change.connection()).await.map(drop)
}
