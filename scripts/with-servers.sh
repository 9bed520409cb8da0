#!/usr/bin/env bash
# Runs a command while a Redis and a PostgreSQL server run, for the tests of queues:
#   scripts/with-servers.sh npm run test:all -- test/extensions/study/cli/queue
# Both have a free port and a temporary folder, and stop at the end.
set -euo pipefail

folder="$(mktemp -d)"
chmod 755 "$folder"
# Debian keeps the programs of PostgreSQL outside the path.
PATH="$PATH:$(printf '%s:' /usr/lib/postgresql/*/bin)"
# PostgreSQL refuses to run as root.
as_postgres=()
[ "$(id -u)" != 0 ] || as_postgres=(runuser -u postgres --)

stop() {
  [ ! -f "$folder/redis.pid" ] || kill "$(cat "$folder/redis.pid")" || true
  [ ! -f "$folder/postgres/data/postmaster.pid" ] || "${as_postgres[@]}" "$(command -v pg_ctl)" stop --silent --mode immediate --pgdata "$folder/postgres/data" || true
  rm -rf "$folder"
}
trap stop EXIT

free_port() {
  node -e 'const server = net.createServer().listen(0, () => { console.log(server.address().port); server.close(); })'
}

start_redis() {
  local port
  port="$(free_port)"
  redis-server --port "$port" --bind 127.0.0.1 --dir "$folder" --save '' --daemonize yes \
    --pidfile "$folder/redis.pid" > /dev/null &&
    export PEERSCOPE_REDIS="redis://127.0.0.1:$port"
}

start_postgres() {
  local port data="$folder/postgres/data"
  port="$(free_port)"
  mkdir "$folder/postgres" &&
    { [ "$(id -u)" != 0 ] || chown postgres "$folder/postgres"; } &&
    "${as_postgres[@]}" "$(command -v initdb)" --pgdata "$data" --username peerscope --auth trust --no-sync > /dev/null &&
    "${as_postgres[@]}" "$(command -v pg_ctl)" start --wait --silent --pgdata "$data" --log "$folder/postgres/log" \
      --options "-p $port -k $folder/postgres -c listen_addresses=127.0.0.1 -c fsync=off" &&
    export PEERSCOPE_POSTGRES="postgres://peerscope@127.0.0.1:$port/postgres"
}

fail() {
  echo "$1 is installed, but does not start" >&2
  exit 1
}

if command -v redis-server > /dev/null; then start_redis || fail Redis; else echo 'SKIPPED: the tests that need Redis'; fi
if command -v initdb > /dev/null; then start_postgres || fail PostgreSQL; else echo 'SKIPPED: the tests that need PostgreSQL'; fi

"$@"
