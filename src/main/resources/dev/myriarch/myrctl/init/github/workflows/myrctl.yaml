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
  # Where the archive of myrctl is, and its SHA-256. "scripts/package/myrctl" in a checkout of
  # myriarch makes it and prints the sum; put it where the runners can fetch it. Both stand here and
  # not in variables of the repository, so that a review sees them and forks have them.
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
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          persist-credentials: false
          fetch-depth: 0
      - name: Get myrctl
        run: |
          if [ -z "$MYRCTL_URL" ] || [ -z "$MYRCTL_SHA256" ]; then
            echo "::error title=myrctl::set MYRCTL_URL and MYRCTL_SHA256 in .github/workflows/myrctl.yaml: the archive that scripts/package/myrctl of myriarch makes, and its SHA-256"
            exit 1
          fi
          curl -fsSL --retry 3 -o "$RUNNER_TEMP/myrctl.tar.gz" "$MYRCTL_URL"
          echo "$MYRCTL_SHA256  $RUNNER_TEMP/myrctl.tar.gz" | sha256sum -c -
          mkdir "$RUNNER_TEMP/myrctl"
          tar -xzf "$RUNNER_TEMP/myrctl.tar.gz" -C "$RUNNER_TEMP/myrctl" --strip-components=1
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
