#!/usr/bin/env bash
# Keeps a container running without its node, so that commands can repair its data. Writes the configuration, and formats nothing.
set -euo pipefail
# shellcheck source=deploy/docker/prepare.sh
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/prepare.sh"

trap 'exit 0' TERM INT
echo "This container is idle, and its node does not run. The node's configuration is $config."
while :; do
  sleep 5 &
  wait
done
