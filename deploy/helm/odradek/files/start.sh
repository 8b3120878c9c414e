#!/usr/bin/env bash
# Adds the settings that differ from pod to pod, and becomes the image's entry point, which makes a controller of a node that is among the voters.
set -euo pipefail

export KAFKA_NODE_ID=${POD_NAME##*-}

bind=${BIND_ADDRESS:-}
if [[ $bind == *:* ]]; then bind=[$bind]; fi
export KAFKA_METRICS_LISTENER=$bind:9404
export KAFKA_LISTENERS=CLIENT://$bind:9092,INTERNAL://$bind:9094
export KAFKA_ADVERTISED_LISTENERS=CLIENT://$POD_NAME.$PODS_DOMAIN:9092,INTERNAL://$POD_NAME.$PODS_DOMAIN:9094
if [[ ,$KAFKA_CONTROLLER_QUORUM_VOTERS == *,"$KAFKA_NODE_ID"@* ]]; then KAFKA_LISTENERS+=,CONTROLLER://$bind:9093; fi
if [ -n "${EXTERNAL_HOST:-}" ]; then
  KAFKA_LISTENERS+=,EXTERNAL://$bind:9095
  KAFKA_ADVERTISED_LISTENERS+=,EXTERNAL://${EXTERNAL_HOST//'{id}'/$KAFKA_NODE_ID}:9095
fi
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

exec /opt/odradek/docker/entrypoint.sh
