#!/usr/bin/env bash
# Converts the data of a stopped node for release 0.3.0 or earlier, and exits. It can be repeated, and leaves a blank volume as it is.
set -euo pipefail
# shellcheck source=deploy/docker/prepare.sh
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/prepare.sh"
# shellcheck source=deploy/docker/directories.sh
. "$here/directories.sh"

while read -r directory; do
  if [ -e "$directory/meta.properties" ]; then exec "$home/bin/kafka-storage.sh" downgrade --config "$config"; fi
done < <(data_directories "$config")
echo 'Nothing was converted, because no data directory of this node is formatted.'
