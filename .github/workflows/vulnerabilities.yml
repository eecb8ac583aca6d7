# Fails if OSV knows a vulnerability in a component that the SBOM of the server's image lists, or in an npm package of
# the build. It builds that image from the Dockerfile, which no other workflow does.
name: vulnerabilities
on:
  schedule:
    - cron: "43 4 * * *"
  workflow_dispatch:
permissions:
  contents: read

jobs:
  scan:
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version: stable
          cache: false
      - id: scanner
        run: go install github.com/google/osv-scanner/v2/cmd/osv-scanner@v2.7.1
      - name: Build and start the image
        run: docker compose -f deploy/compose/compose.yaml up --build --wait
      - name: Scan what ships
        run: |
          docker export --output "$RUNNER_TEMP/image.tar" myriarch-myriarch-1
          tar -C "$RUNNER_TEMP" --one-top-level -xf "$RUNNER_TEMP/image.tar"
          scripts/checks/sbom "$RUNNER_TEMP/image"
          osv-scanner scan source --config .github/osv-scanner.toml --lockfile "$RUNNER_TEMP/image/sbom.cdx.json"
      - name: Scan the packages of the build and the tests
        if: ${{ !cancelled() && steps.scanner.outcome == 'success' }}
        run: osv-scanner scan source --config .github/osv-scanner.toml --lockfile web/package-lock.json --lockfile src/test/node/package-lock.json
