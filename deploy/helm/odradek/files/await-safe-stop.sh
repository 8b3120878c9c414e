#!/usr/bin/env bash
# await-safe-stop.sh SECONDS: returns once this pod's node is safe to stop, or with status 1 and the reasons after SECONDS. Kubernetes sends SIGTERM
# either way, and shows the reasons in the event FailedPreStopHook.
set -uo pipefail
# shellcheck source=deploy/helm/odradek/files/http.sh
. /mnt/shared/config/http.sh

# The Service of all nodes is gone, though DNS works, after `helm uninstall` or with `stopped`. No other node will come back then.
is_cluster_ending() { ! getent hosts "$PODS_DOMAIN." && getent hosts "kubernetes.default.${PODS_DOMAIN#*.*.}."; } > /dev/null

# A node that does not listen yet may have no signal handler either, and the kernel then drops the one SIGTERM that Kubernetes sends.
repeat_signal() { while sleep 2; do kill -TERM 1; done < /dev/null > /dev/null 2>&1 & }

misses=0
until get "${BIND_ADDRESS:-localhost}" /health/safe-to-stop; do
  # A node that does not listen serves nobody.
  if [ $? = 2 ]; then
    repeat_signal
    exit 0
  fi
  # One lost DNS response must not end the wait.
  if ! is_cluster_ending; then misses=0; elif ((++misses == 3)); then exit 0; fi
  if ((SECONDS >= $1)); then
    echo "Still not safe to stop after $1 s: ${REPLY:-the node does not respond.}" >&2
    exit 1
  fi
  # At random, so that pods which wait for the same thing seldom go in the same moment.
  sleep $((1 + RANDOM % 3)).$((RANDOM % 10))
done
