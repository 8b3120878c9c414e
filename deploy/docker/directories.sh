# Sourced by the scripts that look into a node's directories before it starts.
# shellcheck shell=bash

# Prints the directories in the configuration file $1, one on each line, as far as they can be told without the node's own reader.
data_directories() {
  local line data='' metadata=''
  while IFS= read -r line; do
    case ${line//[[:space:]]/} in
      log.dirs=*) data=${line#*=} ;;
      log.dir=*) data=${data:-${line#*=}} ;;
      metadata.log.dir=*) metadata=${line#*=} ;;
    esac
  done < "$1"
  tr ',' '\n' <<< "$data${metadata:+,$metadata}"
}
