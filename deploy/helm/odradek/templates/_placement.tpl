{{/*
An even spread of all pods may still put two of three controllers into one zone. So pods avoid the zones and hosts of controllers. Once each has one,
that favours none.
*/}}
{{- define "odradek.controllersApart" -}}
podAntiAffinity:
  preferredDuringSchedulingIgnoredDuringExecution:
    {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
    - weight: 100
      podAffinityTerm:
        topologyKey: {{ . }}
        labelSelector:
          matchLabels: {{- include "odradek.roleSelector" $ | nindent 12 }}
          matchExpressions:
            - {key: apps.kubernetes.io/pod-index, operator: In, values: {{ until (int $.Values.controllers) | toStrings | toJson }}}
    {{- end }}
{{- end }}
