#!/usr/bin/env bash
# Takes the pictures in this folder again. It needs the prerequisites of the system tests.
# To add a picture, save it in FirstVisitTests and refer to it in a guide.
set -euo pipefail
cd "$(dirname "$0")/../.."

taken=$PWD/artifacts/pictures
rm -rf "$taken"
CI=true ACTORS_PICTURES=$taken dotnet test tests/Browser.Tests --filter FirstVisitTests "$@"

rm -f docs/pictures/*.png
grep -rhoE --include='*.md' 'pictures/[a-z.-]+\.png' README.md docs | sort -u | while read -r picture; do
    cp "$taken/guide/${picture#pictures/}" docs/pictures/
done
