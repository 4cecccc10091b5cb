{{- if .Values.networkPolicy.enabled }}
{{- $services := include "usher.services" . | fromYaml }}
{{- range $name, $service := $services }}
{{- $about := dict "root" $ "component" $name }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "usher.name" $about }}
  labels: {{- include "usher.labels" $about | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "usher.selector" $about | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    # Probes and Prometheus.
    - ports: [{ port: management }]
    # The status page and `usher status` try every management port of every pod, and would wait for dropped packets.
    - ports:
        {{- range include "usher.catalogue" $ | fromYaml }}
        - port: {{ .management }}
        {{- end }}
      from:
        - podSelector:
            matchLabels: {{- include "usher.selector" (dict "root" $ "component" "gateway") | nindent 14 }}
    {{- if $service.callers }}
    {{- $callers := append $service.callers "doctor" }}
    {{- if has $name ($services.keycloak).calls }}{{ $callers = append $callers "keycloak" }}{{ end }}
    {{- if and (include "usher.applyConfigMap" $) (has $name (list "identity" "organisation")) }}
    {{- $callers = append $callers "apply" }}
    {{- end }}
    - ports: [{ port: api }]
      from:
        {{- range $callers }}
        - podSelector:
            matchLabels: {{- include "usher.selector" (dict "root" $ "component" .) | nindent 14 }}
        {{- end }}
        {{- with $.Values.networkPolicy.callers }}{{ toYaml . | nindent 8 }}{{ end }}
    {{- else if $service.port }}
    - ports: [{ port: api }]
      {{- with $.Values.networkPolicy.visitors }}
      from: {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- end }}
{{- end }}
{{- end }}
