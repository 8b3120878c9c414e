# Sourced by settings.sh: adds what a node needs and nobody said. Settings that name no other node make a cluster of one.
# shellcheck shell=bash disable=SC2154 # given is settings.sh's.

id='' asked_id='' roles='' voters='' lone=no listeners='' advertised=''

complete() {
  local zookeeper
  take zookeeper.connect; zookeeper=$REPLY
  get_list listeners; listeners=$REPLY
  get_list advertised.listeners; advertised=$REPLY
  complete_identity
  if [[ $roles == *broker* ]]; then complete_topics; fi
  if [[ $lone = yes && $roles == *controller* ]]; then refuse_unintended_cluster; fi
  if [[ $roles == *broker* ]]; then complete_client_listeners "$zookeeper"; fi
  complete_controller
  given[listeners]=$listeners
  if [ -n "$advertised" ]; then given[advertised.listeners]=$advertised; fi
  complete_storage
  if [ -n "$zookeeper" ]; then say_what_replaced_zookeeper; fi
}

complete_identity() {
  get_list controller.quorum.voters; voters=$REPLY
  get_list controller.quorum.bootstrap.servers
  if [[ -z $voters$REPLY ]]; then lone=yes; fi
  get_list node.id; id=$REPLY
  if [ -z "$id" ]; then get_list broker.id; id=$REPLY; fi
  # In ZooKeeper's days -1 asked for an id.
  asked_id=$id
  if [ -z "$id" ] || [ "$id" = -1 ]; then id_by_name; fi
  unset 'given[broker.id]'
  if [ -n "$id" ]; then given[node.id]=$id; fi
  if [ -n "${mounted[broker.id]:-}" ]; then given[broker.id]=$id; fi
  get_list process.roles; roles=$REPLY
  if [ -z "$roles" ]; then
    if [[ $lone = yes || ,$voters == *,"$id"@* ]]; then roles=broker,controller; else roles=broker; fi
    given[process.roles]=$roles
  fi
}

