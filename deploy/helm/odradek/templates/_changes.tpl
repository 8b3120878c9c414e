{{/*
Compares the values with the installed cluster. A change that a rolling restart cannot apply is refused with the steps that can. One that is safe only
after some preparation, which the chart cannot see, needs `confirm`. Every other change either restarts the pods one by one or leaves them alone.
*/}}
{{- define "odradek.changes" -}}
{{- $name := include "odradek.name" . }}
{{- $set := lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- /* Claims have their template's annotations, and outlast the release. */}}
{{- $claim := lookup "v1" "PersistentVolumeClaim" .Release.Namespace (printf "data-%s-0" $name) }}
{{- if $set }}{{ $claim = first $set.spec.volumeClaimTemplates }}{{ end }}
{{- $identity := ($claim.metadata).annotations | default dict }}
{{- if hasKey $identity "odradek.io/clusterId" }}
  {{- $wanted := include "odradek.identity" . | fromYaml }}
  {{- range list "odradek.io/clusterId" "odradek.io/controllers" "odradek.io/dedicatedControllers" }}
    {{- if ne (get $wanted .) (get $identity .) }}
      {{- fail (printf "%s is fixed at installation, as long as the volumes exist: set it back to %s." (base .) (get $identity . | default "false")) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- $leftOut := printf "data-%s-%d" $name (int .Values.brokers) }}
{{- if and (not $set) (lookup "v1" "PersistentVolumeClaim" .Release.Namespace $leftOut) (ne (int .Values.confirm) (int .Release.Revision)) }}
  {{- fail (printf "The volume %s exists, but no broker would use it. Raise brokers, or add --set confirm=%d if it has no replicas." $leftOut .Release.Revision) }}
{{- end }}

{{- include "odradek.nodePortConflicts" . }}

{{- if $set }}
  {{- $change := dict "root" . "set" $set "risks" list "isSettled" true "isStopped" true }}
  {{- range $isController := list false true }}
    {{- $role := set (omit $ "isController") "isController" $isController }}
    {{- if or (not $isController) ($.Values.dedicatedControllers).enabled }}
      {{- with lookup "apps/v1" "StatefulSet" $.Release.Namespace (include "odradek.setName" $role) }}
        {{- include "odradek.setChanges" (dict "role" $role "set" . "change" $change) }}
      {{- end }}
    {{- end }}
  {{- end }}

  {{- $container := first $set.spec.template.spec.containers }}
  {{- $before := get $set.spec.template.metadata.annotations "checksum/secrets" | default "{}" | fromJson }}
  {{- $after := include "odradek.secretChecksums" . | fromJson }}
  {{- /* A referenced value is compared only if both revisions know it. */}}
  {{- range keys $before $after }}
    {{- if not (and (hasKey $before .) (hasKey $after .)) }}{{ $_ := unset $before . }}{{ $_ := unset $after . }}{{ end }}
  {{- end }}
  {{- $configName := include "odradek.installedConfigName" $set }}
  {{- with (lookup "v1" "ConfigMap" .Release.Namespace $configName).data }}
    {{- $old := dict "properties" (get . "server.properties") "env" $container.env "checksums" $before }}
    {{- $new := dict "properties" (include "odradek.properties" $) "env" (include "odradek.nodeVariables" $ | fromYamlArray) "checksums" $after }}
    {{- $_ := set $change "old" (include "odradek.effectiveSettings" $old | fromJson) }}
    {{- $_ := set $change "new" (include "odradek.effectiveSettings" $new | fromJson) }}
    {{- range $set.spec.template.spec.volumes }}
      {{- if eq .name "tls" }}{{ $_ := set $change.old "tls.secretName" .secret.secretName }}{{ end }}
    {{- end }}
    {{- with ($.Values.tls).secretName }}{{ $_ := set $change.new "tls.secretName" . }}{{ end }}
    {{- include "odradek.nodeTrafficChanges" $change }}
    {{- include "odradek.storageChanges" $change }}
    {{- include "odradek.firstStartChanges" $change }}
    {{- include "odradek.accessChanges" $change }}
  {{- else }}
    {{- include "odradek.risk" (list $change (printf "The ConfigMap %s is missing, so the new settings cannot be compared with the installed ones." $configName)) }}
  {{- end }}

  {{- $tooOld := ":v?0\\.[1-4]\\.[^:/@]*(@.*)?$" }}
  {{- if or (eq $configName $name) (regexMatch $tooOld (include "odradek.image" .)) (regexMatch $tooOld $container.image) }}
    {{- fail "This chart upgrades from 0.5.0, and rolls back to 0.5.0 only. For an earlier release, use the chart and the image of 0.5.0 first." }}
  {{- end }}
  {{- with lookup "v1" "Service" .Release.Namespace (print $name "-external") }}
    {{- $isMoved := and (include "odradek.firstNodePort" $) (ne (int (first .spec.ports).nodePort) (int (include "odradek.bootstrapNodePort" $))) }}
    {{- if and (eq (get (.metadata.annotations | default dict) "meta.helm.sh/release-name") $.Release.Name) (or (not ($.Values.listeners.external.bootstrap).enabled) $isMoved) }}
      {{- include "odradek.risk" (list $change "The external bootstrap address changes or goes away. Give its clients another one first.") }}
    {{- end }}
  {{- end }}
  {{- if and (eq (toString .Values.scaleDownCheck) "false") (gt (include "odradek.installedBrokers" . | int) (int .Values.brokers)) }}
    {{- include "odradek.risk" (list $change (printf "scaleDownCheck is false, so the brokers from id %v on are removed even if they have replicas." .Values.brokers)) }}
  {{- end }}
  {{- include "odradek.userChanges" $change }}

  {{- if and $change.risks (ne (int .Values.confirm) (int .Release.Revision)) }}
    {{- fail (printf "This upgrade needs your confirmation.\n- %s\nWhen that is done or intended, add --set confirm=%d." (uniq $change.risks | join "\n- ") .Release.Revision) }}
  {{- end }}
{{- end }}
{{- end }}

