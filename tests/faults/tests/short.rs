//! A short trial of every fault. `cargo xtask faults` repeats them many times.
//!
//! `.config/nextest.toml` says how many trials run at once.

use std::time::Duration;

use faults::{
    faults::*,
    outcome::Outcome,
    own_servers::Kind,
    scene::Layout::{OneProcess, Services},
};
use testkit::size;

/// Declares a test for each trial, which must lose no mail and send none more often than it may.
///
/// The text before a group of trials is their mark.
macro_rules! trials {
    ($($mark:tt { $($name:ident: $trial:expr,)* })*) => {
        $($(#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
        #[ignore = $mark]
        async fn $name() {
            $trial.await.expect_right();
        })*)*
    };
}

trials! {
    "needs PostgreSQL: cargo xtask test" {
        a_rolling_deploy_does_no_harm: deploy(&[&stories::binary()], 2, 5),
        a_kill_during_a_retry_does_no_harm: kill_during_retry(),
        a_silent_primary_does_no_harm: silence_primary(OneProcess, 2, ""),
    }
    "needs PostgreSQL, RabbitMQ, Redis: cargo xtask test" {
        killing_mailer_does_no_harm: kill_service("mailer", 5, 5),
        killing_postgres_does_no_harm: kill_server(Kind::Postgres, 2, 5),
        a_crash_after_commit_does_no_harm: crash_at_point(CRASH_POINTS[0], 2, 5),
        cutting_off_the_mail_server_does_no_harm: cut_off(NETWORKS[4], 1..=3, 5),
        an_unbound_queue_does_no_harm: unbind_the_queue(20, ""),
        an_unconfirmed_event_does_no_harm: swallow_events(20, ""),
        an_event_that_the_mailer_gets_twice_does_no_harm: deliver_to_mailer_twice(5, ""),
        an_overtaken_mailer_does_no_harm: overtake_a_mailer(""),
        an_outbox_with_two_relays_does_no_harm: share_an_outbox(50, ""),
        an_event_that_the_inbox_gets_twice_does_no_harm: deliver_to_inbox_twice(3, ""),
        an_emptied_broker_does_no_harm: empty_broker(5, false, ""),
        a_shutdown_during_slow_mails_does_no_harm: stop_mailer(Services, SLOW, ""),
        an_smtp_outage_ends_for_all_mails_at_once: end_smtp_outage(Services, 3),
    }
    "long: cargo xtask test --all" {
        killing_usher_up_does_no_harm: kill_embedded(5, 5),
    }
    "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all" {
        killing_usher_up_on_postgres_does_no_harm: kill_on_postgres(2, 5),
        killing_a_replica_of_usher_up_does_no_harm: kill_replicas(2, 5),
        an_smtp_outage_ends_for_held_mails_too: end_smtp_outage(Services, 300),
        killing_rabbitmq_does_no_harm: kill_server(Kind::RabbitMq, 2, 5),
        killing_redis_does_no_harm: kill_server(Kind::Redis, 2, 5),
        killing_identity_does_no_harm: kill_service("identity", 5, 5),
        killing_organisation_does_no_harm: kill_service("organisation", 5, 5),
        killing_notification_does_no_harm: kill_service("notification", 5, 5),
        killing_gateway_does_no_harm: kill_service("gateway", 5, 5),
        a_crash_after_publish_does_no_harm: crash_at_point(CRASH_POINTS[1], 2, 5),
        a_crash_after_confirm_does_no_harm: crash_at_point(CRASH_POINTS[2], 2, 5),
        a_crash_before_claim_commit_does_no_harm: crash_at_point(CRASH_POINTS[3], 2, 5),
        a_crash_before_inbox_commit_does_no_harm: crash_at_point(CRASH_POINTS[4], 2, 5),
        a_crash_after_smtp_250_does_no_harm: crash_at_point(CRASH_POINTS[5], 2, 5),
        a_crash_before_acknowledgement_does_no_harm: crash_at_point(CRASH_POINTS[6], 2, 5),
        cutting_off_identity_does_no_harm: cut_off(NETWORKS[0], 1..=3, 5),
        cutting_off_organisation_does_no_harm: cut_off(NETWORKS[1], 1..=3, 5),
        cutting_off_notification_does_no_harm: cut_off(NETWORKS[2], 1..=3, 5),
        cutting_off_mailer_does_no_harm: cut_off(NETWORKS[3], 1..=3, 5),
        cutting_off_gateway_does_no_harm: cut_off(NETWORKS[5], 1..=3, 5),
        cutting_off_clients_does_no_harm: cut_off_clients(1..=3, 5),
    }
}

