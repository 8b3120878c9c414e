{{- range $isController := (.Values.dedicatedControllers).enabled | default false | ternary (list true false) (list false) }}
{{- with set (omit $ "isController") "isController" $isController }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "odradek.setName" . | quote }}
  {{- include "odradek.metadata" . | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "odradek.roleSelector" . | nindent 6 }}
{{- end }}
{{- end }}