{{- define "odradek.userChanges" -}}
{{- $name := include "odradek.name" .root }}
{{- $attempted := (lookup "v1" "ConfigMap" .root.Release.Namespace (print $name "-granted")).data }}
{{- $declared := include "odradek.declaredAccess" .root | fromJsonArray }}
{{- range ($attempted).access | default "[]" | fromJsonArray }}
  {{- if not (has . $declared) }}
    {{- include "odradek.risk" (list $ (printf "The %s would stay valid without being declared. Use %s to revoke that access." . (hasPrefix "ACLs" . | ternary "kafka-acls.sh" "kafka-configs.sh"))) }}
  {{- end }}
{{- end }}
{{- /* Helm reuses the values of the last upgrade that succeeded, although one that failed may have revoked some of them. */}}
{{- $grants := include "odradek.grants" .root | fromJsonArray }}
{{- $kept := ($attempted).grants | default "[]" | fromJsonArray }}
{{- range ((lookup "v1" "ConfigMap" .root.Release.Namespace (print $name "-applied")).data).grants | default "[]" | fromJsonArray }}
  {{- if and (has . $grants) (not (has . $kept)) }}
    {{- include "odradek.risk" (list $ (printf "These values restore %s, which an upgrade that failed had removed. Repeat that upgrade's values to keep it revoked." .)) }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Helm would fail on such a Service, but still restart the brokers, which would then advertise ports that lead elsewhere. */}}
{{- define "odradek.nodePortConflicts" -}}
{{- with include "odradek.firstNodePort" . | int }}
  {{- $name := include "odradek.name" $ }}
  {{- $wanted := dict }}
  {{- range $id, $port := untilStep . (add . $.Values.brokers | int) 1 }}{{ $_ := set $wanted (toString $port) (printf "%s-%d-external" $name $id) }}{{ end }}
  {{- if ($.Values.listeners.external.bootstrap).enabled }}{{ $_ := set $wanted (include "odradek.bootstrapNodePort" $) (print $name "-external") }}{{ end }}
  {{- range $service := (lookup "v1" "Service" $.Release.Namespace "").items }}
    {{- range .spec.ports }}
      {{- $port := int .nodePort | toString }}
      {{- if and (hasKey $wanted $port) (ne (get $wanted $port) $service.metadata.name) }}
        {{- fail (printf "The Service %s has the node port %s: choose free ports with listeners.external.firstNodePort and bootstrap.nodePort." $service.metadata.name $port) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Takes the change and a text. */}}
{{- define "odradek.risk" -}}
{{- $_ := set (first .) "risks" (append (first .).risks (last .)) }}
{{- end }}

