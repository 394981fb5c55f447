name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  gate:
    runs-on: ubuntu-latest
    # .ci/run installs Debian's packages as root. Ubuntu has Chromium only as a snap.
    container:
      image: debian:12
      options: --init
    timeout-minutes: 90
    env:
      LANG: C.UTF-8
    steps:
      - name: Install Git and Maven
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git maven
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - name: Allow Git to read the checkout, which belongs to another user
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: .ci/run
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: times
          path: target/times.tsv
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-reports
          path: |
            **/target/surefire-reports
            **/target/child-java/stderr.log

  demo-on-macos:
    runs-on: macos-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ./hotline demo --fast
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: macos-logs
          path: app/target/*.log
