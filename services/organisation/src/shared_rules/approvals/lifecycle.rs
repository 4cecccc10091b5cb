//! Opens and settles access requests, with their events, audit records and emails.

use std::collections::BTreeMap;

use api::organisation::v1::{self as proto, AccessRequestChanged, AccessRequestMailDue};
use kernel::{AuditDetail, AuditReason, Duration, Time, Uuid};
use sea_orm::{
    IntoActiveModel as _, QueryOrder as _,
    entity::prelude::*,
    sea_query::{Expr, OnConflict},
};
use service::Event;

use super::approver_search::{Approvers, find_approvers};
use crate::{
    domain::{
        access_request::{Deadlines, Reason, Target},
        role::Roles,
    },
    entity::{
        access_request::{Column, Entity, Model, State, pending_of},
        organisation,
    },
    foundation::{audit::write::Record, change::Change},
};

/// The contents of a new access request.
#[derive(Clone, Debug)]
pub(crate) struct NewAccessRequest {
    pub id: Uuid,
    pub organisation_id: Uuid,
    pub requester_id: Uuid,
    /// The administrator who proposes the role, if the requester does not ask for it.
    pub proposed_by: Option<Uuid>,
    /// Roles of the organisation. If the request is for an application: roles of the application.
    pub roles: Roles,
    pub target: Target,
    pub reason: Reason,
    pub deadlines: Deadlines,
}

impl NewAccessRequest {
    fn row(self, now: Time) -> Model {
        let NewAccessRequest {
            id,
            organisation_id,
            requester_id,
            proposed_by,
            roles,
            target,
            reason,
            deadlines,
        } = self;
        let (application_id, invitation_id) = match target {
            Target::Role(_) => (None, None),
            Target::Application(id) => (Some(id), None),
            Target::Invitation(id) => (None, Some(id)),
        };
        Model {
            id,
            organisation_id,
            requester_id,
            proposed_by,
            roles: roles.to_string(),
            application_id,
            invitation_id,
            target: target.to_string(),
            reason: reason.into(),
            state: State::Pending,
            overdue: false,
            no_approvers: false,
            decided_by: None,
            decision_reason: String::new(),
            created_at: now,
            remind_at: deadlines.remind_at,
            due_at: deadlines.due_at,
            expires_at: deadlines.expires_at,
            decided_at: None,
            next_change_at: Some(deadlines.remind_at),
        }
    }

    /// Returns the people who could decide on the request.
    pub(crate) async fn approvers(
        &self,
        connection: &db::Connection,
        now: Time,
    ) -> Result<Approvers, DbErr> {
        find_approvers(connection, &self.clone().row(now), now).await
    }
}

/// Creates a request, with its event, audit record, and emails to the requester and the approvers.
///
/// If the user already has a pending request for the same thing, nothing is created and `Err` contains that
/// request's id.
pub(crate) async fn open(
    change: &Change<'_>,
    new: NewAccessRequest,
) -> Result<Result<Model, Uuid>, DbErr> {
    let mut opened = new.row(change.now);
    let Model { requester_id, organisation_id, .. } = opened;
    let approvers = find_approvers(change, &opened, change.now).await?;
    opened.no_approvers = approvers.none_near;
    let one_pending = OnConflict::new().do_nothing().to_owned();
    let insert = Entity::insert(opened.clone().into_active_model()).on_conflict(one_pending);
    if insert.exec_without_returning(change.connection()).await? == 0 {
        let pending = pending_of(change, requester_id, organisation_id).await?;
        let same = pending.into_iter().find(|pending| pending.target == opened.target);
        return Ok(Err(same.map_or(Uuid::nil(), |same| same.id)));
    }
    announce(change, api::events::ACCESS_REQUEST_CREATED, &opened).await?;
    let mut record = record_of(&opened);
    if opened.proposed_by.is_some() {
        record = record.detail(AuditDetail::Member(requester_id));
    }
    change.record(record).await?;
    publish_mails(change, &opened, &[requester_id], proto::AccessRequestMail::Received).await?;
    publish_shared_mails(change, &opened, &approvers.people, proto::AccessRequestMail::Asked)
        .await?;
    if approvers.people.is_empty() {
        // The inviter can make somebody an approver. An administrator sees this on the page of the request.
        let mut inviter = approvers.excluded;
        inviter.retain(|it| !opened.people().any(|known| known == *it));
        publish_mails(change, &opened, &inviter, proto::AccessRequestMail::Undecidable).await?;
    }
    Ok(Ok(opened))
}

/// Settles a pending request, with its event, audit record and emails. Returns false if it is no longer
/// pending. If its time is over, it can only become `Expired`.
///
/// The requester gets an email unless they withdrew the request. The other possible approvers and the proposer
/// get one too, which [`publish_shared_mails`] can share among several requests.
pub(crate) async fn conclude(
    change: &Change<'_>,
    found: &Model,
    state: State,
    decision: Decision<'_>,
) -> Result<bool, DbErr> {
    if !save_decision(change, found.id, state, decision, change.now).await? {
        return Ok(false);
    }
    let key = match state {
        State::Pending => return Ok(false),
        State::Approved => api::events::ACCESS_REQUEST_APPROVED,
        State::Rejected => api::events::ACCESS_REQUEST_REJECTED,
        State::Withdrawn => api::events::ACCESS_REQUEST_WITHDRAWN,
        State::Expired => api::events::ACCESS_REQUEST_EXPIRED,
    };
    announce(change, key, found).await?;
    let record = record_of(found).detail(AuditDetail::State(state.as_str()));
    change.record(record.details(decision.cause.map(AuditDetail::Reason))).await?;
    if decision.by != Some(found.requester_id) {
        let decided = proto::AccessRequestMail::Decided;
        publish_mails(change, found, &[found.requester_id], decided).await?;
    }
    let mut others = find_approvers(change, found, change.now).await?.people;
    others.extend(found.proposed_by);
    others.retain(|other| Some(*other) != decision.by);
    let settled = Model { state, ..found.clone() };
    publish_shared_mails(change, &settled, &others, proto::AccessRequestMail::Settled).await?;
    Ok(true)
}

