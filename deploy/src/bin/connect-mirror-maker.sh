#!/usr/bin/env bash
# Apache's MirrorMaker 2, in the release that can talk to the clusters of the configuration.
set -euo pipefail
bin=${BASH_SOURCE[0]%/*}; [ -r "$bin/odradek-env.sh" ] || bin=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")"); . "$bin/odradek-env.sh"
. "$ODRADEK_HOME/bin/odradek-connect.sh"

# Heap, log and JMX are meant for the worker.
checked=$(KAFKA_HEAP_OPTS='' KAFKA_LOG4J_OPTS='' JMX_PORT='' run_tool io.odradek.tools.mirror.MirrorMakerStart "$@") || exit
# The JVM may have printed lines of its own; without ours, it is the help or the version.
checked=$'\n'$checked
[[ $checked = *$'\nmirror-maker '* ]] || { echo "${checked#?}"; exit; }
checked=${checked#*$'\nmirror-maker '}
read -r release daemon targets <<< "$checked"

jars="$ODRADEK_HOME/libs/connect/*"
if [ "$release" = old ]; then
  jars="$ODRADEK_HOME/libs/mirror-3.9/*"
  for jar in "$ODRADEK_HOME"/libs/connect/{log4j,slf4j,zstd,lz4,snappy,snakeyaml,jackson}-*.jar; do
    [[ ${jar##*/} = *jakarta* ]] || jars+=:$jar
  done
fi
# For raise.max.message.bytes.enabled.
if [[ $checked = *io.odradek.* ]]; then
  for jar in "$ODRADEK_HOME"/libs/odradek-{tools,log-storage}-*.jar; do jars+=:$jar; done
fi
# The configuration has passwords, so it goes into no file that has a name.
exec 3<<< "${checked#*$'\n'}"
# shellcheck disable=SC2086
start_worker mirrorMaker "$daemon" "$jars" org.apache.kafka.connect.mirror.MirrorMaker /dev/fd/3 ${targets:+--clusters $targets}
