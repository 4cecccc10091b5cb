//! Sends the emails about access requests. Event: `organisation.access_request.mail.v1`.

use api::{
    notification::v1::WithdrawalReason,
    organisation::v1::{
        AccessRequest, AccessRequestMail, AccessRequestMailDue, AccessRequestState,
        GetAccessRequestMailRequest, GetAccessRequestMailResponse,
        access_request_service_client::AccessRequestServiceClient,
    },
};
use kernel::parse_id;
use languages::Language;
use prost::Message as _;
use service::{Auth, HandlerError, Message};

use crate::{
    Mailer,
    attempt::{MailLocale, MailRequest, MailTopic, deliver},
    peers::{self, incomplete, rfc3339, unless_deleted, withdraw},
    role_names,
    turns::Turn,
};

/// The routing keys of the events that ask for these emails.
pub(crate) const KEYS: &[&str] = &[api::events::ACCESS_REQUEST_MAIL];

/// The call that returns the contents of an email.
const CALL: &str = "GetAccessRequestMail";

/// Sends one email to one person for each event, whatever crashes.
///
/// No email is sent if the request has moved on, or if the account is closed. The email is in the recipient's
/// language if the organisation service knows it, else in the platform's default language.
///
/// Event: `organisation.access_request.mail.v1`.
pub(super) async fn access_request_mail(
    mailer: &Mailer,
    auth: Auth,
    turn: &Turn,
    message: &Message,
    only_to: Option<&str>,
) -> Result<(), HandlerError> {
    let (event, template) = decode(message)?;
    let mail = get_mail(mailer, auth.clone(), &event).await?;
    if mail.superseded {
        return withdraw(mailer, auth, message, WithdrawalReason::Superseded).await;
    }
    let Some((recipient, user)) = peers::recipient(
        mailer,
        auth.clone(),
        message,
        &event.recipient_id,
        &mail.recipient_email,
        only_to,
    )
    .await?
    else {
        return Ok(());
    };
    let name = match user.display_name {
        name if name.is_empty() => mail.recipient_display_name.clone(),
        name => name,
    };
    let request = mail.access_request.as_ref().ok_or_else(|| incomplete(CALL))?;
    let mut variables = template_variables(event.mail(), &mail, request)?;
    variables.push(("recipient_name", name.clone()));
    let locale = MailLocale::new(&mail.locale, &user.locale);
    let language = mailer.languages.find_or_default(&locale.reader);
    variables.push(("wanted", requested_access(&mail, request, language)?));
    let in_english = requested_access(&mail, request, mailer.languages.english())?;
    let request = MailRequest {
        cause: message,
        link_end: None,
        reply_to: String::new(),
        organisation_id: request.organisation_id.clone(),
        organisation_path: mail.organisation_path.clone(),
        application_id: request.application_id.clone(),
        about: MailTopic::AccessRequest(request.id.clone()),
        recipient,
        name,
        template,
        locale,
        variables,
        english_roles: vec![("wanted", in_english)],
        group: None,
    };
    deliver(mailer, auth, turn, request).await
}

/// Decodes the event, and chooses the template that it asks for.
fn decode(message: &Message) -> Result<(AccessRequestMailDue, &'static str), HandlerError> {
    let event = AccessRequestMailDue::decode(message.payload.as_slice())
        .map_err(|_| HandlerError::unreadable())?;
    for id in [&event.access_request_id, &event.recipient_id] {
        parse_id(id).map_err(|_| HandlerError::unreadable())?;
    }
    let template = match event.mail() {
        AccessRequestMail::Received => "access-request-received",
        AccessRequestMail::Asked => "access-request-asked",
        AccessRequestMail::Reminded => "access-request-reminded",
        AccessRequestMail::Decided => "access-request-decided",
        AccessRequestMail::Settled => "access-request-settled",
        AccessRequestMail::Undecidable => "access-request-undecidable",
        AccessRequestMail::Unspecified => return Err(HandlerError::unreadable()),
    };
    Ok((event, template))
}

async fn get_mail(
    mailer: &Mailer,
    auth: Auth,
    event: &AccessRequestMailDue,
) -> Result<GetAccessRequestMailResponse, HandlerError> {
    let request = GetAccessRequestMailRequest {
        access_request_id: event.access_request_id.clone(),
        recipient_id: event.recipient_id.clone(),
        mail: event.mail,
    };
    let mut client = AccessRequestServiceClient::new(mailer.peers.organisation(auth));
    let answer = client.get_access_request_mail(request).await;
    let superseded = GetAccessRequestMailResponse { superseded: true, ..Default::default() };
    Ok(unless_deleted(CALL, answer)?.map_or(superseded, tonic::Response::into_inner))
}

