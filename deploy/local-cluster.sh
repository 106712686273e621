#!/usr/bin/env bash
# Runs a cluster on loopback, in one folder: PostgreSQL, silos, API processes and a load balancer.
#   deploy/local-cluster.sh up         starts 3 silos and 2 API processes, then prints READY <url> <admin token>
#   deploy/local-cluster.sh status     lists the processes and the cluster membership
#   deploy/local-cluster.sh kill N     kills silo N with kill -9
#   deploy/local-cluster.sh scale N    starts or stops silos so that silos 1 to N are running
#   deploy/local-cluster.sh upgrade    rolls out the current build: silos, then API processes (or --servers-first)
#   deploy/local-cluster.sh api ...    runs actors with a command, such as backup FILE, on this cluster's database
#   deploy/local-cluster.sh stop       stops everything except the database, for example before a restore
#   deploy/local-cluster.sh down       stops everything and keeps the data for the next up
# CLUSTER_DIR      the folder for all cluster files (default ./local-cluster)
# CLUSTER_PORT     the load balancer's port (default 5080, or a free port if that is in use)
# CLUSTER_REDIS=1  also starts Redis, and stores cluster membership there instead of in PostgreSQL
# CLUSTER_SILO, CLUSTER_API  prebuilt Actors.Silo.dll and Actors.Api.dll (default: built by the first up and by upgrade)
set -euo pipefail

repository=$(cd "$(dirname "$0")/.." && pwd)
mkdir -p "${CLUSTER_DIR:=$PWD/local-cluster}"
dir=$(cd "$CLUSTER_DIR" && pwd)
run=$dir/run log=$dir/log
default_silos=3 servers=2 patience=60
PATH=$PATH:/usr/sbin # For HAProxy. Debian leaves it out for users other than root.

fail() { echo "local-cluster: $*" >&2; exit 1; }

need() { # need <command> <Debian package>
    command -v "$1" >/dev/null && return
    echo "installing $2"
    local sudo=""; [ "$(id -u)" = 0 ] || sudo=sudo
    $sudo apt-get update -qq >"$log/apt.log" 2>&1
    $sudo env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$2" >>"$log/apt.log" 2>&1 \
        || { cat "$log/apt.log" >&2; fail "$2 could not be installed"; }
}

postgres_program() {
    command -v "$1" 2>/dev/null || ls -d /usr/lib/postgresql/*/bin/"$1" 2>/dev/null | sort -V | tail -1
}

as_postgres() { # PostgreSQL refuses to run as root.
    if [ "$(id -u)" = 0 ]; then (cd / && runuser -u postgres -- "$@"); else "$@"; fi
}

# Process IDs are reused, so a process is identified by its ID and by CLUSTER_DIR in its environment.
pid_of() {
    local file=$run/$1.pid pid
    [ -s "$file" ] || return 1
    pid=$(<"$file")
    grep -qzFx "CLUSTER_DIR=$dir" "/proc/$pid/environ" 2>/dev/null && echo "$pid"
}

supervise() { # Runs a silo and restarts it when it exits, as systemd would. A silo exits when it is declared dead.
    trap 'ended=1' TERM
    while [ -z "${ended:-}" ]; do
        "$@" && break
        sleep 1
    done
}

start() { # start <name> <program ...>: starts the program in its own process group.
    local name=$1; shift
    CLUSTER_DIR=$dir setsid "$@" >>"$log/$name.log" 2>&1 </dev/null &
    echo $! >"$run/$name.pid"
}

stop() { # stop <name ...>: stops the processes gracefully, then forcibly.
    local name pid
    for name in "$@"; do
        pid=$(pid_of "$name") || continue
        kill -TERM -- "-$pid" 2>/dev/null || true
        for _ in $(seq $((patience * 10))); do pid_of "$name" >/dev/null || break; sleep 0.1; done
        pid=$(pid_of "$name") && kill -KILL -- "-$pid"
        rm -f "$run/$name.pid"
    done
}

is_free() { ! (exec 3<>"/dev/tcp/127.0.0.1/$1") 2>/dev/null; }

free_port() {
    local port
    while true; do
        port=$((20000 + RANDOM % 12000))
        is_free "$port" && ! grep -rqsx "$port" "$run"/*.port && { echo "$port"; return; }
    done
}

port_of() { # port_of <name> [preferred]: the port is chosen once and kept across restarts.
    local file=$run/$1.port
    if [ ! -s "$file" ]; then
        if [ -n "${2:-}" ] && is_free "$2"; then echo "$2" >"$file"; else free_port >"$file"; fi
    fi
    cat "$file"
}

until_answers() { # until_answers <what> <url>
    for _ in $(seq $((patience * 10))); do
        curl -fs -o /dev/null --max-time 3 "$2" && return
        sleep 0.1
    done
    tail -n 5 "$log"/*.log >&2
    fail "$1 does not answer at $2 (logs: $log)"
}

secret_of() { # secret_of <name>: the secret is generated once and is readable only by the owner.
    local file=$dir/$1
    [ -s "$file" ] || (umask 077; od -An -N24 -tx1 /dev/urandom | tr -d ' \n' >"$file")
    cat "$file"
}

programs() { # Builds into a new folder each time, because running processes still load files from the old one.
    local built=$dir/programs/$EPOCHSECONDS
    silo=${CLUSTER_SILO:-$built/Actors.Silo.dll} api=${CLUSTER_API:-$built/Actors.Api.dll}
    if [ -z "${CLUSTER_SILO:-}" ] || [ -z "${CLUSTER_API:-}" ]; then
        echo "building the programs, which takes a few minutes"
        dotnet publish "$repository/api" -p:PublishReadyToRun=false -p:RunAnalyzers=false -v q --nologo -o "$built"
    fi
    { [ -f "$silo" ] && [ -f "$api" ]; } || fail "there is no program $silo or $api"
    printf 'silo=%q api=%q\n' "$(realpath "$silo")" "$(realpath "$api")" >"$run/programs"
    . "$run/programs"
}

forget_programs() { # Deletes builds that this script made and that are no longer running.
    local folder
    for folder in "$dir"/programs/*/; do [[ $silo$api == *"$folder"* ]] || rm -rf "$folder"; done
}

