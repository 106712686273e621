#!/usr/bin/env bash
# Lists the Debian packages that a level of tests needs and this machine lacks, and installs them if you agree.
#   tests/install-prerequisites.sh [gate|full|deployment] [--yes]
# Each level includes the ones before it, and the default is full. dotnet test needs none of these packages.
set -euo pipefail

level=full
confirmed=false
for argument; do
    case $argument in
    gate | full | deployment) level=$argument ;;
    --yes) confirmed=true ;;
    *)
        echo "Unknown argument '$argument'. Usage: $0 [gate|full|deployment] [--yes]" >&2
        exit 2
        ;;
    esac
done

declare -A rank=([gate]=1 [full]=2 [deployment]=3)

is_installed() {
    local alternatives probe
    IFS='|' read -ra alternatives <<<"$1"
    for probe in "${alternatives[@]}"; do
        if [[ $probe == /* ]]; then
            compgen -G "$probe" >/dev/null && return
        else
            command -v "$probe" >/dev/null && return
        fi
    done
    return 1
}

missing=()
while read -r row_level name probe packages; do
    if ((rank[$row_level] <= rank[$level])) && ! is_installed "$probe"; then
        if [ "$packages" = - ]; then
            echo "The $name tests need ${probe//|/ or }, which Debian does not have. Install it first." >&2
            exit 1
        fi
        [ ${#missing[@]} -gt 0 ] || echo "The level $level needs these packages:"
        printf '  %-12s %s\n' "$name" "$packages"
        read -ra names <<<"$packages"
        missing+=("${names[@]}")
    fi
done < <(grep '^[a-z]' "$(dirname "$0")/prerequisites.txt")

if [ ${#missing[@]} = 0 ]; then
    echo "Everything that the level $level needs is installed."
    exit 0
fi

if ! command -v apt-get >/dev/null; then
    echo "This script can install packages only on Debian. Install the equivalents yourself." >&2
    exit 1
fi

if ! $confirmed; then
    echo "Debian starts the servers among them as services. The tests start their own, so you can disable those."
    read -rp "Install them? [y/N] " answer || answer=
    if [[ $answer != [yY]* ]]; then
        echo "Nothing was installed. To install without being asked, add --yes." >&2
        exit 1
    fi
fi

apt=(env DEBIAN_FRONTEND=noninteractive apt-get -qq -o DPkg::Lock::Timeout=300)
[ "$(id -u)" = 0 ] || apt=(sudo "${apt[@]}")
"${apt[@]}" update
"${apt[@]}" install --yes --no-install-recommends "${missing[@]}" >/dev/null
echo "Installed ${#missing[@]} packages."
