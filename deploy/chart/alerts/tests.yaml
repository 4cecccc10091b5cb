# Cases for `promtool test rules`, with a sample each minute. tests/cluster/alerts.py runs each of `tests` without the
# label `installation`, and again beside a healthy and a broken installation. N is the length of a case.

# The series of every case, unless it has its own values for one.
running:
  - { series: 'usher_connected{service="identity", to="cache"}', values: 1xN }
  - { series: 'usher_connected{service="organisation", to="cache"}', values: 1xN }
  - { series: 'usher_connected{service="notification", to="cache"}', values: 1xN }
  - { series: 'usher_connected{service="mailer", to="cache"}', values: 1xN }
  - { series: 'usher_connected{service="gateway", to="cache"}', values: 1xN }

# A busy installation with every metric that a rule reads. It would hide a fault from a rule that mixes installations.
healthy:
  - { series: 'usher_connected{service="keycloak", to="keycloak"}', values: 1xN }
  - { series: 'usher_connected{service="mailer", to="mail-server"}', values: 1xN }
  - { series: 'usher_events_total{event="notification.delivery.sent.v1"}', values: 0+9000xN }
  - { series: 'usher_deliveries_total{state="sent"}', values: 0+9000xN }
  - { series: 'usher_http_server_duration_seconds_count{status="200"}', values: 0+9000xN }
  - { series: 'usher_rpc_server_duration_seconds_count{method="identity.v1.SessionService/CreateSession", code="Ok"}', values: 0+9000xN }
  - { series: 'usher_rpc_server_duration_seconds_count{method="organisation.v1.RoleService/GetRole", code="Ok"}', values: 0+9000xN }
  - { series: 'usher_messages_consumed_total{queue="mailer.accounts", outcome="handled"}', values: 0+9000xN }
  - { series: 'usher_sms_attempts_total{outcome="sent"}', values: 0+9000xN }
  - { series: 'usher_sms_attempts_total{outcome="delayed"}', values: 0+900xN }
  - { series: 'usher_bounce_webhooks_total{outcome="accepted"}', values: 0+9xN }
  - { series: 'usher_scim_requests_total{directory="revoked", outcome="ok"}', values: 0+9xN }
  - { series: usher_mail_paced_timestamp_seconds, values: 0+60xN }
  - { series: usher_delivery_sent_timestamp_seconds, values: 0+60xN }
  - { series: usher_mail_rate_per_hour, values: 540000xN }
  - { series: usher_invitations_waiting, values: 900000xN }
  - { series: usher_invitations_oldest_seconds, values: 0+60xN }
  - { series: 'usher_queue_messages{queue="mailer.accounts"}', values: 0xN }
  - { series: 'usher_queue_consumers{queue="mailer.accounts"}', values: 2xN }
  - { series: 'usher_database_connections{service="identity"}', values: 1xN }
  - { series: 'usher_database_connections_limit{service="identity"}', values: 99xN }
  - { series: 'usher_certificate_expiry_timestamp_seconds{file="/run/tls/tls.crt"}', values: 9000000xN }
  - { series: usher_sms_gateway_up, values: 1xN }
  - { series: usher_clock_skew_seconds, values: 0xN }
  - { series: usher_copy_lag_seconds, values: 0xN }
  - { series: usher_database_writes_refused_total, values: 0xN }
  - { series: usher_dead_letters_waiting, values: 0xN }
  - { series: 'usher_directories{state="down"}', values: 0xN }
  - { series: usher_directory_mass_removals, values: 0xN }
  - { series: usher_directory_secrets_expiring, values: 0xN }
  - { series: 'usher_dns_lookups_total{outcome="answered"}', values: 0+1xN }
  - { series: usher_group_changes_oldest_seconds, values: 0xN }
  - { series: usher_language_problems, values: 0xN }
  - { series: usher_mail_blocked_seconds, values: 0xN }
  - { series: usher_mail_refused_senders, values: 0xN }
  - { series: usher_mail_streak_emails, values: 0xN }
  - { series: usher_mail_streak_roots, values: 0xN }
  - { series: usher_mfa_locked_accounts, values: 0xN }
  - { series: usher_organisations_ownerless, values: 0xN }
  - { series: usher_outbox_dead, values: 0xN }
  - { series: usher_outbox_oldest_seconds, values: 0xN }
  - { series: usher_proxy_untrusted, values: 0xN }
  - { series: usher_second_process, values: 0xN }
  - { series: usher_secret_key_wrong, values: 0xN }
  - { series: usher_security_log_failing, values: 0xN }
  - { series: usher_security_log_lost_lines_total, values: 0xN }
  - { series: usher_timer_failing, values: 0xN }
  - { series: usher_trace_export_failing, values: 0xN }
  - { series: usher_webhook_failing_seconds, values: 0xN }
  - { series: usher_webhook_failing_tenants, values: 0xN }

# An installation whose pages would hold back those of another, if a rule mixed them.
broken:
  - { series: 'usher_connected{service="identity", to="cache"}', values: 1xN }
  - { series: 'usher_connected{service="identity", to="database"}', values: 0xN }
  - { series: 'usher_connected{service="mailer", to="mail-server"}', values: 0xN }
  - { series: usher_mail_streak_roots, values: 2xN }

