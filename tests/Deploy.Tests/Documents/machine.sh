#!/usr/bin/env bash
# machine.sh <empty folder> <repository> <node> <release folder>: boots the host's Debian as a container without a
# network, with the repository at /mnt and the release at /release.
# All writes stay in memory. Prints the process ID of the container's systemd, and exits when standard input closes. Run
# it as root under unshare --mount.
set -euo pipefail
mount -t tmpfs -o mode=755 machine "$1"
cd "$1"
for folder in usr etc var; do
    mkdir -p {root,upper,work}/$folder
    mount -t overlay -o "lowerdir=/$folder,upperdir=upper/$folder,workdir=work/$folder" machine root/$folder
done
mkdir root/{home,media,opt,root,srv}
for link in /bin /sbin /lib*; do [ ! -L "$link" ] || cp -P "$link" root/; done
# Hide the host's services, databases, .NET and Actors installations.
rm -rf root/etc/{systemd/system/*,fstab,hostname,machine-id,cups/printers.conf,postgresql/*,actors*} root/var/{lib/{postgresql/*,private,actors*,man-db/auto-update},log/journal} \
    root/usr/{sbin/policy-rc.d,local/sbin/*,bin/dotnet} root/etc/dotnet
# On a host that is a Docker image, this hook would delete the packages that a test downloads in advance.
rm -f root/etc/apt/apt.conf.d/docker-clean
for runtime in root/usr/{lib,share}/dotnet; do [ ! -d "$runtime" ] || mount -t tmpfs none "$runtime"; done
systemd-id128 new >root/etc/machine-id
echo '127.0.0.1 localhost counter' >>root/etc/hosts

systemd-nspawn --quiet --boot --directory root --machine "actors-$$" --hostname counter --register=no --keep-unit --private-network \
    --resolv-conf=replace-host --link-journal=no --console=passive --bind-ro "$2:/mnt" --bind-ro "$3:/opt/node" \
    --bind-ro "$4:/release" -- --unit=multi-user.target >&2 &
until init=$(pgrep --parent $! --exact systemd) && [ -S "/proc/$init/root/run/dbus/system_bus_socket" ]; do
    kill -0 $!
    [ $SECONDS -lt 120 ] || kill $!
    sleep 0.1
done
echo "$init"
cat >/dev/null
kill -KILL "$init"
wait
