#!/usr/bin/env bash
set -euo pipefail
bin=${BASH_SOURCE[0]%/*}; [ -r "$bin/odradek-env.sh" ] || bin=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")"); . "$bin/odradek-env.sh"
# The commands that it prints must run from where it was called.
run_tool io.odradek.tools.explain.ExplainCommand --scripts-in "$bin" "$@"
