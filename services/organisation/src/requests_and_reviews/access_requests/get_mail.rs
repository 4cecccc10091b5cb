use api::organisation::v1::{
    AccessRequestMail, GetAccessRequestMailRequest, GetAccessRequestMailResponse,
};
use db::DbErr;
use kernel::{Fields, Malformed, Time, Uuid, in_language, parse_id};
use sea_orm::EntityTrait as _;

use super::view;
use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{
        access_request::{self, Model, State},
        application, invitation, membership, organisation, person,
    },
    error::Error,
    foundation::call::Call,
    shared_rules::{
        approvals::{approver_search::find_approvers, who_may_decide::RequestFacts},
        offers::target_application::find_enterable,
    },
};

/// Returns the contents of one email about an access request.
///
/// The answer is `superseded`, and no email must be sent, in these cases:
///
/// - The request's state does not fit the email. Emails that confirm the request, ask for a decision or remind
///   of it need a pending request. Emails about the outcome need a settled one.
/// - The recipient's address is not known.
/// - The recipient may not read the email: an approver who can no longer decide, a proposer who no longer sees
///   the organisation, or a requester's email for another person.
///
/// The language is that of the newest invitation that the recipient accepted and that named a language.
///
/// Needs the scope `access_requests.mail`.
pub(crate) async fn get_mail(
    service: &Organisations,
    call: &Call,
    request: GetAccessRequestMailRequest,
) -> Result<GetAccessRequestMailResponse, Error> {
    let GetAccessRequestMailRequest { access_request_id, recipient_id, mail } = request;
    let mut fields = Fields::default();
    let id = fields.read("access_request_id", parse_id(&access_request_id));
    let recipient = fields.read("recipient_id", parse_id(&recipient_id));
    let mail = fields.read("mail", parse_mail(mail));
    let (Some(id), Some(recipient), Some(mail)) = (id, recipient, mail) else {
        return Err(Error::Invalid(fields));
    };
    call.require_scope("access_requests.mail").map_err(Error::ScopeMissing)?;
    let (database, now) = (service.database.read(), service.clock.now());
    let found = access_request::Entity::find_by_id(id).one(database).await?;
    let found = found.ok_or(Error::AccessRequestNotFound)?;
    let at = organisation::Entity::find_by_id(found.organisation_id).one(database).await?;
    let ids: Vec<_> = [recipient].into_iter().chain(found.decided_by).collect();
    let people = person::of(database, &ids).await?;
    let to = people.get(&recipient).filter(|it| !it.email.is_empty() && !it.is_email_unverified);
    let is_due =
        is_due(&found, mail, now) && is_recipient(database, &found, mail, recipient, now).await?;
    let (Some(at), Some(to), true) = (at, to, is_due) else {
        return Ok(GetAccessRequestMailResponse { superseded: true, ..Default::default() });
    };
    let application = match found.application_id {
        Some(id) => application::Entity::find_by_id(id).one(database).await?,
        None => None,
    };
    let locale = invitation::language_of(database, recipient).await?.unwrap_or_default();
    let organisation_path = organisation::path(database, found.organisation_id).await?;
    let decided_by = found.decided_by.and_then(|id| people.get(&id));
    let application = application.map(|it| it.display_name).unwrap_or_default();
    let mut access_request = view::build_proto(database, found.clone(), now).await?;
    if mail == AccessRequestMail::Received {
        access_request.undecidable = find_approvers(database, &found, now).await?.people.is_empty();
    }
    if found.invitation_id.is_some() {
        let facts = RequestFacts::read(database, std::slice::from_ref(&found), now).await?;
        access_request = facts.name_offered(&found, access_request);
    }
    Ok(GetAccessRequestMailResponse {
        superseded: false,
        application_link: application_link(service, &found, mail).await?.unwrap_or_default(),
        organisation_display_name: at.display_name,
        application_display_name: application,
        recipient_email: to.email.clone(),
        recipient_display_name: to.display_name.clone(),
        decided_by_display_name: decided_by.map(|it| it.display_name.clone()).unwrap_or_default(),
        link: in_language(format!("{}/access-requests/{id}", service.public_url), &locale),
        locale,
        access_request: Some(access_request),
        organisation_path,
    })
}

/// Returns the URL of the application that an approval has opened to the requester.
async fn application_link(
    service: &Organisations,
    found: &Model,
    mail: AccessRequestMail,
) -> Result<Option<String>, DbErr> {
    let is_approval = mail == AccessRequestMail::Decided && found.state == State::Approved;
    if !is_approval {
        return Ok(None);
    }
    let database = service.database.read();
    let offer = match found.invitation_id {
        Some(id) => invitation::Entity::find_by_id(id).one(database).await?,
        None => None,
    };
    let Some(id) = found.application_id.or(offer.and_then(|it| it.application_id)) else {
        return Ok(None);
    };
    let now = service.clock.now();
    let entered =
        find_enterable(database, id, found.requester_id, found.organisation_id, now).await?;
    // A longer variable would stop the whole email.
    Ok(entered.and_then(|it| it.entrance_url(&service.public_url)).filter(|it| it.len() <= 2_000))
}

fn parse_mail(number: i32) -> Result<AccessRequestMail, Malformed> {
    match AccessRequestMail::try_from(number) {
        Ok(AccessRequestMail::Unspecified) | Err(_) => Err(Malformed("an email about a request")),
        Ok(mail) => Ok(mail),
    }
}

/// Returns true if the email fits the request's state.
fn is_due(found: &Model, mail: AccessRequestMail, now: Time) -> bool {
    let is_pending = found.state_at(now) == State::Pending;
    match mail {
        AccessRequestMail::Received
        | AccessRequestMail::Asked
        | AccessRequestMail::Reminded
        | AccessRequestMail::Undecidable => is_pending,
        AccessRequestMail::Decided | AccessRequestMail::Settled => !is_pending,
        AccessRequestMail::Unspecified => false,
    }
}

/// Returns true if this recipient may get the email.
async fn is_recipient(
    connection: &db::Connection,
    found: &Model,
    mail: AccessRequestMail,
    recipient: Uuid,
    now: Time,
) -> Result<bool, DbErr> {
    if matches!(mail, AccessRequestMail::Received | AccessRequestMail::Decided) {
        return Ok(recipient == found.requester_id);
    }
    if mail == AccessRequestMail::Undecidable {
        let excluded =
            RequestFacts::read(connection, std::slice::from_ref(found), now).await?.excluded(found);
        return Ok(recipient != found.requester_id && excluded.contains(&recipient));
    }
    let rights = membership::rights(connection, recipient, found.organisation_id, now).await?;
    let is_proposer = mail == AccessRequestMail::Settled && found.proposed_by == Some(recipient);
    Ok(rights.allow(match is_proposer {
        true => Permission::OrganisationsRead,
        false => Permission::RequestsDecide,
    }))
}
