{{/* The pod template of the brokers, or of the dedicated controllers. */}}
{{- define "odradek.pod" -}}
{{- $asksForZone := and (eq (include "odradek.rackFrom" .) "node") (not .isController) -}}
metadata:
  labels: {{- merge (include "odradek.roleSelector" . | fromYaml) (.Values.podLabels | default dict) | toYaml | nindent 4 }}
  annotations:
    checksum/config: {{ include "odradek.files" . | sha256sum | quote }}
    checksum/secrets: {{ include "odradek.secretChecksums" . | quote }}
    kubectl.kubernetes.io/default-container: odradek
    {{- with .Values.podAnnotations }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  serviceAccountName: {{ include "odradek.name" . | quote }}
  {{- include "odradek.podBasics" . | nindent 2 }}
  # The safe-to-stop wait, its last check, and 30 s for the controlled shutdown.
  terminationGracePeriodSeconds: {{ add .Values.safeToStopSeconds 45 }}
  {{- $affinity := deepCopy (.Values.affinity | default dict) }}
  {{- if or .isController (not (.Values.dedicatedControllers).enabled) }}
  {{- $affinity = merge $affinity (include "odradek.controllersApart" . | fromYaml) }}
  {{- end }}
  affinity: {{- toYaml $affinity | nindent 4 }}
  topologySpreadConstraints:
    {{- range $label, $how := dict "topology.kubernetes.io/zone" .Values.spread.zones "kubernetes.io/hostname" .Values.spread.hosts }}
    - topologyKey: {{ $label }}
      maxSkew: 1
      whenUnsatisfiable: {{ eq $how "required" | ternary "DoNotSchedule" "ScheduleAnyway" }}
      nodeTaintsPolicy: Honor
      labelSelector:
        matchLabels: {{- include "odradek.roleSelector" $ | nindent 10 }}
    {{- end }}
  {{- if $asksForZone }}
  initContainers:
    - {{ include "odradek.zoneContainer" . | indent 6 | trim }}
  {{- end }}
  containers:
    - {{ include "odradek.nodeContainer" . | indent 6 | trim }}
  volumes:
    - {{ include "odradek.nodesVolume" . }}
    - {{ include "odradek.tokenVolume" . }}
    {{- include "odradek.settingsVolumes" . | nindent 4 }}
    {{- if $asksForZone }}
    - name: api
      projected:
        sources:
          - serviceAccountToken: {path: token, expirationSeconds: 600}
          - configMap: {name: kube-root-ca.crt}
    {{- end }}
{{- end }}

{{/* Optional, because a hook can run before the ConfigMap is created. */}}
{{- define "odradek.nodesVolume" -}}
{name: nodes, configMap: {name: {{ include "odradek.name" . }}-nodes, optional: true}}
{{- end }}

{{/* What the pods of nodes and of Jobs have in common. */}}
{{- define "odradek.podBasics" -}}
automountServiceAccountToken: false
enableServiceLinks: false
securityContext: {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- range $key, $value := pick .Values "nodeSelector" "tolerations" "priorityClassName" }}
{{- if $value }}{{ dict $key $value | toYaml | nindent 0 }}{{ end }}
{{- end }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- end }}
