//! Sends emails about accounts, such as a password reset link. Event: `identity.account.mail.v1`.

use std::time::Duration;

use api::{
    identity::v1::{
        AccountMail, AccountMailDue, GetAccountMailRequest, GetAccountMailResponse,
        user_service_client::UserServiceClient,
    },
    notification::v1::{
        RenderMailRequest, RenderMailResponse, WithdrawalReason,
        template_service_client::TemplateServiceClient,
    },
};
use kernel::{EmailAddress, Uuid};
use languages::Languages;
use mail::SmsError;
use prost::Message as _;
use service::{Auth, HandlerError, Message};
use tokio::time::timeout;

use crate::{
    Mailer,
    attempt::{MailLocale, MailRequest, MailTopic, deliver},
    peers::{call_error, token_error, withdraw},
    turns::Turn,
};

/// The routing keys of the events that ask for these emails.
pub(crate) const KEYS: &[&str] = &[api::events::ACCOUNT_MAIL];

/// The call that returns the contents of the email.
const CALL: &str = "GetAccountMail";

/// The wait of an SMS for a free slot. It is short, because its code may be replaced meanwhile.
const SMS_SLOT_WAIT: Duration = Duration::from_secs(5);

/// The mark of a refused SMS outlasts its code.
const REFUSAL_MARK: Duration = Duration::from_secs(15 * 60);

/// Sends one email for each event, whatever crashes.
///
/// The identity service chooses the template and its variables. So a new kind of email changes nothing here. No
/// email is sent if its link no longer works, or if the account cannot sign in.
///
/// Event: `identity.account.mail.v1`.
pub(super) async fn account_mail(
    mailer: &Mailer,
    auth: Auth,
    turn: &Turn,
    message: &Message,
    only_to: Option<&str>,
) -> Result<(), HandlerError> {
    let request = decode(message)?;
    let mail = get_mail(mailer, auth.clone(), &request).await?;
    if mail.superseded {
        return withdraw(mailer, auth, message, WithdrawalReason::Superseded).await;
    }
    if only_to.is_some_and(|only| only != mail.recipient_email) {
        return withdraw(mailer, auth, message, WithdrawalReason::RecipientChanged).await;
    }
    if !mail.recipient_phone.is_empty() {
        return send_sms(mailer, auth, message, &request.subject_id, mail).await;
    }
    let recipient = EmailAddress::parse(&mail.recipient_email).map_err(|_| {
        HandlerError::Reject("the recipient's email address is not valid".to_owned())
    })?;
    let mut variables: Vec<_> =
        mail.variables.iter().map(|(name, text)| (&**name, text.clone())).collect();
    variables.push(("recipient_name", mail.recipient_display_name.clone()));
    variables.push(("account_email", mail.account_email));
    let request = MailRequest {
        cause: message,
        link_end: mail.variables.get("expires_at").and_then(|end| end.parse().ok()),
        // Accounts belong to the platform, not to an organisation.
        organisation_id: mail.organisation_path.last().cloned().unwrap_or_else(platform),
        organisation_path: mail.organisation_path,
        application_id: mail.application_id,
        about: MailTopic::User(mail.user_id),
        recipient,
        name: mail.recipient_display_name,
        reply_to: String::new(),
        template: &mail.template,
        // The identity service has already considered the account.
        locale: MailLocale::new(&mail.locale, ""),
        variables,
        english_roles: Vec::new(),
        group: None,
    };
    deliver(mailer, auth, turn, request).await
}

/// Sends a code that goes to a phone, without a turn. Returns false for any other event.
pub(super) async fn send_if_sms(mailer: &Mailer, message: &Message) -> Result<bool, HandlerError> {
    if !KEYS.contains(&message.routing_key.as_str()) {
        return Ok(false);
    }
    let request = decode(message)?;
    if !matches!(request.mail(), AccountMail::SignInCode | AccountMail::VerificationCode) {
        return Ok(false);
    }
    let auth = mailer.peers.own().await.map_err(|status| token_error(&status))?;
    let mail = get_mail(mailer, auth.clone(), &request).await?;
    if mail.superseded || mail.recipient_phone.is_empty() {
        return Ok(false);
    }
    send_sms(mailer, auth, message, &request.subject_id, mail).await.map(|()| true)
}

async fn get_mail(
    mailer: &Mailer,
    auth: Auth,
    request: &GetAccountMailRequest,
) -> Result<GetAccountMailResponse, HandlerError> {
    let mut client = UserServiceClient::new(mailer.peers.identity(auth));
    let answer = client.get_account_mail(request.clone()).await;
    Ok(answer.map_err(|status| call_error(CALL, &status))?.into_inner())
}

fn platform() -> String {
    Uuid::nil().to_string()
}

