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
    - from:
        - podSelector:
            matchLabels: {{- include "odradek.jobSelector" . | nindent 14 }}
      ports:
        - port: 9094
        - port: 9096
        - port: 9404
    {{- include "odradek.scraperRule" . | nindent 4 }}
    - ports:
        - port: 9095
        {{- range $name, $port := include "odradek.clientPorts" . | fromYaml }}
        - port: {{ $port }}
        {{- end }}
        {{- if (.Values.console).enabled }}
        - port: 8080
        {{- end }}
        {{- range .Values.networkPolicy.extraPorts }}
        - port: {{ . }}
        {{- end }}
{{- end }}
