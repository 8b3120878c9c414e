# shellcheck shell=bash
# Sourced by local-cluster: trains the AOT caches of the distribution in $1 in the background, so that the first cluster does not wait
# for them. The pid, the log and a failure marker are kept in the cluster's directory, $2.

# shellcheck source=/dev/null
. "${BASH_SOURCE[0]%/*}/processes.sh"

training_pid() {
  local pid
  pid=$(cat "$2/aot.pid" 2> /dev/null) || return 0
  if has_argument "$pid" "$2/aot.log"; then echo "$pid"; fi
}

has_aot_caches() (
  aot_options=()
  # shellcheck source=/dev/null
  . "$1/bin/odradek-env.sh"
  find_aot tools
  [ ${#aot_options[@]} -gt 0 ]
)

start_training() {
  if has_aot_caches "$1" || [ -n "$(training_pid "$@")" ]; then return; fi
  # A failure is written to the terminal at once. A pipe must not be held open; the next command reports it.
  local screen=/dev/null
  if [ -t 2 ]; then screen=$(tty <&2); fi
  rm -f "$2/aot.failed"
  # shellcheck disable=SC2016
  detach nice -n 19 bash -c '. "$1"; run_training "${@:2}"' odradek-training "${BASH_SOURCE[0]}" "$1" "$2/aot.log" "$2/aot.failed" "$screen" > /dev/null 2>&1
  echo $! > "$2/aot.pid"
}

# run_training DISTRIBUTION LOG FAILURE-MARKER SCREEN: the background process.
run_training() {
  # The lock keeps two clusters from training one distribution at the same time. It is stale if its process is no training.
  lock=$1/libs/aot.lock
  if ! (set -o noclobber; echo $$ > "$lock"); then
    if has_argument "$(cat "$lock")" odradek-training; then return; fi
    echo $$ > "$lock"
  fi
  trap 'rm -f "$lock"' EXIT
  # Bash runs this trap only after the training has exited, and the training first waits for its nodes.
  trap exit TERM
  "$1/bin/odradek-train-aot.sh" > "$2" 2>&1 && return
  printf '\nAOT training failed, so nodes and commands start more slowly. The end of %s:\n%s\n' "$2" "$(tail -n 5 "$2")" | tee "$3" > "$4"
}

stop_training() {
  local pid deadline=$((SECONDS + 20))
  pid=$(training_pid "$@")
  [ -n "$pid" ] || return 0
  kill -s TERM -- "-$pid" 2> /dev/null || true
  while [ -n "$(training_pid "$@")" ] && [ $SECONDS -lt $deadline ]; do sleep 0.1; done
}

report_failed_training() {
  if [ -s "$2/aot.failed" ]; then cat "$2/aot.failed" >&2; fi
}
