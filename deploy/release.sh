#!/usr/bin/env bash
# Builds a release in artifacts/release: for each platform, an archive and its CycloneDX bill of
# materials; for Linux, also a Debian package; then SHA256SUMS and NOTES.md.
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

if [[ $* == *linux-* ]] && ! hash dpkg-deb readelf; then
    fail "the Debian packages need dpkg-deb and readelf. Install dpkg and binutils."
fi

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
    if [[ $platform == linux-* ]]; then
        # A silo's unit differs from the API's only in its names.
        sed '/^ExecStart/s/Api/Silo/; /^ExecStart/!s/actors/actors-silo/g; s/^Description=.*/Description=Actors silo/' \
            deploy/systemd/actors.service >"$out/$name/deploy/systemd/actors-silo.service"
        deploy/debian/build.sh "$out/$name" "$version" "$platform" "$out"
    else
        echo "This archive was built on Linux and has never been run on $platform. See deploy/README.md." \
            >"$out/$name/UNTESTED.txt"
    fi
    tar -C "$out" --sort=name --owner=0 --group=0 --numeric-owner --mode=u+w,go-w,a+rX -czf "$out/$name.tar.gz" "$name"
    rm -r "${out:?}/$name"
done

echo "$notes" >"$out/NOTES.md"
cd "$out"
shopt -s nullglob
sha256sum -- *.tar.gz *.deb *.cdx.json | tee SHA256SUMS
