#!/usr/bin/env bash
# A container engine for tests that needs no image registry: Podman behind the Docker API, with separate storage.
#   engine.sh start   builds the base images, starts the engine and prints the environment variables for `docker`
#   engine.sh stop    removes containers, volumes and networks, and stops; logs and images stay in artifacts/containers
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
dir=$(realpath -m "$here/../../../artifacts/containers")
run=/run/actors-tests-$(cksum <<<"$dir" | cut -d' ' -f1) # A socket path must be short.
variables=(
    PATH="$dir/bin:$dir/tools/bin:$PATH" DOCKER_HOST="unix://$run/engine.sock" DOCKER_BUILDKIT=0
    CONTAINERS_CONF="$dir/containers.conf" CONTAINERS_STORAGE_CONF="$dir/storage.conf" BUILDAH_ISOLATION=chroot BUILDAH_FORMAT=docker
    BASE_IMAGE=localhost/base DEBIAN_IMAGE=localhost/debian SDK_IMAGE=localhost/tools NODE_IMAGE=localhost/tools
    POSTGRES_IMAGE=localhost/postgres REDIS_IMAGE=localhost/redis PROXY_IMAGE=localhost/proxy
)
export "${variables[@]}"

fail() { echo "$1" >&2; exit 1; }

configure() {
    mkdir -p "$dir"/{bin,logs,networks,tmp} "$run"
    # The overlay driver needs kernel support and cannot run on top of another overlay file system.
    local driver=vfs
    if grep -qw overlay /proc/filesystems && [ "$(stat -fc %T "$dir")" != overlayfs ]; then driver=overlay; fi
    cat >"$CONTAINERS_STORAGE_CONF" <<END
[storage]
driver = "$driver"
graphroot = "$dir/storage"
runroot = "$run/storage"
[storage.options.overlay]
skip_mount_home = "true"
END
    cat >"$CONTAINERS_CONF" <<END
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "file"
tmp_dir = "$run/tmp"
image_copy_tmp_dir = "$dir/tmp"
[containers]
default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]
[network]
network_backend = "netavark"
network_config_dir = "$dir/networks"
END
    install /dev/stdin "$dir/bin/docker" <<'END'
#!/bin/bash
case $1 in
    compose) exec docker-compose "${@:2}" ;;
    build) exec podman build --build-arg={BASE,SDK,NODE,DEBIAN}_IMAGE "${@:2}" ;;
    *) exec podman "$@" ;;
esac
END
}

install_tools() { # Debian has neither a recent Compose nor the Kubernetes API server.
    local needed=(docker-compose etcd kube-apiserver kube-controller-manager kubectl)
    hash "${needed[@]}" 2>/dev/null && return
    hash micromamba 2>/dev/null || fail "Install ${needed[*]}, or micromamba, by which the tests install them."
    micromamba create -qy -p "$dir/tools" -c conda-forge docker-compose etcd kubernetes-client kubernetes-server
}

# import_debian <image> <release>
import_debian() {
    ! podman image exists "localhost/$1" || return 0
    rm -rf "$dir/debian"
    debootstrap --variant=minbase --include=ca-certificates,tzdata "$2" "$dir/debian"
    echo "deb http://deb.debian.org/debian-security $2-security main" >>"$dir/debian/etc/apt/sources.list"
    tar -C "$dir/debian" -c --exclude=./{dev,usr/share/{doc,info,locale},var/cache/apt,var/lib/apt/lists}/* . |
        podman import --change 'ENV PATH=/usr/local/bin:/usr/sbin:/usr/bin' - "localhost/$1"
    rm -rf "$dir/debian"
}

make_images() {
    import_debian base bookworm
    import_debian debian trixie

    local sdk node recipe target
    sdk=$(dirname "$(realpath "$(command -v dotnet)")")
    node=$(dirname "$(node -p process.execPath)")
    recipe=$(cat "$here"/{Dockerfile,start-postgres} <(dotnet --list-sdks; node --version) | cksum)
    [ "$recipe" != "$(cat "$dir/recipe" 2>/dev/null)" ] || return 0
    mkdir -p "$dir/context"
    cp "$here"/{Dockerfile,start-postgres} "$dir/context"
    tar -cf "$dir/context/tools.tar" "$sdk" "$node"/{node,npm} "$(realpath "$node/../lib/node_modules/npm")" /etc/ssl/certs/ca-certificates.crt
    for target in tools proxy redis postgres; do
        podman build --build-arg TOOLS_PATH="$sdk:$node" --target $target -t $target "$dir/context"
    done
    rm -r "$dir/context"
    echo "$recipe" >"$dir/recipe"
}

# Podman relies on systemd to run health checks, and systemd might not be running here.
check_health() {
    while sleep 2; do
        podman ps -q --filter health=starting --filter health=unhealthy | xargs -rn1 podman healthcheck run || true
    done
}

# Unless its MAC address is set, a bridge takes the lowest address of its ports. A new container can then cut the others
# off from DNS until their ARP entries expire. Debian 12 lacks the fix, https://github.com/containers/netavark/pull/833.
pin_bridge_addresses() {
    local bridge explicitly_set=3 # NET_ADDR_SET in linux/netdevice.h
    while sleep 1; do
        for bridge in $(grep -rhoP '"network_interface": "\K[^"]+' "$dir/networks"); do
            if grep -qsvx $explicitly_set "/sys/class/net/$bridge/addr_assign_type"; then
                ip link set "$bridge" address "$(cat "/sys/class/net/$bridge/address")" || true
            fi
        done
    done
}

stop() {
    [ ! -f "$run/pids" ] || xargs kill <"$run/pids" || true
    rm -f "$run"/{pids,engine.sock}
    local name
    for name in $(podman ps --all --format '{{.Names}}' | tac); do
        podman logs "$name" >"$dir/logs/$name.log" 2>&1 || true
        podman rm --force --depend --ignore --time 0 "$name"
    done
    podman volume prune --force
    podman network prune --force
    podman image prune --force --filter until=24h
}

start() {
    [ "$(id -u)" = 0 ] || fail "The tests of the containers need root."
    configure
    install_tools
    stop
    make_images
    podman system service --time 0 "$DOCKER_HOST" &
    echo $! >"$run/pids"
    check_health >/dev/null &
    echo $! >>"$run/pids"
    pin_bridge_addresses &
    echo $! >>"$run/pids"
    curl -fsS --retry 20 --retry-delay 1 --retry-all-errors --unix-socket "$run/engine.sock" http://engine/_ping
}

case ${1:-} in
    start)
        mkdir -p "$dir"
        "$0" start-logged >"$dir/engine.log" 2>&1 || fail "$(tail -n 30 "$dir/engine.log")"
        printf '%s\n' "${variables[@]}" ;;
    start-logged) start ;;
    stop) stop ;;
    *) fail "usage: $0 start|stop" ;;
esac
