name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  schedule:
    - cron: "17 3 * * *"

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    container:
      image: swift:6.3-bookworm
      # The contract tests start Docker engines in their own namespaces.
      options: --privileged
      # The tests need a newer docker CLI than Debian 12 has.
      volumes: ["/usr/bin/docker:/usr/local/bin/docker:ro"]
    steps:
      - run: apt-get update -qq && apt-get install -y -qq --no-install-recommends make
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run
        if: github.event_name != 'schedule'
      - run: make test-real
        if: github.event_name == 'schedule'

  package:
    if: github.ref_type == 'tag'
    needs: test
    strategy:
      matrix:
        include:
          - { arch: amd64, runner: ubuntu-24.04 }
          - { arch: arm64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    container:
      image: swift:6.3-bookworm
      # The package test mounts /proc in new namespaces.
      options: --privileged
    steps:
      - run: >
          apt-get update -qq && apt-get install -y -qq --no-install-recommends
          make xz-utils debootstrap busybox-static iproute2 openssl python3
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: make package-test
      - uses: actions/upload-artifact@v4
        with:
          name: packages-${{ matrix.arch }}
          path: .build/packages/*
          include-hidden-files: true
          if-no-files-found: error

  release:
    needs: package
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          merge-multiple: true
      - run: sha256sum skep* > SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --draft --notes "See CHANGELOG.md." skep* SHA256SUMS
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
