# Goes after secure.yaml and tiered.yaml: Iceberg tables in the cluster's bucket, written by two workers. The Secret kafka-passwords needs the key iceberg.
# Without security, leave out `user` and `users`.
schemaRegistry: {enabled: true}
icebergCatalog: {enabled: true}
icebergWorkers:
  enabled: true
  replicas: 2
  user: iceberg
users:
  - name: admin
    password: {name: kafka-passwords, key: admin}
  - name: iceberg
    password: {name: kafka-passwords, key: iceberg}
    acls:
      # Read includes the subjects TOPIC-key and TOPIC-value. Any other needs Read on the topic subject:NAME.
      - {resource: topic, name: orders, operations: [Read, Alter]}
      - {resource: group, name: odradek-iceberg, operations: [Read]}
topics:
  - {name: orders, partitions: 12, replicas: 3, config: {iceberg.mode: value_schema_id_prefix}}
