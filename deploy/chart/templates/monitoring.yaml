{{- $about := dict "root" . "component" "monitoring" }}
{{- $example := "https://example.com/usher/runbooks.md" }}
---
# The management ports of all pods, for the status page, `usher status` and Prometheus. Pods that are not ready matter most.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "usher.name" (dict "root" $ "component" "management") }}
  labels: {{- include "usher.labels" $about | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: usher
    app.kubernetes.io/instance: {{ .Release.Name | quote }}
  ports: [{ name: management, port: 9464, targetPort: management }]
{{- with .Values.monitoring }}
{{- if .metrics }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $.Release.Name }}
  labels: {{- include "usher.labels" $about | nindent 4 }}
    {{- with .labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  selector:
    matchLabels: {{- include "usher.selector" $about | nindent 6 }}
  # Without honorLabels, the name of the Service would replace Usher's own label `service`.
  endpoints: [{ port: management, interval: 10s, honorLabels: true }]
{{- end }}
{{- if .alerts }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $.Release.Name }}
  labels: {{- include "usher.labels" $about | nindent 4 }}
    {{- with .labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  {{- $.Files.Get "alerts/usher.yaml" | replace $example .runbooks | nindent 2 }}
{{- end }}
{{- if .dashboards }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $.Release.Name }}-dashboards
  labels: {{- include "usher.labels" $about | nindent 4 }}
    grafana_dashboard: "1"
data:
  {{- range $path, $file := $.Files.Glob "dashboards/*.json" }}
  usher-{{ base $path }}: {{ $file | toString | replace $example $.Values.monitoring.runbooks | toJson }}
  {{- end }}
{{- end }}
{{- end }}