/// Sends an SMS, with the subject and the sender that the email would have.
///
/// There is no delivery that could tell whether it was sent. So after a crash, the same code can arrive
/// twice.
async fn send_sms(
    mailer: &Mailer,
    auth: Auth,
    message: &Message,
    ticket: &str,
    mail: GetAccountMailResponse,
) -> Result<(), HandlerError> {
    let Some(sms) = &mailer.sms else {
        return Err(HandlerError::Reject("no SMS gateway is configured".to_owned()));
    };
    let busy = |_| HandlerError::Defer(Duration::ZERO, "the SMS gateway is busy".to_owned());
    let _slot = timeout(SMS_SLOT_WAIT, mailer.sms_slots.acquire()).await.map_err(busy)?;
    let code = mail.variables.get("code").cloned().unwrap_or_default();
    let request = RenderMailRequest {
        template: mail.template,
        locale: mail.locale,
        organisation_id: mail.organisation_path.last().cloned().unwrap_or_else(platform),
        variables: mail.variables,
        organisation_path: mail.organisation_path,
        application_id: mail.application_id,
        ..Default::default()
    };
    let mut client = TemplateServiceClient::new(mailer.peers.notification(auth));
    let answer = client.render_mail(request).await;
    let rendered = answer.map_err(|status| call_error("RenderMail", &status))?.into_inner();
    let text = sms_text(&code, rendered, mailer.languages, &mail.code_host);
    let outcome = sms.send(message.id, &mail.recipient_phone, &text).await;
    mailer.note_server("sms-gateway", matches!(outcome, Ok(()) | Err(SmsError::Refused(_))));
    // The mark tells the page that waits for the code. A failure of the cache must not repeat the SMS.
    let mark = service::refused_sms(ticket);
    let _ = match outcome {
        Ok(()) => mailer.cache.clear(&mark).await,
        Err(SmsError::Refused(_) | SmsError::AccountRefused(_)) => {
            mailer.cache.mark(&mark, REFUSAL_MARK).await
        }
        Err(SmsError::Delayed(..)) => Ok(()),
    };
    match outcome {
        Ok(()) => Ok(()),
        Err(error @ SmsError::Delayed(_, retry_after)) => {
            Err(HandlerError::retry(message, retry_after, error.to_string()))
        }
        Err(error @ SmsError::AccountRefused(_)) => Err(HandlerError::Retry(error.to_string())),
        Err(error @ SmsError::Refused(_)) => Err(HandlerError::Reject(error.to_string())),
    }
}

/// Writes an SMS. Its last line binds the code to a site, so that phones offer it only there (WICG, "Origin-bound
/// one-time codes delivered via SMS").
fn sms_text(code: &str, email: RenderMailResponse, languages: &Languages, host: &str) -> String {
    let RenderMailResponse { subject, sender, language, .. } = email;
    let sender = sender.unwrap_or_default().display_name;
    // The warning follows the subject's language.
    let warning =
        languages.find_or_default(&language).text("sms-warning", &[("sender", sender.as_str())]);
    // One character outside GSM 03.38 cuts an SMS from 160 characters to 70. Typography is not worth that.
    let words =
        format!("{subject}\n{warning}").replace(['\u{a0}', '\u{202f}'], " ").replace('’', "'");
    format!("{code}: {words}\n\n@{host} #{code}")
}

fn decode(message: &Message) -> Result<GetAccountMailRequest, HandlerError> {
    let event = AccountMailDue::decode(message.payload.as_slice())
        .map_err(|_| HandlerError::unreadable())?;
    match event.mail() {
        // The kind may come from a later version of the identity service.
        AccountMail::Unspecified => Err(HandlerError::Retry(
            "this version of the mailer does not know the email".to_owned(),
        )),
        _ => {
            let AccountMailDue { mail, subject_id } = event;
            Ok(GetAccountMailRequest { mail, subject_id })
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::{HashMap, VecDeque};

    use api::notification::v1::Sender;
    use tonic::Code;

    use super::*;
    use crate::testing::{TestService, World};

    #[tokio::test(flavor = "multi_thread")]
    async fn a_repeated_event_sends_one_mail_as_the_identity_service_wants_it() {
        let fixture = TestService::set(World::default()).await;
        let event = fixture.account(AccountMail::PasswordReset);
        for _ in 0..3 {
            assert_eq!(fixture.consume(event.clone()).await, Ok(()));
        }
        assert_eq!(fixture.sink.mails().len(), 1);
        let claim = fixture.world().claims[0].clone();
        let filled = fixture.world().filled[0].clone();
        assert_eq!(claim.user_id, Uuid::from_u128(3).to_string());
        assert_eq!(claim.organisation_id, Uuid::nil().to_string());
        assert_eq!((&*filled.template, &*filled.locale), ("password-reset", "de"));
        let given = [
            ("link", "https://usher.example/x"),
            ("recipient_name", "Ada Lovelace"),
            ("account_email", "ada@work.example"),
        ];
        let given = given.map(|(name, text)| (name.to_owned(), text.to_owned()));
        assert_eq!(filled.variables, HashMap::from(given));
    }

    #[test]
    fn an_sms_names_its_sender_warns_and_ends_with_its_site() {
        let text = |template_language: &str| {
            let email = RenderMailResponse {
                subject: "Your\u{a0}code".to_owned(),
                sender: Some(Sender {
                    display_name: "Northfield".to_owned(),
                    ..Default::default()
                }),
                language: template_language.to_owned(),
                ..Default::default()
            };
            sms_text("482916", email, Languages::built_in(), "id.example")
        };
        let english = "482916: Your code\nDo not share it. Northfield will never ask for it.\n\n\
                       @id.example #482916";
        assert_eq!(text("it"), english);
        assert_eq!(text("en"), english);
        assert!(text("de").contains("nicht weiter. Northfield fragt"));
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn a_link_that_no_longer_works_is_not_mailed() {
        let fixture = TestService::set(World::default()).await;
        fixture.world().failures.insert(CALL, VecDeque::from([Code::Unavailable]));
        let event = fixture.account(AccountMail::PasswordReset);
        let why = format!("{CALL}: Unavailable");
        assert_eq!(fixture.consume(event.clone()).await, Err(HandlerError::Retry(why)));
        fixture.world().account_mail =
            GetAccountMailResponse { superseded: true, ..Default::default() };
        assert_eq!(fixture.consume(event).await, Ok(()));
        assert_eq!(fixture.world().withdrawn[0].1, WithdrawalReason::Superseded);
        let unknown = fixture.account(AccountMail::Unspecified);
        assert!(matches!(fixture.consume(unknown).await, Err(HandlerError::Retry(_))));
        assert!(fixture.sink.commands().is_empty());
    }
}
