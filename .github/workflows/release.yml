# Builds, signs and publishes what a tag names. Servers and installers trust the signature of this workflow in the
# repository that the build names, and nobody else's.
name: release
on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]
permissions: {}
env:
  MYRIARCH_REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
  MYRIARCH_IMAGES: ghcr.io/${{ github.repository_owner }}

jobs:
  tiers:
    uses: ./.github/workflows/scheduled.yml
    permissions:
      contents: read

  build:
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm, macos-15, windows-2025]
    runs-on: ${{ matrix.runner }}
    permissions:
      contents: read
    defaults:
      run: {shell: bash}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@de7274f081f381c8f8158605e0321c36c376e2e6 # v6.0.1
        with:
          distribution: temurin
          java-version: "25"
      - run: scripts/tools/install-maven "$RUNNER_TEMP" >>"$GITHUB_PATH"
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: "26"
      - if: runner.os == 'Linux'
        run: sudo apt-get update -qq && sudo apt-get install -y -qq rpm
      - run: scripts/release --dry-run dist
      # Packaging goes on without a cache, for example after a timeout on a busy runner.
      - name: Require the AOT caches
        run: |
          shopt -s nullglob
          for archive in dist/myriarch_*.tar.gz dist/myrctl-*.tar.gz; do
            case $archive in dist/myrctl-*) cache=myrctl.aot ;; *) cache=myriarchd.aot ;; esac
            if ! tar -tzf "$archive" | grep "/app/$cache\$"; then
              echo "::error::$archive has no $cache; see the output of the previous step, and run this job again"
              exit 1
            fi
          done
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: files-${{ matrix.runner }}
          path: dist
          if-no-files-found: error

  publish:
    needs: [tiers, build]
    runs-on: ubuntu-24.04
    permissions:
      contents: write # the release and its files
      packages: write # images and charts
      id-token: write # the signature names this workflow
      attestations: write
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: files-* # not the reports of a failed attempt
          path: platforms
      - uses: sigstore/cosign-installer@6f9f17788090df1f26f669e9d70d6ae9567deba6 # v4.1.2
        with:
          cosign-release: v3.0.6
      - name: One list of all files
        run: |
          mkdir dist
          cat platforms/*/checksums.txt | sort -u -k 2 >checksums.txt
          find platforms -type f ! -name checksums.txt -exec mv -t dist {} +
          mv checksums.txt dist
          cd dist && sha256sum --check --quiet checksums.txt
      - name: Sign it
        run: cosign sign-blob --yes --bundle dist/checksums.txt.sigstore.json dist/checksums.txt
      # A host verifies the updater that it is offered without the list.
      - name: Sign the updaters
        run: |
          for archive in dist/myriarch-updater_*_linux_*.tar.gz; do
            cosign sign-blob --yes --bundle "$archive.sigstore.json" "$archive"
          done
      - uses: actions/attest-build-provenance@4d101475d8b20a2381f78447822ac1eab6504dd8 # v4.2.2
        with:
          subject-checksums: dist/checksums.txt
      - name: Push images and charts
        env:
          TOKEN: ${{ secrets.GITHUB_TOKEN }}
          ACTOR: ${{ github.actor }}
        run: |
          version=${GITHUB_REF_NAME#v}
          # Registries take no capitals, which the name of an owner may have.
          MYRIARCH_IMAGES=${MYRIARCH_IMAGES,,}
          sign() {
            cosign sign --yes "$1@sha256:$(skopeo inspect --raw "docker://$1:$version" | sha256sum | cut -c-64)"
          }
          skopeo login ghcr.io --username "$ACTOR" --password-stdin <<<"$TOKEN"
          docker login ghcr.io --username "$ACTOR" --password-stdin <<<"$TOKEN"
          helm registry login ghcr.io --username "$ACTOR" --password-stdin <<<"$TOKEN"
          for name in myriarch myriarch-updater; do
            platforms=()
            for machine in amd64 arm64; do
              skopeo copy "oci-archive:dist/${name}_${version}_linux_$machine.oci.tar" \
                "docker://$MYRIARCH_IMAGES/$name:$version-$machine"
              platforms+=("$MYRIARCH_IMAGES/$name:$version-$machine")
            done
            docker buildx imagetools create --tag "$MYRIARCH_IMAGES/$name:$version" "${platforms[@]}"
            sign "$MYRIARCH_IMAGES/$name"
          done
          for chart in dist/*.tgz; do
            helm push "$chart" "oci://$MYRIARCH_IMAGES/charts"
            sign "$MYRIARCH_IMAGES/charts/$(basename "$chart" "-$version.tgz")"
          done
      - name: Publish
        env:
          GH_TOKEN: ${{ secrets.GITHUB_TOKEN }}
        run: |
          mv dist/NOTES.md .
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --title "${GITHUB_REF_NAME#v}" \
            --notes-file NOTES.md --verify-tag dist/*
