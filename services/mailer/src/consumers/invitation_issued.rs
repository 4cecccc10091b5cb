//! Sends the emails about invitations: a new link, a reminder, or that the invitation has expired.
//!
//! Events: `organisation.invitation.created.v1`, `….reissued.v1`, `….reminded.v1` and `….expired.v1`.

use api::{
    identity::v1::UserStatus,
    notification::v1::WithdrawalReason,
    organisation::v1::{
        GetInvitationMailRequest, InvitationCreated, InvitationExpired, InvitationReissued,
        InvitationReminded,
    },
};
use kernel::{Uuid, parse_id};
use languages::ENGLISH;
use prost::Message as _;
use service::{Auth, HandlerError, Message};

use crate::{
    Mailer,
    attempt::{MailLocale, MailRequest, MailTopic, deliver},
    peers::{self, incomplete, rfc3339, unless_deleted, withdraw},
    role_names,
    turns::Turn,
};

/// The routing keys of the events that request these emails.
pub(crate) const KEYS: &[&str] = &[
    api::events::INVITATION_CREATED,
    api::events::INVITATION_REISSUED,
    api::events::INVITATION_REMINDED,
    api::events::INVITATION_EXPIRED,
];

/// Sends one email to the invitee for each event. A crash never loses it, but may send it a second time.
///
/// The email with a new link has one template for existing users, and another for new users.
///
/// No email is sent if it is out of date: the invitation has a newer link, its state has changed since the event, or
/// the account was erased.
pub(super) async fn invitation_issued(
    mailer: &Mailer,
    auth: Auth,
    turn: &Turn,
    message: &Message,
    only_to: Option<&str>,
) -> Result<(), HandlerError> {
    let InvitationEvent { invitation_id, issue, kind } = decode(message)?;
    // Wait for other invitation emails, so that the calls below can be batched with theirs. See [`crate::groups`].
    let group = mailer.groups.join().await;
    let request = GetInvitationMailRequest {
        invitation_id: invitation_id.to_string(),
        issue,
        expired: kind == MailKind::Expired,
        reminder: kind == MailKind::Reminder,
    };
    let mail = unless_deleted("GetInvitationMail", mailer.call(auth.clone(), request).await)?;
    let Some(mail) = mail.filter(|it| !it.superseded) else {
        return withdraw(mailer, auth, message, WithdrawalReason::Superseded).await;
    };
    let invitation = mail.invitation.ok_or_else(|| incomplete("GetInvitationMail"))?;
    let expires_at = rfc3339(invitation.expires_at);
    let expires_at = expires_at.ok_or_else(|| incomplete("GetInvitationMail"))?;

    let Some((recipient, user)) = peers::recipient(
        mailer,
        auth.clone(),
        message,
        &invitation.invitee_id,
        &invitation.email,
        only_to,
    )
    .await?
    else {
        return Ok(());
    };
    let template = match (kind, user.status()) {
        (MailKind::Expired, _) => "invitation-expired",
        (MailKind::Reminder, _) => "invitation-reminder",
        (MailKind::Link, UserStatus::Active | UserStatus::Suspended) => "invitation-existing-user",
        (MailKind::Link, _) => "invitation-new-user",
    };
    let locale = MailLocale::new(invitation.named_locale(), &user.locale);
    let [roles, english_roles] = [locale.reader.as_str(), ENGLISH].map(|locale| {
        if kind == MailKind::Expired {
            return Vec::new();
        }
        let all = role_names::of_invitation(
            &invitation,
            &mail.organisation_display_name,
            &mail.application_display_name,
            mailer.languages,
            locale,
        );
        let language = mailer.languages.find_or_default(locale);
        let mut lists =
            role_names::of_offer(&invitation, mail.offered_application.as_ref(), language);
        lists.push(("roles", all));
        lists
    });
    // Until the person enrols, the account has the name that their first inviter typed. That inviter may belong to
    // another tenant, so use the name in this invitation instead.
    let has_own_name = user.status() != UserStatus::Invited && !user.display_name.is_empty();
    let name = if has_own_name { user.display_name } else { invitation.display_name };
    let mut variables = vec![
        ("recipient_name", name.clone()),
        ("organisation_name", mail.organisation_display_name),
        ("inviter_name", mail.inviter_display_name),
        ("application_name", mail.application_display_name),
        ("expires_at", expires_at),
    ];
    variables.extend(roles);
    if kind != MailKind::Expired {
        variables.extend([("personal_message", invitation.personal_message), ("link", mail.link)]);
    }
    let request = MailRequest {
        cause: message,
        link_end: invitation
            .expires_at
            .filter(|_| kind != MailKind::Expired)
            .as_ref()
            .and_then(api::time),
        organisation_id: invitation.organisation_id,
        organisation_path: mail.organisation_path,
        application_id: invitation.application_id,
        about: MailTopic::Invitation {
            id: invitation.id,
            issue,
            invitee_id: invitation.invitee_id,
        },
        recipient,
        name,
        reply_to: mail.reply_to,
        template,
        locale,
        variables,
        english_roles,
        group: Some(group),
    };
    deliver(mailer, auth, turn, request).await
}