{{/* Checks one StatefulSet, and notes in .change whether it is settled or stopped. */}}
{{- define "odradek.setChanges" -}}
{{- $name := .set.metadata.name }}
{{- $storage := (include "odradek.roleValues" .role | fromYaml).storage }}
{{- $claim := (first .set.spec.volumeClaimTemplates).spec }}
{{- if ne ($claim.storageClassName | default "") $storage.className }}
  {{- fail (printf "The storage class of %s is fixed at installation: set it back to '%s'." $name ($claim.storageClassName | default "")) }}
{{- else if gt (include "odradek.bytes" $claim.resources.requests.storage | float64) (include "odradek.bytes" $storage.size | float64) }}
  {{- fail (printf "The volumes of %s cannot shrink: set their size to %s." $name $claim.resources.requests.storage) }}
{{- else if ne (include "odradek.bytes" $claim.resources.requests.storage) (include "odradek.bytes" $storage.size) }}
  {{- fail (printf "The volumes of %s have %s. To expand them, patch each claim, run kubectl delete statefulset %[1]s --cascade=orphan, and upgrade again." $name $claim.resources.requests.storage) }}
{{- end }}

{{- $ready := int .set.status.readyReplicas }}
{{- $wanted := int .set.spec.replicas }}
{{- if or $wanted .set.status.replicas }}{{ $_ := set .change "isStopped" false }}{{ end }}
{{- if or (lt $ready $wanted) (not (include "odradek.isRolledOut" .set)) }}{{ $_ := set .change "isSettled" false }}{{ end }}
{{- $restarts := ne (get (.set.metadata.annotations | default dict) "odradek.io/pod") (get (include "odradek.record" .role | fromYaml) "odradek.io/pod") }}
{{- if and $restarts $ready (lt $ready $wanted) (eq .role.Values.updateStrategy "RollingUpdate") (not .role.Values.stopped) }}
  {{- include "odradek.risk" (list .change (printf "Only %d of the %d pods of %s are ready, and restarting another may take partitions offline. Wait for them, or undo a failed upgrade with helm rollback." $ready $wanted $name)) }}
{{- end }}
{{- end }}

{{/* Old and new pods must be able to communicate, unless none runs. */}}
{{- define "odradek.nodeTrafficChanges" -}}
{{- $from := include "odradek.tlsStage" .old }}
{{- $to := include "odradek.tlsStage" .new }}
{{- $stop := "upgrade with only stopped=true, wait until the pods are gone, and then make the change with stopped=false" }}
{{- if .isStopped }}
{{- else if ne (get .old "PODS_DOMAIN") (get .new "PODS_DOMAIN") }}
  {{- fail (printf "With another clusterDomain, old and new pods could not find each other. To change it, %s." $stop) }}
{{- else if eq $from $to }}
{{- else if or (contains " " $from) (contains " " $to) (and (eq $from "5") (eq $to "0")) }}
  {{- fail (printf "The protocols of the controller and internal listeners would change, so old and new pods could not communicate. If that is intended, %s." $stop) }}
{{- else if not (has (sub (atoi $to) (atoi $from) | int) (list 1 -1)) }}
  {{- fail (printf "Old and new pods could not communicate. Turn on TLS between the nodes in five upgrades, with tlsMigration=1, 2, 3, 4 and 0; the next is tlsMigration=%d. See 'Secure a running cluster' in docs/operate/kubernetes-security.md." (mod (add1 (atoi $from)) 5 | int)) }}
{{- else if not .isSettled }}
  {{- fail "The next step of tlsMigration must wait until all pods are ready and up to date. To undo an unfinished step, run helm rollback." }}
{{- end }}
{{- end }}