# Most faults begin after five minutes. The first check is before the alert, and the second one after it. Both name all
# alerts that fire, so no other alert may fire either.
tests:
  - name: UsherInvitationsWait
    input_series:
      - { series: usher_invitations_oldest_seconds, values: 0x5 60+60x9 }
    promql_expr_test:
      - expr: &firing count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
      - { expr: *firing, eval_time: 11m, exp_samples: [{ labels: '{alertname="UsherInvitationsWait"}', value: 1 }] }

  - name: UsherMailsWait
    input_series:
      - { series: 'usher_queue_messages{queue="mailer.accounts"}', values: 0x5 3x10 }
      # UsherInvitationsWait covers this queue.
      - { series: 'usher_queue_messages{queue="mailer.invitations"}', values: 500x15 }
    promql_expr_test:
      - { expr: *firing, eval_time: 9m }
      - { expr: *firing, eval_time: 10m, exp_samples: &mails [{ labels: '{alertname="UsherMailsWait"}', value: 1 }] }

  - name: Greylisted emails cause no alert while others flow
    input_series:
      - { series: usher_invitations_oldest_seconds, values: 0+60x20 }
      - { series: usher_invitations_waiting, values: 1x20 }
      - { series: 'usher_queue_messages{queue="mailer.accounts"}', values: 1x20 }
      - { series: 'usher_queue_consumers{queue="mailer.accounts"}', values: 2x20 }
      - { series: 'usher_events_total{event="notification.delivery.sent.v1"}', values: 0+1x10 10x10 }
    promql_expr_test:
      - { expr: *firing, eval_time: 7m }
      - { expr: *firing, eval_time: 10m }
      - { expr: *firing, eval_time: 20m, exp_samples: &invitations [{ labels: '{alertname="UsherInvitationsWait"}', value: 1 }] }

  - name: A trickle of emails does not hide a backlog
    input_series:
      - { series: usher_invitations_oldest_seconds, values: 0+60x10 }
      - { series: usher_invitations_waiting, values: 500x10 }
      - &trickle { series: 'usher_events_total{event="notification.delivery.sent.v1"}', values: 0+1x10 }
    promql_expr_test:
      - { expr: *firing, eval_time: 7m, exp_samples: *invitations }

  - name: A trickle of emails does not hide a queue without a mailer
    input_series:
      - { series: 'usher_queue_messages{queue="mailer.accounts"}', values: 1x10 }
      - { series: 'usher_queue_consumers{queue="mailer.accounts"}', values: 0x10 }
      - *trickle
    promql_expr_test:
      - { expr: *firing, eval_time: 7m, exp_samples: *mails }

  - name: A backlog at 14/s causes no alert, even with resends and a block
    input_series:
      - &paced { series: usher_mail_paced_timestamp_seconds, values: 0+60x30 }
      - &oldest { series: usher_invitations_oldest_seconds, values: 0+60x30 }
      - &resends { series: 'usher_queue_messages{queue="mailer.resends"}', values: 30000-1x30 }
      - &consumers { series: 'usher_queue_consumers{queue="mailer.resends"}', values: 2x30 }
      - &block { series: usher_mail_blocked_seconds, values: 0x10 70 0x18 }
      - &sent { series: usher_delivery_sent_timestamp_seconds, values: 0+60x10 600 720+60x18 }
      - { series: usher_mail_rate_per_hour, values: 50400x30 }
    promql_expr_test:
      - &never { expr: 'count_over_time(ALERTS{alertstate="firing"}[30m])', eval_time: 30m }

  - name: A backlog at 30/min causes no alert
    input_series:
      - *paced
      - *oldest
      - *resends
      - *consumers
      - *block
      - *sent
      - &rate { series: usher_mail_rate_per_hour, values: 1800x30 }
    promql_expr_test:
      - *never

  - name: A backlog at 100/h causes no alert, even if the notification service restarts
    input_series:
      - *paced
      - *oldest
      - *resends
      - *consumers
      - *block
      - { series: usher_mail_rate_per_hour, values: 100x30 }
      - { series: usher_delivery_sent_timestamp_seconds, values: 0+60x10 600 600 780 stale 900+60x15 }
    promql_expr_test:
      - *never

  - name: A backlog at 6/h causes no alert between two turns
    input_series:
      - *paced
      - *oldest
      - *resends
      - *consumers
      - { series: usher_mail_rate_per_hour, values: 6x30 }
      - { series: usher_delivery_sent_timestamp_seconds, values: 0x9 600x9 1200x10 }
    promql_expr_test:
      - *never

  - name: A backlog that has stopped pages once
    input_series:
      - *paced
      - *oldest
      - *resends
      - *consumers
      - *rate
      - &stopped { series: usher_delivery_sent_timestamp_seconds, values: 0+60x10 600x19 }
    promql_expr_test:
      - { expr: *firing, eval_time: 15m }
      - { expr: *firing, eval_time: 20m, exp_samples: *invitations }

  - name: Other emails do not hide a backlog that no longer reaches the mailers
    input_series:
      - *oldest
      - *resends
      - *consumers
      - *rate
      - *sent
      - { series: usher_mail_paced_timestamp_seconds, values: 0+60x5 300x24 }
    promql_expr_test:
      - { expr: *firing, eval_time: 6m }
      - { expr: *firing, eval_time: 11m, exp_samples: *invitations }

  - name: Without a broker, a backlog waits in the outbox until it stops
    input_series:
      - *paced
      - *rate
      - *stopped
      - &outbox { series: 'usher_outbox_oldest_seconds{service="notification"}', values: 0+60x30 }
    promql_expr_test:
      - { expr: *firing, eval_time: 15m }
      - expr: *firing
        eval_time: 16m
        exp_samples:
          - { labels: '{alertname="UsherEventsWait"}', value: 1 }

  - name: With a broker, a moving backlog hides neither a stuck outbox nor waiting codes
    input_series:
      - *paced
      - *rate
      - *sent
      - *outbox
      - { series: 'usher_queue_messages{queue="mailer.accounts"}', values: 500x30 }
      - { series: 'usher_queue_consumers{queue="mailer.accounts"}', values: 2x30 }
    promql_expr_test:
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - { labels: '{alertname="UsherEventsWait"}', value: 1 }
          - { labels: '{alertname="UsherMailsWait"}', value: 1 }

  - name: A provider that throttles every email causes an alert, although the queues are empty
    input_series:
      - *rate
      - { series: usher_mail_blocked_seconds, values: 0x5 60+60x9 }
    promql_expr_test:
      - { expr: *firing, eval_time: 11m }
    alert_rule_test:
      - alertname: UsherMailsWait
        eval_time: 12m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: Codes, password reset links or notices are not being sent
              description: For minutes, emails have waited in a queue or for a retry, or the mail server has throttled them all.
              runbook_url: https://example.com/usher/runbooks.md#ushermailswait

  - name: UsherMailsRefused
    input_series:
      - { series: 'usher_mail_refused_senders{instance="1"}', values: 0x10 }
      - { series: 'usher_mail_refused_senders{instance="2"}', values: 0x3 1x3 0x2 }
    promql_expr_test:
      - { expr: *firing, eval_time: 5m }
      - { expr: *firing, eval_time: 7m, exp_samples: [{ labels: '{alertname="UsherMailsRefused"}', value: 1 }] }
      - { expr: *firing, eval_time: 9m }

  - name: UsherMailsFail
    input_series:
      - { series: 'usher_deliveries_total{state="sent"}', values: 0+40x5 200x10 }
      - { series: 'usher_deliveries_total{state="failed", reason="exhausted"}', values: 0x5 10+10x9 }
      # A few always bounce.
      - { series: 'usher_deliveries_total{state="bounced", reason="address"}', values: 0+2x5 10x10 }
    promql_expr_test:
      - { expr: *firing, eval_time: 5m }
      - expr: &severities count by (alertname, severity) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples: [{ labels: '{alertname="UsherMailsFail", severity="critical"}', value: 1 }]

  - name: One tenant's typos page nobody
    input_series:
      - { series: 'usher_deliveries_total{state="failed", reason="refused"}', values: 0x5 17x10 }
      - { series: usher_mail_streak_emails, values: 0x5 17x10 }
      - { series: usher_mail_streak_roots, values: 0x5 1x10 }
    promql_expr_test:
      - expr: *severities
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="UsherMailsFail", severity="warning"}', value: 1 }
          - { labels: '{alertname="UsherMailsRefused", severity="warning"}', value: 1 }

  - name: A refused sender pages once no invitation goes out
    input_series:
      - { series: usher_mail_refused_senders, values: 1x10 }
      - { series: usher_invitations_oldest_seconds, values: 0+60x10 }
    promql_expr_test:
      - expr: *severities
        eval_time: 6m
        exp_samples:
          - { labels: '{alertname="UsherInvitationsWait", severity="critical"}', value: 1 }
          - { labels: '{alertname="UsherMailsRefused", severity="warning"}', value: 1 }

  - name: UsherPagesFail
    input_series:
      - { series: 'usher_http_server_duration_seconds_count{status="200"}', values: 0+60x5 300x10 }
      - { series: 'usher_http_server_duration_seconds_count{status="503"}', values: 0x5 60+60x9 }
    promql_expr_test:
      - { expr: *firing, eval_time: 9m }
      - { expr: *firing, eval_time: 11m, exp_samples: [{ labels: '{alertname="UsherPagesFail"}', value: 1 }] }

  - name: UsherCallsFail
    input_series:
      - series: usher_rpc_server_duration_seconds_count{method="identity.v1.UserService/GetUser", code="Ok"}
        values: 0+60x15
      - series: usher_rpc_server_duration_seconds_count{method="organisation.v1.RoleService/GetRole", code="Ok"}
        values: 0+60x5 300x10
      - series: usher_rpc_server_duration_seconds_count{method="organisation.v1.RoleService/GetRole", code="Internal"}
        values: 0x5 60+60x9
    promql_expr_test:
      - { expr: *firing, eval_time: 9m }
      - { expr: *firing, eval_time: 11m, exp_samples: [{ labels: '{alertname="UsherCallsFail"}', value: 1 }] }

  - name: Single failures cause no alert
    input_series:
      - { series: 'usher_http_server_duration_seconds_count{status="200"}', values: 0+1x15 }
      - { series: 'usher_http_server_duration_seconds_count{status="503"}', values: 0x5 1x10 }
      # Keycloak is down, and the gateway works.
      - { series: 'usher_http_server_duration_seconds_count{route="/access",status="503"}', values: 0+60x15 }
      - { series: 'usher_rpc_server_duration_seconds_count{method="identity.v1.A/B", code="Ok"}', values: 0+1x15 }
      - { series: 'usher_rpc_server_duration_seconds_count{method="identity.v1.A/B", code="Internal"}', values: 0x5 1x10 }
      - { series: 'usher_database_writes_refused_total{reason="read-only"}', values: 0x5 1x10 }
      - { series: 'usher_deliveries_total{state="failed", reason="exhausted"}', values: 0x5 3x10 }
      # One user has forgotten their password.
      - series: usher_rpc_server_duration_seconds_count{method="identity.v1.SessionService/CreateSession", code="Unauthenticated"}
        values: 0x5 6x10
    promql_expr_test:
      - { expr: 'count_over_time(ALERTS{alertstate="firing"}[15m])', eval_time: 15m }

  - name: Refusals of two tenants' emails page once
    input_series:
      - { series: usher_mail_streak_emails, values: 0x5 17x5 0x2 }
      - { series: usher_mail_streak_roots, values: 0x5 2x5 0x2 }
      - { series: usher_invitations_oldest_seconds, values: 0x5 60+60x9 }
    promql_expr_test:
      - { expr: *firing, eval_time: 7m }
      - { expr: *severities, eval_time: 11m, exp_samples: [{ labels: '{alertname="UsherMailsRefused", severity="critical"}', value: 1 }] }
      - { expr: *firing, eval_time: 12m }

  - name: UsherSecretKeyWrong
    input_series:
      - { series: 'usher_secret_key_wrong{service="identity"}', values: 0x5 1x5 0x2 }
      - { series: 'usher_secret_key_wrong{service="organisation"}', values: 0x5 1x5 0x2 }
    promql_expr_test:
      - { expr: *firing, eval_time: 7m }
      - { expr: *firing, eval_time: 8m, exp_samples: [{ labels: '{alertname="UsherSecretKeyWrong"}', value: 1 }] }
      - { expr: *firing, eval_time: 12m }

  - name: UsherSecondProcess
    input_series:
      - { series: usher_second_process, values: 1x10 0 1x12 0x2 }
    promql_expr_test:
      - { expr: *firing, eval_time: 10m }
      - { expr: *firing, eval_time: 22m }
      - { expr: *firing, eval_time: 23m, exp_samples: [{ labels: '{alertname="UsherSecondProcess"}', value: 1 }] }
      - { expr: *firing, eval_time: 25m }

  - name: UsherProxyUntrusted
    input_series:
      - { series: usher_proxy_untrusted, values: 0x5 1x5 0x2 }
    promql_expr_test:
      - { expr: *firing, eval_time: 9m }
      - { expr: *firing, eval_time: 10m, exp_samples: [{ labels: '{alertname="UsherProxyUntrusted"}', value: 1 }] }
      - { expr: *firing, eval_time: 12m }

  - name: UsherSignInsFail
    input_series:
      - series: usher_rpc_server_duration_seconds_count{method="identity.v1.SessionService/CreateSession", code="FailedPrecondition"}
        values: 0+10x5 50x10
      - series: usher_rpc_server_duration_seconds_count{method="identity.v1.SessionService/CreateSession", code="Unauthenticated"}
        values: 0+2x5 20+10x9
    promql_expr_test:
      - { expr: *firing, eval_time: 8m }
      - { expr: *firing, eval_time: 12m, exp_samples: [{ labels: '{alertname="UsherSignInsFail"}', value: 1 }] }

  - name: UsherServiceGone
    input_series:
      - { series: 'usher_connected{service="mailer", to="cache"}', values: 1x5 stale }
      - &invitations_wait { series: usher_invitations_oldest_seconds, values: 0x5 60+60x40 }
      - &codes_wait { series: 'usher_queue_messages{queue="mailer.accounts"}', values: 0x5 3x40 }
    promql_expr_test:
      - { expr: *firing, eval_time: 9m }
      - expr: &pages count by (alertname) (count_over_time(ALERTS{alertstate="firing", severity="critical"}[1h]))
        eval_time: 20m
        exp_samples: &gone [{ labels: '{alertname="UsherServiceGone"}', value: 1 }]

  - name: A vanished installation raises one alert
    input_series:
      - { series: 'usher_connected{service="identity", to="cache"}', values: 1x5 stale }
      - { series: 'usher_connected{service="organisation", to="cache"}', values: 1x5 stale }
      - { series: 'usher_connected{service="notification", to="cache"}', values: 1x6 stale }
      - { series: 'usher_connected{service="mailer", to="cache"}', values: 1x7 stale }
      - { series: 'usher_connected{service="gateway", to="cache"}', values: 1x5 stale }
      - { series: 'usher_connected{service="keycloak", to="keycloak"}', values: 1x5 stale }
    promql_expr_test:
      - { expr: 'count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))', eval_time: 20m, exp_samples: *gone }

  - name: A stopped mailer does not hide failing pages
    input_series:
      - { series: 'usher_connected{service="mailer", to="cache"}', values: 1 stale }
      - &pages_fail { series: 'usher_http_server_duration_seconds_count{status="503"}', values: 0x5 60+60x40 }
    promql_expr_test:
      - expr: *firing
        eval_time: 11m
        exp_samples: [{ labels: '{alertname="UsherServiceGone"}', value: 1 }, { labels: '{alertname="UsherPagesFail"}', value: 1 }]

  - name: A database outage pages once, although its consequences show first and last
    input_series:
      - { series: 'usher_connected{service="identity", to="database"}', values: 1x6 0x12 1x20 }
      - { series: 'usher_connected{service="organisation", to="database"}', values: 1x6 0x12 1x20 }
      - { series: 'usher_connected{service="keycloak", to="keycloak"}', values: 1x5 0x15 1x20 }
      - { series: 'usher_database_writes_refused_total{reason="full"}', values: 0x5 9+9x13 126x20 }
      - { series: 'usher_http_server_duration_seconds_count{status="503"}', values: 0x5 60+60x13 840x20 }
      - series: usher_rpc_server_duration_seconds_count{method="identity.v1.SessionService/CreateSession", code="Unavailable"}
        values: 0x5 60+60x13 840x20
      - { series: usher_invitations_oldest_seconds, values: 0x5 60+60x16 0x20 }
      - { series: usher_webhook_failing_tenants, values: 0x5 3x16 0x20 }
    promql_expr_test:
      - { expr: *pages, eval_time: 35m, exp_samples: &disconnected [{ labels: '{alertname="UsherDisconnected"}', value: 1 }] }

  - name: A mail server outage pages once
    input_series:
      - { series: 'usher_connected{service="mailer", to="mail-server"}', values: 1x6 0x20 }
      - { series: usher_mail_streak_roots, values: 0x6 2x20 }
      - { series: 'usher_deliveries_total{state="failed", reason="exhausted"}', values: 0x15 9+9x9 }
      - *invitations_wait
      - *codes_wait
    promql_expr_test:
      - { expr: *pages, eval_time: 25m, exp_samples: *disconnected }

  - name: A broker outage pages once
    input_series:
      - { series: 'usher_connected{service="identity", to="broker"}', values: 1x5 0x20 }
      - { series: 'usher_connected{service="mailer", to="broker"}', values: 1x5 0x20 }
      - *invitations_wait
      - *codes_wait
    promql_expr_test:
      - { expr: *pages, eval_time: 20m, exp_samples: *disconnected }

  - name: A wrong key pages once
    input_series:
      - { series: 'usher_secret_key_wrong{service="identity"}', values: 0x5 1x20 }
      - *invitations_wait
      - *pages_fail
    promql_expr_test:
      - { expr: *pages, eval_time: 20m, exp_samples: [{ labels: '{alertname="UsherSecretKeyWrong"}', value: 1 }] }

  - name: Failing calls page once
    input_series:
      - series: usher_rpc_server_duration_seconds_count{method="identity.v1.SessionService/CreateSession", code="Internal"}
        values: 0x5 60+60x20
      - *pages_fail
      - *invitations_wait
    promql_expr_test:
      - { expr: *pages, eval_time: 20m, exp_samples: [{ labels: '{alertname="UsherCallsFail"}', value: 1 }] }

  - name: A stuck mailer pages once, however many queues fill
    input_series:
      - { series: 'usher_queue_messages{queue="mailer.members"}', values: 0x5 3x40 }
      - *invitations_wait
      - *codes_wait
    promql_expr_test:
      - { expr: *pages, eval_time: 20m, exp_samples: *mails }

  - name: A cache outage pages once, and hides no other fault
    input_series:
      - { series: 'usher_connected{service="identity", to="cache"}', values: 0x20 }
      - { series: 'usher_connected{service="gateway", to="cache"}', values: 0x20 }
      - *invitations_wait
    promql_expr_test:
      - expr: *pages
        eval_time: 20m
        exp_samples: [{ labels: '{alertname="UsherDisconnected"}', value: 1 }, { labels: '{alertname="UsherInvitationsWait"}', value: 1 }]

  - name: A flapping cause, which never pages, does not keep its consequence from paging
    input_series:
      - { series: 'usher_connected{service="identity", to="database"}', values: 1x5 0 0 1 0 0 1 0 0 1 0 0 1 0 0 1 }
      - *pages_fail
    promql_expr_test:
      - { expr: *pages, eval_time: 17m, exp_samples: [{ labels: '{alertname="UsherPagesFail"}', value: 1 }] }

  - name: A consequence that outlasts its cause pages
    input_series:
      - { series: 'usher_connected{service="mailer", to="mail-server"}', values: 1x5 0x5 1x20 }
      - *invitations_wait
    promql_expr_test:
      - { expr: *firing, eval_time: 15m }
      - { expr: *firing, eval_time: 18m, exp_samples: *invitations }

  - name: A restart does not end an alert, which would then page again
    input_series:
      - { series: 'usher_connected{service="mailer", to="cache"}', values: 1x12 stale _ 1x9 }
      - *codes_wait
    promql_expr_test:
      - { expr: *firing, eval_time: 15m, exp_samples: *mails }

  - name: UsherDisconnected
    input_series:
      - { series: 'usher_connected{service="mailer", to="mail-server", instance="1"}', values: 1x15 }
      - { series: 'usher_connected{service="mailer", to="mail-server", instance="2"}', values: 1x5 0x10 }
    promql_expr_test:
      - { expr: *firing, eval_time: 9m }
      - { expr: *firing, eval_time: 10m, exp_samples: [{ labels: '{alertname="UsherDisconnected"}', value: 1 }] }

  - name: UsherDisconnected, from a workload issuer
    input_series:
      - { series: 'usher_connected{service="identity", to="workload-issuer"}', values: 1x5 0x10 }
    promql_expr_test:
      - { expr: *firing, eval_time: 10m, exp_samples: [{ labels: '{alertname="UsherDisconnected"}', value: 1 }] }

  - name: UsherDatabaseRefusesWrites
    input_series:
      - { series: 'usher_database_writes_refused_total{reason="full"}', values: 0x5 1+9x9 }
    promql_expr_test:
      - { expr: *firing, eval_time: 9m }
      - { expr: *firing, eval_time: 10m, exp_samples: [{ labels: '{alertname="UsherDatabaseRefusesWrites"}', value: 1 }] }

  - name: UsherClockSkewed
    input_series:
      - { series: 'usher_clock_skew_seconds{service="identity", instance="a"}', values: 0x5 301x2 0 }
      - { series: 'usher_clock_skew_seconds{service="identity", instance="b"}', values: 0x5 -301x2 0 }
      - { series: 'usher_clock_skew_seconds{service="identity", instance="c"}', values: 300x9 }
    promql_expr_test:
      - { expr: *firing, eval_time: 7m }
      - { expr: *firing, eval_time: 8m, exp_samples: [{ labels: '{alertname="UsherClockSkewed"}', value: 1 }] }
      - { expr: *firing, eval_time: 9m }
    alert_rule_test:
      - alertname: UsherClockSkewed
        eval_time: 8m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: A clock differs from the database's
              description: "These processes are up to 5m 1s off, so they run no timer that deletes, expires or schedules: a b"
              runbook_url: https://example.com/usher/runbooks.md#usherclockskewed

  - name: UsherMailsWait without RabbitMQ
    input_series:
      - { series: 'usher_messages_consumed_total{queue="mailer.accounts", outcome="retried"}', values: 0+1x15 }
      - { series: 'usher_events_total{event="notification.delivery.sent.v1"}', values: 0x12 1x2 }
    promql_expr_test:
      - { expr: *firing, eval_time: 12m, exp_samples: [{ labels: '{alertname="UsherMailsWait"}', value: 1 }] }
      - { expr: *firing, eval_time: 14m, exp_samples: [] }

  - name: UsherEventsWait
    input_series:
      - { series: 'usher_outbox_oldest_seconds{service="identity"}', values: 0x5 60+60x9 }
    promql_expr_test:
      - { expr: *firing, eval_time: 10m }
      - { expr: *firing, eval_time: 11m, exp_samples: [{ labels: '{alertname="UsherEventsWait"}', value: 1 }] }

  - name: UsherDeadLetters, because of a message
    input_series:
      - { series: usher_dead_letters_waiting, values: 0x5 1x10 }
    promql_expr_test:
      - { expr: *firing, eval_time: 5m }
      - { expr: *firing, eval_time: 6m, exp_samples: [{ labels: '{alertname="UsherDeadLetters"}', value: 1 }] }

  - name: UsherDeadLetters, because of an event
    input_series:
      - { series: 'usher_outbox_dead{service="organisation"}', values: 0x5 1x10 }
    promql_expr_test:
      - { expr: *firing, eval_time: 5m }
      - { expr: *firing, eval_time: 6m, exp_samples: [{ labels: '{alertname="UsherDeadLetters"}', value: 1 }] }

  - name: UsherDatabaseConnectionsUsedUp
    input_series:
      - { series: 'usher_database_connections{service="identity"}', values: 8x5 16x10 }
      - { series: 'usher_database_connections_limit{service="identity"}', values: 16x15 }
    promql_expr_test:
      - { expr: *firing, eval_time: 9m }
      - { expr: *firing, eval_time: 10m, exp_samples: [{ labels: '{alertname="UsherDatabaseConnectionsUsedUp"}', value: 1 }] }

  - name: UsherCertificateEnds
    input_series:
      # The clock starts at 0: first 14 days are left, then 5.
      - { series: 'usher_certificate_expiry_timestamp_seconds{file="/run/tls/tls.crt"}', values: 1209600x5 432000x10 }
    promql_expr_test:
      - { expr: *firing, eval_time: 5m }
      - { expr: *firing, eval_time: 6m, exp_samples: [{ labels: '{alertname="UsherCertificateEnds"}', value: 1 }] }

  - name: Missing metrics do not count as 0
    promql_expr_test:
      - { expr: *firing, eval_time: 15m }

  - name: UsherDirectoryDown
    input_series:
      - { series: 'usher_directories{kind="sso", state="down"}', values: 0x5 1x10 }
      - { series: 'usher_directories{kind="ldap", state="up"}', values: 1x15 }
    promql_expr_test:
      - { expr: *firing, eval_time: 9m }
      - { expr: *firing, eval_time: 10m, exp_samples: [{ labels: '{alertname="UsherDirectoryDown"}', value: 1 }] }

  - name: UsherDnsFails
    input_series:
      - { series: 'usher_dns_lookups_total{outcome="failed"}', values: 0x5 4x10 }
      - { series: 'usher_dns_lookups_total{outcome="answered"}', values: 0x10 1x5 }
    promql_expr_test:
      - { expr: *firing, eval_time: 5m }
      - { expr: *firing, eval_time: 8m, exp_samples: [{ labels: '{alertname="UsherDnsFails"}', value: 1 }] }
      - { expr: *firing, eval_time: 14m }

  - name: UsherDirectorySecretExpires
    input_series:
      - { series: usher_directory_secrets_expiring, values: 0x5 1x10 }
    promql_expr_test:
      - { expr: *firing, eval_time: 9m }
      - { expr: *firing, eval_time: 10m, exp_samples: [{ labels: '{alertname="UsherDirectorySecretExpires"}', value: 1 }] }

  - name: UsherKeycloakDown
    input_series:
      - { series: 'usher_connected{service="keycloak", to="keycloak"}', values: 1x5 0x10 }
    promql_expr_test:
      - { expr: *firing, eval_time: 9m }
      - { expr: *firing, eval_time: 10m, exp_samples: [{ labels: '{alertname="UsherKeycloakDown"}', value: 1 }] }

  - name: UsherKeycloakDown without its service
    input_series:
      - { series: 'usher_connected{service="keycloak", to="keycloak"}', values: 1x5 stale }
    promql_expr_test:
      - { expr: *firing, eval_time: 9m }
      - { expr: *firing, eval_time: 10m, exp_samples: [{ labels: '{alertname="UsherKeycloakDown"}', value: 1 }] }

  - name: UsherWebhooksWait
    input_series:
      - { series: 'usher_webhook_failing_seconds', values: 0x5 60+60x10 }
    promql_expr_test:
      - { expr: *firing, eval_time: 14m }
      - { expr: *firing, eval_time: 15m, exp_samples: [{ labels: '{alertname="UsherWebhooksWait"}', value: 1 }] }

  - name: UsherWebhooksFail
    input_series:
      - { series: 'usher_webhook_failing_tenants', values: 2x5 3x10 }
    promql_expr_test:
      - { expr: *firing, eval_time: 13m }
      - { expr: *firing, eval_time: 14m, exp_samples: [{ labels: '{alertname="UsherWebhooksFail"}', value: 1 }] }

  - name: UsherBounceWebhookFails
    input_series:
      - { series: 'usher_bounce_webhooks_total{outcome="refused"}', values: 0x5 3x10 }
      - { series: 'usher_bounce_webhooks_total{outcome="accepted"}', values: 0x11 1x4 }
    promql_expr_test:
      - { expr: *firing, eval_time: 9m }
      - { expr: *firing, eval_time: 10m, exp_samples: [{ labels: '{alertname="UsherBounceWebhookFails"}', value: 1 }] }
      - { expr: *firing, eval_time: 13m }

  - name: UsherSmsGatewayDown
    input_series:
      - { series: 'usher_sms_gateway_up', values: 1x5 0x10 }
    promql_expr_test:
      - { expr: *firing, eval_time: 9m }
      - { expr: *firing, eval_time: 10m, exp_samples: [{ labels: '{alertname="UsherSmsGatewayDown"}', value: 1 }] }

  - name: UsherSmsWait
    input_series:
      - { series: 'usher_connected{service="mailer", to="sms-gateway"}', values: 1x5 0x10 }
    promql_expr_test:
      - { expr: *firing, eval_time: 9m }
      - { expr: *firing, eval_time: 10m, exp_samples: [{ labels: '{alertname="UsherSmsWait"}', value: 1 }] }

  - name: UsherTracesLost
    input_series:
      - { series: usher_trace_export_failing, values: 0x5 1x10 }
    promql_expr_test:
      - { expr: *firing, eval_time: 9m }
      - { expr: *firing, eval_time: 10m, exp_samples: [{ labels: '{alertname="UsherTracesLost"}', value: 1 }] }

  - name: UsherSecurityLogFailing
    input_series:
      - { series: usher_security_log_failing, values: 0x5 1x2 0x20 }
      - { series: usher_security_log_lost_lines_total, values: 0x10 4x20 }
    promql_expr_test:
      - { expr: *firing, eval_time: 6m }
      - { expr: *firing, eval_time: 7m, exp_samples: &security_log [{ labels: '{alertname="UsherSecurityLogFailing"}', value: 1 }] }
      - { expr: *firing, eval_time: 10m }
      - { expr: *firing, eval_time: 12m, exp_samples: *security_log }

  - name: UsherMfaLockouts
    input_series:
      - { series: 'usher_mfa_locked_accounts', values: 4x5 5x10 }
    promql_expr_test:
      - { expr: *firing, eval_time: 9m }
      - { expr: *firing, eval_time: 10m, exp_samples: [{ labels: '{alertname="UsherMfaLockouts"}', value: 1 }] }

  - name: UsherMassRemoval
    input_series:
      - { series: usher_directory_mass_removals, values: 0x5 1x10 }
    promql_expr_test:
      - { expr: *firing, eval_time: 5m }
      - { expr: *firing, eval_time: 6m, exp_samples: [{ labels: '{alertname="UsherMassRemoval"}', value: 1 }] }

  - name: UsherTextsSkipped
    input_series:
      - { series: usher_language_problems, values: 0x5 1x5 }
    promql_expr_test:
      - { expr: *firing, eval_time: 5m }
      - { expr: *firing, eval_time: 6m, exp_samples: [{ labels: '{alertname="UsherTextsSkipped"}', value: 1 }] }

  - name: UsherOrganisationOwnerless
    input_series:
      - { series: usher_organisations_ownerless, values: 0x5 1x10 }
    promql_expr_test:
      - { expr: *firing, eval_time: 9m }
      - { expr: *firing, eval_time: 10m, exp_samples: [{ labels: '{alertname="UsherOrganisationOwnerless"}', value: 1 }] }

  - name: UsherTimerFails
    input_series:
      - { series: 'usher_timer_failing{service="identity", timer="identity.key-rotation", instance="a"}', values: 0x5 1x6 0 }
      - { series: 'usher_timer_failing{service="identity", timer="identity.key-rotation", instance="b"}', values: 0x13 }
      - { series: 'usher_timer_failing{service="identity", timer="identity.sign-ins"}', values: 0x5 1x3 0x3 }
      - { series: 'usher_connected{service="identity", to="database"}', values: 1x13 }
      - { series: 'usher_database_writes_refused_total{reason="full"}', values: 7x13 }
    promql_expr_test:
      - { expr: *firing, eval_time: 10m }
      - { expr: *firing, eval_time: 11m, exp_samples: [{ labels: '{alertname="UsherTimerFails"}', value: 1 }] }
      - { expr: *firing, eval_time: 13m }

  - name: The timers of a service without its database cause no alert, nor until they have retried
    input_series:
      - { series: 'usher_connected{service="identity", to="database"}', values: 0x10 1x5 }
      - { series: 'usher_timer_failing{service="identity", timer="identity.key-rotation"}', values: 1x14 0 }
      - { series: 'usher_connected{service="organisation", to="cache"}', values: 0x15 }
      - { series: 'usher_timer_failing{service="organisation", timer="organisation.audit-seal"}', values: 1x15 }
    promql_expr_test:
      - expr: count by (timer) (count_over_time(ALERTS{alertname="UsherTimerFails", alertstate="firing"}[15m]))
        eval_time: 15m
        exp_samples: [{ labels: '{timer="organisation.audit-seal"}', value: 1 }]

  - name: Timers cause no alert while the database refuses writes
    input_series:
      - { series: 'usher_database_writes_refused_total{reason="full"}', values: 0+9x10 }
      - { series: 'usher_timer_failing{service="organisation", timer="organisation.audit-seal"}', values: 1x10 }
    promql_expr_test:
      - { expr: *firing, eval_time: 10m, exp_samples: [{ labels: '{alertname="UsherDatabaseRefusesWrites"}', value: 1 }] }

  - name: Polls between the services hide no failing calls
    input_series:
      - { series: 'usher_rpc_server_duration_seconds_count{method="identity.v1.KeyService/GetKeySet", code="Ok"}', values: 0+96x10 }
      - { series: 'usher_rpc_server_duration_seconds_count{method="identity.v1.UserService/GetUser", code="Internal"}', values: 0+2x10 }
    promql_expr_test:
      - { expr: *firing, eval_time: 10m, exp_samples: [{ labels: '{alertname="UsherCallsFail"}', value: 1 }] }

  - name: UsherCopiesLag
    input_series:
      - { series: 'usher_copy_lag_seconds{service="organisation", queue="organisation.users"}', values: 2x5 60+60x9 }
      - { series: 'usher_copy_lag_seconds{service="identity", queue="identity.access"}', values: 2 60 120 29x12 }
      - { series: 'usher_consumer_backlog{queue="organisation.users"}', values: 9x15 }
    promql_expr_test:
      - { expr: *firing, eval_time: 9m }
      - { expr: *firing, eval_time: 10m, exp_samples: [{ labels: '{alertname="UsherCopiesLag"}', value: 1 }] }

  - name: UsherGroupChangesWait
    input_series:
      - { series: usher_group_changes_oldest_seconds, values: 0x5 60+60x9 }
    promql_expr_test:
      - { expr: *firing, eval_time: 10m }
      - { expr: *firing, eval_time: 11m, exp_samples: [{ labels: '{alertname="UsherGroupChangesWait"}', value: 1 }] }

  - name: UsherScimFails
    input_series:
      - { series: 'usher_scim_requests_total{directory="a", outcome="failed"}', values: 0x5 4+4x9 }
      - { series: 'usher_scim_requests_total{directory="a", outcome="ok"}', values: 0+9x15 }
    promql_expr_test:
      - { expr: *firing, eval_time: 6m }
      - { expr: *firing, eval_time: 7m, exp_samples: [{ labels: '{alertname="UsherScimFails"}', value: 1 }] }

  - name: A directory without a success for two cycles of Entra ID causes an alert, although another one works
    input_series:
      - { series: 'usher_scim_requests_total{directory="revoked", outcome="ok"}', values: 0+9x5 45x100 }
      - { series: 'usher_scim_requests_total{directory="revoked", outcome="unauthenticated"}', values: 0x45 1x60 }
      - { series: 'usher_scim_requests_total{directory="refused", outcome="ok"}', values: 0+9x5 45x100 }
      - { series: 'usher_scim_requests_total{directory="refused", outcome="refused"}', values: 0+1x105 }
      - { series: 'usher_scim_requests_total{directory="works", outcome="ok"}', values: 0+9x105 }
      - { series: 'usher_scim_requests_total{directory="works", outcome="refused"}', values: 0+1x105 }
    promql_expr_test:
      - { expr: *firing, eval_time: 90m }
      - expr: count by (directory) (ALERTS{alertname="UsherScimFails", alertstate="firing"})
        eval_time: 96m
        exp_samples: [{ labels: '{directory="revoked"}', value: 1 }, { labels: '{directory="refused"}', value: 1 }]

  - name: A stranger's SCIM requests cause no alert, even while the provider is silent
    input_series:
      - { series: 'usher_scim_requests_total{directory="a", outcome="ok"}', values: 0+9x5 45x100 }
      - { series: 'usher_scim_requests_total{directory="unknown", outcome="unauthenticated"}', values: 0+99x105 }
    promql_expr_test:
      - { expr: *firing, eval_time: 100m }

  - name: A gateway that fails its health check but sends SMS causes no alert
    input_series:
      - { series: 'usher_sms_gateway_up', values: 0x10 }
      - { series: 'usher_sms_attempts_total{outcome="sent"}', values: 0+1x10 }
    promql_expr_test:
      - { expr: *firing, eval_time: 10m }

  - name: One tenant's integrations and a visitor's SSO attempts page nobody
    input_series:
      - { series: 'usher_webhook_endpoints{state="down"}', values: 50x30 }
      - { series: 'usher_webhook_failing_seconds', values: 0+60x30 }
      - { series: 'usher_webhook_failing_tenants', values: 1x30 }
      - { series: 'usher_dead_letters_waiting', values: 0+9x30 }
      - { series: 'usher_directories{kind="sso", state="down"}', values: 1x30 }
      - { series: 'usher_sso_sign_ins_total{outcome="invalid"}', values: 0+99x30 }
      - { series: 'usher_mfa_locked_accounts', values: 50x30 }
      - { series: 'usher_directory_mass_removals', values: 1x30 }
      - { series: 'usher_organisations_ownerless', values: 1x30 }
      - { series: 'usher_sms_attempts_total{outcome="delayed"}', values: 0 3x5 4x24 }
      - { series: 'usher_queue_messages{queue="mailer.accounts"}', values: 0 1x30 }
      - { series: 'usher_queue_consumers{queue="mailer.accounts"}', values: 1x30 }
      - { series: 'usher_connected{service="mailer", to="sms-gateway"}', values: 0x30 }
    promql_expr_test:
      - { expr: 'ALERTS{severity="critical"}', eval_time: 30m }

