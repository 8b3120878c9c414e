{{/* What the chart records about a cluster, and how it reads an installed one. */}}

{{/* Annotations of the volume claim template, which is immutable, so these are enforced even where Helm cannot look anything up. */}}
{{- define "odradek.identity" -}}
odradek.io/clusterId: {{ include "odradek.clusterId" . | quote }}
odradek.io/controllers: {{ .Values.controllers | quote }}
{{- if (.Values.dedicatedControllers).enabled }}
odradek.io/dedicatedControllers: "true"
{{- end }}
{{- end }}

{{/* Annotations of a StatefulSet, for the next upgrade. */}}
{{- define "odradek.record" -}}
odradek.io/pod: {{ include "odradek.pod" . | sha256sum | trunc 16 | quote }}
{{- end }}

{{/* The passwords and ACLs that the values manage, as a JSON list of phrases. */}}
{{- define "odradek.declaredAccess" -}}
{{- $declared := list }}
{{- range .Values.users }}
  {{- if .password }}{{ $declared = append $declared (print "password of user " .name) }}{{ end }}
  {{- if hasKey . "acls" }}{{ $declared = append $declared (print "ACLs of user " .name) }}{{ end }}
{{- end }}
{{- toJson $declared }}
{{- end }}

{{/* Each declared password and each operation that a declared ACL allows, as a JSON list of phrases. */}}
{{- define "odradek.grants" -}}
{{- $grants := list }}
{{- range $user := .Values.users }}
  {{- with .password }}{{ $grants = append $grants (printf "the password in %s/%s for user %s" .name .key $user.name) }}{{ end }}
  {{- range $acl := .acls }}
    {{- range .operations }}
      {{- $resource := printf "%s %s%s" $acl.resource ($acl.prefix | empty | ternary "" "prefix ") ($acl.name | default "") | trim }}
      {{- $grants = append $grants (printf "%s on %s for user %s" . $resource $user.name) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- toJson $grants }}
{{- end }}

{{/* The uid of a ConfigMap that Kubernetes keeps in every namespace. Empty if the renderer cannot see the cluster. */}}
{{- define "odradek.namespaceAnchor" -}}
{{ with lookup "v1" "ConfigMap" .Release.Namespace "kube-root-ca.crt" }}{{ .metadata.uid }}{{ end }}
{{- end }}

{{/* Also of a stopped cluster. 0 if there is none. */}}
{{- define "odradek.installedBrokers" -}}
{{- $set := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "odradek.name" .) }}
{{- $nodes := lookup "v1" "ConfigMap" .Release.Namespace (print (include "odradek.name" .) "-nodes") }}
{{- max (($set.spec).replicas | int) (($nodes.data).brokers | int) }}
{{- end }}

{{/* The next two take a StatefulSet. */}}
{{- define "odradek.installedConfigName" -}}
{{ range .spec.template.spec.volumes }}{{ if eq .name "config" }}{{ .configMap.name }}{{ end }}{{ end }}
{{- end }}

{{/* Not empty if every pod is of the latest revision. */}}
{{- define "odradek.isRolledOut" -}}
{{- $wanted := int .spec.replicas }}
{{- if and (eq (int .status.observedGeneration) (int .metadata.generation)) (eq (int .status.replicas) $wanted) (eq (int .status.updatedReplicas) $wanted) }}true{{ end }}
{{- end }}

{{/*
The text .properties and the variables .env as one JSON object. A variable is listed under the key that the image makes of it, if any, and otherwise
under its name. For a value in a Secret or a ConfigMap, it has the reference and its entry in .checksums.
*/}}
{{- define "odradek.effectiveSettings" -}}
{{- $settings := dict }}
{{- range splitList "\n" .properties }}
  {{- $pair := splitn "=" 2 . }}
  {{- if $pair._1 }}{{ $_ := set $settings $pair._0 $pair._1 }}{{ end }}
{{- end }}
{{- range .env }}
  {{- $key := .name }}
  {{- if hasPrefix "KAFKA_" $key }}
    {{- $key = $key | trimPrefix "KAFKA_" | trimPrefix "CFG_" | lower | replace "_" "." | replace "..." "-" | replace ".." "_" }}
  {{- end }}
  {{- if .value }}
    {{- $_ := set $settings $key .value }}
  {{- else if or (.valueFrom).secretKeyRef (.valueFrom).configMapKeyRef }}
    {{- $reference := .valueFrom.secretKeyRef | default .valueFrom.configMapKeyRef }}
    {{- $_ := set $settings $key (printf "%s/%s %s" $reference.name $reference.key (get $.checksums .name) | trim) }}
  {{- end }}
{{- end }}
{{- range splitList "," (get $settings "listener.security.protocol.map") }}
  {{- $pair := splitn ":" 2 . }}
  {{- $_ := set $settings (printf "listeners.%s.protocol" (lower $pair._0)) $pair._1 }}
{{- end }}
{{- toJson $settings }}
{{- end }}

{{/* Takes effective settings. 0 for plaintext between the nodes, the step of tlsMigration, 5 for TLS, or else the two protocols. */}}
{{- define "odradek.tlsStage" -}}
{{- $protocols := printf "%s and %s" (get . "listeners.controller.protocol") (get . "listeners.internal.protocol") }}
{{- if not (hasKey . "listeners.migration.protocol") }}{{ get (dict "PLAINTEXT and PLAINTEXT" "0" "SSL and SSL" "5") $protocols | default $protocols }}
{{- else if eq $protocols "PLAINTEXT and PLAINTEXT" }}1
{{- else if eq $protocols "SSL and PLAINTEXT" }}2
{{- else if eq (get . "inter.broker.listener.name") "MIGRATION" }}3
{{- else }}4
{{- end }}
{{- end }}
