# Sourced by settings.sh: the TLS and SASL variables of Bitnami's image. As there, a key that has a variable of its own wins over them.
# shellcheck shell=bash disable=SC2154 # given is settings.sh's, roles is completion.sh's.

bitnami_directories=("${KAFKA_MOUNTED_CONF_DIR:-/bitnami/kafka/config}" /opt/bitnami/kafka/config)
declare -A client_passwords=() # By user.
declare -A scram_passwords=()  # By "MECHANISM USER".

apply_bitnami_variables() {
  local plaintext=${ALLOW_PLAINTEXT_LISTENER:-yes}
  [[ ${plaintext,,} =~ ^(yes|true|1|no|false|0)[[:space:]]*$ ]] || refuse 'ALLOW_PLAINTEXT_LISTENER must be yes or no.'
  if [[ ${plaintext,,} =~ ^(no|false|0)[[:space:]]*$ ]] && ! uses_protocol SSL && ! uses_protocol SASL; then
    refuse 'ALLOW_PLAINTEXT_LISTENER forbids plaintext, but no listener uses TLS or SASL. Secure the listeners, or set it to yes.'
  fi
  apply_client_auth
  if uses_protocol SSL; then apply_stores; fi
  : "${KAFKA_CLIENT_USERS:=${KAFKA_BROKER_USER:-}}" "${KAFKA_CLIENT_PASSWORDS:=${KAFKA_BROKER_PASSWORD:-}}"
  # Without any of these the settings are not meant for Bitnami's image.
  local accounts=$KAFKA_CLIENT_USERS$KAFKA_CLIENT_PASSWORDS${KAFKA_INTER_BROKER_USER:-}${KAFKA_INTER_BROKER_PASSWORD:-}
  accounts+=${KAFKA_CONTROLLER_USER:-}${KAFKA_CONTROLLER_PASSWORD:-}
  if [ -n "$accounts" ] && uses_protocol SASL; then apply_accounts; fi
}

# Sets key $1 to $2 unless a variable has set it.
set_unless_given() { if [ -z "${given[$1]:-}" ]; then given[$1]=$2; fi; }
# The same, unless the mounted file has set it either.
set_default() { get "$1"; if [ -z "$REPLY" ]; then given[$1]=$2; fi; }

# REPLY is the path of file $1 in one of Bitnami's configuration directories, or empty.
find_bitnami_file() {
  local directory
  for directory in "${bitnami_directories[@]}"; do
    REPLY=$directory/$1
    if [ -e "$REPLY" ]; then return; fi
  done
  REPLY=''
}

apply_client_auth() {
  local name listener value key
  for name in "${!KAFKA_TLS_@}"; do
    if [ -z "${!name}" ] || is_service_variable "$name"; then continue; fi
    case $name in
      KAFKA_TLS_TYPE|KAFKA_TLS_TRUSTSTORE_FILE) continue ;;
      KAFKA_TLS_CLIENT_AUTH) key=ssl.client.auth ;;
      KAFKA_TLS_*_CLIENT_AUTH)
        listener=${name#KAFKA_TLS_}
        listener=${listener%_CLIENT_AUTH}
        protocol_of "$listener"
        [ -n "$REPLY" ] || refuse "$name is for the listener $listener, which is not in the protocol map. Correct the name, or remove the variable."
        key=listener.name.${listener,,}.ssl.client.auth ;;
      *) refuse "$name is not supported. The TLS variables are KAFKA_TLS_TYPE, KAFKA_TLS_TRUSTSTORE_FILE, KAFKA_TLS_CLIENT_AUTH and KAFKA_TLS_<LISTENER>_CLIENT_AUTH." ;;
    esac
    value=${!name//[[:space:]]/}
    [[ ${value,,} =~ ^(none|requested|required)$ ]] || refuse "$name must be none, requested or required."
    set_unless_given "$key" "${value,,}"
  done
}

