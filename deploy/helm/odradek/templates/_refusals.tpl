{{/* Validation that values.schema.json cannot express, or not with a clear message. _changes.tpl compares the values with the installed cluster. */}}
{{- define "odradek.refusals" -}}
{{- $name := include "odradek.name" . }}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,47}$" $name) }}
  {{- fail (printf "Services cannot be named after '%s': choose a release name of at most 48 letters, digits and dashes that begins with a letter." $name) }}
{{- end }}
{{- if not (and .Values.image.repository .Values.image.tag) }}
  {{- fail "No image is set: build deploy/Dockerfile, push it, and set image.repository and image.tag." }}
{{- end }}
{{- if and (gt (int .Values.controllers) (int .Values.brokers)) (not (.Values.dedicatedControllers).enabled) }}
  {{- fail (printf "%v controllers need as many pods, but brokers is %v: raise brokers, or lower controllers in a new cluster." .Values.controllers .Values.brokers) }}
{{- end }}

{{- with .Values.tieredStorage }}
  {{- if and (or .url .region .endpoint (.credentials).secretName) (not (regexMatch "^\\s*(?i:s3|azure)://[^/@]+(/|\\s*$)" (.url | default ""))) }}
    {{- fail "No bucket is set: set tieredStorage.url to s3://BUCKET/PREFIX or azure://CONTAINER/PREFIX. The prefix is optional." }}
  {{- else if and (eq (include "odradek.storeKind" $) "azure") (or .region (.credentials).secretName) }}
    {{- fail "tieredStorage.region and tieredStorage.credentials are only for S3: remove them, and put Azure's credential into secretConfig." }}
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
  {{- else if eq . "iceberg.catalog.listener" }}
    {{- fail "The chart sets iceberg.catalog.listener itself: remove it, and set icebergCatalog.enabled." }}
  {{- else if and (eq . "broker.rack") (ne $.Values.rack.from "none") }}
    {{- fail "broker.rack comes from the node's zone: remove it, or set rack.from to none." }}
  {{- end }}
{{- end }}
{{- $overridden := include "odradek.effectiveSettings" (dict "properties" "" "env" .Values.env "checksums" dict) | fromJson }}
{{- range $key, $paths := pick $overridden "log.dirs" "metadata.log.dir" }}
  {{- range splitList "," $paths }}
    {{- if not (hasPrefix "/var/lib/kafka/data/" (print (clean (trim .)) "/")) }}
      {{- fail (printf "A variable in env sets %s to '%s', which is not a path on the pod's volume /var/lib/kafka/data: remove it." $key $paths) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- range $key, $value := .Values.config }}
  {{- if and (regexMatch "^remote\\.log\\.storage\\.(s3\\.(secret\\.access\\.key|session\\.token)|azure\\.(account\\.key|sas\\.token|connection\\.string))$" $key) $value (not (contains "${" (toString $value))) }}
    {{- fail (printf "%s would be stored in a ConfigMap: use secretConfig, or tieredStorage.credentials for S3." $key) }}
  {{- end }}
  {{- if and (kindIs "float64" $value) (ge (float64 $value) 9007199254740992.0) }}
    {{- fail (printf "Helm rounds a number as large as that of %s: put it in quotes." $key) }}
  {{- end }}
{{- end }}

{{- include "odradek.securityRefusals" . }}
{{- include "odradek.accessRefusals" . }}
{{- include "odradek.heapRefusal" (dict "prefix" "" "values" .Values "env" .Values.env) }}
{{- if (.Values.dedicatedControllers).enabled }}
  {{- include "odradek.heapRefusal" (dict "prefix" "dedicatedControllers." "values" .Values.dedicatedControllers "env" .Values.env) }}
  {{- if gt (len $name) 41 }}
    {{- fail "With dedicated controllers, the release name may have at most 41 characters." }}
  {{- else if or (.Values.restore).backup (.Values.restore).options }}
    {{- fail "The chart restores a backup only into a cluster without dedicated controllers: turn off dedicatedControllers.enabled." }}
  {{- end }}
{{- end }}

{{- range .Values.idle }}
  {{- $n := sub (int .) (include "odradek.firstControllerId" $) }}
  {{- if not (or (lt (int .) (int $.Values.brokers)) (and (ge $n 0) (lt $n (int64 $.Values.controllers)))) }}
    {{- fail (printf "idle lists %v, but no node has that id." .) }}
  {{- end }}
{{- end }}
{{- range .Values.extraVolumes }}
  {{- if regexMatch "^(data|config|nodes|tmp|tls|api|declaration|(secret|password)-[0-9]+)$" .name }}
    {{- fail (printf "The chart has a volume called %s itself: choose another name in extraVolumes." .name) }}
  {{- end }}
{{- end }}
{{- include "odradek.declarationRefusals" . }}
{{- include "odradek.icebergRefusals" . }}
{{- end }}

