# shellcheck shell=bash
# Sourced by the connect-*.sh scripts after odradek-env.sh: runs a Kafka Connect worker of Apache's, with its own libraries in libs/connect.

# Says which parts of plugin.path in file $1 are not there; the worker tells of it by a page of stack traces.
check_plugin_path() {
  local places place
  IFS=, read -ra places <<< "$(property "$1" plugin.path)"
  for place in ${places[@]+"${places[@]}"}; do
    place=${place#"${place%%[![:space:]]*}"}; place=${place%"${place##*[![:space:]]}"}
    # A reference to another value is not a path yet.
    # shellcheck disable=SC2016
    case $place in
      ''|*'${'*) ;;
      connect-file-*.jar|*/connect-file-*.jar) ;; # They are always found.
      *) [ -e "$place" ] || echo "plugin.path in $1 contains $place, which does not exist; no connectors are loaded from it." >&2 ;;
    esac
  done
}

# run_worker CLASS NAME USAGE [-daemon] FILE...: becomes the worker with main class CLASS, or leaves it running as NAME.
run_worker() {
  local class=$1 name=$2 usage=$3 daemon=no file jar own=
  shift 3
  if [ "${1:-}" = -daemon ]; then daemon=yes; shift; fi
  case ${1:-} in
    -h|--help) echo "$usage"; exit 0 ;;
    '') echo "$usage" >&2; exit 1 ;;
  esac
  for file in "$@"; do
    [ -r "$file" ] || die "The configuration file $file does not exist or is not readable."
  done
  check_plugin_path "$1"
  for jar in "$ODRADEK_HOME"/libs/connect-file-*.jar; do own=$own:$jar; done
  start_worker "$name" "$daemon" "$ODRADEK_HOME/libs/connect/*$own" "$class" "$@"
}

# start_worker NAME DAEMON JARS CLASS ARGUMENT...: the same, once the arguments are checked; DAEMON is yes or no.
start_worker() {
  local name=$1 daemon=$2 jars=$3 class=$4 java logs
  shift 4
  java=$(find_java) || exit 1
  find_logs worker
  # Options are lists of words.
  # shellcheck disable=SC2046,SC2206,SC2207
  local command=("$java" ${KAFKA_HEAP_OPTS:--Xms64m -Xmx2g} ${KAFKA_JVM_PERFORMANCE_OPTS:--XX:+UseSerialGC -Djava.awt.headless=true}
    --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow $(jmx_options "$java") ${KAFKA_JMX_OPTS:-}
    -Dkafka.logs.dir="$logs" ${KAFKA_LOG4J_OPTS:-"-Dlog4j2.configurationFile=$ODRADEK_HOME/config/connect-log4j2.xml"} ${KAFKA_OPTS:-} ${EXTRA_ARGS:+$(extra_properties)}
    -cp "$jars${CLASSPATH:+:$CLASSPATH}" "$class" "$@")
  if [ "$daemon" = yes ]; then
    # Nothing rotates this file, so it does not repeat connect.log.
    command=("$java" -Dodradek.console.level=off "${command[@]:1}")
    (trap '' HUP INT QUIT; exec "${command[@]}") > "$logs/$name.out" 2>&1 < /dev/null &
  else
    exec "${command[@]}"
  fi
}
