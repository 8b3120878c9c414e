{{- /*
An upgrade needs the check only if it lowers `brokers`, or if the renderer cannot see the cluster. A rollback renders nothing: it runs the hook of the
revision to which it returns, which learns from the volume `nodes` how many brokers there are by then.
*/}}
{{- $hooks := dict "rollback" 0 }}
{{- $installed := include "odradek.installedBrokers" . | int }}
{{- if and (ne (toString .Values.scaleDownCheck) "false") (or (not $installed) (gt $installed (int .Values.brokers))) }}
  {{- $_ := set $hooks "upgrade" $installed }}
{{- end }}
{{- range $action, $count := $hooks }}
---
{{ include "odradek.job" (merge (dict "jobName" "check" "hook" (print "pre-" $action) "task" "check-scale-down" "installed" $count) $) }}
{{- end }}

{{- define "odradek.check-scale-down.container" -}}
env:
  - {name: NAME, value: {{ include "odradek.name" . | quote }}}
  - {name: PODS_DOMAIN, value: {{ include "odradek.podsDomain" . | quote }}}
  - {name: VOTERS, value: {{ include "odradek.voters" . | quote }}}
  - {name: ACTION, value: {{ trimPrefix "pre-" .hook }}}
  - {name: BROKERS, value: {{ quote .Values.brokers }}}
  - {name: INSTALLED_BROKERS, value: {{ quote .installed }}}
volumeMounts:
  - {name: config, mountPath: /mnt/shared/config, readOnly: true}
  - {name: nodes, mountPath: /mnt/nodes, readOnly: true}
  - {{ include "odradek.tokenMount" . }}
  - {name: tmp, mountPath: /tmp}
{{- end }}

{{- define "odradek.check-scale-down.volumes" -}}
- {name: config, configMap: {name: {{ include "odradek.configName" . | quote }}}}
- {{ include "odradek.nodesVolume" . }}
- {{ include "odradek.tokenVolume" . }}
- {name: tmp, emptyDir: {}}
{{- end }}