{{- define "odradek.securityRefusals" -}}
{{- $keys := keys (.Values.config | default dict) (.Values.secretConfig | default dict) }}
{{- if (.Values.tls).secretName }}
  {{- range $keys }}
    {{- if hasPrefix "ssl.keystore." . }}{{ fail (printf "tls.secretName provides the keystore: remove it, or %s." .) }}{{ end }}
  {{- end }}
  {{- with lookup "v1" "Secret" .Release.Namespace .Values.tls.secretName }}
    {{- $files := .data | default dict }}
    {{- range $file := list "tls.crt" "tls.key" (include "odradek.hasOwnTruststore" $ | empty | ternary "ca.crt" "") | compact }}
      {{- if not (get $files $file) }}
        {{- fail (printf "The Secret %s has no %s: add it, or configure your own keystore or truststore with secretMounts and config." $.Values.tls.secretName $file) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- if .Values.tlsMigration }}
  {{- if not (and (eq .Values.listeners.controller.protocol "SSL") (eq .Values.listeners.internal.protocol "SSL")) }}
    {{- fail "tlsMigration leads to TLS between the nodes: set listeners.controller.protocol and listeners.internal.protocol to SSL." }}
  {{- else if not (or (.Values.tls).secretName (get (.Values.config | default dict) "ssl.keystore.location")) }}
    {{- fail "tlsMigration needs a keystore: set tls.secretName, or ssl.keystore.location in config." }}
  {{- end }}
{{- end }}
{{- end }}

{{- define "odradek.accessRefusals" -}}
{{- $config := merge dict (.Values.config | default dict) (.Values.secretConfig | default dict) }}
{{- with .Values.listeners.external }}
  {{- $first := int (include "odradek.firstNodePort" $) }}
  {{- $bootstrap := int (include "odradek.bootstrapNodePort" $) }}
  {{- if not .host }}
    {{- if or $first (.bootstrap).enabled }}{{ fail "External access needs the brokers' advertised name: set listeners.external.host." }}{{ end }}
  {{- else if not $first }}
    {{- if or (not (contains "{id}" .host)) (contains "{nodeIP}" .host) }}
      {{- fail "Each broker needs a unique host name: put {id} into listeners.external.host, as in kafka-{id}.example.com. {nodeIP} is only for NodePort." }}
    {{- end }}
  {{- else if .sourceRanges }}
    {{- fail "Kubernetes enforces listeners.external.sourceRanges only for a LoadBalancer: remove them, and restrict the node ports with a firewall." }}
  {{- else if and (.bootstrap).enabled (ge $bootstrap $first) (lt $bootstrap (add $first $.Values.brokers)) }}
    {{- fail (printf "The node port %d is that of a broker: change listeners.external.bootstrap.nodePort." $bootstrap) }}
  {{- end }}
{{- end }}
{{- if (.Values.console).enabled }}
  {{- if hasKey $config "console.listener" }}
    {{- fail "console.enabled sets console.listener itself: remove one of them." }}
  {{- else if not (or (contains "SASL" (include "odradek.protocolMap" .)) (eq (toString (get $config "console.allow.unauthenticated")) "true")) }}
    {{- fail "The console would have no sign-in: use SASL on a listener, or set console.allow.unauthenticated in config to open it to every pod." }}
  {{- end }}
{{- end }}
{{- end }}

{{- define "odradek.declarationRefusals" -}}
{{- if and (or .Values.users .Values.topics) (regexMatch ":v?0\\.[1-4]\\.[^:/@]*(@.*)?$" (include "odradek.image" .)) }}
  {{- fail "users and topics need an image of 0.5.0 or later: remove them. What they have created stays." }}
{{- end }}
{{- range $kind, $declared := pick .Values "users" "topics" }}
  {{- $seen := dict }}
  {{- range $declared }}
    {{- if hasKey $seen .name }}{{ fail (printf "%s lists %s twice." $kind .name) }}{{ end }}
    {{- $_ := set $seen .name true }}
  {{- end }}
{{- end }}
{{- range .Values.users }}
  {{- if hasPrefix "User:" .name }}{{ fail (printf "The chart puts User: before a user's name itself: remove it from %s." .name) }}{{ end }}
  {{- if and (hasKey . "acls") (not (get ($.Values.config | default dict) "authorizer.class.name")) }}
    {{- fail (printf "Nothing would enforce the ACLs of user %s: set authorizer.class.name in config." .name) }}
  {{- end }}
{{- end }}
{{- range $topic := .Values.topics }}
  {{- if gt (int .replicas) (int $.Values.brokers) }}
    {{- fail (printf "Topic %s has %v replicas, but brokers is %v." .name .replicas $.Values.brokers) }}
  {{- end }}
  {{- range $key, $value := .config }}
    {{- if and (kindIs "float64" $value) (ge (float64 $value) 9007199254740992.0) }}
      {{- fail (printf "Helm rounds a number as large as that of %s of topic %s: put it in quotes." $key $topic.name) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Such a node starts, and is killed once its heap has grown. */}}
{{- define "odradek.heapRefusal" -}}
{{- $heap := .values.heap }}
{{- range .env }}
  {{- if eq .name "KAFKA_HEAP_OPTS" }}{{ $heap = regexFind "-Xmx[0-9]+[kKmMgG]?" (toString .value) | trimPrefix "-Xmx" }}{{ end }}
{{- end }}
{{- $limit := ((.values.resources).limits).memory }}
{{- if and $heap $limit }}
  {{- if ge (include "odradek.bytes" (regexReplaceAll "[KMG]$" (upper $heap) "${0}i") | float64) (include "odradek.bytes" $limit | float64) }}
    {{- fail (printf "A heap of %s does not fit into the memory limit of %s: lower %sheap, or raise %[3]sresources.limits.memory to twice the heap plus 256Mi." $heap (include "odradek.text" $limit) .prefix) }}
  {{- end }}
{{- end }}
{{- end }}

{{/* A Kubernetes quantity as a number. */}}
{{- define "odradek.bytes" -}}
{{- $units := dict "" 1 "m" 0.001 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 "Pi" 1125899906842624 }}
{{- $unit := regexFind "[A-Za-z]*$" (toString .) }}
{{- mulf (trimSuffix $unit (toString .)) (get $units $unit) }}
{{- end }}
