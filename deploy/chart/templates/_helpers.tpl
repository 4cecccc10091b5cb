{{- /* The labels by which Deployments find their pods. They can never change. */}}
{{- define "usher.selector" -}}
app.kubernetes.io/name: usher
app.kubernetes.io/instance: {{ .root.Release.Name }}
app.kubernetes.io/component: {{ .component }}
{{- end }}

{{- define "usher.labels" -}}
{{ include "usher.selector" . }}
app.kubernetes.io/version: {{ .root.Values.image.tag | default .root.Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .root.Release.Service }}
helm.sh/chart: {{ .root.Chart.Name }}-{{ .root.Chart.Version }}
{{- end }}

{{- define "usher.image" -}}
{{ required "set image.repository" .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end }}

{{- /* Settings as environment variables. */}}
{{- define "usher.variables" -}}
{{- range $name, $value := . }}
{{- if ne (toString $value) "" }}
- { name: USHER_{{ upper $name }}, value: {{ toString $value | quote }} }
{{- end }}
{{- end }}
{{- end }}

{{- /* Entries of the Secret as environment variables. services.yaml explains the list. */}}
{{- define "usher.secrets" -}}
{{- range .entries }}
{{- $pair := trimSuffix "?" . | splitList "=" }}
- name: USHER_{{ first $pair | upper }}
  valueFrom: { secretKeyRef: { name: {{ $.root.Values.secret }}, key: {{ last $pair }}, optional: {{ hasSuffix "?" . }} } }
{{- end }}
{{- end }}

{{- /* Fields that all pods share. */}}
{{- define "usher.pod" -}}
enableServiceLinks: false
automountServiceAccountToken: false
securityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  seccompProfile: { type: RuntimeDefault }
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ . }}
  {{- end }}
{{- end }}
{{- with .Values.pod }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- /* A mailer's termination grace period: smtp_shutdown_timeout, the preStop hook, and the rest of the process. */}}
{{- define "usher.grace" -}}
{{- if not (hasKey .root.Values.pod "terminationGracePeriodSeconds") }}
{{- $span := .settings.smtp_shutdown_timeout | default "60s" | toString -}}
terminationGracePeriodSeconds: {{ regexFind "[0-9]+" $span | atoi | mul (hasSuffix "m" $span | ternary 60 1) | add 20 }}
{{- end }}
{{- end }}

{{- define "usher.container" -}}
name: usher
image: {{ include "usher.image" . }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- end }}

{{- /* The volume for the URL of PostgreSQL: sslrootcert=/run/authorities/database.crt */}}
{{- define "usher.authorities" -}}
- name: authorities
  secret:
    secretName: {{ .Values.secret }}
    optional: true
    items: [{ key: database_ca, path: database.crt }]
{{- end }}