/// The person who settles a request, and their reason. Both are empty if Usher settles it.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Decision<'a> {
    pub by: Option<Uuid>,
    pub reason: &'a str,
    /// The cause for the audit log, if Usher settles the request.
    pub cause: Option<AuditReason>,
}

impl Decision<'_> {
    /// The decision of Usher itself, with its cause.
    pub(crate) fn because(cause: AuditReason) -> Self {
        Self { cause: Some(cause), ..Self::default() }
    }
}

/// Publishes an email only once for each recipient, however many requests a bulk action has made.
///
/// One person's proposals of one application within a clock hour count as one action. Each outcome has its own email.
pub(crate) async fn publish_shared_mails(
    change: &Change<'_>,
    request: &Model,
    recipients: &[Uuid],
    mail: proto::AccessRequestMail,
) -> Result<(), DbErr> {
    let Some((proposer, application)) = request.proposed_by.zip(request.application_id) else {
        return publish_mails(change, request, recipients, mail).await;
    };
    let hour = request.created_at.timestamp() / 3_600;
    let mut topic = format!(
        "{proposer} {application} {hour} {} {}",
        mail.as_str_name(),
        request.state.as_str()
    );
    if request.state == State::Pending {
        // An approver who has acted on the last email must hear of the next request.
        let last_settled = Entity::find()
            .filter(Column::ApplicationId.eq(application))
            .filter(Column::ProposedBy.eq(proposer))
            .filter(Column::DecidedAt.gt(request.created_at - Duration::hours(1)))
            .order_by_desc(Column::DecidedAt)
            .order_by_desc(Column::Id);
        topic.extend(last_settled.one(change.connection()).await?.map(|it| it.id.to_string()));
    }
    let mut by_key = BTreeMap::new();
    for recipient in recipients {
        let hash = kernel::sha256(format!("{topic} {recipient}").as_bytes());
        by_key.insert(Uuid::from_slice(&hash[..16]).unwrap_or_default(), *recipient);
    }
    // Of concurrent requests, the inbox lets only one claim a key.
    let keys = by_key.keys().copied().collect();
    let claimed =
        db::inbox::claim_all(change, "organisation.shared-mails", keys, change.now).await?;
    let recipients = Vec::from_iter(claimed.iter().filter_map(|key| by_key.remove(key)));
    publish_mails(change, request, &recipients, mail).await
}

/// Publishes one event for each recipient of an email about a request.
pub(crate) async fn publish_mails(
    change: &Change<'_>,
    request: &Model,
    recipients: &[Uuid],
    mail: proto::AccessRequestMail,
) -> Result<(), DbErr> {
    let root = organisation::root(change, request.organisation_id).await?;
    for recipient in recipients {
        let event = AccessRequestMailDue {
            access_request_id: request.id.to_string(),
            organisation_id: request.organisation_id.to_string(),
            recipient_id: recipient.to_string(),
            mail: mail.into(),
            root_id: root.to_string(),
        };
        // The event's subject is the recipient. A slow mail server then delays only its own recipients, and
        // each recipient gets the emails in order.
        change
            .publish([Event::required(api::events::ACCESS_REQUEST_MAIL, *recipient, &event)])
            .await?;
    }
    Ok(())
}

/// Announces an event about a request.
pub(crate) async fn announce(
    change: &Change<'_>,
    key: &'static str,
    request: &Model,
) -> Result<(), DbErr> {
    let event = AccessRequestChanged {
        access_request_id: request.id.to_string(),
        organisation_id: request.organisation_id.to_string(),
    };
    change.publish([Event::optional(key, request.id, &event)]).await
}

/// Stores the new state. Returns false if the request is no longer pending.
///
/// If its time is over, it can only become `Expired`; for other states this returns false.
async fn save_decision(
    tx: &db::Transaction,
    id: Uuid,
    state: State,
    decision: Decision<'_>,
    now: Time,
) -> Result<bool, DbErr> {
    let none = Expr::value(None::<Time>);
    let mut settled = Entity::update_many()
        .col_expr(Column::State, Expr::value(state))
        .col_expr(Column::DecidedBy, Expr::value(decision.by))
        .col_expr(Column::DecisionReason, Expr::value(decision.reason))
        .col_expr(Column::DecidedAt, Expr::value(now))
        .col_expr(Column::NextChangeAt, none)
        .filter(Column::Id.eq(id))
        .filter(Column::State.eq(State::Pending));
    if state != State::Expired {
        settled = settled.filter(Column::ExpiresAt.gt(now));
    }
    Ok(settled.exec(&**tx).await?.rows_affected == 1)
}

/// The record about a request for the audit log, with what it asks for.
pub(crate) fn record_of(request: &Model) -> Record {
    let target = match (request.application_id, request.invitation_id) {
        (Some(id), _) => AuditDetail::RequestedApplication(id),
        (None, Some(id)) => AuditDetail::RequestedInvitation(id),
        (None, None) => AuditDetail::RequestedRole(request.target.replacen("role:", "", 1)),
    };
    let record = Record::of("access_request", request.id, request.organisation_id);
    let record = record.access_request(request.id).detail(target);
    let record = record.detail(AuditDetail::Roles(request.roles.clone()));
    request.invitation_id.into_iter().fold(record, Record::invitation)
}
