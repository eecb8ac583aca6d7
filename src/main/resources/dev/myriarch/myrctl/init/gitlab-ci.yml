# Checks every change of the repository, and says in a comment of the merge request what it does. Two
# things need secrets, as masked variables of the project that are not "protected", because branches of
# merge requests are not:
#   MYRCTL_SERVER and MYRCTL_TOKEN   the plan: what changes for the agents that your server knows
#   MYRCTL_GITLAB_TOKEN              the comment: a project access token with the role Reporter and "api";
#                                    a personal one on GitLab.com's Free plan
myrctl:
  # Any image with glibc, curl, tar and git will do; myrctl brings its own Java.
  image: buildpack-deps:trixie-scm
  rules:
    # Includes merged results pipelines and merge trains.
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  variables:
    # Where the archive of myrctl is, and its SHA-256. "scripts/package/myrctl" in a checkout of
    # myriarch makes it and prints the sum; put it where the runners can fetch it. Variables of the
    # project or group with these names win.
    MYRCTL_URL: ""
    MYRCTL_SHA256: ""
    # The collector that checks the configurations and runs the pipeline tests: "auto" downloads each
    # fleet's version, a path names your own build, and empty runs none.
    MYRCTL_COLLECTOR: auto
    GIT_DEPTH: "0"
  before_script:
    - |
      if [ -z "$MYRCTL_URL" ] || [ -z "$MYRCTL_SHA256" ]; then
        echo "set MYRCTL_URL and MYRCTL_SHA256 in .gitlab-ci.yml or in the variables of the project: the archive that scripts/package/myrctl of myriarch makes, and its SHA-256"
        exit 1
      fi
    - myrctl_home=$(mktemp -d)
    - curl -fsSL --retry 3 -o "$myrctl_home/myrctl.tar.gz" "$MYRCTL_URL"
    - echo "$MYRCTL_SHA256  $myrctl_home/myrctl.tar.gz" | sha256sum -c -
    - tar -xzf "$myrctl_home/myrctl.tar.gz" -C "$myrctl_home" --strip-components=1
    - export PATH="$myrctl_home/bin:$PATH"
  script:
    # Each step that knows more writes the comment anew.
    - myrctl validate gitops --strict ${MYRCTL_COLLECTOR:+"--collector=$MYRCTL_COLLECTOR"} --output gitlab=gl-code-quality-report.json --output markdown=comment.md --output text
    - |
      if [ -n "${CI_MERGE_REQUEST_DIFF_BASE_SHA:-}" ]; then
        myrctl diff "$CI_MERGE_REQUEST_DIFF_BASE_SHA..HEAD" gitops --exit-code=false --output markdown >diff.md
        cat diff.md
        mv diff.md comment.md
      fi
    # Fails for a change that would await a confirmation or an approval, and so block the commits of all
    # teams. To merge it anyway, give the merge request the label allow-blocking and run a new pipeline.
    - |
      if [ -n "${MYRCTL_SERVER:-}" ] && [ -n "${MYRCTL_TOKEN:-}" ]; then
        guard=${CI_MERGE_REQUEST_IID:+--fail-if-blocking}
        case ",${CI_MERGE_REQUEST_LABELS:-}," in *,allow-blocking,*) guard= ;; esac
        status=0
        myrctl plan gitops $guard --output markdown >plan.md || status=$?
        cat plan.md
        [ ! -s plan.md ] || mv plan.md comment.md
        [ "$status" -eq 0 ] || exit "$status"
      fi
    - |
      if [ -n "$MYRCTL_COLLECTOR" ] && [ -n "$(find gitops -type d -path '*/samples/tests')" ]; then
        if [ -n "${CI_MERGE_REQUEST_DIFF_BASE_SHA:-}" ]; then
          myrctl diff "$CI_MERGE_REQUEST_DIFF_BASE_SHA..HEAD" gitops --data --collector "$MYRCTL_COLLECTOR" --exit-code=false --output markdown >data.md
          { echo; cat data.md; } | tee -a comment.md
        fi
        myrctl test gitops --strict --collector "$MYRCTL_COLLECTOR"
      fi
  # Runs after a failure, too, in a shell of its own.
  after_script:
    - |
      if [ -z "${CI_MERGE_REQUEST_IID:-}" ] || [ -z "${MYRCTL_GITLAB_TOKEN:-}" ] || [ ! -s comment.md ]; then
        exit 0
      fi
      command -v jq >/dev/null || { apt-get -qq update && apt-get -qq install -y jq; } >/dev/null
      api() { curl -fsS --retry 3 ${CI_SERVER_TLS_CA_FILE:+--cacert "$CI_SERVER_TLS_CA_FILE"} -H "PRIVATE-TOKEN: $MYRCTL_GITLAB_TOKEN" -H "Content-Type: application/json" "$@"; }
      notes="$CI_API_V4_URL/projects/$CI_PROJECT_ID/merge_requests/$CI_MERGE_REQUEST_IID/notes"
      # There is one comment, from the first push on, so it is among the first hundred.
      id=$(api "$notes?per_page=100&sort=asc&order_by=created_at" |
        jq -r '[.[] | select(.body | startswith("<!-- myrctl:"))][0].id // empty')
      jq -Rs '{body: .}' comment.md >comment.json
      if [ -n "$id" ]; then
        api -X PUT -d @comment.json "$notes/$id" >/dev/null
      else
        api -d @comment.json "$notes" >/dev/null
      fi
  artifacts:
    when: always
    reports:
      codequality: gl-code-quality-report.json
