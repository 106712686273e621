#!/usr/bin/env bash
# Searches for faults with random histories. ApiKit/Simulation/README.md explains the output.
#   tests/simulate.sh [--postgres] [histories of each module] [module ...]
# The seeds are new each time, unless SIMULATION_SEED gives the first. --postgres needs Debian's package postgresql.
set -euo pipefail
cd "$(dirname "$0")/.."

if [ "${1:-}" = --postgres ]; then
    # pg_virtualenv starts a temporary server, and names it in the PG variables. Npgsql reads all of them but the host.
    # Actors refuses a server without fsync, which pg_virtualenv turns off.
    SIMULATION_POSTGRES="Host=localhost" exec pg_virtualenv -t -o fsync=on -o max_connections=300 \
        "$PWD/tests/simulate.sh" "${@:2}"
fi

export SIMULATION_HISTORIES=${1:-100}
export SIMULATION_SEED=${SIMULATION_SEED:-$(date +%s)}
modules=("${@:2}")
if [ ${#modules[@]} = 0 ]; then
    for folder in tests/*.Tests/Simulation; do
        modules+=("$(basename "${folder%.Tests/*}")")
    done
fi

status=0
for module in "${modules[@]}"; do
    dotnet test "tests/$module.Tests" --filter Search_ManySeeds --output Detailed --show-stdout All || status=1
done
exit $status
