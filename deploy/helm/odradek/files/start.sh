#!/usr/bin/env bash
# Becomes the image's entry point, unless the value `idle` lists this node.
set -euo pipefail
# shellcheck source=deploy/helm/odradek/files/identity.sh
. /mnt/shared/config/identity.sh
# shellcheck source=deploy/helm/odradek/files/keystore.sh
. /mnt/shared/config/keystore.sh

is_idle() { grep -qsx "$KAFKA_NODE_ID" /mnt/nodes/idle; }

pause() {
  sleep "$1" &
  wait
}

trap 'exit 0' TERM
rm -f /tmp/.idle
if is_idle; then
  trap 'rm -f /tmp/.idle' EXIT
  touch /tmp/.idle
  mkdir -p /tmp/odradek
  /opt/odradek/docker/configure.sh /tmp/odradek/server.properties || true
  echo "Node $KAFKA_NODE_ID is idle until it is removed from the value idle. Its configuration is /tmp/odradek/server.properties."
  while is_idle; do pause 2; done
  # The next container gets the time of the startup probe again.
  exit 0
fi

# A replaced pod has a new address. Started at once, its node would catch up and become ready, and the update would go on to the next pod, while
# nobody can reach this one. A container that restarts keeps its pod's address and /tmp.
if [[ $ADDRESS_WAIT_SECONDS != 0 && -e /var/lib/kafka/data/log/meta.properties && ! -e /tmp/.address-known ]]; then
  echo "Waiting $ADDRESS_WAIT_SECONDS s until DNS caches have dropped this pod's former address; see the chart's dnsCacheSeconds."
  pause "$ADDRESS_WAIT_SECONDS"
fi
touch /tmp/.address-known

if [ -d /etc/kafka/tls ]; then
  while sleep 5; do write_keystore || true; done &
fi
exec /opt/odradek/docker/entrypoint.sh