connection() {
    export ConnectionStrings__Actors="Host=127.0.0.1;Port=$(port_of postgres);Database=actors;Username=actors;Password=$(secret_of postgres-password)"
    [ ! -s "$run/redis.port" ] || export ConnectionStrings__Redis="127.0.0.1:$(port_of redis),password=$(secret_of redis-password)"
}

start_redis() {
    need redis-server redis-server
    port_of redis >/dev/null
    pid_of redis >/dev/null && return
    (umask 077; printf 'bind 127.0.0.1\nport %s\nrequirepass %s\ndir "%s"\nappendonly yes\n' "$(port_of redis)" "$(secret_of redis-password)" "$dir" >"$dir/redis.conf")
    # Redis would write its title over the environment by which pid_of recognises it.
    start redis redis-server "$dir/redis.conf" --set-proc-title no
}

start_postgres() {
    local data=$dir/postgres ctl
    ctl=$(postgres_program pg_ctl)
    port_of postgres >/dev/null
    if [ ! -f "$data/PG_VERSION" ]; then
        local password; password=$(mktemp)
        secret_of postgres-password >"$password"
        mkdir -p "$data"
        if [ "$(id -u)" = 0 ]; then chown postgres "$data" "$password"; fi
        chmod 700 "$data"
        as_postgres "$(postgres_program initdb)" -D "$data" -U actors -A scram-sha-256 --pwfile="$password" -E UTF8 --locale=C --no-instructions >>"$log/postgres.log" 2>&1 \
            || { cat "$log/postgres.log" >&2; rm -rf "$data" "$password"; fail "PostgreSQL could not make $data (can the user postgres enter $dir?)"; }
        rm -f "$password"
    fi
    as_postgres "$ctl" status -D "$data" >/dev/null || as_postgres "$ctl" start -D "$data" -w -t "$patience" -l "$data/server.log" -o \
        "-c listen_addresses=127.0.0.1 -c port=$(port_of postgres) -c unix_socket_directories=$data -c max_connections=200" >>"$log/postgres.log" 2>&1 \
        || { tail -n 20 "$data/server.log" >&2; fail "PostgreSQL does not start"; }
    export PGPASSWORD; PGPASSWORD=$(secret_of postgres-password)
    local there="-h 127.0.0.1 -p $(port_of postgres) -U actors"
    "$(postgres_program psql)" $there -d postgres -Atqc "SELECT 1 FROM pg_database WHERE datname = 'actors'" | grep -q 1 \
        || "$(postgres_program createdb)" $there actors
}

