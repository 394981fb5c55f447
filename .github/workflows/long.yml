name: Long suite

on:
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  long:
    runs-on: ubuntu-latest
    # .ci/long installs Debian's packages as root. Ubuntu has Chromium only as a snap.
    container:
      image: debian:12
      # The installation tests boot systems with systemd-nspawn, which needs these privileges.
      options: --init --privileged
    timeout-minutes: 360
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
      - run: .ci/long --all
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-reports
          path: |
            **/target/surefire-reports
            **/target/child-java/stderr.log
