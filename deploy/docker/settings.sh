#!/usr/bin/env bash
# settings.sh [FILE [alone]]: the configuration that the environment asks for, as properties to be read after those of FILE. Remarks go to
# stderr. With "alone" the environment does not count, and only what FILE lacks is written. Exits with 1 if a variable cannot be
# honoured. Changes nothing, except that the SCRAM users for formatting go to the file ODRADEK_USERS_FILE, if that is set.
set -euo pipefail
LC_ALL=C.UTF-8 # Letters are code points.

declare -A mounted=() # What FILE says, by key.
declare -A given=()   # What is written.

here=$(dirname "${BASH_SOURCE[0]}")
. "$here/variables.sh"
. "$here/completion.sh"
. "$here/protocols.sh"
. "$here/secrets.sh"
. "$here/bitnami.sh"

remark() { echo "$*" >&2; }
refuse() { remark "$*"; exit 1; }

# REPLY is the value of key $1, or nothing.
get() { REPLY=${given[$1]:-${mounted[$1]:-}}; }
# The same without white space, as lists are compared.
get_list() { get "$1"; REPLY=${REPLY//[[:space:]]/}; }
# The same, and the key is not written.
take() { get "$1"; unset "given[$1]"; }

# As much of the format as it takes to know what is set.
read_mounted() {
  local line pair='^[[:space:]]*([^#!=:[:space:]][^=:[:space:]]*)[[:space:]]*[=:]?[[:space:]]*(.*)$'
  # shellcheck disable=SC2162 # A backslash joins lines.
  while IFS= read line || [ -n "$line" ]; do
    if [[ ${line%$'\r'} =~ $pair ]]; then mounted[${BASH_REMATCH[1]}]=${BASH_REMATCH[2]}; fi
  done < "$1"
}

# REPLY is value $1 as a properties file has it: in ASCII, to fit behind a file of any encoding.
escape() {
  local text=$1 letter code i
  text=${text//\\/\\\\}
  text=${text//$'\n'/\\n}
  text=${text//$'\r'/\\r}
  if [[ $text == [[:space:]]* ]]; then text=\\$text; fi
  REPLY=$text
  if [[ $text != *[![:ascii:]]* ]]; then return; fi
  REPLY=
  for ((i = 0; i < ${#text}; i++)); do
    letter=${text:i:1}
    printf -v code %d "'$letter"
    if ((code > 0xffff)); then
      printf -v letter '\\u%04x\\u%04x' $((0xd800 + (code - 0x10000 >> 10))) $((0xdc00 + (code - 0x10000 & 0x3ff)))
    elif ((code > 0x7f)); then
      printf -v letter '\\u%04x' "$code"
    fi
    REPLY+=$letter
  done
}

if [ -n "${1:-}" ]; then read_mounted "$1"; fi
if [ "${2:-}" != alone ]; then read_file_variables; read_environment; fi
complete
if [ "${2:-}" != alone ]; then restore_listener_prefixes; read_secret_files; apply_bitnami_variables; fi
for key in "${!given[@]}"; do
  escape "${given[$key]}"
  echo "$key=$REPLY"
done | sort
