use api::organisation::v1 as proto;
use kernel::{Duration, Fields, Malformed, Time, Uuid, first_id, parse_id};
use sea_orm::{
    Condition, EntityTrait as _, QueryFilter as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{ExprTrait as _, LikeExpr},
};

use crate::{
    domain::{
        permission::Permission,
        rights::{Denied, Rights},
    },
    entity::{access_request, ancestor, audit_record::Column, invitation, organisation::PLATFORM},
};

/// The filter of a caller who reads the audit log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Filter {
    organisation: Option<Uuid>,
    actor: Option<Uuid>,
    person: Option<Uuid>,
    /// Empty for all actions.
    actions: Vec<String>,
    target: Option<Uuid>,
    invitation: Option<Uuid>,
    access_request: Option<Uuid>,
    from: Option<Time>,
    until: Option<Time>,
    refused: bool,
}

/// The largest expected difference between the time of a record and the time in its identifier.
///
/// The identifier is created a little after the record's time, and no transaction lasts longer than this.
/// The difference is larger only if an event of another service arrives late. A filter with `until` can miss
/// its record.
const SLACK: Duration = Duration::minutes(2);

/// Internal: further actions in one filter of the audit log.
const MAX_OTHER_ACTIONS: usize = 10;

impl Filter {
    /// Reads a filter. Adds a violation for each malformed field.
    pub(crate) fn parse(fields: &mut Fields, filter: Option<proto::AuditFilter>) -> Option<Self> {
        let proto::AuditFilter {
            organisation_id,
            actor_id,
            action,
            target_id,
            invitation_id,
            access_request_id,
            from,
            until,
            refused,
            person_id,
            other_actions,
        } = filter.unwrap_or_default();
        let mut id =
            |name: &str, text: &str| fields.read_optional(format!("filter.{name}"), text, parse_id);
        let organisation = id("organisation_id", &organisation_id);
        let actor = id("actor_id", &actor_id);
        let person = id("person_id", &person_id);
        let target = id("target_id", &target_id);
        let invitation = id("invitation_id", &invitation_id);
        let access_request = id("access_request_id", &access_request_id);
        let action = fields.read_optional("filter.action", &action, action_or_noun);
        let other_actions = fields.read("filter.other_actions", parse_actions(&other_actions));
        let mut time = |name: &str, at: Option<_>| match at {
            Some(at) => fields.read(name, moment(at)).map(Some),
            None => Some(None),
        };
        let (from, until) = (time("filter.from", from), time("filter.until", until));
        if let (Some(Some(from)), Some(Some(until))) = (from, until)
            && from >= until
        {
            fields.reject("filter.until", Malformed("a time after filter.from"));
            return None;
        }
        Some(Self {
            // All organisations are below the platform.
            organisation: organisation?.filter(|id| *id != PLATFORM),
            actor: actor?,
            person: person?,
            actions: action?.into_iter().chain(other_actions?).collect(),
            target: target?,
            invitation: invitation?,
            access_request: access_request?,
            from: from?,
            until: until?,
            refused,
        })
    }

    /// The organisation where the reader needs rights: the one of the filter, or the platform for all
    /// records.
    pub(crate) fn place(&self) -> Uuid {
        self.organisation.unwrap_or(PLATFORM)
    }

    /// Requires `audit.read` at [`Filter::place`].
    ///
    /// Everybody may know that there is a platform, so its refusal names the missing permission.
    pub(crate) fn require(&self, rights: &Rights) -> Result<(), Denied> {
        match self.organisation {
            Some(_) => rights.require(Permission::AuditRead),
            None if rights.allow(Permission::AuditRead) => Ok(()),
            None => Err(Denied::Missing(Permission::AuditRead)),
        }
    }

    /// Returns the filter as a condition for the query.
    ///
    /// The most selective columns have indexes that end with the identifier, because lists are ordered by it.
    /// A period is also a range of identifiers.
    pub(crate) fn condition(&self, connection: &db::Connection) -> Condition {
        let below = |organisation: Uuid| {
            Column::OrganisationId.in_subquery(ancestor::subtree(organisation))
        };
        let from = |at: Time| Column::At.gte(at).and(Column::Id.gte(first_id(at - SLACK)));
        let until = |at: Time| Column::At.lt(at).and(Column::Id.lt(first_id(at + SLACK)));
        Condition::all()
            .add_option(self.organisation.map(below))
            .add_option(self.actor.map(|id| Column::ActorId.eq(id)))
            .add_option(self.person.map(|id| is_about(connection, id)))
            .add_option(self.actions.iter().map(|action| is_action(action)).reduce(Expr::or))
            .add_option(self.target.map(|id| Column::TargetId.eq(id)))
            .add_option(self.invitation.map(|id| Column::InvitationId.eq(id)))
            .add_option(self.access_request.map(|id| Column::AccessRequestId.eq(id)))
            .add_option(self.from.map(from))
            .add_option(self.until.map(until))
            .add_option(self.refused.then(|| Column::Refusal.ne("")))
    }
}

/// Returns the condition that a person did something, or that it was done to them.
pub(super) fn is_about(connection: &db::Connection, person: Uuid) -> Condition {
    let invitations = invitation::Entity::find().select_only().column(invitation::Column::Id);
    let invitations = invitations.filter(invitation::Column::InviteeId.eq(person));
    let requests = access_request::Entity::find().select_only().column(access_request::Column::Id);
    let requests = requests.filter(access_request::Column::RequesterId.eq(person));
    Condition::any()
        .add(Column::ActorId.eq(person))
        .add(Column::TargetId.eq(person))
        .add(db::among(connection, Column::InvitationId, invitations.into_query()))
        .add(db::among(connection, Column::AccessRequestId, requests.into_query()))
}

fn parse_actions(texts: &[String]) -> Result<Vec<String>, Malformed> {
    if texts.len() > MAX_OTHER_ACTIONS {
        return Err(Malformed("at most 10 actions"));
    }
    texts.iter().map(|text| action_or_noun(text)).collect()
}

/// Parses an action such as `noun.verb`, or `noun.` for all actions of the noun.
fn action_or_noun(text: &str) -> Result<String, Malformed> {
    let is_word = |text: &str| text.chars().all(|it| it.is_ascii_lowercase() || it == '_');
    match text.split_once('.') {
        Some((noun, verb)) if !noun.is_empty() && is_word(noun) && is_word(verb) => {
            Ok(text.to_owned())
        }
        _ => Err(Malformed("an action such as invitations.create, or its noun and a dot")),
    }
}

fn is_action(action: &str) -> Expr {
    if action.ends_with('.') {
        let pattern = action.replace('_', "\\_") + "%";
        Column::Action.like(LikeExpr::new(pattern).escape('\\'))
    } else {
        Column::Action.eq(action)
    }
}

fn moment(at: prost_types::Timestamp) -> Result<Time, Malformed> {
    // A protobuf timestamp covers the years 1 to 9999.
    let years = -62_135_596_800..=253_402_300_799;
    let at = years.contains(&at.seconds).then(|| api::time(&at)).flatten();
    at.ok_or(Malformed("a time in the years 1 to 9999"))
}
