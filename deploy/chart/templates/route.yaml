{{- if and (.Values.httpRoute).enabled (not .Values.trial.enabled) }}
{{- $about := dict "root" . "component" "gateway" }}
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "usher.labels" $about | nindent 4 }}
  {{- with .Values.httpRoute.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  parentRefs: {{- toYaml .Values.httpRoute.parentRefs | nindent 4 }}
  hostnames: [{{ (urlParse .Values.settings.public_url).hostname | lower }}]
  rules:
    - matches: [{ path: { type: PathPrefix, value: / } }]
      backendRefs: [{ name: {{ include "usher.name" $about }}, port: 80 }]
    {{- if (.Values.services.keycloak).enabled }}
    - matches: [{ path: { type: Exact, value: /access } }]
      backendRefs: [{ name: {{ include "usher.name" (dict "root" . "component" "keycloak") }}, port: 80 }]
    {{- end }}
{{- end }}
