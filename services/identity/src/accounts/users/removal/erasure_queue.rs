//! The queue of erasures, which the organisation service works off. Events could be lost, and must hold no address.
//!
//! Each erasure is carried out at once, and again when the emails and webhooks that were under way have ended.

use api::{
    identity::v1::{
        ClaimErasureRequest, ClaimErasureResponse, FinishErasureRequest, FinishErasureResponse,
    },
    operations::v1::Erasure,
};
use kernel::{Duration, Fields, Time, parse_id};
use sea_orm::{ExprTrait as _, QueryOrder as _, QuerySelect as _, entity::prelude::*};
use service::Caller;

use super::erasure::erase_removed;
use crate::{
    Identity,
    entity::{
        former_address,
        former_user::{self, Column, Entity},
    },
    error::Error,
    foundation::permissions::require_organisation_service,
};

/// The time after which a claimed erasure is due again.
const LEASE: Duration = Duration::minutes(1);
/// Retention of an erased person's email addresses, for the second pass of the erasure.
const ERASED_ADDRESS_RETENTION: Duration = Duration::hours(2);
/// The age at which an unfinished erasure counts as a failure. Its last pass is due after two hours.
const OVERDUE_AFTER: Duration = Duration::hours(3);

/// Fails while an erasure is overdue, so that operators see it.
pub(crate) async fn require_none_overdue(database: &db::Database, now: Time) -> Result<(), DbErr> {
    let limit = now - OVERDUE_AFTER;
    let overdue = Entity::find()
        // Those that a restore has queued are old from the start, so they count only once they are claimed.
        .filter(Column::ClearAt.gt(Time::UNIX_EPOCH))
        .filter(Column::IsErased.eq(true))
        .filter(Column::RemovedAt.lte(limit))
        .filter(Column::ErasedAt.is_null().or(Column::ErasedAt.lte(limit)));
    match overdue.one(database.read()).await? {
        Some(former) => Err(DbErr::Custom(format!(
            "the erasure of {} is overdue: organisation.erasures fails",
            former.id
        ))),
        None => Ok(()),
    }
}

/// Claims the erasure that became due last, so that none waits behind those of earlier releases.
pub(crate) async fn claim(
    identity: &Identity,
    caller: &Caller,
    ClaimErasureRequest {}: ClaimErasureRequest,
) -> Result<ClaimErasureResponse, Error> {
    require_organisation_service(caller)?;
    let database = &identity.database;
    let now = identity.clock.now();
    let due = Entity::find().filter(Column::ClearAt.lte(now)).order_by_desc(Column::ClearAt);
    let Some(former) = due.one(database.read()).await? else {
        return Ok(ClaimErasureResponse::default());
    };
    let claim = Entity::update_many()
        .col_expr(Column::ClearAt, Expr::value(now + LEASE))
        .filter(Column::Id.eq(former.id))
        .filter(Column::ClearAt.lte(now));
    if claim.exec(database.write()).await?.rows_affected == 0 {
        return Ok(ClaimErasureResponse::default());
    }
    let addresses = former_address::periods(database.read(), former.id).await?;
    for held in &addresses {
        let texts = std::slice::from_ref(&held.email);
        db::idempotency::erase(database, texts, held.period(), |_, _| None).await?;
    }
    let erasure = Erasure {
        user_id: former.id.to_string(),
        is_certain: former.is_erased,
        removed_at: Some(api::timestamp(former.removed_at)),
        erased_at: Some(api::timestamp(former.erased_at.unwrap_or(former.removed_at))),
        addresses,
    };
    Ok(ClaimErasureResponse { erasure: Some(erasure) })
}

/// Ends a pass, and queues the person's unused and lost accounts. Event: `identity.user.changed.v1` for each of those.
pub(crate) async fn finish(
    identity: &Identity,
    caller: &Caller,
    request: FinishErasureRequest,
) -> Result<FinishErasureResponse, Error> {
    let FinishErasureRequest { user_id, is_erased, earlier_user_ids } = request;
    require_organisation_service(caller)?;
    let id = Fields::only("user_id", parse_id(&user_id))?;
    let earlier: Result<Vec<_>, _> = earlier_user_ids.iter().map(|it| parse_id(it)).collect();
    let earlier = Fields::only("earlier_user_ids", earlier)?;

    let tx = identity.database.begin().await?;
    let former = Entity::find_by_id(id).lock_exclusive().one(&*tx).await?;
    let former = former.ok_or(Error::UserNotFound)?;
    let erased_at = former.erased_at.unwrap_or(former.removed_at);
    if is_erased {
        former_user::record_lost(&tx, &earlier, erased_at).await?;
        // An account that another user has replaced was that user's.
        let was_unused = Column::Id.is_in(earlier).and(Column::ReplacedBy.is_null());
        let usher = Caller::usher(identity.clock.now());
        for which in [was_unused, Column::ReplacedBy.eq(id)] {
            erase_removed(identity, &tx, which, &usher, erased_at).await?;
        }
    }
    let last_pass_at = erased_at + ERASED_ADDRESS_RETENTION;
    let was_last = former.clear_at.is_none_or(|lease_end| lease_end - LEASE >= last_pass_at);
    if was_last {
        former_address::delete_all(&tx, id).await?;
    }
    Entity::update_many()
        .col_expr(Column::IsErased, Expr::value(former.is_erased || is_erased))
        .col_expr(Column::ClearAt, Expr::value((!was_last).then_some(last_pass_at)))
        .filter(Column::Id.eq(id))
        .exec(&*tx)
        .await?;
    tx.commit().await?;
    Ok(FinishErasureResponse {})
}
