{{- /* A plain Job, which waits for the database while the services wait for it. Its name changes with its contents, so that each
new version runs it once. While all services are stopped it is absent, so that it runs again after a restore. */}}
{{- if include "usher.running" . | fromYamlArray }}
{{- $about := dict "root" . "component" "migrate" }}
{{- $pod := include "usher.pod" (merge (dict "args" (list "migrate") "spec" (dict "restartPolicy" "OnFailure")) $about) }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "usher.name" (dict "root" . "component" (print "migrate-" (sha256sum $pod | trunc 10))) }}
  labels: {{- include "usher.labels" $about | nindent 4 }}
spec:
  # The database may become available much later.
  backoffLimit: 1000
  template: {{- $pod | nindent 4 }}
{{- end }}
