#!/usr/bin/env bash
# Runs the README's two commands on a copy of HEAD, as another person's machine would. Needs Linux.
#   tests/other-machine.sh               all conditions
#   tests/other-machine.sh future proxy  only these
# The conditions:
#   future      the date is 18 months ahead (needs libfaketime)
#   many-cores  .NET sees 16 processors
#   proxy       the proxy variables name a closed port, once the packages are restored
# Always, NuGet reports an advisory, the copy has no .git and an unusual path, the time zone is far from UTC, and Actors
# keeps running during dotnet test.
set -euo pipefail
cd "$(dirname "$0")/.."

fail() { echo "other-machine: $*" >&2; exit 1; }
has() { [[ " $conditions " == *" $1 "* ]]; }

all="future many-cores proxy"
conditions=${*:-$all}
for condition in $conditions; do
    [[ " $all " == *" $condition "* ]] || fail "there is no condition '$condition'. Choose from: $all"
done
hash curl || fail "install curl."
if has future; then
    faketime=$(compgen -G '/usr/lib/*/faketime/libfaketimeMT.so.1') || fail "install libfaketime."
fi

work=$(mktemp -d)
clean_up() {
    # Each background job has its own process group, which includes the program that dotnet run started.
    for job in $(jobs -p); do kill -- "-$job" || true; done
    wait 2>/dev/null
    dotnet build-server shutdown >/dev/null || true
    rm -rf "$work"
}
trap clean_up EXIT
set -m

export TZ=Pacific/Chatham MSBUILDDISABLENODEREUSE=1

node tests/node/advisory-feed.mjs "$work/NuGet.Config" >/dev/null &
until [ -s "$work/NuGet.Config" ]; do sleep 1; done
copy="$work/Hôtel de ville"
mkdir "$copy"
git archive HEAD | tar -xC "$copy"
cd "$copy"

# The package sources' certificates would have expired in the future, and the proxy would hide them.
if has future || has proxy; then
    dotnet restore --verbosity quiet >"$work/restore.log" || fail "the restore failed: $(cat "$work/restore.log")"
    for folder in web tests/node; do npm --prefix $folder ci --silent; done
fi
if has future; then
    export LD_PRELOAD=$faketime FAKETIME=+548d FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0
    # File times are shifted when they are read, so they must be shifted back when they are set.
    export FAKE_UTIME=1
fi
if has many-cores; then
    export DOTNET_PROCESSOR_COUNT=16
fi
if has proxy; then
    export {http,https,all}_proxy=http://127.0.0.1:9 {HTTP,HTTPS,ALL}_PROXY=http://127.0.0.1:9
    unset no_proxy NO_PROXY
fi
echo "SDK $(dotnet --version), Node.js $(node --version), $(date +%F), conditions: $conditions"

dotnet run --project api >"$work/run.log" 2>&1 </dev/null &
actors=$!
is_ready() {
    local address
    address=$(sed -n 's/^Actors is at //p' "$work/run.log")
    [ -n "$address" ] && curl --noproxy '*' --fail --silent --output /dev/null "$address/readyz"
}
for ((seconds = 0; ; seconds++)); do
    is_ready && break
    kill -0 $actors 2>/dev/null || fail "dotnet run failed: $(cat "$work/run.log")"
    ((seconds < 1800)) || fail "Actors was not ready after 30 minutes: $(cat "$work/run.log")"
    sleep 1
done
grep -q 'warning NU1903' "$work/run.log" || fail "NuGet did not see the advisory: $(cat "$work/run.log")"
echo "dotnet run: passed"

dotnet test </dev/null | sed --unbuffered '/warning NU1903/d' || fail "dotnet test failed."
is_ready || fail "Actors stopped during the tests: $(cat "$work/run.log")"
echo "dotnet test: passed"
