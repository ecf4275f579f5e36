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
    timeout-minutes: 240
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
      - run: .ci/run && make test-system
        if: github.event_name != 'schedule'
      # The lab tests get Traefik from conda-forge.
      - uses: mamba-org/setup-micromamba@v2
        if: github.event_name == 'schedule'
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: make test-real && make image-test && make test-nightly
        if: github.event_name == 'schedule'

  package:
    if: github.ref_type == 'tag'
    needs: test
    # skep is not tested on arm64, so a failure there must not block the release.
    continue-on-error: ${{ matrix.arch == 'arm64' }}
    strategy:
      fail-fast: false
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
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          merge-multiple: true
          path: dist
      - run: packaging/release-notes.sh "${GITHUB_REF_NAME#v}" > notes.md
      - run: sha256sum skep* > SHA256SUMS
        working-directory: dist
      - name: Publish the image
        run: |
          version=${GITHUB_REF_NAME#v}
          image=ghcr.io/${GITHUB_REPOSITORY,,}:$version
          sudo apt-get update -qq && sudo apt-get install -y -qq debootstrap debian-archive-keyring
          tar -xf "dist/skep-$version-linux-x86_64.tar.xz"
          sudo packaging/image.sh "skep-$version-linux-x86_64/bin/skep" "$image"
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          docker push "$image"
          echo "Container image for amd64: \`$image\`" >> notes.md
      - run: gh release create "$GITHUB_REF_NAME" --notes-file notes.md dist/*
