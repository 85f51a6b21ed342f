# Tests of every change, the manual on GitHub Pages, and the files of a release.
# The two jobs that can publish check out nothing and run no code of the project.
# The source of GitHub Pages must be set to "GitHub Actions". A tag vVERSION gets the x86-64 files of a release.
# `cargo binstall` can find their archive only once cli/Cargo.toml names a public `repository`.
name: CI

on:
  pull_request:
  push:
    branches: [main]
    tags: ["v[0-9]*"]

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

defaults:
  run:
    shell: bash

jobs:
  test:
    runs-on: ubuntu-24.04
    # The simulator stops starting seeds after about 80 minutes. The rest is for a run with an empty cache.
    timeout-minutes: 150
    # The tests install Debian's packages, which needs root, and Ubuntu lacks some of them.
    container:
      image: rust:1.100-bookworm
      options: --init --shm-size=2g
      volumes:
        - /usr/local/lib/android:/unused/android
        - /usr/share/dotnet:/unused/dotnet
    steps:
      - name: Free disk space for the build directory, which exceeds 10 GB
        run: find /unused -mindepth 2 -delete
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # Debian's Node.js is too old for ESLint.
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - name: Prepare the container
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          rustup component add rustfmt clippy
          apt-get update
          apt-get install --yes --no-install-recommends zstd
      # There are no restore keys, because Cargo never removes outdated dependencies and the cache would keep growing.
      - uses: actions/cache@v4
        with:
          path: ~/.cache/usher-ci
          key: test-${{ hashFiles('Cargo.lock', 'Cargo.toml', '.github/workflows/ci.yml') }}
      - run: .ci/run

  build-manual:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: cargo install --locked --debug mdbook@0.5.2
      - run: mdbook build docs
      - uses: actions/upload-pages-artifact@v4
        with:
          path: target/book
          retention-days: 7

  publish-manual:
    if: github.ref == 'refs/heads/main'
    needs: [test, build-manual]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
      - id: pages
        uses: actions/deploy-pages@v4

  build-release:
    if: github.ref_type == 'tag'
    runs-on: ubuntu-24.04
    # Profile-guided optimization takes two builds. Neither uses a cache, so a release depends only on its commit.
    timeout-minutes: 240
    # The program needs at least the C library of the system that has built it.
    container:
      image: rust:1.100-bookworm
      options: --init
      volumes:
        - /usr/local/lib/android:/unused/android
        - /usr/share/dotnet:/unused/dotnet
    steps:
      - name: Free disk space
        run: find /unused -mindepth 2 -delete
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Check that the tag names the workspace's version
        run: |
          if ! grep --quiet --fixed-strings --line-regexp "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml; then
            echo "::error::The tag $GITHUB_REF_NAME does not name the version in Cargo.toml."
            exit 1
          fi
      - name: Install llvm-profdata
        run: |
          rustup component add llvm-tools
          echo "$(rustc --print target-libdir)/../bin" >> "$GITHUB_PATH"
      - run: cargo xtask release --pgo
      - uses: actions/upload-artifact@v4
        with:
          name: archives
          path: target/archives
          if-no-files-found: error
          retention-days: 7

  publish-release:
    needs: [test, build-release]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v5
        with:
          name: archives
          path: archives
      - name: Attach the files to the tag
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          changelog="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/CHANGELOG.md"
          gh release create "$GITHUB_REF_NAME" archives/* --verify-tag \
            --title "Usher ${GITHUB_REF_NAME#v}" --notes "Read the [changelog]($changelog) before you upgrade."
