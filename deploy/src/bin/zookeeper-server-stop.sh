#!/usr/bin/env bash
# For tutorials of Kafka's ZooKeeper days: there is nothing to stop.
echo "ZooKeeper is not needed, so there is nothing to stop. To stop the nodes: bin/kafka-server-stop.sh"
