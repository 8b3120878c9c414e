apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "odradek.name" . | quote }}
  {{- include "odradek.metadata" . | nindent 2 }}
data: {{- include "odradek.files" . | nindent 2 }}
