# Sourced by format.sh: makes sure that a node without data is meant to be new.
# shellcheck shell=bash

refuse_to_format() { echo "$*" >&2; exit 1; }

# Prints the places near the directories $1, and in volumes at the data paths of Kafka images, that have been formatted.
formatted_places() {
  local place
  while read -r place; do printf '%s\n' "${place%/*}/meta.properties" "$place"/*/meta.properties; done <<< "$1"
  while read -r _ _ _ _ place _; do
    case $place in
      /var/lib/kafka|/var/lib/kafka/data|/bitnami|/bitnami/kafka|/bitnami/kafka/data|/kafka|/tmp/kafka-logs|/tmp/kraft-combined-logs)
        find "$place" -maxdepth 3 -name meta.properties 2> /dev/null || true ;;
    esac
  done < /proc/self/mountinfo
}

# Exits unless the node of configuration $1 may begin anew in the directories $2.
require_new_node() {
  local id file
  if [[ $2 == *[\"\']* ]]; then
    refuse_to_format "The data directory ${2//$'\n'/,} has quotes in its name, so it would be outside the volume. Remove them from KAFKA_LOG_DIRS."
  fi
  id=$(sed -n 's/^node\.id=//p' "$1" | tail -1)
  while read -r file; do
    if grep -sqxE "(node|broker)\.id=$id" "$file"; then
      refuse_to_format "This node's data is in ${file%/*}, but it would start empty in ${2//$'\n'/,}. Set KAFKA_LOG_DIRS=${file%/*}, or remove that data."
    fi
  done < <(formatted_places "$2")
  # With other controllers, an empty node joins their cluster again.
  if [ -e "$1.had-data" ] && ! grep -qE '^controller\.quorum\.(voters|bootstrap\.servers)=.*,' "$1"; then
    refuse_to_format "This container has had data, but ${2//$'\n'/,} is empty now. Mount its disk, or create the container anew to start an empty cluster."
  fi
}

# Notes beside configuration $1 that the directories $2 have data, unless a restart would lose the data but keep the note.
remember_data() {
  local file=${2%%$'\n'*}/meta.properties
  if [[ -e $file && ($(stat -f -c %T "$file") != tmpfs || $(stat -f -c %T "$1") = tmpfs) ]]; then : > "$1.had-data"; fi
}
