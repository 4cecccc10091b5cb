# Required: `image.repository`, and the settings `public_url`, `trusted_proxies`, `mail_from` and `owner_email`.
# docs/setup/kubernetes.md has an example.

image:
  repository: ""
  # Defaults to the chart's version.
  tag: ""
  # Pins the image, as in sha256:…
  digest: ""
  pullPolicy: IfNotPresent
  # Names of Secrets for a private registry.
  pullSecrets: []

# The Secret with the server URLs, passwords and keys. docs/setup/kubernetes.md has the command that creates it.
# Optional entries are bus_ca, cache_ca, smtp_ca, otlp_ca, callback_proxy_url, sms_url, bounce_webhook, dkim_key and
# provisioning_secret.
# For PostgreSQL with a private CA, add database_ca, and append
# `?sslmode=verify-full&sslrootcert=/run/authorities/database.crt` to database_url.
# During a key rotation, old keys go into identity_earlier_keys, organisation_earlier_keys and
# notification_earlier_keys.
secret: usher
# Entries that come from other Secrets, as in `database_url: { name: postgres-app, key: uri }`.
# The trial reads only these, and names them as the settings, such as `secret_key`.
secretRefs: {}

# Settings of all services, as in docs/reference/settings.md, without `USHER_` and in lower case.
settings:
  # The public URL of the gateway, such as https://people.example.com.
  public_url: ""
  # The networks of the reverse proxies in front of the gateway, such as 10.0.0.0/8, or none.
  # Behind Google's load balancer: 35.191.0.0/16 and 130.211.0.0/22, or the proxy-only subnet of a regional one,
  # and also the balancer's own IP address, which it appends to X-Forwarded-For.
  trusted_proxies: ""
  mail_from: ""
  # The send rate that the mail provider allows, such as 14/s or 30/min. If empty, the mailers find it.
  mail_rate: ""
  owner_email: ""
  # The resolver for the TXT records with which customers prove domains, such as 10.0.0.2:53. If empty, the cluster's.
  dns_server: ""
  log_format: json
  # How long a terminating mailer waits for the mail server. The pod's grace period is 20 seconds longer.
  smtp_shutdown_timeout: ""

# The address on which pods listen. IPv6 pods need "::".
listenAddress: 0.0.0.0

# Runs pods with the user, group and fsGroup 10001. Set it to false if the cluster assigns them, as OpenShift does.
fixedUser: true

# Lets pods of this cluster sign in without a secret: docs/integrate/workload-identity.md. The identity service gets a
# token with which it reads the cluster's public keys. That needs no role of its own.
# If your own policies limit egress, let the identity and doctor pods reach the API server. With `use_https_proxy`, add
# kubernetes.default.svc to NO_PROXY.
workloadIdentity:
  enabled: false

# The ServiceAccount of Usher's pods, as for a cloud's workload identity. Create one, or name an existing one.
serviceAccount:
  create: false
  name: ""
  annotations: {}

# Each service can have its own `settings`, and the values from `replicas` to `extraContainers`. Its `replicas` and
# `resources` replace those below, other maps are merged, and the `extra…` lists are appended.
services:
  identity: {}
  organisation: {}
  notification: {}
  mailer: {}
  gateway:
    # Every Service takes annotations. Those of gateway and keycloak also take a `type`, such as LoadBalancer.
    service: { annotations: {} }
  # Keycloak sync. It needs its `settings`, and the Secret's entries keycloak_secret (that of its service account),
  # keycloak_client_secret and keycloak_callback_secret. `ingress` and `httpRoute` send /access to it.
  keycloak:
    enabled: false
  # The Job that runs `usher migrate`.
  migrate: {}
  # The Job that runs `usher apply`. Its `extraEnv` and `extraEnvFrom` give the file its variables and secrets.
  # For example: `extraEnvFrom: [{ secretRef: { name: shop } }]`.
  apply: {}

# A file that `usher apply` applies after each install and upgrade. Set one of these, and add the entry
# `provisioning_secret` to the Secret.
# Only the Job and the identity service get that secret. The Job retries for about ten minutes. If it has not succeeded
# within Helm's `--timeout`, the release is marked as failed, and the services keep running. `helm rollback` neither
# runs the Job nor undoes its changes.
# The trial needs no such secret and has no Job. Its pod applies the file after each upgrade, and stops if that fails.
apply:
  # The file's text, as from `--set-file apply.file=usher-apply.toml`.
  # Helm does not treat it as a template.
  file: ""
  # An existing ConfigMap with the key `usher-apply.toml`, and any logos.
  configMap: ""