apply_stores() {
  local type=${KAFKA_TLS_TYPE:-JKS} keystore truststore
  type=${type//[[:space:]]/}
  type=${type^^}
  [[ $type == JKS || $type == PEM ]] || refuse 'KAFKA_TLS_TYPE must be JKS or PEM. JKS also reads PKCS12 files.'
  find_bitnami_file "certs/kafka.keystore.${type,,}"; keystore=$REPLY
  find_bitnami_file "certs/kafka.truststore.${type,,}"; truststore=${KAFKA_TLS_TRUSTSTORE_FILE:-$REPLY}
  if [ -n "$keystore" ]; then
    [ -n "$truststore" ] || refuse "Found $keystore, but no truststore. Mount kafka.truststore.${type,,} beside it, or set KAFKA_TLS_TRUSTSTORE_FILE."
    set_default ssl.client.auth required
    apply_keystore "$type" "$keystore"
  elif [ -n "${KAFKA_TLS_TYPE:-}${KAFKA_CERTIFICATE_PASSWORD:-}" ] && [[ "${!given[*]} ${!mounted[*]}" != *ssl.keystore.@(location|key)* ]]; then
    refuse "A listener uses TLS, but there is no keystore. Mount kafka.keystore.${type,,} in ${bitnami_directories[0]}/certs."
  fi
  if [ -n "$truststore" ] && [ -z "${given[ssl.truststore.location]:-}${given[ssl.truststore.certificates]:-}" ]; then
    require_file KAFKA_TLS_TRUSTSTORE_FILE "$truststore"
    set_unless_given ssl.truststore.type "$type"
    given[ssl.truststore.location]=$truststore
  fi
  if [ -n "${KAFKA_CERTIFICATE_PASSWORD:-}" ]; then
    set_unless_given ssl.key.password "$KAFKA_CERTIFICATE_PASSWORD"
    if [ "$type" = JKS ]; then
      set_unless_given ssl.keystore.password "$KAFKA_CERTIFICATE_PASSWORD"
      set_unless_given ssl.truststore.password "$KAFKA_CERTIFICATE_PASSWORD"
    fi
  fi
}

# $1: the type. $2: the keystore, or for PEM the certificate chain, beside which the key is.
apply_keystore() {
  if [ -n "${given[ssl.keystore.location]:-}${given[ssl.keystore.key]:-}" ]; then return; fi
  set_unless_given ssl.keystore.type "$1"
  if [ "$1" = JKS ]; then
    given[ssl.keystore.location]=$2
  else
    read_text KAFKA_TLS_TYPE=PEM "$2"; given[ssl.keystore.certificate.chain]=$REPLY
    read_text KAFKA_TLS_TYPE=PEM "${2%.pem}.key"; given[ssl.keystore.key]=$REPLY
  fi
}

apply_accounts() {
  local name controllers inter_broker
  set_default sasl.enabled.mechanisms PLAIN,SCRAM-SHA-256,SCRAM-SHA-512
  get_list controller.listener.names; controllers=,${REPLY^^},
  get_list inter.broker.listener.name
  if [ -z "$REPLY" ]; then get_list security.inter.broker.protocol; fi
  inter_broker=${REPLY^^}
  read_client_accounts
  listener_names
  for name in $REPLY; do
    protocol_of "$name"
    if [[ $REPLY != SASL* ]]; then continue; fi
    if [[ $controllers == *,$name,* ]]; then
      secure_controller_listener "${name,,}"
    elif [ "$name" = "$inter_broker" ]; then
      secure_inter_broker_listener "${name,,}"
    else
      secure_broker_listener "${name,,}"
    fi
  done
  if [[ -n ${ODRADEK_USERS_FILE:-} && $roles == *controller* ]]; then print_scram_users > "$ODRADEK_USERS_FILE"; fi
}

# REPLY is the password in variable $1. Bitnami's default is publicly known, so there is none. It is empty if a mounted JAAS file has the logins.
password_in() {
  find_bitnami_file kafka_jaas.conf
  [ -n "${!1:-}$REPLY" ] || refuse "$1 is not set, and this image has no default password. Set it, or ${1}_FILE."
  REPLY=${!1:-}
}

read_client_accounts() {
  local users=() passwords=() i
  # A controller needs them too: it stores the SCRAM credentials.
  if [ -n "$KAFKA_CLIENT_USERS" ]; then password_in KAFKA_CLIENT_PASSWORDS; fi
  if [ -n "$KAFKA_CLIENT_PASSWORDS" ]; then
    IFS=$',; \t\r\n' read -rd '' -a users <<< "${KAFKA_CLIENT_USERS:-user}" || true
    IFS=$',; \t\r\n' read -rd '' -a passwords <<< "$KAFKA_CLIENT_PASSWORDS" || true
  fi
  if [ ${#users[@]} != ${#passwords[@]} ]; then
    refuse "KAFKA_CLIENT_USERS has ${#users[@]} entries and KAFKA_CLIENT_PASSWORDS has ${#passwords[@]}. Give each user one password, without commas, semicolons or spaces."
  fi
  for i in "${!users[@]}"; do
    [[ -n ${users[i]} && -n ${passwords[i]} ]] || refuse 'KAFKA_CLIENT_USERS or KAFKA_CLIENT_PASSWORDS has an empty entry. Remove the extra separator.'
    client_passwords[${users[i]}]=${passwords[i]}
  done
  get_list sasl.enabled.mechanisms
  for i in ${REPLY//,/ }; do add_scram_clients "${i^^}"; done
  # The controller may have no inter-broker listener, and must still know the brokers' user.
  get_list sasl.mechanism.inter.broker.protocol
  if [[ ${REPLY^^} == SCRAM-* ]]; then
    i=${REPLY^^}
    read_inter_broker_account
    if [ -n "$inter_broker_password" ]; then scram_passwords[$i $inter_broker_user]=$inter_broker_password; fi
  fi
}

add_scram_clients() {
  local user
  if [[ $1 != SCRAM-* ]]; then return; fi
  for user in "${!client_passwords[@]}"; do : "${scram_passwords[$1 $user]:=${client_passwords[$user]}}"; done
}

read_inter_broker_account() {
  if [ -n "${inter_broker_user:-}" ]; then return; fi
  inter_broker_user=${KAFKA_INTER_BROKER_USER:-user}
  # A client of the same name keeps its password.
  REPLY=${KAFKA_INTER_BROKER_PASSWORD:-${client_passwords[$inter_broker_user]:-}}
  if [ -z "$REPLY" ]; then password_in KAFKA_INTER_BROKER_PASSWORD; fi
  inter_broker_password=$REPLY
}

secure_controller_listener() {
  local user=${KAFKA_CONTROLLER_USER:-controller_user} mechanism password
  get_list sasl.mechanism.controller.protocol; mechanism=${REPLY^^}
  [ -n "$mechanism" ] || refuse "The controller listener ${1^^} uses SASL, but has no mechanism. Set KAFKA_CFG_SASL_MECHANISM_CONTROLLER_PROTOCOL=PLAIN."
  set_default "listener.name.$1.sasl.enabled.mechanisms" "$mechanism"
  password_in KAFKA_CONTROLLER_PASSWORD; password=$REPLY
  if [[ $mechanism == SCRAM-* && -n $password ]]; then scram_passwords[$mechanism $user]=$password; fi
  set_jaas "$1" "$mechanism" "$user" "$password"
}

secure_inter_broker_listener() {
  get_list sasl.mechanism.inter.broker.protocol
  [ -n "$REPLY" ] || refuse "The inter-broker listener ${1^^} uses SASL, but has no mechanism. Set KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL=PLAIN."
  read_inter_broker_account
  secure_broker_listener "$1" "$inter_broker_user" "$inter_broker_password"
}

# $1: the listener. $2, $3: the user and password with which this node logs in there, if it does.
secure_broker_listener() {
  local mechanism
  get_list "listener.name.$1.sasl.enabled.mechanisms"
  if [ -z "$REPLY" ]; then get_list sasl.enabled.mechanisms; fi
  for mechanism in ${REPLY//,/ }; do
    add_scram_clients "${mechanism^^}"
    set_jaas "$1" "${mechanism^^}" "${2:-}" "${3:-}" "${!client_passwords[@]}"
  done
}

# set_jaas LISTENER MECHANISM OWN_USER OWN_PASSWORD CLIENT...: a mounted kafka_jaas.conf takes the place of these entries.
set_jaas() {
  local listener=$1 mechanism=$2 own=$3 password=$4 entry user
  shift 4
  find_bitnami_file kafka_jaas.conf
  if [ -n "$REPLY" ]; then return; fi
  case $mechanism in
    PLAIN) entry='org.apache.kafka.common.security.plain.PlainLoginModule required' ;;
    SCRAM-*) entry='org.apache.kafka.common.security.scram.ScramLoginModule required' ;;
    *) return ;;
  esac
  if [ -n "$own" ]; then add_jaas_option username "$own"; add_jaas_option password "$password"; fi
  if [ "$mechanism" = PLAIN ]; then
    for user in "$@"; do
      if [ "$user" != "$own" ]; then add_jaas_option "user_$user" "${client_passwords[$user]}"; fi
    done
    if [ -n "$own" ]; then add_jaas_option "user_$own" "$password"; fi
  fi
  set_unless_given "listener.name.$listener.${mechanism,,}.sasl.jaas.config" "$entry;"
}

# Appends option $1 with value $2 to the caller's entry.
add_jaas_option() {
  if [[ $1 =~ ^[A-Za-z0-9_-]+$ ]]; then REPLY=$1; else jaas_string "$1"; fi
  entry+=" $REPLY="
  jaas_string "$2"
  entry+=$REPLY
}

jaas_string() {
  REPLY=${1//\\/\\\\}
  REPLY=${REPLY//\"/\\\"}
  REPLY=${REPLY//$'\r'/\\r}
  REPLY=\"${REPLY//$'\n'/\\n}\"
}

# One argument of kafka-storage.sh format --add-scram per line.
print_scram_users() {
  local key
  for key in "${!scram_passwords[@]}"; do
    if [[ ${key#* }${scram_passwords[$key]} == *[\"$'\r\n']* ]]; then
      refuse "The name or password of SCRAM user ${key#* } has a double quote or a line break, which kafka-storage.sh cannot take. Change it, or enable only PLAIN in KAFKA_CFG_SASL_ENABLED_MECHANISMS."
    fi
    echo "${key%% *}=[name=\"${key#* }\",password=\"${scram_passwords[$key]}\"]"
  done
}
