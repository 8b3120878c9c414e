{{- $name := include "odradek.name" . -}}
# For bootstrap.servers.
apiVersion: v1
kind: Service
metadata:
  name: {{ quote $name }}
  {{- include "odradek.metadata" . | nindent 2 }}
spec:
  selector: {{- include "odradek.selector" . | nindent 4 }}
  ports:
    - {name: client, port: 9092, targetPort: client}
    {{- if (.Values.schemaRegistry).enabled }}
    - {name: schema-registry, port: 8081, targetPort: schema-registry}
    - {name: rest-proxy, port: 8082, targetPort: rest-proxy}
    {{- end }}
---
# A DNS name for each pod, ready or not: nodes must find each other to become ready, and keep leading while they wait to stop.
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
    - {name: client, port: 9092, targetPort: client}
    - {name: controller, port: 9093, targetPort: controller}
    - {name: internal, port: 9094, targetPort: internal}
    - {name: metrics, port: 9404, targetPort: metrics}
    {{- if (.Values.schemaRegistry).enabled }}
    - {name: schema-registry, port: 8081, targetPort: schema-registry}
    - {name: rest-proxy, port: 8082, targetPort: rest-proxy}
    {{- end }}
{{- $external := .Values.listeners.external }}
{{- if $external.host }}
{{- range $id := until (int .Values.brokers) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-{{ $id }}-external
  {{- include "odradek.metadata" $ | nindent 2 }}
  annotations: {{ toJson $external.annotations | replace "{id}" (toString $id) }}
spec:
  type: LoadBalancer
  publishNotReadyAddresses: true
  loadBalancerSourceRanges: {{ toJson $external.sourceRanges }}
  selector:
    statefulset.kubernetes.io/pod-name: {{ $name }}-{{ $id }}
  ports:
    - {name: external, port: 9095, targetPort: external}
{{- end }}
{{- end }}
