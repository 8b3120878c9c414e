#!/usr/bin/env bash
# format.sh CONFIG: formats the directories of a new node, or restores them if ODRADEK_RESTORE has options for that.
# One that has data stays in its cluster, whatever CLUSTER_ID says.
set -euo pipefail

config=$1
bin=$(dirname "${BASH_SOURCE[0]}")/../bin
. "$(dirname "${BASH_SOURCE[0]}")/directories.sh"
. "$(dirname "${BASH_SOURCE[0]}")/unused.sh"
# An id is one word that does not begin as an option does.
asked=$(LC_ALL=C sed 's/[^!-~]//g; s/\\//g; s/^-*//' <<< "${CLUSTER_ID:-${KAFKA_CLUSTER_ID:-${KAFKA_KRAFT_CLUSTER_ID:-}}}")

# Bitnami's way to say that someone else formats them. The node refuses to start on a directory that is not formatted.
skip=${KAFKA_SKIP_KRAFT_STORAGE_INIT:-}
case ${skip//[[:space:]]/} in
  [Yy][Ee][Ss]|[Tt][Rr][Uu][Ee]|1) exit ;;
  [Nn][Oo]|[Ff][Aa][Ll][Ss][Ee]|0|'') ;;
  *) echo "KAFKA_SKIP_KRAFT_STORAGE_INIT is '$skip', but must be yes or no." >&2; exit 1 ;;
esac

directories=$(data_directories "$config")
formatted=yes cluster='' interrupted=''
while read -r directory; do
  if [ -e "$directory/.restore-unfinished" ]; then interrupted=yes; fi
  if [ -r "$directory/meta.properties" ]; then
    cluster=$(sed -n 's/^cluster\.id=//p' "$directory/meta.properties")
  else
    formatted=no
  fi
done <<< "$directories"
restore=''
if [[ -z $cluster || -n $interrupted ]]; then restore=${ODRADEK_RESTORE:-}; fi
if [[ -n $cluster && -z $restore ]]; then
  if [ -n "$asked" ] && [ "$asked" != "$cluster" ]; then
    echo "Ignoring the cluster id $asked: the existing data belongs to cluster $cluster." >&2
  fi
  remember_data "$config" "$directories"
  # A restart need not wait for the command.
  if [ $formatted = yes ]; then exit; fi
fi
if [[ -z $cluster && -z $restore ]]; then require_new_node "$config" "$directories"; fi
users=()
if [ -r "$config.users" ]; then
  while IFS= read -r line; do users+=(--add-scram "$line"); done < "$config.users"
fi
cluster=${cluster:-${asked:-5L6g3nShT-eMCtK--X86sw}}
if [ -n "$restore" ]; then
  read -rd '' -a options <<< "$restore" || true
  "$bin/kafka-storage.sh" restore -t "$cluster" -c "$config" "${users[@]}" "${options[@]}"
  # As after --list or --dry-run. An empty cluster must not start in the place of the restored one.
  read -r directory <<< "$directories"
  if [ -r "$directory/meta.properties" ]; then remember_data "$config" "$directories"; exit; fi
  echo "Nothing was restored, so the node does not start: change ODRADEK_RESTORE." >&2
  exit 1
fi
# The arguments are words.
# shellcheck disable=SC2086
if "$bin/kafka-storage.sh" format --new-node -t "$cluster" -c "$config" "${users[@]}" \
  ${KAFKA_INITIAL_CONTROLLERS:+--initial-controllers "$KAFKA_INITIAL_CONTROLLERS"} ${STORAGE_FORMAT_ARGS:-}; then
  remember_data "$config" "$directories"
  exit
fi
while read -r directory; do
  while [ -n "$directory" ] && ! [ -e "$directory" ]; do directory=${directory%/*}; done
  if ! [ -w "${directory:-/}" ]; then
    echo "${directory:-/} belongs to user $(stat -c %u "${directory:-/}"), but the container runs as user $(id -u): run it as the directory's owner (user:, --user, runAsUser)." >&2
  fi
done <<< "$directories"
exit 1
