//! Health checks of the identity providers and LDAP servers that are in use.
//!
//! Any visitor can make sign-ins fail. So the alert rests on these checks, and not on the count of failures.
//! A provider that has refused the client secret in a real sign-in is down, whatever its check says.
//!
//! Each round checks a bounded number of directories. The others keep their last result until their turn.

use std::{
    cmp::Reverse,
    collections::{HashMap, HashSet},
    time::Duration,
};

use api::identity::v1::DirectoryFailure::AnswerInvalid;
use db::DbErr;
use futures::future::join_all;
use kernel::{Time, Uuid};
use sea_orm::{
    ColumnTrait as _, ExprTrait as _, PaginatorTrait as _, QueryFilter as _, QuerySelect as _,
};
use service::{Gauge, Timer};
use tokio::sync::Mutex;

use super::{
    failure::Failure,
    ldap::{self, LdapCause, LdapFailure, Matches},
    provider::{Client, Provider},
    secret_health,
};
use crate::{
    Identity,
    entity::{
        directory::{self, Column},
        social_provider,
    },
};

const PROBE_INTERVAL: Duration = Duration::from_secs(30);
/// Internal: directories whose health one process checks every 30 seconds.
const MAX_PROBES: usize = 100;
/// Invalid tokens in a row from an SSO provider, above which it fails its health check.
const MAX_INVALID_TOKENS: u8 = 2;
/// The wait after an LDAP server has refused the password. More attempts would lock the account.
const BIND_BACKOFF: kernel::Duration = kernel::Duration::hours(1);

/// The time at which an LDAP server refused the password, by the directory and its version.
type RefusedBinds = HashMap<(Uuid, i32), Time>;

#[derive(Default)]
struct State {
    round: u64,
    checks: HashMap<Uuid, Check>,
    refused: RefusedBinds,
    /// The directories whose client secret is refused. Each round reads them all.
    refused_secrets: HashSet<Uuid>,
    /// The social providers are few, so each round checks them all.
    social: HashMap<Uuid, Check>,
}

impl State {
    /// Returns for each SSO provider in use whether it is up.
    fn providers(&self) -> impl Iterator<Item = bool> {
        let others = self.checks.iter().filter(|(id, _)| !self.refused_secrets.contains(*id));
        others.filter_map(|(_, it)| it.is_sso_up).chain(self.refused_secrets.iter().map(|_| false))
    }
}

/// The last health check of a directory.
struct Check {
    round: u64,
    /// The directory's `last_failure_at` at that time.
    failure_at: Option<Time>,
    /// `None` if nobody has tried to sign in.
    is_sso_up: Option<bool>,
    /// `None` if no organisation may search.
    is_ldap_up: Option<bool>,
}

/// Returns the timer that measures `usher_directories` and `usher_directory_secrets_expiring`.
pub(crate) fn timer(identity: Identity) -> Timer {
    let gauge = Gauge::new(
        "usher_directories",
        "SSO providers, social providers and LDAP servers in use, by the result of their health check",
    );
    let expiring = Gauge::new(
        "usher_directory_secrets_expiring",
        "Directories and social providers whose client secret or uploaded certificate expires within 30 days, or has expired",
    );
    let state = (identity, gauge, expiring, Mutex::<State>::default());
    let timer =
        Timer::polling("identity.directory-probe", state, |(identity, gauge, expiring, state)| {
            Box::pin(async {
                measure(identity, gauge, expiring, &mut *state.lock().await).await.map(|()| false)
            })
        });
    timer.every(PROBE_INTERVAL)
}

