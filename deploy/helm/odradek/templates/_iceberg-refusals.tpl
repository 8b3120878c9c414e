{{/* A worker retries whatever fails, so with any of these mistakes it would be live, and write nothing. */}}
{{- define "odradek.icebergRefusals" -}}
{{- $workers := (.Values.icebergWorkers).enabled }}
{{- if or $workers (.Values.icebergCatalog).enabled }}
  {{- if regexMatch ":v?0\\.[1-4]\\.[^:/@]*(@.*)?$" (include "odradek.image" .) }}
    {{- fail "icebergCatalog and icebergWorkers need an image of 0.5.0 or later: turn them off." }}
  {{- end }}
  {{- if ne (get (include "odradek.nodeSettings" . | fromJson) "remote.log.storage.system.enable" | lower) "true" }}
    {{- if (.Values.icebergCatalog).enabled }}
      {{- fail "icebergCatalog serves the tables in the bucket of tiered storage: set tieredStorage.url." }}
    {{- else if not (include "odradek.hasExternalCatalog" .) }}
      {{- fail "The Iceberg workers have no catalog: set tieredStorage.url for the embedded one, or iceberg.catalog.uri in icebergWorkers.config." }}
    {{- end }}
  {{- end }}
{{- end }}
{{- if $workers }}
  {{- include "odradek.workerSettingRefusals" . }}
  {{- include "odradek.workerSecurityRefusals" . }}
  {{- include "odradek.heapRefusal" (dict "prefix" "icebergWorkers." "values" .Values.icebergWorkers "env" .Values.icebergWorkers.env) }}
{{- end }}
{{- end }}

{{- define "odradek.workerSettingRefusals" -}}
{{- $own := .Values.icebergWorkers }}
{{- $ownKeys := keys ($own.config | default dict) ($own.secretConfig | default dict) }}
{{- $settings := include "odradek.workerSettings" . | fromJson }}
{{- range $ownKeys }}
  {{- if has . (list "bootstrap.servers" "security.protocol" "metrics.listener" "config.providers") }}
    {{- fail (printf "The chart sets the workers' %s itself: remove it from icebergWorkers." .) }}
  {{- else if and (hasPrefix "iceberg.catalog." .) (not (include "odradek.hasExternalCatalog" $)) }}
    {{- fail (printf "%s is for an external catalog: set iceberg.catalog.uri in icebergWorkers.config too." .) }}
  {{- end }}
{{- end }}
{{- range $key, $value := $own.config }}
  {{- if and $value (not (contains "${" (toString $value))) }}
    {{- if regexMatch "(?i)[.-](credential|token|password|secret|authorization|user\\.info|jaas\\.config|connection[.-]string|(access|account|keystore)[.-]key)$" $key }}
      {{- fail (printf "%s would be readable in the workers' Deployment: move it to icebergWorkers.secretConfig." $key) }}
    {{- else if eq $key "group.instance.id" }}
      {{- fail "Workers with one group.instance.id fence each other: remove it from icebergWorkers.config." }}
    {{- end }}
  {{- end }}
{{- end }}
{{- if not (include "odradek.hasExternalCatalog" .) }}
  {{- if not (.Values.tieredStorage).url }}
    {{- fail "The Iceberg workers reach only a store that tieredStorage.url names: set that." }}
  {{- end }}
  {{- $secrets := include "odradek.workerSecrets" . | fromJson }}
  {{- $variables := include "odradek.effectiveSettings" (dict "properties" "" "env" .Values.env "checksums" dict) | fromJson }}
  {{- range $key, $value := $settings }}
    {{- if and (include "odradek.isStoreKey" $key) (not (has $key $ownKeys)) }}
      {{- if or (hasKey $variables $key) (hasSuffix ".location" $key) (and (contains "${" $value) (not (hasKey $secrets $key))) }}
        {{- fail (printf "The nodes' %s depends on their files or variables, which the workers lack: set it in icebergWorkers.config or secretConfig too." $key) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- range .Values.topics }}
  {{- if and (hasPrefix "value_schema" (get (.config | default dict) "iceberg.mode" | toString)) (not (hasKey $settings "schema.registry.url")) }}
    {{- fail (printf "The table of topic %s needs a schema registry: set schemaRegistry.enabled, or schema.registry.url in icebergWorkers.config." .name) }}
  {{- end }}
{{- end }}
{{- end }}

