{{/*
A port has one protocol, and a broker replicates through the listener of one name. So `tlsMigration` moves replication to a temporary listener while
INTERNAL changes its protocol. The pods of each step can communicate with those of the steps before and after it.

  step  INTERNAL   MIGRATION  replication uses  CONTROLLER
  1     PLAINTEXT  SSL        INTERNAL          PLAINTEXT, and accepts TLS
  2     PLAINTEXT  SSL        MIGRATION         SSL, and accepts plaintext
  3     SSL        SSL        MIGRATION         SSL
  4     SSL        SSL        INTERNAL          SSL
*/}}
{{- define "odradek.protocolMap" -}}
{{- $step := int .Values.tlsMigration }}
{{- with .Values.listeners -}}
CLIENT:{{ .client.protocol -}}
,CONTROLLER:{{ eq $step 1 | ternary "PLAINTEXT" .controller.protocol -}}
,INTERNAL:{{ has $step (list 1 2) | ternary "PLAINTEXT" .internal.protocol }}
{{- if .external.host }},EXTERNAL:{{ .external.protocol }}{{ end }}
{{- if $step }},MIGRATION:SSL{{ end }}
{{- with (.alternate).protocol }},ALTERNATE:{{ . }}{{ end }}
{{- end }}
{{- end }}

{{- define "odradek.interBrokerListener" -}}
{{ has (int .Values.tlsMigration) (list 2 3) | ternary "MIGRATION" "INTERNAL" }}
{{- end }}

{{/* Adds to .settings what .step needs. */}}
{{- define "odradek.addMigrationSettings" -}}
{{- if .step }}
  {{- range $key, $value := deepCopy .settings }}
    {{- if hasPrefix "listener.name.internal." $key }}{{ $_ := set $.settings (replace "name.internal." "name.migration." $key) $value }}{{ end }}
  {{- end }}
{{- end }}
{{- if eq .step 1 }}
  {{- $_ := merge .settings (dict "listener.name.controller.ssl.keystore.location" (get .settings "ssl.keystore.location")) }}
{{- else if eq .step 2 }}
  {{- $_ := set .settings "controller.listener.allow.plaintext" true }}
{{- end }}
{{- end }}

{{/* The listeners that a broker advertises under its pod's name, as NAME:PORT. */}}
{{- define "odradek.brokerListeners" -}}
CLIENT:9092 INTERNAL:9094{{ if .Values.tlsMigration }} MIGRATION:9096{{ end }}{{ if (.Values.listeners.alternate).protocol }} ALTERNATE:9097{{ end }}
{{- end }}

{{/* The ports for clients inside Kubernetes, by name. */}}
{{- define "odradek.clientPorts" -}}
client: 9092
{{- if (.Values.listeners.alternate).protocol }}
alternate: 9097
{{- end }}
{{- if (.Values.schemaRegistry).enabled }}
schema-registry: 8081
rest-proxy: 8082
{{- end }}
{{- if (.Values.icebergCatalog).enabled }}
iceberg-catalog: 8181
{{- end }}
{{- end }}

{{/* Empty unless the type is NodePort. */}}
{{- define "odradek.firstNodePort" -}}
{{ if eq (toString .Values.listeners.external.type) "NodePort" }}{{ .Values.listeners.external.firstNodePort | default 30100 | int }}{{ end }}
{{- end }}

{{- define "odradek.bootstrapNodePort" -}}
{{ (.Values.listeners.external.bootstrap).nodePort | default 30099 | int }}
{{- end }}

{{/* The HTTP listeners use TLS if the client listener does, or if they may take the passwords of the alternate one. */}}
{{- define "odradek.httpScheme" -}}
{{ or (hasSuffix "SSL" .Values.listeners.client.protocol) (eq (toString (.Values.listeners.alternate).protocol) "SASL_SSL") | ternary "https" "http" }}
{{- end }}

{{/* The console may take the passwords of any SASL listener, so it uses TLS if one of those does. */}}
{{- define "odradek.consoleScheme" -}}
{{ or (contains "SASL_SSL" (include "odradek.protocolMap" .)) (eq (include "odradek.httpScheme" .) "https") | ternary "https" "http" }}
{{- end }}
