#!/usr/bin/env bash
# create-topics.sh CONFIG: creates the topics of KAFKA_CREATE_TOPICS that are not there, once the node serves; each is
# name:partitions:replicas or name:partitions:replicas:cleanup.policy. Runs beside the node.
set -euo pipefail

# The node's own options are not for the commands.
unset KAFKA_HEAP_OPTS KAFKA_OPTS KAFKA_JMX_OPTS KAFKA_JVM_PERFORMANCE_OPTS KAFKA_LOG4J_OPTS
server=$(sed -n 's#^listeners=.*TOPICS://\([^,]*\).*#\1#p' "$1")
topics() { "$(dirname "${BASH_SOURCE[0]}")/../bin/kafka-topics.sh" --bootstrap-server "$server" "$@"; }

# Any of the letters may separate topics, and so may a new line.
list=${KAFKA_CREATE_TOPICS//["${KAFKA_CREATE_TOPICS_SEPARATOR:-,}"]/$'\n'}

create_missing() {
  local there name partitions replicas policy missing=no
  there=$(topics --list) || return
  while IFS=: read -r name partitions replicas policy; do
    if [ -z "$name" ] || grep -qxF "$name" <<< "$there"; then continue; fi
    topics --create --if-not-exists --topic "$name" ${partitions:+--partitions "$partitions"} ${replicas:+--replication-factor "$replicas"} \
      ${policy:+--config "cleanup.policy=$policy"} || missing=yes
  done <<< "${list//[ $'\t\r']/}"
  [ $missing = no ]
}

until (: < "/dev/tcp/${server/://}") 2> /dev/null; do sleep 0.2; done
# Replicas may be wanted on brokers that start later.
for pause in 1 2 4 8 15 30 30 30 30 0; do
  if create_missing; then exit; fi
  sleep $pause
done
echo "Failed to create some topics of KAFKA_CREATE_TOPICS; see the errors above." >&2
