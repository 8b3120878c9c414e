#!/usr/bin/env bash
set -euo pipefail
bin=${BASH_SOURCE[0]%/*}; [ -r "$bin/odradek-env.sh" ] || bin=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
# shellcheck source=/dev/null
. "$bin/odradek-env.sh"

jars=
for jar in "$ODRADEK_HOME"/libs/{iceberg,schemas,s3}/*.jar "$ODRADEK_HOME"/libs/{protobuf-java,micrometer,prometheus}-*.jar; do
  case ${jar##*/} in slf4j-* | odradek-log-storage-s3-* | odradek-http-* | jetty-* | grpc-*) ;; *) jars+=:$jar ;; esac
done
CLASSPATH=${jars#:}${CLASSPATH:+:$CLASSPATH}

log=-Dorg.slf4j.simpleLogger
options='--sun-misc-unsafe-memory-access=allow -XX:+ExitOnOutOfMemoryError'
for library in hadoop iceberg parquet; do options+=" $log.log.org.apache.$library=error"; done
case " $* " in *' --run '*)
  KAFKA_HEAP_OPTS=${KAFKA_HEAP_OPTS:--Xmx1g}
  options+=" $log.log.io.odradek.iceberg=info $log.showThreadName=false $log.showShortLogName=true"
  # All tables read their manifests on these threads, which wait for the store and between retries. The default is one for each core.
  options+=' -Diceberg.worker.num-threads=16'
  # It would log an error for each poll that PollBudget ends.
  options+=" $log.log.org.apache.kafka.clients.consumer.internals.CompletedFetch=off"
  options+=" $log.showDateTime=true $log.dateTimeFormat=yyyy-MM-dd'T'HH:mm:ss.SSSXXX" ;;
esac
KAFKA_OPTS="$options ${KAFKA_OPTS:-}"
run_tool io.odradek.iceberg.runtime.IcebergCommand "$@"
