# Sourced by settings.sh: the variables that are configuration keys, and the keys they stand for.
# shellcheck shell=bash disable=SC2154 # given is settings.sh's.
#
# KAFKA_FOO__BAR___BAZ_QUX=1 means foo_bar-baz.qux=1: one underscore is a dot, two are an underscore, three a dash. KAFKA_CFG_... is the same.

# Whether $1 is something else.
is_no_key() {
  case $1 in
    # About the process or its container, here or in the images of others.
    KAFKA_HOME|KAFKA_VERSION|KAFKA_DEBUG|KAFKA_EXTRA_FLAGS|KAFKA_CUB_*|KAFKA_OPTS|KAFKA_*_OPTS) return 0 ;;
    KAFKA_LOG4J_*|KAFKA_*_LOGLEVEL|KAFKA_JMX_*|KAFKA_DAEMON_*|KAFKA_CREATE_TOPICS|KAFKA_CREATE_TOPICS_SEPARATOR) return 0 ;;
    KAFKA_CLUSTER_ID|KAFKA_KRAFT_*|KAFKA_ENABLE_KRAFT|KAFKA_INITIAL_CONTROLLERS|KAFKA_SKIP_KRAFT_STORAGE_INIT) return 0 ;;
    KAFKA_NODE_ID_COMMAND|KAFKA_BROKER_ID_COMMAND|KAFKA_CONTROLLER_QUORUM_VOTERS_COMMAND) return 0 ;;
    KAFKA_BASE_DIR|KAFKA_VOLUME_DIR|KAFKA_DATA_DIR|KAFKA_CONF_DIR|KAFKA_CONF_FILE|KAFKA_MOUNTED_CONF_DIR|KAFKA_CERTS_DIR) return 0 ;;
    # Read by bitnami.sh.
    KAFKA_CLIENT_USERS|KAFKA_CLIENT_PASSWORDS|KAFKA_CLIENT_LISTENER|KAFKA_CLIENT_LISTENER_NAME|KAFKA_CLIENT_SASL_MECHANISM) return 0 ;;
    KAFKA_INTER_BROKER_USER|KAFKA_INTER_BROKER_PASSWORD|KAFKA_CONTROLLER_USER|KAFKA_CONTROLLER_PASSWORD) return 0 ;;
    KAFKA_BROKER_USER|KAFKA_BROKER_PASSWORD|KAFKA_CERTIFICATE_PASSWORD|KAFKA_TLS_*) return 0 ;;
  esac
  is_service_variable "$1"
}

# What Kubernetes tells every container about each Service whose name begins with kafka.
is_service_variable() {
  case $1 in
    *_SERVICE_HOST|*_SERVICE_PORT|*_SERVICE_PORT_*|*_PORT_[0-9]*_TCP*|*_PORT_[0-9]*_UDP*|*_PORT_[0-9]*_SCTP*) return 0 ;;
    *_PORT) [[ ${!1} == *://* ]]; return ;;
  esac
  return 1
}

# REPLY is the key that variable $1 is named after.
key_of() {
  REPLY=${1#KAFKA_}
  REPLY=${REPLY#CFG_}
  REPLY=${REPLY,,}
  REPLY=${REPLY//_/.}
  REPLY=${REPLY//.../-}
  REPLY=${REPLY//../_}
}

# An empty variable says nothing, except where it switches off the check of host names.
adopt() {
  if is_no_key "$1"; then return; fi
  key_of "$1"
  # Often the trace of a variable that Compose could not expand. The defaults of these delete data, keep fewer copies, or start another cluster.
  local limits='.*\.(ms|seconds|minutes|hours|retention\.bytes|enable|factor|replicas|isr|racks|partitions)'
  if [[ -z ${!1} && $REPLY =~ ^($limits|log\.cleanup\.policy|log\.dirs?|metadata\.log\.dir|controller\.quorum\.voters)$ ]]; then
    refuse "$1 is empty. Give it a value, or remove it if you mean the default."
  fi
  if [[ -n $REPLY && ( -n ${!1} || $REPLY == *ssl.endpoint.identification.algorithm ) ]]; then given[$REPLY]=${!1}; fi
}

read_environment() {
  local name
  for name in "${!KAFKA_CFG_@}"; do adopt "$name"; done
  # Where both are set, the shorter name wins.
  for name in "${!KAFKA_@}"; do [[ $name == KAFKA_CFG_* ]] || adopt "$name"; done
  run_commands
  require_form KAFKA_JMX_PORT '[0-9]+|.*://.*' 'a port'
  require_form KAFKA_LOG4J_ROOT_LOGLEVEL 'all|trace|debug|info|warn|error|fatal|off' 'TRACE, DEBUG, INFO, WARN, ERROR, FATAL or OFF'
  require_form ODRADEK_LOG_FORMAT 'text|json' 'text or json'
}

# Refuses variable $1 unless it is empty or matches $2 in lower case. $3 says that in words.
require_form() {
  local value=${!1:-}
  [[ -z $value || ${value,,} =~ ^($2)$ ]] || refuse "$1 is '$value', but must be $3."
}

# Values that a command tells: KAFKA_NODE_ID_COMMAND='hostname | cut -d- -f2', and _{HOSTNAME_COMMAND} inside others.
run_commands() {
  local name key output
  for name in KAFKA_NODE_ID_COMMAND KAFKA_CONTROLLER_QUORUM_VOTERS_COMMAND KAFKA_BROKER_ID_COMMAND BROKER_ID_COMMAND RACK_COMMAND \
      HOSTNAME_COMMAND PORT_COMMAND; do
    if [ -z "${!name:-}" ]; then continue; fi
    output=$(timeout 10 bash -c "${!name}") || refuse "$name failed. Correct the command, or remove the variable."
    [ -n "$output" ] || refuse "$name printed nothing. Correct the command, or remove the variable."
    case $name in
      HOSTNAME_COMMAND|PORT_COMMAND)
        for key in "${!given[@]}"; do given[$key]=${given[$key]//"_{$name}"/"$output"}; done
        if [ $name = HOSTNAME_COMMAND ]; then : "${given[advertised.host.name]:=$output}"; fi ;;
      RACK_COMMAND) given[broker.rack]=$output ;;
      *) key_of "${name%_COMMAND}"; given[$REPLY]=$output ;;
    esac
  done
}
