#!/usr/bin/env bash
# Publishes a release. .github/workflows/release.yml runs these steps in this order when a tag is pushed.
#   deploy/publish.sh check <tag>       checks that the tag names the version of this commit
#   deploy/publish.sh images <tag>      builds and pushes the images for this machine's architecture
#   deploy/publish.sh manifests <tag>   joins the images of both architectures under the version
#   deploy/publish.sh files <tag>       publishes what deploy/release.sh built in artifacts/release
# The images are named $IMAGE_PREFIX-api, -silo and -converter. The steps need docker and gh to be signed in.
set -euo pipefail
cd "$(dirname "$0")/.."

fail() { echo "publish: $*" >&2; exit 1; }

[ $# = 2 ] || fail "usage: $0 check|images|manifests|files <tag>"
step=$1 tag=$2
version=$(sed -n 's|.*<Version>\(.*\)</Version>.*|\1|p' Directory.Build.props)
[ "$tag" = "v$version" ] || fail "the tag is $tag, but Directory.Build.props has the version $version. Use v$version."
[[ ${IMAGE_PREFIX:-} == [!/]*/* ]] || fail "set IMAGE_PREFIX to <registry>/<owner>/actors (see docs/contribute/release.md)."
# Unlike GitHub's owners, the names of images must be in lower case.
prefix=${IMAGE_PREFIX,,}
targets=(api silo converter)
architectures=(amd64 arm64)

publish_files() {
    local architecture files options=()
    cd "${ACTORS_RELEASE:-artifacts/release}"
    sha256sum --check --quiet SHA256SUMS
    mapfile -t files < <(awk '{ print $2 }' SHA256SUMS)
    for architecture in "${architectures[@]}"; do
        [[ " ${files[*]} " == *" actors_${version}_$architecture.deb "* ]] ||
            fail "there is no $architecture package of $version. Run deploy/release.sh without arguments."
    done
    [[ $version != *-* ]] || options=(--prerelease)
    gh release create "$tag" --verify-tag --title "Actors $version" --notes-file NOTES.md "${options[@]}" \
        "${files[@]}" SHA256SUMS
}

case $step in
    check) ;;
    images)
        architecture=$(dpkg --print-architecture)
        for target in "${targets[@]}"; do
            docker build -f deploy/Dockerfile --target "$target" -t "$prefix-$target:$version-$architecture" .
            docker push "$prefix-$target:$version-$architecture"
        done ;;
    manifests)
        for target in "${targets[@]}"; do
            image=$prefix-$target:$version
            docker buildx imagetools create --tag "$image" "${architectures[@]/#/"$image"-}"
        done ;;
    files) publish_files ;;
    *) fail "there is no step '$step'. Choose from: check images manifests files" ;;
esac