# The id that controller.quorum.voters gives to this host. A lone node is the first.
id_by_name() {
  local voter host
  if [ $lone = yes ]; then id=1; else id=; fi
  for voter in ${voters//,/ }; do
    host=${voter#*@}
    host=${host%:*}
    if [[ $host == "$HOSTNAME" || ${host%%.*} == "${HOSTNAME%%.*}" ]]; then id=${voter%%@*}; fi
  done
}

# $1: where a ZooKeeper would be.
complete_client_listeners() {
  local host port outside listener
  # What was said before there were listeners.
  take host.name; host=$REPLY
  take port; port=${REPLY:-9092}
  take advertised.host.name; outside=$REPLY
  take advertised.port; outside+=${REPLY:+:$REPLY}
  if [[ -z $listeners$advertised$host$outside$1 ]]; then outside=localhost; fi
  if [ -z "$listeners" ]; then
    # Every advertised listener, on all addresses.
    for listener in ${advertised//,/ }; do listeners+=,${listener%%://*}://:${listener##*:}; done
    listeners=${listeners#,}
    listeners=${listeners:-PLAINTEXT://$host:$port}
  fi
  if [[ -z $advertised && -n $outside ]]; then
    if [[ $outside != *:* ]]; then outside+=:$port; fi
    advertised=${listeners%%://*}://$outside
  fi
}

# KAFKA_CREATE_TOPICS becomes initial.topics. Any of the separator's letters may separate topics, and so may a new line.
complete_topics() {
  local entry list=${KAFKA_CREATE_TOPICS:-} topics=''
  local form='^[A-Za-z0-9._-]+(:([1-9][0-9]*)?(:([1-9][0-9]*)?(:(compact|delete|compact,delete|delete,compact)?)?)?)?$'
  list=${list//["${KAFKA_CREATE_TOPICS_SEPARATOR:-,}"]/$'\n'}
  while read -r entry; do
    if [ -z "$entry" ]; then continue; fi
    if [[ $topics,$entry =~ :(compact,delete|delete,compact)$ && $entry != *:* ]]; then
      refuse "KAFKA_CREATE_TOPICS has a comma in a cleanup policy, which would create the topic $entry. Set KAFKA_CREATE_TOPICS_SEPARATOR=';'."
    fi
    [[ $entry =~ $form ]] || refuse "KAFKA_CREATE_TOPICS has '$entry', which is not name:partitions:replicas or name:partitions:replicas:cleanup.policy."
    topics+=,${entry//,/+}
  done <<< "${list//[ $'\t\r']/}"
  if [ -n "$topics" ]; then given[initial.topics]=${topics#,}; fi
}

# REPLY is a setting that makes sense only with other brokers, or empty.
find_need_for_brokers() {
  local key
  for key in {default,offsets.topic,transaction.state.log}.replication.factor min.insync.replicas transaction.state.log.min.isr; do
    get_list "$key"
    if [[ $REPLY =~ ^([2-9]|[1-9][0-9]+)$ ]]; then REPLY=$key=$REPLY; return; fi
  done
  get_list initial.topics
  if [[ ,$REPLY, =~ ,([^,:]+:[0-9]*:([2-9]|[1-9][0-9]+))[,:] ]]; then REPLY="the topic ${BASH_REMATCH[1]}"; else REPLY=''; fi
}

# Each broker of a file from ZooKeeper's days would otherwise accept writes as a cluster of its own.
refuse_unintended_cluster() {
  find_need_for_brokers
  if [[ ${KAFKA_INITIAL_CONTROLLERS:-} == *,* ]]; then REPLY=KAFKA_INITIAL_CONTROLLERS; fi
  if [[ $asked_id =~ ^(-1|[2-9]|[1-9][0-9]+)$ ]]; then REPLY="its id $asked_id"; fi
  if [ -n "$REPLY" ]; then
    refuse "This node knows no controllers, and would form a cluster of its own, although $REPLY implies other nodes. Set KAFKA_CONTROLLER_QUORUM_VOTERS=1@HOST1:9093,2@HOST2:9093,3@HOST3:9093 on every node, or KAFKA_CONTROLLER_QUORUM_VOTERS=$id@localhost:9093 if this one is meant to be alone."
  fi
}

complete_controller() {
  local name port=9093 own named=yes
  get_list controller.listener.names; name=${REPLY%%,*}
  if [ -z "$name" ]; then name=CONTROLLER named=no; given[controller.listener.names]=$name; fi
  if [[ $roles != *controller* ]]; then
    if [ $named = no ]; then complete_controller_protocol "$name"; fi
    return
  fi
  # Where the others look for it.
  if [[ ,$voters, =~ ,$id@[^,]*:([0-9]+), ]]; then port=${BASH_REMATCH[1]}; fi
  if [[ ,${listeners^^} != *,"${name^^}"://* ]]; then open_controller_listener "$name" "$port"; fi
  if [ $lone = yes ]; then
    own=,${listeners^^}
    own=${own#*,"${name^^}"://}
    own=${own%%,*}
    if [[ $own == :* || $own == 0.0.0.0:* || $own == LOCALHOST:* ]]; then own=localhost:${own##*:}; fi
    voters=$id@$own
    given[controller.quorum.voters]=$voters
  fi
}

# Opens controller listener $1 at port $2. Whoever reaches it in plaintext controls the cluster, so a secured node keeps it on loopback if it can.
open_controller_listener() {
  local own_address="^$id@(localhost|127\.0\.0\.1):[0-9]+\$"
  if is_secured && [[ $lone = yes || $voters =~ $own_address ]]; then
    if [ $lone = yes ]; then open_listener "$1" localhost "$2"; else open_listener "$1" "${BASH_REMATCH[1]}" "$2"; fi
    map_as_plaintext "$1"
  else
    complete_controller_protocol "$1"
    open_listener "$1" '' "$2"
  fi
}

# Makes controller listener $1 PLAINTEXT if the protocol map lacks it. On a secured node that is the operator's decision.
complete_controller_protocol() {
  protocol_of "$1"
  if [ -n "$REPLY" ]; then return; fi
  if is_secured; then
    refuse "This node uses TLS, SASL or an authorizer, but its controller listener $1 has no protocol. Add $1:SSL or $1:SASL_SSL to KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, or $1:PLAINTEXT if only the nodes can reach that port."
  fi
  get_list listener.security.protocol.map
  if [ -n "$REPLY" ]; then map_as_plaintext "$1"; fi
}

# Opens a listener called $1, at host $2 and the first port from $3 up that no other has.
open_listener() {
  local port=$3
  while [[ ,$listeners, == *:"$port",* ]]; do port=$((port + 1)); done
  listeners+=${listeners:+,}$1://$2:$port
}

complete_storage() {
  local place data=/var/lib/kafka/data others
  get log.dirs
  if [ -z "$REPLY" ]; then get log.dir; fi
  if [ -z "$REPLY" ]; then
    # A volume where another image keeps its data is there to be used.
    while read -r _ _ _ _ place _; do
      case $place in
        /bitnami|/bitnami/kafka|/bitnami/kafka/data) data=/bitnami/kafka/data ;;
        /kafka) data=/kafka/kafka-logs ;;
        /tmp/kafka-logs|/tmp/kraft-combined-logs) data=$place ;;
      esac
    done < /proc/self/mountinfo
    given[log.dirs]=$data
  fi
  # Groups need no more brokers than there are.
  others=${voters//[^,]/}
  get offsets.topic.replication.factor
  if [[ -z $REPLY && -z $others ]]; then find_need_for_brokers; fi
  if [[ -z $REPLY && -n $voters && $roles == *broker* && $roles == *controller* && ${#others} -lt 2 ]]; then
    given[offsets.topic.replication.factor]=$((${#others} + 1))
  fi
}

say_what_replaced_zookeeper() {
  local key
  for key in "${!given[@]}"; do
    if [[ $key == zookeeper.* ]]; then unset "given[$key]"; fi
  done
  if [ $lone = yes ]; then
    remark 'ZooKeeper is not needed, and its settings are ignored: this node runs as a single-node cluster. For a multi-node cluster, set KAFKA_CONTROLLER_QUORUM_VOTERS=1@HOST1:9093,2@HOST2:9093,3@HOST3:9093 on every node.'
  else
    remark 'ZooKeeper is not needed, and its settings are ignored: the controllers store the cluster metadata.'
  fi
}
