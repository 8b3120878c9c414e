{{- $name := include "odradek.name" . -}}
# A hook, because Helm deletes other resources when the next revision is applied, while the pods of this one may still have to start again.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "odradek.configName" . }}
  {{- include "odradek.metadata" . | nindent 2 }}
    app.kubernetes.io/component: config
  annotations:
    helm.sh/hook: pre-install,pre-upgrade,pre-rollback
    helm.sh/hook-weight: "-1"
immutable: true
data: {{- include "odradek.files" . | nindent 2 }}
---
# Not part of the pod template, so that making one node idle restarts no other. The scale-down check reads it before the next revision replaces it.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-nodes
  {{- include "odradek.metadata" . | nindent 2 }}
data:
  brokers: {{ quote .Values.brokers }}
  idle: {{ .Values.idle | default list | join "\n" | quote }}
{{- $set := lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- $shared := lookup "v1" "ConfigMap" .Release.Namespace $name }}
{{- if and $set (hasKey ($shared.data | default dict) "start.sh") }}
{{- if or (eq (include "odradek.installedConfigName" $set) $name) (not (include "odradek.isRolledOut" $set)) }}
---
# The ConfigMap of release 0.4.0 and earlier stays as it is while a pod may use it.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ quote $name }}
  {{- include "odradek.metadata" . | nindent 2 }}
data: {{ toJson $shared.data }}
{{- end }}
{{- end }}
