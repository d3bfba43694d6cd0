# Runs .ci/run for each pull request, for the main branch, and before a release.
name: Gate

on:
  pull_request:
  push:
    branches: [main]
  workflow_call:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  gate:
    runs-on: ubuntu-24.04
    # The tests need the programs of Debian 12, and create namespaces and mounts. Podman cannot keep its images on the
    # overlay file system of a container, so it gets volumes.
    container:
      image: debian:12
      options: --privileged --init
      volumes: [/tmp, /var/lib/containers]
    timeout-minutes: 90
    steps:
      - run: >-
          apt-get update && apt-get install -y --no-install-recommends
          bzip2 ca-certificates curl g++ git libicu72 netbase procps
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      # .ci/install takes the linters and Compose from conda-forge.
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
          generate-run-shell: false
      - run: .ci/run
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: gate-logs
          path: artifacts/ci/gate/*.log
