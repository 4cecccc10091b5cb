use std::collections::HashMap;

use api::organisation::v1 as proto;
use kernel::{Malformed, Time, Uuid};
use sea_orm::{Condition, entity::prelude::*};

use crate::{
    domain::{MAX_UNDO_TIME, access_request::Deadlines},
    entity::{person, role},
};

/// A member's request for a role or an application.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "access_requests")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub organisation_id: Uuid,
    pub requester_id: Uuid,
    /// The administrator who proposed the role. `None` if the requester asked for it.
    pub proposed_by: Option<Uuid>,
    /// The keys of the requested roles, separated by spaces. They belong to the organisation or the
    /// application.
    pub roles: String,
    pub application_id: Option<Uuid>,
    /// The invitation whose acceptance waits for the decision.
    pub invitation_id: Option<Uuid>,
    /// The requested thing: `role:KEY` (in lower case), `application:ID` or `invitation:ID`.
    pub target: String,
    pub reason: String,
    pub state: State,
    pub overdue: bool,
    pub no_approvers: bool,
    pub decided_by: Option<Uuid>,
    pub decision_reason: String,
    pub created_at: DateTimeUtc,
    pub remind_at: DateTimeUtc,
    pub due_at: DateTimeUtc,
    pub expires_at: DateTimeUtc,
    pub decided_at: Option<DateTimeUtc>,
    /// When the timer handles it next. `None` once it is settled.
    pub next_change_at: Option<DateTimeUtc>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter, DeriveActiveEnum)]
#[sea_orm(rs_type = "String", db_type = "String(StringLen::N(16))", rename_all = "snake_case")]
pub(crate) enum State {
    Pending,
    Approved,
    Rejected,
    Withdrawn,
    Expired,
}

impl State {
    /// The state's name for callers.
    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::Pending => "pending",
            Self::Approved => "approved",
            Self::Rejected => "rejected",
            Self::Withdrawn => "withdrawn",
            Self::Expired => "expired",
        }
    }
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    /// The state at a given time. A pending request past its end has expired, even if its row still says
    /// `pending`.
    pub(crate) fn state_at(&self, now: Time) -> State {
        let is_over = self.state == State::Pending && self.expires_at <= now;
        if is_over { State::Expired } else { self.state }
    }

    /// Returns true if the request was rejected so recently that this can be undone.
    pub(crate) fn can_be_reopened(&self, now: Time) -> bool {
        self.state == State::Rejected && self.decided_at.is_some_and(|at| now < at + MAX_UNDO_TIME)
    }

    /// The application that the member asks for.
    ///
    /// `None` for a request that belongs to an invitation: the invitation gives access to its application.
    pub(crate) fn requested_application(&self) -> Option<Uuid> {
        self.application_id.filter(|_| self.invitation_id.is_none())
    }

    /// The deadlines of this request.
    pub(crate) fn deadlines(&self) -> Deadlines {
        let Self { remind_at, due_at, expires_at, .. } = *self;
        Deadlines { remind_at, due_at, expires_at }
    }

    /// Returns the people whose names belong to the request: the requester and the proposer.
    pub(crate) fn people(&self) -> impl Iterator<Item = Uuid> {
        [self.requester_id].into_iter().chain(self.proposed_by)
    }

    /// Converts the request to its protobuf form, with its state at a given time. `people` has the names and
    /// addresses of [`Self::people`], and `roles` the requested roles ([`find_roles`]).
    pub(crate) fn into_proto(
        self,
        people: &HashMap<Uuid, person::Model>,
        roles: &role::ByPlace,
        now: Time,
    ) -> proto::AccessRequest {
        let state = match self.state_at(now) {
            State::Pending => proto::AccessRequestState::Pending,
            State::Approved => proto::AccessRequestState::Approved,
            State::Rejected => proto::AccessRequestState::Rejected,
            State::Withdrawn => proto::AccessRequestState::Withdrawn,
            State::Expired => proto::AccessRequestState::Expired,
        };
        let id = |id: Option<Uuid>| id.map(|id| id.to_string()).unwrap_or_default();
        let name = |person: Option<&person::Model>| {
            person.map(|person| person.display_name.clone()).unwrap_or_default()
        };
        let requester = people.get(&self.requester_id);
        let proposer = self.proposed_by.and_then(|id| people.get(&id));
        let place = self.requested_application().unwrap_or(self.organisation_id);
        proto::AccessRequest {
            id: self.id.to_string(),
            organisation_id: self.organisation_id.to_string(),
            requester_id: self.requester_id.to_string(),
            requester_email: requester.map(|it| it.email.clone()).unwrap_or_default(),
            requester_display_name: name(requester),
            proposed_by_id: id(self.proposed_by),
            proposed_by_display_name: name(proposer),
            roles: self.roles.split_whitespace().map(str::to_owned).collect(),
            role_display_names: roles.names(place, self.roles.split_whitespace()),
            application_id: id(self.application_id),
            invitation_id: id(self.invitation_id),
            reason: self.reason,
            state: state.into(),
            overdue: self.overdue,
            no_approvers: self.no_approvers,
            decided_by_id: id(self.decided_by),
            decision_reason: self.decision_reason,
            created_at: Some(api::timestamp(self.created_at)),
            due_at: Some(api::timestamp(self.due_at)),
            expires_at: Some(api::timestamp(self.expires_at)),
            decided_at: self.decided_at.map(api::timestamp),
            ..Default::default()
        }
    }
}

