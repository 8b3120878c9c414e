# shellcheck shell=bash
# Sourced by local-cluster: trains the AOT caches of the distribution in $1 in the background, so that the first cluster does not wait
# for them. The pid, the log and a failure marker are kept in the cluster's directory, $2.

training_pid() {
  local pid
  pid=$(cat "$2/aot.pid" 2> /dev/null) || return 0
  if grep -qzxF -- "$2/aot.log" "/proc/$pid/cmdline" 2> /dev/null; then echo "$pid"; fi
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
  if [ -t 2 ]; then screen=$(readlink "/proc/$$/fd/2"); fi
  rm -f "$2/aot.failed"
  # The lock keeps two clusters from training one distribution at the same time.
  # shellcheck disable=SC2016
  setsid nice -n 19 bash -c '
    flock --nonblock --conflict-exit-code 0 "$1/libs" "$1/bin/odradek-train-aot.sh" > "$2" 2>&1 && exit
    printf "\nAOT training failed, so nodes and commands start slower. The end of %s:\n%s\n" "$2" "$(tail -n 5 "$2")" | tee "$3" > "$4"
  ' training "$1" "$2/aot.log" "$2/aot.failed" "$screen" < /dev/null > /dev/null 2>&1 &
  echo $! > "$2/aot.pid"
}

stop_training() {
  local pid
  pid=$(training_pid "$@")
  [ -n "$pid" ] || return 0
  kill -s TERM -- "-$pid" 2> /dev/null || true
  # Its nodes inherited the lock, so this waits for all of them.
  flock --wait 20 "$1/libs" true || true
}

report_failed_training() {
  if [ -s "$2/aot.failed" ]; then cat "$2/aot.failed" >&2; fi
}
