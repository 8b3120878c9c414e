{{/* Optional for a Job, which may run before the upgrade that creates the Secret. */}}
{{- define "odradek.tokenVolume" -}}
{name: metrics-token, secret: {secretName: {{ include "odradek.name" . }}-metrics, optional: {{ .task | empty | not }}}}
{{- end }}

{{- define "odradek.tokenMount" -}}
{name: metrics-token, mountPath: /mnt/metrics, readOnly: true}
{{- end }}

{{- define "odradek.scrapeAuthorization" -}}
authorization: {credentials: {name: {{ include "odradek.name" . }}-metrics, key: token}}
{{- end }}

{{/* The NetworkPolicy's rule for scrapers, if there are any. A rule without sources would admit all. */}}
{{- define "odradek.scraperRule" -}}
{{- $peers := .Values.networkPolicy.metricsFrom }}
{{- if and (not $peers) (.Values.serviceMonitor).enabled }}
  {{- $peers = list (dict "namespaceSelector" dict "podSelector" (dict "matchExpressions" (list
    (dict "key" "app.kubernetes.io/name" "operator" "In" "values" (list "prometheus" "prometheus-agent"))))) }}
{{- end }}
{{- with $peers -}}
- from: {{ toJson . }}
  ports:
    - port: 9404
{{- end }}
{{- end }}
