//! Health checks of the identity providers and LDAP servers that are in use.
//!
//! Any visitor can make sign-ins fail. So the alert rests on these checks, and not on the count of failures.

use std::{collections::HashMap, time::Duration};

use api::identity::v1::DirectoryFailure::AnswerInvalid;
use db::DbErr;
use futures::future::join_all;
use kernel::{Time, Uuid};
use service::{Gauge, Timer};
use tokio::sync::Mutex;

use super::{
    failure::Failure,
    ldap::{self, LdapCause, LdapFailure, Matches},
    provider::Provider,
};
use crate::{Identity, entity::directory};

const PROBE_INTERVAL: Duration = Duration::from_secs(30);
/// Invalid tokens in a row from an SSO provider, above which it fails its health check.
const MAX_INVALID_TOKENS: u8 = 2;
/// The wait after an LDAP server has refused the password. More attempts would lock the account.
const BIND_BACKOFF: kernel::Duration = kernel::Duration::hours(1);

/// The `last_failure_at` that each healthy provider had at its check.
type Cleared = HashMap<Uuid, Time>;
/// The time at which an LDAP server refused the password, by the directory and its version.
type RefusedBinds = HashMap<(Uuid, i32), Time>;

#[derive(Default)]
struct State {
    cleared: Cleared,
    refused: RefusedBinds,
}

/// Returns the timer that measures `usher_directories`.
pub(crate) fn timer(identity: Identity) -> Timer {
    let gauge = Gauge::new(
        "usher_directories",
        "SSO providers and LDAP servers in use, by the result of their health check",
    );
    let state = (identity, gauge, Mutex::<State>::default());
    let timer = Timer::polling("identity.directory-probe", state, |(identity, gauge, state)| {
        Box::pin(async { measure(identity, gauge, &mut *state.lock().await).await.map(|()| false) })
    });
    timer.every(PROBE_INTERVAL)
}

async fn measure(identity: &Identity, gauge: &Gauge, state: &mut State) -> Result<(), DbErr> {
    let rows = directory::active().all(identity.database.read()).await?;
    let search = |row| ldap::find_people(identity, row, None);
    let (sso, ldap) = tokio::join!(
        probe_providers(identity, &rows, &mut state.cleared),
        probe_ldap(&rows, &mut state.refused, identity.clock.now(), search)
    );
    for (kind, results) in [("sso", sso), ("ldap", ldap)] {
        for (state, is_up) in [("up", true), ("down", false)] {
            let count = results.iter().filter(|it| **it == is_up).count();
            gauge.set(&[("kind", kind), ("state", state)], count as f64);
        }
    }
    Ok(())
}

/// Returns whether each provider is up, of those at which somebody has tried to sign in.
async fn probe_providers(
    identity: &Identity,
    rows: &[directory::Model],
    cleared: &mut Cleared,
) -> Vec<bool> {
    let used =
        rows.iter().filter(|it| it.has_address_claim.is_some() || it.last_failure_at.is_some());
    let used = Vec::from_iter(used);
    let outcomes = join_all(used.iter().map(|row| probe_provider(identity, row, cleared))).await;
    cleared.clear();
    for (row, outcome) in used.iter().zip(&outcomes) {
        match outcome {
            Ok(()) => cleared.extend(row.last_failure_at.map(|at| (row.id, at))),
            Err(Failure { reason, .. }) => {
                tracing::warn!(directory = %row.id, reason, "an SSO provider failed its health check");
            }
        }
    }
    outcomes.iter().map(Result::is_ok).collect()
}

async fn probe_provider(
    identity: &Identity,
    row: &directory::Model,
    cleared: &Cleared,
) -> Result<(), Failure> {
    let provider = Provider::discover(identity, row).await?;
    if identity.directories.invalid_tokens.get(&row.id).await > Some(MAX_INVALID_TOKENS) {
        return Err(Failure::new(AnswerInvalid, "its last tokens were all invalid"));
    }
    // The provider logs this test as an error. So it runs only after a failed sign-in, until it passes.
    if row.last_failure_at.as_ref() != cleared.get(&row.id) {
        provider.try_client().await?;
    }
    Ok(())
}

/// Returns whether each LDAP server is up, of those that an organisation may search.
async fn probe_ldap<'a, F: Future<Output = Result<Matches, LdapFailure>>>(
    rows: &'a [directory::Model],
    refused: &mut RefusedBinds,
    now: Time,
    search: impl Fn(&'a directory::Model) -> F,
) -> Vec<bool> {
    refused.retain(|_, at| now - *at < BIND_BACKOFF);
    let used =
        rows.iter().filter(|it| !it.ldap_url.is_empty() && !it.search_organisations.is_empty());
    let (waiting, due): (Vec<_>, Vec<_>) =
        used.partition(|it| refused.contains_key(&(it.id, it.version)));
    let outcomes = join_all(due.iter().copied().map(search)).await;
    for (row, outcome) in due.iter().zip(&outcomes) {
        if let Err(LdapFailure { cause, reason }) = outcome {
            tracing::warn!(directory = %row.id, reason, "an LDAP server failed its health check");
            if *cause == LdapCause::Credentials {
                refused.insert((row.id, row.version), now);
            }
        }
    }
    outcomes.iter().map(Result::is_ok).chain(waiting.iter().map(|_| false)).collect()
}