/// The variables of a template. It gets no others, because a template refuses unknown variables.
fn template_variables(
    kind: AccessRequestMail,
    mail: &GetAccessRequestMailResponse,
    request: &AccessRequest,
) -> Result<Vec<(&'static str, String)>, HandlerError> {
    use AccessRequestMail::{
        Asked, Decided, Received, Reminded, Settled, Undecidable, Unspecified,
    };
    let mut variables = vec![
        ("organisation_name", mail.organisation_display_name.clone()),
        ("link", mail.link.clone()),
    ];
    if let Asked | Reminded | Settled | Undecidable = kind {
        let name = match request.requester_display_name.as_str() {
            "" => request.requester_email.clone(),
            name if request.join_link_id.is_empty() => name.to_owned(),
            // The visitor of a join link has chosen their own name.
            name => format!("{name} ({})", request.requester_email),
        };
        variables.push(("requester_name", name));
    }
    if let Received | Asked | Reminded | Decided | Settled = kind {
        variables.push(("proposed_by", request.proposed_by_display_name.clone()));
    }
    // An approver must not read that a colleague has chosen the visitor of a join link.
    let names_inviter = match kind {
        Asked | Reminded => request.join_link_id.is_empty(),
        _ => matches!(kind, Received | Decided),
    };
    if names_inviter && !request.invited_by_display_name.is_empty() {
        variables.push(("invited_by", request.invited_by_display_name.clone()));
    }
    if kind == Decided && !mail.application_link.is_empty() {
        variables.push(("application_link", mail.application_link.clone()));
    }
    if kind == Received && request.undecidable {
        variables.push(("undecidable", "yes".to_owned()));
    }
    match kind {
        Received => variables.extend([
            ("reason", request.reason.clone()),
            ("expires_at", rfc3339(request.expires_at).unwrap_or_default()),
        ]),
        Asked | Reminded => variables.extend([
            ("reason", request.reason.clone()),
            ("due_at", rfc3339(request.due_at).unwrap_or_default()),
        ]),
        Decided | Settled => variables.extend([
            ("outcome", outcome(request)?.to_owned()),
            ("decided_by", mail.decided_by_display_name.clone()),
            ("decision_reason", request.decision_reason.clone()),
        ]),
        Undecidable | Unspecified => {}
    }
    Ok(variables)
}

/// The requested access in words: roles of the organisation, or an application and its roles. An invitation can
/// give both.
fn requested_access(
    mail: &GetAccessRequestMailResponse,
    request: &AccessRequest,
    language: &Language,
) -> Result<String, HandlerError> {
    let access = |application: &str, roles: &[String]| match (application, roles) {
        ("", _) => role_names::of_organisation(roles, language),
        (_, []) => application.to_owned(),
        _ => format!("{application} ({})", role_names::of_application(roles, language)),
    };
    let requested = access(&mail.application_display_name, &request.role_display_names);
    let offered =
        access(&request.offered_application_display_name, &request.offered_application_roles);
    match (requested.as_str(), offered.as_str()) {
        ("", _) => Err(incomplete(CALL)),
        (_, "") => Ok(requested),
        _ => Ok(format!("{requested}, {offered}")),
    }
}

/// The outcome of a request in words. A request that is still pending has none: then the answer is
/// incomplete.
fn outcome(request: &AccessRequest) -> Result<&'static str, HandlerError> {
    match request.state() {
        AccessRequestState::Approved => Ok("approved"),
        AccessRequestState::Rejected => Ok("rejected"),
        AccessRequestState::Withdrawn => Ok("withdrawn"),
        AccessRequestState::Expired => Ok("expired"),
        AccessRequestState::Pending | AccessRequestState::Unspecified => Err(incomplete(CALL)),
    }
}

#[cfg(test)]
mod tests {
    use std::collections::{BTreeMap, VecDeque};

    use AccessRequestMail::{Asked, Decided, Received, Reminded, Settled, Undecidable};
    use api::{identity::v1::UserStatus, notification::v1::RenderMailResponse};
    use tonic::Code;

