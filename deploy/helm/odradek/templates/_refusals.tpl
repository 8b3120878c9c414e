{{/* Validation that values.schema.json cannot express, or not with a clear message. */}}
{{- define "odradek.refusals" -}}
{{- $name := include "odradek.name" . }}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,47}$" $name) }}
  {{- fail (printf "Services cannot be named after '%s': choose a release name of at most 48 letters, digits and dashes that begins with a letter." $name) }}
{{- end }}
{{- if not (and .Values.image.repository .Values.image.tag) }}
  {{- fail "No image is set: build deploy/Dockerfile, push it, and set image.repository and image.tag." }}
{{- end }}
{{- if gt (int .Values.controllers) (int .Values.brokers) }}
  {{- fail (printf "%v controllers need as many pods, but brokers is %v: raise brokers, or lower controllers in a new cluster." .Values.controllers .Values.brokers) }}
{{- end }}
{{- with .Values.listeners.external.host }}
  {{- if not (contains "{id}" .) }}
    {{- fail "Each broker needs a unique host name: put {id} into listeners.external.host, as in kafka-{id}.example.com." }}
  {{- end }}
{{- end }}

{{- with .Values.tieredStorage }}
  {{- if and (or .url .region .endpoint (.credentials).secretName) (not (regexMatch "^\\s*(?i:s3)://[^/@]+(/|\\s*$)" (.url | default ""))) }}
    {{- fail "No bucket is set: set tieredStorage.url to s3://BUCKET or s3://BUCKET/PREFIX." }}
  {{- end }}
{{- end }}

{{- with .Values.restore }}
  {{- if and (or .backup .options) (not ($.Values.tieredStorage).url) }}
    {{- fail "A restore needs the bucket: set tieredStorage.url as in the old cluster." }}
  {{- else if and .options (not .backup) (not (has "--list" .options)) }}
    {{- fail "All pods must restore the same backup: set restore.backup. With restore.options={--list}, they print the ids." }}
  {{- end }}
{{- end }}

{{- $owned := list "node.id" "broker.id" "process.roles" "controller.quorum.voters" "controller.quorum.bootstrap.servers" "listeners" "advertised.listeners"
  "listener.security.protocol.map" "inter.broker.listener.name" "controller.listener.names" "metrics.listener" "log.dir" "log.dirs" "metadata.log.dir" }}
{{- range keys (.Values.config | default dict) (.Values.secretConfig | default dict) }}
  {{- if has . $owned }}
    {{- fail (printf "The chart sets %s itself: remove it, and see controllers, listeners and storage in values.yaml." .) }}
  {{- else if has . (list "schema.registry.listener" "rest.proxy.listener") }}
    {{- fail (printf "The chart sets %s itself: remove it, and set schemaRegistry.enabled." .) }}
  {{- else if and (eq . "broker.rack") (ne $.Values.rack.from "none") }}
    {{- fail "broker.rack comes from the node's zone: remove it, or set rack.from to none." }}
  {{- end }}
{{- end }}
{{- range $key, $value := .Values.config }}
  {{- if and (regexMatch "^remote\\.log\\.storage\\.s3\\.(secret\\.access\\.key|session\\.token)$" $key) $value (not (contains "${" (toString $value))) }}
    {{- fail (printf "%s would be stored in a ConfigMap: use tieredStorage.credentials or secretConfig." $key) }}
  {{- end }}
  {{- if and (kindIs "float64" $value) (ge (float64 $value) 9007199254740992.0) }}
    {{- fail (printf "Helm rounds a number as large as that of %s: put it in quotes." $key) }}
  {{- end }}
{{- end }}

{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
  {{- $installed := (first .spec.volumeClaimTemplates).metadata.annotations }}
  {{- range $key, $value := include "odradek.identity" $ | fromYaml }}
    {{- if ne $value (get $installed $key) }}
      {{- fail (printf "%s is fixed at installation: set it back to %s." (base $key) (get $installed $key)) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Annotations of the volume claim template, which is immutable, so these are enforced even where Helm cannot look anything up. */}}
{{- define "odradek.identity" -}}
odradek.io/clusterId: {{ include "odradek.clusterId" . | quote }}
odradek.io/controllers: {{ .Values.controllers | quote }}
{{- end }}
