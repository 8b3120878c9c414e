{{- include "odradek.refusals" . }}
{{- include "odradek.changes" . }}
{{- range $isController := (.Values.dedicatedControllers).enabled | default false | ternary (list true false) (list false) }}
{{- with set (omit $ "isController") "isController" $isController }}
{{- $storage := (include "odradek.roleValues" . | fromYaml).storage }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "odradek.setName" . | quote }}
  {{- include "odradek.metadata" . | nindent 2 }}
  annotations: {{- include "odradek.record" . | nindent 4 }}
spec:
  replicas: {{ if .Values.stopped }}0{{ else if $isController }}{{ .Values.controllers }}{{ else }}{{ .Values.brokers }}{{ end }}
  serviceName: {{ include "odradek.name" . }}-nodes
  # No pod gets ready without a majority of controllers, so all start at once. Updates still go one by one.
  podManagementPolicy: Parallel
  updateStrategy: {type: {{ .Values.updateStrategy }}}
  selector:
    matchLabels: {{- include "odradek.roleSelector" . | nindent 6 }}
  template: {{- include "odradek.pod" . | nindent 4 }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        annotations: {{- include "odradek.identity" . | nindent 10 }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ $storage.size }}}
{{- end }}
{{- end }}
