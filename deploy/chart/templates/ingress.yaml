{{- if and .Values.ingress.enabled (not .Values.trial.enabled) }}
{{- $host := (urlParse .Values.settings.public_url).hostname }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "usher.labels" (dict "root" . "component" "gateway") | nindent 4 }}
  {{- with .Values.ingress.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
  {{- with .Values.ingress.tlsSecret }}
  tls: [{ hosts: [{{ $host }}], secretName: {{ . }} }]
  {{- end }}
  rules:
    - host: {{ $host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend: { service: { name: {{ include "usher.name" (dict "root" $ "component" "gateway") }}, port: { name: api } } }
          {{- if (.Values.services.keycloak).enabled }}
          - path: /access
            pathType: Exact
            backend: { service: { name: {{ include "usher.name" (dict "root" $ "component" "keycloak") }}, port: { name: api } } }
          {{- end }}
{{- end }}
