//! The email that a claim is about.

use api::notification::v1::ClaimDeliveryRequest;
use kernel::{EmailAddress, Fields, Malformed, Time, Uuid, parse_id};
use service::Caller;

use super::{new_message_id, require_worker};
use crate::{
    Notification,
    domain::{
        delivery::{Cause, MailTopic},
        template::{Locale, Template, TemplateKey},
    },
    entity::delivery::{Model, State},
    error::Error,
};

/// An email that a worker wants to send.
pub(super) struct ClaimRequest {
    pub event_id: Uuid,
    organisation_id: Uuid,
    topic: MailTopic,
    invitee_id: Option<Uuid>,
    pub recipient: EmailAddress,
    pub template: Template,
    pub locale: Locale,
    issue: i32,
    event_at: Time,
    cause: Cause,
    /// True if an operator has replayed the event.
    pub replayed: bool,
}

impl ClaimRequest {
    /// Parses the request of a caller, who needs the scope `deliveries.write`.
    pub(super) fn parse(caller: &Caller, request: ClaimDeliveryRequest) -> Result<Self, Error> {
        let ClaimDeliveryRequest {
            event_id,
            organisation_id,
            invitation_id,
            recipient,
            template,
            locale,
            access_request_id,
            user_id,
            invitee_id,
            issue,
            event_time,
            cause_routing_key,
            cause_payload,
            replayed,
        } = request;
        let mut fields = Fields::default();
        let event_id = fields.read("event_id", parse_id(&event_id));
        let organisation_id = fields.read("organisation_id", parse_id(&organisation_id));
        let topic = MailTopic::parse(&mut fields, &invitation_id, &access_request_id, &user_id);
        let invitee_id = fields.read_optional("invitee_id", &invitee_id, parse_id);
        let recipient = fields.read("recipient", EmailAddress::parse(&recipient));
        let template = fields.read("template", TemplateKey::parse(&template));
        let locale = fields.read("locale", Locale::parse(&locale));
        let issue = if issue >= 0 { Ok(issue) } else { Err(Malformed("an issue, or 0 for none")) };
        let issue = fields.read("issue", issue);
        let event_at = event_time.as_ref().and_then(api::time).ok_or(Malformed("a timestamp"));
        let event_at = fields.read("event_time", event_at);
        let cause = Cause::parse(&mut fields, cause_routing_key, cause_payload);
        let ids = event_id.zip(organisation_id).zip(topic).zip(invitee_id);
        let mail = recipient.zip(template).zip(locale);
        let origin = issue.zip(event_at).zip(cause);
        let (
            Some((((event_id, organisation_id), topic), invitee_id)),
            Some(((recipient, template), locale)),
            Some(((issue, event_at), cause)),
        ) = (ids, mail, origin)
        else {
            return Err(Error::Invalid(fields));
        };
        require_worker(caller)?;
        Ok(Self {
            event_id,
            organisation_id,
            topic,
            invitee_id,
            recipient,
            template: Template::find(&template).ok_or(Error::TemplateNotFound)?,
            locale,
            issue,
            event_at,
            cause,
            replayed,
        })
    }

    /// Returns a new delivery for the email, in the state `queued`.
    pub(super) fn row(&self, notification: &Notification, now: Time) -> Result<Model, Error> {
        let MailTopic { invitation_id, access_request_id, user_id } = self.topic;
        let Cause { routing_key, payload } = self.cause.clone();
        let id = notification.clock.new_id();
        Ok(Model {
            id,
            event_id: self.event_id,
            recipient: self.recipient.to_string(),
            organisation_id: self.organisation_id,
            invitation_id,
            access_request_id,
            user_id,
            invitee_id: self.invitee_id,
            template: self.template.key().to_owned(),
            locale: self.locale.as_str().to_owned(),
            state: State::Queued,
            attempts: 0,
            last_error: String::new(),
            claim_id: None,
            claim_expires_at: None,
            message_id: new_message_id(notification, id),
            created_at: now,
            updated_at: now,
            reason: String::new(),
            generation: 1,
            issue: self.issue,
            event_at: self.event_at,
            cause_key: routing_key,
            cause_payload: payload,
            delays: 0,
            losses: 0,
            overdue_at: None,
            version: 0,
        })
    }
}
