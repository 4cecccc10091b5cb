image: { repository: registry.example.com/usher }
settings:
  public_url: https://people.example.com
  trusted_proxies: none
  mail_from: no-reply@example.com
  owner_email: owner@example.com
  callback_private_networks: true
replicas: 3
autoscaling: { enabled: true }
pod: { priorityClassName: important, nodeSelector: { kubernetes.io/os: linux } }
services:
  organisation: { settings: { callback_private_networks: false } }
  mailer: { replicas: 1, settings: { mails_at_once: 10 } }
  identity: { resources: { limits: { memory: 1Gi } } }
monitoring:
  metrics: true
  alerts: true
  dashboards: true
  runbooks: https://git.example.com/platform/usher/docs/operate/runbooks.md
  labels: { release: prometheus }
