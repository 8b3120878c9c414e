{{- if (.Values.serviceMonitor).enabled -}}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "odradek.name" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- merge (include "odradek.labels" . | fromYaml) (.Values.serviceMonitor.labels | default dict) | toYaml | nindent 4 }}
spec:
  # Only the Service of all nodes has this port, and it also lists those that are not ready.
  selector:
    matchLabels: {{- include "odradek.selector" . | nindent 6 }}
  endpoints:
    - port: metrics
      {{ include "odradek.scrapeAuthorization" . }}
      interval: {{ .Values.serviceMonitor.interval | default "15s" }}
      # The shipped alerts and dashboards take each job for a cluster.
      relabelings:
        - {action: replace, targetLabel: job, replacement: "kafka/{{ .Release.Namespace }}/{{ include "odradek.name" . }}"}
{{- end }}