#[cfg(test)]
mod tests {
    use api::identity::v1::{DirectoryFailure, FinishDirectorySignInRequest};
    use testkit::{Signature, TestInfra};

    use super::*;
    use crate::{
        directories::pending_authorisation::PendingAuthorisation,
        testing::{TestService, staff},
    };

    testkit::on_both_databases!(
        an_outage_takes_a_provider_down_but_a_visitor_does_not,
        the_doctor_blames_the_provider_for_a_503,
        three_invalid_tokens_in_a_row_take_a_provider_down,
    );

    async fn an_outage_takes_a_provider_down_but_a_visitor_does_not(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (issuer, _) = fixture.with_directory(false).await;
        let identity = Identity::open(&fixture.test_infra.infra, fixture.database.clone()).unwrap();
        let mut cleared = Cleared::new();
        let mut probe = async || {
            let rows = directory::all(fixture.database.read()).await.unwrap();
            probe_providers(&identity, &rows, &mut cleared).await
        };
        assert!(probe().await.is_empty(), "it is not in use yet");
        let request = fixture.sso_callback(&issuer).await;
        let wrong = FinishDirectorySignInRequest { code: "wrong".to_owned(), ..request };
        fixture.come_back(wrong).await.unwrap();
        assert_eq!(probe().await, [true]);

        issuer.set_token_outage(Some(""));
        assert_eq!(probe().await, [true], "the token endpoint is left alone");
        fixture.pass(kernel::Duration::seconds(1));
        fixture.sign_in_at(&issuer, staff()).await;
        assert_eq!([probe().await, probe().await], [[false], [false]]);
        issuer.set_token_outage(None);
        assert_eq!(probe().await, [true]);
        issuer.go_away();
        identity.directories.metadata.invalidate_all();
        assert_eq!(probe().await, [false]);
    }

    #[tokio::test]
    async fn a_refused_ldap_password_is_tried_again_after_a_change_or_an_hour() {
        let mut refused = RefusedBinds::new();
        // A healthy server that counts as down shows that no bind was tried.
        for (minute, version, cause, is_up) in [
            (0, 1, Some(LdapCause::Outage), false),
            (0, 1, None, true),
            (0, 1, Some(LdapCause::Credentials), false),
            (59, 1, None, false),
            (59, 2, None, true),
            (60, 1, None, true),
        ] {
            let now = Time::default() + kernel::Duration::minutes(minute);
            let row = directory::Model {
                version,
                ldap_url: "ldaps://dc.example".to_owned(),
                search_organisations: Uuid::max().to_string(),
                ..Default::default()
            };
            let search =
                |_| async move { cause.map_or(Ok(Matches::default()), |it| Err(it.because(""))) };
            assert_eq!(probe_ldap(&[row], &mut refused, now, search).await, [is_up], "{minute}");
        }
    }

    async fn three_invalid_tokens_in_a_row_take_a_provider_down(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (issuer, _) = fixture.with_directory(false).await;
        let identity = Identity::open(&fixture.test_infra.infra, fixture.database.clone()).unwrap();
        let row = directory::all(fixture.database.read()).await.unwrap().remove(0);
        for (signature, is_up) in [
            (Signature::OtherKey, true),
            (Signature::None, true),
            (Signature::OtherKey, false),
            (Signature::Genuine, true),
        ] {
            issuer.answer_with(staff(), signature);
            let answer = fixture.sso_callback(&issuer).await;
            let pending =
                PendingAuthorisation::take(&identity, &answer.state, &answer.browser_token).await;
            let provider = Provider::discover(&identity, &row).await.unwrap();
            let _ = provider.identify(&pending.unwrap(), answer.code).await;
            assert_eq!(probe_provider(&identity, &row, &Cleared::new()).await.is_ok(), is_up);
        }
    }

    async fn the_doctor_blames_the_provider_for_a_503(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (issuer, _) = fixture.with_directory(false).await;
        for body in ["", "<h1>Maintenance</h1>", r#"{"error":"temporarily_unavailable"}"#] {
            issuer.set_token_outage(Some(body));
            let all = crate::check_all_directories(&fixture.test_infra.infra).await.unwrap();
            let failed = all[0].1.iter().find(|it| !it.ok).unwrap();
            assert!(
                failed.message.contains("503") && !failed.hint.contains("secret"),
                "{failed:?}"
            );
            let answer = fixture.sign_in_at(&issuer, staff()).await;
            assert_eq!(answer.failure(), DirectoryFailure::Unavailable);
        }
    }
}
