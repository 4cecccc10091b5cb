{{- if .Values.trial.enabled }}
{{- $about := dict "root" . "component" "trial" }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "usher.labels" $about | nindent 4 }}
spec:
  replicas: 1
  # Only one process may use the volume.
  strategy: { type: Recreate }
  selector:
    matchLabels: {{- include "usher.selector" $about | nindent 6 }}
  template:
    metadata:
      labels: {{- include "usher.selector" $about | nindent 8 }}
    spec:
      {{- include "usher.pod" . | nindent 6 }}
      {{- include "usher.grace" (dict "root" . "settings" .Values.settings) | nindent 6 }}
      containers:
        - {{- include "usher.container" . | nindent 10 }}
          args: [up, --data-dir, /data/usher, --management, "0.0.0.0:9464"]
          # SQLite may need a place for temporary files.
          workingDir: /data
          env: {{- include "usher.variables" .Values.settings | nindent 12 }}
          ports: [{ name: management, containerPort: 9464 }]
          livenessProbe:
            httpGet: { path: /livez, port: management }
            timeoutSeconds: 3
          readinessProbe:
            httpGet: { path: /readyz, port: management }
            timeoutSeconds: 3
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts: [{ name: data, mountPath: /data }]
      volumes: [{ name: data, persistentVolumeClaim: { claimName: {{ .Release.Name }} } }]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "usher.labels" $about | nindent 4 }}
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: {{ .Values.trial.storage }} } }
{{- end }}