start_silo() {
    pid_of "silo-$1" >/dev/null && return
    start "silo-$1" "$0" supervise dotnet "$silo" --Cluster:Endpoint "127.0.0.1:$(port_of "silo-$1")" --Data:Path "$dir/data/silo-$1"
}

start_server() {
    pid_of "api-$1" >/dev/null && return
    Admin__Token=$(secret_of admin-token) start "api-$1" dotnet "$api" --urls "http://127.0.0.1:$(port_of "api-$1")" \
        --Data:Path "$dir/data/api-$1" --Proxy:Known:0 127.0.0.1
}

start_balancer() {
    pid_of balancer >/dev/null && return
    {
        echo "global"
        echo "  stats socket '$run/balancer.sock' mode 600 level admin"
        echo "defaults"
        echo "  mode http"
        echo "  timeout connect 2s"
        echo "  timeout client 60s"
        echo "  timeout server 60s"
        echo "  timeout tunnel 1h"
        echo "  option forwardfor"
        # Retry on another API process only if the connection failed.
        echo "  retries 3"
        echo "  option redispatch 1"
        echo "  retry-on conn-failure"
        echo "frontend front"
        echo "  bind 127.0.0.1:$(port_of balancer "${CLUSTER_PORT:-5080}")"
        echo "  default_backend servers"
        echo "backend servers"
        echo "  balance leastconn"
        echo "  option httpchk GET /readyz"
        for i in $(seq $servers); do echo "  server api-$i 127.0.0.1:$(port_of "api-$i") check inter 1s fall 2 rise 1"; done
    } >"$dir/balancer.cfg"
    start balancer haproxy -db -f "$dir/balancer.cfg"
}

balancer() { socat - "UNIX-CONNECT:$run/balancer.sock" <<<"$*"; }

until_balancer_says() { # until_balancer_says <server> <pattern for "active requests,status">
    for _ in $(seq $((patience * 10))); do
        balancer show stat | cut -d, -f2,5,18 | grep -E "^$1,$2" >/dev/null && return
        sleep 0.1
    done
    fail "the load balancer does not report $1 as $2"
}

numbers() { # Lists the numbers of all silos that were ever started, in order.
    ls "$run" | sed -n 's/^silo-\([0-9]*\)\.port$/\1/p' | sort -n
}

status() {
    [ -s "$run/programs" ] || fail "there is no cluster in $dir: run up first"
    local name
    for name in balancer $(for i in $(seq $servers); do echo "api-$i"; done) $(for i in $(numbers); do echo "silo-$i"; done) $([ ! -s "$run/redis.port" ] || echo redis); do
        printf '%-10s 127.0.0.1:%-6s %s\n' "$name" "$(port_of "$name")" "$(pid_of "$name" || echo 'not running')"
    done
    echo
    . "$run/programs"
    connection
    (cd "$dir" && dotnet "$silo" status)
}

active() { (cd "$dir" && dotnet "$silo" status 2>/dev/null) | sed -n 's/^\([0-9]*\) active silos$/\1/p'; }

until_active() { # until_active <count>
    for _ in $(seq $patience); do [ "$(active)" = "$1" ] && return; sleep 0.3; done
    tail -n 5 "$log"/silo-*.log >&2
    fail "there are $(active) active silos instead of $1 (logs: $log)"
}

up() {
    mkdir -p "$run" "$log" "$dir/data"
    need curl curl
    need haproxy haproxy
    need socat socat
    [ -n "$(postgres_program initdb)" ] || need initdb postgresql
    if [ -s "$run/programs" ] && [ -z "${CLUSTER_SILO:-}${CLUSTER_API:-}" ]; then . "$run/programs"; else programs; fi
    start_postgres
    # Running silos keep their membership store. New ones in another store would form a second cluster.
    if [ -n "$(running_silos)" ]; then
        [ -z "${CLUSTER_REDIS:-}" ] || [ -s "$run/redis.port" ] || fail "silos run without Redis: run stop first"
        [ ! -s "$run/redis.port" ] || start_redis
    elif [ -n "${CLUSTER_REDIS:-}" ]; then
        start_redis
    else
        stop redis
        rm -f "$run/redis.port"
    fi
    connection
    for i in $(seq $default_silos); do start_silo "$i"; done
    for i in $(seq $servers); do start_server "$i"; done
    for i in $(seq $servers); do until_answers "api-$i" "http://127.0.0.1:$(port_of "api-$i")/readyz"; done
    start_balancer
    until_answers "the load balancer" "http://127.0.0.1:$(port_of balancer)/readyz"
    until_active "$(running_silos | wc -l)"
    ready
}

