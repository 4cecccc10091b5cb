//! A trial sign-in: the claims of a real token, and what a sign-in would do with them.

use api::identity::v1::{
    DirectoryFailure::{AddressUnverified, AnswerInvalid, Denied, NoAccount},
    DirectoryFinding, DirectoryTrial,
};
use kernel::Uuid;

use super::{
    claims::Claims,
    failure::Failure,
    findings::{address_hint, bad, failed_trial, good, missing_amr, warning},
    pending_authorisation::PendingAuthorisation,
    sign_in_account::{find_account, refuse_subject, unverified},
};
use crate::{
    Identity,
    authentication::sign_in::sso::linking::name_after_sso,
    entity::{directory, user},
    error::Error,
    sso_and_scim::domain_proofs,
};

/// Describes the provider's answer to a manager, whose session must still be open.
pub(super) async fn finish(
    identity: &Identity,
    row: &directory::Model,
    session: Uuid,
    person: Result<Claims, Failure>,
) -> Result<DirectoryTrial, Error> {
    identity.find_signed_in(session).await?.ok_or(Error::ChallengeInvalid)?;
    let person = person.and_then(|claims| refuse_subject(row, &claims).map_or(Ok(claims), Err));
    let claims = match person {
        Ok(claims) => claims,
        Err(Failure { cause, reason, .. }) => {
            // The owner may just have cancelled.
            if cause != Denied {
                directory::set_trial_failure(&identity.database, row.id, &reason).await?;
            }
            return Ok(DirectoryTrial {
                findings: vec![failed_trial(&reason)],
                ..Default::default()
            });
        }
    };
    // The draft may have got further domains since the trial began.
    domain_proofs::require_all(identity.database.read(), row).await?;
    let domains = row.domains(identity.database.read()).await?;
    let matched = find_account(identity, row, &PendingAuthorisation::default(), &claims).await?;
    let needs_proof = matched.as_ref().is_ok_and(|found| found.needs_proof);
    let user = matched.and_then(|it| {
        it.account.ok_or_else(|| Failure::new(NoAccount, "the person has no account"))
    });
    if claims.email.is_none() {
        let reason = unverified(row, &claims).reason;
        directory::set_trial_failure(&identity.database, row.id, &reason).await?;
    }
    let address = address(row, &claims, &domains);
    if address.ok && row.is_draft() {
        directory::pass_trial(&identity.database, row).await?;
    }
    // Without a usable address, only a linked account can be found.
    let account = (address.ok || user.is_ok()).then(|| account(row, user.as_ref(), needs_proof));
    let validity = match row.is_saml {
        true => {
            format!("the assertion is valid, and the person's lasting ID is {}", claims.subject)
        }
        false => "the ID token is valid".to_owned(),
    };
    let mut findings = vec![good("claims", validity), address];
    findings.extend(account);
    // A root's provider can claim any address at its domains, and must not learn an outsider's name.
    let named = user.as_ref().ok().filter(|user| row.root_id.is_none() || user.is_bound_to(row.id));
    findings.extend([name(&claims, named), mfa(row, &claims)]);
    Ok(DirectoryTrial { claims: claims.shown(), findings })
}

fn address(row: &directory::Model, claims: &Claims, domains: &[String]) -> DirectoryFinding {
    let why = || unverified(row, claims).reason;
    match &claims.email {
        None => bad("address", why(), address_hint(row)),
        Some(email) if !domains.iter().any(|it| it == email.domain()) => bad(
            "address",
            format!("{} is outside the directory's domains", email.as_str()),
            "add the domain, or sign in as another person",
        ),
        Some(email) if claims.is_verified == Some(true) => {
            good("address", format!("{} is verified", email.as_str()))
        }
        Some(email) => warning(
            "address",
            format!("{} is unverified: {}", email.as_str(), why()),
            address_hint(row),
        ),
    }
}

fn account(
    row: &directory::Model,
    user: Result<&user::Model, &Failure>,
    needs_proof: bool,
) -> DirectoryFinding {
    let is_outsider = match user {
        Ok(user) => !user.is_bound_to(row.id),
        Err(failure) => !matches!(failure.cause, NoAccount | AddressUnverified | AnswerInvalid),
    };
    match user {
        // A root learns only that the address is in use, as its mail would show.
        _ if row.root_id.is_some() && is_outsider => good(
            "account",
            "the address has an account, which may need its holder's proof or a vouch",
        ),
        Ok(user) => {
            let action = match user.status {
                _ if user.subject_at(row.id).is_some() => "open the linked account",
                user::Status::Invited => "activate the invited account",
                _ if user.is_platform_owner || !user.has_own_way_in() => "link the account",
                _ if !user.has_password => {
                    "link, and end the other sign-in methods of, the account"
                }
                _ => "link, and remove the password of, the account",
            };
            let proof = if needs_proof { ", once its holder has proved it" } else { "" };
            good("account", format!("a sign-in would {action} {}{proof}", user.email))
        }
        Err(Failure { cause: NoAccount, .. }) => good(
            "account",
            "the person has no account yet, and needs an invitation or self-registration",
        ),
        Err(Failure { cause: AddressUnverified, .. }) => warning(
            "account",
            "the sign-in page would refuse the person, whose address is not verified",
            "they can link through an invitation, or from their account's page",
        ),
        Err(Failure { reason, .. }) => warning(
            "account",
            format!("a sign-in would be refused: {reason}"),
            "check that account under Platform",
        ),
    }
}

fn name(claims: &Claims, user: Option<&user::Model>) -> DirectoryFinding {
    let Some(offered) = claims.name.as_ref().map(|it| it.display_name.as_str()) else {
        let hint = "let the identity provider send given_name and family_name";
        return warning("name", "the token has no name", hint);
    };
    match user.map(|it| name_after_sso(it, Some(offered))).filter(|it| *it != offered) {
        Some(kept) => good("name", format!("the name would stay {kept}, and not become {offered}")),
        None => good("name", format!("the name would be {offered}")),
    }
}

fn mfa(row: &directory::Model, claims: &Claims) -> DirectoryFinding {
    match (row.trusts_mfa, claims.has_mfa) {
        (false, _) => good("mfa", "trusts_mfa is off, so only Usher's own MFA counts"),
        (true, true) if row.is_saml => {
            good("mfa", "the assertion reports MFA, which counts as a strong factor")
        }
        (true, false) if row.is_saml => warning(
            "mfa",
            "the assertion reports no MFA, so only Usher's own MFA counts",
            "require MFA at the provider, and have it send multipleauthn, REFEDS MFA, or mfa in an attribute amr",
        ),
        (true, true) => good("mfa", "amr has mfa, which counts as a strong factor"),
        (true, false) if claims.has_amr() => warning(
            "mfa",
            "amr does not have mfa, so only Usher's own MFA counts",
            "require MFA for Usher at the identity provider",
        ),
        (true, false) => missing_amr(row),
    }
}
