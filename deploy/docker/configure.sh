#!/usr/bin/env bash
# configure.sh CONFIG: writes the node's configuration from the file that somebody mounted, if any, and the environment.
set -euo pipefail

config=$1
here=$(dirname "${BASH_SOURCE[0]}")

# Whether $1 is the distribution's own, or a link that the last start left.
is_ours() { [ "$1" -ef "$config" ] || cmp -s "$1" "$here/../config/server.properties"; }

# Where each image looks for a file. In Bitnami's it counts alone, in the others the environment wins over it.
find_mounted() {
  for mounted in /mnt/shared/config/server.properties "${KAFKA_MOUNTED_CONF_DIR:-/bitnami/kafka/config}/server.properties" \
      /opt/bitnami/kafka/config/server.properties /opt/kafka/config/server.properties /etc/kafka/server.properties /etc/kafka/kafka.properties; do
    # Without its file the node would start unsecured, and as a cluster of its own.
    if [[ (-e $mounted && ! -r $mounted) || (-d ${mounted%/*} && ! -x ${mounted%/*}) ]]; then
      echo "User $(id -u) cannot read $mounted. Give it access, or run the container as the file's owner (user:, --user, runAsUser)." >&2
      exit 1
    fi
    if [ -e "$mounted" ] && ! is_ours "$mounted"; then return; fi
  done
  mounted=''
}

# The file $1 without a byte-order mark, so that more can be added to it.
plain_text() {
  if [ "$(tr -d -c '\0' < "$1" | wc -c)" != 0 ]; then
    echo "$1 is not in UTF-8: save the file as UTF-8." >&2
    exit 1
  fi
  LC_ALL=C sed $'1s/^\xef\xbb\xbf//' "$1"
}

find_mounted
umask 077 # There may be passwords in it.
: > "$config.users"
{ if [ -n "$mounted" ]; then plain_text "$mounted"; echo; fi; } > "$config"
alone=''
if [[ $mounted == */bitnami/* || $mounted == "${KAFKA_MOUNTED_CONF_DIR:-/bitnami}"/* ]]; then
  alone=alone
  echo "Using the settings in $mounted instead of the environment variables." >&2
fi
added=$(ODRADEK_USERS_FILE=$config.users "$here/settings.sh" "$config" $alone)
echo "$added" >> "$config"

# Where other images leave what they wrote. Nobody needs it to start.
for place in /opt/kafka/config/server.properties /etc/kafka/kafka.properties; do
  if ! [ -e "$place" ] || is_ours "$place"; then ln -sf "$config" "$place" 2> /dev/null || true; fi
done

# Apache's and Bitnami's images copy the mounted directory $1 into their own, $2, where settings then name keystores and JAAS files.
link_mounted() {
  local file
  for file in "$1"/*; do
    if [[ -e $file && $file != */server.properties && ! -e $2/${file##*/} ]]; then ln -s "$file" "$2/" 2> /dev/null || true; fi
  done
}
link_mounted /mnt/shared/config /opt/kafka/config
link_mounted "${KAFKA_MOUNTED_CONF_DIR:-/bitnami/kafka/config}" /opt/bitnami/kafka/config
