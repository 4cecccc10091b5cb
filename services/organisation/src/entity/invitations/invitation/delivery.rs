use api::{
    notification::v1::DeliveryState as EventState, organisation::v1::InvitationDeliveryState,
};
use kernel::{Time, first_id};
use sea_orm::{
    ExprTrait as _, QuerySelect as _, QueryTrait as _, Value,
    entity::prelude::*,
    sea_query::{Expr, Func, SimpleExpr, UnionType},
};

use super::{Column, Entity, Model};
use crate::entity::queued_mail;

/// The state of the newest email about an invitation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter, DeriveActiveEnum)]
#[sea_orm(rs_type = "String", db_type = "String(StringLen::N(16))", rename_all = "snake_case")]
pub(crate) enum DeliveryState {
    Queued,
    Sent,
    Failed,
    Bounced,
    Suppressed,
}

/// A change in the delivery of an email, from an event of the notification service.
#[derive(Clone)]
pub(crate) struct DeliveryUpdate {
    /// The issue of the invitation that the email belongs to. `None` if the email failed before its event could
    /// be decoded.
    pub issue: Option<i32>,
    pub state: DeliveryState,
    pub reason: String,
    pub changed_at: Time,
    /// The version of the delivery. It orders two changes with the same time.
    pub version: i32,
}

/// Selects the pending invitations whose newest email has not gone out.
///
/// The index `invitations_unsent` contains them. The conditions are constants, as in [`super::filters`].
fn queued() -> Select<Entity> {
    let is = |column: Column, text: &str| {
        Expr::col(column.as_column_ref()).eq(SimpleExpr::Constant(Value::from(text)))
    };
    Entity::find().filter(is(Column::State, "pending")).filter(is(Column::DeliveryState, "queued"))
}

/// Selects the pending invitations for which [`Model::is_delayed`] is true, except the [`paced`] ones.
pub(crate) fn delayed(connection: &db::Connection, limit: Time, now: Time) -> Select<Entity> {
    let is_current = Column::MailEventIssue.into_expr().eq(Column::Issue.into_expr());
    let has_old_event = is_current.and(Column::MailEventId.lt(first_id(limit)));
    let is_old = has_old_event.or(Column::UpdatedAt.lte(limit));
    let is_unreported = Column::DeliveryChangedAt.is_null().and(is_old);
    queued_except(connection, paced(limit))
        .filter(Column::DeliveryChangedAt.lte(limit).or(is_unreported))
        .filter(Column::ExpiresAt.gt(now))
}

/// Selects the links that wait for their turn, or have had it after `limit`. The mail server has not delayed those.
pub(crate) fn paced(limit: Time) -> Select<queued_mail::Entity> {
    use queued_mail::Column::{Kind, ReleasedAt};
    queued_mail::Entity::find()
        .filter(Kind.eq(queued_mail::Kind::Link))
        .filter(ReleasedAt.is_null().or(ReleasedAt.gt(limit)))
}

impl Model {
    /// Returns true if the newest email has waited since `limit`. No event reports a deferral or an outage.
    pub(crate) fn is_delayed(&self, limit: Time) -> bool {
        // An edit moves `updated_at`, but not the time in the event's identifier.
        let has_old_event = self.mail_event_issue == self.issue
            && self.mail_event_id.is_some_and(|id| id < first_id(limit));
        let is_old = has_old_event || self.updated_at <= limit;
        self.delivery_state == Some(DeliveryState::Queued)
            && self.delivery_changed_at.map_or(is_old, |at| at <= limit)
    }
}

/// Selects the [`queued`] invitations whose link is not among these emails.
///
/// For `NOT EXISTS`, PostgreSQL would compare each with each if it last saw the mail queue empty.
pub(crate) fn queued_except(
    connection: &db::Connection,
    mails: Select<queued_mail::Entity>,
) -> Select<Entity> {
    let mut ids = queued().select_only().column(Column::Id).into_query();
    ids.union(UnionType::Except, queued_mail::invitations_of(mails));
    Entity::find().filter(db::among(connection, Column::Id, ids))
}

/// Returns the number of [`queued`] invitations, and since when the first one outside the mail queue waits.
pub(crate) async fn unsent(connection: &db::Connection) -> Result<(i64, Option<Time>), DbErr> {
    // An email that is sent again has waited since then.
    let since =
        [Column::DeliveryChangedAt, Column::UpdatedAt].map(|it| Expr::col(it.as_column_ref()));
    let since = Func::coalesce(since.map(SimpleExpr::from));
    let count = queued().count(connection).await? as i64;
    let first = queued_except(connection, queued_mail::Entity::find())
        .select_only()
        .column_as(SimpleExpr::from(Func::min(since)), "since");
    Ok((count, first.into_tuple::<Option<Time>>().one(connection).await?.flatten()))
}

impl DeliveryState {
    /// Converts the state in an event of the notification service. `None` for a state that events never have.
    pub(crate) fn from_event(state: EventState) -> Option<Self> {
        match state {
            EventState::Queued => Some(Self::Queued),
            EventState::Sent => Some(Self::Sent),
            EventState::Failed => Some(Self::Failed),
            EventState::Bounced => Some(Self::Bounced),
            EventState::Suppressed => Some(Self::Suppressed),
            EventState::Sending | EventState::Unspecified => None,
        }
    }

    /// Converts the state to its protobuf form.
    pub(crate) fn to_proto(state: Option<Self>) -> InvitationDeliveryState {
        match state {
            None => InvitationDeliveryState::Unspecified,
            Some(Self::Queued) => InvitationDeliveryState::Queued,
            Some(Self::Sent) => InvitationDeliveryState::Sent,
            Some(Self::Failed) => InvitationDeliveryState::Failed,
            Some(Self::Bounced) => InvitationDeliveryState::Bounced,
            Some(Self::Suppressed) => InvitationDeliveryState::Suppressed,
        }
    }
}