    use super::*;
    use crate::testing::{ATTACKS, TestService, World, assert_is_one_clean_mail};

    const EVERY: [AccessRequestMail; 6] =
        [Received, Asked, Reminded, Decided, Settled, Undecidable];

    #[tokio::test(flavor = "multi_thread")]
    async fn a_repeated_event_sends_one_mail_about_the_request() {
        let fixture = TestService::set(World::default()).await;
        for mail in EVERY {
            let event = fixture.request(mail);
            for _ in 0..3 {
                assert_eq!(fixture.consume(event.clone()).await, Ok(()));
            }
        }
        assert_eq!(fixture.sink.mails().len(), EVERY.len());
        assert!(fixture.sink.mails().iter().all(|mail| mail.recipient == "ada@example.com"));
        let world = fixture.world();
        assert_eq!(world.asked, EVERY.map(|mail| [mail; 3]).concat());
        assert_eq!(world.deliveries.len(), EVERY.len());
        for (delivery, _) in world.deliveries.values() {
            let request = "00000000-0000-0000-0000-000000000004";
            assert_eq!(
                (delivery.access_request_id.as_str(), delivery.invitation_id.as_str()),
                (request, ""),
            );
        }
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn each_template_gets_exactly_the_variables_that_it_knows() {
        let fixture = TestService::set(World::default()).await;
        for mail in EVERY {
            fixture.consume(fixture.request(mail)).await.unwrap();
        }
        let every = [
            ("recipient_name", "Ada Lovelace"),
            ("organisation_name", "ABC Holdings"),
            ("wanted", "Genehmiger"),
            ("link", "https://usher.example/requests/4"),
        ];
        let requester = ("requester_name", "Mary Somerville");
        let proposed_by = ("proposed_by", "Grace Hopper");
        let (reason, due_at) = (("reason", "I keep the books."), "2026-06-03T12:00:00Z");
        let end = [
            proposed_by,
            ("outcome", "rejected"),
            ("decided_by", "Emmy Noether"),
            ("decision_reason", "Not yet."),
        ];
        let expected = [
            (
                "access-request-received",
                vec![proposed_by, reason, ("expires_at", "2026-06-04T12:00:00Z")],
            ),
            ("access-request-asked", vec![requester, proposed_by, reason, ("due_at", due_at)]),
            ("access-request-reminded", vec![requester, proposed_by, reason, ("due_at", due_at)]),
            ("access-request-decided", end.to_vec()),
            ("access-request-settled", [&[requester], end.as_slice()].concat()),
            ("access-request-undecidable", vec![requester]),
        ];
        let filled = fixture.world().filled.clone();
        assert_eq!(filled.len(), EVERY.len());
        for (mail, (template, own)) in filled.iter().zip(expected) {
            let given: BTreeMap<_, _> =
                mail.variables.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect();
            assert_eq!((mail.template.as_str(), mail.locale.as_str()), (template, "de-AT"));
            assert_eq!(given, every.into_iter().chain(own).collect());
        }
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn the_application_its_roles_and_every_outcome_are_put_into_words() {
        let fixture = TestService::set(World::default()).await;
        fixture.world().request.application_display_name = "Payroll".to_owned();
        fixture.consume(fixture.request(Asked)).await.unwrap();
        let change = |how: fn(&mut AccessRequest)| {
            how(fixture.world().request.access_request.as_mut().unwrap());
        };
        change(|request| request.role_display_names.clear());
        change(|request| request.requester_display_name.clear());
        change(|request| {
            request.offered_application_display_name = "Timetable".to_owned();
            request.offered_application_roles = vec!["reader".to_owned(), "user".to_owned()];
        });
        fixture.consume(fixture.request(Asked)).await.unwrap();
        for state in [
            AccessRequestState::Approved,
            AccessRequestState::Withdrawn,
            AccessRequestState::Expired,
        ] {
            fixture.world().request.access_request.as_mut().unwrap().state = state.into();
            fixture.consume(fixture.request(Decided)).await.unwrap();
        }
        let filled = fixture.world().filled.clone();
        assert_eq!(filled[0].variables["wanted"], "Payroll (Genehmiger)");
        assert_eq!(filled[0].english_variables["wanted"], "Payroll (Approver)");
        assert_eq!(filled[1].variables["wanted"], "Payroll, Timetable (reader, Benutzer)");
        assert_eq!(filled[1].variables["requester_name"], "mary@example.com");
        let outcomes: Vec<_> =
            filled[2..].iter().map(|mail| mail.variables["outcome"].as_str()).collect();
        assert_eq!(outcomes, ["approved", "withdrawn", "expired"]);
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn an_approver_reads_no_inviter_for_the_visitor_of_a_join_link() {
        let fixture = TestService::set(World::default()).await;
        for link in ["", "j1"] {
            let mut request = fixture.world().request.access_request.take().unwrap();
            request.invited_by_display_name = "Alan".to_owned();
            request.join_link_id = link.to_owned();
            fixture.world().request.access_request = Some(request);
            fixture.consume(fixture.request(Asked)).await.unwrap();
        }
        let filled = fixture.world().filled.clone();
        assert_eq!(filled[0].variables["invited_by"], "Alan");
        assert!(!filled[1].variables.contains_key("invited_by"));
        assert!(filled[1].variables["requester_name"].ends_with("(mary@example.com)"));
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn outdated_requests_and_closed_accounts_cause_no_mail() {
        let fixture = TestService::set(World::default()).await;
        fixture.world().request.superseded = true;
        assert_eq!(fixture.consume(fixture.request(Asked)).await, Ok(()));
        fixture.world().request.superseded = false;
        for status in [UserStatus::Suspended, UserStatus::Disposed] {
            fixture.world().user.status = status.into();
            assert_eq!(fixture.consume(fixture.request(Asked)).await, Ok(()));
        }
        assert!(fixture.sink.commands().is_empty());
        assert!(fixture.world().deliveries.is_empty());
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn the_event_of_a_deleted_request_is_dropped() {
        let fixture = TestService::set(World::default()).await;
        fixture.world().failures.insert("GetAccessRequestMail", VecDeque::from([Code::NotFound]));
        assert_eq!(fixture.consume(fixture.request(Asked)).await, Ok(()));
        assert_eq!(fixture.world().withdrawn.len(), 1);
        assert!(fixture.sink.commands().is_empty());
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn temporary_errors_are_retried_and_permanent_ones_reject_the_event() {
        let fixture = TestService::set(World::default()).await;
        for (call, code, retried) in [
            ("GetAccessRequestMail", Code::Unavailable, true),
            ("GetAccessRequestMail", Code::Unimplemented, true),
            ("GetUser", Code::NotFound, false),
            ("ClaimDelivery", Code::Unavailable, true),
        ] {
            fixture.world().failures.insert(call, VecDeque::from([code]));
            let why = format!("{call}: {code:?}");
            let expected =
                if retried { HandlerError::Retry(why) } else { HandlerError::Reject(why) };
            assert_eq!(fixture.consume(fixture.request(Asked)).await, Err(expected));
        }
        fixture.world().request.access_request.as_mut().unwrap().state =
            AccessRequestState::Pending.into();
        let incomplete =
            HandlerError::Retry("GetAccessRequestMail: the answer is incomplete".to_owned());
        assert_eq!(fixture.consume(fixture.request(Decided)).await, Err(incomplete));
        let broken = HandlerError::Reject("the event cannot be read".to_owned());
        for payload in [b"\xff\xff".to_vec(), Vec::new()] {
            let event = Message { payload, ..fixture.request(Asked) };
            assert_eq!(fixture.consume(event).await, Err(broken.clone()));
        }
        let nothing = fixture.request(AccessRequestMail::Unspecified);
        assert_eq!(fixture.consume(nothing).await, Err(broken));
        assert!(fixture.sink.commands().is_empty());
    }

    /// Tries every text that a person can type, with everything that could end a line or an email.
    #[tokio::test(flavor = "multi_thread")]
    async fn t09_no_text_can_add_headers_or_smtp_commands() {
        for attack in ATTACKS {
            let mut world = World::default();
            let text = format!("before{attack}after");
            world.user.display_name = text.clone();
            world.rendered = RenderMailResponse {
                logo: Vec::new(),
                language: String::new(),
                subject: text.clone(),
                text: text.clone(),
                html: format!("<p>{text}</p>"),
                sender: None,
            };
            let fixture = TestService::set(world).await;
            assert_eq!(fixture.consume(fixture.request(Asked)).await, Ok(()), "{attack:?}");
            assert_is_one_clean_mail(&fixture, attack);
        }
    }
}
