# Runs each part of .ci/tiers in a job of its own: once a week, and for release.yml before it publishes.
name: scheduled
on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
  workflow_call:
permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-24.04
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - id: list
        shell: bash
        run: |
          parts=$(scripts/tiers list | jq -Rcn '[inputs]')
          echo "parts=$parts" >>"$GITHUB_OUTPUT"

  part:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.list.outputs.parts) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    env:
      PART: ${{ matrix.part }}
      CHROMIUM: /usr/bin/google-chrome
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0 # for the last commit in .previous-release
      - uses: actions/setup-java@de7274f081f381c8f8158605e0321c36c376e2e6 # v6.0.1
        with:
          distribution: temurin
          java-version: "25"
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
      - name: Install micromamba, which installs Gitea, Kubernetes, PowerShell and backends
        run: |
          "$CONDA/bin/conda" create -q -y -p "$RUNNER_TEMP/micromamba" --override-channels -c conda-forge micromamba
          sudo install "$RUNNER_TEMP/micromamba/bin/micromamba" /usr/local/bin
      # As root, which installs Debian packages and starts machines with systemd.
      - run: |
          sudo git config --system --add safe.directory '*'
          sudo --preserve-env=CHROMIUM,GITHUB_ACTIONS,JAVA_HOME env "PATH=$PATH" scripts/tiers run --keep-going "$PART"
      - if: always() # a scenario that passed on its rerun has its failure in the reports
        uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: reports-${{ matrix.part }}
          path: |
            target/surefire-reports
            target/*-logs
          if-no-files-found: ignore
