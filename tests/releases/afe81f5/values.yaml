# The chart's defaults in 0.2.0. `helm upgrade --reuse-values` uses them instead of today's.
image:
  repository: ""
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []
secret: usher
settings:
  public_url: ""
  trusted_proxies: ""
  mail_from: ""
  owner_email: ""
  log_format: json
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
pod: {}
autoscaling:
  enabled: false
  maxReplicas: 6
  cpu: 200
ingress:
  enabled: false
  className: ""
  annotations: {}
  tlsSecret: ""
networkPolicy:
  enabled: false
  visitors: []
  callers: []
tls:
  enabled: false
  issuer: { kind: Issuer, name: "" }
monitoring:
  metrics: false
  alerts: false
  dashboards: false
  runbooks: ""
  labels: {}
trial:
  enabled: false
  storage: 1Gi