/// A delay of the mail server that is longer than a process otherwise takes to stop.
const SLOW: Duration = Duration::from_secs(8);

// A new service, crash point or network needs its trial above.
const _: () = assert!(SERVICES.len() == 5 && CRASH_POINTS.len() == 7 && NETWORKS.len() == 6);

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
async fn a_crash_after_the_mail_server_accepts_a_mail_causes_one_duplicate() {
    let outcome = crash_after_each_mail(3).await;
    outcome.expect_right();
    assert_eq!(outcome.duplicates, 3, "{outcome}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Redis: cargo xtask test"]
async fn a_redis_failover_keeps_the_rate_limits() {
    for fault in size(&[RedisFault::Demoted][..], &[RedisFault::Silent, RedisFault::Down]) {
        let result = fail_redis(*fault, OneProcess, 2, "").await;
        assert!(result.is_right(), "{result:#?}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL, RabbitMQ, Redis: cargo xtask test"]
async fn a_faulty_mail_server_loses_no_healthy_mail() {
    let result = run_faulty_mail_server(size(40, 200), 20).await;
    assert!(result.is_right() && result.faulty.refused > 0, "{result:#?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL, RabbitMQ, Redis: cargo xtask test"]
async fn poison_is_visible_and_does_not_affect_healthy_invitations() {
    let result = poison(size(100, 200), 20).await;
    assert!(result.is_right() && result.poison > 0, "{result:#?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL, RabbitMQ, Redis: cargo xtask test"]
async fn no_mail_is_lost_in_a_crash_loop() {
    let result = crash_in_a_loop(40, 25).await;
    result.outcome.expect_right();
    assert!((1..=8).contains(&result.dead_letters), "{result:#?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
async fn every_call_succeeds_at_once_while_the_broker_is_down() {
    assert_no_call_failed(&leave_broker_down(Duration::from_secs(10), 10).await);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
async fn every_call_succeeds_at_once_while_the_broker_is_full() {
    assert_no_call_failed(&fill_disk_of_broker(50, 10).await);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL: cargo xtask test --all"]
async fn commits_that_wait_for_a_lost_standby_do_not_pile_up() {
    use sea_orm::ConnectionTrait as _;
    let own = faults::own_servers::OwnServers::start(&[Kind::Postgres]).await;
    let server = own.urls().empty_postgres().await;
    let url = db::DatabaseUrl::parse(&server.url()).unwrap();
    let connect = async || db::Database::connect(&url, "public", 1).await.unwrap();
    let (database, operator) = (connect().await, connect().await);
    let set_standbys = async |names: &str| {
        let set = format!("ALTER SYSTEM SET synchronous_standby_names = '{names}'");
        for statement in [&set, "SELECT pg_reload_conf()"] {
            operator.write().execute_unprepared(statement).await.unwrap();
        }
    };
    let write = async || database.write().execute_unprepared("INSERT INTO notes VALUES (1)").await;
    database.write().execute_unprepared("CREATE TABLE notes (id integer)").await.unwrap();
    set_standbys("gone").await;
    testkit::eventually("a commit is not answered", async || write().await.err()).await;
    let refused = write().await.unwrap_err();
    assert!(db::is_unavailable(&refused), "{refused}");
    assert!(refused.to_string().contains("wait for a synchronous standby"), "{refused}");
    set_standbys("").await;
    testkit::eventually("commits succeed again", async || write().await.ok()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL, RabbitMQ, Redis: cargo xtask test"]
async fn rights_follow_accounts_although_their_events_are_lost() {
    println!("recovery: {:.1?}", lose_account_events().await);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL, RabbitMQ, Redis: cargo xtask test"]
async fn a_leaver_is_out_although_the_dump_lacks_the_event() {
    println!("recovery: {:.1?}", restore_dump_in_flight().await);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL, RabbitMQ, Redis: cargo xtask test"]
async fn dropped_late_and_doubled_events_end_in_the_same_rights() {
    disturb_events(0..size(1, 4), size(25, 60)).await;
}

fn assert_no_call_failed(outcome: &Outcome) {
    outcome.expect_right();
    assert_eq!(outcome.acknowledged, outcome.attempted, "{outcome}");
    assert!(outcome.repeated.is_empty(), "{outcome}");
}

#[test]
fn each_alert_has_a_fault_that_fires_it() {
    assert_eq!(alerts_without_a_cause(), [""; 0]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis, slapd, Prometheus, faketime, prlimit: cargo xtask test --all"]
async fn health_follows_real_calls() {
    assert_eq!(break_behind_probes().await, [""; 0]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs Prometheus: cargo xtask test --all"]
async fn the_backlog_counts_the_emails_that_wait_for_the_mail_server() {
    count_waiting_emails(OneProcess).await;
}

/// The fault of an integration shows in its panel, its alerts, `usher status` and `usher doctor`.
mod signals {
    use super::*;

    macro_rules! faults {
        ($($name:ident: $fault:ident,)*) => {
            $(#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            #[ignore = "long, needs Prometheus: cargo xtask test --all"]
            async fn $name() {
                println!("{}", break_integration(IntegrationFault::$fault).await);
            })*
        };
    }

    faults! {
        a_dead_sso_provider_is_reported: ProviderDown,
        a_silent_name_server_only_warns: NameServerSilent,
        without_keycloak_its_service_is_not_ready: KeycloakDown,
        dead_endpoints_of_one_tenant_only_warn: OneTenantDown,
        dead_endpoints_of_all_tenants_page: AllTenantsDown,
        a_dead_sms_gateway_pages: SmsGatewayDown,
        a_blocked_phone_number_only_warns: NumberBlocked,
        a_wrong_key_of_the_bounce_webhook_warns: BounceKeyWrong,
        mfa_lockouts_are_reported: CodesGuessed,
        a_mass_removal_and_failing_scim_only_warn: ScimGoesWrong,
        a_lost_language_folder_only_warns: LanguagesGone,
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "long, needs slapd, Prometheus: cargo xtask test --all"]
    async fn a_dead_ldap_server_is_reported() {
        println!("{}", break_integration(IntegrationFault::LdapDown).await);
    }
}

/// With a guard switched off, the trials notice the damage.
mod without {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "long, needs PostgreSQL: cargo xtask test --all"]
    async fn a_time_limit_a_silent_primary_holds_the_pool() {
        let outcome = silence_primary(OneProcess, 2, "answer-timeout").await;
        assert_eq!(outcome.recovery, None, "{outcome}");
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "long, needs Redis: cargo xtask test --all"]
    async fn reconnect_and_fallback_a_demoted_redis_allows_every_guess() {
        let result = fail_redis(RedisFault::Demoted, OneProcess, 2, "reconnect,fallback").await;
        assert_eq!((result.outcome.recovery, result.guesses), (None, 14), "{result:#?}");
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
    async fn reconcile_the_events_of_an_emptied_broker_are_lost() {
        let outcome = empty_broker(5, false, "reconcile").await;
        assert_eq!((outcome.lost, outcome.unreported), (4, 5), "{outcome}");
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "long: cargo xtask test --all"]
    async fn the_drain_a_shutdown_sends_slow_mails_twice() {
        let outcome = stop_mailer(OneProcess, SLOW, "drain").await;
        assert_eq!((outcome.lost, outcome.duplicates), (0, 5), "{outcome}");
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
    async fn mandatory_an_unroutable_event_is_lost() {
        let outcome = unbind_the_queue(20, "mandatory").await;
        assert!(outcome.lost > 0, "{outcome}");
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
    async fn confirms_an_unconfirmed_event_is_lost() {
        let outcome = swallow_events(20, "confirm").await;
        assert!(outcome.lost > 0, "{outcome}");
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
    async fn the_record_an_event_delivered_twice_sends_two_mails() {
        let outcome = deliver_to_mailer_twice(5, "record").await;
        assert_eq!((outcome.lost, outcome.duplicates), (0, 5), "{outcome}");
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
    async fn the_claim_two_mailers_send_one_mail() {
        let outcome = overtake_a_mailer("claim").await;
        assert_eq!((outcome.lost, outcome.duplicates), (0, 1), "{outcome}");
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
    async fn the_lease_two_relays_publish_one_event() {
        let outcome = share_an_outbox(50, "lease").await;
        assert!(outcome.duplicates > 0, "{outcome}");
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
    async fn the_inbox_an_event_delivered_twice_has_two_effects() {
        let outcome = deliver_to_inbox_twice(3, "inbox").await;
        // The consumer may also pull each event from the log, because it seems to be missed.
        assert!(outcome.lost == 0 && outcome.duplicates >= 3, "{outcome}");
    }
}
