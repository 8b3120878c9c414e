#!/usr/bin/env bash
# await-safe-stop.sh SECONDS: returns once this pod's node is safe to stop, or with status 1 and the reasons after SECONDS. Kubernetes sends SIGTERM
# either way, and shows the reasons in the event FailedPreStopHook. The image has no curl.
set -uo pipefail

while :; do
  # A node that does not listen serves nobody.
  { exec 3<> "/dev/tcp/${BIND_ADDRESS:-localhost}/9404"; } 2> /dev/null || exit 0
  printf 'GET /health/safe-to-stop HTTP/1.0\r\n\r\n' >&3
  answer=$(timeout 10 head -c 8192 <&3)
  exec 3>&-
  if [[ $answer == HTTP/1.?' 200'* ]]; then exit 0; fi
  if ((SECONDS >= $1)); then break; fi
  # At random, so that pods which wait for the same thing seldom go in the same moment.
  sleep $((1 + RANDOM % 3)).$((RANDOM % 10))
done
reasons=${answer#*$'\r\n\r\n'}
echo "Still not safe to stop after $1 s: ${reasons:-the node does not respond.}" >&2
exit 1
