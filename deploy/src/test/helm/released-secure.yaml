# A secure cluster with a keystore of its own and a user that is created by formatting.
listeners:
  client: {protocol: SASL_SSL}
  controller: {protocol: SSL}
  internal: {protocol: SSL}
  external:
    host: kafka-{id}.example.com
    annotations:
      external-dns.alpha.kubernetes.io/hostname: kafka-{id}.example.com
    sourceRanges: [192.0.2.0/24]
secretMounts: [kafka-tls]
secretConfig:
  ssl.keystore.password: {name: kafka-passwords, key: keystore}
config:
  ssl.keystore.type: PKCS12
  ssl.keystore.location: /etc/kafka/secrets/kafka-tls/keystore.p12
  ssl.truststore.type: PEM
  ssl.truststore.location: /etc/kafka/secrets/kafka-tls/ca.crt
  listener.name.internal.ssl.client.auth: required
  sasl.enabled.mechanisms: [SCRAM-SHA-512]
  authorizer.class.name: org.apache.kafka.metadata.authorizer.StandardAuthorizer
  super.users: User:admin
env:
  - name: ADMIN_PASSWORD
    valueFrom: {secretKeyRef: {name: kafka-passwords, key: admin}}
  - name: STORAGE_FORMAT_ARGS
    value: --add-scram SCRAM-SHA-512=[name=admin,password=$(ADMIN_PASSWORD)]