# Added or reworded languages: an existing ConfigMap for each language tag, as in { cy: usher-cy }.
# docs/setup/languages.md has the command that creates one. Pods read it at start-up, so restart them after a change.
languages: {}

# 0 stops a service, even with autoscaling.
# Scale with this value: after `kubectl scale`, Helm would report a conflict.
replicas: 2
resources:
  requests: { cpu: 50m, memory: 64Mi }
  limits: { memory: 512Mi }

# Extra fields for the pod spec, such as nodeSelector, affinity, tolerations, priorityClassName or initContainers.
pod: {}
podLabels: {}
podAnnotations: {}

# Merged into the defaults of the pod and of Usher's container, which meet the Pod Security Standard `restricted`.
podSecurityContext: {}
securityContext: {}

# Merged into the probes of /livez and /readyz, as in { failureThreshold: 6 }. By default there is no startup probe.
livenessProbe: {}
readinessProbe: {}
startupProbe: {}

# A variable in `extraEnv` replaces the chart's variable of that name.
extraEnv: []
extraEnvFrom: []
extraVolumes: []
extraVolumeMounts: []
# Sidecars of the Deployments. If the Jobs and `helm test` need one too, such as a database proxy, put it into
# `pod.initContainers` with `restartPolicy: Always`.
extraContainers: []

# A HorizontalPodAutoscaler for each service. `cpu` is the target utilisation, in per cent of the CPU request.
# `replicas` is its minimum. Before you turn it on with Argo CD, or off, see docs/setup/kubernetes.md.
autoscaling:
  enabled: false
  maxReplicas: 6
  cpu: 200

ingress:
  enabled: false
  className: ""
  # Imports and SCIM need bodies of 4 MiB. For the retired ingress-nginx:
  # nginx.ingress.kubernetes.io/proxy-body-size: 4m
  annotations: {}
  # A Secret with the TLS certificate for the host of `public_url`.
  tlsSecret: ""

# An HTTPRoute (Gateway API) for the host of `public_url`. Imports and SCIM need bodies of 4 MiB, and the Gateway
# must close idle connections to Usher within 10 minutes. Each implementation has its own policies:
# - NGINX Gateway Fabric: a ClientSettingsPolicy with `body.maxSize: 4m`, and a ProxySettingsPolicy with the
#   buffers of docs/setup/proxy-and-tls.md.
# - Envoy Gateway: a BackendTrafficPolicy with `timeout.http.connectionIdleTimeout: 10m`.
# - Istio: a DestinationRule with `trafficPolicy.connectionPool.http.idleTimeout: 10m`.
# - GKE: a HealthCheckPolicy for /readyz on the fixed port 9468 (keycloak: 9469). See also `settings.trusted_proxies`.
httpRoute:
  enabled: false
  # The Gateways, as in [{ name: public, namespace: gateways }].
  parentRefs: []
  annotations: {}

# NetworkPolicies that admit only the callers that each service needs.
networkPolicy:
  enabled: false
  # NetworkPolicy peers: `visitors` may reach gateway and keycloak (empty admits all), and `callers` may use gRPC.
  visitors: []
  callers: []

# Mutual TLS (mTLS) between the services, with certificates from cert-manager.
# Your gRPC clients need a certificate from the same issuer. cert-manager writes only one CA into certificates, so to
# change the issuer, switch this off and on, with brief downtime.
tls:
  enabled: false
  issuer: { kind: Issuer, name: "" }

# For the Prometheus Operator and for Grafana with its sidecar.
monitoring:
  # A ServiceMonitor, so that Prometheus scrapes each pod. It sets the label `installation` to NAMESPACE/RELEASE.
  # If you scrape the pods in another way, set the same label.
  metrics: false
  # A PrometheusRule with the alerts for this release.
  alerts: false
  # A ConfigMap with the dashboards. They show all installations, so one release is enough for a Grafana.
  dashboards: false
  # The URL of your copy of docs/operate/runbooks.md. Alerts and dashboards link to it.
  runbooks: ""
  # Labels by which your Prometheus finds the ServiceMonitor and the PrometheusRule, such as release: prometheus.
  labels: {}

# Runs everything in one pod with a volume, for evaluation. See values-trial.yaml.
trial:
  enabled: false
  # `helm uninstall` keeps the volume.
  storage: 1Gi