# These cases run as they are.
installations:
  - name: The alert names a vanished installation, and ends after a day, unless the job still has its targets
    interval: 4m
    input_series:
      - { series: 'usher_connected{installation="removed", service="identity", to="cache"}', values: 1 stale }
      - { series: 'up{installation="prod", job="usher"}', values: 0x370 }
    alert_rule_test:
      - alertname: UsherServiceGone
        eval_time: 23h
        exp_alerts:
          - &prod_is_down
            exp_labels: { severity: critical, installation: prod }
            exp_annotations: &prod_annotations
              summary: prod is down
              description: "Prometheus cannot scrape any process of these services: gateway identity mailer notification organisation"
              runbook_url: https://example.com/usher/runbooks.md#usherservicegone
          - exp_labels: { severity: critical, installation: removed }
            exp_annotations: { <<: *prod_annotations, summary: removed is down }
      - { alertname: UsherServiceGone, eval_time: 24h10m, exp_alerts: [*prod_is_down] }

  - name: A Prometheus that has never seen Usher misses it
    interval: 1m
    promql_expr_test:
      - { expr: *firing, eval_time: 5m, exp_samples: *gone }

  - name: An installation that stops soon after it has gained the label pages once
    interval: 1m
    input_series:
      - { series: 'usher_connected{instance="a", service="identity", to="cache"}', values: 1 stale }
      - { series: 'usher_connected{instance="a", service="identity", to="cache", installation="prod"}', values: _ 1x4 stale }
    promql_expr_test:
      - expr: count by (installation) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{ labels: '{installation="prod"}', value: 1 }]

  - name: An installation that gains the label is not missed without it, and the alerts name its services
    interval: 1m
    input_series:
      - { series: 'usher_connected{instance="a", service="identity", to="cache"}', values: 1 stale }
      - { series: 'usher_connected{instance="a", service="identity", to="cache", installation="prod"}', values: _ 0x10 }
      - { series: 'usher_connected{instance="a", service="mailer", to="cache", installation="prod"}', values: _ 0x10 }
      - { series: 'usher_secret_key_wrong{instance="a", service="identity", installation="prod"}', values: _ 1x10 }
    alert_rule_test:
      - alertname: UsherServiceGone
        eval_time: 10m
        exp_alerts:
          - exp_labels: { severity: critical, installation: prod }
            exp_annotations:
              <<: *prod_annotations
              summary: prod is partly down
              description: "Prometheus cannot scrape any process of these services: gateway notification organisation"
      - alertname: UsherDisconnected
        eval_time: 10m
        exp_alerts:
          - exp_labels: { severity: critical, installation: prod, to: cache }
            exp_annotations:
              summary: Usher cannot use the cache
              description: "The cache is unavailable, or refuses at least one process of these services: identity mailer"
              runbook_url: https://example.com/usher/runbooks.md#usherdisconnected
      - alertname: UsherSecretKeyWrong
        eval_time: 10m
        exp_alerts:
          - exp_labels: { severity: critical, installation: prod }
            exp_annotations:
              summary: A service has the wrong secret key
              description: "The data were stored with another key, so earlier links and secrets fail. Services: identity"
              runbook_url: https://example.com/usher/runbooks.md#ushersecretkeywrong

  - name: An installation without the label is missed beside one that has it
    interval: 1m
    input_series:
      - { series: 'usher_connected{instance="a", service="identity", to="cache"}', values: 1 stale }
      - { series: 'usher_connected{instance="b", service="identity", to="cache", installation="staging"}', values: 1x10 }
    promql_expr_test:
      - { expr: 'count by (alertname) (ALERTS{alertstate="firing", installation=""})', eval_time: 10m, exp_samples: *gone }
