#!/usr/bin/env bash
set -euo pipefail
bin=${BASH_SOURCE[0]%/*}; [ -r "$bin/odradek-env.sh" ] || bin=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
# shellcheck source=/dev/null
. "$bin/odradek-env.sh"
run_tool io.odradek.tools.mirror.manage.ClusterMirrorsCommand "$@"
