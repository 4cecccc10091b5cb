# Builds the files of a release, and keeps them as artifacts of the run. It publishes nothing.
name: Release

on:
  push:
    tags: ["**"]

permissions:
  contents: read

jobs:
  program:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # The binary needs the C library that it is built with, or a later one.
    container: rust:1.100-bookworm
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # The version includes the commit, and another user owns the checkout.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: cargo build --release --locked --package usher
      - run: cargo xtask package --program target/release/usher
      - run: cargo xtask image target/usher-image.tar --program target/release/usher
      # An artifact would lose the binary's mode.
      - run: tar --create --gzip --file target/usher-linux-amd64.tar.gz LICENSE --directory target/release usher
      - uses: actions/upload-artifact@v4
        with:
          name: usher
          if-no-files-found: error
          path: |
            target/usher-linux-amd64.tar.gz
            target/usher_*.deb
            target/usher-image.tar

  chart:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: helm package deploy/chart
      - uses: actions/upload-artifact@v4
        with:
          name: chart
          if-no-files-found: error
          path: usher-*.tgz
