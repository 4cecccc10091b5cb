//! Keycloak, webhooks, SMS and MFA. A failure that a tenant or a user can cause is only a warning.

use identity::MfaHealth;
use mail::{Sms, SmsError};
use organisation::FailingWebhook;
use service::{Infra, ProcessKind};

use super::{finding::Finding, servers::with_timeout, tables};

const DATABASE_HINT: &str = "check the database log";

pub(super) async fn check(infra: &Infra) -> Vec<Finding> {
    let (keycloak, webhooks, sms, mfa) =
        tokio::join!(keycloak(infra), webhooks(infra), sms(infra), mfa(infra));
    keycloak.into_iter().chain(webhooks).chain(sms).chain(mfa).collect()
}

/// Tests the realm and the application of the Keycloak service.
async fn keycloak(infra: &Infra) -> Option<Finding> {
    const OUTAGE_HINT: &str = "start Keycloak, or correct keycloak_url and keycloak_ca";
    if infra.settings.process_kind != ProcessKind::Keycloak {
        return None;
    }
    Some(match with_timeout(keycloak::check(infra)).await {
        Ok(Ok(())) => {
            Finding::good("keycloak", "the group, the roles and the application can be read")
        }
        Ok(Err(error)) => {
            let hint = match error.is::<keycloak::Outage>() {
                true => OUTAGE_HINT,
                false => {
                    "check the keycloak_* settings, and the permissions of both service accounts"
                }
            };
            Finding::bad("keycloak", format!("{error:#}"), hint)
        }
        Err(late) => Finding::bad("keycloak", late, OUTAGE_HINT),
    })
}

async fn webhooks(infra: &Infra) -> Vec<Finding> {
    if !tables::are_usable(&infra.settings, &organisation::TABLES).await {
        return Vec::new();
    }
    let warn = |FailingWebhook { application, since, error }| {
        let since = since.format("%Y-%m-%d %H:%M UTC");
        let message = format!("failing for application {application} since {since}: {error}");
        let hint = "tell its administrators; if many applications fail, check DNS and outbound connections";
        Finding::warning("webhooks", &message, hint)
    };
    match with_timeout(organisation::failing_webhooks(infra)).await {
        Ok(Ok(failing)) if failing.is_empty() => {
            vec![Finding::good("webhooks", "no endpoint is failing")]
        }
        Ok(Ok(failing)) => failing.into_iter().map(warn).collect(),
        Ok(Err(error)) => vec![Finding::bad("webhooks", error, DATABASE_HINT)],
        Err(late) => vec![Finding::bad("webhooks", late, DATABASE_HINT)],
    }
}

async fn sms(infra: &Infra) -> Option<Finding> {
    if !matches!(infra.settings.process_kind, ProcessKind::Mailer | ProcessKind::AllInOne) {
        return None;
    }
    Some(match infra.sms() {
        Ok(None) => Finding::good("sms", "off; to send codes by SMS, set sms_url"),
        Ok(Some(Sms::Mailbox(_))) => {
            Finding::good("sms", "stays in the mailbox; to send it, set sms_url")
        }
        Ok(Some(gateway)) => sms_gateway(&gateway).await,
        Err(error) => Finding::bad("sms", error, "check the CA certificates of this machine"),
    })
}

async fn sms_gateway(gateway: &Sms) -> Finding {
    match gateway.probe().await {
        Ok(()) => Finding::good(
            "sms",
            "the gateway is reachable; no SMS was sent, so only the mailer's log shows refusals",
        ),
        Err(SmsError::AccountRefused(why)) => {
            Finding::bad("sms", why, "correct the credentials in sms_url, or add credit")
        }
        Err(SmsError::Delayed(why, _) | SmsError::Refused(why)) => {
            Finding::bad("sms", why, "start the SMS gateway, or correct the host in sms_url")
        }
    }
}

async fn mfa(infra: &Infra) -> Option<Finding> {
    if !tables::are_usable(&infra.settings, &identity::TABLES).await {
        return None;
    }
    Some(match with_timeout(identity::check_mfa(infra)).await {
        Ok(Ok(MfaHealth { has_unreadable_apps: true, .. })) => Finding::bad(
            "mfa",
            "authenticator apps were set up with another secret_key, so their codes are refused",
            "add that key to earlier_secret_keys, or reset the MFA of their users",
        ),
        Ok(Ok(MfaHealth { locked_accounts: 0, .. })) => {
            Finding::good("mfa", "no unreadable authenticator apps, and no recent lockouts")
        }
        Ok(Ok(MfaHealth { locked_accounts, .. })) => Finding::warning(
            "mfa",
            &format!("accounts with a recent lockout: {locked_accounts}"),
            "if there are many, check this machine's clock; otherwise their passwords may be stolen",
        ),
        Ok(Err(error)) => Finding::bad("mfa", error, DATABASE_HINT),
        Err(late) => Finding::bad("mfa", late, DATABASE_HINT),
    })
}

#[cfg(test)]
mod tests {
    use testkit::HttpSink;

    use super::*;

    #[tokio::test]
    async fn the_sms_check_tells_an_outage_from_wrong_credentials_and_sends_no_sms() {
        for (answer, hint) in [("405 No", ""), ("401 No", "credentials"), ("503 No", "start")] {
            let (sink, url) = HttpSink::start(&[answer]).await;
            let finding =
                sms_gateway(&Sms::Gateway(url.parse().unwrap(), testkit::http::client())).await;
            assert!(finding.ok == hint.is_empty() && finding.hint.contains(hint), "{finding:?}");
            assert!(matches!(&sink.got()[..], [only] if only.head.starts_with("HEAD ")));
        }
    }
}
