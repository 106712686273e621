# This workflow has never run. It is checked with actionlint, and its logic is in scripts that the tests run.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

env:
  IMAGE_REGISTRY: ${{ vars.IMAGE_REGISTRY }}
  IMAGE_PREFIX: ${{ vars.IMAGE_REGISTRY }}/${{ github.repository_owner }}/actors

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: deploy/publish.sh check "$GITHUB_REF_NAME"
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: npm --prefix web ci && npm --prefix web run translations:complete
      - run: deploy/release.sh
      - run: tests/smoke-test.sh artifacts/release/actors-*-linux-x64.tar.gz
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: artifacts/release
          compression-level: 0

  # Each architecture builds its own images, because the Dockerfile publishes for the machine that runs it.
  images:
    needs: build
    strategy:
      matrix:
        os: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: docker login "$IMAGE_REGISTRY" --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
        env:
          GH_TOKEN: ${{ github.token }}
      - run: deploy/publish.sh images "$GITHUB_REF_NAME"

  publish:
    needs: images
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v4
        with:
          name: release
          path: artifacts/release
      - run: docker login "$IMAGE_REGISTRY" --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
      - run: deploy/publish.sh manifests "$GITHUB_REF_NAME"
      - run: deploy/publish.sh files "$GITHUB_REF_NAME"
