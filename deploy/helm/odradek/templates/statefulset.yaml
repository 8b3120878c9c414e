{{- include "odradek.refusals" . }}
{{- $name := include "odradek.name" . }}
{{- $asksForZone := eq (include "odradek.rackFrom" .) "node" -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ quote $name }}
  {{- include "odradek.metadata" . | nindent 2 }}
spec:
  replicas: {{ .Values.brokers }}
  serviceName: {{ $name }}-nodes
  # No pod gets ready without a majority of controllers, so all start at once. Updates still go one by one.
  podManagementPolicy: Parallel
  updateStrategy: {type: {{ .Values.updateStrategy }}}
  selector:
    matchLabels: {{- include "odradek.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- merge (include "odradek.selector" . | fromYaml) (.Values.podLabels | default dict) | toYaml | nindent 8 }}
      annotations:
        checksum/config: {{ include "odradek.files" . | sha256sum | quote }}
        kubectl.kubernetes.io/default-container: odradek
        {{- with .Values.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      serviceAccountName: {{ quote $name }}
      automountServiceAccountToken: false
      enableServiceLinks: false
      # The safe-to-stop wait, its last check, and 30 s for the controlled shutdown.
      terminationGracePeriodSeconds: {{ add .Values.safeToStopSeconds 45 }}
      securityContext: {{- toYaml .Values.podSecurityContext | nindent 8 }}
      {{- range $key, $value := pick .Values "nodeSelector" "tolerations" "priorityClassName" }}
      {{- if $value }}{{ dict $key $value | toYaml | nindent 6 }}{{ end }}
      {{- end }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ quote . }}
        {{- end }}
      {{- end }}
      affinity: {{- merge (deepCopy (.Values.affinity | default dict)) (include "odradek.controllersApart" . | fromYaml) | toYaml | nindent 8 }}
      topologySpreadConstraints:
        {{- range $label, $how := dict "topology.kubernetes.io/zone" .Values.spread.zones "kubernetes.io/hostname" .Values.spread.hosts }}
        - topologyKey: {{ $label }}
          maxSkew: 1
          whenUnsatisfiable: {{ eq $how "required" | ternary "DoNotSchedule" "ScheduleAnyway" }}
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {{- include "odradek.selector" $ | nindent 14 }}
        {{- end }}
      {{- if $asksForZone }}
      initContainers:
        - {{ include "odradek.zoneContainer" . | indent 10 | trim }}
      {{- end }}
      containers:
        - {{ include "odradek.nodeContainer" . | indent 10 | trim }}
      volumes:
        - {name: config, configMap: {name: {{ quote $name }}}}
        - {name: tmp, emptyDir: {}}
        {{- range $i, $secret := .Values.secretMounts }}
        - {name: secret-{{ $i }}, secret: {secretName: {{ quote $secret }}}}
        {{- end }}
        {{- if $asksForZone }}
        - name: api
          projected:
            sources:
              - serviceAccountToken: {path: token, expirationSeconds: 600}
              - configMap: {name: kube-root-ca.crt}
        {{- end }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        annotations: {{- include "odradek.identity" . | nindent 10 }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ .Values.storage.size }}}
