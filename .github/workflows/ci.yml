name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: dotnet test

  # Every change runs the gate. The nightly run, or one that is started by hand, runs .ci/run --full.
  system:
    runs-on: ubuntu-latest
    timeout-minutes: 150
    # The system tests use Debian's packages; Ubuntu ships its browsers only as snaps. Network namespaces and the
    # converter's sandbox need a privileged container, and --init reaps the processes that the tests kill.
    container:
      image: debian:12
      options: --privileged --init --shm-size 2g
    steps:
      - name: Install what the actions and .NET need
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends ca-certificates curl git libicu72 procps tzdata
      - uses: actions/checkout@v5
        with:
          # The upgrade test builds the last release from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run
        if: github.event_name == 'push' || github.event_name == 'pull_request'
      # It installs veraPDF, which Debian does not have.
      - uses: mamba-org/setup-micromamba@v2
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        with:
          init-shell: none
      - run: .ci/run --full
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-results
          path: artifacts/test-results

  # The README's two commands, with a later date, many processors, a dead proxy and an advisory.
  other-machine:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: sudo apt-get update && sudo apt-get install --yes libfaketime
      - run: tests/other-machine.sh

  # Random histories with new seeds. A failure prints its shortest history.
  simulation:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends postgresql
      - run: tests/simulate.sh 300
      - run: tests/simulate.sh --postgres 30
        if: success() || failure()
