#!/usr/bin/env bash
# Builds the Debian package from the contents of a release archive. deploy/release.sh calls it.
#   deploy/debian/build.sh <unpacked archive> <version> <linux-x64|linux-arm64> <output folder>
set -euo pipefail
umask 022
archive=$1 version=$2 platform=$3 out=$4
here=$(dirname "$0")
case $platform in
    linux-x64) architecture=amd64 ;;
    linux-arm64) architecture=arm64 ;;
    *) echo "There is no Debian package for $platform." >&2; exit 2 ;;
esac
# A tilde sorts a ~dev version before its release. The file name has none, because GitHub would replace it.
debian_version=${version/-/\~}

root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
lib=$root/usr/lib/actors doc=$root/usr/share/doc/actors units=$root/usr/lib/systemd/system
mkdir -p "$root"/{DEBIAN,usr/bin} "$doc/deploy" "$units"
cp -r "$archive" "$lib"

mv "$lib"/{docs,README.md,SECURITY.md,CHANGELOG.md,THIRD-PARTY-NOTICES.txt,sbom.cdx.json} "$doc"
mv "$lib"/deploy/{README.md,nginx,kiosk} "$doc/deploy"
{ cat "$lib/LICENSE"; printf '\nThe licences of the bundled software are in THIRD-PARTY-NOTICES.txt.\n'; } \
    >"$doc/copyright"
rm "$lib/LICENSE"
maintainer=$(sed -n 's/^Maintainer: //p' "$here/control")
printf 'actors (%s) stable; urgency=medium\n\n  * See CHANGELOG.md.\n\n -- %s  %s\n' \
    "$debian_version" "$maintainer" "$(date --utc --rfc-email)" | gzip -9n >"$doc/changelog.gz"

mv "$lib"/deploy/systemd/*.{service,timer} "$units"
sed -i 's|/opt/actors|/usr/lib/actors|g' "$units"/*
install -D "$lib/deploy/systemd/actors.sysusers" "$root/usr/lib/sysusers.d/actors.conf"
rm "$lib/deploy/systemd/actors.sysusers"
install -D "$here/lintian-overrides" "$root/usr/share/lintian/overrides/actors"
cp "$here/adopt-archive" "$lib/deploy/systemd"
for command in actors silo; do
    ln -s ../lib/actors/deploy/systemd/actors-command "$root/usr/bin/$command"
done
# Only LTTng tracing loads this library, and it needs a version of LTTng that Debian no longer has.
rm "$lib/libcoreclrtraceptprovider.so"

find "$root" -type d -exec chmod 755 {} + -o -type f -exec chmod 644 {} +
chmod 755 "$lib"/{Actors.Api,Actors.Silo,createdump,convert.sh,deploy/systemd/*} "$doc/deploy/kiosk/actors-kiosk"
install "$here"/{preinst,postinst,prerm,postrm} "$root/DEBIAN"

# dpkg-shlibdeps cannot do this for another architecture.
glibc=$(readelf --version-info "$lib"/*.so "$lib/Actors.Api" | grep -oP 'GLIBC_\K[0-9.]+' | sort -V | tail -n 1)
size=$(du -sk --apparent-size "$root/usr" | cut -f 1)
# In a binary package, a list of packages must be on one line.
sed "/^#/d; s/@VERSION@/$debian_version/; s/@ARCHITECTURE@/$architecture/; s/@GLIBC@/$glibc/; s/@SIZE@/$size/" \
    "$here/control" | sed -z 's/,\n /, /g' >"$root/DEBIAN/control"
(cd "$root" && find usr -type f -print0 | sort -z | xargs -0 md5sum >DEBIAN/md5sums)
dpkg-deb --root-owner-group -Zxz --build "$root" "$out/actors_${version}_$architecture.deb" >/dev/null
