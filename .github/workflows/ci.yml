# What every change has to pass: the commands of the README, and the gate of .ci/tiers.
name: ci
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  # Both commands of the README, with the oldest and the newest Node and JDK, under a path with a space.
  readme:
    strategy:
      fail-fast: false
      matrix:
        include:
          - {os: macos-15, node: latest, java: "25"}
          - {os: ubuntu-24.04, node: latest, java: "27"}
          - {os: ubuntu-24.04-arm, node: "26", java: "25"}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 40
    defaults:
      run:
        working-directory: my checkout
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0
          path: my checkout
      - uses: actions/setup-java@de7274f081f381c8f8158605e0321c36c376e2e6 # v6.0.1
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: ${{ matrix.node }}
      - run: scripts/tools/install-maven "$RUNNER_TEMP" >>"$GITHUB_PATH"
      - run: scripts/checks/dev
      - run: scripts/test
      - if: failure()
        uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: reports-readme-${{ matrix.os }}
          path: |
            my checkout/target/surefire-reports
            my checkout/target/*-logs
          if-no-files-found: ignore

  gate:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0 # for the latest commits, and those in .previous-release
      - uses: actions/setup-java@de7274f081f381c8f8158605e0321c36c376e2e6 # v6.0.1
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - run: scripts/tools/install-maven "$RUNNER_TEMP" >>"$GITHUB_PATH"
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: "26"
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
        with:
          python-version-file: .python-version
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version-file: src/test/go/go.mod # the runner's own Go is too old for the collector
          cache: false
      - name: Real collectors of an earlier run
        uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: ~/.cache/myriarch/peers
          key: peers-${{ runner.os }}-${{ runner.arch }}-${{ hashFiles('scripts/tools/peers*') }}
      - name: Programs that the tests talk to
        run: |
          sudo apt-get update -qq
          sudo apt-get install -y -qq nginx haproxy pgbouncer openssh-server prometheus shellcheck
      - run: .ci/run
      - if: always() # a scenario that passed on its rerun has its failure in the reports
        uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: reports-gate
          path: |
            target/surefire-reports
            target/*-logs
          if-no-files-found: ignore
