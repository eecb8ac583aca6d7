# Checks every change of the repository, and says in a comment of the merge request what it does. Two
# things need secrets, as masked variables of the project that are not "protected", because branches of
# merge requests are not:
#   MYRCTL_SERVER and MYRCTL_TOKEN   the plan: what changes for the agents that your server knows
#   MYRCTL_GITLAB_TOKEN              the comment: a project access token with the role Reporter and "api";
#                                    a personal one on GitLab.com's Free plan
myrctl:
  # A build needs Node 26, and installs the JDK and Maven. With MYRCTL_URL, any image with glibc, curl, tar and git will do.
  image: node:26-trixie
  rules:
    # Includes merged results pipelines and merge trains.
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  variables:
    # The job builds myrctl from this commit (a full hash) of myriarch's Git repository (an https URL), and
    # caches it. A private repository needs a token that can read it, in the variable MYRCTL_SOURCE_TOKEN.
    MYRCTL_REPOSITORY: ""
    MYRCTL_COMMIT: ""
    # With these, it downloads an archive of "scripts/package/myrctl" instead, and checks its SHA-256.
    MYRCTL_URL: ""
    MYRCTL_SHA256: ""
    # The collector that checks the configurations and runs the pipeline tests: "auto" downloads each
    # fleet's version, a path names your own build, and empty runs none.
    MYRCTL_COLLECTOR: auto
    GIT_DEPTH: "0"
  # myrctl and the collectors.
  cache:
    key: myrctl-$MYRCTL_COMMIT
    paths: [.myrctl-cache]
    when: always
  before_script:
    - |
      export MYRCTL_CACHE_DIR="$PWD/.myrctl-cache"
      if [ -n "$(git ls-files .myrctl-cache 2>/dev/null)" ]; then
        echo "remove .myrctl-cache from Git: the job would run the programs in it"
        exit 1
      fi
      mkdir -p "$MYRCTL_CACHE_DIR"
      if [ -n "$MYRCTL_URL" ] && [ -n "$MYRCTL_SHA256" ]; then
        archive=$(mktemp)
        curl -fsSL --retry 3 -o "$archive" "$MYRCTL_URL"
        echo "$MYRCTL_SHA256  $archive" | sha256sum -c -
      elif [ -z "$MYRCTL_URL" ] && [ -n "$MYRCTL_REPOSITORY" ] && echo "$MYRCTL_COMMIT" | grep -qEx '[0-9a-f]{40}'; then
        archive=$MYRCTL_CACHE_DIR/myrctl-$MYRCTL_COMMIT-$(uname -m).tar.gz
      else
        echo "set MYRCTL_REPOSITORY and MYRCTL_COMMIT (a full hash) in .gitlab-ci.yml, or MYRCTL_URL and MYRCTL_SHA256 for an archive of scripts/package/myrctl"
        exit 1
      fi
    - |
      if [ ! -f "$archive" ]; then
        command -v javac >/dev/null ||
          { apt-get -qq update && apt-get -qq install -y --no-install-recommends openjdk-25-jdk-headless; }
        source=$(mktemp -d)
        git init -q "$source"
        git -C "$source" -c "credential.helper=!f() { echo username=token; echo \"password=\$MYRCTL_SOURCE_TOKEN\"; }; f" \
          fetch -q --depth 1 "$MYRCTL_REPOSITORY" "$MYRCTL_COMMIT"
        git -C "$source" checkout -q "$MYRCTL_COMMIT"
        (
          unset MYRCTL_SOURCE_TOKEN MYRCTL_TOKEN MYRCTL_GITLAB_TOKEN
          # The commit pins Maven's version and checksum.
          maven=$("$source/scripts/tools/install-maven" "$(mktemp -d)")
          PATH=$maven:$PATH "$source/scripts/package/myrctl"
        )
        mv "$source"/target/myrctl-*.tar.gz "$archive"
      fi
    - myrctl_home=$(mktemp -d)
    - tar -xzf "$archive" -C "$myrctl_home" --strip-components=1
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
