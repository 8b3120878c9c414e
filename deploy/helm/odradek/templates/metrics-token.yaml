{{- /* Nodes and workers read it for each request, so a renderer that cannot look it up may replace it without a restart. */}}
{{- $name := print (include "odradek.name" .) "-metrics" }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  {{- include "odradek.metadata" . | nindent 2 }}
data:
  token: {{ ((lookup "v1" "Secret" .Release.Namespace $name).data).token | default (randAlphaNum 40 | b64enc) | quote }}