{{- define "odradek.workerSecurityRefusals" -}}
{{- $own := .Values.icebergWorkers }}
{{- $nodes := include "odradek.nodeSettings" . | fromJson }}
{{- $settings := include "odradek.workerSettings" . | fromJson }}
{{- $keys := print " " (keys $settings | join " ") }}
{{- $listener := include "odradek.workerListener" . | fromJson }}
{{- $usesSasl := hasPrefix "SASL" $listener.protocol }}
{{- $usesTls := hasSuffix "SSL" $listener.protocol }}
{{- $hasCertificate := and $usesTls (contains " ssl.keystore." $keys) }}
{{- $hasSaslListener := contains "SASL" (include "odradek.protocolMap" .) }}
{{- $clientAuth := get $nodes (printf "listener.name.%s.ssl.client.auth" $listener.name) | default ($usesSasl | ternary "" (get $nodes "ssl.client.auth")) }}
{{- $user := include "odradek.workerUser" . | fromJson }}
{{- if $own.user }}
  {{- if not $user.password }}
    {{- fail (printf "icebergWorkers.user is %s: declare that user with a password in users." $own.user) }}
  {{- else if not $hasSaslListener }}
    {{- fail "No listener would check the password of icebergWorkers.user: remove it, or use SASL on the client listener." }}
  {{- else if not (get $settings "sasl.mechanism") }}
    {{- fail "icebergWorkers.user logs in with SCRAM: add that to sasl.enabled.mechanisms, or put sasl.jaas.config into icebergWorkers.secretConfig instead." }}
  {{- else if hasKey ($own.secretConfig | default dict) "sasl.jaas.config" }}
    {{- fail "icebergWorkers.user sets sasl.jaas.config itself: remove one of them." }}
  {{- end }}
{{- end }}
{{- if and $usesSasl (not (and (hasKey $settings "sasl.jaas.config") (hasKey $settings "sasl.mechanism"))) }}
  {{- fail "The Iceberg workers need a login: set icebergWorkers.user, or their sasl.mechanism and sasl.jaas.config." }}
{{- else if and $usesTls (eq $clientAuth "required") (not $hasCertificate) }}
  {{- fail "The Iceberg workers need a certificate of their own: set icebergWorkers.secretMounts, and ssl.keystore.* in icebergWorkers.config." }}
{{- else if and (hasKey $nodes "authorizer.class.name") (not $usesSasl) (not (and $hasCertificate (has $clientAuth (list "required" "requested")))) }}
  {{- fail "The Iceberg workers would be anonymous, but ACLs need a principal: use SASL or client certificates on the client or the alternate listener." }}
{{- else if and $usesTls (include "odradek.hasOwnTruststore" .) (not (contains " ssl.truststore." $keys)) }}
  {{- fail "The Iceberg workers need a truststore: set icebergWorkers.secretMounts, and ssl.truststore.* in icebergWorkers.config." }}
{{- end }}
{{- if and (.Values.schemaRegistry).enabled (not (hasKey ($own.config | default dict) "schema.registry.url")) }}
  {{- if and (or $hasSaslListener (eq .Values.listeners.controller.protocol "SSL")) (not (regexMatch "(basic|bearer)\\.auth\\.|registry\\.ssl\\.keystore\\." $keys)) }}
    {{- fail "The schema registry would refuse the Iceberg workers: set icebergWorkers.user, or basic.auth.user.info in icebergWorkers.secretConfig." }}
  {{- end }}
{{- end }}
{{- if hasKey $user "acls" }}
  {{- $allowed := list }}
  {{- range $acl := $user.acls }}
    {{- $group := get $settings "group.id" | default "odradek-iceberg" | toString }}
    {{- if or (ne .resource "group") (has .name (list "*" $group)) (and .prefix (hasPrefix .name $group)) }}
      {{- range .operations }}{{ $allowed = append $allowed (print . " on " $acl.resource) }}{{ end }}
    {{- end }}
  {{- end }}
  {{- range list "Read on topic" "Alter on topic" "Read on group" }}
    {{- if not (or (has . $allowed) (has (regexReplaceAll "^\\w+" . "All") $allowed)) }}
      {{- fail (printf "The ACLs of %s lack %s: a worker needs Read and Alter on its topics, and Read on its group, by default odradek-iceberg." $own.user .) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}
