{{- define "odradek.nodeContainer" -}}
name: odradek
image: {{ printf "%s:%s" .Values.image.repository (include "odradek.text" .Values.image.tag) | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
command: [bash, /mnt/shared/config/start.sh]
env:
  - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
  - {name: PODS_DOMAIN, value: {{ include "odradek.podsDomain" . | quote }}}
  - {name: CLUSTER_ID, value: {{ include "odradek.clusterId" . | quote }}}
  - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: {{ include "odradek.voters" . | quote }}}
  {{- with .Values.heap }}
  - {name: KAFKA_HEAP_OPTS, value: -Xms32m -Xmx{{ . }}}
  {{- end }}
  {{- if eq (toString .Values.logFormat) "json" }}
  - {name: ODRADEK_LOG_FORMAT, value: json}
  {{- end }}
  {{- if eq .Values.listeners.bind "podIP" }}
  - {name: BIND_ADDRESS, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
  {{- end }}
  {{- with .Values.listeners.external.host }}
  - {name: EXTERNAL_HOST, value: {{ quote . }}}
  {{- end }}
  {{- if (.Values.schemaRegistry).enabled }}
  - {name: SCHEMAS_SCHEME, value: {{ include "odradek.httpScheme" . }}}
  {{- end }}
  {{- if eq (include "odradek.rackFrom" .) "pod" }}
  - {name: ZONE, valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}}
  {{- else if eq (include "odradek.rackFrom" .) "node" }}
  - {name: NODE_FILE, value: /tmp/node.json}
  {{- end }}
  {{- with (.Values.tieredStorage).credentials }}
  {{- if .secretName }}
  - name: KAFKA_CFG_REMOTE_LOG_STORAGE_S3_ACCESS_KEY_ID
    valueFrom: {secretKeyRef: {name: {{ quote .secretName }}, key: {{ quote .accessKeyIdKey }}}}
  - name: KAFKA_CFG_REMOTE_LOG_STORAGE_S3_SECRET_ACCESS_KEY
    valueFrom: {secretKeyRef: {name: {{ quote .secretName }}, key: {{ quote .secretAccessKeyKey }}}}
  {{- end }}
  {{- end }}
  {{- with .Values.restore }}
  {{- if or .backup .options }}
  {{- /* Each pod starts as soon as it is restored, so any may be late. */}}
  {{- $options := list (print "--brokers=" (until (int $.Values.brokers) | join ",")) "--join" }}
  {{- with .backup }}{{ $options = append $options (print "--backup=" (include "odradek.text" .)) }}{{ end }}
  - {name: ODRADEK_RESTORE, value: {{ concat $options (.options | default list) | join " " | quote }}}
  {{- end }}
  {{- end }}
  {{- range $key, $secret := .Values.secretConfig }}
  - name: KAFKA_CFG_{{ $key | replace "_" "__" | replace "-" "___" | replace "." "_" | upper }}
    valueFrom: {secretKeyRef: {{ toJson $secret }}}
  {{- end }}
  {{- with .Values.env }}{{ toYaml . | nindent 2 }}{{ end }}
ports:
  - {name: client, containerPort: 9092}
  - {name: controller, containerPort: 9093}
  - {name: internal, containerPort: 9094}
  {{- if .Values.listeners.external.host }}
  - {name: external, containerPort: 9095}
  {{- end }}
  - {name: metrics, containerPort: 9404}
  {{- if (.Values.schemaRegistry).enabled }}
  - {name: schema-registry, containerPort: 8081}
  - {name: rest-proxy, containerPort: 8082}
  {{- end }}
startupProbe:
  httpGet: {path: /health/live, port: metrics}
  periodSeconds: 2
  timeoutSeconds: 5
  failureThreshold: {{ div .Values.startupSeconds 2 }}
  terminationGracePeriodSeconds: 30
# Also fails once an fsync has hung for 30 s while the other brokers' disks work.
livenessProbe:
  httpGet: {path: /health/live, port: metrics}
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
resources: {{- toYaml .Values.resources | nindent 2 }}
securityContext: {{- toYaml .Values.securityContext | nindent 2 }}
volumeMounts:
  - {name: data, mountPath: /var/lib/kafka/data}
  - {name: config, mountPath: /mnt/shared/config, readOnly: true}
  - {name: tmp, mountPath: /tmp}
  {{- range $i, $secret := .Values.secretMounts }}
  - {name: secret-{{ $i }}, mountPath: /etc/kafka/secrets/{{ $secret }}, readOnly: true}
  {{- end }}
{{- end }}

{{/* Saves the Kubernetes node's labels for start.sh. Only this container has a token. */}}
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
