# Values that templates get wrong easily, and those that no example uses.
image: {pullSecrets: ["123"]}
brokers: 12
controllers: 5
clusterId: "1234567890123456789012"
config:
  log.retention.ms: 604800000
  auto.create.topics.enable: false
  log.cleanup.policy: [compact, delete]
  min.insync.replicas: 1
  num.partitions: null
  ssl.principal.mapping.rules: |
    RULE:CN=(\w+)/$1/,
    DEFAULT
secretConfig:
  listener.name.internal.scram-sha-512.sasl.jaas.config: {name: logins, key: "yes"}
secretMounts: [a.b, "1"]
listeners: {bind: podIP}
networkPolicy: {extraPorts: [8080]}
safeToStopSeconds: 0
updateStrategy: OnDelete
podSecurityContext: {runAsUser: null, fsGroup: null}
podLabels: {team: "007", app.kubernetes.io/name: other}
podAnnotations: {note: "a: {{ b }} # c"}
priorityClassName: system-cluster-critical
affinity:
  nodeAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      nodeSelectorTerms:
        - matchExpressions: [{key: disk, operator: Exists}]
