{{- /* A plain Job, which waits for the database while the services wait for it. Its name changes with its contents, so that each
new version runs it once. */}}
{{- define "usher.migration" -}}
restartPolicy: OnFailure
{{ include "usher.pod" . }}
containers:
  - {{- include "usher.container" . | nindent 4 }}
    args: [migrate]
    env:
      {{- include "usher.secrets" (dict "root" . "entries" (list "database_url")) | nindent 6 }}
      {{- include "usher.variables" (pick .Values.settings "environment" "allow_embedded") | nindent 6 }}
    resources: {{- toYaml .Values.resources | nindent 6 }}
    volumeMounts: [{ name: authorities, mountPath: /run/authorities, readOnly: true }]
volumes: {{- include "usher.authorities" . | nindent 2 }}
{{- end }}
{{- if not .Values.trial.enabled }}
{{- $about := dict "root" . "component" "migrate" }}
{{- $pod := include "usher.migration" . }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-migrate-{{ sha256sum $pod | trunc 10 }}
  labels: {{- include "usher.labels" $about | nindent 4 }}
spec:
  # The database may become available much later.
  backoffLimit: 1000
  template:
    metadata:
      labels: {{- include "usher.selector" $about | nindent 8 }}
    spec: {{- $pod | nindent 6 }}
{{- end }}
