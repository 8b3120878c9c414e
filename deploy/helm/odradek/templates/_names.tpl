{{/*
Values that the previous release lacked are absent after `helm upgrade --reuse-values`, so all templates read them as in (.Values.tls).secretName.
A context with `isController` is that of the dedicated controllers.
*/}}

{{/* Selects every node of the cluster. */}}
{{- define "odradek.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* Selects the pods of one StatefulSet. That is immutable, so it has a component only in a cluster with dedicated controllers. */}}
{{- define "odradek.roleSelector" -}}
{{ include "odradek.selector" . }}
{{- if (.Values.dedicatedControllers).enabled }}
app.kubernetes.io/component: {{ if .isController }}controller{{ else }}broker{{ end }}
{{- end }}
{{- end }}

{{/* No Service or disruption budget may take a Job's pod for a node. */}}
{{- define "odradek.jobSelector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}-job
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

{{- define "odradek.setName" -}}
{{ include "odradek.name" . }}{{ if .isController }}-controller{{ end }}
{{- end }}

{{/* Named after its contents, so that a pod only ever reads the settings with which it was created. */}}
{{- define "odradek.configName" -}}
{{ include "odradek.name" . }}-config-{{ include "odradek.files" . | sha256sum | trunc 10 }}
{{- end }}

{{- define "odradek.image" -}}
{{ .Values.image.repository }}:{{ include "odradek.text" .Values.image.tag }}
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

{{/* Above every broker's id. */}}
{{- define "odradek.firstControllerId" -}}
{{ if (.Values.dedicatedControllers).enabled }}1000{{ else }}0{{ end }}
{{- end }}

{{- define "odradek.voters" -}}
{{- $set := print (include "odradek.name" .) ((.Values.dedicatedControllers).enabled | default false | ternary "-controller" "") }}
{{- range $n := until (int .Values.controllers) -}}
{{ if $n }},{{ end }}{{ add $n (include "odradek.firstControllerId" $) }}@{{ $set }}-{{ $n }}.{{ include "odradek.podsDomain" $ }}:9093
{{- end }}
{{- end }}

{{- define "odradek.rackFrom" -}}
{{- if ne .Values.rack.from "auto" }}{{ .Values.rack.from }}
{{- else if semverCompare ">=1.35.0-0" .Capabilities.KubeVersion.Version }}pod
{{- else }}node
{{- end }}
{{- end }}
