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
