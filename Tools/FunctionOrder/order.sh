#!/bin/bash
# Prints the functions that a release build runs during the demo, a few key presses and a few API requests.
# Usage: order.sh PATH_TO_SKEP
set -euo pipefail
export LC_ALL=C.UTF-8
skep=$(realpath "$1")
[ "$(uname -m)" = x86_64 ] || { echo "tracing requires x86-64; the resulting list works on all architectures" >&2; exit 1; }
work=$(mktemp -d)
terminal() { tmux -u -S "$work/tmux" -f /dev/null "$@"; }
trap 'terminal kill-server 2>/dev/null || true; rm -rf "$work"' EXIT

clang -O1 -Wall -Wextra -Werror -shared -fPIC "$(dirname "$0")/trace.c" -o "$work/trace.so"
readelf -sW "$skep" | awk '$4 == "FUNC" && $7 != "UND" && $3 != 0 { print $2, $8 }' | sort > "$work/names"
cut -d' ' -f1 "$work/names" | uniq > "$work/functions"

# Waits for a command to succeed.
await() {
    for _ in $(seq 600); do "$@" && return; sleep 0.1; done
    echo "timed out waiting for: $*" >&2
    exit 1
}
shows() { [[ $(terminal capture-pane -p) == *"$1"* ]]; }
lacks() { ! shows "$1"; }
begin() {
    terminal send-keys "clear; env XDG_STATE_HOME=$work XDG_CONFIG_HOME=$work TRACE_FOLDER=$work \
LD_PRELOAD=$work/trace.so $skep $*; echo ended \$?" Enter
    await shows "nodes 5/5 ready"
}
end() { terminal send-keys ":q" Enter; await shows "ended 0"; }
request() { curl -sf -o /dev/null --unix-socket "$work/engine" -H 'Content-Type: application/json' "$@"; }

terminal new-session -d -x 200 -y 50 sh
begin demo --seed 7
await shows updating
await lacks updating
for list in dashboard services nodes tasks; do
    terminal send-keys ":$list" Enter
    for key in j j k Down Up; do sleep 0.2; terminal send-keys "$key"; done
done
end
begin demo --listen "unix://$work/engine"
request http://engine/v1.41/services/create -d '{"Name":"one","TaskTemplate":{"ContainerSpec":{"Image":"nginx"},
    "Placement":{"Constraints":["node.labels.zone==a"]}},"Mode":{"Replicated":{"Replicas":1}}}'
request http://engine/v1.41/services
await shows "services 9"
end

sort -u "$work/reached" | join - "$work/names" | cut -d' ' -f2 | sort -u
