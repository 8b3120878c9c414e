{{/* No Service, disruption budget or network policy may take a worker for a node. */}}
{{- define "odradek.workerSelector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}-iceberg
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* The workers' listener, as JSON. They move to the alternate one as soon as only that has SASL. */}}
{{- define "odradek.workerListener" -}}
{{- $alternate := (.Values.listeners.alternate).protocol | default "" }}
{{- if and (hasPrefix "SASL" $alternate) (not (hasPrefix "SASL" .Values.listeners.client.protocol)) }}
  {{- dict "name" "alternate" "port" "9097" "protocol" $alternate | toJson }}
{{- else }}
  {{- dict "name" "client" "port" "9092" "protocol" .Values.listeners.client.protocol | toJson }}
{{- end }}
{{- end }}

{{/* The entry of `users` as which the workers log in, as JSON. Empty without one. */}}
{{- define "odradek.workerUser" -}}
{{ range .Values.users }}{{ if eq .name (toString $.Values.icebergWorkers.user) }}{{ toJson . }}{{ end }}{{ end }}
{{- end }}

{{/* Not empty if the workers get the CA of tls.secretName. They never get the nodes' key, whose principal is a super user. */}}
{{- define "odradek.workerHasCa" -}}
{{ if and (.Values.tls).secretName (not (include "odradek.hasOwnTruststore" .)) }}true{{ end }}
{{- end }}

{{/* The workers' keys whose values are in Secrets, with their references, as JSON. For the embedded catalog, those of the nodes' store are among them. */}}
{{- define "odradek.workerSecrets" -}}
{{- $own := .Values.icebergWorkers }}
{{- $secrets := dict }}
{{- if not (include "odradek.hasExternalCatalog" .) }}
  {{- with (.Values.tieredStorage).credentials }}
    {{- if .secretName }}
      {{- $_ := set $secrets "remote.log.storage.s3.access.key.id" (dict "name" .secretName "key" .accessKeyIdKey) }}
      {{- $_ := set $secrets "remote.log.storage.s3.secret.access.key" (dict "name" .secretName "key" .secretAccessKeyKey) }}
    {{- end }}
  {{- end }}
  {{- range $key, $secret := .Values.secretConfig }}
    {{- if include "odradek.isStoreKey" $key }}{{ $_ := set $secrets $key $secret }}{{ end }}
  {{- end }}
{{- end }}
{{- range $key, $_ := $own.config }}{{ $_ := unset $secrets $key }}{{ end }}
{{- range $key, $secret := $own.secretConfig }}{{ $_ := set $secrets $key $secret }}{{ end }}
{{- toJson $secrets }}
{{- end }}

{{- define "odradek.isStoreKey" -}}
{{ regexFind "^remote\\.log\\.storage\\.(s3|azure)\\." . }}
{{- end }}

{{- define "odradek.hasExternalCatalog" -}}
{{ if or (get (.Values.icebergWorkers.config | default dict) "iceberg.catalog.uri") (get (.Values.icebergWorkers.secretConfig | default dict) "iceberg.catalog.uri") }}true{{ end }}
{{- end }}

{{/* The nodes' settings, as JSON. */}}
{{- define "odradek.nodeSettings" -}}
{{ include "odradek.effectiveSettings" (dict "properties" (include "odradek.properties" .) "env" (include "odradek.settingsVariables" . | fromYamlArray) "checksums" dict) }}
{{- end }}

{{/* The workers' settings, as JSON. A value in a Secret is a reference to its variable. */}}
{{- define "odradek.workerSettings" -}}
{{- $own := .Values.icebergWorkers }}
{{- $nodes := include "odradek.nodeSettings" . | fromJson }}
{{- $listener := include "odradek.workerListener" . | fromJson }}
{{- $host := printf "%s.%s.svc.%s" (include "odradek.name" .) .Release.Namespace .Values.clusterDomain }}
{{- $settings := dict
  "bootstrap.servers" (print $host ":" $listener.port)
  "security.protocol" $listener.protocol
  "metrics.listener" ":9404"
  "metrics.token.location" "/mnt/metrics/token"
  "config.providers" "env,directory,file"
  "config.providers.env.class" "org.apache.kafka.common.config.provider.EnvVarConfigProvider"
  "config.providers.directory.class" "org.apache.kafka.common.config.provider.DirectoryConfigProvider"
  "config.providers.file.class" "org.apache.kafka.common.config.provider.FileConfigProvider" }}
{{- if regexMatch ":v?0\\.5\\.[^:/@]*(@.*)?$" (include "odradek.image" .) }}{{ $_ := unset $settings "metrics.token.location" }}{{ end }}
{{- if not (include "odradek.hasExternalCatalog" .) }}
  {{- range $key, $value := $nodes }}{{ if include "odradek.isStoreKey" $key }}{{ $_ := set $settings $key $value }}{{ end }}{{ end }}
{{- end }}
{{- if $own.user }}
  {{- $mechanisms := get $nodes (printf "listener.name.%s.sasl.enabled.mechanisms" $listener.name) | default (get $nodes "sasl.enabled.mechanisms") }}
  {{- $_ := set $settings "sasl.mechanism" (regexFindAll "SCRAM-SHA-[0-9]+" ($mechanisms | default "SCRAM-SHA-512") -1 | sortAlpha | last) }}
  {{- $_ := set $settings "sasl.jaas.config" "${directory:/dev/shm:jaas}" }}
{{- end }}
{{- range $key, $value := $own.config }}
  {{- if kindIs "invalid" $value }}{{ $_ := unset $settings $key }}{{ else }}{{ $_ := set $settings $key $value }}{{ end }}
{{- end }}
{{- range $i, $key := include "odradek.workerSecrets" . | fromJson | keys | sortAlpha }}
  {{- $_ := set $settings $key (printf "${env:WORKER_SECRET_%d}" $i) }}
{{- end }}
{{- if and (include "odradek.workerHasCa" .) (not (regexMatch " ssl\\.truststore\\." (print " " (keys $settings | join " ")))) }}
  {{- $_ := merge $settings (dict "ssl.truststore.type" "PEM" "ssl.truststore.location" "/etc/kafka/tls/ca.crt") }}
{{- end }}
{{- /* Only the cluster's own registry gets the workers' Kafka credentials. */}}
{{- if and (.Values.schemaRegistry).enabled (not (hasKey $settings "schema.registry.url")) }}
  {{- $registry := dict "schema.registry.url" (printf "%s://%s:8081" (include "odradek.httpScheme" .) $host) }}
  {{- range $key, $value := $settings }}{{ if hasPrefix "ssl." $key }}{{ $_ := set $registry (print "schema.registry." $key) $value }}{{ end }}{{ end }}
  {{- if and (hasKey $settings "sasl.jaas.config") (not (regexMatch "(basic|bearer)\\.auth\\." (keys $settings | join " "))) }}
    {{- if regexMatch "^(SCRAM|PLAIN)" (get $settings "sasl.mechanism" | toString) }}{{ $_ := set $registry "basic.auth.credentials.source" "SASL_INHERIT" }}{{ end }}
  {{- end }}
  {{- $_ := mergeOverwrite $registry $settings }}
  {{- $settings = $registry }}
{{- end }}
{{- toJson $settings }}
{{- end }}

{{- define "odradek.workerVariables" -}}
{{- $own := .Values.icebergWorkers -}}
{{- /* Kubernetes would expand $(NAME) in a value. */ -}}
- name: WORKER_PROPERTIES
  value: | {{- include "odradek.workerSettings" . | fromJson | include "odradek.propertiesFile" | trim | replace "$" "$$" | nindent 4 }}
{{- with include "odradek.workerUser" . | fromJson }}
{{- if .name }}
- {name: WORKER_USER, value: {{ replace "$" "$$" .name | quote }}}
- {name: WORKER_PASSWORD, valueFrom: {secretKeyRef: {{ toJson .password }}}}
{{- end }}
{{- end }}
{{- $secrets := include "odradek.workerSecrets" . | fromJson }}
{{- range $i, $key := keys $secrets | sortAlpha }}
- {name: WORKER_SECRET_{{ $i }}, valueFrom: {secretKeyRef: {{ get $secrets $key | toJson }}}}
{{- end }}
{{- $heap := $own.heap }}
{{- range $own.env }}{{ if eq .name "KAFKA_HEAP_OPTS" }}{{ $heap = "" }}{{ end }}{{ end }}
{{- with $heap }}
- {name: KAFKA_HEAP_OPTS, value: -Xmx{{ . }}}
{{- end }}
{{- with $own.env }}
{{ toYaml . }}
{{- end }}
{{- end }}
