apiVersion: v2
name: odradek
description: A Kafka-compatible cluster of brokers and controllers
type: application
version: 0.6.0-SNAPSHOT
appVersion: 0.6.0-SNAPSHOT
kubeVersion: ">=1.28.0-0"
keywords: [kafka]