/// Returns true if the event is marked as superseded: its email was cancelled before the event was published.
pub(super) fn is_superseded(message: &Message) -> bool {
    // `superseded` has the same protobuf field number in all four events, so any of them decodes as this type.
    KEYS.contains(&message.routing_key.as_str())
        && InvitationCreated::decode(message.payload.as_slice()).is_ok_and(|it| it.superseded)
}

/// The contents of an event about an invitation.
struct InvitationEvent {
    invitation_id: Uuid,
    /// Which of the invitation's links the event is about. The first link is 1, and each resend adds one.
    issue: i32,
    kind: MailKind,
}

/// The purpose of an email.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum MailKind {
    Link,
    Reminder,
    Expired,
}

fn decode(message: &Message) -> Result<InvitationEvent, HandlerError> {
    let payload = message.payload.as_slice();
    let (invitation_id, issue, kind) = match message.routing_key.as_str() {
        api::events::INVITATION_CREATED => {
            let event =
                InvitationCreated::decode(payload).map_err(|_| HandlerError::unreadable())?;
            (event.invitation_id, event.issue, MailKind::Link)
        }
        api::events::INVITATION_REISSUED => {
            let event =
                InvitationReissued::decode(payload).map_err(|_| HandlerError::unreadable())?;
            (event.invitation_id, event.issue, MailKind::Link)
        }
        api::events::INVITATION_REMINDED => {
            let event =
                InvitationReminded::decode(payload).map_err(|_| HandlerError::unreadable())?;
            (event.invitation_id, event.issue, MailKind::Reminder)
        }
        api::events::INVITATION_EXPIRED => {
            let event =
                InvitationExpired::decode(payload).map_err(|_| HandlerError::unreadable())?;
            (event.invitation_id, event.issue, MailKind::Expired)
        }
        _ => return Err(HandlerError::unreadable()),
    };
    let invitation_id = parse_id(&invitation_id).map_err(|_| HandlerError::unreadable())?;
    Ok(InvitationEvent { invitation_id, issue, kind })
}

#[cfg(test)]
mod tests {
    use std::{collections::VecDeque, time::Duration};

    use api::{
        identity::v1::User,
        notification::v1::{AttemptOutcome, RenderMailResponse, Sender},
        organisation::v1::AccessRequestMail,
    };
    use mail_parser::MessageParser;
    use tonic::Code;

    use super::*;
    use crate::testing::{ATTACKS, TestService, World, assert_is_one_clean_mail};

