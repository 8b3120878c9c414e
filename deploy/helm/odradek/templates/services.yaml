{{- $name := include "odradek.name" . -}}
# For bootstrap.servers.
apiVersion: v1
kind: Service
metadata:
  name: {{ quote $name }}
  {{- include "odradek.metadata" . | nindent 2 }}
spec:
  selector: {{- include "odradek.roleSelector" . | nindent 4 }}
  ports:
    {{- range $port, $number := include "odradek.clientPorts" . | fromYaml }}
    - {name: {{ $port }}, port: {{ $number }}, targetPort: {{ $port }}}
    {{- end }}
{{- if not .Values.stopped }}
---
# A DNS name for each pod, ready or not: nodes must find each other to become ready, and keep leading while they wait to stop. Without this Service,
# they do not wait.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-nodes
  {{- include "odradek.metadata" . | nindent 2 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "odradek.selector" . | nindent 4 }}
  ports:
    {{- range $port, $number := include "odradek.clientPorts" . | fromYaml }}
    - {name: {{ $port }}, port: {{ $number }}, targetPort: {{ $port }}}
    {{- end }}
    - {name: controller, port: 9093, targetPort: controller}
    - {name: internal, port: 9094, targetPort: internal}
    - {name: metrics, port: 9404, targetPort: metrics}
{{- end }}
{{- if (.Values.console).enabled }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-console
  {{- include "odradek.metadata" . | nindent 2 }}
spec:
  # A session exists in the memory of one node.
  sessionAffinity: ClientIP
  selector: {{- include "odradek.roleSelector" . | nindent 4 }}
  ports:
    - {name: console, port: 8080, targetPort: console, appProtocol: {{ include "odradek.consoleScheme" . }}}
{{- end }}
