#!/usr/bin/env bash
# The init container that converts a volume for release 0.3.0 or earlier.
set -euo pipefail
# shellcheck source=deploy/helm/odradek/files/identity.sh
. /mnt/shared/config/identity.sh
exec /opt/odradek/docker/downgrade.sh
