# Sourced by the scripts that ask a node's metrics port. The image has no curl.
# shellcheck shell=bash

# get HOST PATH: REPLY is the response's body. Returns 0 for the status 200, 2 if nothing listens, and otherwise 1.
get() {
  local response header=''
  if [ -r /mnt/metrics/token ]; then header="Authorization: Bearer $(< /mnt/metrics/token)"$'\r\n'; fi
  REPLY=''
  { exec 3<> "/dev/tcp/$1/9404"; } 2> /dev/null || return 2
  printf 'GET %s HTTP/1.0\r\n%s\r\n' "$2" "$header" >&3
  response=$(timeout 10 cat <&3) || true
  exec 3>&-
  REPLY=${response#*$'\r\n\r\n'}
  [[ $response == HTTP/1.?' 200'* ]]
}
