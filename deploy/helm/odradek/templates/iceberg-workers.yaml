{{- if (.Values.icebergWorkers).enabled }}
{{- $own := .Values.icebergWorkers }}
{{- $name := print (include "odradek.name" .) "-iceberg" }}
{{- $selector := include "odradek.workerSelector" . | fromYaml }}
{{- $labels := merge dict $selector (include "odradek.labels" . | fromYaml) }}
{{- $variables := include "odradek.workerVariables" . }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- toYaml $labels | nindent 4 }}
spec:
  replicas: {{ if .Values.stopped }}0{{ else }}{{ $own.replicas }}{{ end }}
  selector:
    matchLabels: {{- toYaml $selector | nindent 6 }}
  template:
    metadata:
      labels: {{- merge dict $selector (.Values.podLabels | default dict) | toYaml | nindent 8 }}
      annotations:
        checksum/secrets: {{ include "odradek.secretChecksums" (set (omit . "variables") "variables" $variables) | quote }}
        {{- with .Values.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      serviceAccountName: {{ $own.serviceAccountName | default (include "odradek.name" .) | quote }}
      {{- include "odradek.podBasics" . | nindent 6 }}
      # A worker takes up to 28 s for its last commits.
      terminationGracePeriodSeconds: 35
      containers:
        - name: worker
          image: {{ include "odradek.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command: {{ include "odradek.task" (.Files.Get "files/tasks/iceberg.sh") }}
          env: {{- $variables | nindent 12 }}
          ports:
            - {name: metrics, containerPort: 9404}
          # No probe may depend on the cluster: with --wait, the Job that creates the workers' user runs only once they are ready.
          startupProbe:
            httpGet: {path: /health/live, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /health/live, port: metrics}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          terminationMessagePolicy: FallbackToLogsOnError
          resources: {{- toYaml $own.resources | nindent 12 }}
          securityContext: {{- toYaml .Values.securityContext | nindent 12 }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {{ include "odradek.tokenMount" . }}
            {{- if include "odradek.workerHasCa" . }}
            - {name: tls, mountPath: /etc/kafka/tls, readOnly: true}
            {{- end }}
            {{- range $i, $secret := $own.secretMounts }}
            - {name: secret-{{ $i }}, mountPath: /etc/kafka/secrets/{{ $secret }}, readOnly: true}
            {{- end }}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {{ include "odradek.tokenVolume" . }}
        {{- if include "odradek.workerHasCa" . }}
        - {name: tls, secret: {secretName: {{ quote .Values.tls.secretName }}, items: [{key: ca.crt, path: ca.crt}]}}
        {{- end }}
        {{- range $i, $secret := $own.secretMounts }}
        - {name: secret-{{ $i }}, secret: {secretName: {{ quote $secret }}}}
        {{- end }}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- toYaml $labels | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- toYaml $selector | nindent 6 }}
  policyTypes: [Ingress]
  ingress: {{- include "odradek.scraperRule" . | default "[]" | nindent 4 }}
{{- end }}
{{- if (.Values.serviceMonitor).enabled }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- toYaml $labels | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- toYaml $selector | nindent 4 }}
  ports:
    - {name: metrics, port: 9404, targetPort: metrics}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $name }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- merge dict $labels (.Values.serviceMonitor.labels | default dict) | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels: {{- toYaml $selector | nindent 6 }}
  endpoints:
    - port: metrics
      {{ include "odradek.scrapeAuthorization" . }}
      interval: {{ .Values.serviceMonitor.interval | default "15s" }}
      # Not the cluster's job, whose targets the shipped alerts and dashboards take for nodes.
      relabelings:
        - {action: replace, targetLabel: job, replacement: "iceberg/{{ .Release.Namespace }}/{{ include "odradek.name" . }}"}
{{- end }}
{{- end }}
