#!/usr/bin/env bash
# Builds a release in artifacts/release: for each platform, an archive and its CycloneDX bill of
# materials, then SHA256SUMS and NOTES.md.
#   deploy/release.sh              all platforms
#   deploy/release.sh linux-x64    only this one
# An archive holds both programs, Actors.Api and Actors.Silo, and the third-party notices. It needs no .NET.
set -euo pipefail
cd "$(dirname "$0")/.."

fail() { echo "release: $*" >&2; exit 1; }

platforms=$(sed -n 's|.*<RuntimeIdentifiers>\(.*\)</RuntimeIdentifiers>.*|\1|p' Directory.Build.props | tr ';' ' ')
# shellcheck disable=SC2086 # Each word is a platform.
[ $# -gt 0 ] || set -- $platforms
for platform; do
    [[ " $platforms " == *" $platform "* ]] || fail "there is no platform '$platform'. Choose from: $platforms"
done

version=$(sed -n 's|.*<Version>\(.*\)</Version>.*|\1|p' Directory.Build.props)
section=$version
if [[ $version == *-* ]]; then
    section=Unreleased
elif [ -e .git ] && [ -n "$(git status --porcelain)" ]; then
    fail "$version is made from a commit: commit or remove what git status shows"
fi
notes=$(awk -v section="$section" '/^## / { inside = $2 == section; next } inside' CHANGELOG.md)
[ -n "$notes" ] || fail "CHANGELOG.md says nothing under '## $section'"

out=artifacts/release
rm -rf "$out" && mkdir -p "$out"
dotnet tool restore >/dev/null
npm ci --prefix deploy/notices --silent
for platform; do
    name=actors-$version-$platform
    echo "building $name"
    dotnet publish api -r "$platform" --self-contained -o "$out/$name" -v q --nologo \
        -p:ContinuousIntegrationBuild=true -p:RestoreLockedMode=true -p:RunAnalyzers=false
    node deploy/notices/generate.mjs "$out/$name" "$version"
    cp "$out/$name/sbom.cdx.json" "$out/$name.cdx.json"
    cp -r LICENSE SECURITY.md README.md CHANGELOG.md docs "$out/$name"
    cp -r --parents deploy/README.md deploy/systemd deploy/nginx deploy/kiosk "$out/$name"
    if [[ $platform != linux-* ]]; then
        echo "This archive was built on Linux and has never been run on $platform. See deploy/README.md." \
            >"$out/$name/UNTESTED.txt"
    fi
    tar -C "$out" --sort=name --owner=0 --group=0 --numeric-owner --mode=u+w,go-w,a+rX -czf "$out/$name.tar.gz" "$name"
    rm -r "${out:?}/$name"
done

echo "$notes" >"$out/NOTES.md"
cd "$out"
sha256sum -- *.tar.gz *.cdx.json | tee SHA256SUMS
