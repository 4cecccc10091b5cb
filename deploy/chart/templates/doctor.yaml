{{- /* `helm test`: `usher doctor` with the settings, secrets and volumes of each running service. */}}
{{- range ternary (list "trial") (include "usher.running" . | fromYamlArray) .Values.trial.enabled }}
{{- $about := dict "root" $ "component" . "args" (list "doctor" .) "spec" (dict "restartPolicy" "Never" "activeDeadlineSeconds" 240) }}
{{- if eq . "trial" }}
{{- $_ := set $about "args" (list "doctor" "--data-dir" "/data/usher") }}
{{- end }}
{{- $pod := include "usher.pod" $about | fromYaml }}
{{- /* A service's anti-affinity could leave no node for its doctor. */}}
{{- $affinity := omit ($pod.spec.affinity | default dict) "podAntiAffinity" }}
{{- if eq . "trial" }}
{{- /* Only one node can mount the volume. */}}
{{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" (include "usher.selector" $about | fromYaml)) }}
{{- $_ := set $affinity "podAffinity" (dict "requiredDuringSchedulingIgnoredDuringExecution" (list $term)) }}
{{- end }}
---
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "usher.name" (dict "root" $ "component" (print "doctor-" .)) }}
  {{- /* With the service's own labels, this pod would receive its calls. */}}
  labels: {{- merge (include "usher.labels" (dict "root" $ "component" "doctor") | fromYaml) $pod.metadata.labels | toYaml | nindent 4 }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    {{- with $pod.metadata.annotations }}{{ toYaml . | nindent 4 }}{{ end }}
spec: {{- set $pod.spec "affinity" $affinity | toYaml | nindent 2 }}
{{- end }}
