#!/usr/bin/env bash
# kafka-server-stop.sh [server.properties] [--node-id=N | --process-role=broker|controller]
# Asks the nodes that were started from this distribution to stop, all or those that match.
set -euo pipefail
bin=${BASH_SOURCE[0]%/*}; [ -r "$bin/odradek-env.sh" ] || bin=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")"); . "$bin/odradek-env.sh"

node_id='' role='' file=''
while [ $# -gt 0 ]; do
  case $1 in
    --node-id=*) node_id=${1#*=} ;;
    --process-role=*) role=${1#*=} ;;
    --node-id|--process-role)
      [ $# -ge 2 ] || die "$1 needs a value, for example $1=1."
      if [ "$1" = --node-id ]; then node_id=$2; else role=$2; fi
      shift ;;
    -h|--help) echo "USAGE: $0 [server.properties] [--node-id=<id>] [--process-role=<broker|controller>]"; exit 0 ;;
    -*) die "'$1' is not an option of kafka-server-stop.sh; the options are --node-id and --process-role." ;;
    *) file=$(readlink -f -- "$1") || file=''
       [ -r "$file" ] || die "The configuration file $1 does not exist or is not readable." ;;
  esac
  shift
done
case $role in ''|broker|controller) ;; *) die "--process-role must be broker or controller, not '$role'." ;; esac

main=io.odradek.broker.app.Main

# node_pids prints the process ids of this distribution's nodes. node_arguments prints the arguments of the main class of process $1, one
# per line. process_owner prints the user of process $1, and fails if it has exited.
if [ -r /proc/self/cmdline ]; then # has a fallback
  proc=/proc # has a fallback
  words_of() { tr '\0' '\n' 2> /dev/null < "$proc/$1/cmdline" || true; }
  node_pids() {
    local dir words
    for dir in "$proc"/[0-9]*; do
      words=$(words_of "${dir##*/}")
      if grep -qxF -- "-Dodradek.home=$ODRADEK_HOME" <<< "$words" && grep -qxF $main <<< "$words"; then echo "${dir##*/}"; fi
    done
  }
  node_arguments() { words_of "$1" | LC_ALL=C sed "1,/^$main\$/d"; }
  process_owner() { [ -d "$proc/$1" ] && file_status %U %Su "$proc/$1"; }
else
  # ps joins the arguments with spaces, which paths may contain too. So these split at the words that kafka-server-start.sh puts next.
  # Outside a UTF-8 locale, ps escapes letters that are not ASCII.
  node_pids() {
    local all pid line
    all=$(env LC_ALL=en_US.UTF-8 ps -A -ww -o pid= -o args=) || die "Cannot find the nodes, because ps failed to list the processes."
    while read -r pid line; do
      if [[ $line == *" -Dodradek.home=$ODRADEK_HOME -Dkafka.logs.dir="*" $main "* ]]; then echo "$pid"; fi
    done <<< "$all"
  }
  node_arguments() {
    local line
    line=$(env LC_ALL=en_US.UTF-8 ps -ww -o args= -p "$1") || return 0
    line=${line#*" $main "}
    while [[ $line == *' --override'* ]]; do
      printf '%s\n' "${line%% --override*}" --override
      line=${line#* --override}; line=${line#[ =]}
    done
    printf '%s\n' "$line"
  }
  process_owner() { ps -o user= -p "$1"; }
fi

# The configuration file of the node with process id $1.
config_of() {
  local config
  IFS= read -r config <<< "$(node_arguments "$1")"
  readlink -f -- "$config"
}

# Setting $2 of the node with process id $1: its --override if there is one, else its configuration file's.
setting() {
  local pid=$1 key=$2 word value='' take=no
  while IFS= read -r word; do
    if [ "$take" = yes ]; then
      case $word in "$key="*) value=${word#*=} ;; esac
      take=no
    elif [ "$word" = --override ]; then
      take=yes
    fi
  done <<< "$(node_arguments "$pid")"
  echo "${value:-$(property "$(config_of "$pid")" "$key" 2> /dev/null)}"
}

stopped=0 refused=no
pids=$(node_pids) || exit 1
for pid in $pids; do
  if [ -n "$file" ] && [ "$(config_of "$pid")" != "$file" ]; then continue; fi
  if [ -n "$node_id" ] && [ "$(setting "$pid" node.id)" != "$node_id" ]; then continue; fi
  if [ -n "$role" ] && [[ ,$(setting "$pid" process.roles | tr -d ' '), != *,$role,* ]]; then continue; fi
  if kill -s TERM "$pid" 2> /dev/null; then
    stopped=$((stopped + 1))
  elif owner=$(process_owner "$pid"); then # Else it has just ended by itself.
    echo "User $(id -un) is not permitted to stop the node with process id $pid: run this as user $owner, or use sudo." >&2
    refused=yes
  fi
done
[ $refused = no ] || exit 1
if [ $stopped = 0 ]; then
  die "No kafka server to stop${node_id:+ with node.id $node_id}${role:+ with the role $role}${file:+ of $file}: none that was started from $ODRADEK_HOME is running."
fi
