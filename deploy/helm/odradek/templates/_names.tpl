{{- define "odradek.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "odradek.labels" -}}
{{ include "odradek.selector" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version | replace "+" "_" }}
{{- end }}

{{/* The name of the StatefulSet and the bootstrap Service. As a subchart, it leaves the plain release name to the parent. */}}
{{- define "odradek.name" -}}
{{ .Release.Name }}{{ if not .Chart.IsRoot }}-{{ .Chart.Name }}{{ end }}
{{- end }}

{{- define "odradek.metadata" -}}
namespace: {{ .Release.Namespace | quote }}
labels: {{- include "odradek.labels" . | nindent 2 }}
{{- end }}

{{- define "odradek.podsDomain" -}}
{{ include "odradek.name" . }}-nodes.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* Sixteen bytes in base 64. Nothing is random or looked up: `helm template` and a new installation on old volumes get the same id. */}}
{{- define "odradek.clusterId" -}}
{{ .Values.clusterId | default (printf "%s/%s" .Release.Namespace (include "odradek.name" .) | sha256sum | trunc 16 | b64enc | trimSuffix "==") }}
{{- end }}

{{- define "odradek.voters" -}}
{{- range $id := until (int .Values.controllers) -}}
{{ if $id }},{{ end }}{{ $id }}@{{ include "odradek.name" $ }}-{{ $id }}.{{ include "odradek.podsDomain" $ }}:9093
{{- end }}
{{- end }}

{{- define "odradek.rackFrom" -}}
{{- if ne .Values.rack.from "auto" }}{{ .Values.rack.from }}
{{- else if semverCompare ">=1.35.0-0" .Capabilities.KubeVersion.Version }}pod
{{- else }}node
{{- end }}
{{- end }}
