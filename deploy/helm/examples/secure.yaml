# Nodes authenticate each other by certificate, and clients use SCRAM over TLS. docs/operate/kubernetes-security.md shows how to create the two Secrets:
#
#   kafka-tls        tls.crt and tls.key: a certificate with the subject CN=kafka, for servers and clients, and with the names
#                    *.RELEASE-nodes.NAMESPACE.svc.cluster.local and RELEASE.NAMESPACE.svc.cluster.local; ca.crt: the CA certificate
#   kafka-passwords  admin: the administrator's password
listeners:
  client: {protocol: SASL_SSL}
  controller: {protocol: SSL}
  internal: {protocol: SSL}
tls: {secretName: kafka-tls}
config:
  sasl.enabled.mechanisms: [SCRAM-SHA-512]
  authorizer.class.name: org.apache.kafka.metadata.authorizer.StandardAuthorizer
  # The chart creates users and topics with the nodes' certificate.
  super.users: User:admin;User:CN=kafka
users:
  - name: admin
    password: {name: kafka-passwords, key: admin}
