//! Prunes old join links. It prunes invitations, access requests, access reviews and audit records too, if the settings
//! limit their retention.

#[cfg(test)]
mod tests;

use db::Database;
use kernel::{Duration, Time, first_id};
use sea_orm::{
    ExprTrait as _, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Func, LockBehavior, LockType, Query},
};
use service::Timer;

use crate::{
    Organisations,
    entity::{
        access_request::{self, Column as Request},
        access_review::{self, Column as Review},
        access_review_item,
        invitation::{self, Column, State},
        join_link, pruned_locale, queued_mail,
    },
    foundation::{audit, facts, writers},
    outbound::webhooks::failed_callback,
};

/// Time after its expiry for which a join link is still listed.
const JOIN_LINK_RETENTION: Duration = Duration::days(30);

pub(crate) fn timer(service: Organisations) -> Timer {
    Timer::hourly("organisation.retention-prune", service, |it| Box::pin(prune(it)))
}

pub(crate) async fn prune(service: &Organisations) -> Result<(), DbErr> {
    let database = &service.database;
    let now = service.clock.now();
    let is_old = join_link::Column::ExpiresAt.lt(now - JOIN_LINK_RETENTION);
    db::prune(database, join_link::Entity::find().filter(is_old)).await?;
    if let Some(retention) = service.invitation_retention {
        prune_invitations(database, now - retention).await?;
    }
    if let Some(retention) = service.access_request_retention {
        prune_requests(database, now - retention).await?;
    }
    if let Some(retention) = service.audit_retention {
        prune_reviews(database, now - retention).await?;
        prune_audit_log(service, now - retention).await?;
    }
    Ok(())
}

/// Prunes behind each batch whose facts are kept, so that a run that reaches its time limit has made progress.
async fn prune_audit_log(service: &Organisations, until: Time) -> Result<(), DbErr> {
    let mut after = Uuid::nil();
    while let Some((id, at)) = facts::keep_before_pruning(&service.database, after, until).await? {
        audit::prune::prune(service, Ord::min(at, until)).await?;
        after = id;
    }
    audit::prune::prune(service, until).await
}

async fn prune_invitations(database: &Database, until: Time) -> Result<(), DbErr> {
    let old = invitation::Entity::find()
        .filter(Column::Id.lt(first_id(until)))
        .filter(Column::State.ne(State::Pending))
        .filter(Column::UpdatedAt.lt(until))
        .filter(is_needed(until).not())
        .order_by_asc(Column::Id)
        .limit(invitation::BATCH as u64)
        .lock_with_behavior(LockType::Update, LockBehavior::SkipLocked);
    let mut after = Uuid::nil();
    loop {
        let tx = database.begin().await?;
        let rows = old.clone().filter(Column::Id.gt(after)).all(&*tx).await?;
        let Some(last) = rows.last() else { return Ok(()) };
        after = last.id;
        pruned_locale::keep(&tx, &rows).await?;
        let ids = Vec::from_iter(rows.iter().map(|it| it.id));
        writers::invitations::delete(&tx, ids).await?;
        tx.commit().await?;
    }
}

/// Returns the condition that an approval, an email, a webhook, a join link or another invitation depends on an invitation.
fn is_needed(until: Time) -> Expr {
    let approval = access_request::Entity::find()
        .filter(Request::Id.into_expr().eq(Column::AccessRequestId.into_expr()))
        .filter(is_settled_before(until).not());
    let email = queued_mail::Entity::find()
        .filter(queued_mail::Column::InvitationId.into_expr().eq(Column::Id.into_expr()));
    let webhook = failed_callback::Entity::find()
        .filter(failed_callback::Column::InvitationId.into_expr().eq(Column::Id.into_expr()));
    // The link counts its uses by its invitations.
    let link = join_link::Entity::find()
        .filter(join_link::Column::Id.into_expr().eq(Column::JoinLinkId.into_expr()));
    // Without its successor, the holder of an expired link could renew it.
    let earlier = |column: Column| Expr::col(("earlier", column));
    let superseded = Query::select()
        .expr(Expr::value(1))
        .from_as(invitation::Entity, "earlier")
        .and_where(earlier(Column::OrganisationId).eq(Column::OrganisationId.into_expr()))
        .and_where(earlier(Column::Email).eq(Column::Email.into_expr()))
        .and_where(earlier(Column::Id).lt(Column::Id.into_expr()))
        .and_where(earlier(Column::State).eq(State::Expired.as_str()))
        .to_owned();
    Expr::exists(approval.into_query())
        .or(Expr::exists(email.into_query()))
        .or(Expr::exists(webhook.into_query()))
        .or(Expr::exists(link.into_query()))
        .or(Column::Email.ne("").and(Expr::exists(superseded)))
}

async fn prune_requests(database: &Database, until: Time) -> Result<(), DbErr> {
    // Only the request tells whether its accepted invitation has led to a membership.
    let offer = invitation::Entity::find()
        .filter(Column::Id.into_expr().eq(Request::InvitationId.into_expr()));
    let old = access_request::Entity::find()
        .filter(Request::Id.lt(first_id(until)))
        .filter(is_settled_before(until))
        .filter(Expr::exists(offer.into_query()).not());
    db::prune(database, old.order_by_asc(Request::Id)).await
}

/// A review that repeats stays until it has started the next one.
async fn prune_reviews(database: &Database, until: Time) -> Result<(), DbErr> {
    let old = access_review::Entity::find()
        .filter(Review::Id.lt(first_id(until)))
        .filter(Review::ClosedAt.lt(until))
        .filter(Review::RepeatMonths.eq(0));
    db::prune(database, access_review_item::of_all(old.clone())).await?;
    db::prune(database, old).await
}

fn is_settled_before(until: Time) -> Expr {
    let settled_at = Expr::from(Func::coalesce([
        Request::DecidedAt.into_expr(),
        Request::ExpiresAt.into_expr(),
    ]));
    Request::State.ne(access_request::State::Pending).and(settled_at.lt(until))
}
