{{/* A value as it was typed: Helm would print 604800000 as 6.048e+08. */}}
{{- define "odradek.text" -}}
{{ if kindIs "string" . }}{{ . }}{{ else if kindIs "slice" . }}{{ join "," . }}{{ else }}{{ toJson . }}{{ end }}
{{- end }}

{{/* The server.properties entries that all nodes share. */}}
{{- define "odradek.properties" -}}
{{- $replicas := min 3 .Values.brokers }}
{{- $settings := dict
  "listener.security.protocol.map" (include "odradek.protocolMap" .)
  "inter.broker.listener.name" (include "odradek.interBrokerListener" .)
  "controller.listener.names" "CONTROLLER"
  "log.dirs" "/var/lib/kafka/data/log"
  "initial.broker.registration.timeout.ms" (mul 1000 .Values.startupSeconds)
  "default.replication.factor" $replicas
  "offsets.topic.replication.factor" $replicas
  "transaction.state.log.replication.factor" $replicas
  "min.insync.replicas" (max 1 (sub $replicas 1))
  "transaction.state.log.min.isr" (max 1 (sub $replicas 1)) }}
{{- with .Values.tieredStorage }}
  {{- if .url }}{{ $_ := set $settings "remote.log.storage.system.enable" true }}{{ end }}
  {{- range $key, $value := dict "url" .url "s3.region" .region (print (include "odradek.storeKind" $) ".endpoint") .endpoint }}
    {{- if $value }}{{ $_ := set $settings (print "remote.log.storage." $key) $value }}{{ end }}
  {{- end }}
{{- end }}
{{- if and (.Values.schemaRegistry).enabled (hasPrefix "SASL" .Values.listeners.client.protocol) }}
  {{- $_ := set $settings "schema.registry.authentication.listener" "CLIENT" }}
  {{- $_ := set $settings "rest.proxy.authentication.listener" "CLIENT" }}
{{- end }}
{{- if and (.Values.icebergCatalog).enabled (hasPrefix "SASL" .Values.listeners.client.protocol) }}
  {{- $_ := set $settings "iceberg.catalog.authentication.listener" "CLIENT" }}
{{- end }}
{{- if and (.Values.console).enabled (not (contains "SASL" (include "odradek.protocolMap" .))) }}
  {{- /* Not SERVICE.NAMESPACE, which is a public name if the namespace is called dev or app. */}}
  {{- $service := printf "%s-console.%s.svc" (include "odradek.name" .) .Release.Namespace }}
  {{- $_ := set $settings "console.host.names" (list (print (include "odradek.name" .) "-console") $service (print $service "." .Values.clusterDomain)) }}
{{- end }}
{{- /* A node accepts the other names of its Service by itself. These two may be public ones. */}}
{{- $service := printf "%s.%s" (include "odradek.name" .) .Release.Namespace }}
{{- range $prefix, $part := dict "schema.registry" .Values.schemaRegistry "rest.proxy" .Values.schemaRegistry "iceberg.catalog" .Values.icebergCatalog }}
  {{- if ($part).enabled }}{{ $_ := set $settings (print $prefix ".host.names") (list $service (print $service ".svc." $.Values.clusterDomain)) }}{{ end }}
{{- end }}
{{- if (.Values.tls).secretName }}
  {{- $_ := merge $settings (dict "ssl.keystore.type" "PEM" "ssl.keystore.location" "/dev/shm/keystore.pem" "listener.name.internal.ssl.client.auth" "required") }}
  {{- if not (include "odradek.hasOwnTruststore" .) }}
    {{- $_ := merge $settings (dict "ssl.truststore.type" "PEM" "ssl.truststore.location" "/etc/kafka/tls/ca.crt") }}
  {{- end }}
{{- end }}
{{- range $key, $value := .Values.config }}
  {{- if and (eq $key "super.users") (kindIs "slice" $value) }}{{ $value = join ";" $value }}{{ end }}
  {{- if not (kindIs "invalid" $value) }}{{ $_ := set $settings $key $value }}{{ end }}
{{- end }}
{{- include "odradek.addMigrationSettings" (dict "settings" $settings "step" (int .Values.tlsMigration)) }}
{{- include "odradek.propertiesFile" $settings }}
{{- end }}

{{- define "odradek.propertiesFile" -}}
{{- range $key, $value := . -}}
{{ $key }}={{ include "odradek.text" $value | trim | replace "\\" "\\\\" | replace "\n" "\\n" | replace "\r" "\\r" }}
{{ end }}
{{- end }}

{{/* The word in the keys of the object store's own settings. */}}
{{- define "odradek.storeKind" -}}
{{ (.Values.tieredStorage).url | default "" | trim | lower | hasPrefix "azure:" | ternary "azure" "s3" }}
{{- end }}

{{- define "odradek.hasOwnTruststore" -}}
{{ range keys (.Values.config | default dict) (.Values.secretConfig | default dict) }}{{ if hasPrefix "ssl.truststore." . }}true{{ end }}{{ end }}
{{- end }}

{{- define "odradek.files" -}}
server.properties: | {{- include "odradek.properties" . | trim | nindent 2 }}
{{ (.Files.Glob "files/*").AsConfig }}
{{- end }}
