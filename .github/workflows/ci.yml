# This workflow is checked with actionlint, but has not run on GitHub yet.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

env:
  DOTNET_NOLOGO: "true"
  DOTNET_CLI_TELEMETRY_OPTOUT: "true"

jobs:
  # Everything, on the distribution whose servers the tests were written against.
  linux:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      image: debian:12
      options: --init --privileged # Some tests create network namespaces.
    steps:
      - name: Install the base tools
        run: |
          apt-get update
          apt-get install -y --no-install-recommends bzip2 ca-certificates curl git iproute2 libicu72 openssl procps
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # The test of the rolling upgrade builds the last release.
      - uses: actions/setup-dotnet@v4
        with:
          global-json-file: global.json
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: bash .ci/run
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-results-linux
          path: |
            artifacts/test-results*
            artifacts/install.log

  # These systems have no packages of the servers, so they run the demo and the tests that need none.
  other:
    strategy:
      fail-fast: false
      matrix:
        include:
          - os: windows-latest
            build: .\build.cmd
          - os: macos-latest
            build: ./build.sh
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-dotnet@v4
        with:
          global-json-file: global.json
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: ${{ matrix.build }} build
      - run: ${{ matrix.build }} run --once
      - run: ${{ matrix.build }} test --unit
      - run: ${{ matrix.build }} publish
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-results-${{ matrix.os }}
          path: artifacts/test-results
