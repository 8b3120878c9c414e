#!/usr/bin/env bash
# kafka-run-class.sh [-daemon] [-name NAME] [-loggc] [JVM options] CLASS [arguments]
# Runs what a class of Apache Kafka's stands for, under any name it has had, and any other class on the class path as it is.
set -euo pipefail
bin=${BASH_SOURCE[0]%/*}; [ -r "$bin/odradek-env.sh" ] || bin=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")"); . "$bin/odradek-env.sh"

usage() { echo "USAGE: $0 [-daemon] [-name servicename] [-loggc] classname [opts]"; }

# Apache's classes without their packages, which have changed with the years, and ours.
tools=(
  AclCommand=acls.AclsCommand
  BrokerApiVersionsCommand=cluster.BrokerApiVersionsCommand
  ClusterTool=cluster.ClusterCommand
  ConfigCommand=configs.ConfigsCommand
  ConsoleConsumer=console.ConsoleConsumerCommand
  ConsoleProducer=console.ConsoleProducerCommand
  ConsoleShareConsumer=console.ConsoleShareConsumerCommand
  ConsumerGroupCommand=groups.ConsumerGroupsCommand
  ConsumerPerformance=perf.ConsumerPerfCommand
  DelegationTokenCommand=tokens.DelegationTokensCommand
  DeleteRecordsCommand=cluster.DeleteRecordsCommand
  DumpLogSegments=log.DumpLogCommand
  EndToEndLatency=perf.EndToEndLatencyCommand
  FeatureCommand=storage.FeaturesCommand
  GetOffsetShell=cluster.GetOffsetsCommand
  GroupsCommand=groups.GroupsCommand
  LeaderElectionCommand=partitions.LeaderElectionCommand
  LogDirsCommand=partitions.LogDirsCommand
  MetadataQuorumCommand=cluster.MetadataQuorumCommand
  ProducerPerformance=perf.ProducerPerfCommand
  ReassignPartitionsCommand=partitions.ReassignPartitionsCommand
  ShareConsumerPerformance=perf.ShareConsumerPerfCommand
  ShareGroupCommand=groups.ShareGroupsCommand
  StorageTool=storage.StorageCommand
  StreamsGroupCommand=groups.StreamsGroupsCommand
  StreamsResetter=groups.ApplicationResetCommand
  TopicCommand=topics.TopicsCommand
  TransactionsCommand=transactions.TransactionsCommand
  VerifiableConsumer=verifiable.VerifiableConsumerCommand
  VerifiableProducer=verifiable.VerifiableProducerCommand
)

# Classes that are gone, and what does their work.
successors=(
  ConsumerOffsetChecker='kafka-consumer-groups.sh --describe --group GROUP'
  ExportZkOffsets='kafka-consumer-groups.sh --reset-offsets --to-current --export'
  ImportZkOffsets='kafka-consumer-groups.sh --reset-offsets --from-file FILE --execute'
  JmxTool='curl http://HOST:PORT/metrics, with the address in metrics.listener of the configuration'
  MirrorMaker='connect-mirror-maker.sh'
  PreferredReplicaLeaderElectionCommand='kafka-leader-election.sh --election-type preferred'
  QuorumPeerMain='kafka-server-start.sh: the nodes need no ZooKeeper'
  SimpleConsumerShell='kafka-console-consumer.sh --partition N'
  UpdateOffsetsInZK='kafka-consumer-groups.sh --reset-offsets'
)

# lookup KEY KEY=VALUE...: sets REPLY to the key's value, or to nothing. Bash 3.2 has no associative arrays.
lookup() {
  local entry
  REPLY=
  for entry in "${@:2}"; do
    if [ "${entry%%=*}" = "$1" ]; then REPLY=${entry#*=}; fi
  done
}

# What is left of a class's name when it is written from memory.
gist() { local name; name=$(LC_ALL=C tr '[:upper:]' '[:lower:]' <<< "${1##*.}"); name=${name%command}; name=${name%tool}; name=${name%shell}; echo "${name//s/}"; }

# One sentence about class $1, which does not exist.
explain() {
  local tool script advice wanted
  lookup "${1##*.}" "${successors[@]}"
  advice=$REPLY wanted=$(gist "$1")
  for tool in "${tools[@]}"; do
    if [ -z "$advice" ] && [ "$(gist "${tool%%=*}")" = "$wanted" ]; then
      script=$(grep -l "run_tool io.odradek.tools.${tool#*=} " "$ODRADEK_HOME"/bin/*.sh | head -n 1) || true
      advice=${script##*/}
    fi
  done
  if [ -n "$advice" ]; then die "There is no class $1; use $advice"; fi
  die "There is no class $1 on the class path; the commands are $ODRADEK_HOME/bin/kafka-*.sh, and you can add your own jars and class directories to CLASSPATH."
}

