#!/usr/bin/env bash
# Builds the documentation site in artifacts/site. A broken link or anchor fails the build.
#   docs/site/build.sh            builds it
#   docs/site/build.sh --serve    also serves it on http://localhost:8080
set -euo pipefail
cd "$(dirname "$0")"

rm -rf ../../artifacts/site
dotnet tool restore >/dev/null
dotnet docfx ../../docfx.json --warningsAsErrors "$@"
