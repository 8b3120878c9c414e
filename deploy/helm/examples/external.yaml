# Goes after secure.yaml. Clients outside Kubernetes connect to kafka.example.com:9095, and the certificate needs that name and those of the brokers.
listeners:
  external:
    host: kafka-{id}.example.com
    annotations:
      external-dns.alpha.kubernetes.io/hostname: kafka-{id}.example.com
    sourceRanges: [192.0.2.0/24]
    bootstrap:
      enabled: true
      annotations:
        external-dns.alpha.kubernetes.io/hostname: kafka.example.com
