# Six brokers in three zones, on dedicated Kubernetes nodes. Consumers with client.rack fetch from their own zone.
brokers: 6
spread: {zones: required, hosts: required}
nodeSelector: {workload: kafka}
tolerations:
  - {key: workload, value: kafka, effect: NoSchedule}
heap: 2g
resources:
  requests: {cpu: "4", memory: 16Gi}
  limits: {memory: 16Gi}
storage: {size: 1Ti, className: ssd}
config:
  replica.selector.class: org.apache.kafka.common.replica.RackAwareReplicaSelector
  auto.create.topics.enable: false
  log.retention.ms: 259200000