    #[tokio::test(flavor = "multi_thread")]
    async fn an_invitation_names_the_application_role_and_the_reply_address() {
        let mut world = World::default();
        let invitation = world.mail.invitation.as_mut().unwrap();
        invitation.application_role_display_names = vec!["Teacher".to_owned()];
        world.mail.application_display_name = "Studio".to_owned();
        world.mail.reply_to = "grace@example.com".to_owned();
        world.rendered.sender =
            Some(Sender { reply_to: "help@abc.example".to_owned(), ..Default::default() });
        let fixture = TestService::set(world).await;
        assert_eq!(fixture.consume(fixture.event()).await, Ok(()));
        assert_eq!(fixture.consume(fixture.reminder()).await, Ok(()));
        let roles = "Teacher in der Anwendung Studio; Genehmiger, Mitglied in der Organisation ABC Holdings";
        for index in [0, 1] {
            assert_eq!(fixture.world().filled[index].variables["roles"], roles);
        }
        let mails = fixture.sink.mails();
        let mail = MessageParser::default().parse(&mails[0].raw).unwrap();
        let reply_to = mail.reply_to().and_then(|it| it.first()).unwrap();
        assert_eq!(reply_to.address(), Some("grace@example.com"));
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn the_language_of_the_account_stands_in_but_is_not_recorded() {
        for (named, written) in [("", "fr"), ("en", "en")] {
            let mut world = World::default();
            let invitation = world.mail.invitation.as_mut().unwrap();
            invitation.locale = "en".to_owned();
            invitation.is_locale_unset = named.is_empty();
            world.user.locale = "fr".to_owned();
            let fixture = TestService::set(world).await;
            assert_eq!(fixture.consume(fixture.event()).await, Ok(()));
            let world = fixture.world();
            assert_eq!([&world.claims[0].locale, &world.filled[0].locale], [named, written]);
        }
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn a_repeated_event_sends_one_mail_to_the_invitee() {
        let fixture = TestService::set(World::default()).await;
        let event = fixture.event();
        for _ in 0..3 {
            assert_eq!(fixture.consume(event.clone()).await, Ok(()));
        }
        let mails = fixture.sink.mails();
        assert_eq!(mails.len(), 1);
        assert_eq!(fixture.world().recorded, [(AttemptOutcome::Sent, String::new())]);
        let raw = String::from_utf8(mails[0].raw.clone()).unwrap();
        assert_eq!(raw.matches("Content-Transfer-Encoding: quoted-printable\r\n").count(), 2);

        let mail = MessageParser::default().parse(&mails[0].raw).unwrap();
        let to = mail.to().and_then(|to| to.first()).unwrap();
        assert_eq!((to.name(), to.address()), (Some("Ada Lovelace"), Some("ada@example.com")));
        let from = mail.from().and_then(|from| from.first()).unwrap();
        assert_eq!((from.name(), from.address()), (Some("Usher"), Some("usher@platform.example")));
        assert_eq!(mail.subject(), Some("Grace Hopper invites you"));
        let text = "Hello Ada,\n\nopen https://usher.example/invitations/token";
        assert_eq!(mail.body_text(0).unwrap().replace("\r\n", "\n").trim_end(), text);
        assert_eq!(mail.body_html(0).unwrap().trim_end(), "<p>Hello Ada</p>");
        assert_eq!(mail.date().unwrap().to_rfc3339(), "2026-06-01T12:00:00Z");
        assert_eq!(mail.message_id(), Some(format!("delivery-{}@usher", event.id).as_str()));
        let automatic = mail.headers().get("Auto-Submitted").unwrap();
        assert_eq!(automatic.raw_value().trim_ascii(), b"auto-generated");
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn an_invitee_is_not_greeted_by_another_tenants_name() {
        let fixture = TestService::set(World::default()).await;
        fixture.world().user.set_status(UserStatus::Invited);
        fixture.world().user.display_name = "Foreign".to_owned();
        fixture.consume(fixture.event()).await.unwrap();
        assert_ne!(fixture.world().filled[0].variables["recipient_name"], "Foreign");
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn the_template_gets_the_data_of_the_invitation() {
        let fixture = TestService::set(World::default()).await;
        fixture.consume(fixture.event()).await.unwrap();
        fixture.world().user = User {
            status: UserStatus::Active.into(),
            display_name: "Ada".to_owned(),
            ..Default::default()
        };
        fixture.consume(fixture.event()).await.unwrap();
        let filled = fixture.world().filled.clone();
        let variable = |index: usize, name: &str| filled[index].variables[name].clone();
        assert_eq!(filled[0].template, "invitation-new-user");
        assert_eq!(filled[1].template, "invitation-existing-user");
        assert_eq!(filled[0].locale, "de-AT");
        assert_eq!(variable(0, "recipient_name"), "Ada Lovelace");
        assert_eq!(variable(1, "recipient_name"), "Ada");
        assert_eq!(variable(0, "organisation_name"), "ABC Holdings");
        assert_eq!(variable(0, "inviter_name"), "Grace Hopper");
        assert_eq!(variable(0, "roles"), "Genehmiger, Mitglied");
        assert_eq!(filled[0].english_variables["roles"], "Approver, Member");
        assert_eq!(variable(0, "organisation_roles"), "Genehmiger, Mitglied");
        assert_eq!(filled[0].english_variables["organisation_roles"], "Approver, Member");
        assert_eq!(variable(0, "link"), "https://usher.example/invitations/token");
        assert_eq!(variable(0, "expires_at"), "2026-06-03T12:00:00Z");
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn the_template_gets_an_application_and_a_message_only_if_there_are_any() {
        let fixture = TestService::set(World::default()).await;
        fixture.consume(fixture.event()).await.unwrap();
        {
            let mut world = fixture.world();
            world.mail.application_display_name = "Payroll".to_owned();
            let invitation = world.mail.invitation.as_mut().unwrap();
            invitation.personal_message = "Welcome aboard.\nUntil Monday!".to_owned();
        }
        fixture.consume(fixture.event()).await.unwrap();
        let filled = fixture.world().filled.clone();
        for name in ["application_name", "personal_message"] {
            assert!(!filled[0].variables.contains_key(name), "{name}");
        }
        assert_eq!(filled[1].variables["application_name"], "Payroll");
        assert_eq!(filled[1].variables["personal_message"], "Welcome aboard.\nUntil Monday!");
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn new_and_existing_users_get_the_same_reminder_once() {
        let fixture = TestService::set(World::default()).await;
        for status in [UserStatus::Invited, UserStatus::Active] {
            fixture.world().user.status = status.into();
            let event = fixture.reminder();
            for _ in 0..2 {
                assert_eq!(fixture.consume(event.clone()).await, Ok(()));
            }
        }
        assert_eq!(fixture.sink.mails().len(), 2);
        let filled = fixture.world().filled.clone();
        assert_eq!(filled.len(), 2);
        for mail in filled {
            assert_eq!(mail.template, "invitation-reminder");
            assert_eq!(mail.variables["link"], "https://usher.example/invitations/token");
        }
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn only_a_reminder_says_how_to_stop_reminders() {
        let fixture = TestService::set(World::default()).await;
        let asked = fixture.request(AccessRequestMail::Asked);
        let reminded = fixture.request(AccessRequestMail::Reminded);
        for event in [fixture.event(), fixture.expired(), asked, fixture.reminder(), reminded] {
            assert_eq!(fixture.consume(event).await, Ok(()));
        }
        let mails = fixture.sink.mails();
        let heads = mails.iter().map(|mail| String::from_utf8(mail.raw.clone()).unwrap());
        // Each header must be in one piece in the raw email.
        let heads: Vec<_> = heads.map(|raw| format!("\r\n{raw}")).collect();
        let token = "t".repeat(70);
        let link = format!("\r\nList-Unsubscribe: <https://usher.example/unsubscribe/{token}>\r\n");
        let post = "\r\nList-Unsubscribe-Post: List-Unsubscribe=One-Click\r\n";
        for (head, is_reminder) in heads.iter().zip([false, false, false, true, true]) {
            assert_eq!(head.matches(&link).count(), usize::from(is_reminder), "{head}");
            assert_eq!(head.matches(post).count(), usize::from(is_reminder), "{head}");
            assert_eq!(head.contains("List-Unsubscribe"), is_reminder, "{head}");
        }
        assert_eq!(heads.len(), 5);
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn an_unsubscribe_link_cannot_break_out_of_its_header() {
        for attack in ATTACKS {
            let unsubscribe_url = format!("https://usher.example/before{attack}after");
            let fixture = TestService::set(World { unsubscribe_url, ..World::default() }).await;
            assert_eq!(fixture.consume(fixture.reminder()).await, Ok(()), "{attack:?}");
            let commands = fixture.sink.commands();
            let verbs: Vec<_> = commands.iter().map(|line| line.get(..4).unwrap()).collect();
            assert_eq!(verbs, ["EHLO", "MAIL", "RCPT", "DATA"], "{attack:?}");
            let raw = String::from_utf8(fixture.sink.mails()[0].raw.clone()).unwrap();
            for line in raw.split("\r\n") {
                assert!(!line.contains(['\r', '\n', '\0']), "{attack:?}: {line:?}");
                assert!(!line.starts_with("Bcc:"), "{attack:?}: {line:?}");
            }
        }
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn the_mail_about_an_expired_invitation_is_sent_once_and_has_no_link() {
        let fixture = TestService::set(World::default()).await;
        fixture.world().mail.link = String::new();
        let event = fixture.expired();
        for _ in 0..2 {
            assert_eq!(fixture.consume(event.clone()).await, Ok(()));
        }
        assert_eq!(fixture.sink.mails().len(), 1);
        let filled = fixture.world().filled.clone();
        assert_eq!(filled[0].template, "invitation-expired");
        let mut names: Vec<_> = filled[0].variables.keys().map(String::as_str).collect();
        names.sort_unstable();
        assert_eq!(names, ["expires_at", "inviter_name", "organisation_name", "recipient_name"]);
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn organisation_and_application_decide_the_template_and_the_sender() {
        let fixture = TestService::set(World::default()).await;
        let (root, child) = (Uuid::from_u128(7).to_string(), Uuid::from_u128(2).to_string());
        let application = Uuid::from_u128(8).to_string();
        {
            let mut world = fixture.world();
            world.mail.organisation_path = vec![root.clone(), child.clone()];
            world.mail.invitation.as_mut().unwrap().application_id = application.clone();
            world.request.organisation_path = vec![root.clone()];
            let request = world.request.access_request.as_mut().unwrap();
            request.application_id = application.clone();
            world.rendered.sender = Some(Sender {
                display_name: "ABC Holdings".to_owned(),
                reply_to: "help@abc.example".to_owned(),
                from_address: "people@abc.example".to_owned(),
            });
        }
        fixture.consume(fixture.event()).await.unwrap();
        fixture.consume(fixture.request(AccessRequestMail::Asked)).await.unwrap();
        let filled = fixture.world().filled.clone();
        assert_eq!(filled[0].organisation_path, [root.clone(), child]);
        assert_eq!(filled[1].organisation_path, [root]);
        assert!(filled.iter().all(|it| it.application_id == application));

        for mail in fixture.sink.mails() {
            let mail = MessageParser::default().parse(&mail.raw).unwrap();
            let from = mail.from().and_then(|from| from.first()).unwrap();
            assert_eq!(
                (from.name(), from.address()),
                (Some("ABC Holdings"), Some("people@abc.example"))
            );
            let reply_to = mail.reply_to().and_then(|to| to.first()).unwrap();
            assert_eq!(reply_to.address(), Some("help@abc.example"));
        }
        let senders = fixture.sink.commands().into_iter().filter(|line| line.starts_with("MAIL"));
        assert!(senders.into_iter().all(|line| line.contains("<people@abc.example>")));
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn outdated_invitations_and_erased_accounts_cause_no_mail() {
        let fixture = TestService::set(World::default()).await;
        for event in [fixture.event(), fixture.reminder()] {
            fixture.world().mail.superseded = true;
            assert_eq!(fixture.consume(event.clone()).await, Ok(()));
            fixture.world().mail.superseded = false;
            fixture.world().user.set_status(UserStatus::Disposed);
            assert_eq!(fixture.consume(event.clone()).await, Ok(()));
            // The delivery is withdrawn, so nobody waits for it.
            let withdrawn = std::mem::take(&mut fixture.world().withdrawn);
            let reasons = [WithdrawalReason::Superseded, WithdrawalReason::AccountClosed];
            assert_eq!(withdrawn, reasons.map(|reason| (event.id.to_string(), reason)));
        }
        fixture.world().mail.invitation.as_mut().unwrap().email.clear();
        assert_eq!(fixture.consume(fixture.expired()).await, Ok(()));
        assert!(fixture.sink.commands().is_empty());
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn an_invitee_who_has_the_offer_gets_a_link_but_no_reminder() {
        let fixture = TestService::set(World { has_offer: true, ..World::default() }).await;
        for event in [fixture.event(), fixture.reminder()] {
            assert_eq!(fixture.consume(event).await, Ok(()));
            assert_eq!(fixture.sink.mails().len(), 1);
        }
    }

    /// The inviter sees if the email was sent.
    #[tokio::test(flavor = "multi_thread")]
    async fn t18_an_inviter_does_not_learn_that_an_account_is_locked() {
        let fixture = TestService::set(World::default()).await;
        fixture.world().user.set_status(UserStatus::Suspended);
        for event in [fixture.event(), fixture.reminder(), fixture.expired()] {
            assert_eq!(fixture.consume(event).await, Ok(()));
        }
        assert_eq!(fixture.sink.mails().len(), 3);
        assert_eq!(fixture.world().filled[0].template, "invitation-existing-user");
        assert!(fixture.world().withdrawn.is_empty());
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn a_failed_withdrawal_is_retried() {
        let fixture = TestService::set(World::default()).await;
        fixture.world().mail.superseded = true;
        fixture.world().failures.insert("WithdrawDelivery", VecDeque::from([Code::Aborted]));
        let event = fixture.event();
        let refusal =
            HandlerError::Defer(Duration::from_secs(5), "WithdrawDelivery: Aborted".to_owned());
        assert_eq!(fixture.consume(event.clone()).await, Err(refusal));
        assert_eq!(fixture.consume(event).await, Ok(()));
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn the_event_of_a_deleted_invitation_is_dropped() {
        let fixture = TestService::set(World::default()).await;
        fixture.world().failures.insert("GetInvitationMail", VecDeque::from([Code::NotFound]));
        assert_eq!(fixture.consume(fixture.event()).await, Ok(()));
        assert_eq!(fixture.world().withdrawn.len(), 1);
        assert!(fixture.sink.commands().is_empty());
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn the_code_of_a_failed_call_decides_about_a_retry() {
        let fixture = TestService::set(World::default()).await;
        for (call, code, retried) in [
            ("IssueServiceToken", Code::Unavailable, true),
            ("IssueServiceToken", Code::NotFound, true),
            ("GetInvitationMail", Code::Unavailable, true),
            ("GetInvitationMail", Code::PermissionDenied, true),
            ("GetUser", Code::DeadlineExceeded, true),
            ("GetUser", Code::NotFound, false),
            ("ClaimDelivery", Code::Unavailable, true),
            ("ClaimDelivery", Code::InvalidArgument, false),
        ] {
            fixture.world().failures.insert(call, VecDeque::from([code]));
            let why = format!("{call}: {code:?}");
            let expected =
                if retried { HandlerError::Retry(why) } else { HandlerError::Reject(why) };
            assert_eq!(fixture.consume(fixture.event()).await, Err(expected));
        }
        assert!(fixture.sink.commands().is_empty());
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn an_undecodable_event_is_rejected() {
        let fixture = TestService::set(World::default()).await;
        let nameless = InvitationCreated { invitation_id: "7".to_owned(), ..Default::default() };
        for payload in [b"\xff\xff".to_vec(), Vec::new(), nameless.encode_to_vec()] {
            let refusal =
                fixture.consume(Message { payload, ..fixture.event() }).await.unwrap_err();
            assert_eq!(refusal, HandlerError::Reject("the event cannot be read".to_owned()));
        }
    }

    /// Tries every text that a person can type, with everything that could end a line or an email.
    #[tokio::test(flavor = "multi_thread")]
    async fn no_text_can_add_headers_or_smtp_commands() {
        for attack in ATTACKS {
            for long in ["", &"x".repeat(1_500)] {
                let mut world = World::default();
                let text = format!("before{attack}after{long}");
                let invitation = world.mail.invitation.as_mut().unwrap();
                invitation.display_name = text.clone();
                world.mail.organisation_display_name = text.clone();
                world.rendered = RenderMailResponse {
                    logo: Vec::new(),
                    language: String::new(),
                    subject: text.clone(),
                    text: text.clone(),
                    html: format!("<p>{text}</p>"),
                    sender: Some(Sender {
                        display_name: text.clone(),
                        reply_to: format!("{text}@abc.example"),
                        from_address: format!("{text}@abc.example"),
                    }),
                };
                let fixture = TestService::set(world).await;
                assert_eq!(fixture.consume(fixture.event()).await, Ok(()), "{attack:?}");
                assert_is_one_clean_mail(&fixture, attack);
            }
        }
    }
}
