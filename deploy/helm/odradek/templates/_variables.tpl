{{/* The environment of a node's container. identity.sh and the image make settings of it. */}}
{{- define "odradek.nodeVariables" -}}
- {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
- {name: PODS_DOMAIN, value: {{ include "odradek.podsDomain" . | quote }}}
- {name: CLUSTER_ID, value: {{ include "odradek.clusterId" . | quote }}}
- {name: KAFKA_METRICS_TOKEN_LOCATION, value: /mnt/metrics/token}
- {name: ADDRESS_WAIT_SECONDS, value: {{ include "odradek.addressWait" . | quote }}}
{{- $heap := (include "odradek.roleValues" . | fromYaml).heap }}
{{- range .Values.env }}{{ if eq .name "KAFKA_HEAP_OPTS" }}{{ $heap = "" }}{{ end }}{{ end }}
{{- with $heap }}
- {name: KAFKA_HEAP_OPTS, value: -Xms32m -Xmx{{ . }}}
{{- end }}
{{- if eq (toString .Values.logFormat) "json" }}
- {name: ODRADEK_LOG_FORMAT, value: json}
{{- end }}
{{- if eq .Values.listeners.bind "podIP" }}
- {name: BIND_ADDRESS, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
{{- end }}
{{- if .isController }}
- {name: KAFKA_PROCESS_ROLES, value: controller}
- {name: FIRST_NODE_ID, value: {{ include "odradek.firstControllerId" . | quote }}}
{{- else }}
{{ include "odradek.brokerVariables" . }}
{{- end }}
{{ include "odradek.settingsVariables" . }}
{{- end }}

{{/* Kubernetes takes up to 3 s to publish a pod's address. A single node has no peers to wait for. */}}
{{- define "odradek.addressWait" -}}
{{- $cache := kindIs "invalid" .Values.dnsCacheSeconds | ternary 30 .Values.dnsCacheSeconds | int }}
{{- if and $cache (or (gt (int .Values.brokers) 1) (.Values.dedicatedControllers).enabled) }}{{ add $cache 3 }}{{ else }}0{{ end }}
{{- end }}

{{- define "odradek.brokerVariables" -}}
- {name: BROKER_LISTENERS, value: {{ include "odradek.brokerListeners" . | quote }}}
{{- /* Without a CPU limit, the JVM counts all processors of the Kubernetes node. */}}
{{- $cpu := ((.Values.resources).requests).cpu | default "" | toString }}
{{- if and $cpu (not (hasKey (include "odradek.nodeSettings" . | fromJson) "num.network.threads")) }}
{{- $cores := hasSuffix "m" $cpu | ternary 1000 1 | divf (trimSuffix "m" $cpu | float64) }}
- {name: KAFKA_CFG_NUM_NETWORK_THREADS, value: {{ divf $cores 2 | floor | int | max 1 | quote }}}
{{- end }}
{{- with .Values.listeners.external.host }}
- {name: EXTERNAL_HOST, value: {{ quote . }}}
{{- end }}
{{- with include "odradek.firstNodePort" . }}
- {name: FIRST_NODE_PORT, value: {{ quote . }}}
- {name: NODE_IP, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
{{- end }}
{{- if (.Values.schemaRegistry).enabled }}
- {name: SCHEMAS_SCHEME, value: {{ include "odradek.httpScheme" . }}}
{{- end }}
{{- if (.Values.icebergCatalog).enabled }}
- {name: CATALOG_SCHEME, value: {{ include "odradek.httpScheme" . }}}
{{- end }}
{{- if (.Values.console).enabled }}
- {name: CONSOLE_SCHEME, value: {{ include "odradek.consoleScheme" . }}}
{{- end }}
{{- if eq (include "odradek.rackFrom" .) "pod" }}
- {name: ZONE, valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}}
{{- else if eq (include "odradek.rackFrom" .) "node" }}
- {name: NODE_FILE, value: /tmp/node.json}
{{- end }}
{{- with .Values.restore }}
{{- if or .backup .options }}
{{- /* Each pod starts as soon as it is restored, so any may be late. */}}
{{- $options := list (print "--brokers=" (until (int $.Values.brokers) | join ",")) "--join" }}
{{- with .backup }}{{ $options = append $options (print "--backup=" (include "odradek.text" .)) }}{{ end }}
- {name: ODRADEK_RESTORE, value: {{ concat $options (.options | default list) | join " " | quote }}}
{{- end }}
{{- end }}
{{- end }}

{{/* With the settings' mounts and volumes below, all that it takes to read the configuration that the nodes share. */}}
{{- define "odradek.settingsVariables" -}}
- {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: {{ include "odradek.voters" . | quote }}}
{{- with (.Values.tieredStorage).credentials }}
{{- if .secretName }}
- name: KAFKA_CFG_REMOTE_LOG_STORAGE_S3_ACCESS_KEY_ID
  valueFrom: {secretKeyRef: {name: {{ quote .secretName }}, key: {{ quote .accessKeyIdKey }}}}
- name: KAFKA_CFG_REMOTE_LOG_STORAGE_S3_SECRET_ACCESS_KEY
  valueFrom: {secretKeyRef: {name: {{ quote .secretName }}, key: {{ quote .secretAccessKeyKey }}}}
{{- end }}
{{- end }}
{{- range $key, $secret := .Values.secretConfig }}
{{- range list $key ($.Values.tlsMigration | empty | ternary $key (replace "listener.name.internal." "listener.name.migration." $key)) | uniq }}
- name: KAFKA_CFG_{{ . | replace "_" "__" | replace "-" "___" | replace "." "_" | upper }}
  valueFrom: {secretKeyRef: {{ toJson $secret }}}
{{- end }}
{{- end }}
{{- with .Values.env }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "odradek.settingsMounts" -}}
- {name: config, mountPath: /mnt/shared/config, readOnly: true}
- {name: tmp, mountPath: /tmp}
{{- if (.Values.tls).secretName }}
- {name: tls, mountPath: /etc/kafka/tls, readOnly: true}
{{- end }}
{{- range $i, $secret := .Values.secretMounts }}
- {name: secret-{{ $i }}, mountPath: /etc/kafka/secrets/{{ $secret }}, readOnly: true}
{{- end }}
{{- with .Values.extraVolumeMounts }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "odradek.settingsVolumes" -}}
- {name: config, configMap: {name: {{ include "odradek.configName" . | quote }}}}
- {name: tmp, emptyDir: {}}
{{- with (.Values.tls).secretName }}
- {name: tls, secret: {secretName: {{ quote . }}}}
{{- end }}
{{- range $i, $secret := .Values.secretMounts }}
- {name: secret-{{ $i }}, secret: {secretName: {{ quote $secret }}}}
{{- end }}
{{- with .Values.extraVolumes }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{/*
A checksum for each variable that comes from a Secret or a ConfigMap, as JSON. A node reads those only at its start, so an upgrade restarts it if one has
changed. A uid is mixed in, so that whoever can read only pods cannot test guessed passwords. A Secret's own would change whenever it is created again.
The variables are the nodes', unless the context has `variables`.
*/}}
{{- define "odradek.secretChecksums" -}}
{{- $checksums := dict }}
{{- range $variable := .variables | default (include "odradek.settingsVariables" .) | fromYamlArray }}
  {{- range $kind, $reference := dict "Secret" ($variable.valueFrom).secretKeyRef "ConfigMap" ($variable.valueFrom).configMapKeyRef }}
    {{- with and $reference (lookup "v1" $kind $.Release.Namespace $reference.name) }}
      {{- $salt := include "odradek.namespaceAnchor" $ | default .metadata.uid }}
      {{- $_ := set $checksums $variable.name (print $salt (get (.data | default dict) $reference.key) | sha256sum | trunc 16) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- toJson $checksums }}
{{- end }}
