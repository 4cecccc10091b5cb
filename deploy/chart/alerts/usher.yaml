# Prometheus alerting rules. docs/operate/runbooks.md has a runbook for each.
#
# critical: users are affected now, so page the operator. warning: investigate on the same day.
#
# Rates cover three minutes and must stay too high for four, so that a single failure fires no alert.
#
# Every rule keeps the label `installation`, which may be absent. One cause pages once, so a critical alert has no label
# for a service or process. Rules are evaluated in order, and must stay in one group.
groups:
  - name: usher
    rules:
      # A process that has only gained the label `installation` is not missed under its old name.
      - record: usher:service:seen
        expr: |
          group by (installation, service) (
            last_over_time(usher_connected{installation!="", to=~"cache|keycloak"}[1d])
            or (
              last_over_time(usher_connected{installation="", to=~"cache|keycloak"}[1d])
              unless on (instance) last_over_time(usher_connected{installation!=""}[1d])
            )
          )

      # An installation is missed while the job has its targets, and for a day after it last ran.
      # The chart replaces this expression, because it knows its installation.
      - record: usher:installation:expected
        expr: group by (installation) (up{job="usher"} or usher:service:seen) or on () vector(1)

      - record: usher:service:gone
        expr: |
          (
            label_replace(usher:installation:expected, "service", "identity", "", "")
            or label_replace(usher:installation:expected, "service", "organisation", "", "")
            or label_replace(usher:installation:expected, "service", "notification", "", "")
            or label_replace(usher:installation:expected, "service", "mailer", "", "")
            or label_replace(usher:installation:expected, "service", "gateway", "", "")
          )
          unless on (installation, service) usher_connected

      # Only a page holds back another page, so no fault stays silent. It does so for five more minutes, in which the
      # consequences fade. So does an alert that is about to page, but only at its first attempt, because a flapping
      # cause would otherwise keep its consequences from ever firing.
      - record: usher:alert:paging
        expr: |
          group by (installation, alertname, to) (
            max_over_time(ALERTS{alertname=~"Usher.+", severity="critical", alertstate="firing"}[5m])
            or (
              ALERTS{alertname=~"Usher.+", severity="critical", alertstate="pending"}
              unless max_over_time(ALERTS{alertname=~"Usher.+", alertstate="pending"}[5m] offset 5m)
              unless on (installation) ALERTS{alertname=~"Usher.+", severity="critical", alertstate="firing"}
            )
          )

      # The next three series exist while a page explains why calls fail, why any other work fails, or why emails wait.
      - record: usher:calls:explained
        expr: |
          group by (installation) (
            usher:alert:paging{alertname=~"Usher(DatabaseRefusesWrites|ClockSkewed|SecretKeyWrong)"}
            or usher:alert:paging{to="database"}
            or (
              usher:alert:paging{alertname="UsherServiceGone"}
              and on (installation) max_over_time(usher:service:gone{service!="mailer"}[5m])
            )
          )

      - record: usher:work:explained
        expr: group by (installation) (usher:calls:explained or usher:alert:paging{alertname=~"Usher(Calls|Pages)Fail"})

      - record: usher:emails:explained
        expr: |
          group by (installation) (
            usher:work:explained
            or usher:alert:paging{alertname=~"Usher(ServiceGone|MailsRefused)"}
            or usher:alert:paging{to=~"broker|mail-server"}
          )

      # This series exists while emails wait for the send rate, and one has left within five minutes and two turns.
      # The ranges bridge a slow scrape, and the restart of a process.
      - record: usher:mail_backlog:moving
        expr: |
          time() - max by (installation) (max_over_time(usher_mail_paced_timestamp_seconds[2m])) < 120
          and time() - max by (installation) (max_over_time(usher_delivery_sent_timestamp_seconds[3h]))
            < 300 + 7200 / max by (installation) (max_over_time(usher_mail_rate_per_hour[2m]) > 0)

      # Greylisting can defer one email for a long time. This alert and the next therefore stay silent while the
      # backlog is no larger than the number of emails sent in five minutes. Only the first of the two to fire pages.
      - alert: UsherInvitationsWait
        expr: |
          max by (installation) (usher_invitations_oldest_seconds) > 300
          unless on (installation) usher:mail_backlog:moving
          unless max by (installation) (usher_invitations_waiting)
            <= sum by (installation) (increase(usher_events_total{event="notification.delivery.sent.v1"}[5m]))
          unless on (installation) usher:emails:explained
          unless on (installation) max_over_time(ALERTS{alertname="UsherMailsWait", alertstate="firing"}[5m])
        labels: { severity: critical }
        annotations:
          summary: Invitation emails are not being sent
          description: An invitation email has been queued for {{ humanizeDuration $value }}. Sending usually takes less than a second.
          runbook_url: https://example.com/usher/runbooks.md#usherinvitationswait

      # A deferred SMS waits in mailer.accounts for up to 30 minutes, and has its own alerts.
      # Throttled emails wait inside the mailers, where no queue counts them.
      - alert: UsherMailsWait
        expr: |
          group by (installation) (
            max by (installation, queue) (usher_queue_messages{queue!="mailer.invitations"}) > 0
            unless (
              (
                max by (installation, queue) (usher_queue_messages) <= on (installation) group_left ()
                  sum by (installation) (increase(usher_events_total{event="notification.delivery.sent.v1"}[5m]))
                or max by (installation, queue) (usher_queue_messages{queue="mailer.accounts"}) <= on (installation) group_left ()
                  sum by (installation) (increase(usher_sms_attempts_total{outcome="delayed"}[35m]))
                or (max by (installation, queue) (usher_queue_messages{queue!="mailer.accounts"}) and on (installation) usher:mail_backlog:moving)
              )
              and max by (installation, queue) (usher_queue_consumers) > 0
            )
            or max by (installation) (usher_mail_blocked_seconds) >= 120 + 7200 / max by (installation) (usher_mail_rate_per_hour > 0)
            or (
              sum by (installation) (increase(usher_messages_consumed_total{queue=~"mailer.+", queue!="mailer.invitations", outcome="retried"}[10m])) > 0
              unless sum by (installation) (increase(usher_messages_consumed_total{queue=~"mailer.+", queue!="mailer.invitations", outcome="retried"}[10m]))
                <= sum by (installation) (increase(usher_sms_attempts_total{outcome="delayed"}[10m]))
              unless on (installation) increase(usher_events_total{event="notification.delivery.sent.v1"}[10m]) > 0
              unless on (installation) usher_queue_messages
            )
          )
          unless on (installation) usher:emails:explained
          unless on (installation) max_over_time(ALERTS{alertname="UsherInvitationsWait", alertstate="firing"}[5m])
        for: 4m
        labels: { severity: critical }
        annotations:
          summary: Codes, password reset links or notices are not being sent
          description: For minutes, emails have waited in a queue or for a retry, or the mail server has throttled them all.
          runbook_url: https://example.com/usher/runbooks.md#ushermailswait

      - alert: UsherMailsRefused
        expr: |
          max by (installation) (usher_mail_streak_roots) >= 2
          unless on (installation) usher:alert:paging{to="mail-server"}
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: The mail server keeps refusing emails
          description: It has refused at least five emails in a row, of several tenants. They wait until it accepts one.
          runbook_url: https://example.com/usher/runbooks.md#ushermailsrefused

      - alert: UsherMailsRefused
        expr: |
          group by (installation) (usher_mail_streak_emails > 0 or usher_mail_refused_senders > 0)
          unless on (installation) usher_mail_streak_roots >= 2
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: The mail server keeps refusing emails or a sender
          description: The cause may be one tenant's wrong addresses. The emails wait until the server accepts one.
          runbook_url: https://example.com/usher/runbooks.md#ushermailsrefused

      # One tenant's wrong addresses cause refusals, so these count only for the warning.
      - alert: UsherMailsFail
        expr: |
          sum by (installation) (
            increase(usher_deliveries_total{state="failed", reason!~"refused|address"}[30m])
            or increase(usher_deliveries_total{state="bounced"}[30m])
          ) > 5 + 0.1 * sum by (installation) (increase(usher_deliveries_total{state=~"sent|failed"}[30m]))
          unless on (installation) usher:emails:explained
        labels: { severity: critical }
        annotations:
          summary: Many emails fail or bounce
          description: In half an hour, {{ printf "%.0f" $value }} emails failed or bounced, which is more than a tenth of all emails.
          runbook_url: https://example.com/usher/runbooks.md#ushermailsfail

      - alert: UsherMailsFail
        expr: |
          sum by (installation) (increase(usher_deliveries_total{state="failed", reason=~"refused|address"}[30m]))
            > 5 + 0.1 * sum by (installation) (increase(usher_deliveries_total{state=~"sent|failed"}[30m]))
        labels: { severity: warning }
        annotations:
          summary: The mail server refuses many emails
          description: In half an hour, it refused {{ printf "%.0f" $value }} emails, which is more than a tenth of all emails.
          runbook_url: https://example.com/usher/runbooks.md#ushermailsfail

      # The services poll each other, which would hide the failures of a quiet platform.
      # Of this alert and the next, only the first to fire pages.
      - alert: UsherCallsFail
        expr: |
          max by (installation) (
            sum by (installation, service) (label_replace(
              rate(usher_rpc_server_duration_seconds_count{method!~".+/(GetKeySet|ReadEventLog)", code=~"Unavailable|Internal|DeadlineExceeded|Unknown|DataLoss"}[3m]),
              "service", "$1", "method", "([a-z]+).+"))
            / sum by (installation, service) (label_replace(
              rate(usher_rpc_server_duration_seconds_count{method!~".+/(GetKeySet|ReadEventLog)"}[3m]),
              "service", "$1", "method", "([a-z]+).+"))
          ) > 0.05
          unless on (installation) usher:calls:explained
          unless on (installation) max_over_time(ALERTS{alertname="UsherPagesFail", alertstate="firing"}[5m])
        for: 4m
        labels: { severity: critical }
        annotations:
          summary: The gRPC error rate is high
          description: A service fails {{ humanizePercentage $value }} of its calls.
          runbook_url: https://example.com/usher/runbooks.md#ushercallsfail

      # The route /access belongs to the Keycloak service.
      - alert: UsherPagesFail
        expr: |
          sum by (installation) (rate(usher_http_server_duration_seconds_count{route!="/access", status=~"5.."}[3m]))
            / sum by (installation) (rate(usher_http_server_duration_seconds_count{route!="/access"}[3m])) > 0.05
          unless on (installation) usher:calls:explained
          unless on (installation) max_over_time(ALERTS{alertname="UsherCallsFail", alertstate="firing"}[5m])
        for: 4m
        labels: { severity: critical }
        annotations:
          summary: The HTTP error rate is high
          description: The gateway answers {{ humanizePercentage $value }} of page and REST requests with a 5xx status.
          runbook_url: https://example.com/usher/runbooks.md#usherpagesfail

      # FailedPrecondition means that the password was right, and that MFA or a password change comes next.
      - alert: UsherSignInsFail
        expr: |
          sum by (installation) (rate(usher_rpc_server_duration_seconds_count{method="identity.v1.SessionService/CreateSession", code!~"Ok|FailedPrecondition"}[5m]))
            / sum by (installation) (rate(usher_rpc_server_duration_seconds_count{method="identity.v1.SessionService/CreateSession"}[5m])) > 0.9
          and
          sum by (installation) (increase(usher_rpc_server_duration_seconds_count{method="identity.v1.SessionService/CreateSession"}[5m])) > 10
          unless on (installation) usher:work:explained
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: Almost all sign-ins fail
          description: In five minutes, {{ humanizePercentage $value }} of sign-ins failed.
          runbook_url: https://example.com/usher/runbooks.md#ushersigninsfail

      - alert: UsherSecretKeyWrong
        expr: max by (installation) (usher_secret_key_wrong) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: A service has the wrong secret key
          description: >-
            The data were stored with another key, so earlier links and secrets fail. Services:
            {{- range printf `max by (service) (usher_secret_key_wrong{installation=%q}) > 0` $labels.installation | query | sortByLabel "service" }} {{ .Labels.service }}{{ end }}
          runbook_url: https://example.com/usher/runbooks.md#ushersecretkeywrong

      # A deploy may overlap for ten minutes, and a process remembers the other one for some seconds more.
      - alert: UsherSecondProcess
        expr: max by (installation) (usher_second_process) > 0
        for: 11m
        labels: { severity: warning }
        annotations:
          summary: A second process uses the database of usher up
          description: The processes have no cache in common, or different kinds of bus. Replicas of usher up need Redis.
          runbook_url: https://example.com/usher/runbooks.md#ushersecondprocess

      - alert: UsherProxyUntrusted
        expr: max by (installation) (usher_proxy_untrusted) > 0
        for: 4m
        labels: { severity: warning }
        annotations:
          summary: Users share one rate limit for sign-ins
          description: Nearly all sign-ins come from a proxy that is not in trusted_proxies. A few wrong passwords can lock everybody out.
          runbook_url: https://example.com/usher/runbooks.md#usherproxyuntrusted

      - alert: UsherServiceGone
        expr: count by (installation) (usher:service:gone)
        for: 4m
        labels: { severity: critical }
        annotations:
          summary: "{{ or $labels.installation `Usher` }} is {{ if lt $value 5.0 }}partly {{ end }}down"
          description: >-
            Prometheus cannot scrape any process of these services:
            {{- range printf `usher:service:gone{installation=%q}` $labels.installation | query | sortByLabel "service" }} {{ .Labels.service }}{{ end }}
          runbook_url: https://example.com/usher/runbooks.md#usherservicegone

      - alert: UsherDisconnected
        expr: min by (installation, to) (usher_connected{to!~"keycloak|sms-gateway"}) == 0
        for: 4m
        labels: { severity: critical }
        annotations:
          summary: Usher cannot use the {{ $labels.to }}
          description: >-
            The {{ $labels.to }} is unavailable, or refuses at least one process of these services:
            {{- range printf `min by (service) (usher_connected{installation=%q, to=%q}) == 0` $labels.installation $labels.to | query | sortByLabel "service" }} {{ .Labels.service }}{{ end }}
          runbook_url: https://example.com/usher/runbooks.md#usherdisconnected

      - alert: UsherDatabaseRefusesWrites
        expr: |
          sum by (installation, reason) (rate(usher_database_writes_refused_total[3m])) > 0
          unless on (installation) usher:alert:paging{to="database"}
        for: 4m
        labels: { severity: critical }
        annotations:
          summary: The database refuses writes
          description: "The database is reachable, but writes fail. Reason: {{ $labels.reason }}."
          runbook_url: https://example.com/usher/runbooks.md#usherdatabaserefuseswrites

      - alert: UsherClockSkewed
        expr: max by (installation) (abs(usher_clock_skew_seconds)) > 300
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: A clock differs from the database's
          description: >-
            These processes are up to {{ humanizeDuration $value }} off, so they run no timer that deletes, expires or schedules:
            {{- range printf `max by (instance) (abs(usher_clock_skew_seconds{installation=%q})) > 300` $labels.installation | query | sortByLabel "instance" }} {{ .Labels.instance }}{{ end }}
          runbook_url: https://example.com/usher/runbooks.md#usherclockskewed

      # `usher up` has no queues. There an event stays in its outbox while its email waits for a turn.
      - alert: UsherEventsWait
        expr: |
          max by (installation, service) (usher_outbox_oldest_seconds) > 300
          unless on (installation) (usher:mail_backlog:moving unless on (installation) usher_queue_messages)
        labels: { severity: warning }
        annotations:
          summary: Events are stuck in the outbox of the {{ $labels.service }} service
          description: An event has waited for {{ humanizeDuration $value }}. Either RabbitMQ is unavailable, or no queue accepts the event. Without RabbitMQ, its consumer is busy or paused.
          runbook_url: https://example.com/usher/runbooks.md#ushereventswait

      # A large import can cause this, so it pages nobody.
      - alert: UsherCopiesLag
        expr: max by (installation, service, queue) (usher_copy_lag_seconds) >= 30
        for: 4m
        labels: { severity: warning }
        annotations:
          summary: The {{ $labels.service }} service lags behind the changes of another service
          description: The consumer of {{ $labels.queue }} is {{ humanizeDuration $value }} behind. Leavers may keep their rights.
          runbook_url: https://example.com/usher/runbooks.md#ushercopieslag

      - alert: UsherDeadLetters
        expr: max by (installation) (usher_dead_letters_waiting) > 0 or max by (installation) (usher_outbox_dead) > 0
        labels: { severity: warning }
        annotations:
          summary: Messages were dead-lettered
          description: "They stay until an operator replays or discards them. Dead letters: {{ $value }}."
          runbook_url: https://example.com/usher/runbooks.md#usherdeadletters

      # An outage that makes timers fail has its own alert. After it, five minutes let every timer retry.
      - alert: UsherTimerFails
        expr: |
          max by (installation, service, timer) (usher_timer_failing) > 0
          unless on (installation, service) usher_connected{to=~"database|broker|mail-server|keycloak"} == 0
          unless on (installation) rate(usher_database_writes_refused_total[3m]) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The timer {{ $labels.timer }} keeps failing
          description: Its background work is not being done. The log of the {{ $labels.service }} service has the error.
          runbook_url: https://example.com/usher/runbooks.md#ushertimerfails

      - alert: UsherDatabaseConnectionsUsedUp
        expr: max by (installation, service) (usher_database_connections / usher_database_connections_limit) > 0.9
        for: 4m
        labels: { severity: warning }
        annotations:
          summary: The database connection pool of the {{ $labels.service }} service is nearly exhausted
          description: The service uses {{ humanizePercentage $value }} of its pool. Calls will soon wait for a connection.
          runbook_url: https://example.com/usher/runbooks.md#usherdatabaseconnectionsusedup

      - alert: UsherCertificateEnds
        expr: min by (installation, file) (usher_certificate_expiry_timestamp_seconds) - time() < 7 * 86400
        labels: { severity: warning }
        annotations:
          summary: A TLS certificate for gRPC expires soon
          description: The certificate in {{ $labels.file }} expires in {{ humanizeDuration $value }}. After that, gRPC connections fail.
          runbook_url: https://example.com/usher/runbooks.md#ushercertificateends

      - alert: UsherTextsSkipped
        expr: max by (installation) (usher_language_problems) > 0
        labels: { severity: warning }
        annotations:
          summary: Usher skips some of your own texts
          description: "Problems in languages_dir: {{ $value }}. People see built-in or English texts instead."
          runbook_url: https://example.com/usher/runbooks.md#ushertextsskipped

      # A directory may be one tenant's, so this pages nobody.
      - alert: UsherDirectoryDown
        expr: max by (installation, kind) (usher_directories{state="down"}) > 0
        for: 4m
        labels: { severity: warning }
        annotations:
          summary: An SSO provider or LDAP server is unusable
          description: "Providers or servers that fail their {{ $labels.kind }} health check: {{ $value }}."
          runbook_url: https://example.com/usher/runbooks.md#usherdirectorydown

      # One customer's name server can fail too, so this needs several failures, and no answer at all.
      - alert: UsherDnsFails
        expr: |
          sum by (installation) (increase(usher_dns_lookups_total{outcome="failed"}[1d])) > 3
          unless sum by (installation) (increase(usher_dns_lookups_total{outcome="answered"}[1d])) > 0
        labels: { severity: warning }
        annotations:
          summary: Customers cannot prove their domains
          description: All lookups of TXT records in the last day have failed. Sign-ins are not affected.
          runbook_url: https://example.com/usher/runbooks.md#usherdnsfails

      - alert: UsherDirectorySecretExpires
        expr: max by (installation) (usher_directory_secrets_expiring) > 0
        for: 4m
        labels: { severity: warning }
        annotations:
          summary: An SSO client secret or SAML certificate is due for renewal
          description: "Providers whose client secret or uploaded certificate expires within 30 days, or has expired: {{ $value }}."
          runbook_url: https://example.com/usher/runbooks.md#usherdirectorysecretexpires

      # The service is optional, so it is missed only for a day after it last ran.
      - alert: UsherKeycloakDown
        expr: |
          group by (installation) (
            usher_connected{to="keycloak"} == 0
            or (usher:service:seen{service="keycloak"} unless on (installation) usher_connected{to="keycloak"})
          )
          unless on (installation) usher:work:explained
        for: 4m
        labels: { severity: critical }
        annotations:
          summary: Changes of access do not reach Keycloak
          description: The Keycloak service is down, or cannot read or change its realm. Users keep access that was removed.
          runbook_url: https://example.com/usher/runbooks.md#usherkeycloakdown

      # This alert and the next wait for the retry after six minutes.
      - alert: UsherWebhooksWait
        expr: max by (installation) (usher_webhook_failing_seconds) > 300
        for: 4m
        labels: { severity: warning }
        annotations:
          summary: An application does not receive its webhooks
          description: An endpoint has been failing for {{ humanizeDuration $value }}. Its application does not learn that access was removed.
          runbook_url: https://example.com/usher/runbooks.md#usherwebhookswait

      - alert: UsherWebhooksFail
        expr: |
          max by (installation) (usher_webhook_failing_tenants) >= 3
          unless on (installation) usher:work:explained
        for: 8m
        labels: { severity: critical }
        annotations:
          summary: No webhooks are being delivered
          description: The webhooks of {{ $value }} root organisations have begun to fail, and none has been delivered since.
          runbook_url: https://example.com/usher/runbooks.md#usherwebhooksfail

      # A stranger can cause this while the provider is silent.
      - alert: UsherBounceWebhookFails
        expr: |
          sum by (installation) (increase(usher_bounce_webhooks_total{outcome!="accepted"}[30m])) > 2
          unless sum by (installation) (increase(usher_bounce_webhooks_total{outcome="accepted"}[30m])) > 0
        for: 4m
        labels: { severity: warning }
        annotations:
          summary: The bounce webhook accepts no requests
          description: Emails that have bounced may still show as sent.
          runbook_url: https://example.com/usher/runbooks.md#usherbouncewebhookfails

      - alert: UsherSmsGatewayDown
        expr: |
          min by (installation) (usher_sms_gateway_up) == 0
          unless sum by (installation) (increase(usher_sms_attempts_total{outcome="sent"}[3m])) > 0
        for: 4m
        labels: { severity: critical }
        annotations:
          summary: The SMS gateway is unusable
          description: The gateway is unavailable or refuses the account. Users who need an SMS code cannot sign in.
          runbook_url: https://example.com/usher/runbooks.md#ushersmsgatewaydown

      # One phone number can cause this.
      - alert: UsherSmsWait
        expr: min by (installation) (usher_connected{to="sms-gateway"}) == 0
        for: 4m
        labels: { severity: warning }
        annotations:
          summary: SMS codes are delayed
          description: The SMS gateway did not accept the last code of a mailer.
          runbook_url: https://example.com/usher/runbooks.md#ushersmswait

      - alert: UsherTracesLost
        expr: max by (installation) (usher_trace_export_failing) > 0
        for: 4m
        labels: { severity: warning }
        annotations:
          summary: The collector does not accept traces
          description: The last export of at least one process failed. Users are not affected.
          runbook_url: https://example.com/usher/runbooks.md#ushertraceslost

      - alert: UsherSecurityLogFailing
        expr: group by (installation) (usher_security_log_failing > 0 or increase(usher_security_log_lost_lines_total[10m]) > 0)
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: The security log is blocked or loses lines
          description: Its reader does not keep up, or its file cannot be written. Sign-ins still work, but the SIEM misses them.
          runbook_url: https://example.com/usher/runbooks.md#ushersecuritylogfailing

      - alert: UsherMfaLockouts
        expr: max by (installation) (usher_mfa_locked_accounts) >= 5
        for: 4m
        labels: { severity: warning }
        annotations:
          summary: Many accounts are locked out of MFA
          description: In 15 minutes, {{ $value }} accounts were locked out after wrong codes.
          runbook_url: https://example.com/usher/runbooks.md#ushermfalockouts

      # A directory may be one tenant's, so this alert and the next three page nobody.
      - alert: UsherMassRemoval
        expr: max by (installation) (usher_directory_mass_removals) > 0
        labels: { severity: warning }
        annotations:
          summary: Many people of a directory have lost access
          description: "Directories in which more than a fifth of the people, and more than 20, lost access within an hour: {{ $value }}."
          runbook_url: https://example.com/usher/runbooks.md#ushermassremoval

      # A directory may remove one owner just before it adds the next.
      - alert: UsherOrganisationOwnerless
        expr: max by (installation) (usher_organisations_ownerless) > 0
        for: 4m
        labels: { severity: warning }
        annotations:
          summary: A directory has removed an organisation's last owner
          description: "Root organisations without an active owner: {{ $value }}."
          runbook_url: https://example.com/usher/runbooks.md#usherorganisationownerless

      - alert: UsherGroupChangesWait
        expr: max by (installation) (usher_group_changes_oldest_seconds) > 300
        labels: { severity: warning }
        annotations:
          summary: Roles do not follow the groups of a directory
          description: A change has waited for {{ humanizeDuration $value }}. People keep roles of groups that they have left.
          runbook_url: https://example.com/usher/runbooks.md#ushergroupchangeswait

      # Some refusals are normal, such as a 404. A stranger's token has the directory "unknown", unlike a revoked one.
      - alert: UsherScimFails
        expr: |
          sum by (installation, directory) (increase(usher_scim_requests_total{outcome="failed"}[30m])) > 5
          or (
            (
              sum by (installation, directory) (increase(usher_scim_requests_total{directory!="unknown", outcome="unauthenticated"}[90m])) > 0
              or sum by (installation, directory) (increase(usher_scim_requests_total{directory!="unknown", outcome!="ok"}[90m])) > 2
            )
            unless sum by (installation, directory) (increase(usher_scim_requests_total{outcome="ok"}[90m])) > 0
          )
        labels: { severity: warning }
        annotations:
          summary: SCIM requests fail
          description: Requests of the directory {{ $labels.directory }} fail, or all are refused. Leavers may keep their access.
          runbook_url: https://example.com/usher/runbooks.md#usherscimfails
