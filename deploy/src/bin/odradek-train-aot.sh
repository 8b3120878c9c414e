#!/usr/bin/env bash
# Makes libs/server.aot and libs/tools.aot: what the JVM learned in a short life of a throw-away node and of a command. Later starts
# begin with that knowledge, in half the time, and their first records cost less. To be run again after a change of jars, Java or JVM
# options. Needs about half a minute.
# With --if-possible it is tried twice within ten minutes, and a failure is no error: what has no cache starts slower, and works as well.
set -euo pipefail
bin=${BASH_SOURCE[0]%/*}; [ -r "$bin/odradek-env.sh" ] || bin=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")"); . "$bin/odradek-env.sh"

if [ "${1:-}" = --if-possible ]; then
  give_up() { echo "Failed to create the AOT caches, so nodes and commands will start more slowly: $1" >&2; exit 0; }
  errors=$(mktemp 2>&1) || give_up "$errors"
  trap '{ kill -s TERM -- "-$training" && wait $training; } 2> /dev/null || true; rm -f "$errors"' EXIT
  deadline=$((SECONDS + 600)) why=''
  # It kills a node of a busy cluster, so a command may fail by chance.
  for _ in 1 2; do
    # Job control gives the training a process group, so that one signal reaches its nodes and clients.
    set -m; "$0" < /dev/null 2> "$errors" & set +m
    training=$! status=0
    while kill -0 $training 2> /dev/null; do
      [ $SECONDS -lt $deadline ] || give_up 'the training timed out after 10 minutes'
      sleep 0.2
    done
    wait $training || status=$?
    if [ $status = 0 ]; then
      [ -z "$why" ] || echo "The training succeeded at its second attempt; the first failed: $why" >&2
      exit 0
    fi
    why=$(< "$errors")
    why=${why:-the training exited with status $status}
  done
  give_up "$why"
fi
[ -w "$ODRADEK_HOME/libs" ] || die "$ODRADEK_HOME/libs is not writable."
# The training creates 4,500 replicas and throws them away: in memory where there is space, so that a slow disk does not matter.
memory_mb=$(df -Pk /dev/shm 2> /dev/null | awk 'END { print int($4 / 1024) }') || memory_mb=0
if [ -z "${TMPDIR:-}" ] && [ -w /dev/shm ] && [ "$memory_mb" -gt 2000 ]; then work=$(mktemp -d /dev/shm/tmp.XXXXXXXXXX); else work=$(mktemp -d); fi
nodes=()
# Returns once they are gone: until then they write to the folder that is to be deleted.
end() { kill -s KILL "$@" || true; wait "$@" || true; } 2> /dev/null
cleanup() { [ ${#nodes[@]} = 0 ] || end ${nodes[@]+"${nodes[@]}"}; rm -rf "$work"; }
trap cleanup EXIT
rm -f "$ODRADEK_HOME"/libs/{server.aot,tools.aot,aot.jars,aot.sums}
# KAFKA_OPTS cannot hold a path with a space.
output=$ODRADEK_HOME/libs
if [[ $output == *[[:space:]]* ]]; then ln -s "$output" "$work/libs"; output=$work/libs; fi

# A JVM does not notice that a jar is another than the one its cache was made from, and would run the classes of the earlier one. The
# scripts go by the sizes and times of our jars; because a build may give the same time to all, each gets one (before 2001) that follows
# from its contents.
for jar in "$ODRADEK_HOME"/libs/odradek-*.jar; do
  sum=$(cksum < "$jar")
  time=$((${sum%% *} % 1000000000))
  [ "$(file_status %Y %m "$jar")" = $time ] || set_file_time $time "$jar"
done

# Six ports that nobody listens to.
ports=()
while [ ${#ports[@]} -lt 6 ]; do
  p=$((20000 + RANDOM % 12000))
  [[ " ${ports[*]:-} " = *" $p "* ]] || (: < "/dev/tcp/127.0.0.1/$p") 2> /dev/null || ports+=("$p")
done
bin=$ODRADEK_HOME/bin
cluster=$("$bin/kafka-storage.sh" random-uuid)
# start NODE ELECTION-TIMEOUT-MS JVM-OPTIONS
start() {
  cat > "$work/$1.properties" <<EOF
process.roles=broker,controller
node.id=$1
controller.quorum.voters=1@127.0.0.1:${ports[3]},2@127.0.0.1:${ports[4]},3@127.0.0.1:${ports[5]}
listeners=PLAINTEXT://127.0.0.1:${ports[$1 - 1]},CONTROLLER://127.0.0.1:${ports[$1 + 2]}
controller.listener.names=CONTROLLER
log.dirs=$work/data-$1
controller.quorum.election.timeout.ms=$2
offsets.topic.num.partitions=3
share.coordinator.state.topic.num.partitions=3
EOF
  "$bin/kafka-storage.sh" format -t "$cluster" -c "$work/$1.properties" > /dev/null
  LOG_DIR=$work/logs-$1 KAFKA_OPTS="$3 ${KAFKA_OPTS:-}" "$bin/kafka-server-start.sh" "$work/$1.properties" > "$work/node-$1.log" 2>&1 &
  nodes[$1]=$!
}
said() { die "The training node $1; the end of its log: $(tail -n 5 "$work/node-1.log")"; }
# Whatever else fails may have said why where nobody looks.
trap 'die "Command failed: $BASH_COMMAND; the end of the logs: $(tail -q -n 5 "$work"/*.log 2> /dev/null)"' ERR

# Among three it leads and it follows: a node by itself would not know half of its work. The first controller is node 3, the least patient;
# when that one dies, node 1 takes over from it.
echo 'Training a node'
start 3 200 ''
start 2 20000 ''
start 1 2000 "-XX:AOTCacheOutput=$output/server.aot"
server=127.0.0.1:${ports[0]}
# The commands' default timeouts, 1.5 s for the console producer, are too short for a slow disk.
timeout_ms=300000
printf '%s\n' request.timeout.ms=$timeout_ms default.api.timeout.ms=$timeout_ms > "$work/admin.properties"
admin=(--bootstrap-server "$server" --command-config "$work/admin.properties")
"$bin/odradek-demo.sh" await --bootstrap-server "$server" --brokers 3 --timeout-seconds $((timeout_ms / 1000)) || said 'did not form a cluster'
"$bin/kafka-topics.sh" "${admin[@]}" --create --topic train --partitions 6 --replication-factor 3 > /dev/null
produce() {
  "$bin/kafka-console-producer.sh" --bootstrap-server "$server" --topic train --request-required-acks all --request-timeout-ms 60000 \
    --message-send-max-retries 10000 --max-block-ms $timeout_ms --command-property delivery.timeout.ms=$timeout_ms "$@"
}
# Many batches, not many records: 16 of these lines fill one.
awk 'BEGIN { line = sprintf("%0999d", 0); for (i = 0; i < 40000; i++) print line }' | produce
"$bin/kafka-console-consumer.sh" --bootstrap-server "$server" --topic train --from-beginning --max-messages 40000 --timeout-ms $timeout_ms > /dev/null 2>&1 \
  || said 'failed to serve a consumer'
"$bin/kafka-configs.sh" "${admin[@]}" --alter --group queue --add-config share.auto.offset.reset=earliest > /dev/null
share() {
  "$bin/kafka-console-share-consumer.sh" --bootstrap-server "$server" --topic train --group queue --max-messages "$1" --timeout-ms $timeout_ms > /dev/null 2>&1 \
    || said 'failed to serve a share group'
}
# Every other one of these is never due. So the group's state is in many pieces, which are loaded again after the failover.
awk -v soon=$(($(date +%s) + 3600)) 'BEGIN { for (i = 0; i < 20000; i++) printf "delivery.time:%s%03d\tlater\n", i % 2 ? soon "" : "1000000000", i % 1000 }' | produce --reader-property parse.headers=true
share 50000
# What a failover does for each partition is compiled early only if it was done often.
"$bin/kafka-topics.sh" "${admin[@]}" --create --topic many --partitions 1500 --replication-factor 3 > /dev/null
end "${nodes[3]}"
seq 1 1000 | produce
share 1000
"$bin/kafka-topics.sh" "${admin[@]}" --create --topic trained --partitions 6 --replication-factor 2 > /dev/null

echo 'Training the commands'
# Not the newest topic, which a busy broker may not know yet.
KAFKA_OPTS="-XX:AOTCacheOutput=$output/tools.aot ${KAFKA_OPTS:-}" \
  "$bin/kafka-topics.sh" "${admin[@]}" --describe --topic 'train|many' > "$work/tools.log" 2>&1

kill -s TERM "${nodes[1]}"
wait "${nodes[1]}" || true
for cache in server tools; do
  [ -r "$ODRADEK_HOME/libs/$cache.aot" ] || die "The JVM did not create $cache.aot; the end of the logs: $(tail -n 5 "$work/node-1.log" "$work/tools.log")"
done
(jar_sums) > "$ODRADEK_HOME/libs/aot.sums"
(jar_marks) > "$ODRADEK_HOME/libs/aot.jars"
ls -l "$ODRADEK_HOME"/libs/*.aot
