#!/usr/bin/env bash
# Fails unless every broker from id BROKERS on reports that it has no replicas. INSTALLED_BROKERS is 0 if Helm did not know it; DNS then tells.
set -euo pipefail
# shellcheck source=deploy/helm/odradek/files/http.sh
. /mnt/shared/config/http.sh

exists() { ((id < INSTALLED_BROKERS)) || getent hosts "$host" > /dev/null; }

status=0
for ((id = BROKERS; ; id++)); do
  host=$NAME-$id.$PODS_DOMAIN.
  # A starting broker has not counted its replicas yet, and the name of a deleted pod stays in DNS caches for 30 s.
  until ! exists || get "$host" /health/ready || ((SECONDS > 40)); do sleep 2; done
  exists || break
  replicas=''
  if get "$host" /health/ready && get "$host" /metrics; then
    replicas=$(sed -nE 's/^kafka_server_replicamanager_partitioncount(\{.*\})? ([0-9]+).*/\2/p' <<< "$REPLY")
  fi
  if [ -z "$replicas" ]; then
    echo "Broker $id is not ready, so it may still have replicas. Start it, or set scaleDownCheck=false if you know that it has none."
    status=1
  elif [ "$replicas" != 0 ]; then
    echo "Broker $id still has $replicas replicas. Drain it first: set cordoned.log.dirs=* for it with kafka-configs.sh, and run kafka-balance.sh --execute."
    status=1
  fi
done
if [[ $status != 0 && $ACTION == rollback ]]; then
  echo "Helm refuses upgrades while this rollback is pending. Repeat it after that, or roll back to the revision that helm history shows as deployed."
fi
exit $status
