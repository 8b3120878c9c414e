# Sourced by the scripts that a container starts with: writes the node's configuration. Sets here, home and config to the paths of these scripts, the
# distribution and that file.
# shellcheck shell=bash disable=SC2034

here=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
home=${here%/*}

# Room for the configuration and for what the JVM unpacks. A container that may write nothing else has it in memory, or beside its data.
for room in "${ODRADEK_CONFIG_DIR:-/tmp/odradek}" "/dev/shm/odradek-$HOSTNAME" /var/lib/kafka/data/.odradek; do
  if mkdir -p "$room" 2> /dev/null && [ -w "$room" ]; then break; fi
done
config=$room/server.properties
if [ -z "${LOG_DIR:-}" ] || ! mkdir -p "$LOG_DIR" 2> /dev/null || ! [ -w "$LOG_DIR" ]; then export LOG_DIR=$room/logs; fi

"$here/configure.sh" "$config"
