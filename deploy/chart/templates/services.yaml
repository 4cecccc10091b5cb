{{- /* The port of each service, who calls it, and its secret settings. `secret_key=identity_key` means another entry of the
Secret, and a question mark an entry that may be missing. */}}
{{- $services := dict
  "identity" (dict "port" 50051 "management" 9464 "callers" (list "organisation" "notification" "mailer" "gateway")
    "secrets" (list "database_url" "bus_url" "bus_ca?" "cache_url" "cache_ca?" "sms_url?" "secret_key=identity_key"
      "earlier_secret_keys=identity_earlier_keys?" "service_secrets" "owner_password?"))
  "organisation" (dict "port" 50052 "management" 9465 "callers" (list "identity" "notification" "mailer" "gateway")
    "secrets" (list "database_url" "bus_url" "bus_ca?" "cache_url" "cache_ca?" "secret_key=organisation_key"
      "earlier_secret_keys=organisation_earlier_keys?" "service_secret=organisation_secret"))
  "notification" (dict "port" 50053 "management" 9466 "callers" (list "organisation" "mailer" "gateway")
    "secrets" (list "database_url" "bus_url" "bus_ca?" "cache_url" "cache_ca?" "secret_key=notification_key"
      "earlier_secret_keys=notification_earlier_keys?" "service_secret=notification_secret"))
  "mailer" (dict "management" 9467
    "secrets" (list "bus_url" "bus_ca?" "cache_url" "cache_ca?" "smtp_url" "smtp_ca?" "sms_url?" "dkim_key?"
      "service_secret=mailer_secret"))
  "gateway" (dict "port" 8080 "management" 9468
    "secrets" (list "cache_url" "cache_ca?" "service_secret=gateway_secret"))
}}
{{- if not .Values.trial.enabled }}
{{- range $name, $service := $services }}
{{- $own := get $.Values.services $name | default dict }}
{{- $about := dict "root" $ "component" $name }}
{{- $isGrpc := hasKey $service "callers" }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $.Release.Name }}-{{ $name }}
  labels: {{- include "usher.labels" $about | nindent 4 }}
spec:
  {{- if not $.Values.autoscaling.enabled }}
  replicas: {{ $own.replicas | default $.Values.replicas }}
  {{- end }}
  selector:
    matchLabels: {{- include "usher.selector" $about | nindent 6 }}
  strategy:
    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
  template:
    metadata:
      labels: {{- include "usher.selector" $about | nindent 8 }}
    spec:
      {{- include "usher.pod" $ | nindent 6 }}
      {{- if eq $name "mailer" }}
      {{- include "usher.grace" (dict "root" $ "settings" (mergeOverwrite dict $.Values.settings ($own.settings | default dict))) | nindent 6 }}
      {{- end }}
      {{- if not (hasKey $.Values.pod "topologySpreadConstraints") }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "usher.selector" $about | nindent 14 }}
      {{- end }}
      containers:
        - {{- include "usher.container" $ | nindent 10 }}
          args: [serve, {{ $name }}]
          env:
            {{- include "usher.secrets" (dict "root" $ "entries" $service.secrets) | nindent 12 }}
            {{- include "usher.variables" (mergeOverwrite dict $.Values.settings ($own.settings | default dict)) | nindent 12 }}
            {{- $scheme := ternary "https" "http" $.Values.tls.enabled }}
            {{- range $peer, $it := $services }}
            {{- if hasKey $it "callers" }}
            - { name: USHER_{{ upper $peer }}_URL, value: "{{ $scheme }}://{{ $.Release.Name }}-{{ $peer }}:{{ $it.port }}" }
            {{- end }}
            {{- end }}
            {{- with $service.port }}
            - { name: USHER_LISTEN, value: "0.0.0.0:{{ . }}" }
            {{- end }}
            - { name: USHER_MANAGEMENT_LISTEN, value: "0.0.0.0:{{ $service.management }}" }
            {{- if $.Values.tls.enabled }}
            - { name: USHER_TLS_CERTIFICATE_FILE, value: /run/tls/tls.crt }
            - { name: USHER_TLS_KEY_FILE, value: /run/tls/tls.key }
            - { name: USHER_TLS_AUTHORITY_FILE, value: /run/tls/ca.crt }
            - { name: USHER_TLS_CLIENT_AUTHORITY_FILE, value: /run/tls/ca.crt }
            {{- end }}
          ports:
            {{- with $service.port }}
            - { name: api, containerPort: {{ . }} }
            {{- end }}
            - { name: management, containerPort: {{ $service.management }} }
          livenessProbe:
            httpGet: { path: /livez, port: management }
            timeoutSeconds: 3
          readinessProbe:
            httpGet: { path: /readyz, port: management }
            timeoutSeconds: 3
            periodSeconds: 5
          # Gives callers time to notice that the pod is terminating.
          lifecycle: { preStop: { sleep: { seconds: 5 } } }
          resources: {{- $own.resources | default $.Values.resources | toYaml | nindent 12 }}
          volumeMounts:
            - { name: authorities, mountPath: /run/authorities, readOnly: true }
            {{- if $.Values.tls.enabled }}
            - { name: tls, mountPath: /run/tls, readOnly: true }
            {{- end }}
      volumes:
        {{- include "usher.authorities" $ | nindent 8 }}
        {{- if $.Values.tls.enabled }}
        - { name: tls, secret: { secretName: {{ $.Release.Name }}-{{ $name }}-tls } }
        {{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $.Release.Name }}-{{ $name }}
  labels: {{- include "usher.labels" $about | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "usher.selector" $about | nindent 6 }}
{{- if $service.port }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $.Release.Name }}-{{ $name }}
  labels: {{- include "usher.labels" $about | nindent 4 }}