ready() { echo "READY http://127.0.0.1:$(port_of balancer) $(secret_of admin-token)"; }

scale() {
    [[ ${1:-} =~ ^[1-9][0-9]?$ ]] || fail "scale needs a number of silos from 1 to 99"
    running
    for i in $(seq "$1"); do add_silo "$i"; done
    for i in $(numbers); do if [ "$i" -gt "$1" ]; then stop "silo-$i"; fi; done
    until_active "$1"
    ready
}

running() {
    pid_of balancer >/dev/null || fail "no cluster runs in $dir: run up first"
    . "$run/programs"
    connection
}

running_silos() { local i; for i in $(numbers); do ! pid_of "silo-$i" >/dev/null || echo "$i"; done; }

add_silo() { # Returns when the silo has joined the cluster.
    pid_of "silo-$1" >/dev/null && return
    start_silo "$1"
    until_active "$(running_silos | wc -l)"
}

upgrade() {
    [[ ${1:-} =~ ^(--servers-first)?$ ]] || fail "upgrade has no option $1"
    running
    programs
    if [ -n "${1:-}" ]; then replace_servers; replace_silos; else replace_silos; replace_servers; fi
    forget_programs
    ready
}

replace_silos() {
    # Add a spare silo first, so that even a one-silo cluster keeps serving and a build that fails to start replaces
    # nothing.
    local silos spare
    silos=$(running_silos)
    spare=$(($(tail -n 1 <<<"$silos") + 1))
    add_silo $spare
    for i in $silos; do
        stop "silo-$i"
        add_silo "$i"
        echo "silo-$i is replaced"
    done
    stop "silo-$spare"
    rm "$run/silo-$spare.port"
}

replace_servers() {
    for i in $(seq $servers); do
        balancer "set server servers/api-$i state drain" >/dev/null
        # Open WebSockets never drain. Their pages reconnect after the process stops.
        (patience=5 until_balancer_says "api-$i" 0,) 2>/dev/null || true
        stop "api-$i"
        start_server "$i"
        until_answers "api-$i" "http://127.0.0.1:$(port_of "api-$i")/readyz"
        balancer "set server servers/api-$i state ready" >/dev/null
        until_balancer_says "api-$i" '[0-9]+,UP'
        echo "api-$i is replaced"
    done
}

api_command() {
    [ -s "$run/programs" ] || fail "there is no cluster in $dir: run up first"
    [ $# -gt 0 ] || fail "api needs a command (see api --help)"
    . "$run/programs"
    connection
    Data__Path=$dir/data/api-1 dotnet "$api" "$@"
}

kill_silo() {
    local pid
    pid=$(pid_of "silo-${1:-}") || fail "silo ${1:-} does not run"
    kill -KILL -- "-$pid"
    rm -f "$run/silo-$1.pid"
}

stop_programs() { stop balancer $(seq -f api-%g $servers) $(for i in $(numbers 2>/dev/null); do echo "silo-$i"; done); }

down() {
    stop_programs
    stop redis
    local ctl; ctl=$(postgres_program pg_ctl)
    if [ -f "$dir/postgres/PG_VERSION" ] && as_postgres "$ctl" status -D "$dir/postgres" >/dev/null; then
        as_postgres "$ctl" stop -D "$dir/postgres" -m fast -w >>"$log/postgres.log" 2>&1
    fi
}

case "${1:-}" in
    up) up ;;
    status) status ;;
    kill) kill_silo "${2:-}" ;;
    scale) scale "${2:-}" ;;
    upgrade) upgrade "${2:-}" ;;
    api) shift; api_command "$@" ;;
    stop) stop_programs ;;
    down) down ;;
    supervise) shift; supervise "$@" ;;
    *) sed -n '2,14s/^# \{0,1\}//p' "$0"; [ "${1:-}" = help ] || exit 2 ;;
esac