async fn measure(
    identity: &Identity,
    gauge: &Gauge,
    expiring: &Gauge,
    state: &mut State,
) -> Result<(), DbErr> {
    let database = identity.database.read();
    let now = identity.clock.now();
    let social = social_provider::active().all(database).await?;
    let due = directory::watched().filter(secret_health::expiring(now)).count(database).await?;
    let social_due =
        social.iter().filter(|it| secret_health::is_expiring(Client::from(*it), now)).count();
    expiring.set(&[], due as f64 + social_due as f64);
    run_round(identity, state).await?;
    check_social(identity, &social, state).await;
    for (label, is_up) in [("up", Some(true)), ("down", Some(false))] {
        let sso = state.providers().filter(|it| Some(*it) == is_up).count();
        let ldap = state.checks.values().filter(|it| it.is_ldap_up == is_up).count();
        gauge.set(&[("kind", "sso"), ("state", label)], sso as f64);
        gauge.set(&[("kind", "ldap"), ("state", label)], ldap as f64);
        let social = state.social.values().filter(|it| it.is_sso_up == is_up).count();
        gauge.set(&[("kind", "social"), ("state", label)], social as f64);
    }
    Ok(())
}

async fn run_round(identity: &Identity, state: &mut State) -> Result<(), DbErr> {
    let State { round, checks, refused, refused_secrets, social: _ } = state;
    let database = identity.database.read();
    let marked = directory::watched().filter(Column::IsSecretRefused.eq(true)).select_only();
    *refused_secrets =
        HashSet::from_iter(marked.column(Column::Id).into_tuple::<Uuid>().all(database).await?);
    let has_sso = Column::HasAddressClaim.is_not_null().or(Column::LastFailureAt.is_not_null());
    let has_ldap = Column::LdapUrl.ne("").and(Column::SearchOrganisations.ne(""));
    let in_use = directory::watched().filter(has_sso.or(has_ldap)).select_only();
    let in_use = in_use.columns([Column::Id, Column::LastFailureAt]).into_tuple();
    let in_use: HashMap<Uuid, Option<Time>> = HashMap::from_iter(in_use.all(database).await?);
    checks.retain(|id, _| in_use.contains_key(id));

    let rows =
        directory::watched().filter(Column::Id.is_in(due(in_use, checks))).all(database).await?;
    // The reading of a SAML provider's metadata has its own timer, and Usher makes no other call there.
    let check_sso = async |row: &directory::Model| match row.is_saml {
        true => Some(row.saml_metadata_failure.is_empty()),
        false => is_provider_up(identity, row.into(), checks.get(&row.id)).await,
    };
    let search = |row| ldap::probe(identity, row);
    let (sso, ldap) = tokio::join!(
        join_all(rows.iter().map(check_sso)),
        probe_ldap(&rows, refused, identity.clock.now(), search)
    );
    *round += 1;
    for (row, is_sso_up) in rows.iter().zip(sso) {
        let is_ldap_up = ldap.get(&row.id).copied();
        let check = Check { round: *round, failure_at: row.last_failure_at, is_sso_up, is_ldap_up };
        checks.insert(row.id, check);
    }
    Ok(())
}

/// Chooses the directories that have waited longest. `in_use` has the last failed sign-in of each.
///
/// Those that are down, or have a new failure, go first. They get only half of the places, so all others get a turn.
fn due(in_use: HashMap<Uuid, Option<Time>>, checks: &HashMap<Uuid, Check>) -> Vec<Uuid> {
    let mut queue = Vec::from_iter(in_use);
    queue.sort_by_cached_key(|(id, failure_at)| {
        (checks.get(id).map(|it| it.round), Reverse(*failure_at))
    });
    let urgent = queue.extract_if(.., |(id, failure_at)| {
        checks.get(id).is_some_and(|it| {
            it.failure_at != *failure_at || [it.is_sso_up, it.is_ldap_up].contains(&Some(false))
        })
    });
    let urgent = Vec::from_iter(urgent.take(MAX_PROBES / 2));
    urgent.into_iter().chain(queue).take(MAX_PROBES).map(|(id, _)| id).collect()
}

