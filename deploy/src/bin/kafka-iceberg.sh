#!/usr/bin/env bash
set -euo pipefail
bin=${BASH_SOURCE[0]%/*}; [ -r "$bin/odradek-env.sh" ] || bin=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
# shellcheck source=/dev/null
. "$bin/odradek-env.sh"

jars=
for jar in "$ODRADEK_HOME"/libs/{iceberg,schemas,s3}/*.jar "$ODRADEK_HOME"/libs/{odradek-config,protobuf-java,micrometer,prometheus}-*.jar; do
  case ${jar##*/} in slf4j-* | odradek-log-storage-s3-* | odradek-http-* | jetty-* | grpc-*) ;; *) jars+=:$jar ;; esac
done
CLASSPATH=${jars#:}${CLASSPATH:+:$CLASSPATH}

options=(--sun-misc-unsafe-memory-access=allow -XX:+ExitOnOutOfMemoryError -Dorg.slf4j.simpleLogger.log.org.apache.{hadoop,iceberg,parquet}"=error")
case " $* " in *' --run '*)
  KAFKA_HEAP_OPTS=${KAFKA_HEAP_OPTS:--Xmx1g}
  options+=(-Dorg.slf4j.simpleLogger.{log.io.odradek.iceberg=info,showDateTime=true,showThreadName=false,showShortLogName=true}
    "-Dorg.slf4j.simpleLogger.dateTimeFormat=yyyy-MM-dd'T'HH:mm:ss.SSSXXX") ;;
esac
KAFKA_OPTS="${options[*]} ${KAFKA_OPTS:-}"
run_tool io.odradek.iceberg.runtime.IcebergCommand "$@"
