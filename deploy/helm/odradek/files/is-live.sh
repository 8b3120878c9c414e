#!/usr/bin/env bash
# The startup and liveness probe. It is a script because an idle pod has no node to respond, and must not be restarted during a repair.
# shellcheck source=deploy/helm/odradek/files/http.sh
. /mnt/shared/config/http.sh

if [ -e /tmp/.idle ] || get "${BIND_ADDRESS:-localhost}" /health/live; then exit 0; fi
echo "${REPLY:-The node does not respond.}"
exit 1