spec:
  {{- if $isGrpc }}
  # Headless, so that callers balance their calls over all pods (round robin).
  clusterIP: None
  {{- end }}
  selector: {{- include "usher.selector" $about | nindent 4 }}
  ports:
    - { name: api, port: {{ ternary $service.port 80 $isGrpc }}, targetPort: api }
{{- end }}
{{- if $.Values.autoscaling.enabled }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ $.Release.Name }}-{{ $name }}
  labels: {{- include "usher.labels" $about | nindent 4 }}
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: {{ $.Release.Name }}-{{ $name }} }
  minReplicas: {{ $own.replicas | default $.Values.replicas }}
  maxReplicas: {{ $.Values.autoscaling.maxReplicas }}
  metrics:
    - type: Resource
      resource: { name: cpu, target: { type: Utilization, averageUtilization: {{ $.Values.autoscaling.cpu }} } }
{{- end }}
{{- if $.Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $.Release.Name }}-{{ $name }}
  labels: {{- include "usher.labels" $about | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "usher.selector" $about | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    # Probes and Prometheus.
    - ports: [{ port: management }]
    {{- if $service.port }}
    - ports: [{ port: api }]
      {{- if $isGrpc }}
      from:
        {{- range $service.callers }}
        - podSelector:
            matchLabels: {{- include "usher.selector" (dict "root" $ "component" .) | nindent 14 }}
        {{- end }}
        {{- with $.Values.networkPolicy.callers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- else }}
      {{- with $.Values.networkPolicy.visitors }}
      from: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- end }}
    {{- end }}
{{- end }}
{{- if $.Values.tls.enabled }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $.Release.Name }}-{{ $name }}
  labels: {{- include "usher.labels" $about | nindent 4 }}
spec:
  secretName: {{ $.Release.Name }}-{{ $name }}-tls
  # Clients in other namespaces use the longer names.
  dnsNames:
    {{- range list "" (print "." $.Release.Namespace) (print "." $.Release.Namespace ".svc") }}
    - {{ $.Release.Name }}-{{ $name }}{{ . }}
    {{- end }}
  usages: [server auth, client auth]
  privateKey: { algorithm: ECDSA, rotationPolicy: Always }
  issuerRef: {{- toYaml $.Values.tls.issuer | nindent 4 }}
{{- end }}
{{- end }}
{{- end }}
