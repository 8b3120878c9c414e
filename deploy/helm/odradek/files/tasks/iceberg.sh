#!/usr/bin/env bash
# Becomes an Iceberg worker. Its settings are in a file, because the other actions of kafka-iceberg.sh need them too.
set -euo pipefail
umask 077

# Prints $1 as a string of a JAAS configuration.
quote() {
  local text=${1//\\/\\\\}
  text=${text//\"/\\\"}
  text=${text//$'\n'/\\n}
  printf '"%s"' "${text//$'\r'/\\r}"
}
if [ -n "${WORKER_USER:-}" ]; then
  echo "org.apache.kafka.common.security.scram.ScramLoginModule required username=$(quote "$WORKER_USER") password=$(quote "$WORKER_PASSWORD");" > /dev/shm/jaas
fi
printenv WORKER_PROPERTIES > /tmp/worker.properties
exec /opt/odradek/bin/kafka-iceberg.sh --run --command-config /tmp/worker.properties
