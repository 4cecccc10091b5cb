use api::organisation::v1 as proto;
use kernel::{Time, Uuid};
use sea_orm::{
    QueryOrder as _, QuerySelect as _, QueryTrait as _, entity::prelude::*,
    sea_query::SelectStatement,
};
use service::{Event, MAIL_QUEUES};

use crate::entity::{
    invitation::{self, MAIL_EVENTS, State},
    organisation,
};

/// An email about an invitation. It is *held* until its event is published, and then *in flight* until its outcome.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "mail_queue")]
pub(crate) struct Model {
    /// The identifier of the event.
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub kind: Kind,
    pub invitation_id: Uuid,
    pub issue: i32,
    pub organisation_id: Uuid,
    /// The root whose turns the email uses. A move does not change it.
    pub root_id: Uuid,
    pub is_bulk: bool,
    /// True if the event was published before. Then only the mailers get it.
    pub is_resend: bool,
    pub traceparent: Option<String>,
    pub created_at: DateTimeUtc,
    /// The end of the wait that the link's expiry includes so far.
    pub extended_at: DateTimeUtc,
    /// The time of the next extension. `None` unless the email has a new link.
    pub extend_at: Option<DateTimeUtc>,
    /// `None` while the email is held.
    pub released_at: Option<DateTimeUtc>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter, DeriveActiveEnum)]
#[sea_orm(rs_type = "String", db_type = "String(StringLen::N(16))", rename_all = "snake_case")]
pub(crate) enum Kind {
    Link,
    Reminder,
    Expiry,
}

impl Kind {
    /// Returns the kind of email that an event asks for.
    pub(crate) fn of_event(routing_key: &str) -> Option<Self> {
        match routing_key {
            api::events::INVITATION_REMINDED => Some(Self::Reminder),
            api::events::INVITATION_EXPIRED => Some(Self::Expiry),
            _ => MAIL_EVENTS.contains(&routing_key).then_some(Self::Link),
        }
    }
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    /// Returns the single email with an invitation's current link, in the current trace.
    pub(crate) fn link(invitation: &invitation::Model, root_id: Uuid, now: Time) -> Self {
        Self {
            id: invitation.mail_event_id.unwrap_or_default(),
            kind: Kind::Link,
            invitation_id: invitation.id,
            issue: invitation.issue,
            organisation_id: invitation.organisation_id,
            root_id,
            is_bulk: false,
            is_resend: false,
            traceparent: service::current_traceparent(),
            created_at: now,
            extended_at: now,
            extend_at: Some(extend_at(invitation, now)),
            released_at: None,
        }
    }

    /// Returns true if the email is still about the invitation's state and link.
    pub(crate) fn is_current(&self, state: State, issue: i32) -> bool {
        let expected = if self.kind == Kind::Expiry { State::Expired } else { State::Pending };
        state == expected && issue == self.issue
    }

    pub(crate) fn routing_key(&self) -> &'static str {
        match self.kind {
            Kind::Link => MAIL_EVENTS[usize::from(self.issue > 1)],
            Kind::Reminder => api::events::INVITATION_REMINDED,
            Kind::Expiry => api::events::INVITATION_EXPIRED,
        }
    }

    /// Returns the event that asks for the email. If it is `superseded`, the mailer sends nothing.
    pub(crate) fn event(&self, superseded: bool) -> Event {
        // The messages of all four events have the same fields, but only links have `bulk`.
        let data = proto::InvitationCreated {
            invitation_id: self.invitation_id.to_string(),
            organisation_id: self.organisation_id.to_string(),
            issue: self.issue,
            root_id: self.root_id.to_string(),
            bulk: self.is_bulk && self.kind == Kind::Link,
            superseded,
        };
        let event = Event::required(self.routing_key(), self.invitation_id, &data)
            .stored_as(self.id, self.traceparent.clone());
        if self.is_resend { event.only_for(MAIL_QUEUES[0]) } else { event }
    }
}

/// Returns when to extend a waiting link next: after a quarter of its lifetime, which is before its reminder.
///
/// So no reader needs to know about the wait.
pub(crate) fn extend_at(invitation: &invitation::Model, now: Time) -> Time {
    now + (invitation.expires_at - now) / 4
}

pub(crate) fn held() -> Select<Entity> {
    Entity::find().filter(Column::ReleasedAt.is_null())
}

/// Deletes those of the emails that are in flight. A resend may have held one again since it was read.
pub(crate) async fn delete_released(tx: &db::Transaction, ids: Vec<Uuid>) -> Result<(), DbErr> {
    let released = Entity::delete_many().filter(Column::ReleasedAt.is_not_null());
    released.filter(Column::Id.is_in(ids)).exec(&**tx).await.map(drop)
}

/// Selects the invitations whose new link is among these emails.
pub(crate) fn invitations_of(mails: Select<Entity>) -> SelectStatement {
    let links = mails.filter(Column::Kind.eq(Kind::Link));
    links.select_only().column(Column::InvitationId).into_query()
}

/// Returns the roots with held emails of a class, sorted, and whether each is suspended.
///
/// It costs one index lookup for each root.
pub(crate) async fn roots(
    connection: &db::Connection,
    is_bulk: bool,
) -> Result<Vec<(Uuid, bool)>, DbErr> {
    let held =
        format!("SELECT root_id FROM mail_queue WHERE released_at IS NULL AND is_bulk = {is_bulk}");
    let has_held = format!(
        "id IN (WITH RECURSIVE roots (root) AS (SELECT ({held} ORDER BY root_id LIMIT 1) UNION ALL \
         SELECT ({held} AND root_id > root ORDER BY root_id LIMIT 1) FROM roots WHERE root IS NOT NULL) \
         SELECT root FROM roots)"
    );
    let id = organisation::Column::Id;
    let roots = organisation::Entity::find()
        .select_only()
        .columns([id, organisation::Column::IsSuspended])
        .order_by_asc(id);
    roots.filter(Expr::cust(has_held)).into_tuple().all(connection).await
}
