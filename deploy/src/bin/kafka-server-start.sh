#!/usr/bin/env bash
# kafka-server-start.sh [-daemon] server.properties [--override key=value]...
# Becomes the node: this process turns into the JVM. With -daemon it leaves the node behind and returns, with 1 if the node does not run.
set -euo pipefail
# A container's first process gets only the signals that it handles.
if [ $$ = 1 ]; then trap 'exit 0' TERM INT; fi
bin=${BASH_SOURCE[0]%/*}; [ -r "$bin/odradek-env.sh" ] || bin=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")"); . "$bin/odradek-env.sh"

usage() { echo "USAGE: $0 [-daemon] server.properties [--override property=value]*"; }

daemon=no
if [ "${1:-}" = -daemon ]; then daemon=yes; shift; fi
case ${1:-} in
  -h|--help) usage; exit 0 ;;
  --version) run_tool io.odradek.tools.storage.StorageCommand --version ;;
  '') usage >&2; exit 1 ;;
  -*) echo "The first argument must be the configuration file, not '$1'." >&2; usage >&2; exit 1 ;;
esac
[ -r "$1" ] || die "The configuration file $1 does not exist or is not readable."
# Absolute, so that kafka-server-stop.sh can look into it.
case $1 in /*) config=$1 ;; *) config=$PWD/$1 ;; esac; shift

log_format=${ODRADEK_LOG_FORMAT:-}
log_format=${log_format//[[:space:]]/}
case ${log_format:-text} in
  [Tt][Ee][Xx][Tt]|[Jj][Ss][Oo][Nn]) ;;
  *) die "ODRADEK_LOG_FORMAT is '$log_format': it must be text or json." ;;
esac

# Only the tutorial's node becomes a new cluster by itself. Any other empty directory may be a disk that is not mounted, and another
# controller's address means that there are other nodes.
tutorial_dir=/tmp/odradek-combined-logs
is_new_tutorial_node() {
  [ "$(property "$config" format.new.node)" = true ] && [ "$(property "$config" log.dirs)" = "$tutorial_dir" ] \
    && ! [ -L "$tutorial_dir" ] && [ -z "$(property "$config" metadata.log.dir)$(ls -A "$tutorial_dir" 2> /dev/null)" ] \
    && [[ $(property "$config" controller.quorum.bootstrap.servers) =~ ^(localhost|127\.0\.0\.1):[0-9]+$ ]]
}
if [ $# = 0 ] && is_new_tutorial_node; then
  id=$(head -c 16 /dev/urandom | base64 | tr -d '=' | tr '+/' 'Aa')
  "$ODRADEK_HOME/bin/kafka-storage.sh" format --standalone --new-node -t "$id" -c "$config" || exit 1
fi

java=$(find_java) || exit 1
speak_english
find_logs node

# The serial collector stops a node for seconds when it has more than a gigabyte to go through.
large_heap='-Xmx(([2-9]|[1-9][0-9]+)[gG]|([2-9][0-9]{3}|[1-9][0-9]{4,})[mM])( |$)'
g1='-XX:+UseG1GC -XX:MaxGCPauseMillis=20'
# The default heap leaves as much again for direct memory, and 1 GiB for the rest of the JVM. G1 costs an idle node 40 MiB, so it is the
# default only where that is negligible. The serial collector frees its old generation only when that is full, so it gets survivor spaces
# that hold 10,000 waiting fetches until they complete.
heap_options='-Xm[nsx]|-XX:(Max|Min|Initial)HeapSize|-XX:((Max)?NewSize|NewRatio|SurvivorRatio)'
if [ -n "${KAFKA_HEAP_OPTS:-}" ]; then
  heap=$KAFKA_HEAP_OPTS
  if [ -n "$collector" ] && [[ $heap =~ $large_heap ]]; then collector=$g1; fi
else
  default_heap ''
  heap="-Xms32m -Xmx$REPLY"
  other_jvm_options
  if [[ $heap == *-Xmx4g ]]; then
    collector=${collector:+$g1}
  elif [ -n "$collector" ] && ! [[ $REPLY =~ $heap_options ]]; then
    collector+=' -Xms56m -Xmn42m -XX:SurvivorRatio=1 -XX:TargetSurvivorRatio=100 -XX:MaxTenuringThreshold=2'
  fi
fi

# Serial collection and small objects: a node's data lives outside the heap, and little is allocated per request. Classes get the room
# they need at once: growing it step by step costs a full collection each.
# Method handles for the few reflective calls, most of them Log4j's, would be compiled at every start.
# Options of older Javas, as configurations of old carry them, are no reason not to start.
# Netty's search for lost buffers costs some percent; KAFKA_OPTS=-Dio.netty.leakDetection.level=simple brings it back, as tests do.
# A node's time is spread over thousands of small methods. With less inlining, compiling them takes half as long, and they are as fast. So
# those that the short training of the AOT cache did not find hot need not wait 250 times as long as usual for the better compiler.
compilers='-XX:MaxInlineLevel=9 -XX:FreqInlineSize=100 -XX:InlineSmallCode=800 -XX:+UnlockDiagnosticVMOptions -XX:Tier0ProfileDelayFactor=10 -XX:Tier2ProfileDelayFactor=10'
performance=${KAFKA_JVM_PERFORMANCE_OPTS:-$collector $compilers -XX:+UseCompactObjectHeaders -XX:MetaspaceSize=96m -XX:-UsePerfData -Djava.awt.headless=true -Djdk.reflect.useNativeAccessorOnly=true -Dio.netty.leakDetection.level=disabled}
find_aot server
log_file=$ODRADEK_HOME/config/${ODRADEK_LOG_CONFIGURATION:-log4j2.xml}
case ${log_format:-text} in [Jj][Ss][Oo][Nn]) log_file=${log_file%.xml}-json.xml ;; esac
find_log_configuration '' "$log_file" odradek-tools
# The JSON layout is on the class path only if a configuration may use it, because Log4j loads all its plug-ins at startup.
if [ -n "$log_jars" ] || { [ -r "$log_file" ] && [[ $(< "$log_file") == *JsonTemplateLayout* ]]; }; then
  for jar in "$ODRADEK_HOME"/libs/log4j-layout-template-json-*.jar; do log_jars+=:$jar; done
fi
# The JVM reads one such file, and the operator's may restrict TLS.
security_properties=(-Djava.security.properties="$ODRADEK_HOME/config/names.security")
other_jvm_options
if [[ "$REPLY ${KAFKA_JMX_OPTS:-}" == *-Djava.security.properties=* ]]; then security_properties=(); fi
# Options are lists of words.
# shellcheck disable=SC2046,SC2206,SC2207
command=("$java" $heap $performance -XX:+ExitOnOutOfMemoryError
  "-XX:OnOutOfMemoryError=echo 'This node is exiting because its heap is exhausted: raise -Xmx in KAFKA_HEAP_OPTS.' | tee -a '$logs/server.log'"
  -XX:+IgnoreUnrecognizedVMOptions --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
  $(management_module "$java") ${aot_options[@]+"${aot_options[@]}"} ${KAFKA_GC_LOG_OPTS:-} $(jmx_options "$java") ${KAFKA_JMX_OPTS:-}
  ${security_properties[@]+"${security_properties[@]}"} -Dodradek.home="$ODRADEK_HOME" -Dkafka.logs.dir="$logs" ${log_options[@]+"${log_options[@]}"} ${KAFKA_OPTS:-} ${EXTRA_ARGS:+$(extra_properties)}
  -cp "$(server_class_path)$log_jars" io.odradek.broker.app.Main "$config" "$@")

[ "$daemon" = yes ] || exec "${command[@]}"

out=$logs/kafkaServer.out
: > "$out" # The node may be slower to open it than we are to look, and an earlier one has told there that it started.
# In a subshell, exec would restore the INT and QUIT that a background job ignores.
(trap '' HUP INT QUIT; exec "${command[@]}") > "$out" 2>&1 < /dev/null &
node=$!
# It returns once the node has found nothing wrong, and then gives the cluster a moment: other nodes may not be there yet.
patience=300
while [ $patience -gt 0 ] && ! grep -q 'Kafka Server started' "$out"; do
  if ! kill -0 $node 2> /dev/null; then
    tail -n 20 "$out" >&2
    die "The node exited during startup; see $out for its full output."
  fi
  if [ $patience -gt 20 ] && grep -q 'runs and joins its cluster' "$out"; then patience=20; fi
  patience=$((patience - 1))
  sleep 0.1
done
# Nobody looks into that file while all is well.
grep '^The log configuration' "$out" >&2 || true
