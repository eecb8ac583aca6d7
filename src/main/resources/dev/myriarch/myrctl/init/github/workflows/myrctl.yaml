# Checks every change of the repository, and says in a comment of the pull request what it does. Only
# the plan needs a secret, which pull requests from forks do not get: it is left out there, and so is
# the comment.
name: myrctl
on:
  pull_request:
  merge_group:
  push:
    branches: [main]
permissions:
  contents: read
env:
  # The job builds myrctl from this commit (a full hash) of myriarch's Git repository (an https URL), and
  # caches it. A private repository needs a token that can read it, in the secret MYRCTL_SOURCE_TOKEN.
  MYRCTL_REPOSITORY: ""
  MYRCTL_COMMIT: ""
  # With these, it downloads an archive of "scripts/package/myrctl" instead, and checks its SHA-256.
  MYRCTL_URL: ""
  MYRCTL_SHA256: ""
  # Address of your myriarch server, for the plan; empty: none.
  MYRCTL_SERVER: ""
  # The collector that checks the configurations and runs the pipeline tests: "auto" downloads each
  # fleet's version, a path names your own build, and empty runs none.
  MYRCTL_COLLECTOR: auto
jobs:
  validate:
    runs-on: ubuntu-latest
    permissions:
      contents: read
      pull-requests: write # for the comment
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0
      - name: Restore myrctl and the collectors
        id: cache
        uses: actions/cache/restore@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: ${{ runner.temp }}/myrctl-cache
          key: myrctl-${{ runner.arch }}-${{ env.MYRCTL_COMMIT }}
          restore-keys: myrctl-${{ runner.arch }}-${{ env.MYRCTL_COMMIT }}-
      - name: Find myrctl
        run: |
          MYRCTL_CACHE_DIR=$RUNNER_TEMP/myrctl-cache
          mkdir -p "$MYRCTL_CACHE_DIR"
          if [ -n "$MYRCTL_URL" ] && [ -n "$MYRCTL_SHA256" ]; then
            archive=$(mktemp)
            curl -fsSL --retry 3 -o "$archive" "$MYRCTL_URL"
            echo "$MYRCTL_SHA256  $archive" | sha256sum -c -
          elif [ -z "$MYRCTL_URL" ] && [ -n "$MYRCTL_REPOSITORY" ] && echo "$MYRCTL_COMMIT" | grep -qEx '[0-9a-f]{40}'; then
            archive=$MYRCTL_CACHE_DIR/myrctl-$MYRCTL_COMMIT-$(uname -m).tar.gz
          else
            echo "::error title=myrctl::set MYRCTL_REPOSITORY and MYRCTL_COMMIT (a full hash) in .github/workflows/myrctl.yaml, or MYRCTL_URL and MYRCTL_SHA256 for an archive of scripts/package/myrctl"
            exit 1
          fi
          printf '%s\n' "MYRCTL_CACHE_DIR=$MYRCTL_CACHE_DIR" "ARCHIVE=$archive" >>"$GITHUB_ENV"
          [ -f "$archive" ] || echo BUILD_MYRCTL=yes >>"$GITHUB_ENV"
      - if: env.BUILD_MYRCTL == 'yes'
        uses: actions/setup-java@de7274f081f381c8f8158605e0321c36c376e2e6 # v6.0.1
        with: {distribution: temurin, java-version: "25", overwrite-settings: false}
      - if: env.BUILD_MYRCTL == 'yes'
        uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with: {node-version: "26"}
      - name: Build myrctl
        if: env.BUILD_MYRCTL == 'yes'
        env:
          MYRCTL_SOURCE_TOKEN: ${{ secrets.MYRCTL_SOURCE_TOKEN }}
        run: |
          command -v objdump >/dev/null || { apt-get -qq update && apt-get -qq install -y binutils; }
          source=$(mktemp -d)
          git init -q "$source"
          git -C "$source" -c "credential.helper=!f() { echo username=token; echo \"password=\$MYRCTL_SOURCE_TOKEN\"; }; f" \
            fetch -q --depth 1 "$MYRCTL_REPOSITORY" "$MYRCTL_COMMIT"
          git -C "$source" checkout -q "$MYRCTL_COMMIT"
          unset MYRCTL_SOURCE_TOKEN
          # The commit pins Maven's version and checksum.
          maven=$("$source/scripts/tools/install-maven" "$RUNNER_TEMP")
          PATH=$maven:$PATH "$source/scripts/package/myrctl"
          mv "$source"/target/myrctl-*.tar.gz "$ARCHIVE"
      - name: Unpack myrctl
        run: |
          mkdir "$RUNNER_TEMP/myrctl"
          tar -xzf "$ARCHIVE" -C "$RUNNER_TEMP/myrctl" --strip-components=1
          echo "$RUNNER_TEMP/myrctl/bin" >>"$GITHUB_PATH"
      # Each step that knows more writes the comment anew.
      - run: myrctl validate gitops --strict ${MYRCTL_COLLECTOR:+"--collector=$MYRCTL_COLLECTOR"} --output github --output "markdown=$RUNNER_TEMP/comment.md"
      - name: What changes for the sample agents
        if: github.event_name == 'pull_request'
        env:
          BASE: ${{ github.event.pull_request.base.sha }}
        run: |
          myrctl diff "$BASE...HEAD" gitops --exit-code=false --output markdown >"$RUNNER_TEMP/diff.md"
          cat "$RUNNER_TEMP/diff.md" >>"$GITHUB_STEP_SUMMARY"
          mv "$RUNNER_TEMP/diff.md" "$RUNNER_TEMP/comment.md"
      # Fails for a change that would await a confirmation or an approval, and so block the commits of all
      # teams. To merge it anyway, give the pull request the label allow-blocking and run the job again.
      - name: What changes for the agents that there are
        if: github.event_name != 'push' && env.MYRCTL_SERVER != ''
        env:
          MYRCTL_TOKEN: ${{ secrets.MYRCTL_TOKEN }}
          GITHUB_TOKEN: ${{ github.token }}
          NUMBER: ${{ github.event.pull_request.number }}
        run: |
          [ -n "$MYRCTL_TOKEN" ] || exit 0
          # A merge queue names the pull request only in its branch: gh-readonly-queue/main/pr-NUMBER-SHA.
          number=${NUMBER:-${GITHUB_REF##*/pr-}}
          labels=$(curl -fsS --retry 3 -H "Authorization: Bearer $GITHUB_TOKEN" \
            "$GITHUB_API_URL/repos/$GITHUB_REPOSITORY/issues/${number%%-*}/labels?per_page=100") || labels='[]'
          guard=--fail-if-blocking
          if printf '%s' "$labels" | jq -r '.[].name' | grep -qx allow-blocking; then
            guard=
          fi
          status=0
          myrctl plan gitops $guard --output markdown >"$RUNNER_TEMP/plan.md" || status=$?
          cat "$RUNNER_TEMP/plan.md" >>"$GITHUB_STEP_SUMMARY"
          [ ! -s "$RUNNER_TEMP/plan.md" ] || mv "$RUNNER_TEMP/plan.md" "$RUNNER_TEMP/comment.md"
          exit "$status"
      - name: What changes in the data
        if: github.event_name == 'pull_request'
        env:
          BASE: ${{ github.event.pull_request.base.sha }}
        run: |
          if [ -n "$MYRCTL_COLLECTOR" ] && [ -n "$(find gitops -type d -path '*/samples/tests')" ]; then
            myrctl diff "$BASE...HEAD" gitops --data --collector "$MYRCTL_COLLECTOR" --exit-code=false --output markdown >"$RUNNER_TEMP/data.md"
            { echo; cat "$RUNNER_TEMP/data.md"; } | tee -a "$GITHUB_STEP_SUMMARY" "$RUNNER_TEMP/comment.md"
          fi
      - name: Pipeline tests
        run: |
          if [ -n "$MYRCTL_COLLECTOR" ] && [ -n "$(find gitops -type d -path '*/samples/tests')" ]; then
            myrctl test gitops --strict --collector "$MYRCTL_COLLECTOR"
          fi
      - name: Comment on the pull request
        if: always() && github.event.pull_request.head.repo.full_name == github.repository && github.actor != 'dependabot[bot]'
        env:
          GITHUB_TOKEN: ${{ github.token }}
          NUMBER: ${{ github.event.pull_request.number }}
        run: |
          [ -s "$RUNNER_TEMP/comment.md" ] || exit 0
          api() { curl -fsS --retry 3 -H "Authorization: Bearer $GITHUB_TOKEN" -H "Content-Type: application/json" "$@"; }
          comments="$GITHUB_API_URL/repos/$GITHUB_REPOSITORY/issues"
          # There is one comment, from the first push on, so it is among the first hundred.
          id=$(api "$comments/$NUMBER/comments?per_page=100" |
            jq -r '[.[] | select(.user.type == "Bot" and (.body | startswith("<!-- myrctl:")))][0].id // empty')
          jq -Rs '{body: .}' "$RUNNER_TEMP/comment.md" >"$RUNNER_TEMP/comment.json"
          if [ -n "$id" ]; then
            api -X PATCH -d "@$RUNNER_TEMP/comment.json" "$comments/comments/$id" >/dev/null
          else
            api -d "@$RUNNER_TEMP/comment.json" "$comments/$NUMBER/comments" >/dev/null
          fi
      # The key follows the names of the files, so only a new myrctl or collector is uploaded, also after a failed check.
      - name: List the cache
        if: always() && env.ARCHIVE != ''
        run: |
          files=$(cd "$MYRCTL_CACHE_DIR" && find . -type f | sort | sha256sum | cut -c-16)
          echo "CACHE_KEY=myrctl-$RUNNER_ARCH-$MYRCTL_COMMIT-$files" >>"$GITHUB_ENV"
      - if: always() && env.ARCHIVE != '' && env.CACHE_KEY != steps.cache.outputs.cache-matched-key
        uses: actions/cache/save@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: ${{ runner.temp }}/myrctl-cache
          key: ${{ env.CACHE_KEY }}