/// Finds the requested roles of many requests, with at most two queries.
pub(crate) async fn find_roles(
    connection: &db::Connection,
    rows: &[Model],
) -> Result<role::ByPlace, DbErr> {
    let places = rows.iter().map(|row| match row.requested_application() {
        Some(application) => role::RoleSource::Application(application),
        None => role::RoleSource::Organisation(row.organisation_id),
    });
    let keys = rows.iter().flat_map(|row| row.roles.split_whitespace());
    role::find_at_each(connection, places, keys).await
}

/// Returns the condition for requests in a state at a given time. An unspecified state matches all.
///
/// A request past its end counts as expired, even if its row still says `pending`.
pub(crate) fn in_state(number: i32, now: Time) -> Result<Condition, Malformed> {
    use proto::AccessRequestState as ProtoState;
    let is = |state: State| Condition::all().add(Column::State.eq(state));
    let wanted =
        ProtoState::try_from(number).map_err(|_| Malformed("a state of an access request"))?;
    Ok(match wanted {
        ProtoState::Unspecified => Condition::all(),
        ProtoState::Pending => is_pending(now),
        ProtoState::Approved => is(State::Approved),
        ProtoState::Rejected => is(State::Rejected),
        ProtoState::Withdrawn => is(State::Withdrawn),
        ProtoState::Expired => Condition::any()
            .add(is(State::Expired))
            .add(is(State::Pending).add(Column::ExpiresAt.lte(now))),
    })
}

/// Returns the condition that a request waits for a decision at a given time.
pub(crate) fn is_pending(now: Time) -> Condition {
    Condition::all()
        .add(Column::State.eq(State::Pending))
        .add(Column::ExpiresAt.gt(now))
        // This follows from the state. The index `access_requests_pending` is restricted to it.
        .add(Column::NextChangeAt.is_not_null())
}

/// Returns the pending requests of a subject at an organisation.
pub(crate) async fn pending_of(
    connection: &db::Connection,
    requester: Uuid,
    organisation: Uuid,
) -> Result<Vec<Model>, DbErr> {
    Entity::find()
        .filter(Column::RequesterId.eq(requester))
        .filter(Column::OrganisationId.eq(organisation))
        .filter(Column::State.eq(State::Pending))
        .all(connection)
        .await
}
