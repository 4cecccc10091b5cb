# Alerts for Prometheus. deploy/runbooks.md says what to do about each of them.
#
# critical: people notice it now. warning: look at it on the same day.
#
# Rates look back for three minutes, and must be too high for four. So a single failure causes no alert.
groups:
  - name: usher
    rules:
      # The server of one recipient may delay a mail for long (greylisting). So this alert and the next stay quiet while
      # at least as many mails were sent in five minutes as wait.
      - alert: UsherInvitationsWait
        expr: |
          max(usher_invitations_oldest_seconds) > 300
          unless max(usher_invitations_waiting) <= sum(increase(usher_events_total{event="notification.delivery.sent.v1"}[5m]))
        labels: { severity: critical }
        annotations:
          summary: Invitations do not go out
          description: The mail of an invitation has waited for {{ humanizeDuration $value }}. Usually it takes less than a second.
          runbook_url: https://example.com/usher/runbooks.md#usherinvitationswait

      - alert: UsherMailsWait
        expr: |
          max by (queue) (usher_queue_messages{queue!="mailer.invitations"}) > 0
          unless (
            max by (queue) (usher_queue_messages) <= scalar(sum(increase(usher_events_total{event="notification.delivery.sent.v1"}[5m])))
            and max by (queue) (usher_queue_consumers) > 0
          )
        for: 4m
        labels: { severity: critical }
        annotations:
          summary: Codes, password links or notices do not go out
          description: "The queue {{ $labels.queue }} has not been empty for minutes. Mails in it: {{ $value }}."
          runbook_url: https://example.com/usher/runbooks.md#ushermailswait

      - alert: UsherMailsFail
        expr: |
          sum(increase(usher_events_total{event=~"notification.delivery.(failed|bounced).v1"}[30m]))
            > 5 + 0.1 * sum(increase(usher_events_total{event=~"notification.delivery.(sent|failed).v1"}[30m]))
        labels: { severity: critical }
        annotations:
          summary: Many mails fail or come back
          description: In half an hour, {{ printf "%.0f" $value }} mails were given up or came back. That is more than a tenth of all.
          runbook_url: https://example.com/usher/runbooks.md#ushermailsfail

      - alert: UsherPagesFail
        expr: |
          sum(rate(usher_http_server_duration_seconds_count{status=~"5.."}[3m]))
            / sum(rate(usher_http_server_duration_seconds_count[3m])) > 0.05
        for: 4m
        labels: { severity: critical }
        annotations:
          summary: Pages and REST calls fail
          description: Usher cannot answer {{ humanizePercentage $value }} of the requests to the gateway.
          runbook_url: https://example.com/usher/runbooks.md#usherpagesfail

      - alert: UsherCallsFail
        expr: |
          sum by (service) (label_replace(
            rate(usher_rpc_server_duration_seconds_count{code=~"Unavailable|Internal|DeadlineExceeded|Unknown|DataLoss"}[3m]),
            "service", "$1", "method", "([a-z]+).+"))
          / sum by (service) (label_replace(
            rate(usher_rpc_server_duration_seconds_count[3m]), "service", "$1", "method", "([a-z]+).+")) > 0.05
        for: 4m
        labels: { severity: critical }
        annotations:
          summary: Calls to the {{ $labels.service }} service fail
          description: The {{ $labels.service }} service cannot answer {{ humanizePercentage $value }} of its calls.
          runbook_url: https://example.com/usher/runbooks.md#ushercallsfail

      # FailedPrecondition means that the password was right, and that a second factor or a new password comes next.
      - alert: UsherSignInsFail
        expr: |
          sum(rate(usher_rpc_server_duration_seconds_count{method="identity.v1.SessionService/CreateSession", code!~"Ok|FailedPrecondition"}[5m]))
            / sum(rate(usher_rpc_server_duration_seconds_count{method="identity.v1.SessionService/CreateSession"}[5m])) > 0.9
          and
          sum(increase(usher_rpc_server_duration_seconds_count{method="identity.v1.SessionService/CreateSession"}[5m])) > 10
        labels: { severity: critical }
        annotations:
          summary: Nearly nobody can sign in
          description: In five minutes, {{ humanizePercentage $value }} of the sign-ins did not succeed.
          runbook_url: https://example.com/usher/runbooks.md#ushersigninsfail

      - alert: UsherServiceGone
        expr: |
          absent(usher_connected{service="identity"})
          or absent(usher_connected{service="organisation"})
          or absent(usher_connected{service="notification"})
          or absent(usher_connected{service="mailer"})
          or absent(usher_connected{service="gateway"})
        for: 4m
        labels: { severity: critical }
        annotations:
          summary: The {{ $labels.service }} service is gone
          description: No process of the {{ $labels.service }} service answers Prometheus.
          runbook_url: https://example.com/usher/runbooks.md#usherservicegone

      - alert: UsherDisconnected
        expr: min by (service, to) (usher_connected) == 0
        for: 4m
        labels: { severity: critical }
        annotations:
          summary: The {{ $labels.service }} service cannot use the {{ $labels.to }}
          description: The {{ $labels.to }} is away, or turns away at least one process of the {{ $labels.service }} service.
          runbook_url: https://example.com/usher/runbooks.md#usherdisconnected

      - alert: UsherDatabaseRefusesWrites
        expr: sum by (reason) (rate(usher_database_writes_refused_total[3m])) > 0
        for: 4m
        labels: { severity: critical }
        annotations:
          summary: The database refuses writes
          description: "The database answers, but stores nothing. The reason: {{ $labels.reason }}."
          runbook_url: https://example.com/usher/runbooks.md#usherdatabaserefuseswrites

      - alert: UsherEventsWait
        expr: max by (service) (usher_outbox_oldest_seconds) > 300
        labels: { severity: warning }
        annotations:
          summary: Events do not leave the {{ $labels.service }} service
          description: An event has waited for {{ humanizeDuration $value }}. Either RabbitMQ is away, or no queue takes the event.
          runbook_url: https://example.com/usher/runbooks.md#ushereventswait

      - alert: UsherDeadLetters
        expr: max(usher_dead_letters_waiting) > 0 or max(usher_outbox_dead) > 0
        labels: { severity: warning }
        annotations:
          summary: Messages were given up
          description: "Nothing more happens with them until you decide. Messages: {{ $value }}."
          runbook_url: https://example.com/usher/runbooks.md#usherdeadletters

      - alert: UsherDatabaseConnectionsUsedUp
        expr: max by (service) (usher_database_connections / usher_database_connections_limit) > 0.9
        for: 4m
        labels: { severity: warning }
        annotations:
          summary: The {{ $labels.service }} service has too few connections to the database
          description: It uses {{ humanizePercentage $value }} of them. Soon its calls will wait for each other.
          runbook_url: https://example.com/usher/runbooks.md#usherdatabaseconnectionsusedup

      - alert: UsherCertificateEnds
        expr: min by (file) (usher_certificate_expiry_timestamp_seconds) - time() < 7 * 86400
        labels: { severity: warning }
        annotations:
          summary: A certificate between the services ends soon
          description: The certificate in {{ $labels.file }} ends in {{ humanizeDuration $value }}. Then the services cannot call each other.
          runbook_url: https://example.com/usher/runbooks.md#ushercertificateends
