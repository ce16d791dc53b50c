name: build

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          # The compatibility tests build earlier releases from the history.
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven

      - name: Test all modules
        if: runner.os != 'Windows'
        run: ./mvnw -B --no-transfer-progress verify
      - name: Run the demo
        if: runner.os != 'Windows'
        run: ./gossip demo

      # The tests of the command and of whole processes need a POSIX shell and signals.
      - name: Test the library on Windows
        if: runner.os == 'Windows'
        shell: cmd
        run: .\mvnw.cmd -B --no-transfer-progress -pl "gossip-transport-udp,gossip-transport-tcp" -am verify
      - name: Test whole nodes on Windows
        if: runner.os == 'Windows'
        shell: cmd
        run: .\mvnw.cmd -B --no-transfer-progress -pl gossip-it -am test "-Dtest=io/gossip/gossiper/*Test" -Dsurefire.failIfNoSpecifiedTests=false
      - name: Run the demo on Windows
        if: runner.os == 'Windows'
        shell: cmd
        run: .\gossip.cmd demo

      - name: Keep the test reports
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ matrix.os }}
          path: '**/target/*-reports/'
