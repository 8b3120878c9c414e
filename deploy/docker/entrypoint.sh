#!/usr/bin/env bash
# Starts the image's node: writes its configuration, formats its directories if they are new, and becomes the node.
set -euo pipefail
# A container's first process gets only the signals that it handles. Bash first lets the current step end.
trap 'exit 0' TERM INT

. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/prepare.sh"

# Bitnami's ways to name JVM options and a JAAS file. configure.sh has checked that the former can be read.
if [ -r "${KAFKA_OPTS_FILE:-}" ]; then KAFKA_OPTS=$(tr -d '\r' < "$KAFKA_OPTS_FILE"); export KAFKA_OPTS; fi
for jaas in {"${KAFKA_MOUNTED_CONF_DIR:-/bitnami/kafka/config}",/opt/bitnami/kafka/config}/kafka_jaas.conf; do
  if [ -e "$jaas" ]; then export KAFKA_OPTS="${KAFKA_OPTS:-} -Djava.security.auth.login.config=$jaas"; break; fi
done

# A Service called jmx or kafka-jmx puts an address into these.
port=${KAFKA_JMX_PORT:-${JMX_PORT:-}}
unset JMX_PORT
"$here/format.sh" "$config"

if [[ $port =~ ^[0-9]+$ ]]; then export JMX_PORT=$port; fi
if [ -n "${KAFKA_JMX_HOSTNAME:-}" ]; then export KAFKA_JMX_OPTS="${KAFKA_JMX_OPTS:-} -Djava.rmi.server.hostname=$KAFKA_JMX_HOSTNAME"; fi
# Here the console is the log, unless somebody mounted a configuration where one of the images looks for it.
export ODRADEK_LOG_CONFIGURATION=log4j2-console.xml
if [[ ${KAFKA_LOG4J_OPTS:-} != *onfiguration* ]]; then
  for mounted in {/mnt/shared/config,"${KAFKA_MOUNTED_CONF_DIR:-/bitnami/kafka/config}",/opt/bitnami/kafka/config,/opt/kafka/config,/etc/kafka}/{log4j2.{yaml,properties,xml},log4j.properties}; do
    if [ -e "$mounted" ]; then export KAFKA_LOG4J_OPTS="${KAFKA_LOG4J_OPTS:-} -Dlog4j2.configurationFile=$mounted"; break; fi
  done
fi
# Kubernetes shows every other status as an error.
export KAFKA_OPTS="-Dodradek.exit.zero.on.stop=true ${KAFKA_OPTS:-}"
read -ra flags <<< "${KAFKA_EXTRA_FLAGS:-}"
exec "$home/bin/kafka-server-start.sh" "$config" "${flags[@]}"
