#!/usr/bin/env bash
# zookeeper-server-start.sh [-daemon] zookeeper.properties
# For tutorials of Kafka's ZooKeeper days: there is nothing to start.
echo "ZooKeeper is not needed: the controllers store the cluster metadata. Next: bin/kafka-server-start.sh config/server.properties"
