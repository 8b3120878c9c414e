{{- if .Values.networkPolicy.enabled -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "odradek.name" . | quote }}
  {{- include "odradek.metadata" . | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- include "odradek.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{- include "odradek.selector" . | nindent 14 }}
    - ports:
        {{- range concat (list 9092 9095 9404) ((.Values.schemaRegistry).enabled | default false | ternary (list 8081 8082) (list)) .Values.networkPolicy.extraPorts }}
        - port: {{ . }}
        {{- end }}
{{- end }}
