#!/usr/bin/env bash
# Fails unless it is known that no broker from id BROKERS on has replicas. INSTALLED_BROKERS is 0 if Helm could not look that number up.
set -euo pipefail
# shellcheck source=deploy/helm/odradek/files/http.sh
. /mnt/shared/config/http.sh

recorded=$(cat /mnt/nodes/brokers 2> /dev/null) || recorded=0
# DNS covers pods that kubectl scale has added.
exists() { ((id < INSTALLED_BROKERS || id < recorded)) || getent hosts "$host" > /dev/null; }

# Prints the value of the series that matches $1 in REPLY.
metric() { sed -nE "s/^$1 ([0-9]+).*/\\1/p" <<< "$REPLY"; }

# The active controller also knows the replicas of a broker that is down or has never started.
ask_controller() {
  local voter
  for voter in ${VOTERS//,/ }; do
    voter=${voter#*@}
    get "${voter%:*}." /metrics || continue
    if [[ $(metric kafka_controller_kafkacontroller_activecontrollercount) = 1 && $REPLY == *$'\n'odradek_assigned_replicas* ]]; then
      replicas=$(metric "odradek_assigned_replicas\\{broker=\"$id\"\\}")
      replicas=${replicas:-0}
      return
    fi
  done
  return 1
}

# For a cluster without an active controller. A broker has counted its replicas once it is ready.
ask_broker() {
  get "$host" /health/ready && get "$host" /metrics && replicas=$(metric kafka_server_replicamanager_partitioncount)
}

status=0
for ((id = BROKERS; ; id++)); do
  host=$NAME-$id.$PODS_DOMAIN. replicas=''
  # A broker may be starting, and the name of a deleted pod stays in DNS caches for 30 s.
  until ! exists || ask_controller || ask_broker || ((SECONDS > 40)); do sleep 2; done
  exists || break
  if [ -z "$replicas" ]; then
    echo "Broker $id may still have replicas: neither it nor an active controller responds. Start the cluster, or skip this check if you know that it has none."
    status=1
  elif [ "$replicas" != 0 ]; then
    echo "Broker $id still has $replicas replicas. Drain it first: set cordoned.log.dirs=* for it with kafka-configs.sh, and run kafka-balance.sh --execute."
    status=1
  fi
done
if [[ $status != 0 && $ACTION == rollback ]]; then
  echo "Helm refuses upgrades while this rollback is pending, and counts it as a revision. So look up a number with helm history, and roll back to it:" \
    "the same revision again, or the one that it shows as deployed."
fi
exit $status
