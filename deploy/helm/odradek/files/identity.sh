# Sourced by the scripts that a node's containers start with: exports the settings that differ from pod to pod. The image makes a controller of a node
# that is among the voters.
# shellcheck shell=bash

export KAFKA_NODE_ID=$((${FIRST_NODE_ID:-0} + ${POD_NAME##*-}))

# REPLY is the address $1 as it stands before a port.
bracket() { if [[ $1 == *:* ]]; then REPLY=[$1]; else REPLY=$1; fi; }
bracket "${BIND_ADDRESS:-}"
bind=$REPLY
export KAFKA_METRICS_LISTENER=$bind:9404

listeners='' advertised=''
for listener in ${BROKER_LISTENERS:-}; do
  listeners+=,${listener%:*}://$bind:${listener#*:}
  advertised+=,${listener%:*}://$POD_NAME.$PODS_DOMAIN:${listener#*:}
done
if [[ ,$KAFKA_CONTROLLER_QUORUM_VOTERS == *,"$KAFKA_NODE_ID"@* ]]; then listeners+=,CONTROLLER://$bind:9093; fi
if [ -n "${EXTERNAL_HOST:-}" ]; then
  bracket "${NODE_IP:-}"
  host=${EXTERNAL_HOST//'{nodeIP}'/$REPLY} port=9095
  if [ -n "${FIRST_NODE_PORT:-}" ]; then port=$((FIRST_NODE_PORT + KAFKA_NODE_ID)); fi
  listeners+=,EXTERNAL://$bind:9095
  advertised+=,EXTERNAL://${host//'{id}'/$KAFKA_NODE_ID}:$port
fi
export KAFKA_LISTENERS=${listeners#,} KAFKA_ADVERTISED_LISTENERS=${advertised#,}

if [ -n "${CONSOLE_SCHEME:-}" ]; then export KAFKA_CONSOLE_LISTENER=$CONSOLE_SCHEME://${bind:-0.0.0.0}:8080; fi
if [ -n "${CATALOG_SCHEME:-}" ]; then export KAFKA_ICEBERG_CATALOG_LISTENER=$CATALOG_SCHEME://$bind:8181; fi
if [ -n "${SCHEMAS_SCHEME:-}" ]; then
  export KAFKA_SCHEMA_REGISTRY_LISTENER=$SCHEMAS_SCHEME://$bind:8081
  export KAFKA_REST_PROXY_LISTENER=$SCHEMAS_SCHEME://$bind:8082
  # A consumer instance lives in one pod, so its base_uri must bypass the Service.
  if ! grep -q '^rest\.proxy\.advertised\.url=' /mnt/shared/config/server.properties; then
    export KAFKA_REST_PROXY_ADVERTISED_URL=$SCHEMAS_SCHEME://$POD_NAME.$PODS_DOMAIN:8082
  fi
fi

if [ -n "${NODE_FILE:-}" ]; then
  ZONE=''
  label='"topology\.kubernetes\.io/zone": *"([^"]*)"'
  if [[ $(< "$NODE_FILE") =~ $label ]]; then ZONE=${BASH_REMATCH[1]}; fi
fi
if [ -n "${ZONE:-}" ]; then
  export KAFKA_BROKER_RACK=$ZONE
elif [ -v ZONE ]; then
  echo "This broker has no rack, because the label topology.kubernetes.io/zone was not found: label the Kubernetes node, or change the chart's rack.from." >&2
fi
