# After examples/secure.yaml: the user and the topic of the rehearsal's load, and a name that no shell or template may interpret.
users:
  - name: admin
    password: {name: kafka-passwords, key: admin}
  - name: shop
    password: {name: kafka-passwords, key: shop}
    acls:
      - {resource: topic, name: orders, operations: [Read, Write, DescribeConfigs]}
      - {resource: group, name: shop-, prefix: true, operations: [Read]}
      - {resource: transactionalId, name: shop, operations: [Write]}
  - name: "o'neil $(id) \"{{ x }}\""
    password: {name: kafka-passwords, key: admin}
topics:
  - {name: orders, partitions: 6, replicas: 3, config: {retention.ms: 604800000}}
