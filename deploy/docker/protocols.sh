# Sourced by settings.sh: the security protocols of the node's listeners.
# shellcheck shell=bash disable=SC2154,SC2004 # given is an associative array of settings.sh, listeners is completion.sh's.

# REPLY is the protocol of listener $1 in upper case, or empty if it has none.
protocol_of() {
  local entry map
  get_list listener.security.protocol.map
  map=${REPLY:-PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL}
  map=${map^^}
  REPLY=''
  for entry in ${map//,/ }; do
    if [ "${entry%%:*}" = "${1^^}" ]; then REPLY=${entry#*:}; fi
  done
}

# REPLY lists the names of the listeners that this node opens or uses to reach controllers, in upper case.
listener_names() {
  local listener all names=''
  get_list controller.listener.names
  IFS=, read -ra all <<< "${listeners^^},${REPLY^^}"
  for listener in "${all[@]}"; do
    listener=${listener%%://*}
    if [[ -n $listener && "$names " != *" $listener "* ]]; then names+=" $listener"; fi
  done
  REPLY=$names
}

# Whether the protocol of some listener contains $1, which is SSL or SASL.
uses_protocol() {
  local name
  listener_names
  for name in $REPLY; do
    protocol_of "$name"
    if [[ $REPLY == *$1* ]]; then return 0; fi
  done
  return 1
}

is_secured() {
  get authorizer.class.name
  [ -n "$REPLY" ] || uses_protocol SSL || uses_protocol SASL
}

# Adds listener $1 to the protocol map, unless it has a protocol.
map_as_plaintext() {
  protocol_of "$1"
  if [ -n "$REPLY" ]; then return; fi
  get_list listener.security.protocol.map
  local map=$REPLY name
  if [ -z "$map" ]; then
    # Setting the map replaces its defaults.
    listener_names
    for name in $REPLY; do
      protocol_of "$name"
      if [ -n "$REPLY" ]; then map+=${map:+,}$name:$REPLY; fi
    done
  fi
  given[listener.security.protocol.map]=${map:+$map,}$1:PLAINTEXT
}

# Underscores in variable names become dots, so KAFKA_LISTENER_NAME_SASL_SSL_SSL_CLIENT_AUTH would configure no listener. This restores the
# underscores of listener names, and the dashes of SCRAM mechanisms.
restore_listener_prefixes() {
  local key fixed name dotted names setting='^(ssl|sasl|plain|scram|oauthbearer|gssapi|principal|connections?|max)[.-]'
  listener_names; names=${REPLY,,}
  for key in "${!given[@]}"; do
    if [[ $key != listener.name.* ]]; then continue; fi
    fixed=${key/.scram.sha./.scram-sha-}
    for name in $names; do
      dotted=listener.name.${name//[_-]/.}.
      if [[ $fixed == "$dotted"* && ${fixed#"$dotted"} =~ $setting ]]; then fixed=listener.name.$name.${fixed#"$dotted"}; fi
    done
    if [ "$fixed" != "$key" ]; then
      given[$fixed]=${given[$fixed]-${given[$key]}}
      unset "given[$key]"
    fi
  done
}
