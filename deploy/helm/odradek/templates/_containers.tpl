{{/* The values in which brokers and dedicated controllers differ. */}}
{{- define "odradek.roleValues" -}}
{{- $own := .isController | default false | ternary .Values.dedicatedControllers .Values }}
{{- pick $own "heap" "resources" "storage" | toYaml }}
{{- end }}

{{- define "odradek.nodeContainer" -}}
name: odradek
image: {{ include "odradek.image" . | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
command: [bash, /mnt/shared/config/start.sh]
env: {{- include "odradek.nodeVariables" . | nindent 2 }}
ports:
  - {name: controller, containerPort: 9093}
  - {name: metrics, containerPort: 9404}
  {{- if not .isController }}
  - {name: internal, containerPort: 9094}
  {{- range $name, $port := include "odradek.clientPorts" . | fromYaml }}
  - {name: {{ $name }}, containerPort: {{ $port }}}
  {{- end }}
  {{- if .Values.listeners.external.host }}
  - {name: external, containerPort: 9095}
  {{- end }}
  {{- if (.Values.console).enabled }}
  - {name: console, containerPort: 8080}
  {{- end }}
  {{- end }}
startupProbe:
  exec: {command: [bash, /mnt/shared/config/is-live.sh]}
  periodSeconds: 2
  timeoutSeconds: 5
  failureThreshold: {{ div (add .Values.startupSeconds (include "odradek.addressWait" .)) 2 }}
  terminationGracePeriodSeconds: 30
# Also fails once an fsync has hung for 30 s while the other brokers' disks work.
livenessProbe:
  exec: {command: [bash, /mnt/shared/config/is-live.sh]}
  periodSeconds: 10
  timeoutSeconds: 5
  failureThreshold: 6
  # A hung node is restarted without waiting until it is safe to stop.
  terminationGracePeriodSeconds: 30
# Updates and the disruption budget wait for this. It fails while the broker is demoted.
readinessProbe:
  httpGet: {path: /health/caught-up, port: metrics}
  periodSeconds: 3
  timeoutSeconds: 5
  failureThreshold: 3
lifecycle:
  preStop:
    exec:
      command: [bash, /mnt/shared/config/await-safe-stop.sh, {{ int .Values.safeToStopSeconds | quote }}]
terminationMessagePolicy: FallbackToLogsOnError
resources: {{- (include "odradek.roleValues" . | fromYaml).resources | toYaml | nindent 2 }}
securityContext: {{- toYaml .Values.securityContext | nindent 2 }}
volumeMounts:
  - {name: data, mountPath: /var/lib/kafka/data}
  - {name: nodes, mountPath: /mnt/nodes, readOnly: true}
  - {{ include "odradek.tokenMount" . }}
  {{- include "odradek.settingsMounts" . | nindent 2 }}
{{- end }}

{{/* The command that runs a script's text. Kubernetes would expand $(NAME) in it. */}}
{{- define "odradek.task" -}}
{{ list "bash" "-c" (replace "$" "$$" .) | toJson }}
{{- end }}

{{/* Saves the Kubernetes node's labels for identity.sh. Only this container has a token. */}}
{{- define "odradek.zoneContainer" -}}
name: zone
image: {{ quote .Values.rack.image }}
command:
  - sh
  - -c
  - |
    host=$KUBERNETES_SERVICE_HOST
    case $host in *:*) host="[$host]" ;; esac
    sed 's/^/Authorization: Bearer /' /mnt/api/token | curl --fail --silent --show-error --globoff --max-time 10 --retry 5 \
      --cacert /mnt/api/ca.crt --header @- --header 'Accept: application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1' \
      --output /tmp/node.json "https://$host:$KUBERNETES_SERVICE_PORT/api/v1/nodes/$NODE_NAME"
env:
  - {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
terminationMessagePolicy: FallbackToLogsOnError
resources: {{- toYaml .Values.resources | nindent 2 }}
securityContext: {{- toYaml .Values.securityContext | nindent 2 }}
volumeMounts:
  - {name: api, mountPath: /mnt/api, readOnly: true}
  - {name: tmp, mountPath: /tmp}
{{- end }}
