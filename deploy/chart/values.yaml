# What you must set: `image.repository`, and the four settings without a value. README.md shows an example.

image:
  repository: ""
  # Empty means the version of the chart.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of Secrets for a private registry.
  pullSecrets: []

# The Secret with all addresses of servers, passwords and keys. README.md has the command that creates it.
secret: usher

# Settings of all services, as in deploy/settings.md, without `USHER_` and in lower case.
settings:
  # The address of the pages for people, such as https://people.example.com.
  public_url: ""
  # The networks of the proxies in front of the gateway, such as 10.0.0.0/8, or none.
  trusted_proxies: ""
  mail_from: ""
  owner_email: ""
  log_format: json
  # How long a mailer that stops waits for the mail server. Its pod gets 20 seconds more.
  smtp_shutdown_timeout: ""

# Each service can have `replicas`, `resources`, and `settings` of its own.
services:
  identity: {}
  organisation: {}
  notification: {}
  mailer: {}
  gateway: {}

replicas: 2
resources:
  requests: { cpu: 50m, memory: 64Mi }
  limits: { memory: 512Mi }

# Further fields of every pod, such as nodeSelector, tolerations or priorityClassName.
pod: {}

# Starts more pods when they need more than this share of the processors that they request.
autoscaling:
  enabled: false
  maxReplicas: 6
  cpu: 200

ingress:
  enabled: false
  className: ""
  annotations: {}
  # A Secret with the certificate for the host of `public_url`.
  tlsSecret: ""

# Lets each service be called only by those that need it.
networkPolicy:
  enabled: false
  # Peers of a NetworkPolicy: who may open the gateway (empty means everybody), and who else may use gRPC.
  visitors: []
  callers: []

# Encrypts the calls between services. cert-manager makes the certificates.
tls:
  enabled: false
  issuer: { kind: Issuer, name: "" }

# For the Prometheus Operator and for Grafana with its sidecar.
monitoring:
  # A ServiceMonitor, so that Prometheus reads the metrics of each pod.
  metrics: false
  # A PrometheusRule with the alerts.
  alerts: false
  # A ConfigMap with the dashboards.
  dashboards: false
  # The address at which your team reads deploy/runbooks.md. Alerts and dashboards lead there.
  runbooks: ""
  # Labels by which your Prometheus finds the ServiceMonitor and the PrometheusRule, such as release: prometheus.
  labels: {}

# Runs everything in one pod with a volume, to have a look. See values-trial.yaml.
trial:
  enabled: false
  storage: 1Gi
