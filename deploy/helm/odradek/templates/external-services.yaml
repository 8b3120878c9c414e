{{- $name := include "odradek.name" . }}
{{- $external := .Values.listeners.external }}
{{- $firstNodePort := include "odradek.firstNodePort" . }}
{{- if $external.host }}
{{- if and $firstNodePort (not $external.trafficPolicy) (not (regexMatch "\\{(nodeIP|id)}" $external.host)) }}
  {{- fail "A node port keeps its clients' addresses only on the broker's own Kubernetes node, but listeners.external.host is the same for all brokers. Use {nodeIP}, or set listeners.external.trafficPolicy: Local if that host leads to each broker's node, or Cluster if no ACL or limit depends on a client's address." }}
{{- end }}
{{- range $id := until (int .Values.brokers) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-{{ $id }}-external
  {{- include "odradek.metadata" $ | nindent 2 }}
  annotations: {{ toJson $external.annotations | replace "{id}" (toString $id) }}
spec:
  type: {{ $external.type | default "LoadBalancer" }}
  externalTrafficPolicy: {{ $external.trafficPolicy | default "Local" }}
  publishNotReadyAddresses: true
  {{- if not $firstNodePort }}
  loadBalancerSourceRanges: {{ toJson $external.sourceRanges }}
  {{- end }}
  selector:
    statefulset.kubernetes.io/pod-name: {{ $name }}-{{ $id }}
  ports:
    - {name: external, port: 9095, targetPort: external{{ with $firstNodePort }}, nodePort: {{ add . $id }}{{ end }}}
{{- end }}
{{- if ($external.bootstrap).enabled }}
---
# For the bootstrap.servers of external clients: it leads to any broker that is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-external
  {{- include "odradek.metadata" . | nindent 2 }}
  annotations: {{ $external.bootstrap.annotations | default dict | toJson }}
spec:
  type: {{ $external.type | default "LoadBalancer" }}
  externalTrafficPolicy: {{ $external.trafficPolicy | default "Local" }}
  {{- if not $firstNodePort }}
  loadBalancerSourceRanges: {{ toJson $external.sourceRanges }}
  {{- end }}
  selector: {{- include "odradek.roleSelector" . | nindent 4 }}
  ports:
    - {name: external, port: 9095, targetPort: external{{ if $firstNodePort }}, nodePort: {{ include "odradek.bootstrapNodePort" . }}{{ end }}}
{{- end }}
{{- end }}
