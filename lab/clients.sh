# shellcheck shell=bash
# Clients of the stack in shop/stack.yml that record what its users would see. lab.sh sources this file.

# The published ports of the services db and cache.
REDIS_PORTS=(6379 6380)
# A client stops after this many attempts, which take at least four hours.
ATTEMPTS=60000

redis() { # NODE PORT COMMAND...
  LD_LIBRARY_PATH=$LIBRARIES in_switch timeout 2 "$APPS/usr/bin/redis-cli" -h "$(address "$1")" -p "$2" "${@:3}" 2>/dev/null
}

write_rows() { # PORT: adds numbers to a set on the node that accepts them, and prints each acknowledged number
  local attempt node last=${NODES[0]} start=$((EPOCHSECONDS * 100000))
  for ((attempt = 0; attempt < ATTEMPTS; attempt++)); do
    for node in "$last" "${NODES[@]}"; do
      [ "$(redis "$node" "$1" SADD rows $((start + attempt)))" = 1 ] || continue
      echo $((start + attempt))
      last=$node
      break
    done
    sleep 0.25
  done
}

send_requests() { # NODE: prints the time, the status and the release of each response from the proxy on that node
  local attempt
  for ((attempt = 0; attempt < ATTEMPTS; attempt++)); do
    echo "$EPOCHREALTIME $(curl --silent --noproxy '*' --max-time 2 --output /dev/null \
      --write-out '%{http_code} %header{release}' "http://$(address "$1")/")"
    sleep 0.25
  done
}

command_clients() { # NODE
  local port
  number "$1" >/dev/null || exit 1
  [ -e "$STATE/apps" ] || die "the lab has no applications. Start it with: lab.sh up --apps"
  for port in "${REDIS_PORTS[@]}"; do in_background "writes-$port" "$HERE/lab.sh" write-rows "$port"; done
  in_background requests "$HERE/lab.sh" send-requests "$1"
}

command_missing() { # PORT [NODE [COUNT]]: returns 1 if an acknowledged write is missing, and 2 if Redis does not respond
  local acknowledged node rows count
  [ -e "$STATE/writes-$1.log" ] || { say "no client writes to port $1. Start the clients with: lab.sh clients NODE"; return 2; }
  # Read the log first, so that a write in progress does not count as missing.
  acknowledged=$(head -n "${3:--0}" "$STATE/writes-$1.log" | sort)
  for node in ${2:-${NODES[@]}}; do
    # PING ends the response, so an error or a timeout cannot look like missing rows.
    rows=$(printf 'SMEMBERS rows\nPING\n' | redis "$node" "$1")
    [[ $rows == *PONG && $rows != *LOADING* ]] || continue
    count=$(comm -23 <(echo "$acknowledged") <(sort <<<"$rows") | grep -c .)
    echo "$count of $(grep -c . <<<"$acknowledged") acknowledged writes are missing on $node"
    return $((count > 0))
  done
  say "Redis does not respond on port $1"
  return 2
}
