#!/usr/bin/env bash
set -euo pipefail
bin=${BASH_SOURCE[0]%/*}; [ -r "$bin/odradek-env.sh" ] || bin=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")"); . "$bin/odradek-env.sh"
# A restore holds several objects and all group offsets in memory.
[ "${1:-}" != restore ] || KAFKA_HEAP_OPTS=${KAFKA_HEAP_OPTS:--Xmx1g}
run_tool io.odradek.tools.storage.StorageCommand "$@"
