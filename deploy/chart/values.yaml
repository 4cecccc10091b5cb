# Required: `image.repository`, and the settings `public_url`, `trusted_proxies`, `mail_from` and `owner_email`.
# docs/setup/kubernetes.md has an example.

image:
  repository: ""
  # Defaults to the chart's version.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of Secrets for a private registry.
  pullSecrets: []

# The Secret with the server URLs, passwords and keys. docs/setup/kubernetes.md has the command that creates it.
secret: usher

# Settings of all services, as in docs/reference/settings.md, without `USHER_` and in lower case.
settings:
  # The public URL of the gateway, such as https://people.example.com.
  public_url: ""
  # The networks of the reverse proxies in front of the gateway, such as 10.0.0.0/8, or none.
  trusted_proxies: ""
  mail_from: ""
  owner_email: ""
  log_format: json
  # How long a terminating mailer waits for the mail server. The pod's grace period is 20 seconds longer.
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

# Extra fields for every pod spec, such as nodeSelector, tolerations or priorityClassName.
pod: {}

# A HorizontalPodAutoscaler for each service. `cpu` is the target utilisation, in per cent of the CPU request.
autoscaling:
  enabled: false
  maxReplicas: 6
  cpu: 200

ingress:
  enabled: false
  className: ""
  annotations: {}
  # A Secret with the TLS certificate for the host of `public_url`.
  tlsSecret: ""

# NetworkPolicies that admit only the callers that each service needs.
networkPolicy:
  enabled: false
  # NetworkPolicy peers: `visitors` may reach the gateway (empty admits all), and `callers` may also use gRPC.
  visitors: []
  callers: []

# Mutual TLS (mTLS) between the services, with certificates from cert-manager.
tls:
  enabled: false
  issuer: { kind: Issuer, name: "" }

# For the Prometheus Operator and for Grafana with its sidecar.
monitoring:
  # A ServiceMonitor, so that Prometheus scrapes each pod.
  metrics: false
  # A PrometheusRule with the alerts.
  alerts: false
  # A ConfigMap with the dashboards.
  dashboards: false
  # The URL of your copy of docs/operate/runbooks.md. Alerts and dashboards link to it.
  runbooks: ""
  # Labels by which your Prometheus finds the ServiceMonitor and the PrometheusRule, such as release: prometheus.
  labels: {}

# Runs everything in one pod with a volume, for evaluation. See values-trial.yaml.
trial:
  enabled: false
  storage: 1Gi