{{/* Changes that can cut the nodes off from their data, or seem to protect it better. A variable in `env` can override what the chart sets. */}}
{{- define "odradek.storageChanges" -}}
{{- range $key := list "log.dirs" "metadata.log.dir" }}
  {{- if ne (get $.old $key) (get $.new $key) }}
    {{- include "odradek.risk" (list $ (printf "%s changes, so the nodes would start without their data. Remove its variable from env, or move the data first." $key)) }}
  {{- end }}
{{- end }}
{{- $before := get .old "min.insync.replicas" | int }}
{{- $after := get .new "min.insync.replicas" | int }}
{{- if and $before (ne $after $before) }}
  {{- include "odradek.risk" (list . (printf "min.insync.replicas changes from %d to %d, but a cluster keeps the value with which it was created. To apply it, run kafka-configs.sh --alter --entity-type brokers --entity-default --add-config min.insync.replicas=%[2]d when all topics, including the internal ones, have more replicas than that." $before $after)) }}
{{- end }}
{{- end }}

{{/* Values that only a blank volume reads. */}}
{{- define "odradek.firstStartChanges" -}}
{{- with get .new "STORAGE_FORMAT_ARGS" }}
  {{- $isChanged := ne . (get $.old "STORAGE_FORMAT_ARGS") }}
  {{- range regexFindAll "\\$\\([^)]+\\)" . -1 }}
    {{- $variable := . | trimPrefix "$(" | trimSuffix ")" }}
    {{- if ne (get $.old $variable) (get $.new $variable) }}{{ $isChanged = true }}{{ end }}
  {{- end }}
  {{- if $isChanged }}
    {{- fail "STORAGE_FORMAT_ARGS, or a password in it, has changed, but it applies only to a new cluster. Remove it from env, and declare the users under users; see 'Users' in docs/operate/kubernetes-security.md." }}
  {{- end }}
{{- end }}
{{- if and (hasKey .new "ODRADEK_RESTORE") .set.status.readyReplicas (ne (get .old "ODRADEK_RESTORE") (get .new "ODRADEK_RESTORE")) }}
  {{- fail "A backup is restored only into a new cluster, whose brokers cannot change meanwhile. Remove restore, or install another release on new volumes." }}
{{- end }}
{{- end }}

{{/* Changes that can lock out clients or nodes, or cut a cluster off from its data. */}}
{{- define "odradek.accessChanges" -}}
{{- range list "client" "alternate" "external" }}
  {{- $key := printf "listeners.%s.protocol" . }}
  {{- if and (hasKey $.old $key) (ne (get $.old $key) (get $.new $key)) }}
    {{- include "odradek.risk" (list $ (printf "The %s listener changes from %s to %s, which disconnects its clients. Move them to another listener first." . (get $.old $key) (get $.new $key | default "closed"))) }}
  {{- end }}
{{- end }}

{{- if not (hasKey .old "SCHEMAS_SCHEME") }}
{{- else if not (hasKey .new "SCHEMAS_SCHEME") }}
  {{- include "odradek.risk" (list . "The schema registry and the REST proxy are turned off. Check that no client uses them.") }}
{{- else if ne .old.SCHEMAS_SCHEME .new.SCHEMAS_SCHEME }}
  {{- include "odradek.risk" (list . (printf "The schema registry and the REST proxy change from %s to %s, and on a secured cluster their clients need a password. Change those clients at the same time." .old.SCHEMAS_SCHEME .new.SCHEMAS_SCHEME)) }}
{{- end }}

{{- if and (hasKey .old "CATALOG_SCHEME") (ne .old.CATALOG_SCHEME (get .new "CATALOG_SCHEME")) }}
  {{- include "odradek.risk" (list . (printf "The Iceberg catalog changes from %s to %s. Change its readers at the same time." .old.CATALOG_SCHEME (.new.CATALOG_SCHEME | default "closed"))) }}
{{- end }}