async fn check_social(identity: &Identity, rows: &[social_provider::Model], state: &mut State) {
    let last = std::mem::take(&mut state.social);
    let results =
        join_all(rows.iter().map(|row| is_provider_up(identity, row.into(), last.get(&row.id))))
            .await;
    for (row, is_up) in rows.iter().zip(results) {
        let is_sso_up = if row.is_secret_refused { Some(false) } else { is_up };
        let check = Check {
            round: state.round,
            failure_at: row.last_failure_at,
            is_sso_up,
            is_ldap_up: None,
        };
        state.social.insert(row.id, check);
    }
}

/// Checks a provider, if somebody has tried to sign in there.
async fn is_provider_up(
    identity: &Identity,
    client: Client<'_>,
    last: Option<&Check>,
) -> Option<bool> {
    if !client.has_sent_token && client.last_failure_at.is_none() {
        return None;
    }
    let outcome = probe_provider(identity, client, last).await;
    if let Err(Failure { reason, .. }) = &outcome {
        if client.social.is_some() {
            tracing::warn!(provider = %client.id, reason, "a social provider failed its health check");
        } else {
            tracing::warn!(directory = %client.id, reason, "an SSO provider failed its health check");
        }
    }
    Some(outcome.is_ok())
}

async fn probe_provider(
    identity: &Identity,
    client: Client<'_>,
    last: Option<&Check>,
) -> Result<(), Failure> {
    let provider = Provider::discover(identity, client).await?;
    if identity.directories.invalid_tokens.get(&client.id).await > Some(MAX_INVALID_TOKENS) {
        return Err(Failure::new(AnswerInvalid, "its last tokens were all invalid"));
    }
    // The provider logs this test as an error. So it runs only after a failed sign-in, until it passes.
    let cleared = last.filter(|it| it.is_sso_up == Some(true)).and_then(|it| it.failure_at);
    if client.last_failure_at != cleared {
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
) -> HashMap<Uuid, bool> {
    // A refusal lies in the future if the clock was ahead.
    refused.retain(|_, at| (now - *at).abs() < BIND_BACKOFF);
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
    let checked = due.iter().zip(&outcomes).map(|(row, outcome)| (row.id, outcome.is_ok()));
    checked.chain(waiting.iter().map(|row| (row.id, false))).collect()
}

#[cfg(test)]
mod tests {
    use api::identity::v1::{DirectoryFailure, FinishDirectorySignInRequest, SocialProviderPreset};
    use testkit::{Signature, TestInfra};

    use super::*;
    use crate::{
        sso_and_scim::directories::pending_authorisation::PendingAuthorisation,
        testing::{TestService, staff},
    };

    testkit::on_both_databases!(
        an_outage_takes_a_provider_down_but_a_visitor_does_not,
        the_doctor_blames_the_provider_for_a_503,
        a_refused_secret_is_down_until_a_sign_in,
        a_social_provider_is_checked_once_it_is_in_use,
        #[long_on_postgres]
        three_invalid_tokens_in_a_row_take_a_provider_down,
        health_checks_and_the_doctor_take_a_hundred_at_a_time,
    );

    async fn a_social_provider_is_checked_once_it_is_in_use(test_infra: TestInfra) {
        let fixture = TestService::without_jobs(test_infra).await;
        let (issuer, _) = fixture.with_social_provider(SocialProviderPreset::Microsoft).await;
        let identity = Identity::open(&fixture.test_infra.infra, fixture.database.clone()).unwrap();
        let row = social_provider::active().one(fixture.database.read()).await.unwrap().unwrap();
        let is_up = async |has_sent_token: bool, is_secret_refused: bool| {
            let rows =
                [social_provider::Model { has_sent_token, is_secret_refused, ..row.clone() }];
            let mut state = State::default();
            check_social(&identity, &rows, &mut state).await;
            state.social[&row.id].is_sso_up
        };
        assert_eq!(is_up(false, false).await, None);
        // Anybody can bring invalid tokens.
        issuer.answer_with(staff(), Signature::OtherKey);
        let provider = Provider::discover(&identity, Client::from(&row)).await.unwrap();
        let pending = PendingAuthorisation::default();
        for _ in 0..=MAX_INVALID_TOKENS {
            let (code, _) = issuer.visit(&provider.sign_in_url(&pending, "").unwrap());
            assert!(provider.identify(&pending, code).await.is_err());
        }
        assert_eq!(is_up(true, false).await, Some(true));
        assert_eq!(is_up(true, true).await, Some(false));
        issuer.go_away();
        identity.directories.metadata.invalidate_all();
        assert_eq!(is_up(true, false).await, Some(false));
    }

    async fn a_refused_secret_is_down_until_a_sign_in(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (issuer, _) = fixture.with_directory(false).await;
        let infra = &fixture.test_infra.infra;
        // Each check is that of another process, which has seen no sign-in.
        let expect_up = async |is_up: bool| {
            let identity = Identity::open(infra, fixture.database.clone()).unwrap();
            let mut state = State::default();
            run_round(&identity, &mut state).await.unwrap();
            assert_eq!(Vec::from_iter(state.providers()), [is_up]);
            let tested = crate::check_all_directories(infra).await.unwrap();
            assert_eq!(tested[0].1.iter().all(|it| it.ok), is_up, "{tested:?}");
        };
        issuer.set_secret_expired(true);
        fixture.sign_in_at(&issuer, staff()).await;
        expect_up(false).await;
        issuer.set_secret_expired(false);
        let request = fixture.sso_callback(&issuer).await;
        let wrong = FinishDirectorySignInRequest { code: "wrong".to_owned(), ..request };
        fixture.come_back(wrong).await.unwrap();
        expect_up(false).await;
        assert!(fixture.sign_in_at(&issuer, staff()).await.tokens.is_some());
        expect_up(true).await;
    }

    async fn health_checks_and_the_doctor_take_a_hundred_at_a_time(test_infra: TestInfra) {
        let fixture = TestService::without_jobs(test_infra).await;
        let ids = fixture.add_directories(210, |it| it.has_address_claim = Some(true)).await;
        let identity = Identity::open(&fixture.test_infra.infra, fixture.database.clone()).unwrap();
        let mut state = State::default();
        // All are down, and still the last one gets its turn.
        for known in [100, 150, 200, 210] {
            run_round(&identity, &mut state).await.unwrap();
            let checked = state.checks.values().filter(|it| it.round == state.round);
            assert_eq!((checked.count(), state.checks.len()), (100, known));
        }

        // A failed sign-in brings forward a healthy directory that has just had its turn.
        for (id, check) in &mut state.checks {
            check.is_sso_up = Some(true);
            check.round = u64::from(*id == ids[209]);
        }
        directory::set_failure(&fixture.database, ids[209], "", identity.clock.now())
            .await
            .unwrap();
        run_round(&identity, &mut state).await.unwrap();
        assert_eq!(state.checks[&ids[209]].is_sso_up, Some(false));

        let tested = crate::check_all_directories(&fixture.test_infra.infra).await.unwrap();
        let last = Vec::from_iter(tested[99..].iter().map(|(name, _)| name.as_str()));
        assert_eq!(last, ["Tenant 209", "110 more"]);
    }

    async fn an_outage_takes_a_provider_down_but_a_visitor_does_not(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (issuer, _) = fixture.with_directory(false).await;
        let identity = Identity::open(&fixture.test_infra.infra, fixture.database.clone()).unwrap();
        let mut state = State::default();
        let mut probe = async || {
            run_round(&identity, &mut state).await.unwrap();
            Vec::from_iter(state.checks.values().filter_map(|it| it.is_sso_up))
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
            (9_000, 1, Some(LdapCause::Credentials), false),
            (61, 1, None, true),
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
            let results = probe_ldap(&[row], &mut refused, now, search).await;
            assert_eq!(results[&Uuid::nil()], is_up, "{minute}");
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
            let provider = Provider::discover(&identity, Client::from(&row)).await.unwrap();
            let _ = provider.identify(&pending.unwrap(), answer.code).await;
            assert_eq!(probe_provider(&identity, Client::from(&row), None).await.is_ok(), is_up);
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
