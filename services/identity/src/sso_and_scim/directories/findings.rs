//! The tests of a directory, for `usher doctor` and for its page.

use api::identity::v1::{DirectoryFailure::Unavailable, DirectoryFinding};

use super::{
    ldap,
    provider::{Client, Provider, metadata::NO_SIGN_IN},
    saml_provider, secret_health, secrets,
};
use crate::{Identity, domain::issuer::IssuerKind, entity::directory};

pub(super) const PROVIDER_HINT: &str = "start the identity provider, let the identity service reach it, or add its CA certificate to authorities";
pub(super) const BROKER_HINT: &str = "check the issuer. A provider that has only OAuth 2.0, such as GitHub, cannot work without a broker such as Keycloak";
const CLIENT_HINT: &str = "correct client_id and client_secret; secrets of Entra ID expire";

/// Tests the provider, Usher's client there, the claims of the last sign-in, and the search.
pub(super) async fn examine(identity: &Identity, row: &directory::Model) -> Vec<DirectoryFinding> {
    let provider = async {
        match row.is_saml {
            true => saml_provider::findings::examine(identity, row).await,
            false => examine_client(identity, row.into()).await,
        }
    };
    let (mut findings, search) = tokio::join!(provider, search(identity, row));
    findings.push(claims(row));
    if row.trusts_mfa && row.has_amr_claim == Some(false) {
        findings.push(missing_amr(row));
    }
    findings.extend(search);
    findings
}

/// Tests a provider, Usher's client there, and the expiry date of its secret.
pub(crate) async fn examine_client(
    identity: &Identity,
    client: Client<'_>,
) -> Vec<DirectoryFinding> {
    let mut findings = sign_in(identity, client).await;
    if secret_health::is_expiring(client, identity.clock.now()) {
        findings.push(warning(
            "client",
            format!("the client secret's expiry date is {}", client.client_secret_expires_on),
            "create a new secret at the provider; save it with its client_secret_expires_on",
        ));
    }
    findings
}

async fn sign_in(identity: &Identity, client: Client<'_>) -> Vec<DirectoryFinding> {
    if client.issuer.is_empty() {
        return vec![bad(
            "provider",
            "the draft has no provider yet",
            "enter its issuer and client",
        )];
    }
    let provider = match Provider::rediscover(identity, client).await {
        Ok(provider) => provider,
        Err(failure) if failure.reason.starts_with(NO_SIGN_IN) => {
            return vec![bad("provider", failure.reason, BROKER_HINT)];
        }
        Err(failure) => return vec![bad("provider", failure.reason, PROVIDER_HINT)],
    };
    let has_secret = secrets::decrypt(identity, client.id, client.client_secret).is_ok();
    let finding = match provider.try_client().await {
        Ok(()) if client.is_secret_refused => bad(
            "client",
            "the identity provider has refused the client secret in a sign-in (invalid_client)",
            CLIENT_HINT,
        ),
        Ok(()) => good("client", "the client secret was not refused; only a sign-in proves it"),
        Err(failure) if failure.cause == Unavailable && has_secret => {
            return vec![bad("provider", failure.reason, PROVIDER_HINT)];
        }
        Err(failure) => bad("client", failure.reason, CLIENT_HINT),
    };
    let mut findings =
        vec![good("provider", "the provider answers, and publishes its keys"), finding];
    findings.extend(provider.find_mismatches());
    findings
}

fn claims(row: &directory::Model) -> DirectoryFinding {
    if !row.trial_failure.is_empty() {
        return failed_trial(&row.trial_failure);
    }
    let kind = IssuerKind::of(row.issuer()).unwrap_or(IssuerKind::Standard);
    let claim = kind.address_claim();
    let failure = row.last_failure_at.map(|at| {
        format!(
            "; a sign-in last failed at {}: {}",
            at.format("%Y-%m-%d %H:%M UTC"),
            row.last_failure
        )
    });
    let failure = failure.unwrap_or_default();
    match row.has_address_claim {
        Some(_) if row.is_saml => good("claims", format!("a valid assertion has arrived{failure}")),
        None if row.is_saml => warning(
            "claims",
            format!("no valid assertion has arrived yet{failure}"),
            "make a trial sign-in on the directory's page",
        ),
        Some(true) => good("claims", format!("the last token had {claim}{failure}")),
        Some(false) if row.issuer().trim_end_matches('/').ends_with("/adfs") => warning(
            "claims",
            format!("AD FS verifies no address{failure}"),
            "people link through an invitation, or from their account's page",
        ),
        Some(false) => bad(
            "claims",
            format!(
                "the last token had no {claim}, so only links and passwords can link accounts{failure}"
            ),
            address_hint(row),
        ),
        None => warning(
            "claims",
            format!("no token has arrived yet; it will need {claim}{failure}"),
            "make a trial sign-in on the directory's page",
        ),
    }
}

pub(super) fn address_hint(row: &directory::Model) -> &'static str {
    match IssuerKind::of(row.issuer()) {
        _ if row.is_saml => "let the identity provider send one address in the attribute email",
        Ok(IssuerKind::Entra) => {
            "add the optional claims email and xms_edov to the ID token of the app registration"
        }
        _ => "let the identity provider send email and email_verified for the scope email",
    }
}

pub(crate) fn failed_trial(reason: &str) -> DirectoryFinding {
    let hint = "correct the settings, and repeat the trial sign-in";
    bad("claims", format!("the trial sign-in failed: {reason}"), hint)
}

pub(super) fn missing_amr(row: &directory::Model) -> DirectoryFinding {
    let hint = match IssuerKind::of(row.issuer()) {
        Ok(IssuerKind::Entra) => {
            "add the optional claim amr to the ID token of the app registration"
        }
        Ok(IssuerKind::Google) => {
            "have Google verify the app, and enable the claim amr in its advanced settings"
        }
        _ => "let the identity provider put amr into the ID token",
    };
    warning("mfa", "the last token had no amr, so trusts_mfa had no effect", hint)
}

async fn search(identity: &Identity, row: &directory::Model) -> Option<DirectoryFinding> {
    if row.ldap_url.is_empty() {
        return None;
    }
    Some(match ldap::find_people(identity, row, None).await {
        Ok(found) if !found.people.is_empty() => {
            good("search", "the LDAP server answers, and finds people")
        }
        Ok(found) if found.has_more => bad(
            "search",
            "the LDAP server stops at a limit before it finds a person",
            "narrow ldap_base or ldap_filter",
        ),
        Ok(_) => bad(
            "search",
            "the LDAP server shows no person with an address at the domains",
            ldap::LdapCause::Settings.hint(),
        ),
        Err(failure) => bad("search", failure.reason, failure.cause.hint()),
    })
}

pub(crate) fn good(check: &str, message: impl Into<String>) -> DirectoryFinding {
    DirectoryFinding {
        check: check.to_owned(),
        ok: true,
        message: message.into(),
        hint: String::new(),
    }
}

pub(super) fn bad(check: &str, message: impl Into<String>, hint: &str) -> DirectoryFinding {
    DirectoryFinding { ok: false, hint: hint.to_owned(), ..good(check, message) }
}

pub(crate) fn warning(check: &str, message: impl Into<String>, hint: &str) -> DirectoryFinding {
    DirectoryFinding { ok: true, ..bad(check, message, hint) }
}
