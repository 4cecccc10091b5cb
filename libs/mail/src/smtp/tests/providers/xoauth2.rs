//! Microsoft 365 with OAuth: the token endpoint of Entra ID, and the login at Exchange Online.

use kernel::ManualClock;
use testkit::HttpSink;

use super::*;

const HELLO: Step = ("EHLO", "250-a1.outlook.office365.com Hello\r\n250 AUTH LOGIN XOAUTH2");
/// Base64 of `user=usher^Aauth=Bearer eyJ0eXAi^A^A`.
const AUTH: &str = "AUTH XOAUTH2 dXNlcj11c2hlcgFhdXRoPUJlYXJlciBleUowZVhBaQEB";
const ACCEPTED: &[Step] = &[HELLO, (AUTH, "235 2.7.0 Authentication successful")];
const TOKEN: &str = r#"{"token_type":"Bearer","expires_in":3599,"access_token":"eyJ0eXAi"}"#;

/// Returns the transport and its token endpoint. Each connection loses its login after one email.
async fn microsoft(login: &'static [Step], clock: Clock) -> (Smtp, HttpSink) {
    let exchange = Provider { login, ..PROVIDERS[2] };
    let expired = ("MAIL", "530 5.7.57 Client not authenticated to send mail.");
    let url = exchange.listen(COMMANDS.into_iter().zip(exchange.mail).chain([expired])).await;
    let (entra, token_url) = HttpSink::start(&[]).await;
    let url = SmtpUrl::parse(&format!("{url}?client_id=app&token_url={token_url}")).unwrap();
    let options =
        SmtpOptions { http: Some(testkit::http::client()), max_idle: 1, ..Default::default() };
    (Smtp::open(&url, options, &clock).unwrap(), entra)
}

#[tokio::test]
async fn microsoft_365_gets_one_token_until_shortly_before_it_expires() {
    let clock = ManualClock::at(Clock::System.now());
    let (smtp, entra) = microsoft(ACCEPTED, Clock::Manual(clock.clone())).await;
    entra.answer(200, TOKEN);
    entra.answer(200, r#"{"expires_in":"3599","access_token":"eyJ0eXAi"}"#);
    let mail = mail("ada@example.com");
    for (minutes, requests) in [(0, 1), (50, 1), (6, 2), (50, 2)] {
        clock.advance(kernel::Duration::minutes(minutes));
        smtp.send(&mail).await.unwrap();
        assert_eq!(entra.got().len(), requests);
    }
    let form = "grant_type=client_credentials&client_id=app&client_secret=secret\
                &scope=https%3A%2F%2Foutlook.office365.com%2F.default";
    assert_eq!(entra.first().await.body, form);
}

#[tokio::test]
async fn a_token_that_exchange_refuses_is_not_used_again() {
    let refused = &[HELLO, (AUTH, "535 5.7.3 Authentication unsuccessful")];
    let (smtp, entra) = microsoft(refused, Clock::System).await;
    for requests in 1..=2 {
        entra.answer(200, TOKEN);
        let error = smtp.log_in().await.unwrap_err();
        assert!(matches!(&error, MailError::Delayed(it) if it.is_about_account()), "{error}");
        assert_eq!(entra.got().len(), requests);
    }
}

#[tokio::test]
async fn without_a_token_the_email_waits_and_the_error_names_the_cause() {
    let (smtp, entra) = microsoft(ACCEPTED, Clock::System).await;
    let wrong_secret = r#"{"error":"invalid_client","error_codes":[7000215],
        "error_description":"AADSTS7000215: Invalid client secret provided."}"#;
    for (status, body, cause) in [
        (401, wrong_secret, "invalid_client (AADSTS7000215)"),
        (503, "", "503"),
        (200, "<html>", "no access token"),
    ] {
        entra.answer(status, body);
        let sent = smtp.send(&mail("ada@example.com")).await;
        let Err(MailError::Delayed(reply)) = sent else { panic!("{sent:?}") };
        assert!(reply.words.contains(cause), "{reply}");
        assert_eq!(reply.is_about_account(), status == 401);
    }
}
