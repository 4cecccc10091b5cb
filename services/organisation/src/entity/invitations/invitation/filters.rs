//! Conditions for finding invitations.
//!
//! Some indexes are partial: they contain only rows with a certain value. The conditions write that value as
//! a constant, because with a parameter the query planner does not use the index.

use api::organisation::v1 as proto;
use kernel::Time;
use sea_orm::{
    Condition, ExprTrait as _, Value,
    entity::prelude::*,
    sea_query::{Expr, LikeExpr, Query, SimpleExpr},
};

use super::{Column, DeliveryState, State};

/// Returns conditions for the invitations in a state at a given time. A row meets at most one of them.
///
/// An expired invitation has two conditions, because its row may still say `pending`. The rows that say
/// `expired` come last: if a row is marked between two queries, both find it, and it is not missed.
pub(crate) fn in_state(state: proto::InvitationState, now: Time) -> Vec<Condition> {
    use proto::InvitationState as ProtoState;
    let state_now = || Expr::col(Column::State.as_column_ref());
    let pending = || Condition::all().add(state_now().eq(constant("pending")));
    let settled = |state: State| {
        let not_pending = state_now().ne(constant("pending"));
        vec![Condition::all().add(not_pending).add(Column::State.eq(state))]
    };
    match state {
        ProtoState::Unspecified => vec![Condition::all()],
        ProtoState::Pending => vec![pending().add(is_unexpired(now))],
        ProtoState::Accepted => settled(State::Accepted),
        ProtoState::Declined => settled(State::Declined),
        ProtoState::Revoked => settled(State::Revoked),
        ProtoState::Expired => {
            let mut either = vec![pending().add(Column::ExpiresAt.lte(now))];
            either.extend(settled(State::Expired));
            either
        }
    }
}

/// Returns the condition that an invitation's link has not expired, for the lists of an organisation.
///
/// `IS TRUE` keeps PostgreSQL from the index `invitations_expiry`, in which it would read the rows of all tenants.
pub(crate) fn is_unexpired(now: Time) -> Expr {
    Column::ExpiresAt.gt(now).is(SimpleExpr::Constant(true.into()))
}

/// Returns the conditions of [`in_state`] as one, for queries that read few rows.
pub(crate) fn is_in_state(state: proto::InvitationState, now: Time) -> Condition {
    in_state(state, now).into_iter().fold(Condition::any(), Condition::add)
}

/// Returns the condition that the email of a pending invitation did not arrive.
pub(crate) fn is_undelivered(now: Time) -> Condition {
    use proto::InvitationDeliveryState::{Bounced, Failed, Suppressed};
    Condition::all()
        .add(in_delivery_states(&[Failed, Bounced, Suppressed]))
        .add(is_in_state(proto::InvitationState::Pending, now))
}

/// Returns the condition that an invitation has expired, and can be resent.
pub(crate) fn is_left_expired(now: Time) -> Condition {
    Condition::all()
        // This leaves out the pending invitations that the timer is about to expire.
        .add_option(in_state(proto::InvitationState::Expired, now).pop())
        // Nobody can resend one that was replaced, or whose invitee was erased.
        .add(is_latest())
        .add(Column::Email.ne(""))
}

/// Returns the condition that the invitee has no later invitation to the same organisation.
pub(crate) fn is_latest() -> Expr {
    let of_later = |column: Column| Expr::col(("later", column));
    let later = Query::select()
        .expr(Expr::value(1))
        .from_as(super::Entity, "later")
        .and_where(of_later(Column::InviteeId).eq(Column::InviteeId.into_expr()))
        .and_where(of_later(Column::OrganisationId).eq(Column::OrganisationId.into_expr()))
        .and_where(of_later(Column::Id).gt(Column::Id.into_expr()))
        .to_owned();
    Expr::exists(later).not()
}

/// Returns the condition for invitations with this `source_id`. The index `invitations_source` serves it.
pub(crate) fn of_source(source: String) -> Condition {
    let has_one = Expr::col(Column::SourceId.as_column_ref()).ne(constant(""));
    Condition::all().add(Column::SourceId.eq(source)).add(has_one)
}

/// Returns the condition for invitations whose newest email has one of these delivery states. An unspecified
/// state matches all.
///
/// The index `invitations_undelivered` contains the invitations whose email did not arrive.
pub(crate) fn in_delivery_states(states: &[proto::InvitationDeliveryState]) -> Condition {
    use proto::InvitationDeliveryState as ProtoState;
    let stored = |state: &ProtoState| match state {
        ProtoState::Unspecified => None,
        ProtoState::Queued => Some(DeliveryState::Queued),
        ProtoState::Sent => Some(DeliveryState::Sent),
        ProtoState::Failed => Some(DeliveryState::Failed),
        ProtoState::Bounced => Some(DeliveryState::Bounced),
        ProtoState::Suppressed => Some(DeliveryState::Suppressed),
    };
    let Some(wanted) = states.iter().map(stored).collect::<Option<Vec<_>>>() else {
        return Condition::all();
    };
    let may_have_arrived =
        wanted.iter().any(|it| matches!(it, DeliveryState::Queued | DeliveryState::Sent));
    let is_wanted = Condition::all().add(Column::DeliveryState.is_in(wanted));
    if may_have_arrived {
        return is_wanted;
    }
    let state_now = || Expr::col(Column::DeliveryState.as_column_ref());
    is_wanted.add(state_now().ne(constant("queued"))).add(state_now().ne(constant("sent")))
}

/// Returns the condition that a column, which has the keys of roles separated by spaces, contains this key.
pub(crate) fn offers_role(column: Column, key: &str) -> Condition {
    let escaped = key.replace('\\', "\\\\").replace('%', "\\%").replace('_', "\\_");
    [format!("{escaped} %"), format!("% {escaped} %"), format!("% {escaped}")]
        .map(|pattern| Expr::col(column.as_column_ref()).like(LikeExpr::new(pattern).escape('\\')))
        .into_iter()
        .fold(Condition::any().add(column.eq(key)), Condition::add)
}

fn constant(text: &str) -> SimpleExpr {
    SimpleExpr::Constant(Value::from(text))
}

#[cfg(test)]
mod tests {
    use sea_orm::{QueryOrder as _, QueryTrait as _};
    use testkit::TestInfra;

    use super::*;
    use crate::{entity::invitation::Entity, testing::TestService};

    #[tokio::test]
    #[ignore = "needs PostgreSQL: cargo xtask test"]
    async fn pending_invitations_are_not_looked_up_by_their_expiry() {
        let fixture = TestService::set(TestInfra::postgres().await).await;
        let tx = fixture.service.database.begin().await.unwrap();
        tx.execute_unprepared("SET LOCAL enable_sort = off").await.unwrap();
        for (state, is_looked_up) in
            [(proto::InvitationState::Pending, false), (proto::InvitationState::Expired, true)]
        {
            let rows = Entity::find().filter(in_state(state, fixture.now()).remove(0));
            // With this order, the plan has that index even on an empty table.
            let mut explain = rows.order_by_asc(Column::ExpiresAt).build(tx.get_database_backend());
            explain.sql = format!("EXPLAIN {}", explain.sql);
            let lines = tx.query_all_raw(explain).await.unwrap();
            let plan: String =
                lines.iter().map(|it| it.try_get_by_index::<String>(0).unwrap()).collect();
            assert_eq!(plan.contains("Index Cond: (expires_at"), is_looked_up, "{plan}");
        }
    }
}