{{- $enforces := dict }}
{{- range $when, $settings := pick . "old" "new" }}
  {{- $_ := set $enforces $when (and (hasKey $settings "authorizer.class.name") (ne (get $settings "authorizer.audit.only" | lower) "true")) }}
{{- end }}
{{- if and $enforces.new (not $enforces.old) }}
  {{- include "odradek.risk" (list . "ACLs will be enforced. Add them first, with authorizer.audit.only=true in config, until the audit log reports no refusals.") }}
{{- else if and $enforces.old (not $enforces.new) }}
  {{- include "odradek.risk" (list . "ACLs will no longer be enforced.") }}
{{- end }}

{{- /* For each pattern of keys, why a change matters. A pattern applies only if the installed cluster uses what it configures. */}}
{{- $protocols := get .old "listener.security.protocol.map" }}
{{- $isMigrating := or (hasKey .old "listeners.migration.protocol") (hasKey .new "listeners.migration.protocol") }}
{{- $rules := dict }}
{{- $lists := dict }}
{{- if $enforces.old }}
  {{- $_ := set $rules "^(authorizer\\.class\\.name|allow\\.everyone\\.if\\.no\\.acl\\.found|principal\\.builder\\.class)$" "Check that clients keep their permissions." }}
  {{- $_ := set $lists "^super\\.users$" ";" }}
{{- end }}
{{- if contains "SASL" $protocols }}
  {{- $_ := set $rules "^(sasl\\.mechanism\\.inter\\.broker\\.protocol|listener\\.name\\.internal\\..*sasl\\.jaas\\.config)$" "Every broker must already accept the new login, and go on accepting the old one." }}
  {{- $_ := set $lists "sasl\\.enabled\\.mechanisms$" "," }}
{{- end }}
{{- if and (contains "SSL" $protocols) (not $isMigrating) }}
  {{- $_ := set $rules "(^node\\.principal|^tls\\.secretName|ssl\\.(client\\.auth|principal\\.mapping\\.rules|(key|trust)store\\.location|truststore\\.certificates))$" "Check that old pods, new pods and clients accept each other's certificates." }}
{{- end }}
{{- if hasKey .old "remote.log.storage.url" }}
  {{- $_ := set $rules "^remote\\.log\\.storage\\.(system\\.enable|url|s3\\.endpoint|azure\\.(endpoint|account\\.name))$" "Tiered records stay in the old bucket; see docs/operate/move-bucket.md." }}
{{- end }}
{{- if hasKey .old "delegation.token.secret.key" }}
  {{- $_ := set $rules "^delegation\\.token\\.secret\\.key$" "All delegation tokens become invalid." }}
{{- end }}
{{- range $key := keys .old .new | uniq | sortAlpha }}
  {{- $old := get $.old $key }}
  {{- $new := get $.new $key }}
  {{- if ne $old $new }}
    {{- range $pattern, $reason := $rules }}
      {{- if regexMatch $pattern $key }}{{ include "odradek.risk" (list $ (printf "%s changes. %s" $key $reason)) }}{{ end }}
    {{- end }}
    {{- /* Of a list, only a removed entry matters. */}}
    {{- range $pattern, $separator := $lists }}
      {{- if regexMatch $pattern $key }}
        {{- $common := regexReplaceAll "^listener\\.name\\.[^.]+\\." $key "" }}
        {{- range $old | default (get $.old $common) | nospace | splitList $separator | compact }}
          {{- if not ($new | default (get $.new $common) | nospace | splitList $separator | has .) }}
            {{- include "odradek.risk" (list $ (printf "%s no longer has %s. Check that no client or node depends on it." $key .)) }}
          {{- end }}
        {{- end }}
      {{- end }}
    {{- end }}
    {{- if and (has $key (list "EXTERNAL_HOST" "FIRST_NODE_PORT")) (hasKey $.old "EXTERNAL_HOST") (hasKey $.new "EXTERNAL_HOST") }}
      {{- include "odradek.risk" (list $ "The brokers' external addresses change, so external clients may be cut off until all pods have restarted. Node ports must be in the cluster's range, and free in all namespaces.") }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}