# Whether the class path has class $1. What else may be wrong with it Java says itself.
exists() {
  local java said; java=$(find_java) || exit 1
  said=$("$java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$(tools_class_path)" --dry-run "$1" 2>&1) || [[ $said != *"ClassNotFoundException: $1"* ]]
}

daemon=no gc_log=no name=
options=()
while [[ ${1:-} = -* ]]; do
  case $1 in
    -h|--help) usage; exit 0 ;;
    -daemon) daemon=yes ;;
    -loggc) gc_log=yes ;;
    -name) name=${2:-}; if [ $# -gt 1 ]; then shift; fi ;;
    *) options+=("$1") ;;
  esac
  shift
done
if [ -z "${1:-}" ]; then usage >&2; exit 1; fi
class=$1; shift

logs=${LOG_DIR:-$ODRADEK_HOME/logs}
if [ $daemon$gc_log != nono ]; then
  mkdir -p "$logs" 2> /dev/null || die "Cannot create the log directory $logs; set LOG_DIR to a writable directory."
fi
name=${name:-${class##*.}}
if [ $gc_log = yes ]; then options+=("-Xlog:gc*:file=\"$logs/$name-gc.log\":time,tags:filecount=10,filesize=100M"); fi

# Two collectors are an error, and the first would be the one that odradek-env.sh chose.
# shellcheck disable=SC2034
case "${options[*]:-}" in *-XX:+Use*GC*) collector= ;; esac

script=
case $class in
  kafka.Kafka) script=kafka-server-start.sh variable=KAFKA_GC_LOG_OPTS ;;
  org.apache.kafka.connect.cli.ConnectStandalone) script=connect-standalone.sh variable=KAFKA_OPTS ;;
  org.apache.kafka.connect.cli.ConnectDistributed) script=connect-distributed.sh variable=KAFKA_OPTS ;;
  org.apache.kafka.connect.mirror.MirrorMaker) script=connect-mirror-maker.sh variable=KAFKA_OPTS ;;
esac
if [ -n "$script" ]; then
  # The scripts take options as a list of words.
  for option in ${options[@]+"${options[@]}"}; do
    if [[ $option = *[[:space:]]* ]]; then echo "Ignoring a JVM option that contains whitespace: $option" >&2; else declare -x "$variable=${!variable:-} $option"; fi
  done
  if [ $daemon = yes ]; then set -- -daemon "$@"; fi
  exec "$ODRADEK_HOME/bin/$script" "$@"
fi

main=$class
case $class in
  kafka.*[!.]|org.apache.kafka.*[!.]) lookup "${class##*.}" "${tools[@]}"; if [ -n "$REPLY" ]; then main=io.odradek.tools.$REPLY; fi ;;
esac
if [ "$main" = "$class" ] && ! exists "$class"; then explain "$class"; fi

[ $daemon = yes ] || run_tool ${options[@]+"${options[@]}"} "$main" "$@"
# As nohup does it, which cannot run a function.
(trap '' HUP INT QUIT; run_tool ${options[@]+"${options[@]}"} "$main" "$@") > "$logs/$name.out" 2>&1 < /dev/null &
